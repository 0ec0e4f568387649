package io.grove.server.endpoint.zookeeper;

import io.grove.command.Command;
import io.grove.server.config.Settings;
import io.grove.server.config.ZooKeeperSettings;
import io.grove.server.endpoint.EndpointServices;
import io.grove.server.endpoint.StreamTimes;
import io.grove.server.pipeline.stream.SessionStream;
import io.grove.server.request.CheckedRequest;
import io.grove.server.request.Consistency;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Reply.Rejection;
import io.grove.server.request.Request;
import io.grove.server.request.ServerResponse;
import io.grove.server.security.PasswordGuard;
import io.grove.server.session.OutboundFrame;
import io.grove.server.time.Ticker;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.jute.InputArchive;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.ReconfigRequest;
import org.apache.zookeeper.proto.RequestHeader;
import org.apache.zookeeper.proto.SyncRequest;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decodes and submits one connection's requests. They are renumbered, because a client may reuse an xid. Use only on
 * the connection's thread, unless noted otherwise.
 */
final class RequestIntake {
    private static final Logger LOG = LoggerFactory.getLogger(RequestIntake.class);

    /** The maximum pending requests. Reading from the connection pauses at this limit. */
    private static final int PENDING_MAX = 500;

    /**
     * The write number with which every write is submitted. Any nonzero value orders a request among the writes, even
     * if it is rejected.
     */
    private static final long WRITE = 1;

    private static final long PENDING_BYTES_MAX = 2 << 20;

    /**
     * A response to ClickHouse may take the member's memory limit for queued responses divided by this number; one
     * client may fill half of that limit.
     */
    private static final int KEEPER_RESPONSES = 3;

    private final SessionStream stream;
    private final EndpointContext endpoint;
    private final RequestMapping mapping;
    private final Reconfiguration reconfiguration;
    private final StreamTimes times;
    private final Ticker ticker;
    private final boolean isQuotaEnforced;
    private final RecordWriter writer;
    private final SaslExchange sasl;
    private final Executor afterDecoding;
    private final AddWatchDelay addWatchDelay;
    /**
     * The requests without a response yet, by internal number. Also read by the threads that encode large responses.
     */
    private final Map<Long, RequestInProgress> pending = new ConcurrentHashMap<>();
    /** The pending requests for which the member had no capacity, in order. */
    private final ArrayDeque<Throttled> throttled = new ArrayDeque<>();

    private boolean isDecoding;
    private long pendingBytes;
    private long lastNumber;
    private @Nullable RequestInProgress closing;

    private record Throttled(long number, RequestInProgress inProgress, CheckedRequest request) {}

    private record Decoded(RequestInProgress inProgress, CheckedRequest request) {}

    /**
     * Creates the intake.
     *
     * @param afterDecoding runs a step on the thread of the connection, and then continues to read
     */
    RequestIntake(
            SessionStream stream,
            EndpointContext endpoint,
            StreamTimes times,
            RecordWriter writer,
            SaslExchange sasl,
            Executor afterDecoding) {
        this.sasl = sasl;
        this.afterDecoding = afterDecoding;
        EndpointServices services = endpoint.services();
        this.endpoint = endpoint;
        this.stream = stream;
        this.mapping = new RequestMapping(
                new Versions(services.core()::state),
                Consistency.SESSION,
                services.config().get(Settings.OUTBOXES_BYTES_MAX) / KEEPER_RESPONSES);
        this.reconfiguration = new Reconfiguration(services);
        this.ticker = services.ticker();
        this.addWatchDelay = new AddWatchDelay(ticker);
        this.isQuotaEnforced = services.config().get(ZooKeeperSettings.QUOTA_ENFORCED);
        this.times = times;
        this.writer = writer;
    }

    boolean hasCapacity() {
        return pending.size() < PENDING_MAX
                && pendingBytes < PENDING_BYTES_MAX
                && isSubmitted()
                && !sasl.isBusy()
                && closing == null;
    }

    /** Whether the pipeline has accepted all requests so far. */
    boolean isSubmitted() {
        return !isDecoding && throttled.isEmpty();
    }

    /** Whether the client has asked for the features of ClickHouse Keeper. */
    boolean isKeeperClient() {
        return mapping.isKeeperClient();
    }

    int size() {
        return pending.size();
    }

    /** Handles one request frame. */
    void take(Frame frame) throws IOException {
        InputArchive in = Records.in(frame.bytes());
        int bytes = frame.bytes().length;
        RequestHeader header = Records.read(in, new RequestHeader());
        OpCode opCode = OpCode.of(header.getType());
        int xid = header.getXid();
        if (opCode == null) {
            writer.write(xid, 0, ErrorCodes.UNIMPLEMENTED);
            end("there is no operation " + header.getType());
            return;
        }
        if (frame.tooLarge() != null) {
            rejectSkipped(xid, opCode, frame.tooLarge());
            return;
        }
        switch (opCode) {
            case PING -> stream.heartbeat();
            case AUTH -> authenticate(xid, Records.read(in, new AuthPacket()), bytes);
            case SASL ->
                sasl.take(
                        xid,
                        in,
                        new PasswordGuard.Origin(
                                times.audit().caller(), times.audit().session(), null),
                        this::identified);
            case RECONFIG -> {
                ReconfigRequest change = Records.read(in, new ReconfigRequest());
                submit(
                        inProgress(xid, opCode, List.of(ConfigData.PATH), List.of(), List.of(), bytes),
                        new Request.Elsewhere(caller -> reconfiguration.start(change, caller)));
            }
            case CLOSE_SESSION -> {
                closing = inProgress(xid, opCode, List.of(), List.of(), List.of(), bytes);
                stream.close(0);
            }
            default -> submit(xid, opCode, in, bytes);
        }
    }

    /** A client never continues without an identity that it has tried to prove. */
    private void rejectSkipped(int xid, OpCode opCode, Rejection tooLarge) {
        if (opCode.authenticates()) {
            writer.write(xid, 0, ErrorCodes.AUTH_FAILED);
            end(opCode + ": " + tooLarge.message());
        } else {
            submit(inProgress(xid, opCode, List.of(), List.of(), List.of(), 0), new Request.Malformed(tooLarge));
        }
    }

    private void end(String reason) {
        LOG.info("event=zookeeper_client_cut_off client={} reason=\"{}\"", writer.client(), reason);
        writer.close();
    }

    private RequestInProgress inProgress(
            int xid, OpCode opCode, List<String> paths, List<OpCode> operations, List<Command> followUps, int bytes) {
        return new RequestInProgress(xid, opCode, paths, operations, followUps, bytes, ticker.nanos());
    }

    /**
     * Submits the command that a successful write implies, such as setting a quota. It takes effect before the client's
     * next request.
     */
    void follow(Command followUp) {
        submit(
                inProgress(0, OpCode.FOLLOW_UP, List.of(followUp.target()), List.of(), List.of(), 0),
                new Request.Write(followUp, null));
    }

    /** The time since a request arrived, in milliseconds. */
    long ageMs(RequestInProgress inProgress) {
        return TimeUnit.NANOSECONDS.toMillis(ticker.nanos() - inProgress.startNanos());
    }

    /** A large request is decoded and checked on another thread, unless it is only data. Later requests wait for it. */
    private void submit(int xid, OpCode opCode, InputArchive in, int bytes) {
        if (bytes < Frames.LARGE_BYTES || opCode == OpCode.SET_DATA) {
            Decoded decoded = decode(xid, opCode, in, bytes);
            submit(decoded.inProgress(), decoded.request());
            return;
        }
        isDecoding = true;
        if (opCode.restoresWatches()) {
            stream.expectRestore();
        }
        endpoint.large().submit(bytes, () -> {
            Decoded decoded;
            try {
                decoded = decode(xid, opCode, in, bytes);
            } catch (RuntimeException | Error bug) {
                writer.closeWith("");
                throw bug;
            }
            Runnable submit = () -> {
                isDecoding = false;
                submit(decoded.inProgress(), decoded.request());
            };
            if (opCode.restoresWatches()) {
                endpoint.restores().add(afterDecoding, submit);
            } else {
                afterDecoding.execute(submit);
            }
        });
    }

    /** Decodes and checks a request. May be called from any thread. */
    private Decoded decode(int xid, OpCode opCode, InputArchive in, int bytes) {
        List<OpCode> operations = new ArrayList<>();
        List<String> paths;
        Request request;
        try {
            if (opCode == OpCode.SYNC) {
                paths = List.of(
                        Texts.orEmpty(Records.read(in, new SyncRequest()).getPath()));
                request = new Request.Sync();
            } else {
                request = mapping.request(opCode, in, operations);
                paths = RequestMapping.dataPaths(opCode, request);
            }
        } catch (RejectedException e) {
            paths = List.of();
            request = new Request.Malformed(e.rejection());
        } catch (IOException e) {
            // Only this request fails: its frame was complete, so the next request can be read.
            return new Decoded(
                    inProgress(xid, OpCode.UNREADABLE, List.of(), List.of(), List.of(), bytes),
                    stream.check(new Request.Malformed(Rejection.badArguments(opCode + " can't be read: " + e))));
        }
        List<Command> followUps = QuotaZnodes.implied(request, isQuotaEnforced);
        return new Decoded(inProgress(xid, opCode, paths, operations, followUps, bytes), stream.check(request));
    }

    private void authenticate(int xid, AuthPacket packet, int bytes) {
        String scheme = Texts.orEmpty(packet.getScheme());
        byte[] proof = Objects.requireNonNullElseGet(packet.getAuth(), () -> new byte[0]);
        // Every client already has its address as an identity, so presenting it changes nothing.
        Request request = scheme.equals(Identity.IP) ? new Request.WhoAmI() : new Request.Authenticate(scheme, proof);
        submit(inProgress(xid, OpCode.AUTH, List.of(), List.of(), List.of(), bytes), request);
    }

    /**
     * Submits a SASL identity. The client already has its response; its next requests are ordered after this
     * submission.
     */
    private void identified(Caller proven) {
        submit(inProgress(0, OpCode.SASL, List.of(), List.of(), List.of(), 0), new Request.Identified(proven));
    }

    private void submit(RequestInProgress inProgress, Request request) {
        submit(inProgress, stream.check(request));
    }

    private void submit(RequestInProgress inProgress, CheckedRequest request) {
        long number = ++lastNumber;
        pending.put(number, inProgress);
        pendingBytes += inProgress.bytes();
        times.started(number, inProgress.opCode().operation(), request);
        Throttled next = new Throttled(number, inProgress, request);
        if (!throttled.isEmpty()) {
            throttled.addLast(next);
            return;
        }
        Rejection overload = submit(next);
        if (overload != null) {
            times.throttled(overload);
            throttled.addLast(next);
        }
    }

    private @Nullable Rejection submit(Throttled next) {
        OpCode opCode = next.inProgress().opCode();
        Rejection delay = addWatchDelay.of(opCode);
        return delay != null ? delay : stream.submit(next.number(), opCode.isWrite() ? WRITE : 0, next.request());
    }

    /** Submits the throttled requests, as far as the member has capacity. */
    void submitThrottled() {
        while (!throttled.isEmpty() && submit(throttled.getFirst()) == null) {
            throttled.removeFirst();
        }
    }

    /** Whether any request is waiting for capacity in the member. */
    boolean isThrottled() {
        return !throttled.isEmpty();
    }

    /**
     * The reply in a form that every client knows. Clients before 3.7 crash or hang on QUOTAEXCEEDED, so it is sent
     * only for an enforced quota of a path, as in ZooKeeper, and never for a limit that only Grove has.
     */
    Reply understandable(RequestInProgress inProgress, Reply reply) {
        addWatchDelay.replied(inProgress.opCode(), reply);
        endpoint.connections().logIfTooLarge(writer.client(), inProgress.opCode(), reply);
        if (!(reply instanceof Rejection rejection) || rejection.reason() != RejectionReason.QUOTA_EXCEEDED) {
            return reply;
        }
        if (!Command.Rejected.namesStateLimit(rejection.metadata())) {
            String path = inProgress.paths().get(Math.max(0, rejection.failedOperation()));
            endpoint.connections().quotaRejected(topName(path));
        }
        return isQuotaEnforced && rejection.metadata().containsKey("quota_path")
                ? rejection
                : new Rejection(
                        RejectionReason.BAD_ARGUMENTS,
                        rejection.message(),
                        rejection.metadata(),
                        rejection.failedOperation(),
                        rejection.operations());
    }

    private static String topName(String path) {
        int end = path.indexOf('/', 1);
        return path.substring(1, end < 0 ? path.length() : end);
    }

    /** Removes and returns the pending request with this number, because its response has arrived. */
    RequestInProgress complete(long number) {
        RequestInProgress inProgress =
                Objects.requireNonNull(pending.remove(number), "an answer to a request that was asked");
        pendingBytes -= inProgress.bytes();
        return inProgress;
    }

    /**
     * Encodes the response to a large read, so that sending it only has to copy bytes. May be called from any thread.
     */
    OutboundFrame encode(OutboundFrame.ResponseFrame complete) {
        RequestInProgress request = pending.get(complete.xid());
        ServerResponse response = complete.response();
        if (request == null || response.isRejected()) {
            return complete;
        }
        ByteBuf frame;
        try {
            frame = ReplyMapping.encode(request, response.zxid(), response.reply());
        } catch (RuntimeException | Error bug) {
            return complete; // Sending it unencoded will hit the same exception, and close the connection.
        }
        endpoint.connections().logIfTooLarge(writer.client(), request.opCode(), response.reply());
        return OutboundFrame.Encoded.of(complete, frame, frame.readableBytes());
    }

    /** The request that has ended the session, if any has. */
    @Nullable RequestInProgress closing() {
        return closing;
    }

    /** The oldest pending authentication request, to which a rejection of the whole stream refers. */
    @Nullable RequestInProgress authenticating() {
        return oldest(request -> request.opCode() == OpCode.AUTH);
    }

    /** The request whose response the client expects next, if there is one. */
    @Nullable RequestInProgress awaited() {
        return oldest(request -> request.opCode() != OpCode.AUTH && !request.isOwn());
    }

    private @Nullable RequestInProgress oldest(Predicate<RequestInProgress> filter) {
        return pending.entrySet().stream()
                .filter(entry -> filter.test(entry.getValue()))
                .min(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .orElse(null);
    }
}
