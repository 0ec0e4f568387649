package io.grove.migration;

import io.grove.command.MoveEdit;
import io.grove.machine.StateDigest;
import io.grove.migration.tree.ForeignTree;
import io.grove.migration.tree.ForeignZnode;
import io.grove.migration.tree.ImportedState;
import io.grove.server.endpoint.zookeeper.QuotaZnodes;
import io.grove.server.session.MovedPassword;
import io.grove.server.session.SecretHash;
import io.grove.server.time.Ticker;
import io.grove.tree.Acl;
import io.grove.tree.SessionId;
import io.grove.tree.SystemPaths;
import io.grove.tree.ZnodePath;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Turns a ZooKeeper tree, and then its changes, into the edits that make Grove's tree equal. A znode that changes often
 * between two calls of {@link #update} is sent once. Every prefix of the edits leaves a valid state.
 */
final class Mirror implements ForeignTree.Listener {

    /**
     * The timeout given to an ended session whose ephemeral ZooKeeper has failed to delete, so that Grove deletes the
     * znode at once. A restart of ZooKeeper would delete it too.
     */
    private static final int TIMEOUT_OF_LOST_MS = 1;

    /**
     * A znode timestamp further in the future than this comes from a wrong clock, and is replaced by the current time.
     */
    private static final long AHEAD_MS_MAX = 30_000;

    private final ForeignTree tree;
    private final boolean isQuotaEnforced;
    private final Ticker ticker;
    /** The znodes that have changed since the last update, sorted by path so that parents come first. */
    private final SortedMap<String, ForeignZnode> changed = new TreeMap<>();

    private final List<String> deleted = new ArrayList<>();
    private final Set<Long> changedSessions = new HashSet<>();
    private final Map<Long, Long> sessionTerms = new HashMap<>();
    private final Map<ZnodePath, Long> quotaTerms = new HashMap<>();
    private long groveDigest;

    /** Receives the edits. */
    interface Target {
        void add(MoveEdit edit) throws IOException;
    }

    Mirror(ForeignTree tree, boolean isQuotaEnforced, Ticker ticker) {
        this.isQuotaEnforced = isQuotaEnforced;
        this.tree = tree;
        this.ticker = ticker;
        tree.setListener(this);
    }

    /** The digest that Grove's copy has after all edits up to now. */
    long groveDigest() {
        return groveDigest;
    }

    /** Emits all sessions and znodes. Must be called before the first transaction is applied. */
    void copy(Target target) throws IOException {
        for (long session : tree.sessions().keySet()) {
            putSession(session, target);
        }
        tree.walk((path, znode) -> put(path, znode, target));
    }

    /** Emits the changes since the last call. */
    void update(Target target) throws IOException {
        for (String path : deleted) {
            target.add(new MoveEdit.RemoveZnode(new ZnodePath(path)));
            putQuota(path, null, target);
        }
        for (Map.Entry<String, ForeignZnode> znode : changed.entrySet()) {
            put(znode.getKey(), znode.getValue(), target);
        }
        for (long session : changedSessions) {
            if (tree.sessions().containsKey(session)) {
                putSession(session, target);
            } else if (sessionTerms.containsKey(session)) {
                groveDigest -= sessionTerms.remove(session);
                target.add(new MoveEdit.RemoveSession(new SessionId(session)));
            }
        }
        deleted.clear();
        changed.clear();
        changedSessions.clear();
    }

    /** Emits {@code /zookeeper} again, because Grove adopts its ACL only in the last step of the move. */
    void finish(Target target) throws IOException {
        put(SystemPaths.ZOOKEEPER.value(), Objects.requireNonNull(tree.find(SystemPaths.ZOOKEEPER.value())), target);
    }

    @Override
    public void changed(String path, ForeignZnode znode) {
        changed.put(path, znode);
    }

    @Override
    public void deleted(String path, ForeignZnode znode) {
        changed.remove(path);
        if (znode.sent != null) {
            deleted.add(path);
            count(znode, 0);
        }
    }

    @Override
    public void sessionChanged(long session) {
        changedSessions.add(session);
    }

    private void put(String path, ForeignZnode znode, Target target) throws IOException {
        if (path.equals(SystemPaths.CONFIG.value())) {
            return; // The config znode describes the old ensemble; the new ensemble writes its own.
        }
        long owner = znode.stat.getEphemeralOwner();
        SessionId session = tree.isSession(owner) ? new SessionId(owner) : SessionId.NONE;
        if (!session.isNone()) {
            putSession(owner, target);
        }
        long nowMs = ticker.wallMillis();
        MoveEdit.PutZnode put = new MoveEdit.PutZnode(
                path.isEmpty() ? ZnodePath.ROOT : new ZnodePath(path),
                znode.stat(session, 0, time -> time > nowMs + AHEAD_MS_MAX ? nowMs : Math.max(0, time)),
                ForeignTree.OPEN.equals(znode.acl) ? Acl.OPEN : ImportedState.acl(znode.acl),
                znode.data);
        try {
            count(znode, StateDigest.moved(put, znode.children.size()));
        } catch (IllegalArgumentException e) {
            throw new IOException(put.path() + " can't be moved: " + e.getMessage(), e);
        }
        target.add(put);
        putQuota(path, znode.data, target);
    }

    private void count(ForeignZnode znode, long term) {
        groveDigest += term - Objects.requireNonNullElse(znode.sent, 0L);
        znode.sent = term;
    }

    private void putQuota(String path, byte @Nullable [] data, Target target) throws IOException {
        var meant = QuotaZnodes.quota(path, data);
        if (meant != null) {
            MoveEdit.PutQuota put =
                    new MoveEdit.PutQuota(meant.path(), (isQuotaEnforced ? meant : QuotaZnodes.warning(meant)).quota());
            long term = StateDigest.moved(put);
            groveDigest += term - Objects.requireNonNullElse(quotaTerms.put(put.path(), term), 0L);
            target.add(put);
        }
    }

    /** Emits a session, unless Grove already has it. */
    private void putSession(long session, Target target) throws IOException {
        if (!sessionTerms.containsKey(session)) {
            SessionId id = new SessionId(session);
            MoveEdit.PutSession put = new MoveEdit.PutSession(
                    id,
                    tree.sessions().getOrDefault(session, TIMEOUT_OF_LOST_MS),
                    SecretHash.of(MovedPassword.derived(id)));
            sessionTerms.put(session, StateDigest.moved(put));
            groveDigest += StateDigest.moved(put);
            target.add(put);
        }
    }
}
