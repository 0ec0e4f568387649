package io.grove.api.internal.undelete;

/** How a deleted znode is created again, so that no version and no sequence number gets a second meaning. */
public final class UndeleteRules {
    private UndeleteRules() {}

    /**
     * The first version. One that clients have cached stays valid if the data is the same, and fails their condition
     * otherwise.
     *
     * @param restored the version of the data that is restored
     * @param last the version that the znode had when it was deleted
     * @param isSameData whether both versions are known to have the same data
     */
    public static long firstVersion(long restored, long last, boolean isSameData) {
        return last < restored ? restored : isSameData ? last : last + 1;
    }

    /** The first sequence number of a parent that has to continue with {@code next}. Each restored child takes one. */
    public static long firstSequence(long next, long restoredChildren) {
        return Math.max(0, next - restoredChildren);
    }

    /** Whether a znode is restored only with a child, because the ensemble deletes a used container without one. */
    public static boolean needsChild(boolean isContainer, long nextSequence) {
        return isContainer && nextSequence > 0;
    }
}
