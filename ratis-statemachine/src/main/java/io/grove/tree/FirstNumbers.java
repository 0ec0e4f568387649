package io.grove.tree;

/**
 * The numbers with which a new znode begins, so that it can continue a deleted or moved one.
 *
 * <p>They need no more than CREATE. They concern only the new znode, whose creator chooses its access control list, and
 * could therefore reach any number by writes.
 *
 * @param version its version
 * @param sequence the number of its first child
 */
public record FirstNumbers(long version, long sequence) {
    /** Those of an ordinary creation. */
    public static final FirstNumbers NONE = new FirstNumbers(0, 0);

    /** No ensemble counts so far by writes. Twice as much, the cversion, is still exact as a double. */
    public static final long MAX = 999_999_999_999_999L;

    /** Throws {@link IllegalArgumentException} for a number outside of 0 to {@link #MAX}. */
    public FirstNumbers {
        if (version < 0 || version > MAX || sequence < 0 || sequence > MAX) {
            throw new IllegalArgumentException(
                    "first_version is " + version + " and first_sequence " + sequence + "; each must be 0 to " + MAX);
        }
    }

    /** Whether both are 0. */
    public boolean isNone() {
        return version == 0 && sequence == 0;
    }
}
