package io.grove.ratis;

import static io.grove.ratis.PlayedPeers.N1;
import static io.grove.ratis.PlayedPeers.N2;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import io.grove.file.Fsync;
import io.grove.ratis.transport.OwnVotes;
import io.grove.ratis.transport.PeerLine;
import io.grove.ratis.transport.SocketRpcType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import jdk.jfr.Event;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * RB-08: Ratis stores the term and the vote by renaming a synced file. A power failure can revert that rename, so the
 * directory must be synced before anything depends on them. The flight recorder shows the order of the syncs.
 */
@Timeout(60)
class TermSyncTest {
    private static final String FILE = "sync of the file";
    private static final String DIRECTORY = "sync of the directory";
    private static final String REPLY = "reply";
    private static final TermIndex NO_ENTRY = TermIndex.valueOf(0, -1);

    @TempDir
    Path directory;

    private final Recording recording = new Recording();
    private PlayedPeers peers;
    private PeerLine line;
    private Path current;

    /** Marks the arrival of a reply on the recorder's clock. */
    private static final class Replied extends Event {}

    @BeforeEach
    void start() throws IOException {
        peers = new PlayedPeers(directory.toRealPath().resolve("n1"), new SocketRpcType());
        line = new PeerLine(peers.port);
        current =
                peers.division.getRaftStorage().getStorageDir().getCurrentDir().toPath();
        assumeThat(Fsync.syncsDirectories()).isTrue();
        recording.enable("jdk.FileForce").withoutThreshold().withoutStackTrace();
        recording.enable(Replied.class);
        recording.start();
    }

    @AfterEach
    void close() throws IOException {
        recording.close();
        line.close();
        peers.close();
    }

    @Test
    void aVoteIsSyncedBeforeItIsGranted() throws Exception {
        assertThat(line.vote(peers.vote(N2, 1, NO_ENTRY)).getServerReply().getSuccess())
                .isTrue();
        new Replied().commit();

        assertThat(steps()).endsWith(FILE, DIRECTORY, REPLY);
    }

    @Test
    void aLeadersTermIsSyncedBeforeItIsAcknowledged() throws Exception {
        assertThat(line.append(peers.append(N2, 1, null, 0)).getTerm()).isEqualTo(1);
        new Replied().commit();

        assertThat(steps()).endsWith(FILE, DIRECTORY, REPLY);
    }

    /** The directory is moved away, so that its sync fails. */
    @Test
    void aCandidateCountsNoVoteUnlessItsOwnIsSynced() throws Exception {
        await().atMost(TestGroup.LIMIT).until(peers.division.getInfo()::isCandidate);
        Files.move(current, current.resolveSibling("moved"));

        assertThatThrownBy(() -> OwnVotes.ask(peers.division, peers.vote(N1, 1, NO_ENTRY)))
                .hasMessageContaining("own vote could not be synced")
                .hasRootCauseInstanceOf(NoSuchFileException.class);
    }

    /** The syncs and replies so far, in the order in which they ended. */
    private List<String> steps() throws IOException {
        Path events = directory.resolve("events.jfr");
        recording.dump(events);
        Map<Path, String> syncs = Map.of(current.resolve("raft-meta.tmp"), FILE, current, DIRECTORY);
        return RecordingFile.readAllEvents(events).stream()
                .sorted(Comparator.comparing(RecordedEvent::getEndTime))
                .map(event -> event.hasField("path") ? syncs.get(Path.of(event.getString("path"))) : REPLY)
                .filter(Objects::nonNull)
                .toList();
    }
}
