package io.grove.client;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Options of a create operation.
 *
 * @param mode the type and lifetime of the znode
 * @param acl the znode's ACL; if absent, everyone has all permissions
 * @param ttl the time to live, 1 ms to 1,099,511,627,775 ms; required with the TTL modes, and not allowed otherwise
 * @param ifExists what to do if the znode exists
 * @param createParents what to do if the parent does not exist
 * @param turn if set, registers a {@link TurnWatch} on the znode's position in its queue; requires a sequential mode,
 *     and is not allowed in a commit
 * @param firstVersion the initial version of the znode, see {@link #continuing}
 * @param firstSequence the sequence number of its first child, see {@link #continuing}
 */
public record CreateOptions(
        CreateMode mode,
        Optional<Acl> acl,
        Optional<Duration> ttl,
        IfExists ifExists,
        CreateParents createParents,
        @Nullable TurnWatch turn,
        long firstVersion,
        long firstSequence) {

    /**
     * Throws {@link IllegalArgumentException} for a TTL without a TTL mode, for a TTL mode without a TTL, and for a
     * {@link TurnWatch} without a sequential mode.
     */
    public CreateOptions {
        if (mode.hasTtl() != ttl.isPresent()) {
            throw new IllegalArgumentException(mode.hasTtl() ? mode + " needs a TTL" : mode + " cannot have a TTL");
        }
        if (mode.isSequential() && ifExists != IfExists.FAIL) {
            throw new IllegalArgumentException(
                    mode + " always creates a new znode, so it can't be combined with " + ifExists);
        }
        if (!mode.isSequential() && turn != null) {
            throw new IllegalArgumentException(mode + " cannot watch its turn, because it is not sequential");
        }
    }

    /** Options with the open ACL. The create fails if the znode exists or its parent does not. */
    private static CreateOptions of(CreateMode mode, Optional<Duration> ttl) {
        return new CreateOptions(mode, Optional.empty(), ttl, IfExists.FAIL, CreateParents.NO, null, 0, 0);
    }

    /** A persistent znode, which exists until it is deleted. */
    public static CreateOptions persistent() {
        return of(CreateMode.PERSISTENT, Optional.empty());
    }

    /** An ephemeral znode, which is deleted when this client's session ends. */
    public static CreateOptions ephemeral() {
        return of(CreateMode.EPHEMERAL, Optional.empty());
    }

    /** A persistent znode, with a sequence number appended to its name. */
    public static CreateOptions persistentSequential() {
        return of(CreateMode.PERSISTENT_SEQUENTIAL, Optional.empty());
    }

    /** An ephemeral znode, with a sequence number appended to its name. */
    public static CreateOptions ephemeralSequential() {
        return of(CreateMode.EPHEMERAL_SEQUENTIAL, Optional.empty());
    }

    /** A container znode, which the ensemble deletes some time after its last child is deleted. */
    public static CreateOptions container() {
        return of(CreateMode.CONTAINER, Optional.empty());
    }

    /** A TTL znode, which the ensemble deletes once it has no children and its data has not been set for this time. */
    public static CreateOptions withTtl(Duration ttl) {
        return of(CreateMode.TTL, Optional.of(ttl));
    }

    /** A TTL znode, with a sequence number appended to its name. See {@link #withTtl}. */
    public static CreateOptions sequentialWithTtl(Duration ttl) {
        return of(CreateMode.TTL_SEQUENTIAL, Optional.of(ttl));
    }

    /** Returns a copy with this ACL. */
    public CreateOptions withAcl(Acl list) {
        return new CreateOptions(
                mode, Optional.of(list), ttl, ifExists, createParents, turn, firstVersion, firstSequence);
    }

    /** Returns a copy with this behavior for an existing znode. */
    public CreateOptions ifExists(IfExists what) {
        return new CreateOptions(mode, acl, ttl, what, createParents, turn, firstVersion, firstSequence);
    }

    /** Returns a copy with this behavior for a missing parent. */
    public CreateOptions withParents(CreateParents how) {
        return new CreateOptions(mode, acl, ttl, ifExists, how, turn, firstVersion, firstSequence);
    }

    /** Returns a copy that watches the new znode's position in its queue. See {@link TurnWatch}. */
    public CreateOptions withTurn(TurnWatch watch) {
        return new CreateOptions(mode, acl, ttl, ifExists, createParents, watch, firstVersion, firstSequence);
    }

    /**
     * Returns a copy with an initial version and sequence number, for a znode that replaces a deleted or moved znode.
     * Each number is 0 to 999,999,999,999,999. Before feature level 2, a number above 0 is rejected with BAD_ARGUMENTS.
     *
     * @param version the initial version of the znode
     * @param sequence the sequence number of its first child. Not allowed for ephemeral znodes. A container with a
     *     number above 0 is treated as having had children, so create its first child in the same commit
     */
    public CreateOptions continuing(long version, long sequence) {
        return new CreateOptions(mode, acl, ttl, ifExists, createParents, turn, version, sequence);
    }
}
