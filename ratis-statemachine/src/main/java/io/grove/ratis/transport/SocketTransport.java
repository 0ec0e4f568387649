package io.grove.ratis.transport;

import io.grove.ratis.transport.connection.Dialer;
import io.grove.ratis.transport.connection.EntryStream;
import io.grove.ratis.transport.connection.Frame;
import io.grove.ratis.transport.connection.Handshake;
import io.grove.ratis.transport.connection.Link;
import io.grove.ratis.transport.connection.PeerAddress;
import io.grove.ratis.transport.connection.PeerConnection;
import io.grove.ratis.transport.connection.Probe;
import io.grove.ratis.transport.connection.RaftCall;
import io.grove.ratis.transport.connection.Receipt;
import io.grove.ratis.transport.connection.SocketStream;
import io.grove.ratis.transport.connection.SpareLinks;
import io.grove.replication.MemberId;
import io.grove.replication.MemberStream;
import io.grove.replication.MemberStreams;
import io.grove.replication.PeerTls;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.thirdparty.com.google.protobuf.BoolValue;
import org.apache.ratis.thirdparty.com.google.protobuf.Empty;
import org.apache.ratis.thirdparty.com.google.protobuf.Int32Value;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.util.function.CheckedFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ratis's connections to and from other members. Each infrequent request has its own connection, which the next request
 * may reuse; a {@link FollowerAppender} keeps one open. Thread-safe.
 */
final class SocketTransport implements RaftServerRpc, MemberStreams {
    private static final Logger LOG = LoggerFactory.getLogger(SocketTransport.class);

    private final RpcType type;
    private final TransportSettings settings;
    private final GuardedServer server;
    private final CallServer calls;
    private final Dialer dialer;
    private final Handshake handshake;
    private final PeerAddresses addresses;
    private final Map<RaftPeerId, Set<Closeable>> connections = new ConcurrentHashMap<>();
    private final Set<RaftPeerId> routesFailed = ConcurrentHashMap.newKeySet();
    private final SpareLinks spares;
    private final TrialElections trials;
    private final Standby standby = new Standby(this::otherVoters, this::prepare, this::askToStandBy);

    SocketTransport(RpcType type, RaftServer server, TransportSettings settings) {
        this(type, new GuardedServer(server, settings), settings);
    }

    private SocketTransport(RpcType type, GuardedServer server, TransportSettings settings) {
        this(type, server, new RaftRequestHandler(server, server, settings.appendReceived(), server), settings);
    }

    /** Uses the given request handler. */
    SocketTransport(RpcType type, GuardedServer server, RaftRequestHandler handler, TransportSettings settings) {
        this.type = type;
        this.settings = settings;
        this.server = server;
        EarlyCommit committing = new EarlyCommit(handler, server);
        this.calls = new CallServer(request -> reply(request, committing), settings);
        this.dialer = new Dialer(settings.security(), settings.requestTimeoutMs());
        this.handshake = new Handshake(settings.recognition());
        this.addresses = new PeerAddresses(settings.recognition()::membership, settings.route());
        // Idle connections are kept for twice the request timeout. So they last until the next election has begun,
        // because the request timeout is no shorter than an election timeout.
        this.spares = new SpareLinks(2L * settings.requestTimeoutMs());
        this.trials = new TrialElections(
                server,
                (peer, call, request) -> askPatiently(peer, call, request, () -> {}),
                standby::isStopping,
                settings.silence().shortestLimitMs());
    }

    private CompletableFuture<? extends MessageLite> reply(Frame request, CallServer.RequestHandler others)
            throws IOException {
        if (request.code() == RaftCall.STAND_BY.code()) {
            return standby.respond().thenApply(Int32Value::of);
        }
        if (request.code() == RaftCall.TRIAL_ELECTION.code()) {
            return trials.stand(RaftCall.TRIAL_ELECTION.requests().parseFrom(request.body()))
                    .thenApply(BoolValue::of);
        }
        if (request.code() == RaftCall.TRIAL_VOTE.code()) {
            return trials.vote(RaftCall.TRIAL_VOTE.requests().parseFrom(request.body()))
                    .thenApply(BoolValue::of);
        }
        if (request.code() == Probe.CODE) {
            // A heartbeat that was replayed locally only restarts the election timer. It bypasses the other handlers,
            // which would take it as proof that this member's state is up to date.
            return server.appendEntriesAsync(RaftCall.APPEND_ENTRIES.requests().parseFrom(request.body()));
        }
        return others.reply(request);
    }

    @Override
    public RpcType getRpcType() {
        return type;
    }

    @Override
    public void start() throws IOException {
        calls.start();
        addresses.start();
    }

    @Override
    public InetSocketAddress getInetSocketAddress() {
        return calls.address();
    }

    @Override
    public void addRaftPeers(Collection<RaftPeer> peers) {
        addresses.add(peers);
    }

    /**
     * A new connection for entries or a snapshot; the caller has to {@link #disconnect} it.
     *
     * @param heartbeat the follower repeats this request to itself while a large message arrives
     */
    EntryStream stream(RaftPeerId peer, AppendEntriesRequestProto heartbeat, Consumer<Receipt> receipts)
            throws IOException {
        return stream(peer, open(peer), heartbeat.toByteArray(), timer(peer, Probe.empty(), receipts));
    }

    private SilenceTimer timer(RaftPeerId peer, byte[] probe, Consumer<Receipt> receipts) {
        return new SilenceTimer(
                settings.silence(),
                probe,
                receipts,
                () -> spares.prepareAfresh(peer, () -> dial(peer)),
                silentMs -> settings.silence().stalled(peer, silentMs));
    }

    private EntryStream stream(RaftPeerId peer, Link link, byte[] heartbeat, SilenceTimer timer) throws IOException {
        try {
            link.out().write(new Probe(settings.silence().shortestLimitMs(), heartbeat).encode());
            return kept(peer, new EntryStream(link, settings.messageBytesMax(), timer));
        } catch (IOException | RuntimeException e) {
            link.close();
            throw e;
        }
    }

    @Override
    public MemberStream open(MemberId member, byte[] handshake) throws IOException {
        RaftPeerId peer = RaftPeerId.valueOf(member.value());
        EntryStream stream =
                stream(peer, takeOrDial(peer), new byte[0], timer(peer, SocketStream.probe(), receipt -> {}));
        try {
            stream.send(Frame.encode(SocketStream.OPEN, handshake));
            stream.awaitResponse(() -> Long.MAX_VALUE).response();
        } catch (IOException | RuntimeException e) {
            disconnect(peer, stream);
            throw e;
        }
        return new SocketStream(stream, () -> {}, connection -> disconnect(peer, connection));
    }

    @Override
    public void accept(Acceptor acceptor) {
        calls.acceptStreams(acceptor);
    }

    private Link open(RaftPeerId peer) throws IOException {
        if (settings.security().mode() != PeerTls.Mode.OFF) {
            return spares.takeOrAwait(peer, () -> dial(peer));
        }
        return takeOrDial(peer);
    }

    private Link takeOrDial(RaftPeerId peer) throws IOException {
        Link spare = spares.take(peer);
        return spare == null ? dial(peer) : spare;
    }

    /**
     * Connects to a member, trying each of its addresses. An address that has failed is tried last next time, because
     * an election times out before a silent address does.
     */
    private Link dial(RaftPeerId peer) throws IOException {
        List<PeerAddress> ways = addresses.of(peer);
        PeerAddress own = ways.getLast();
        boolean isByHost = ways.size() == 1 || routesFailed.contains(peer);
        for (int left = ways.size(); ; left--) {
            try {
                return dial(peer, own.host(), isByHost ? own : ways.getFirst());
            } catch (IOException e) {
                if (isByHost) {
                    routesFailed.remove(peer);
                } else if (e instanceof ConnectException) {
                    // The member's second name (PeerRoute) works, but the member is not running. Its host is not tried,
                    // because that last known address may not respond at all.
                    throw e;
                } else {
                    routesFailed.add(peer);
                    LOG.debug("event=peer_route_failed peer={} reason=\"{}\"", peer, e.toString());
                }
                if (left == 1 || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                isByHost = !isByHost;
            }
        }
    }

    private Link dial(RaftPeerId peer, String host, PeerAddress address) throws IOException {
        Link link = dialer.open(host, address.get(settings.requestTimeoutMs()));
        try {
            handshake.initiate(link, new MemberId(peer.toString()), settings.requestTimeoutMs());
            return link;
        } catch (IOException | RuntimeException e) {
            link.close();
            throw e;
        }
    }

    private <C extends Closeable> C kept(RaftPeerId peer, C connection) {
        connections.computeIfAbsent(peer, _ -> ConcurrentHashMap.newKeySet()).add(connection);
        return connection;
    }

    void disconnect(RaftPeerId peer, Closeable connection) {
        connections.getOrDefault(peer, Set.of()).remove(connection);
        try {
            connection.close();
        } catch (IOException e) {
            // A failure to close is ignored: the connection is unusable either way.
        }
    }

    private <Q extends MessageLite, A extends MessageLite> A ask(
            RaftRpcRequestProto head, RaftCall<Q, A> call, Q request) throws IOException {
        return ask(RaftPeerId.valueOf(head.getReplyId()), call, request);
    }

    private <Q extends MessageLite, A extends MessageLite> A ask(RaftPeerId peer, RaftCall<Q, A> call, Q request)
            throws IOException {
        return call.response(exchange(
                peer, open(peer), connection -> connection.ask(call.encode(request), settings.requestTimeoutMs())));
    }

    /**
     * Waits for the response for as long as the other member shows that it is running. The connection attempt outlasts
     * an interrupt, so that the next election can use its result.
     */
    private <Q extends MessageLite> Frame askPatiently(
            RaftPeerId peer, RaftCall<Q, ?> call, Q request, Runnable connected) throws IOException {
        return exchange(peer, spares.takeOrAwait(peer, () -> dial(peer)), connection -> {
            connected.run();
            return connection.askPatiently(
                    call.encode(request), settings.silence().shortestLimitMs(), settings.requestTimeoutMs());
        });
    }

    /** Uses a connection for one request, and keeps it as a spare if the request gets a response. */
    private Frame exchange(RaftPeerId peer, Link link, CheckedFunction<PeerConnection, Frame, IOException> request)
            throws IOException {
        PeerConnection connection = kept(peer, new PeerConnection(link, settings.messageBytesMax()));
        boolean hasResponded = false;
        try {
            Frame response = request.apply(connection);
            hasResponded = response.code() == Frame.RESPONSE;
            return response;
        } finally {
            if (hasResponded && connections.getOrDefault(peer, Set.of()).remove(connection)) {
                spares.keep(peer, connection.link());
            } else {
                disconnect(peer, connection);
            }
        }
    }

    @Override
    public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
        RaftRpcRequestProto head = request.getServerRequest();
        return server.voter().ask(server.division(head), request, connected -> {
            if (request.getPreVote()) {
                settings.abstention().checkPreVote();
            } else {
                settings.abstention().checkVote(request.getCandidateTerm());
            }
            RaftPeerId voter = RaftPeerId.valueOf(head.getReplyId());
            return RaftCall.REQUEST_VOTE.response(
                    askPatiently(voter, RaftCall.REQUEST_VOTE, server.own(request), connected));
        });
    }

    @Override
    public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request) throws IOException {
        return ask(request.getServerRequest(), RaftCall.APPEND_ENTRIES, request);
    }

    @Override
    public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request) throws IOException {
        return ask(request.getServerRequest(), RaftCall.INSTALL_SNAPSHOT, request);
    }

    @Override
    public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request)
            throws IOException {
        return ask(request.getServerRequest(), RaftCall.START_ELECTION, request);
    }

    TrialElections trials() {
        return trials;
    }

    /** Called by Ratis when this member's leadership ends. */
    @Override
    public void notifyNotLeader(RaftGroupId group) {
        server.voter().leaderKnown();
    }

    /** Connects to the other voters in the background, except to those with a spare connection. */
    void connectToVoters() {
        otherVoters().forEach(voter -> spares.ensure(voter, () -> dial(voter)));
    }

    Standby standby() {
        return standby;
    }

    private Collection<RaftPeerId> otherVoters() {
        MemberId self = settings.recognition().handshake().sender().member().id();
        return settings.recognition().membership().voters().stream()
                .filter(voter -> !voter.id().equals(self))
                .map(voter -> RaftPeerId.valueOf(voter.id().value()))
                .toList();
    }

    private CompletableFuture<Void> prepare(RaftPeerId peer) {
        return spares.prepare(peer, () -> dial(peer));
    }

    private CompletableFuture<Integer> askToStandBy(RaftPeerId peer) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return ask(peer, RaftCall.STAND_BY, Empty.getDefaultInstance())
                                .getValue();
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                SpareLinks::onNewThread);
    }

    /** Does nothing: each connection detects its own failure, see {@link SilenceRule}. */
    @Override
    public void handleException(RaftPeerId peer, Exception e, boolean reconnect) {}

    @Override
    public void close() {
        server.voter().close();
        calls.close();
        spares.close();
        addresses.close();
        connections.forEach((peer, open) -> open.forEach(connection -> disconnect(peer, connection)));
        calls.awaitRequests();
    }
}
