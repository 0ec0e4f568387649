package io.grove.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Which ports a member reports as open, by its configuration. */
class OpenPortTest {
    private static final String[] CERTIFICATE = {"--client.tls.certificate.file=m1.crt", "--client.tls.key.file=m1.key"
    };

    private static List<String> open(String... more) throws ConfigException {
        List<String> flags = new ArrayList<>(List.of("--member=m1", "--members=m1=h1:1:2:3", "--data=data"));
        flags.addAll(List.of(more));
        return OpenPort.of(ConfigLoader.load(flags, Map.of()).config(), 9).stream()
                .map(OpenPort::toString)
                .toList();
    }

    @Test
    void withoutTlsAllPortsAreOpen() throws Exception {
        assertThat(open("--zookeeper.port=4"))
                .containsExactly(
                        "port=1 for=client protection=none",
                        "port=4 for=zookeeper protection=none",
                        "port=2 for=peer protection=none",
                        "port=3 for=raft protection=none",
                        "port=9 for=admin protection=read-only");
    }

    @Test
    void encryptionAloneKeepsNoClientOut() throws Exception {
        assertThat(open(CERTIFICATE[0], CERTIFICATE[1], "--zookeeper.secure.port=5", "--peer.tls.mode=off"))
                .contains(
                        "port=1 for=client protection=encryption", "port=5 for=zookeeper.secure protection=encryption");
    }

    @Test
    void portsThatRequireClientCertificatesAreNotOpen() throws Exception {
        assertThat(open(
                        CERTIFICATE[0],
                        CERTIFICATE[1],
                        "--client.tls.trust.file=ca.crt",
                        "--client.tls.client.auth=required",
                        "--zookeeper.secure.port=5",
                        "--zookeeper.port=4",
                        "--authentication.required=false",
                        "--peer.tls.mode=off"))
                .first()
                .isEqualTo("port=4 for=zookeeper protection=none");
    }

    @Test
    void tlsBetweenMembersAndAPasswordCloseTheOtherPorts() throws Exception {
        assertThat(open(
                        CERTIFICATE[0],
                        CERTIFICATE[1],
                        "--peer.tls.trust.file=ca.crt",
                        "--peer.tls.mode=required",
                        "--admin.password=correct horse"))
                .containsExactly("port=1 for=client protection=encryption");
    }

    @Test
    void portsOnLoopbackAreReportedAsLoopbackOnly() throws Exception {
        assertThat(open("--listen.host=127.0.0.1")).hasSize(4).allMatch(port -> port.endsWith("protection=loopback"));
    }
}
