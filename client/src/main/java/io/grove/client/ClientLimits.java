package io.grove.client;

/**
 * Limits on the requests that a client holds without an answer, whether sent or waiting to be sent. A request beyond
 * them fails immediately with OVERLOADED and is not sent: the program is faster than the ensemble, and has to wait for
 * earlier answers.
 *
 * @param requestsPendingMax number of requests, at least 1
 * @param bytesPendingMax total size of these requests, at least {@code requestBytesMax}
 * @param requestBytesMax size of one request; a larger one fails with TOO_LARGE
 */
public record ClientLimits(int requestsPendingMax, long bytesPendingMax, int requestBytesMax) {
    /** 10,000 requests, 64 MiB in total, 17 MiB for one, which is the most that a member can allow. */
    public static final ClientLimits DEFAULT = new ClientLimits(10_000, 64L << 20, 17 << 20);

    /** Throws {@link IllegalArgumentException} for values out of range. */
    public ClientLimits {
        if (requestsPendingMax < 1) {
            throw new IllegalArgumentException("requestsPendingMax " + requestsPendingMax + " is below 1");
        }
        if (requestBytesMax < 1024) {
            throw new IllegalArgumentException("requestBytesMax " + requestBytesMax + " is below 1024");
        }
        if (bytesPendingMax < requestBytesMax) {
            throw new IllegalArgumentException("bytesPendingMax " + bytesPendingMax + " is below requestBytesMax");
        }
    }
}
