package io.grove.cli.past;

import io.grove.cli.subtree.Change;
import io.grove.cli.subtree.Recovery;
import io.grove.cli.subtree.Subtree;
import io.grove.client.Acl;
import io.grove.client.AuditRecord;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A history of the whole tree. Each call replays it, and succeeds only with what a digest has proven. Failures are
 * {@link PastException}s, and those of the connection.
 */
public interface Past extends AutoCloseable {
    /**
     * A subtree in the past.
     *
     * @param zxid that of the last write before the point, anywhere in the tree
     * @param time the time of that write
     * @param subtree without znodes if its top did not exist
     * @param lists the access control list of each znode, by path
     * @param quotas the paths in the subtree that had a quota
     */
    record Then(long zxid, Instant time, Subtree subtree, Map<String, Acl> lists, List<String> quotas) {}

    /** A change of a znode, and who made it. */
    record Entry(long zxid, Instant time, AuditRecord.Client client, Change change) {}

    /** Receives changes in their order. */
    interface Timeline {
        /** The next change. Returns whether more are wanted. */
        boolean changed(Entry entry);

        /** Changes are missing here, or those before are not proven; with a human-readable line. */
        void gap(String what);
    }

    /** A znode and its descendants down to this number of levels, at a point. */
    Then subtree(String path, int depth, PastPoint at);

    /**
     * A subtree at a point, and all that followed up to the end of the history.
     *
     * @param to where it is to be restored
     */
    Recovery recovery(String path, String to, PastPoint at);

    /**
     * The changes of these znodes after one point, up to another.
     *
     * @param after null for all that the history has
     */
    void changes(String path, int depth, @Nullable PastPoint after, PastPoint until, Timeline timeline);

    @Override
    void close();
}
