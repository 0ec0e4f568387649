package io.grove.ratis.transport;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grove.ratis.transport.connection.Dialer;
import io.grove.ratis.transport.connection.EntryStream;
import io.grove.ratis.transport.connection.Frame;
import io.grove.ratis.transport.connection.Handshake;
import io.grove.ratis.transport.connection.Link;
import io.grove.ratis.transport.connection.PeerConnection;
import io.grove.ratis.transport.connection.Probe;
import io.grove.ratis.transport.connection.RaftCall;
import io.grove.ratis.transport.connection.Receipt;
import io.grove.ratis.transport.connection.SocketStream;
import io.grove.ratis.transport.connection.SpareLinks;
import io.grove.replication.FixedSelf;
import io.grove.replication.MemberId;
import io.grove.replication.MemberStream;
import io.grove.replication.PeerRoute;
import io.grove.replication.PeerTls;
import io.grove.replication.StalledException;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.StandardSocketOptions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Connections between members, without Ratis: the test supplies the responses. */
@Timeout(30)
class TransportTest {
    private static final int BYTES_MAX = 1_000;
    static final int TIMEOUT_MS = 10_000;
    private static final SilenceRule SILENCE = new SilenceRule(6 * TIMEOUT_MS);
    static final RequestVoteRequestProto REQUEST =
            RequestVoteRequestProto.newBuilder().setCandidateTerm(7).build();

    private final CompletableFuture<RequestVoteReplyProto> later = new CompletableFuture<>();
    private final Object echo = new Object();
    private CallServer server;

    /** How both sides are secured. */
    PeerTls security() throws Exception {
        return PeerTls.OFF;
    }

    /** Starts a server that responds to vote requests, for a client with different settings. */
    final CallServer start(PeerTls security) throws IOException {
        CallServer started = new CallServer(
                this::response,
                new TransportSettings(
                        "127.0.0.1",
                        0,
                        TIMEOUT_MS,
                        SILENCE,
                        BYTES_MAX,
                        () -> {},
                        security,
                        () -> Incarnations.UNKNOWN,
                        FixedSelf.anyOf("n1"),
                        new Majority(),
                        new Followers(),
                        new Abstention(System::nanoTime, TIMEOUT_MS),
                        new SyncedLog(true),
                        PeerRoute.NONE));
        started.start();
        return started;
    }

    final CallServer server() {
        return server;
    }

    private CompletableFuture<RequestVoteReplyProto> response(Frame request) throws IOException {
        long term = RaftCall.REQUEST_VOTE.requests().parseFrom(request.body()).getCandidateTerm();
        if (term == 0) {
            throw new IOException("no term");
        }
        return term == 1
                ? later
                : CompletableFuture.completedFuture(
                        RequestVoteReplyProto.newBuilder().setTerm(term).build());
    }

    @BeforeEach
    void start() throws Exception {
        server = start(security());
    }

    @AfterEach
    void stop() {
        server.close();
    }

    final PeerConnection connect() throws Exception {
        return connect(security(), server);
    }

    static PeerConnection connect(PeerTls security, CallServer to) throws IOException {
        return new PeerConnection(dial(security, to), BYTES_MAX);
    }

    static Link dial(PeerTls security, CallServer to) throws IOException {
        Link link = new Dialer(security, TIMEOUT_MS).open("127.0.0.1", to.address());
        try {
            new Handshake(FixedSelf.anyOf("n2")).initiate(link, new MemberId("n1"), TIMEOUT_MS);
            return link;
        } catch (IOException e) {
            link.close();
            throw e;
        }
    }

    private static RequestVoteRequestProto term(long term) {
        return REQUEST.toBuilder().setCandidateTerm(term).build();
    }

    /** Anyone may connect, and an uncaught exception would make the member exit. */
    @Test
    void unexpectedExceptionClosesOnlyItsConnection() throws Exception {
        CompletableFuture<Thread> serving = new CompletableFuture<>();
        CompletableFuture<Throwable> uncaught = new CompletableFuture<>();
        server.acceptStreams(handshake -> {
            Thread.currentThread().setUncaughtExceptionHandler((thread, bug) -> uncaught.complete(bug));
            serving.complete(Thread.currentThread());
            throw new IllegalStateException("of a test");
        });
        try (PeerConnection connection = connect()) {
            assertThatThrownBy(() -> connection.ask(Frame.encode(SocketStream.OPEN, new byte[0]), TIMEOUT_MS))
                    .isInstanceOf(IOException.class);
        }
        serving.get().join();

        assertThat(uncaught).isNotDone();
    }

    @Test
    void respondsToSequentialRequests() throws Exception {
        try (PeerConnection connection = connect()) {
            for (long term = 2; term < 50; term++) {
                assertThat(connection
                                .ask(RaftCall.REQUEST_VOTE, term(term), TIMEOUT_MS)
                                .getTerm())
                        .isEqualTo(term);
            }
        }
    }

    @Test
    void aRequestThatFailsGetsTheReasonAndTheConnectionContinues() throws Exception {
        try (PeerConnection connection = connect()) {
            assertThatThrownBy(() -> connection.ask(RaftCall.REQUEST_VOTE, term(0), TIMEOUT_MS))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("no term");
            assertThat(connection
                            .ask(RaftCall.REQUEST_VOTE, REQUEST, TIMEOUT_MS)
                            .getTerm())
                    .isEqualTo(7);
        }
    }

    /** A candidate sends two vote requests and then entries: one handshake, not three. */
    @Test
    void connectionIsReused() throws Exception {
        SpareLinks spares = new SpareLinks(Long.MAX_VALUE);
        RaftPeerId peer = RaftPeerId.valueOf("m2");
        PeerConnection first = connect();
        first.ask(RaftCall.REQUEST_VOTE, REQUEST, TIMEOUT_MS);
        spares.keep(peer, first.link());
        PeerConnection second = new PeerConnection(spares.take(peer), BYTES_MAX);
        second.ask(RaftCall.REQUEST_VOTE, REQUEST, TIMEOUT_MS);
        spares.keep(peer, second.link());

        try (EntryStream third = stream(spares.take(peer))) {
            third.send(RaftCall.REQUEST_VOTE, term(9));
            assertThat(RaftCall.REQUEST_VOTE.response(response(third)).getTerm())
                    .isEqualTo(9);
        }
        assertThat(spares.take(peer)).isNull();
        spares.keep(peer, first.link());
        assertThat(spares.take(peer)).as("a closed one").isNull();
    }

    @Test
    void connectionThatOutlastsElectionIsReusedForNextElection() throws Exception {
        SpareLinks spares = new SpareLinks(Long.MAX_VALUE);
        RaftPeerId peer = RaftPeerId.valueOf("m2");
        CompletableFuture<Link> handshake = new CompletableFuture<>();
        Link link = connect().link();

        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> spares.takeOrAwait(peer, handshake::join)).isInstanceOf(InterruptedIOException.class);
        assertThat(Thread.interrupted()).isTrue();
        handshake.complete(link);

        try (Link next = spares.takeOrAwait(peer, () -> {
            throw new IOException("a second handshake");
        })) {
            assertThat(next).isSameAs(link);
        }
    }

    private SocketStream openStream(String handshake) throws Exception {
        PeerConnection connection = connect();
        try {
            connection
                    .ask(Frame.encode(SocketStream.OPEN, handshake.getBytes(US_ASCII)), TIMEOUT_MS)
                    .response();
        } catch (IOException e) {
            connection.close();
            throw e;
        }
        connection.link().channel().setOption(StandardSocketOptions.SO_SNDBUF, BYTES_MAX);
        return new SocketStream(stream(connection.link()), () -> {}, CallServer::close);
    }

    private static byte[] next(MemberStream stream) throws IOException {
        byte[] message = null;
        while (message == null) {
            message = stream.receive(TIMEOUT_MS);
        }
        return message;
    }

    private void echoFor(String handshake) {
        server.acceptStreams(received -> {
            if (!Arrays.equals(received, handshake.getBytes(US_ASCII))) {
                throw new IOException("the sender is unknown");
            }
            return stream -> {
                while (true) {
                    byte[] message = next(stream);
                    synchronized (echo) {
                        stream.send(message);
                    }
                }
            };
        });
    }

    @Test
    void streamCarriesMoreThanSocketBufferHolds() throws Exception {
        echoFor("m2");
        List<byte[]> sent = new ArrayList<>();
        try (SocketStream stream = openStream("m2")) {
            // The echo service at the other end waits for this lock, and reads nothing meanwhile.
            synchronized (echo) {
                while (!stream.isBackedUp()) {
                    byte[] message = new byte[sent.size() % BYTES_MAX];
                    Arrays.fill(message, (byte) sent.size());
                    sent.add(message);
                    stream.send(message);
                }
            }
            for (byte[] message : sent) {
                assertThat(next(stream)).isEqualTo(message);
            }
            assertThat(stream.isBackedUp()).isFalse();
        }
    }

    @Test
    void streamIsRejectedUnlessItsHandshakeIsAccepted() {
        assertThatThrownBy(() -> openStream("m2")).hasMessageContaining("accepts no stream");
        echoFor("m2");
        assertThatThrownBy(() -> openStream("m9")).hasMessageContaining("the sender is unknown");
    }

    @Test
    void streamsEndWithTheServer() throws Exception {
        echoFor("m2");
        try (SocketStream stream = openStream("m2")) {
            stream.send(new byte[1]);
            next(stream);

            server.close();

            assertThatThrownBy(() -> next(stream)).isInstanceOf(IOException.class);
        }
    }

    private EntryStream stream() throws Exception {
        Link link = dial(security(), server);
        // A small send buffer fills with little data.
        link.channel().setOption(StandardSocketOptions.SO_SNDBUF, BYTES_MAX);
        return stream(link);
    }

    private static EntryStream stream(Link link) throws IOException {
        return new EntryStream(
                link,
                BYTES_MAX,
                new SilenceTimer(SILENCE, Probe.empty(), receipt -> {}, CompletableFuture::new, StalledException::new));
    }

    @Test
    void aConnectionThatItsSenderHasAbandonedIsClosed() throws Exception {
        try (PeerConnection connection = connect()) {
            connection.link().channel().socket().setSoTimeout(TIMEOUT_MS);
            connection.link().out().write(new Probe(40, new byte[0]).encode());
            DataInputStream in = new DataInputStream(connection.link().in());

            assertThatThrownBy(() -> {
                        while (true) {
                            assertThat(Receipt.of(Frame.read(in, BYTES_MAX))).isNotNull();
                        }
                    })
                    .isInstanceOf(EOFException.class);
        }
    }

    @Test
    void callerIsNotBlockedWhileResponseIsPending() throws Exception {
        try (EntryStream stream = stream()) {
            stream.send(RaftCall.REQUEST_VOTE, term(1));
            stream.await(20);
            assertThat(stream.response()).isNull();
            later.complete(RequestVoteReplyProto.newBuilder().setTerm(3).build());
            assertThat(RaftCall.REQUEST_VOTE.response(response(stream)).getTerm())
                    .isEqualTo(3);
        }
    }

    private static Frame response(EntryStream stream) throws IOException {
        Frame response = stream.response();
        for (int waits = 0; response == null && waits < 1_000; waits++) {
            stream.await(TIMEOUT_MS);
            response = stream.response();
        }
        return Objects.requireNonNull(response);
    }

    @Test
    void dataBeyondSocketBufferIsSentWhileThreadWaits() throws Exception {
        byte[] large = new byte[BYTES_MAX / 2];
        RequestVoteRequestProto request = REQUEST.toBuilder()
                .setServerRequest(REQUEST.getServerRequest().toBuilder().setRequestorId(ByteString.copyFrom(large)))
                .build();
        int count = (2 << 20) / large.length;
        try (EntryStream stream = stream()) {
            for (int i = 0; i < count; i++) {
                stream.send(RaftCall.REQUEST_VOTE, request);
            }
            for (int i = 0; i < count; i++) {
                assertThat(RaftCall.REQUEST_VOTE.response(response(stream)).getTerm())
                        .isEqualTo(7);
            }
        }
    }

    @Test
    void aWaitEndsWhenTheStreamIsWokenOrClosed() throws Exception {
        EntryStream stream = stream();
        stream.wake();
        stream.await(100 * TIMEOUT_MS);
        assertThat(stream.response()).isNull();
        stream.close();
        assertThatThrownBy(() -> stream.await(TIMEOUT_MS)).isInstanceOf(IOException.class);
    }

    @Test
    void interruptUnblocksWaitingCaller() throws Exception {
        try (PeerConnection connection = connect()) {
            FutureTask<?> waiting =
                    new FutureTask<>(() -> connection.ask(RaftCall.REQUEST_VOTE, term(1), 10 * TIMEOUT_MS));
            Thread thread = new Thread(waiting);
            thread.start();
            thread.interrupt();
            assertThatThrownBy(() -> waiting.get(TIMEOUT_MS, TimeUnit.MILLISECONDS))
                    .isInstanceOf(ExecutionException.class)
                    .hasCauseInstanceOf(IOException.class);
        }
    }

    @Test
    void aMessageThatIsTooLargeEndsTheConnection() throws Exception {
        try (PeerConnection connection = connect()) {
            RequestVoteRequestProto large = REQUEST.toBuilder()
                    .setServerRequest(REQUEST.getServerRequest().toBuilder()
                            .setRequestorId(ByteString.copyFrom(new byte[BYTES_MAX])))
                    .build();
            assertThatThrownBy(() -> connection.ask(RaftCall.REQUEST_VOTE, large, TIMEOUT_MS))
                    .isInstanceOf(IOException.class);
        }
    }

    /** A vanished host leaves idle connections behind, and TCP takes hours to drop them. */
    @Test
    void idleConnectionsKeepNoOthersOut() throws Exception {
        CallServer busy = start(PeerTls.OFF);
        List<PeerConnection> left = new ArrayList<>();
        try {
            for (int i = 0; i < 250; i++) {
                left.add(connect(PeerTls.OFF, busy));
            }
            try (PeerConnection connection = connect(PeerTls.OFF, busy)) {
                assertThat(connection
                                .ask(RaftCall.REQUEST_VOTE, REQUEST, TIMEOUT_MS)
                                .getTerm())
                        .isEqualTo(7);
            }
        } finally {
            for (PeerConnection connection : left) {
                connection.close();
            }
            busy.close();
        }
    }

    @Test
    void unknownProtocolGetsNoResponse() throws Exception {
        InetSocketAddress address = server.address();
        try (Socket stranger = new Socket(address.getAddress(), address.getPort())) {
            stranger.setSoTimeout(TIMEOUT_MS);
            // Uses a single write, because the member may close the connection after the first byte.
            stranger.getOutputStream().write("GET / HTTP/1.1\r\n".getBytes(US_ASCII));
            int read;
            try {
                read = stranger.getInputStream().read();
            } catch (SocketException reset) {
                read = -1;
            }
            assertThat(read).isEqualTo(-1);
        }
    }
}
