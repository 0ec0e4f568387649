package io.grove.server.write;

import io.grove.api.internal.lock.QueueEntry;
import io.grove.command.Change;
import io.grove.machine.Applied;
import io.grove.machine.MachineState;
import io.grove.server.state.AppliedObserver;
import io.grove.tree.SessionId;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Remembers when each session last lost a contender in each queue. That identifies a late {@code Lock} request: its
 * {@code after_zxid} is older than the release of the lock.
 *
 * <p>Every member has its own table, so the log does not change. When the table is full, the oldest deletion is merged
 * into one zxid for all queues of its session. The locks of other sessions therefore never make a request look late.
 * Guarded by the state lock.
 */
public final class ContenderDeletions implements AppliedObserver {
    static final int REMEMBERED_MAX = 10_000;

    private final Map<Key, Long> deletedAt = new LinkedHashMap<>();
    private final Map<SessionId, Long> mergedBySession = new HashMap<>();

    /** The zxid of the last restored snapshot; the deletions up to it are unknown. */
    private long restoredZxid;

    private MachineState observed = MachineState.EMPTY;

    /** Hashing the queue's path limits the memory; a collision only makes a client begin its acquisition again. */
    private record Key(SessionId owner, int queueHash) {
        Key(SessionId owner, ZnodePath queue) {
            this(owner, queue.value().hashCode());
        }
    }

    /** The latest zxid at which a session may have lost a contender in a queue; 0 if it never has. */
    public long latest(SessionId session, ZnodePath queue) {
        return deletedAt.getOrDefault(new Key(session, queue), mergedBySession.getOrDefault(session, restoredZxid));
    }

    @Override
    public void applied(Applied applied) {
        MachineState before = observed;
        observed = applied.next();
        for (Change change : applied.changes()) {
            if (change instanceof Change.NodeDeleted) {
                deleted(before, change.path());
            }
        }
    }

    private void deleted(MachineState before, ZnodePath path) {
        if (QueueEntry.of(path.name(), null).filter(QueueEntry::isNamedByGrove).isEmpty()) {
            return;
        }
        Znode znode = before.tree().find(path);
        if (znode != null && isOpen(znode.owner())) {
            Key key = new Key(znode.owner(), path.parent());
            deletedAt.remove(key);
            deletedAt.put(key, observed.zxid());
            if (deletedAt.size() > REMEMBERED_MAX) {
                mergeOldest();
            }
        }
    }

    private void mergeOldest() {
        Iterator<Map.Entry<Key, Long>> entries = deletedAt.entrySet().iterator();
        Map.Entry<Key, Long> oldest = entries.next();
        mergedBySession.put(oldest.getKey().owner(), oldest.getValue());
        entries.remove();
        if (mergedBySession.size() > 2 * observed.sessions().size()) {
            mergedBySession.keySet().removeIf(session -> !isOpen(session));
        }
    }

    private boolean isOpen(SessionId session) {
        return observed.sessions().find(session) != null;
    }

    @Override
    public void restored(MachineState state) {
        deletedAt.clear();
        mergedBySession.clear();
        restoredZxid = state.zxid();
        observed = state;
    }
}
