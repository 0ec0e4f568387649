package io.grove.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grove.api.internal.net.FreePorts;
import io.grove.api.v1.AddMemberRequest;
import io.grove.api.v1.ClusterServiceGrpc;
import io.grove.api.v1.Consistency;
import io.grove.api.v1.CreateRequest;
import io.grove.api.v1.ExistsRequest;
import io.grove.api.v1.Member;
import io.grove.api.v1.ReadOptions;
import io.grove.api.v1.RemoveMemberRequest;
import io.grove.api.v1.ReplaceMemberRequest;
import io.grove.api.v1.TreeServiceGrpc;
import io.grove.server.config.ConfigLoader;
import io.grove.server.testing.TestEnsemble;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Members whose data directories are empty, at the first start or because they were lost. */
@Tag("ensemble")
@Timeout(120)
class EmptyDirectoriesTest {
    private static final List<String> ALL = List.of("m1", "m2", "m3");

    @TempDir
    Path directory;

    @Test
    void bootstrapWaitsForAllInitialMembers() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.of(directory, 3)) {
            ensemble.startMember("m1");
            awaitReason(ensemble, "m1", "no answer from m2 (127.0.0.1:" + ensemble.peerPort("m2") + ")");
            ensemble.startMember("m2");
            awaitReason(ensemble, "m1", "it waits for all members: no answer from m3");
            ensemble.stopMember("m2");
            ensemble.startMember("m3");
            awaitReason(ensemble, "m3", "no answer from m2");

            ensemble.startMember("m2");

            ensemble.awaitReady();
            create(ensemble, "m1", "/a");
        }
    }

    /** The member returns with an empty directory, and becomes a voter only after it has caught up. */
    @Test
    void eachMemberCanBeReplacedAfterLosingItsDirectory() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(directory, 3)) {
            for (String lost : ALL) {
                create(ensemble, lost, "/" + lost);
                ensemble.stopMember(lost);
                loseDirectory(ensemble, lost);
                ensemble.startMember(lost);
                awaitReason(ensemble, lost, "grove members replace " + lost);

                String other = lost.equals("m1") ? "m2" : "m1";
                create(ensemble, other, "/" + lost + "-away");
                var _ = ClusterServiceGrpc.newBlockingStub(ensemble.channel(other))
                        .replaceMember(ReplaceMemberRequest.newBuilder()
                                .setId(lost)
                                .setMember(Member.newBuilder().setPeerAddress(ensemble.peerAddress(lost)))
                                .build());

                ensemble.awaitReady();
                assertThat(voters(ensemble, lost)).isEqualTo(ALL);
                assertThat(exists(ensemble, lost, "/" + lost + "-away")).isTrue();
            }
        }
    }

    /** Members lose their directories one at a time, and rejoin without an operator command. */
    @Test
    void lostMembersRejoinAutomatically() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(directory, 3, "--replace.lost.members=true")) {
            for (String lost : ALL) {
                create(ensemble, lost, "/" + lost);
                ensemble.stopMember(lost);
                loseDirectory(ensemble, lost);

                ensemble.startMember(lost);

                await().atMost(TestEnsemble.LONG)
                        .until(() -> ensemble.server(lost).isReady()
                                && voters(ensemble, lost).equals(ALL));
                assertThat(exists(ensemble, lost, "/" + lost)).isTrue();
            }
        }
    }

    /** An earlier leader removed the member's vote, and could not restore it. */
    @Test
    void lostMemberLeftAsListenerRequestsPromotion() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(directory, 3)) {
            create(ensemble, "m1", "/a");
            ensemble.stopMember("m3");
            loseDirectory(ensemble, "m3");
            ensemble.startMember("m3");
            awaitReason(ensemble, "m3", "grove members replace m3");
            var unusedRemoved = ClusterServiceGrpc.newBlockingStub(ensemble.channel("m1"))
                    .removeMember(RemoveMemberRequest.newBuilder().setId("m3").build());
            var unusedAdded = ClusterServiceGrpc.newBlockingStub(ensemble.channel("m1"))
                    .addMember(AddMemberRequest.newBuilder()
                            .setMember(Member.newBuilder().setPeerAddress(ensemble.peerAddress("m3")))
                            .build());
            ensemble.stopMember("m3");

            ensemble.startMember("m3", "--replace.lost.members=true");

            await().atMost(TestEnsemble.LONG).until(() -> voters(ensemble, "m1").equals(ALL));
        }
    }

    /**
     * The old leader removed the member's vote. The next leader has not replicated to the member, and does not know
     * that it has to.
     */
    @Test
    void nextLeaderRestoresLostMemberAsVoter() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(directory, 3)) {
            create(ensemble, "m1", "/a");
            ensemble.stopMember("m3");
            loseDirectory(ensemble, "m3");
            ensemble.startMember("m3");
            awaitReason(ensemble, "m3", "grove members replace m3");
            ensemble.stopMember("m3");
            var unusedRemoved = ClusterServiceGrpc.newBlockingStub(ensemble.channel("m1"))
                    .removeMember(RemoveMemberRequest.newBuilder().setId("m3").build());
            String leader = ensemble.awaitLeader();
            ensemble.stopMember(leader);

            ensemble.startMember("m3", "--replace.lost.members=true");
            ensemble.startMember(leader);

            await().atMost(TestEnsemble.LONG)
                    .until(() -> ensemble.server("m3").isReady()
                            && voters(ensemble, "m3").equals(ALL));
            assertThat(exists(ensemble, "m3", "/a")).isTrue();
        }
    }

    /** Only m1 and m3 have the write; m3 must not help m2 form a quorum without that write. */
    @Test
    void emptyMemberDoesNotOutvoteMemberWithData() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(directory, 3)) {
            ensemble.stopMember("m2");
            create(ensemble, "m1", "/acked");
            ensemble.stopMember("m1");
            ensemble.stopMember("m3");
            loseDirectory(ensemble, "m3");

            ensemble.startMember("m2");
            ensemble.startMember("m3");
            awaitReason(ensemble, "m3", "has no leader now");
            ensemble.startMember("m1");

            assertThat(exists(ensemble, "m2", "/acked")).isTrue();
            awaitReason(ensemble, "m3", "grove members replace m3");
        }
    }

    /** The remaining member keeps the data, and the other two do not bootstrap without it. */
    @Test
    void twoOfThreeDirectoriesAreLost() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(directory, 3)) {
            create(ensemble, "m3", "/a");
            ALL.forEach(ensemble::stopMember);
            loseDirectory(ensemble, "m1");
            loseDirectory(ensemble, "m2");

            ensemble.startMember("m1");
            ensemble.startMember("m2");
            awaitReason(ensemble, "m1", "no answer from m3");
            ensemble.startMember("m3");

            awaitReason(ensemble, "m1", "has no leader now");
            awaitReason(ensemble, "m2", "has no leader now");
            ExistsRequest stale = ExistsRequest.newBuilder()
                    .setPath("/a")
                    .setRead(ReadOptions.newBuilder().setConsistency(Consistency.CONSISTENCY_STALE))
                    .build();
            // The member rejects stale reads until it has applied the entries committed before its start.
            await().atMost(TestEnsemble.LONG)
                    .ignoreExceptionsInstanceOf(StatusRuntimeException.class)
                    .until(() -> TreeServiceGrpc.newBlockingStub(ensemble.channel("m3"))
                            .exists(stale)
                            .hasStat());
        }
    }

    @Test
    void allDirectoriesAreLost() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(directory, 3)) {
            create(ensemble, "m1", "/a");
            for (String id : ALL) {
                ensemble.stopMember(id);
                loseDirectory(ensemble, id);
            }
            for (String id : ALL) {
                ensemble.startMember(id);
            }

            ensemble.awaitReady();
            assertThat(exists(ensemble, "m1", "/a")).isFalse();
        }
    }

    @Test
    void oldCopyOfADirectoryIsPutBack() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(directory, 3)) {
            keepCopy(ensemble, "m3");
            create(ensemble, "m3", "/b");
            ensemble.stopMember("m3");
            putCopyBack(ensemble, "m3");

            ensemble.startMember("m3");
            awaitReason(ensemble, "m3", "its data directory is an old copy, but the ensemble has data");
            ensemble.stopMember("m3");
            ensemble.startMember("m3", "--replace.lost.members=true");

            await().atMost(TestEnsemble.LONG)
                    .until(() -> ensemble.server("m3").isReady()
                            && voters(ensemble, "m3").equals(ALL));
            assertThat(exists(ensemble, "m3", "/b")).isTrue();
        }
    }

    /** Only m1 and m3 have acknowledged the write, and m3 has forgotten it: it must not help m2 to lead without it. */
    @Test
    void oldCopyDoesNotOutvoteMemberWithData() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(directory, 3)) {
            keepCopy(ensemble, "m3");
            ensemble.stopMember("m2");
            create(ensemble, "m1", "/acked");
            ensemble.stopMember("m3");
            putCopyBack(ensemble, "m3");

            ensemble.startMember("m3");
            awaitReason(ensemble, "m3", "its data directory is an old copy");
            ensemble.stopMember("m1");
            ensemble.startMember("m2");
            awaitReason(ensemble, "m3", "has no leader now");
            ensemble.startMember("m1");

            assertThat(exists(ensemble, "m2", "/acked")).isTrue();
        }
    }

    /** A member was moved to another machine, but still runs on the old machine. */
    @Test
    void copyOfARunningMembersDirectoryIsRejected() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(directory, 3)) {
            keepCopy(ensemble, "m3");
            List<String> flags = new ArrayList<>(ensemble.flags("m3"));
            flags.replaceAll(flag -> flag.replaceFirst(
                    "m3=127.0.0.1:[0-9:]+",
                    "m3=127.0.0.1:" + FreePorts.next() + ":" + FreePorts.next() + ":" + FreePorts.next()));
            flags.add("--data=" + directory.resolve("copy"));
            flags.remove("--data=" + ensemble.directory("m3"));
            flags.replaceAll(flag -> flag.startsWith("--zookeeper.port=") ? "--zookeeper.port=0" : flag);

            try (GroveServer moved = new GroveServer(ConfigLoader.load(flags).config(), end -> {})) {
                assertThatThrownBy(moved::start)
                        .isInstanceOf(ServerStartException.class)
                        .hasMessageContaining("member 'm3' is already running at " + ensemble.peerAddress("m3"));

                ensemble.stopMember("m3");
            }
            try (GroveServer moved = new GroveServer(ConfigLoader.load(flags).config(), end -> {})) {
                moved.start();
            }
        }
    }

    /** Members remember each other's progress, even across their own restarts. */
    @Test
    void membersWithIntactDirectoriesRejoinWithoutReplacement() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(directory, 3)) {
            create(ensemble, "m1", "/a");
            ALL.forEach(ensemble::stopMember);
            ensemble.startMember("m1");
            ensemble.startMember("m2");
            create(ensemble, "m2", "/b");

            ensemble.startMember("m3");

            ensemble.awaitReady();
            assertThat(exists(ensemble, "m3", "/b")).isTrue();
        }
    }

    private void keepCopy(TestEnsemble ensemble, String id) throws Exception {
        create(ensemble, id, "/before");
        ensemble.stopMember(id);
        copy(ensemble.directory(id), directory.resolve("copy"));
        ensemble.startMember(id);
        ensemble.awaitReady();
    }

    private void putCopyBack(TestEnsemble ensemble, String id) throws IOException {
        loseDirectory(ensemble, id);
        copy(directory.resolve("copy"), ensemble.directory(id));
    }

    private static List<String> voters(TestEnsemble ensemble, String id) {
        return ensemble.status(id).getMembersList().stream()
                .filter(Member::getVoter)
                .map(Member::getId)
                .toList();
    }

    private static void awaitReason(TestEnsemble ensemble, String id, String reason) {
        await().atMost(TestEnsemble.LONG)
                .untilAsserted(
                        () -> assertThat(ensemble.status(id).getNotReady()).contains(reason));
    }

    private static void create(TestEnsemble ensemble, String id, String path) {
        var _ = TreeServiceGrpc.newBlockingStub(ensemble.channel(id))
                .create(CreateRequest.newBuilder().setPath(path).build());
    }

    private static boolean exists(TestEnsemble ensemble, String id, String path) {
        return TreeServiceGrpc.newBlockingStub(ensemble.channel(id))
                .exists(ExistsRequest.newBuilder()
                        .setPath(path)
                        .setRead(ReadOptions.newBuilder().setConsistency(Consistency.CONSISTENCY_LINEARIZABLE))
                        .build())
                .hasStat();
    }

    private static void loseDirectory(TestEnsemble ensemble, String id) throws IOException {
        try (Stream<Path> files = Files.walk(ensemble.directory(id))) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }
}
