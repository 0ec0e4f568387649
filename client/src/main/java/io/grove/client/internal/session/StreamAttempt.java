package io.grove.client.internal.session;

import io.grove.api.v1.ConnectRequest;
import io.grove.api.v1.ConnectResponse;
import io.grove.api.v1.Heartbeat;
import io.grove.api.v1.HeartbeatAck;
import io.grove.api.v1.Items;
import io.grove.api.v1.Opened;
import io.grove.client.MemberAddress;
import io.grove.client.internal.request.ResponseMapping;
import io.grove.client.internal.transport.Dialer;
import io.grove.client.internal.transport.Loop;
import io.grove.client.internal.transport.Moment;
import io.grove.client.internal.transport.StreamEnd;
import org.jspecify.annotations.Nullable;

/**
 * One stream to one member, from opening to end: time limits, heartbeats and flow control. Used on the loop. Once
 * dropped it ignores all events, so that an abandoned stream cannot interfere with the next one.
 *
 * <p>Flow control: the member may send only as many frames as the {@link DeliveryWindow} allows. While the window is
 * full, this client reads nothing, and so does not notice the end of the connection either. Then it does not treat
 * silence as a failure, but probes the member outside the stream, which has to respond within the usual time. The probe
 * is a heartbeat, and extends the lease while the acknowledgments of in-stream heartbeats remain unread.
 */
final class StreamAttempt implements Dialer.Listener {
    private static final long LIMIT_MIN_MS = 200;

    private final MemberAddress member;
    private final ClientRuntime runtime;
    private final Lease lease;
    private final Owner owner;
    private final DeliveryWindow callbackQueue;
    private long openMs;
    private Loop.Timer limit = () -> {};
    private Dialer.Permit permit = () -> {};
    private Dialer.@Nullable MemberStream stream;
    private Moment asked = new Moment(0, 0);
    private boolean connected;
    private boolean isProbing;
    private boolean isConnectionEnding;
    private boolean isUploading;

    /** Null until the member has opened or attached the session. */
    private @Nullable Heartbeats heartbeats;

    /**
     * Time limits for the member.
     *
     * @param connectMs for the connection
     * @param openMs after that, to open or attach the session
     */
    record Limits(long connectMs, long openMs) {}

    /** Receives the events of the stream. */
    interface Owner {
        /** Whether the member, which reports this ensemble name, belongs to another ensemble. */
        boolean isForeign(String cluster);

        /** The member has not accepted the connection or the session in time; {@link #ended} follows. */
        void timedOut();

        /** The member has opened or attached the session. */
        void opened(Opened response);

        /** Responses and events have arrived. The member may send a further frame when {@link #takeMore} is called. */
        void items(Items items);

        /** The member has acknowledged a heartbeat. */
        void acknowledged(HeartbeatAck response);

        /** The connection has received GOAWAY, or has broken; see {@link Dialer.Listener#connectionEnding}. */
        void connectionEnding();

        /** The member has closed the session. */
        void closed();

        /** The stream has ended, or is useless; the owner has to drop it. */
        void ended(StreamEnd end);

        /** The stream can send frames. */
        void capacity();

        /** The write number up to which all responses have arrived. */
        long acknowledgedWriteNumber();
    }

    StreamAttempt(MemberAddress member, ClientRuntime runtime, Lease lease, DeliveryWindow callbackQueue, Owner owner) {
        this.member = member;
        this.runtime = runtime;
        this.lease = lease;
        this.callbackQueue = callbackQueue;
        this.owner = owner;
    }

    /** Opens the stream with this frame, as soon as the dialer permits it. */
    void begin(ConnectRequest first, Limits limits) {
        openMs = Math.max(LIMIT_MIN_MS, limits.openMs());
        permit = runtime.dialer().permit(limits.connectMs() / 4, () -> dial(first, limits));
    }

    private void dial(ConnectRequest first, Limits limits) {
        asked = runtime.loop().now();
        stream = runtime.dialer().dial(member, this, callbackQueue.firstFrames());
        stream.send(first);
        limit(Math.max(LIMIT_MIN_MS, limits.connectMs()), "has not responded");
    }

    private void limit(long delayMs, String what) {
        limit.cancel();
        limit = runtime.loop().after(delayMs, () -> {
            owner.timedOut();
            end(what + " within " + delayMs + " ms");
        });
    }

    void drop() {
        limit.cancel();
        permit.end();
        if (stream != null) {
            stream.cancel();
            stream = null;
        }
    }

    boolean isReady() {
        return stream != null && stream.isReady();
    }

    /** Allows the member to send one more frame. */
    void takeMore() {
        if (stream != null) {
            stream.takeMore();
        }
    }

    void send(ConnectRequest frame) {
        if (stream != null) {
            stream.send(frame);
        }
    }

    @Override
    public void ready() {
        if (stream == null) {
            return;
        }
        if (!connected) {
            connected = true;
            if (heartbeats == null) {
                limit(openMs, "has not responded to the session request");
            }
        }
        owner.capacity();
    }

    @Override
    public void bytesArrived(int count) {
        // While the client is not reading, arriving bytes must not postpone the heartbeat outside the stream, which
        // extends the lease.
        if (heartbeats != null && !callbackQueue.isFull()) {
            heartbeats.bytesArrived(count, isUploading, runtime.loop().now());
        }
    }

    @Override
    public void connectionEnding() {
        if (stream != null && !isConnectionEnding) {
            isConnectionEnding = true;
            owner.connectionEnding();
        }
    }

    @Override
    public void frame(ConnectResponse frame) {
        Dialer.MemberStream present = stream;
        if (present == null) {
            return;
        }
        long now = runtime.loop().nowNanos();
        if ((heartbeats != null) == frame.hasOpened()) {
            end("sent an unexpected frame: " + frame.getFrameCase());
            return;
        }
        if (heartbeats == null) {
            opened(frame.getOpened(), now);
            return;
        }
        heartbeats.received(now);
        if (frame.hasItems()) {
            callbackQueue.received();
            owner.items(frame.getItems());
            return;
        }
        present.takeMore();
        switch (frame.getFrameCase()) {
            case HEARTBEAT_ACK -> {
                heartbeats.onAck();
                owner.acknowledged(frame.getHeartbeatAck());
            }
            case CONTACT_CHANGED -> owner.ended(StreamEnd.ofOldMember(member)); // Only old members send this frame.
            case CLOSED -> owner.closed();
            case OPENED, ITEMS, FRAME_NOT_SET -> {} // Handled above, or a frame type of a later protocol version.
        }
    }

    private void opened(Opened response, long nowNanos) {
        String cluster = response.getHeader().getCluster();
        if (owner.isForeign(cluster)) {
            ended(StreamEnd.ofForeign(cluster));
            return;
        }
        long limitNanos =
                ResponseMapping.duration(response.getConfirmationLimit()).toNanos();
        if (limitNanos <= 0) {
            // Such a member acknowledges heartbeats without asking a leader, so a lease from it would prove nothing.
            owner.ended(StreamEnd.ofOldMember(member));
            return;
        }
        limit.cancel();
        permit.end();
        lease.granted(ResponseMapping.duration(response.getTimeout()).toNanos(), asked);
        heartbeats = new Heartbeats(lease, limitNanos, asked, nowNanos);
        owner.opened(response);
    }

    @Override
    public void ended(StreamEnd end) {
        if (stream != null) {
            owner.ended((owner.isForeign(end.cluster()) ? StreamEnd.ofForeign(end.cluster()) : end).at(member));
        }
    }

    /**
     * Checks the timers of an open session: sends a heartbeat, or ends the stream.
     *
     * @param wasPaused whether this process has not run for a while
     * @param uploads whether a large request is in flight
     */
    void tick(boolean wasPaused, boolean uploads) {
        isUploading = uploads;
        Dialer.MemberStream present = stream;
        Heartbeats beats = heartbeats;
        if (present == null || beats == null) {
            return;
        }
        Moment now = runtime.loop().now();
        if (wasPaused) {
            beats.paused(now.nanos());
        }
        if (callbackQueue.isFull()) {
            if (isConnectionEnding) {
                end("dropped the connection");
                return;
            }
            beats.notListening(now.nanos());
            probe(present, beats, now.nanos());
        }
        if (beats.checkSilence(now.nanos(), isUploading)) {
            end("is not responding");
        } else if (beats.isMemberUseless(now.nanos())) {
            leave("has lost contact with the ensemble");
        } else if (beats.isDue(now, 1)) {
            heartbeat();
        }
    }

    /**
     * Sends a heartbeat before a large request, so that its upload can take nearly a whole session timeout.
     * Rate-limited, so that a fast link does not send a heartbeat per frame.
     */
    void beforeUpload() {
        isUploading = true;
        if (heartbeats != null && heartbeats.isDue(runtime.loop().now(), 32)) {
            heartbeat();
        }
    }

    void heartbeat() {
        if (heartbeats != null) {
            heartbeats.sent(runtime.loop().now());
            send(ConnectRequest.newBuilder()
                    .setHeartbeat(Heartbeat.newBuilder().setAcknowledgedWriteNumber(owner.acknowledgedWriteNumber()))
                    .build());
        }
    }

    /** How long {@link #tick} has nothing to do. The connect and open timeouts have their own timers. */
    long idleNanos() {
        return heartbeats == null
                ? Long.MAX_VALUE
                : heartbeats.idleNanos(runtime.loop().now());
    }

    private void probe(Dialer.MemberStream present, Heartbeats beats, long nowNanos) {
        if (isProbing || !beats.isQuiet(nowNanos)) {
            return;
        }
        isProbing = true;
        Moment sent = runtime.loop().now();
        present.probe(isInContact -> {
            isProbing = false;
            long now = runtime.loop().nowNanos();
            beats.received(now);
            isInContact.ifPresent(contact -> beats.probed(contact, now));
            if (isInContact.orElse(false)) {
                lease.confirmed(sent);
            }
        });
    }

    /** Ends the stream as broken; {@code what} describes the member's failure. */
    private void end(String what) {
        ended(StreamEnd.ofNetwork(what));
    }

    /** Ends the stream on purpose. */
    void leave(String why) {
        ended(new StreamEnd(StreamEnd.ofNetwork(why).error()));
    }
}
