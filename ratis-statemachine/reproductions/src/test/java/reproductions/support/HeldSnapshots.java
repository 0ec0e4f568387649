package reproductions.support;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.server.raftlog.RaftLog;

/** A state machine whose snapshots last as long as the test wants. It writes no snapshot files. */
public final class HeldSnapshots extends TextStateMachine {
    private final Queue<Gate> gates = new ConcurrentLinkedQueue<>();

    /** Asks the server for a snapshot, which ends when the gate is open. Only one request may be pending at a time. */
    public CompletableFuture<RaftClientReply> request(Gate gate, Duration timeout) {
        gates.add(gate);
        SnapshotManagementRequest request =
                SnapshotManagementRequest.newCreate(ClientId.randomId(), getId(), getGroupId(), 1, timeout.toMillis());
        return Scenario.call(() -> getServer().join().snapshotManagementAsync(request));
    }

    @Override
    public long takeSnapshot() {
        gates.remove().pass();
        return RaftLog.INVALID_LOG_INDEX;
    }
}
