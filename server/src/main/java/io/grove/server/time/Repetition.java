package io.grove.server.time;

/**
 * Decides when to resend a message that has had no visible effect: with exponential backoff, up to a limit. The message
 * may only be late, and then each resend adds work to a component that is already slow. Counts rounds, such as ticks.
 */
public final class Repetition {
    private static final int FIRST = 4;
    private static final int FIRST_FOR_WRITES = 32;
    private static final int LONGEST = 64;

    private Repetition() {}

    /** Whether to send the message in this round; round 0 is the first send. */
    public static boolean isDue(int rounds) {
        return rounds == 0 || (rounds >= FIRST && (Integer.bitCount(rounds) == 1 || rounds % LONGEST == 0));
    }

    /**
     * Like {@link #isDue}, for a client's write. Its loss is normally reported, so a write that waits is almost always
     * behind a slow disk or link, whose work each copy would double.
     */
    public static boolean isDueForWrite(int rounds) {
        return rounds >= FIRST_FOR_WRITES && isDue(rounds);
    }
}
