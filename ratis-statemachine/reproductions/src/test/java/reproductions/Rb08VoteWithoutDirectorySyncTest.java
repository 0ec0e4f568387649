package reproductions;

import static reproductions.support.Verdict.expect;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Cluster;
import reproductions.support.Members;
import reproductions.support.Requests;
import reproductions.support.Scenario;
import reproductions.support.Server;

/**
 * RB-08: A server grants a vote before the vote is durable.
 *
 * <p>Expected: the term and the vote survive a power failure once the server has replied. A rename is durable only
 * when its directory has been synced.
 *
 * <p>Actual: {@code AtomicFileOutputStream.close} syncs {@code raft-meta.tmp} and renames it, but nothing syncs the
 * directory. After a power failure the server can find its earlier term, and vote again. The test observes the calls of
 * {@code FileChannel.force} with the JDK's flight recorder.
 */
class Rb08VoteWithoutDirectorySyncTest {
    @Test
    void theDirectoryIsSyncedBeforeAVoteIsGranted(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, Members.voters("n1", "n2", "n3"))) {
            Server n1 = cluster.start("n1");
            Path events = directory.resolve("syncs.jfr");
            try (Recording recording = new Recording()) {
                recording.enable("jdk.FileForce").withoutThreshold();
                recording.start();
                RequestVoteReplyProto vote = n1.raft().requestVote(new Requests("n2", "n1", 1).vote(null));
                recording.stop();
                recording.dump(events);
                Scenario.require(vote.getServerReply().getSuccess(), "n1 grants the vote");
            }

            List<Path> synced = RecordingFile.readAllEvents(events).stream()
                    .sorted(Comparator.comparing(RecordedEvent::getStartTime))
                    .map(event -> Path.of(event.getString("path")))
                    .toList();
            int file = synced.lastIndexOf(n1.currentDirectory().resolve("raft-meta.tmp"));
            Scenario.require(file >= 0, "the recording shows the sync of raft-meta.tmp: " + synced);
            expect(
                    synced.lastIndexOf(n1.currentDirectory()) > file,
                    "n1 granted a vote without syncing the directory after renaming raft-meta.tmp");
        }
    }
}
