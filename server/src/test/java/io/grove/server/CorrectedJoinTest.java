package io.grove.server;

import static io.grove.server.testing.TestEnsemble.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grove.api.internal.net.FreePorts;
import io.grove.api.v1.AddMemberRequest;
import io.grove.api.v1.ClusterServiceGrpc;
import io.grove.api.v1.Member;
import io.grove.server.security.TlsFiles;
import io.grove.server.testing.TestAuthority;
import io.grove.server.testing.TestEnsemble;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A new member that starts with wrong settings, and then with corrected ones on the same data directory. */
@Tag("ensemble")
@Timeout(180)
class CorrectedJoinTest {
    @TempDir
    Path directory;

    /** The ensemble consists of m1 alone. The new member runs as the fixture's m2, but with any ID and any ports. */
    private TestEnsemble ensemble;

    private int peerPort;

    @AfterEach
    void end() {
        ensemble.close();
    }

    private String first() {
        return "m1=127.0.0.1:" + ensemble.clientPort("m1") + ":" + ensemble.peerPort("m1") + ":"
                + ensemble.raftPort("m1");
    }

    private void startFirst(String... flags) throws Exception {
        ensemble = TestEnsemble.of(directory, 2);
        ensemble.startMember(
                "m1",
                Stream.concat(Stream.of(flags), Stream.of("--members=" + first()))
                        .toArray(String[]::new));
        ensemble.awaitReady();
    }

    private String atNewPorts(String id) {
        peerPort = FreePorts.next();
        return id + "=127.0.0.1:" + FreePorts.next() + ":" + peerPort + ":" + FreePorts.next();
    }

    private void join(String id, String... flags) throws Exception {
        List<String> usual = List.of("--join=true", "--member=" + id, "--members=" + first() + "," + atNewPorts(id));
        ensemble.startMember(
                "m2", Stream.concat(usual.stream(), Stream.of(flags)).toArray(String[]::new));
    }

    private List<String> add() {
        return ClusterServiceGrpc.newBlockingStub(ensemble.channel("m1"))
                .addMember(AddMemberRequest.newBuilder()
                        .setMember(Member.newBuilder().setPeerAddress("127.0.0.1:" + peerPort))
                        .build())
                .getMembersList()
                .stream()
                .map(Member::getId)
                .toList();
    }

    private String[] tls(TestAuthority authority, String name, String host) throws Exception {
        TlsFiles files = authority.write(directory, name, authority.issue("CN=" + name, host));
        return new String[] {
            "--peer.tls.mode=required",
            "--peer.tls.certificate.file=" + files.certificate(),
            "--peer.tls.key.file=" + files.key(),
            "--peer.tls.trust.file=" + files.trust()
        };
    }

    @Test
    void theDirectoryGetsItsOwnerOnlyWhenTheMemberIsAdded() throws Exception {
        startFirst();
        assertThatThrownBy(() -> join("m4", "--cluster=other")).hasMessageContaining("other");
        assertThatThrownBy(() -> ensemble.startMember(
                        "m2",
                        "--join=true",
                        "--member=m1",
                        "--members=" + atNewPorts("m1") + "," + first().replace("m1=", "seed=")))
                .hasMessageContaining("already");
        join("mistyped");
        ensemble.stopMember("m2");

        join("m4");
        assertThat(add()).containsExactly("m1", "m4");

        ensemble.stopMember("m2");
        assertThatThrownBy(() -> join("m5")).hasMessageContaining("belongs to member 'm4'");
    }

    @Test
    void aFailedAdditionIsRepeatedWithAnotherCertificateAndOtherPorts() throws Exception {
        TestAuthority authority = TestAuthority.of("ca");
        startFirst(tls(authority, "m1", "127.0.0.1"));
        join("m4", tls(authority, "wrong", "10.0.0.9"));
        assertThatThrownBy(this::add).hasMessageContainingAll("TLS failed", "10.0.0.9");
        ensemble.stopMember("m2");

        join("m4", tls(authority, "m4", "127.0.0.1"));

        assertThat(add()).containsExactly("m1", "m4");
    }

    @Test
    void aMemberWithAnEnsembleOfItsOwnDoesNotStartWithJoin() throws Exception {
        startFirst();
        ensemble.startMember("m2", "--member=m4", "--members=" + atNewPorts("m4"));
        ensemble.awaitReady();
        ensemble.stopMember("m2");

        assertThatThrownBy(() -> join("m4")).hasMessageContaining("start with an empty directory to join");
    }

    @Test
    void bothSidesReportTlsMismatch() throws Exception {
        ensemble = TestEnsemble.of(directory, 3);
        ensemble.startMember("m1", tls(TestAuthority.of("ca"), "m1", "127.0.0.1"));
        ensemble.startMember("m2");

        await().atMost(LONG).untilAsserted(() -> {
            assertThat(ensemble.status("m1").getNotReady())
                    .contains("TLS failed with peer address " + ensemble.peerAddress("m2"), "peer.tls.mode");
            assertThat(ensemble.status("m2").getNotReady())
                    .contains("TLS failed with peer address " + ensemble.peerAddress("m1"), "peer.tls.mode");
        });
    }
}
