package io.grove.client.internal;

import io.grove.api.v1.ConnectRequest;
import io.grove.api.v1.ConnectResponse;
import io.grove.api.v1.Heartbeat;
import io.grove.api.v1.Items;
import io.grove.api.v1.Opened;
import io.grove.client.MemberAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * One stream to one member, from opening to end: time limits, heartbeats and flow control. Used on the loop. Once
 * dropped it ignores all events, so that an abandoned stream cannot interfere with the next one.
 *
 * <p>Flow control: the member may send only as many frames as the {@link DeliveryWindow} allows. While the window is
 * full, this client reads nothing, and so does not notice the end of the connection either. Then it does not treat
 * silence as a failure, but probes the member outside the stream, which has to answer within the usual time. Heartbeats
 * continue.
 */
final class StreamAttempt implements Dialer.Listener {
    private static final long LIMIT_MIN_MS = 200;

    private final MemberAddress member;
    private final ClientRuntime runtime;
    private final Lease lease;
    private final Owner owner;
    private final Deque<Moment> heartbeatsSent = new ArrayDeque<>();
    private final DeliveryWindow callbackQueue;
    private long openMs;
    private Loop.Timer limit = () -> {};
    private Dialer.Turn turn = () -> {};
    private Dialer.@Nullable MemberStream stream;
    private Moment asked = new Moment(0, 0);
    private boolean connected;
    private boolean opened;
    private boolean isAsked;

    /**
     * Time limits for the member.
     *
     * @param connectMs for the connection
     * @param openMs after that, to open or attach the session
     */
    record Limits(long connectMs, long openMs) {}

    /** Receives the events of the stream. */
    interface Owner {
        /** The member has opened or attached the session, which was requested at this time. */
        void opened(Opened answer, Moment asked);

        /** Answers and events have arrived. The member may send a further frame when {@link #takeMore} is called. */
        void items(Items items);

        /** All events up to this zxid have arrived. */
        void complete(long zxid);

        /** The member has closed the session. */
        void closed();

        /** The stream has ended, or is useless; the owner has to drop it. */
        void ended(StreamEnd end);

        /** The member has lost or regained contact with the ensemble. */
        void contactChanged();

        /** The stream can send frames. */
        void room();

        /** All answers up to this write number have arrived. */
        long acknowledgedWriteNumber();
    }

    StreamAttempt(MemberAddress member, ClientRuntime runtime, Lease lease, DeliveryWindow callbackQueue, Owner owner) {
        this.member = member;
        this.runtime = runtime;
        this.lease = lease;
        this.callbackQueue = callbackQueue;
        this.owner = owner;
    }

    /** Opens the stream with this frame, when it is its turn. */
    void begin(ConnectRequest first, Limits limits) {
        openMs = Math.max(LIMIT_MIN_MS, limits.openMs());
        turn = runtime.dialer().turn(limits.connectMs() / 4, () -> dial(first, limits));
    }

    private void dial(ConnectRequest first, Limits limits) {
        asked = runtime.loop().now();
        stream = runtime.dialer().dial(member, this, callbackQueue.firstFrames());
        stream.send(first);
        limit(Math.max(LIMIT_MIN_MS, limits.connectMs()), "can't be connected to");
    }

    private void limit(long delayMs, String what) {
        limit.cancel();
        limit = runtime.loop().after(delayMs, () -> end(what + " within " + delayMs + " ms"));
    }

    void drop() {
        limit.cancel();
        turn.end();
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
            lease.sent(runtime.loop().nowNanos());
        }
    }

    @Override
    public void ready() {
        if (stream == null) {
            return;
        }
        if (!connected) {
            connected = true;
            if (!opened) {
                limit(openMs, "has not opened the session");
            }
        }
        owner.room();
    }

    @Override
    public void frame(ConnectResponse frame) {
        Dialer.MemberStream present = stream;
        if (present == null) {
            return;
        }
        long now = runtime.loop().nowNanos();
        lease.received(now);
        if (opened == frame.hasOpened()) {
            end("has sent a frame out of place: " + frame.getFrameCase());
            return;
        }
        if (frame.hasItems()) {
            callbackQueue.received();
            owner.items(frame.getItems());
            return;
        }
        present.takeMore();
        switch (frame.getFrameCase()) {
            case OPENED -> {
                opened = true;
                limit.cancel();
                turn.end();
                owner.opened(frame.getOpened(), asked);
            }
            case HEARTBEAT_ACK -> {
                Moment sent = heartbeatsSent.poll();
                if (sent != null) {
                    lease.confirmed(sent);
                }
                owner.complete(frame.getHeartbeatAck().getZxid());
            }
            case CONTACT_CHANGED -> {
                lease.contactChanged(frame.getContactChanged().getInContact(), now);
                owner.contactChanged();
            }
            case CLOSED -> owner.closed();
            case ITEMS, FRAME_NOT_SET -> {} // A frame of a later version.
        }
    }

    @Override
    public void ended(StreamEnd end) {
        if (stream != null) {
            owner.ended(end.at(member));
        }
    }

    /** Checks the timers of an open session: sends a heartbeat, or ends the stream. */
    void tick(long nowNanos, boolean hasOthers) {
        if (callbackQueue.isFull() && stream != null) {
            if (stream.isLost()) {
                end("has broken the connection");
                return;
            }
            askPast(stream, nowNanos);
        }
        if (lease.isMemberSilent(nowNanos)) {
            end("is silent");
        } else if (hasOthers && lease.isMemberUseless(nowNanos)) {
            end("is out of contact with the ensemble");
        } else if (lease.isHeartbeatDue(nowNanos) || (lease.isQuiet(nowNanos) && heartbeatsSent.isEmpty())) {
            heartbeatsSent.add(runtime.loop().now());
            send(ConnectRequest.newBuilder()
                    .setHeartbeat(Heartbeat.newBuilder().setAcknowledgedWriteNumber(owner.acknowledgedWriteNumber()))
                    .build());
        }
    }

    private void askPast(Dialer.MemberStream present, long nowNanos) {
        if (isAsked || !lease.isQuiet(nowNanos)) {
            return;
        }
        isAsked = true;
        present.ask(isInContact -> {
            isAsked = false;
            if (stream == present) {
                long now = runtime.loop().nowNanos();
                lease.received(now);
                isInContact.ifPresent(contact -> lease.contactChanged(contact, now));
            }
        });
    }

    private void end(String what) {
        if (stream != null) {
            owner.ended(StreamEnd.ofNetwork(what).at(member));
        }
    }
}
