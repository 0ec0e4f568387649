package io.grove.ratis.transport;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grove.ratis.transport.connection.Dialer;
import io.grove.ratis.transport.connection.Frame;
import io.grove.ratis.transport.connection.Handshake;
import io.grove.ratis.transport.connection.Link;
import io.grove.ratis.transport.connection.PeerConnection;
import io.grove.ratis.transport.connection.RaftCall;
import io.grove.replication.Baseline;
import io.grove.replication.FixedSelf;
import io.grove.replication.MemberId;
import io.grove.replication.PeerRoute;
import io.grove.replication.PeerTls;
import io.grove.replication.Recognition;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** How the Raft port of member n1 treats a member n2 of each release. */
@Timeout(30)
class OldMembersTest {
    private static final int TIMEOUT_MS = TransportTest.TIMEOUT_MS;
    private static final int BYTES_MAX = 1_000;
    private static final int HANDSHAKE = 8;
    private static final MemberId N2 = new MemberId("n2");
    private static final String TOO_OLD = "member n2 runs a release before 0.3: " + Baseline.UPGRADE_STEP;

    private static final byte[] HANDSHAKE_OF_N2 =
            FixedSelf.handshakeOf030("n2").encode().getBytes(UTF_8);
    private static final byte[] GREETING = Frame.encode(Frame.RESPONSE, HANDSHAKE_OF_N2);

    // Each release's responses to the requests with which a connection begins.
    private static final byte[][] RELEASE_01 = {failure("java.io.IOException: no request has the code 8")};
    private static final byte[][] RELEASE_02 = {GREETING, failure("java.io.IOException: no request has the code 18")};
    private static final byte[][] RELEASE_030 = {GREETING, failure("Protocol message contained an invalid tag (zero).")
    };

    private final AtomicLong nanos = new AtomicLong();
    private final Recognition n1 = new Recognition(FixedSelf.waiting("n1"), nanos::get);
    private CallServer server;

    @BeforeEach
    void start() throws IOException {
        server = new CallServer(
                request -> CompletableFuture.completedFuture(RequestVoteReplyProto.getDefaultInstance()),
                new TransportSettings(
                        "127.0.0.1",
                        0,
                        TIMEOUT_MS,
                        new SilenceRule(TIMEOUT_MS),
                        BYTES_MAX,
                        () -> {},
                        PeerTls.OFF,
                        () -> Incarnations.UNKNOWN,
                        n1,
                        new Majority(),
                        new Followers(),
                        new Abstention(System::nanoTime, TIMEOUT_MS),
                        new SyncedLog(true),
                        PeerRoute.NONE));
        server.start();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void callerWithoutAHandshakeIsRejected() throws Exception {
        try (PeerConnection connection = connect()) {
            assertThatThrownBy(() -> vote(connection))
                    .hasMessageContaining("sent no identity handshake")
                    .hasMessageContaining(Baseline.UPGRADE_STEP);
        }
        assertThat(n1.recentMismatch()).get().asString().contains(Baseline.UPGRADE_STEP);
    }

    @Test
    void callsToOlderReleasesFail() {
        assertThatThrownBy(() -> call(RELEASE_01)).hasMessage(TOO_OLD);
        assertThatThrownBy(() -> call(RELEASE_02)).hasMessage(TOO_OLD);

        assertThat(n1.mismatches()).isEqualTo(2);
        assertThat(n1.recentMismatch()).contains(TOO_OLD);
    }

    @Test
    void memberOf030IsAcceptedInBothDirectionsWithoutAWarning() throws Exception {
        try (PeerConnection connection = connectAsN2()) {
            call(RELEASE_030);
            vote(connection);
        }

        assertThat(n1.mismatches()).isZero();
    }

    @Test
    void memberOf02LosesItsOpenConnectionsAndGetsNoNewOnes() throws Exception {
        try (PeerConnection connection = connectAsN2()) {
            assertThatThrownBy(() -> call(RELEASE_02)).hasMessage(TOO_OLD);

            assertThatThrownBy(() -> vote(connection)).hasMessageContaining(TOO_OLD);
        }
        assertThatThrownBy(this::connectAsN2).hasMessageContaining(TOO_OLD);
    }

    @Test
    void memberIsAcceptedAsSoonAsItRunsThisRelease() throws Exception {
        assertThatThrownBy(() -> call(RELEASE_02)).hasMessage(TOO_OLD);

        try (PeerConnection connection = TransportTest.connect(PeerTls.OFF, server)) {
            vote(connection);
        }
    }

    @Test
    void memberIsAcceptedAfterACallShowsThatItRuns030() throws Exception {
        assertThatThrownBy(() -> call(RELEASE_02)).hasMessage(TOO_OLD);
        call(RELEASE_030);

        try (PeerConnection connection = connectAsN2()) {
            vote(connection);
        }
    }

    /** Otherwise, a member that this one has stopped calling would stay rejected after its upgrade to 0.3.0. */
    @Test
    void aRejectionThatIsNotRenewedExpires() throws Exception {
        assertThatThrownBy(() -> call(RELEASE_02)).hasMessage(TOO_OLD);
        nanos.addAndGet(TimeUnit.MINUTES.toNanos(1));

        try (PeerConnection connection = connectAsN2()) {
            vote(connection);
        }
    }

    private static byte[] failure(String reason) {
        return Frame.encode(Frame.FAILURE, reason.getBytes(UTF_8));
    }

    private static void vote(PeerConnection connection) throws IOException {
        connection.ask(RaftCall.REQUEST_VOTE, TransportTest.REQUEST, TIMEOUT_MS);
    }

    private PeerConnection connect() throws IOException {
        return new PeerConnection(Dialer.plain(server.address(), TIMEOUT_MS), BYTES_MAX);
    }

    /** Connects with the handshake that 0.2 and 0.3.0 have in common. */
    private PeerConnection connectAsN2() throws IOException {
        PeerConnection connection = connect();
        try {
            connection.ask(Frame.encode(HANDSHAKE, HANDSHAKE_OF_N2), TIMEOUT_MS).response();
            return connection;
        } catch (IOException e) {
            connection.close();
            throw e;
        }
    }

    /** Lets n1 connect to an n2 that sends these responses. */
    private void call(byte[][] responses) throws IOException {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Link link = Dialer.plain((InetSocketAddress) listener.getLocalSocketAddress(), TIMEOUT_MS);
                Socket n2 = listener.accept()) {
            for (byte[] response : responses) {
                n2.getOutputStream().write(response);
            }
            new Handshake(n1).initiate(link, N2, TIMEOUT_MS);
        }
    }
}
