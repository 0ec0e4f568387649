package io.grove.server.audit;

import io.grove.command.CommandEnvelope;
import io.grove.machine.MachineState;
import io.grove.session.Session;
import io.grove.tree.SessionId;
import java.util.HashMap;
import java.util.Map;

/**
 * The latest write that this process has proposed in each session. It shows which writes may be applied without this
 * process seeing them, even if their clients have left. Not thread-safe.
 */
final class ProposedWrites {
    private final Map<SessionId, Latest> latest = new HashMap<>();

    private record Latest(long attachEpoch, long number) {}

    void add(CommandEnvelope write) {
        Latest known = latest.get(write.sessionId());
        if (known == null || known.attachEpoch() != write.attachEpoch() || known.number() < write.writeNumber()) {
            latest.put(write.sessionId(), new Latest(write.attachEpoch(), write.writeNumber()));
        }
    }

    void closed(SessionId session) {
        latest.remove(session);
    }

    /** Forgets the sessions that a state does not have. */
    void retain(MachineState state) {
        latest.keySet().removeIf(id -> state.sessions().find(id) == null);
    }

    /** Whether a proposed write may still be applied after this state. */
    boolean hasPendingAt(MachineState state) {
        return appliedBetweenMax(state, MachineState.EMPTY) > 0;
    }

    /**
     * An upper bound on the proposed writes that were applied between two states. The later state does not show whose
     * copy of a write was applied, nor anything about a session that has ended.
     */
    long appliedBetweenMax(MachineState earlier, MachineState later) {
        long count = 0;
        for (Map.Entry<SessionId, Latest> entry : latest.entrySet()) {
            Session before = earlier.sessions().find(entry.getKey());
            Session after = later.sessions().find(entry.getKey());
            Latest write = entry.getValue();
            if (before != null && before.attachEpoch() == write.attachEpoch()) {
                long last = after == null ? write.number() : Math.min(write.number(), after.lastWriteNumber());
                count += Math.max(0, last - before.lastWriteNumber());
            }
        }
        return count;
    }
}
