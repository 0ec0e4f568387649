package io.grove.command;

/**
 * What the log and the snapshots of an ensemble may contain. The level is part of the replicated state and only rises.
 * While the level is below the highest one that a release supports, that release writes nothing that a release of the
 * current level cannot read, so that a member can return to the previous version. A member stops, rather than guess,
 * when the level is above its own.
 */
public final class FeatureLevel {
    /** The level of an empty log, and of the first releases. */
    public static final int FIRST = 1;

    /**
     * Adds the access policy, the schemes {@code user}, {@code sasl} and {@code jwt}, long ACLs, large znodes, initial
     * version and sequence numbers, the add command, and moves from ZooKeeper.
     */
    public static final int ACCESS = 2;

    /** Adds the command that replaces a session's secret. */
    public static final int SESSION_SECRETS = 3;

    /** Also adds revoked sessions, and rejects a contender for a lock that would overlook an earlier contender. */
    public static final int ONE_HOLDER = SESSION_SECRETS;

    /**
     * Also gives rejections, origins, conditional creates and evictions their own forms in the log, and keeps what they
     * need in the state.
     */
    public static final int PLAIN_LOG = SESSION_SECRETS;

    /** The level that every supported release knows. A leader raises a lower level to this one by itself. */
    public static final int BASELINE = ACCESS;

    /** The highest level that this release supports. */
    public static final int KNOWN = SESSION_SECRETS;

    private FeatureLevel() {}

    /** The message for a release that supports levels up to {@code known} and finds a higher one. */
    public static String tooHigh(int level, int known) {
        return "the ensemble has feature level " + level + ", but this version supports levels only up to " + known
                + ": it is too old for this data; start a newer version";
    }

    /** The message for something that the ensemble's level does not allow yet. */
    public static String notReached(String what, int needed) {
        return what + " needs feature level " + needed
                + ": when all members run this version, run `grove upgrade finish`";
    }
}
