package io.grove.cli.past;

import io.grove.cli.subtree.Change;
import io.grove.cli.subtree.Recovery;
import io.grove.cli.subtree.Subtree;
import io.grove.client.AccessPolicy;
import io.grove.client.Acl;
import io.grove.client.AuditRecord;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A history of the whole tree. Each call replays the history, and returns only state that a digest has verified. Calls
 * throw {@link PastException} or a connection error.
 */
public interface Past extends AutoCloseable {
    /**
     * A subtree at a point in history.
     * @param zxid the zxid of the last write before the point, anywhere in the tree
     * @param time the time of that write
     * @param subtree has no znodes if its root did not exist
     * @param lists the ACL of each znode, by path
     * @param quotas the paths in the subtree that had a quota
     * @param policy the policy of that time, with absolute paths; empty for a tenant's owner
     */
    record Then(
            long zxid,
            Instant time,
            Subtree subtree,
            Map<String, Acl> lists,
            List<String> quotas,
            AccessPolicy policy) {}

    /** A change of a znode, and who made it. */
    record Entry(long zxid, Instant time, AuditRecord.Client client, Change change) {}

    /** Receives changes in their order. */
    interface Timeline {
        /** The next change. Returns whether more are wanted. */
        boolean changed(Entry entry);

        /**
         * Reports, as a human-readable line, that changes are missing here or that the preceding changes are
         * unverified.
         */
        void gap(String what);
    }

    /** A znode and its descendants down to this number of levels, at a point in history. */
    Then subtree(String path, int depth, PastPoint at);

    /**
     * A subtree at a point in history, and the later changes up to the end of the history.
     *
     * @param to the path to restore the subtree to
     */
    Recovery recovery(String path, String to, PastPoint at);

    /**
     * Passes the changes of this subtree between two points in history to the receiver.
     *
     * @param after null to start at the beginning of the history
     */
    void changes(String path, int depth, @Nullable PastPoint after, PastPoint until, Timeline timeline);

    @Override
    void close();
}
