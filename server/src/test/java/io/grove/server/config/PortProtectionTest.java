package io.grove.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Where a member listens, and with which unprotected ports it starts. */
class PortProtectionTest {
    private static final String TLS = "client.tls.certificate.file=crt client.tls.key.file=key";
    private static final String CERTIFICATES = TLS + " client.tls.trust.file=ca client.tls.client.auth=required";
    private static final String PLAIN_ZOOKEEPER = CERTIFICATES + " peer.tls.mode=required zookeeper.port=4";

    /** Loads a member on this host, with settings that are separated by spaces. */
    private static GroveConfig load(String host, String settings) throws ConfigException {
        List<String> flags = Stream.of(("member=m1 data=data members=m1=" + host + ":1:2:3 " + settings).split(" "))
                .map(setting -> "--" + setting)
                .toList();
        return ConfigLoader.load(flags, Map.of()).config();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"localhost", "LOCALHOST", "localhost.localdomain", "127.0.0.2", "[::1]", "[0:0:0:0:0:0:0:1]"})
    void memberWithALoopbackAddressListensOnlyThere(String host) throws ConfigException {
        assertThat(load(host, "").listenHost()).isEqualTo(host);
        assertThat(load(host, "listen.host=0.0.0.0").listenHost()).isEqualTo("0.0.0.0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"grove-1", "192.0.2.1", "localhost.example", "127.example", "[2001:db8::1]"})
    void anyOtherMemberListensOnAllAddresses(String host) throws ConfigException {
        assertThat(load(host, "").listenHost()).isEqualTo("0.0.0.0");
    }

    @ParameterizedTest
    @CsvSource({
        "h1, authentication.required=true, authentication.required",
        "h1, " + TLS + ", client.tls.certificate.file",
        "h1, " + CERTIFICATES + ", client.tls.certificate.file",
        "h1, bootstrap.closed.path=/, bootstrap.closed.path",
        "h1, authentication.required=true listen.host=192.0.2.1, authentication.required",
        "localhost, authentication.required=true listen.host=0.0.0.0, authentication.required"
    })
    void protectedClientPortNeedsAChoiceForTheMemberPorts(String host, String settings, String cause) {
        assertThatThrownBy(() -> load(host, settings))
                .isInstanceOf(ConfigException.class)
                .hasMessageStartingWith("peer.tls.mode is missing: " + cause + " protects the client port")
                .hasMessageContainingAll("peer.tls.mode=required", "accept", "peer.tls.mode=off");
    }

    @Test
    void requiredCertificatesNeedAChoiceForThePlaintextZooKeeperPort() {
        assertThatThrownBy(() -> load("h1", PLAIN_ZOOKEEPER))
                .isInstanceOf(ConfigException.class)
                .hasMessageStartingWith("authentication.required is missing")
                .hasMessageContaining("zookeeper.secure.port");
    }

    @ParameterizedTest
    @CsvSource({
        "h1, zookeeper.port=4",
        "h1, authentication.required=false",
        "h1, super.digest=root:J1scEM42CKaLPP5+ElgpgGsuONg=",
        "h1, authentication.required=true peer.tls.mode=off",
        "h1, " + CERTIFICATES + " peer.tls.mode=accept",
        "h1, " + CERTIFICATES + " peer.tls.mode=required zookeeper.secure.port=4",
        "h1, " + TLS + " peer.tls.mode=off zookeeper.port=4",
        "h1, " + PLAIN_ZOOKEEPER + " authentication.required=true",
        "h1, " + PLAIN_ZOOKEEPER + " authentication.required=false",
        "h1, authentication.required=true listen.host=127.0.0.1",
        "localhost, " + CERTIFICATES + " zookeeper.port=4"
    })
    void memberStartsIfNoPortIsWeakerOrTheOperatorHasChosen(String host, String settings) {
        assertThatCode(() -> load(host, settings)).doesNotThrowAnyException();
    }
}
