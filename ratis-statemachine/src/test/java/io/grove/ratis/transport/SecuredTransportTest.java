package io.grove.ratis.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grove.ratis.transport.connection.Link;
import io.grove.ratis.transport.connection.PeerConnection;
import io.grove.ratis.transport.connection.RaftCall;
import io.grove.replication.PeerTls;
import io.grove.replication.PeerTls.Mode;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the transport tests with TLS, and tests the combinations of two members' TLS modes. */
class SecuredTransportTest extends TransportTest {
    private TestTls own;

    @Override
    PeerTls security() throws Exception {
        if (own == null) {
            own = TestTls.first(Mode.REQUIRED);
        }
        return own;
    }

    @ParameterizedTest
    @CsvSource({
        "OFF, OFF, plain",
        "OFF, ACCEPT, plain",
        "ACCEPT, OFF, plain",
        "ACCEPT, ACCEPT, TLS",
        "ACCEPT, REQUIRED, TLS",
        "REQUIRED, ACCEPT, TLS",
        "REQUIRED, REQUIRED, TLS"
    })
    void membersNegotiateTlsOrPlaintext(Mode caller, Mode called, String spoken) throws Exception {
        TestTls here = TestTls.first(caller);
        CallServer there = start(here.other(called));
        try (Link link = dial(here, there);
                PeerConnection connection = new PeerConnection(link, 1_000)) {
            assertThat(connection
                            .ask(RaftCall.REQUEST_VOTE, REQUEST, TIMEOUT_MS)
                            .getTerm())
                    .isEqualTo(7);
            assertThat(link.tls() != null).isEqualTo(spoken.equals("TLS"));
            assertThat(here.failed).hasSize(caller == Mode.ACCEPT && called == Mode.OFF ? 1 : 0);
        } finally {
            there.close();
        }
    }

    @Test
    void plaintextCallerIsRejectedWithReason() throws Exception {
        assertThatThrownBy(() -> connect(PeerTls.OFF, server())).hasMessageContaining("this member accepts only TLS");
        assertThat(own.rejectedNext()).contains("it uses plaintext");
    }

    @Test
    void tlsIsRejectedWhereItIsOff() throws Exception {
        TestTls off = own.other(Mode.OFF);
        CallServer there = start(off);
        try {
            assertThatThrownBy(() -> connect(own, there))
                    .hasMessageContaining("it closed the connection during the handshake");
            assertThat(off.rejectedNext()).contains("it uses TLS");
        } finally {
            there.close();
        }
    }

    @Test
    void nonMemberIsRejectedWithReason() throws Exception {
        CallServer there = start(own.rejecting("it is for no host"));
        try {
            assertThatThrownBy(() -> connect(own, there)).hasMessageContaining("it is for no host");
        } finally {
            there.close();
        }
    }

    @Test
    void bothSidesMustUseSameCa() throws Exception {
        TestTls stranger = TestTls.first(Mode.REQUIRED);
        assertThatThrownBy(() -> connect(stranger, server())).hasMessageContaining("TLS with 127.0.0.1 failed");
        assertThat(own.rejectedNext()).isNotEmpty();
    }

    /** During a migration to TLS, a mismatched certificate must not stop the ensemble. */
    @Test
    void memberInAcceptModeFallsBackToPlaintext() throws Exception {
        TestTls stranger = TestTls.first(Mode.ACCEPT);
        CallServer there = start(own.other(Mode.ACCEPT));
        try (PeerConnection connection = connect(stranger, there)) {
            assertThat(connection
                            .ask(RaftCall.REQUEST_VOTE, REQUEST, TIMEOUT_MS)
                            .getTerm())
                    .isEqualTo(7);
            assertThat(stranger.failed).hasSize(1);
        } finally {
            there.close();
        }
    }

    @Test
    void handshakesThatHangKeepNoMemberOut() throws Exception {
        InetSocketAddress address = server().address();
        List<Socket> hanging = new ArrayList<>();
        try {
            for (int i = 0; i < 120; i++) {
                Socket socket = new Socket(address.getAddress(), address.getPort());
                socket.getOutputStream().write(new byte[] {22, 3, 1, 1, 0, 1});
                hanging.add(socket);
            }
            try (PeerConnection connection = connect()) {
                assertThat(connection
                                .ask(RaftCall.REQUEST_VOTE, REQUEST, TIMEOUT_MS)
                                .getTerm())
                        .isEqualTo(7);
            }
        } finally {
            for (Socket socket : hanging) {
                socket.close();
            }
        }
    }
}
