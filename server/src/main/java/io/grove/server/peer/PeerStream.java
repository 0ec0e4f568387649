package io.grove.server.peer;

import com.google.protobuf.ByteString;
import io.grove.codec.LogCodec;
import io.grove.command.CommandEnvelope;
import io.grove.peer.v1.Activity;
import io.grove.peer.v1.Commands;
import io.grove.peer.v1.Confirmed;
import io.grove.peer.v1.ForwardRequest;
import io.grove.peer.v1.ForwardResponse;
import io.grove.replication.MemberId;
import io.grove.replication.TermAck;
import io.grove.server.collection.FairQueue;
import io.grove.server.session.ActivityReport;
import io.grove.server.session.Confirmation;
import io.grove.server.write.ReadIndexRequest;
import io.grove.server.write.ReadIndexResponse;
import io.grove.server.write.UnverifiedHeartbeat;
import io.grove.server.write.WritePause;
import io.grove.tree.SessionId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One stream to one leader, from its opening until it breaks. It queues outgoing data, which its {@link SocketCarrier}
 * takes as frames, only as fast as the connection allows. Thread-safe.
 */
final class PeerStream {
    /** If more commands are queued, the leader is not keeping up; the rest are resent later. */
    private static final int COMMANDS_WAITING_MAX = 50_000;

    /**
     * The maximum number of queued heartbeats whose session secret the leader has to verify. Further ones are dropped;
     * their clients soon try another member.
     */
    private static final int UNVERIFIED_WAITING_MAX = 10_000;

    private static final int COMMANDS_PER_FRAME_MAX = 500;
    private static final int FRAME_BYTES = 256 << 10;

    /** The largest command that counts as small: it can be encoded in a few microseconds. */
    private static final int LITTLE_BYTES = 16 << 10;

    private static final int LITTLE_HEARTBEATS = 200;

    private final MemberId leader;
    private final Listener listener;
    private final FairQueue<SessionId, CommandEnvelope> commands = new FairQueue<>();
    /** The sessions with unsent heartbeats. These are sent before all commands, in one frame. */
    private final Set<SessionId> alive = new LinkedHashSet<>();

    private final List<UnverifiedHeartbeat> unverified = new ArrayList<>();
    /** The newest unsent pause of each session. */
    private final Map<SessionId, WritePause> pauses = new LinkedHashMap<>();
    /** The newest unsent activity report. */
    private @Nullable ActivityReport report;

    /** The newest unsent read index request. It is sent before everything else. */
    private @Nullable ReadIndexRequest request;

    private boolean isEnded;
    private volatile @Nullable SocketCarrier carrier;

    /** Receives the events of the stream. */
    interface Listener {
        /** The leader has responded to an activity report. */
        void responseReceived(Confirmation response);

        /** The leader has responded to a read index request. */
        void responseReceived(ReadIndexResponse response);

        /** The leader reports that commands may have been lost. */
        void lost(PeerStream stream);

        /** The stream has ended, and everything in it is lost. */
        void broken(PeerStream stream, Throwable cause);
    }

    PeerStream(MemberId leader, Listener listener) {
        this.leader = leader;
        this.listener = listener;
    }

    MemberId leader() {
        return leader;
    }

    /** Sets the carrier, once. It is cancelled if the stream has ended while it was connecting. */
    void carryBy(SocketCarrier connected) {
        boolean isNeeded;
        synchronized (this) {
            carrier = connected;
            isNeeded = !isEnded;
        }
        if (isNeeded) {
            connected.send();
        } else {
            connected.cancel();
        }
    }

    boolean offerCommands(List<CommandEnvelope> more) {
        synchronized (this) {
            if (isEnded || commands.size() + more.size() > COMMANDS_WAITING_MAX) {
                return false;
            }
            more.forEach(command -> commands.add(command.sessionId(), command));
        }
        send();
        return true;
    }

    boolean offerRequest(ReadIndexRequest asked) {
        synchronized (this) {
            if (isEnded) {
                return false;
            }
            if (request == null || asked.round() >= request.round()) {
                request = asked;
            }
        }
        send();
        return true;
    }

    boolean offerReport(ActivityReport newest) {
        synchronized (this) {
            if (isEnded) {
                return false;
            }
            alive.addAll(newest.alive());
            report = newest;
        }
        send();
        return true;
    }

    boolean offerUnverified(UnverifiedHeartbeat heartbeat) {
        synchronized (this) {
            if (isEnded || unverified.size() >= UNVERIFIED_WAITING_MAX) {
                return false;
            }
            unverified.add(heartbeat);
        }
        send();
        return true;
    }

    boolean offerPause(WritePause pause) {
        synchronized (this) {
            if (isEnded) {
                return false;
            }
            pauses.put(pause.sessionId(), pause);
        }
        send();
        return true;
    }

    private void send() {
        SocketCarrier connected = carrier;
        if (connected != null) {
            connected.send();
        }
    }

    synchronized boolean hasFrames() {
        return hasCommands() || hasActivity() || request != null;
    }

    synchronized boolean hasCommands() {
        return !commands.isEmpty();
    }

    private boolean hasActivity() {
        return report != null || !alive.isEmpty() || !unverified.isEmpty() || !pauses.isEmpty();
    }

    /** Whether at most one small command and a few heartbeats are waiting. */
    synchronized boolean hasSmallBacklog() {
        CommandEnvelope next = commands.peek();
        int readers = request == null ? 0 : request.readers().size();
        return (next == null || (commands.size() == 1 && next.encodedBytesMax() <= LITTLE_BYTES))
                && alive.size() + unverified.size() + pauses.size() + readers <= LITTLE_HEARTBEATS;
    }

    /** Takes the next frame; null if nothing waits. Only one thread at a time may take and send frames. */
    @Nullable ForwardRequest nextFrame() {
        synchronized (this) {
            if (isEnded) {
                return null;
            }
            if (request != null) {
                ForwardRequest frame = ReadFrames.frame(request);
                request = null;
                return frame;
            }
            if (hasActivity()) {
                return nextActivity();
            }
        }
        return nextCommands();
    }

    private ForwardRequest nextActivity() {
        Activity.Builder frame = Activity.newBuilder();
        alive.forEach(session -> frame.addSessionIds(session.value()));
        unverified.forEach(heartbeat -> frame.addUnverified(io.grove.peer.v1.UnverifiedHeartbeat.newBuilder()
                .setSessionId(heartbeat.sessionId().value())
                .setSecretHash(ByteString.copyFrom(heartbeat.secretHash()))));
        pauses.values()
                .forEach(pause -> frame.addPauses(io.grove.peer.v1.WritePause.newBuilder()
                        .setSessionId(pause.sessionId().value())
                        .setDurationMs(pause.durationMs())));
        if (report != null) {
            frame.setStamp(report.stamp()).setUrgent(report.isUrgent());
            TermAck witness = report.termAck();
            if (witness != null) {
                frame.setTerm(witness.term()).setAdmission(witness.admission());
            }
            report = null;
        }
        alive.clear();
        unverified.clear();
        pauses.clear();
        return ForwardRequest.newBuilder().setActivity(frame).build();
    }

    private @Nullable ForwardRequest nextCommands() {
        Commands.Builder frame = Commands.newBuilder();
        int bytes = 0;
        while (bytes < FRAME_BYTES && frame.getEnvelopesCount() < COMMANDS_PER_FRAME_MAX) {
            CommandEnvelope envelope;
            synchronized (this) {
                envelope = commands.poll();
            }
            if (envelope == null) {
                break;
            }
            ByteString encoded = LogCodec.encodeEnvelope(envelope);
            bytes += encoded.size();
            frame.addEnvelopes(encoded);
        }
        return frame.getEnvelopesCount() == 0
                ? null
                : ForwardRequest.newBuilder().setCommands(frame).build();
    }

    void received(ForwardResponse response) {
        if (response.hasLost()) {
            listener.lost(this);
        } else if (response.hasConfirmed()) {
            listener.responseReceived(confirmation(response.getConfirmed()));
        } else if (response.hasReadPoint()) {
            listener.responseReceived(ReadFrames.response(response.getReadPoint()));
        }
    }

    private static Confirmation confirmation(Confirmed frame) {
        return frame.hasStamp()
                ? new Confirmation.Granted(frame.getStamp(), ForwardedFrames.sessions(frame.getRefusedSessionIdsList()))
                : new Confirmation.NotLeading();
    }

    void broken(Throwable cause) {
        end();
        listener.broken(this, cause);
    }

    /** Ends the stream from this side. */
    void cancel() {
        end();
        SocketCarrier connected = carrier;
        if (connected != null) {
            connected.cancel();
        }
    }

    private synchronized void end() {
        isEnded = true;
        commands.clear();
        request = null;
        report = null;
        alive.clear();
        unverified.clear();
        pauses.clear();
    }
}
