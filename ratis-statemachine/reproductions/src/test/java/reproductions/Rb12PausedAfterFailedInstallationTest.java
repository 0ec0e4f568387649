package reproductions;

import static reproductions.support.Verdict.expect;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.FileUtils;
import org.apache.ratis.util.LifeCycle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Cluster;
import reproductions.support.Members;
import reproductions.support.Requests;
import reproductions.support.Scenario;
import reproductions.support.Server;
import reproductions.support.TextStateMachine;

/**
 * RB-12: The state machine stays paused if the last step of a snapshot installation fails.
 *
 * <p>Expected: a server that cannot publish a received snapshot either resumes its state machine or shuts down.
 *
 * <p>Actual: {@code SnapshotInstallationHandler.checkAndInstallSnapshot} calls {@code StateMachine.pause}, and then
 * {@code SnapshotManager.finalizeSnapshot}. If that method throws, nothing calls {@code StateMachine.reinitialize}, and
 * the server keeps running with a paused state machine. When the leader repeats the transfer, Ratis calls {@code pause}
 * again, although {@code LifeCycle} allows no transition from PAUSED to PAUSING.
 */
class Rb12PausedAfterFailedInstallationTest {
    @Test
    void aRunningServerResumesItsStateMachine(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, Members.voters("n1", "n2", "n3"))) {
            Server n1 = cluster.start("n1", new LosesReceivedFiles());
            InstallSnapshotRequestProto chunk = new Requests("n2", "n1", 1)
                    .snapshot(TermIndex.valueOf(1, 9), "a")
                    .get(0);

            Throwable failure =
                    Scenario.await(Scenario.inBackground(() -> n1.raft().installSnapshot(chunk))
                            .handle((reply, e) -> e));
            Scenario.require(String.valueOf(failure).contains("Failed to rename"), "the rename fails: " + failure);

            boolean hasRecovered = Scenario.holdsWithin(
                    Duration.ofSeconds(5),
                    () -> n1.stateMachine().getLifeCycleState() != LifeCycle.State.PAUSED
                            || !n1.info().isAlive());
            expect(hasRecovered, "n1 keeps running, but its state machine stays paused");
        }
    }

    /** Makes the rename that publishes the snapshot fail, as an I/O error would. */
    private static final class LosesReceivedFiles extends TextStateMachine {
        @Override
        public void pause() {
            super.pause();
            try {
                FileUtils.deleteFully(getServer()
                        .join()
                        .getDivision(getGroupId())
                        .getRaftStorage()
                        .getStorageDir()
                        .getTmpDir());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
