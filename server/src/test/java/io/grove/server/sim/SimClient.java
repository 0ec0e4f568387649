package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.server.pipeline.stream.SessionStream;
import io.grove.server.request.Credential;
import io.grove.server.request.OpenSessionParams;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.session.OutboundFrame;
import io.grove.server.watch.Watch;
import io.grove.server.watch.WatchEvent;
import io.grove.server.watch.WatchEventType;
import io.grove.tree.Caller;
import io.grove.tree.SessionId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A simulated client that keeps its session alive, occasionally loses its connection, attaches at any member, resends
 * pending requests and restores its watches. It checks each frame on arrival.
 */
final class SimClient implements SimTransport.Listener {
    private final SimEnsemble ensemble;
    private final SimTime time;
    private final Workload workload;
    final ResponseChecker checker;

    private static final long AUTHENTICATION = Long.MIN_VALUE;
    private static final long TIMEOUT_MS = 4_000;
    private static final long OPEN_LIMIT_MS = 1_500;
    private static final int WINDOW_MAX = 30;

    private final Map<Long, Sent> pending = new LinkedHashMap<>();
    /** Xids of the pending requests that were sent on the current connection. */
    private final Set<Long> inFlight = new HashSet<>();
    /** The limit on requests in flight. It is halved after each OVERLOADED rejection. */
    private int window = WINDOW_MAX;

    /** Send times of the heartbeats that have no response yet. */
    private final ArrayDeque<Long> heartbeatsMs = new ArrayDeque<>();

    final Map<Long, SimWatch> watches = new LinkedHashMap<>();

    @Nullable SessionId sessionId;

    private byte @Nullable [] secret;
    private @Nullable SimTransport transport;
    /** Whether the client authenticates, on this and later connections. */
    private boolean isAnn;
    /**
     * The identity that requests are sent with. {@code receiver} is the identity that applied to the last frame
     * received.
     */
    private Caller sender = Caller.ANONYMOUS;

    private Caller receiver = Caller.ANONYMOUS;
    private int connections;
    private boolean isAttached;
    private boolean isClosing;
    private boolean isLeaving;
    private boolean isKilled;
    private boolean isQuiet;
    private long lastHeardMs;
    private long lastFrameZxid;
    private long lastZxidSeen;
    private long stalledUntilMs;
    private long xids;
    private long writeNumbers;
    private long acknowledged;
    int sessionsOpened;
    int attachments;
    int events;
    int resyncs;
    private String lastEnd = "";

    /** A sent request, and the state of the client at that moment. */
    static final class Sent {
        final long xid;
        final long writeNumber;
        final Request request;
        final long lastWriteNumber;
        final long acknowledgedZxid;
        boolean wasSent;
        boolean isResent;
        /** The identity with which the request was last sent. */
        Caller caller = Caller.ANONYMOUS;

        Sent(long xid, long writeNumber, Request request, long lastWriteNumber, long acknowledgedZxid) {
            this.xid = xid;
            this.writeNumber = writeNumber;
            this.request = request;
            this.lastWriteNumber = lastWriteNumber;
            this.acknowledgedZxid = acknowledgedZxid;
        }
    }

    SimClient(SimEnsemble ensemble) {
        this.ensemble = ensemble;
        this.time = ensemble.time;
        this.workload = new Workload(ensemble.random, this);
        this.checker = new ResponseChecker(ensemble, this);
        time.execute(this::connect);
        time.schedule(this::act, 10);
        time.repeat(this::heartbeat, TIMEOUT_MS / 5);
    }

    @Override
    public String toString() {
        return "session " + sessionId + ", connection " + connections + " last ended " + lastEnd + ", unanswered "
                + pending.keySet();
    }

    int pending() {
        return pending.size();
    }

    boolean isKilled() {
        return isKilled;
    }

    boolean isAttached() {
        return isAttached;
    }

    /** Stops sending new requests, but still waits for all responses. */
    void quiet() {
        isQuiet = true;
    }

    /** Kills the client, whose session must then expire. */
    void kill() {
        isKilled = true;
        drop();
    }

    /** Kills the client as if its host had died, so that the member still sees an open connection. */
    void vanish() {
        transport = null;
        kill();
    }

    private void connect() {
        if (isKilled || transport != null) {
            return;
        }
        SimNode node = ensemble.anyNode();
        int connection = ++connections;
        if (!node.isUp()) {
            time.schedule(this::connect, 5 + ensemble.random.nextInt(100));
            return;
        }
        isAttached = false;
        isClosing = false;
        stalledUntilMs = 0;
        lastFrameZxid = 0;
        sender = Caller.ANONYMOUS;
        receiver = Caller.ANONYMOUS;
        SimTransport connected = new SimTransport(ensemble, node, new CurrentConnectionListener(connection));
        transport = connected;
        SessionId known = sessionId;
        byte[] knownSecret = secret;
        if (known == null || knownSecret == null) {
            connected.sendFrame(stream -> stream.open(new OpenSessionParams(TIMEOUT_MS, "simulated", Map.of())));
        } else {
            long seen = ensemble.oracle.sabotage.seen(lastZxidSeen);
            connected.sendFrame(stream -> {
                ensemble.expiries.arrived(known);
                stream.attach(new Credential(known, knownSecret), seen);
            });
        }
        // Abandon a member that does not respond.
        time.schedule(
                () -> {
                    if (connection == connections && !isAttached) {
                        cut();
                    }
                },
                OPEN_LIMIT_MS);
    }

    /** Ignores the frames of abandoned connections. */
    private final class CurrentConnectionListener implements SimTransport.Listener {
        private final int connection;

        CurrentConnectionListener(int connection) {
            this.connection = connection;
        }

        @Override
        public void received(OutboundFrame frame, long bytesAhead) {
            if (connection == connections) {
                SimClient.this.received(frame, bytesAhead);
            }
        }

        @Override
        public void broken() {
            if (connection == connections) {
                SimClient.this.broken();
            }
        }
    }

    @Override
    public void broken() {
        lastEnd = time.nowMs() + " crash";
        cut();
    }

    /** The transport breaks; everything in transit is lost. */
    void cut() {
        drop();
        time.schedule(this::connect, 5 + ensemble.random.nextInt(300));
    }

    private void drop() {
        connections++;
        isAttached = false;
        heartbeatsMs.clear();
        inFlight.clear();
        SimTransport dropped = transport;
        transport = null;
        if (dropped != null) {
            dropped.giveUp();
        }
        watches.values().forEach(SimWatch::disconnected);
    }

    /** Stops reading for a while, like a busy client. */
    void stall(long ms) {
        stalledUntilMs = time.nowMs() + ms;
        if (transport != null) {
            transport.readNothing(ms);
        }
    }

    private void heartbeat() {
        if (!isAttached) {
            return;
        }
        boolean isSilent = time.nowMs() - Math.max(lastHeardMs, stalledUntilMs) > TIMEOUT_MS / 2;
        if (isSilent) {
            cut();
        } else {
            heartbeatsMs.addLast(time.nowMs());
            sendFrame(SessionStream::heartbeat);
        }
    }

    private void sendFrame(Consumer<SessionStream> frame) {
        SimTransport to = transport;
        SessionId id = sessionId;
        if (to != null) {
            to.sendFrame(isAttached && id != null ? id : SessionId.NONE, frame);
        }
    }

    private void act() {
        if (!isKilled && !isQuiet) {
            if (isAttached && !isClosing && pending.size() < WINDOW_MAX) {
                workload.act();
            }
            time.schedule(this::act, 1 + ensemble.random.nextInt(30));
        }
    }

    void close() {
        isClosing = true;
        isLeaving = ensemble.random.nextBoolean();
        long lingerMs = isLeaving ? 1_000 + ensemble.random.nextInt(10_000) : 0;
        sendFrame(stream -> stream.close(lingerMs));
    }

    /** Sends a new write, or a read if {@code isWrite} is false. */
    void send(Request request, boolean isWrite) {
        long number = isWrite ? ++writeNumbers : 0;
        Sent sent = new Sent(++xids, number, request, writeNumbers, ensemble.acknowledgedZxid);
        pending.put(sent.xid, sent);
        pump();
    }

    /** Authenticates as Ann. */
    void authenticate() {
        isAnn = true;
        sender = Workload.ANN;
        Request proof = new Request.Authenticate("digest", Workload.CREDENTIAL);
        sendFrame(stream -> stream.submit(AUTHENTICATION, 0, proof));
    }

    /** The identity that applied to the last frame received. */
    Caller receiver() {
        return receiver;
    }

    /** The highest zxid that the client has seen. */
    long lastZxidSeen() {
        return lastZxidSeen;
    }

    /** Registers a watch that resumes from a zxid. */
    void resume(Watch watch, long fromZxid) {
        SimWatch resumed = new SimWatch(watch, fromZxid, ensemble.oracle);
        watches.put(watch.id(), resumed);
        resume(resumed);
    }

    private void resume(SimWatch watch) {
        // Not tracked as pending, because the next connection resumes every watch anyway.
        Request again = new Request.AddWatch(watch.watch, OptionalLong.of(watch.seenZxid()));
        sendFrame(stream -> stream.submit(-watch.watch.id(), 0, again));
    }

    private void pump() {
        if (!isAttached) {
            return;
        }
        for (Sent sent : pending.values()) {
            if (inFlight.size() >= window) {
                return;
            }
            if (inFlight.add(sent.xid)) {
                sent.isResent = sent.wasSent;
                sent.wasSent = true;
                sent.caller = sender;
                sendFrame(stream ->
                        stream.submit(sent.xid, sent.writeNumber, ensemble.oracle.sabotage.asked(sent.request)));
            }
        }
    }

    @Override
    public void received(OutboundFrame frame, long bytesAhead) {
        lastHeardMs = time.nowMs();
        switch (frame) {
            case OutboundFrame.Opened opened -> opened(opened);
            case OutboundFrame.ResponseFrame onResponse -> onResponse(onResponse);
            case OutboundFrame.Events events -> events(events, bytesAhead);
            case OutboundFrame.Progress progress -> {
                ordered(progress.zxid());
                ensemble.expiries.heartbeatConfirmed(sessionId, heartbeatsMs.removeFirst());
                liveWatches().forEach(watch -> watch.progress(progress.zxid(), progress, receiver));
            }
            case OutboundFrame.Ended ended -> ended(ended.rejection());
            default -> {
                assertThat(isClosing).as("Closed came unasked").isTrue();
                if (isLeaving) {
                    // The session lingers with its ephemerals, and the client reattaches to it.
                    cut();
                } else {
                    newSession();
                }
            }
        }
    }

    private void ordered(long zxid) {
        assertThat(zxid).as("OUTBOX_ZXID_ORDER").isGreaterThanOrEqualTo(lastFrameZxid);
        assertThat(zxid).as("nothing comes before it is committed").isLessThanOrEqualTo(ensemble.oracle.zxid());
        lastFrameZxid = zxid;
        lastZxidSeen = Math.max(lastZxidSeen, zxid);
    }

    private void opened(OutboundFrame.Opened opened) {
        assertThat(opened.zxid()).as("MONOTONIC_READS").isGreaterThanOrEqualTo(lastZxidSeen);
        ordered(opened.zxid());
        isAttached = true;
        attachments++;
        if (opened.secret() != null) {
            sessionId = opened.sessionId();
            secret = opened.secret();
            sessionsOpened++;
            return;
        }
        if (isAnn) {
            authenticate();
        }
        List.copyOf(watches.values()).forEach(this::resume);
        pending.values().removeIf(sent -> sent.request instanceof Request.RemoveWatch);
        pump();
    }

    private void onResponse(OutboundFrame.ResponseFrame onResponse) {
        long zxid = onResponse.response().zxid();
        ordered(zxid);
        if (onResponse.xid() < 0 && onResponse.xid() != AUTHENTICATION) {
            resumed(onResponse);
            return;
        }
        liveWatches().forEach(watch -> watch.progress(zxid, onResponse, receiver));
        if (onResponse.xid() == AUTHENTICATION) {
            assertThat(onResponse.response().reply()).isInstanceOf(Reply.Authenticated.class);
            receiver = Workload.ANN;
            return;
        }
        Sent sent = pending.remove(onResponse.xid());
        assertThat(sent).as("answered twice, or unasked: %s", onResponse).isNotNull();
        inFlight.remove(sent.xid);
        window = Math.min(WINDOW_MAX, window + 1);
        checker.check(sent, onResponse.response());
        if (sent.writeNumber > 0) {
            acknowledge();
        }
        pump();
    }

    private void resumed(OutboundFrame.ResponseFrame onResponse) {
        SimWatch watch = watches.get(-onResponse.xid());
        if (onResponse.response().reply() instanceof Reply.Rejection rejection) {
            assertThat(rejection.reason()).isEqualTo(RejectionReason.OVERLOADED);
            window = Math.max(1, window / 2);
            cut();
        } else if (watch != null) {
            assertThat(onResponse.response().reply()).isInstanceOf(Reply.WatchAdded.class);
            watch.registered(onResponse.response().zxid(), receiver);
        }
    }

    private void acknowledge() {
        long oldest = pending.values().stream()
                .mapToLong(sent -> sent.writeNumber)
                .filter(number -> number > 0)
                .min()
                .orElse(writeNumbers + 1);
        acknowledged = oldest - 1;
        if (ensemble.random.nextInt(3) == 0) {
            long upTo = acknowledged;
            sendFrame(stream -> stream.acknowledged(upTo));
        }
    }

    private void events(OutboundFrame.Events frame, long bytesAhead) {
        if (!frame.replayed()) {
            ordered(frame.zxid());
        }
        Map<Long, List<WatchEvent>> byWatch = new LinkedHashMap<>();
        for (WatchEvent event : frame.events()) {
            events++;
            resyncs += event.type() == WatchEventType.RESYNC ? 1 : 0;
            assertThat(event.watchIds()).doesNotHaveDuplicates();
            checker.checkNode(event, frame.replayed());
            event.watchIds()
                    .forEach(id ->
                            byWatch.computeIfAbsent(id, i -> new ArrayList<>()).add(event));
        }
        SimTransport from = transport;
        long restored = from == null ? 0 : ensemble.restoredZxid(from.node());
        byWatch.forEach((id, events) -> {
            SimWatch watch = watches.get(id);
            assertThat(watch)
                    .as("ONE_SHOT_FIRES_ONCE: an event for no watch: %s", frame)
                    .isNotNull();
            watch.events(frame.zxid(), events, receiver, !sender.equals(receiver), restored, bytesAhead);
            if (watch.hasFired()) {
                watches.remove(id);
            }
        });
        if (!frame.replayed()) {
            liveWatches().forEach(watch -> watch.progress(frame.zxid(), frame, receiver));
        }
    }

    private List<SimWatch> liveWatches() {
        return watches.values().stream().filter(SimWatch::isLive).toList();
    }

    private void ended(Reply.Rejection rejection) {
        lastEnd = time.nowMs() + " " + rejection;
        if (rejection.reason() == RejectionReason.SESSION_EXPIRED && sessionId == null) {
            // The session was opened, but expired before its client got the response.
            cut();
            return;
        }
        if (rejection.reason() == RejectionReason.SESSION_EXPIRED) {
            assertThat(ensemble.oracle.closeReason(sessionId))
                    .as("EXPIRE_ONLY_BY_LOG: %s", sessionId)
                    .isNotNull();
            newSession();
            return;
        }
        assertThat(rejection.reason())
                .as("%s", rejection)
                .isIn(
                        RejectionReason.SESSION_MOVED,
                        RejectionReason.OVERLOADED,
                        RejectionReason.NO_LEADER,
                        RejectionReason.OUTCOME_UNKNOWN);
        if (rejection.reason() == RejectionReason.OVERLOADED) {
            window = Math.max(1, window / 2);
        }
        cut();
    }

    private void newSession() {
        drop();
        pending.clear();
        window = WINDOW_MAX;
        watches.clear();
        checker.newSession();
        sessionId = null;
        secret = null;
        isAnn = false;
        lastZxidSeen = 0;
        writeNumbers = 0;
        time.schedule(this::connect, 5 + ensemble.random.nextInt(100));
    }
}
