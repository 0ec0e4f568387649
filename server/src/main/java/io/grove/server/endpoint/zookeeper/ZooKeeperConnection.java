package io.grove.server.endpoint.zookeeper;

import io.grove.command.MoveProgress;
import io.grove.machine.MachineState;
import io.grove.server.config.ZooKeeperSettings;
import io.grove.server.endpoint.EndpointServices;
import io.grove.server.endpoint.EventLoops;
import io.grove.server.endpoint.SerialDrain;
import io.grove.server.endpoint.StreamAudit;
import io.grove.server.endpoint.StreamTimes;
import io.grove.server.pipeline.stream.SessionStream;
import io.grove.server.request.Credential;
import io.grove.server.request.OpenSessionParams;
import io.grove.server.request.Operation;
import io.grove.server.session.OutboundFrame;
import io.grove.server.time.FollowUp;
import io.grove.tree.Caller;
import io.grove.tree.SessionId;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.socket.ChannelInputShutdownEvent;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client connection: a session stream in ZooKeeper's protocol, or a four-letter command. This class handles the
 * input, and {@link ResponseWriter} the output, both on the connection's thread.
 */
final class ZooKeeperConnection extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(ZooKeeperConnection.class);

    /** A connection that has sent no handshake within this time is closed. */
    private static final long HANDSHAKE_MS = 10_000;

    /** Reading from a client pauses while this much is queued for it. */
    private static final long UNSENT_BYTES_MAX = 1 << 20;

    private static final int EARLY_BYTES_MAX = 1 << 20;

    /** This much is read ahead of the requests that can be accepted, so that pings show that the client is alive. */
    private static final int READ_AHEAD_BYTES = 64 << 10;

    /** The retry interval while the connection is throttled. */
    private static final long THROTTLED_MS = 20;

    private final EndpointContext endpoint;
    private final Channel channel;
    private final Frames frames;
    private final SerialDrain drain;
    private final SessionStream stream;
    private final StreamTimes times;
    private final RequestIntake requests;
    private final RecordWriter writer;
    private final ResponseWriter responses;
    private final Traffic traffic;
    private final ReadOnlyService readOnly;
    private final long sinceMs;
    private boolean isHandshakeRead;
    private boolean isRunningCommand;
    /** Whether received data may still be unprocessed. */
    private boolean isHeldBack;

    private boolean isRetryScheduled;

    private volatile int pending;

    ZooKeeperConnection(EndpointContext endpoint, Channel channel, Caller caller) {
        EndpointServices services = endpoint.services();
        this.endpoint = endpoint;
        this.channel = channel;
        this.traffic = new Traffic(endpoint.connections().traffic());
        this.sinceMs = services.ticker().wallMillis();
        frames = new Frames(
                services.config().get(ZooKeeperSettings.REQUEST_BYTES_MAX),
                endpoint.buffers().requestsOf(channel));
        times = new StreamTimes(services.meters(), services.ticker(), new StreamAudit(services.audit(), caller));
        drain = new SerialDrain(EventLoops.fairExecutorOf(channel.eventLoop()), this::drain);
        stream = services.core()
                .pipeline()
                .streams()
                .connectUnnumbered(caller, Runnable::run, drain::request, this::encode);
        drain.follow(services.core()::state, stream.outbox());
        writer = new RecordWriter(channel, traffic, endpoint.buffers().responsesOf(channel));
        SaslExchange sasl = new SaslExchange(endpoint, writer, this::afterDecoding);
        requests = new RequestIntake(stream, endpoint, times, writer, sasl, this::afterDecoding);
        responses = new ResponseWriter(stream, requests, times, traffic, writer, services.ticker());
        readOnly = new ReadOnlyService(
                endpoint, writer, sasl, channel.eventLoop(), this::afterDecoding, caller, responses::end);
    }

    /** Encodes a large response in advance. May be called from any thread. */
    private OutboundFrame encode(OutboundFrame.ResponseFrame respond) {
        return requests.encode(respond);
    }

    /**
     * Runs a task on the event loop, and then continues to read. May be called from any thread. The task is scheduled,
     * so the event loop reads its connections first. Otherwise Netty would run up to 64 tasks in a row, however long
     * they take.
     */
    private void afterDecoding(Runnable submit) {
        Runnable task = () -> {
            try {
                submit.run();
                readOn();
            } catch (RuntimeException | Error bug) {
                channel.pipeline().fireExceptionCaught(bug);
            }
        };
        try {
            var _ = channel.eventLoop().schedule(task, 0, TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException ended) {
            // The member is stopping, so the connection is closed too.
        }
    }

    /** Used instead of channelActive, because with TLS the connection is already open. */
    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        endpoint.connections().opened(this);
        Future<?> _ = channel.eventLoop()
                .schedule(
                        () -> {
                            if (!isHandshakeRead) {
                                reject("it has sent nothing for " + HANDSHAKE_MS + " ms");
                            }
                        },
                        HANDSHAKE_MS,
                        TimeUnit.MILLISECONDS);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        frames.add(context.alloc(), (ByteBuf) message);
        stream.alive();
        FollowUp.expect();
        try {
            readOn();
            // Sends large responses now: the event loop reads all its connections before it runs tasks, and their
            // responses would together exhaust the memory for queued responses.
            if (stream.outbox().bytes() > Frames.LARGE_BYTES) {
                drain();
            }
        } finally {
            FollowUp.run();
        }
    }

    /** Processes received frames while there is capacity. The rest is buffered here, and then at the client. */
    private void readOn() {
        if (!isHandshakeRead && isWord()) {
            return;
        }
        releaseFrames();
        stream.hold();
        try {
            while (canRead()) {
                Frame frame = isHandshakeRead ? frames.request(requests.isKeeperClient()) : frames.handshake();
                if (frame == null) {
                    break;
                }
                traffic.frameReceived();
                take(frame);
                releaseFrames();
            }
        } catch (IOException malformed) {
            reject(malformed.toString());
        } finally {
            stream.flush();
        }
        if (!responses.isEnded() && frames.isReceivingRestore()) {
            stream.expectRestore();
        }
        pending = requests.size();
        retryIfThrottled();
        // Before the session is open, some data is read but not processed, so that a disconnect is noticed.
        isHeldBack = !canRead() || frames.isWaitingForMemory();
        int aheadBytes = isAwaitingSession() ? EARLY_BYTES_MAX : frames.isWaitingForMemory() ? 0 : READ_AHEAD_BYTES;
        channel.config().setAutoRead(!isHeldBack || frames.size() < aheadBytes);
        writer.flush();
    }

    private void releaseFrames() {
        if (requests.isSubmitted()) {
            frames.submitted();
        }
    }

    /**
     * An overloaded member applies backpressure, as ZooKeeper does: it accepts no more requests from its clients
     * meanwhile.
     */
    private void retryIfThrottled() {
        if ((requests.isThrottled() || frames.isWaitingForMemory()) && !isRetryScheduled && !responses.isEnded()) {
            isRetryScheduled = true;
            Future<?> _ = channel.eventLoop().schedule(this::retry, THROTTLED_MS, TimeUnit.MILLISECONDS);
        }
    }

    private void retry() {
        isRetryScheduled = false;
        requests.submitThrottled();
        releaseFrames();
        stream.throttled();
        retryIfThrottled();
        if (isHeldBack && canRead()) {
            readOn();
        }
    }

    private boolean canRead() {
        return !responses.isEnded()
                && !isAwaitingSession()
                && !readOnly.isWaiting()
                && responses.isReady()
                && requests.hasCapacity()
                && stream.outbox().bytes() < UNSENT_BYTES_MAX
                && !stream.outbox().backpressure().hasWaitingRead();
    }

    private boolean isAwaitingSession() {
        return isHandshakeRead && !readOnly.isBegun() && responses.session() == null;
    }

    private boolean isWord() {
        Integer first = frames.peek();
        String word = first == null ? null : endpoint.words().word(first);
        if (word == null) {
            return false;
        }
        isHandshakeRead = true;
        isRunningCommand = true;
        channel.config().setAutoRead(false);
        Executor executor = endpoint.words().isProbe(word) ? Runnable::run : endpoint.wordWorker();
        executor.execute(() -> respond(word));
        return true;
    }

    /**
     * Responds to a four-letter command. Disconnects the client even if a bug prevents the response, because it would
     * otherwise wait forever.
     */
    private void respond(String word) {
        String text = "";
        try {
            text = endpoint.words().output(word);
        } finally {
            responses.endWith(text);
        }
    }

    private void take(Frame frame) throws IOException {
        if (readOnly.isBegun()) {
            readOnly.take(frame);
            return;
        }
        if (isHandshakeRead) {
            requests.take(frame);
            return;
        }
        isHandshakeRead = true;
        ConnectFrame handshake = ConnectFrame.read(frame.bytes());
        responses.handshakeRead(handshake);
        if (isSentAway(handshake)) {
            return;
        }
        if (handshake.allowsReadOnly()
                && endpoint.services().config().get(ZooKeeperSettings.READ_ONLY)
                && beganReadOnly(handshake)) {
            return;
        }
        Credential session = handshake.session();
        long seenZxid = handshake.request().getLastZxidSeen();
        if (session != null) {
            times.handshakeStarted(Operation.ATTACH_SESSION);
            stream.attach(session, seenZxid);
        } else if (handshake.isAheadOf(endpoint.services().core().state())) {
            reject("it has seen zxid " + seenZxid + ", which this member has not reached");
        } else {
            times.handshakeStarted(Operation.OPEN_SESSION);
            int timeoutMs = handshake.timeoutMs(endpoint.services().config());
            stream.open(new OpenSessionParams(timeoutMs, "ZooKeeper client", Map.of(), ConnectFrame.PASSWORD_BYTES));
        }
    }

    /** Closes the connection if this member cannot serve the client's session, now or ever. */
    private boolean isSentAway(ConnectFrame handshake) {
        boolean isCurrent = endpoint.services().core().isInContact();
        MachineState state = endpoint.services().core().state();
        if (state.move().isRunning()) {
            reject(MoveProgress.RUNNING);
        } else if (handshake.isOfNoSession() || (isCurrent && handshake.isOfAnother(state))) {
            responses.expire();
        } else if (handshake.isOfAnother(state)) {
            reject("this member has no leader, so it may not know the session yet");
        } else if (handshake.session() == null && !endpoint.connections().admits(channel, false)) {
            responses.end();
        }
        return responses.isEnded();
    }

    /** Starts read-only service for a client that accepts it, if there is no leader; otherwise checks again later. */
    private boolean beganReadOnly(ConnectFrame handshake) {
        if (responses.session() != null || responses.isEnded()) {
            return false;
        }
        ReadOnlyAdmission admission = endpoint.connections().readOnlyAdmission();
        if (endpoint.services().core().isInContact()) {
            admission.reset();
            Future<?> _ = channel.eventLoop()
                    .schedule(() -> beganReadOnly(handshake), ReadOnlyService.CHECK_MS, TimeUnit.MILLISECONDS);
            return false;
        }
        if (handshake.isAheadOf(endpoint.services().core().state())) {
            reject("this member has not reached its last seen zxid, or the opening of its session");
            return true;
        }
        if (!admission.admits(((InetSocketAddress) channel.remoteAddress()).getHostString())) {
            reject("this member has no leader, and serves reads only to a reconnecting client");
            return true;
        }
        stream.disconnected();
        if (!readOnly.begin(handshake)) {
            responses.expire();
        }
        drain.request(); // Also resumes reading the frames that followed the handshake.
        return true;
    }

    private void reject(String reason) {
        endpoint.connections().logRejection(channel, reason);
        responses.end();
    }

    /** Sends the queued responses in a later task, because this is often called in the middle of a write. */
    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (channel.isWritable() && isHeldBack) {
            stream.alive(); // A client that reads is alive, even if its pings are not read yet.
        }
        drain.request();
    }

    private void drain() {
        try {
            responses.drain();
        } catch (RuntimeException | Error e) {
            var _ = channel.close(); // A frame may be lost, so the stream must end.
            throw e;
        }
        if (requests.size() < pending && !channel.config().isAutoRead()) {
            stream.alive(); // The client's pings may be behind unread requests, so progress counts as a ping.
        }
        pending = requests.size();
        retryIfThrottled();
        if (isHeldBack && canRead()) {
            readOn();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent && !isRunningCommand) {
            responses.end();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        endpoint.connections().closed(this);
        frames.release();
        responses.end();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        if (!(failure instanceof IOException)) {
            LOG.error("event=defect what=zookeeper_connection", failure);
        }
        responses.end();
    }

    /** The connection's current statistics. May be called from any thread. */
    ConnectionRow row() {
        @Nullable SessionId session = responses.session();
        return new ConnectionRow(
                channel.remoteAddress(),
                channel.pipeline().get(SslHandler.class) != null,
                session == null ? SessionId.NONE : session,
                responses.timeoutMs(),
                pending,
                sinceMs,
                responses.lastZxid(),
                responses.lastResponse(),
                traffic);
    }
}
