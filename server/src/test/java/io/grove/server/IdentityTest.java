package io.grove.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grove.api.internal.net.FreePorts;
import io.grove.api.v1.AddMemberRequest;
import io.grove.api.v1.ClusterServiceGrpc;
import io.grove.api.v1.CreateRequest;
import io.grove.api.v1.ExistsRequest;
import io.grove.api.v1.Member;
import io.grove.api.v1.TreeServiceGrpc;
import io.grove.machine.MachineState;
import io.grove.server.config.ConfigLoader;
import io.grove.server.testing.TestEnsemble;
import io.grove.snapshot.SnapshotWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Members with the right names or addresses but the wrong data directories. */
@Tag("ensemble")
@Timeout(180)
class IdentityTest {
    private static final List<String> ALL = List.of("m1", "m2", "m3");

    @TempDir
    Path directory;

    @Test
    void directoryOfEarlierIncarnationIsRejectedWhicheverMemberStartsFirst() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(directory, 3)) {
            create(ensemble, "m1", "/earlier");
            ALL.forEach(ensemble::stopMember);
            String earlier = id(ensemble, "m3");
            for (String id : ALL) {
                Files.move(ensemble.directory(id), directory.resolve(id + "-earlier"));
                ensemble.startMember(id);
            }
            ensemble.awaitReady();
            create(ensemble, "m1", "/later");
            ensemble.stopMember("m3");
            Files.move(ensemble.directory("m3"), directory.resolve("m3-later"));
            Files.move(directory.resolve("m3-earlier"), ensemble.directory("m3"));

            assertThatThrownBy(() -> ensemble.startMember("m3"))
                    .hasMessageContainingAll("the data directory belongs to", earlier, "m1, m2", id(ensemble, "m1"));

            ensemble.stopMember("m1");
            ensemble.stopMember("m2");
            ensemble.startMember("m3");
            ensemble.startMember("m1");
            awaitReason(ensemble, "m1", "the identities do not match");
            ensemble.startMember("m2");
            ensemble.awaitEnd("m3");
            assertThat(ensemble.end("m3").reason()).contains("the data directory belongs to", earlier);
            ensemble.awaitReady();
            create(ensemble, "m2", "/last");
            assertThat(Stream.of("/earlier", "/later").filter(path -> exists(ensemble, "m2", path)))
                    .containsExactly("/later");
        }
    }

    @Test
    void memberAtAnotherMembersAddressIsDetectedAsMismatch() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(directory, 3)) {
            ALL.forEach(ensemble::stopMember);
            String members = ensemble.flags("m3").stream()
                    .filter(flag -> flag.startsWith("--members="))
                    .findFirst()
                    .orElseThrow();

            ensemble.startMember("m1");
            ensemble.startMember(
                    "m3", members.replace("m2=", "m0=").replace("m3=", "m2=").replace("m0=", "m3="));

            await().atMost(TestEnsemble.LONG)
                    .until(() -> ensemble.server("m1").recognition().recentMismatch().stream()
                            .anyMatch(why -> why.matches(".*called voter m2 .* reached member m3 .*")));
        }
    }

    @Test
    void emptyInitialMemberAsksAddedMembersBeforeBootstrapping() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.of(directory, 1)) {
            // After a restore, the Raft group ID differs from the ID derived from the initial member's settings.
            Path backup = directory.resolve("backup");
            try (OutputStream out = Files.newOutputStream(backup)) {
                SnapshotWriter.write(MachineState.EMPTY, out);
            }
            ensemble.startMember("m1", remote(ensemble), "--restore.file=" + backup);
            grow(ensemble);
            ALL.forEach(ensemble::stopMember);
            Files.move(ensemble.directory("m1"), directory.resolve("lost"));

            ensemble.startMember("m1", remote(ensemble));
            awaitReason(ensemble, "m1", "no answer from m2");
            assertThat(ensemble.server("m1").notReadyReason()).contains(note().toString());

            // Without the {@code m1.members} file, m1 learns of the other members from their calls, however late its
            // port opens.
            ensemble.stopMember("m1");
            Files.delete(note());
            ensemble.joinMember("m2", "m3");
            ensemble.joinMember("m3", "m2");
            ensemble.awaitReady();
            List<String> flags = ensemble.flags("m1").stream()
                    .map(flag -> flag.startsWith("--members=") ? remote(ensemble) : flag)
                    .toList();
            try (GroveServer m1 = new GroveServer(ConfigLoader.load(flags).config(), end -> {})) {
                m1.startCore();
                await().during(Duration.ofSeconds(4))
                        .atMost(TestEnsemble.LONG)
                        .until(() -> m1.notReadyReason().contains("it listens"));
                m1.listen();
                await().atMost(TestEnsemble.LONG)
                        .untilAsserted(() -> assertThat(m1.notReadyReason()).contains("grove members replace m1"));
            }
        }
    }

    @Test
    void initialMemberWithCopyFromBeforeScaleOutAsksMembersInItsNote() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(directory, 1)) {
            ensemble.stopMember("m1");
            Path copy = directory.resolve("copy");
            try (Stream<Path> files = Files.walk(ensemble.directory("m1"))) {
                for (Path file : files.toList()) {
                    Files.copy(file, copy.resolve(ensemble.directory("m1").relativize(file)));
                }
            }
            ensemble.startMember("m1");
            grow(ensemble);
            ensemble.stopMember("m1");
            Files.move(ensemble.directory("m1"), directory.resolve("lost"));
            Files.move(copy, ensemble.directory("m1"));

            ensemble.startMember("m1");

            awaitReason(ensemble, "m1", "its data directory is an old copy");
        }
    }

    @Test
    void aNoteDoesNotKeepMembersThatHaveLeft() throws Exception {
        String gone = "127.0.0.1:" + FreePorts.next();
        Files.writeString(note(), "member=test/m1\nothers=m2=" + String.join("/", gone, gone, gone) + "\n");
        try (TestEnsemble ensemble = TestEnsemble.startOneOf(directory, 1)) {
            ensemble.awaitReady();

            await().atMost(TestEnsemble.LONG)
                    .untilAsserted(() -> assertThat(note()).doesNotExist());
        }
    }

    @Test
    void ensemblesOfEarlierVersionsComputeOrAgreeOnAnId() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(directory, 3)) {
            ALL.forEach(ensemble::stopMember);
            String computed = id(ensemble, "m1");
            forget(ensemble, "m1", "ensemble");
            ensemble.startMember("m1");
            assertThat(id(ensemble, "m1")).as("from the numbers of the folders").isEqualTo(computed);
            ensemble.stopMember("m1");

            for (String id : ALL) {
                forget(ensemble, id, "ensemble|folders");
                ensemble.startMember(id);
            }

            for (String id : ALL) {
                await().atMost(TestEnsemble.LONG).until(() -> !id(ensemble, id).isEmpty());
                assertThat(id(ensemble, id)).isEqualTo(id(ensemble, "m1")).isNotEqualTo(computed);
            }
            ensemble.awaitReady();
            assertThat(ALL).allMatch(id -> ensemble.server(id).recognition().mismatches() == 0);
        }
    }

    private Path note() {
        return directory.resolve("m1.members");
    }

    /** The usual address of m1, spelled so that it does not look like a loopback address. */
    private static String remote(TestEnsemble ensemble) {
        return "--members=m1=127.1:" + ensemble.clientPort("m1") + ":" + ensemble.peerPort("m1") + ":"
                + ensemble.raftPort("m1");
    }

    private void grow(TestEnsemble ensemble) throws ServerStartException {
        ensemble.awaitReady();
        add(ensemble, "m2");
        add(ensemble, "m3");
        await().atMost(TestEnsemble.LONG)
                .until(() -> Files.exists(note()) && Files.readString(note()).contains("m3="));
    }

    /** Removes lines from the data directory's {@code grove.member} file, as if an earlier version had written it. */
    private static void forget(TestEnsemble ensemble, String member, String keys) throws IOException {
        Path marker = ensemble.directory(member).resolve("grove.member");
        Files.writeString(marker, Files.readString(marker).replaceAll("(?m)^(" + keys + ").*\n", ""));
    }

    private static String id(TestEnsemble ensemble, String member) throws IOException {
        return Files.readAllLines(ensemble.directory(member).resolve("grove.member")).stream()
                .filter(line -> line.startsWith("ensemble="))
                .map(line -> line.substring("ensemble=".length()))
                .findFirst()
                .orElse("");
    }

    private static void add(TestEnsemble ensemble, String id) throws ServerStartException {
        ensemble.joinMember(id, "m1");
        var _ = ClusterServiceGrpc.newBlockingStub(ensemble.channel("m1"))
                .addMember(AddMemberRequest.newBuilder()
                        .setMember(Member.newBuilder().setPeerAddress(ensemble.peerAddress(id)))
                        .setPromote(true)
                        .build());
    }

    private static void awaitReason(TestEnsemble ensemble, String id, String reason) {
        await().atMost(TestEnsemble.LONG)
                .untilAsserted(
                        () -> assertThat(ensemble.server(id).notReadyReason()).contains(reason));
    }

    private static void create(TestEnsemble ensemble, String id, String path) {
        var _ = TreeServiceGrpc.newBlockingStub(ensemble.channel(id))
                .withWaitForReady()
                .create(CreateRequest.newBuilder().setPath(path).build());
    }

    private static boolean exists(TestEnsemble ensemble, String id, String path) {
        return TreeServiceGrpc.newBlockingStub(ensemble.channel(id))
                .exists(ExistsRequest.newBuilder().setPath(path).build())
                .hasStat();
    }
}
