package reproductions;

import static reproductions.support.Verdict.expect;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.server.storage.RaftStorageMetadataFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Call;
import reproductions.support.Cluster;
import reproductions.support.Gate;
import reproductions.support.Internals;
import reproductions.support.Members;
import reproductions.support.Replies;
import reproductions.support.Requests;
import reproductions.support.Scenario;
import reproductions.support.Server;

/**
 * RB-09: A candidate's delayed write replaces a later term and vote, so the server votes twice in one term.
 *
 * <p>Expected: a server that has granted a vote in term 2 rejects other candidates of term 2, also after a restart.
 *
 * <p>Actual: {@code LeaderElection.askForVotes} synchronizes on its {@code ServerInterface} instead of the server, so
 * {@code ServerState.initElection} writes {@code raft-meta} without the server lock. A vote request can store term 2
 * meanwhile, and the candidate's write then restores term 1.
 */
class Rb09LateWriteOfOwnVoteTest {
    @Test
    void aServerVotesOnceInATerm(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, Members.voters("n1", "n2", "n3"))) {
            Server n1 = cluster.start("n1");
            RaftStorageMetadataFile metadata = n1.division().getRaftStorage().getMetadataFile();
            Gate disk = cluster.newGate();
            Internals.set(metadata, "file", new SlowFile(n1.currentDirectory().resolve("raft-meta"), disk));
            cluster.network()
                    .intercept(
                            Call::isVote, call -> Replies.vote(call, call.vote().getPreVote()));
            n1.expireElectionTimer();
            disk.awaitArrival();

            CompletableFuture<Boolean> first = Scenario.inBackground(() -> votesInTerm2(n1, "n2"));
            // A correct server may delay the vote until the candidate's write is complete.
            Scenario.holdsWithin(
                    Duration.ofSeconds(10), () -> metadata.getMetadata().getTerm() == 2);
            disk.open();
            Scenario.require(Scenario.await(first), "n1 votes for n2");
            cluster.stop("n1");

            expect(!votesInTerm2(cluster.start("n1"), "n3"), "n1 voted for both n2 and n3 in term 2");
        }
    }

    private static boolean votesInTerm2(Server n1, String candidate) throws IOException {
        RequestVoteReplyProto reply = n1.raft().requestVote(new Requests(candidate, "n1", 2).vote(null));
        return reply.getServerReply().getSuccess();
    }

    /** Delays the first write, which begins by asking for the directory in which to create the temporary file. */
    @SuppressWarnings("serial")
    private static final class SlowFile extends File {
        private final Gate disk;

        SlowFile(Path path, Gate disk) {
            super(path.toString());
            this.disk = disk;
        }

        @Override
        public File getParentFile() {
            if (!disk.isReached()) {
                disk.pass();
            }
            return super.getParentFile();
        }
    }
}
