package io.grove.client;

/**
 * A closed subtree with owners and limits. Its owners are the members of the role {@link #ownerRole()}, which must
 * exist. They manage the roles whose names begin with {@link #rolePrefix()} and that give nothing outside of the
 * subtree. Immutable.
 *
 * @param name 1 to 40 letters, digits, '-' and '_'
 * @param root the whole path of its subtree: not open, and neither within nor above another tenant; it never changes
 * @param limits what it may use
 * @param isFrozen whether all writes to its subtree get NO_AUTH, because it moves to another ensemble
 */
public record Tenant(String name, String root, Limits limits, boolean isFrozen) {
    /**
     * The limits of a tenant; 0 is no limit.
     *
     * @param bytes data, names and access control lists of its znodes
     * @param znodes its root and all descendants
     * @param sessions sessions of the ensemble that belong to it
     * @param watches watches of its clients at one member
     * @param requestsPerSecond requests that one member serves, and writes that the ensemble applies
     * @param burst requests that pass at once after a pause; 0 for those of one second
     */
    public record Limits(long bytes, long znodes, long sessions, long watches, long requestsPerSecond, long burst) {
        /** No limit. */
        public static final Limits NONE = new Limits(0, 0, 0, 0, 0, 0);
    }

    /** The beginning of the names of its roles: its name and a dot. */
    public String rolePrefix() {
        return name + ".";
    }

    /** The name of the role whose members own it. */
    public String ownerRole() {
        return rolePrefix() + "owner";
    }

    /** The same tenant with other limits. */
    public Tenant withLimits(Limits limits) {
        return new Tenant(name, root, limits, isFrozen);
    }

    /** The same tenant, frozen or not. */
    public Tenant withFrozen(boolean isFrozen) {
        return new Tenant(name, root, limits, isFrozen);
    }
}
