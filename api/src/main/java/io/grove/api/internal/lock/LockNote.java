package io.grove.api.internal.lock;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The data of a contender's znode: the maximum number of lock holders, and the contender's name. No data means an
 * exclusive contender without a name.
 *
 * @param holders how many may hold the lock at the same time; {@link #SHARED_BY_ALL} for readers
 * @param name a display name, may be empty
 */
public record LockNote(int holders, String name) {
    public static final int SHARED_BY_ALL = Integer.MAX_VALUE;
    public static final LockNote EXCLUSIVE = new LockNote(1, "");

    private static final String EXCLUSIVE_WORD = "exclusive";
    private static final String SHARED_WORD = "shared";
    private static final String SLOTS_WORD = "slots=";
    private static final Pattern SLOTS = Pattern.compile(SLOTS_WORD + "[1-9][0-9]{0,3}");
    private static final int HEAD_BYTES = 16;

    public boolean isShared() {
        return holders == SHARED_BY_ALL;
    }

    public boolean isPermit() {
        return holders > 1 && !isShared();
    }

    public LockNote withName(String other) {
        return new LockNote(holders, other);
    }

    /** The kind of recipe that this contender uses, as worded in messages. Readers and writers are both "a lock". */
    public String kind() {
        return isPermit() ? "a semaphore with " + holders + " slots" : "a lock";
    }

    /**
     * The znode's data. The name of an exclusive contender stands alone unless it could be misread, because Curator and
     * kazoo show the whole data as the name.
     */
    public byte[] data() {
        boolean isAmbiguous = Stream.of(EXCLUSIVE_WORD, SHARED_WORD, SLOTS_WORD).anyMatch(name::startsWith);
        return holders == 1 && !name.isEmpty() && !isAmbiguous ? name.getBytes(UTF_8) : dataWithKind();
    }

    /** The data in the form that always begins with the kind of contender. */
    private byte[] dataWithKind() {
        String word = holders == 1 ? EXCLUSIVE_WORD : isShared() ? SHARED_WORD : SLOTS_WORD + holders;
        return (name.isEmpty() ? word : word + " " + name).getBytes(UTF_8);
    }

    /**
     * Parses znode data. Data in another format is treated as the name of an exclusive contender, so that two
     * contenders never hold the lock by mistake.
     */
    public static LockNote of(byte @Nullable [] data) {
        String text = data == null ? "" : new String(data, UTF_8);
        int space = text.indexOf(' ');
        String word = space < 0 ? text : text.substring(0, space);
        int holders = holders(word);
        return holders == 0
                ? EXCLUSIVE.withName(text)
                : new LockNote(holders, space < 0 ? "" : text.substring(space + 1));
    }

    /** The start of the data, which is enough for {@link #holders()} and takes constant time to parse. */
    public static byte @Nullable [] head(byte @Nullable [] data) {
        return data == null || data.length <= HEAD_BYTES ? data : Arrays.copyOf(data, HEAD_BYTES);
    }

    /** The number of holders that the first word encodes, or 0 if the word is not recognized. */
    private static int holders(String word) {
        if (word.equals(EXCLUSIVE_WORD)) {
            return 1;
        }
        if (word.equals(SHARED_WORD)) {
            return SHARED_BY_ALL;
        }
        return SLOTS.matcher(word).matches() ? Integer.parseInt(word.substring(SLOTS_WORD.length())) : 0;
    }
}
