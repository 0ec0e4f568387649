package io.grove.codec;

import io.grove.access.AccessTable;
import io.grove.command.Command;
import io.grove.command.MoveProgress;
import io.grove.session.ContenderChanges;
import io.grove.session.RecordedWrite;
import io.grove.tree.Acl;
import io.grove.tree.Quota;
import io.grove.tree.SessionId;
import io.grove.tree.Stat;
import io.grove.tree.ZnodePath;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** One item of a snapshot; {@code snapshot.proto} defines their order. */
public sealed interface SnapshotItem {

    /**
     * The first item.
     *
     * @param zxid zxid of the last command that is in the snapshot
     * @param timeMs time of the log at that command
     * @param digest digest of the state
     * @param featureLevel feature level of the ensemble
     * @param move the progress of a move from ZooKeeper
     * @param ensemble in a backup, the id of the ensemble
     */
    record Header(long zxid, long timeMs, long digest, int featureLevel, MoveProgress move, Optional<UUID> ensemble)
            implements SnapshotItem {}

    /** The access policy, if it was ever changed. */
    record OfAccess(AccessTable table) implements SnapshotItem {}

    /**
     * A quota.
     *
     * @param path the root of the subtree that it limits
     * @param quota the limits
     */
    record OfQuota(ZnodePath path, Quota quota) implements SnapshotItem {}

    /**
     * A session.
     *
     * @param id its id
     * @param terms the command that opened it
     * @param attachEpoch its epoch
     * @param lingerMs how long its client announced it would be away, 0 if it did not
     * @param lastWriteNumber number of its last applied write
     * @param tenant the name of its tenant, empty if it has none
     * @param isRevoked whether an administrator has revoked it
     * @param contenders when its contenders have changed; stored only if it is replicated
     */
    record OfSession(
            SessionId id,
            Command.OpenSession terms,
            long attachEpoch,
            long lingerMs,
            long lastWriteNumber,
            String tenant,
            boolean isRevoked,
            ContenderChanges contenders)
            implements SnapshotItem {}

    /**
     * A recorded result of the last session before this item.
     *
     * @param writeNumber number of the write
     * @param write its outcome
     */
    record OfWrite(long writeNumber, RecordedWrite write) implements SnapshotItem {}

    /**
     * A znode.
     *
     * @param depth number of components in its path, 0 for the root
     * @param name the last component of its path, empty for the root
     * @param stat its metadata
     * @param createCount how often a child was created in it
     * @param acl its ACL
     * @param data its data, null and empty differ
     */
    record OfZnode(int depth, String name, Stat stat, long createCount, Acl acl, byte @Nullable [] data)
            implements SnapshotItem {}

    /**
     * The last item, with the number of items of each kind.
     *
     * @param sessions number of sessions
     * @param writes number of recorded results
     * @param znodes number of znodes, with the root
     * @param quotas number of quotas
     */
    record Footer(long sessions, long writes, long znodes, long quotas) implements SnapshotItem {}
}
