package io.grove.server.peer;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.UnsafeByteOperations;
import io.grove.codec.FormatException;
import io.grove.codec.LogCodec;
import io.grove.command.CommandEnvelope;
import io.grove.peer.v1.Activity;
import io.grove.peer.v1.Commands;
import io.grove.peer.v1.Confirmed;
import io.grove.peer.v1.ForwardRequest;
import io.grove.peer.v1.ForwardResponse;
import io.grove.peer.v1.Lost;
import io.grove.replication.MemberId;
import io.grove.replication.MemberStream;
import io.grove.replication.ReplicatedLog;
import io.grove.replication.TermAck;
import io.grove.server.session.ActivityReport;
import io.grove.server.session.Confirmation;
import io.grove.server.time.FollowUp;
import io.grove.server.write.PeerInbox;
import io.grove.server.write.UnverifiedHeartbeat;
import io.grove.server.write.WritePause;
import io.grove.tree.SessionId;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The leader's end of the streams of other members: passes their frames to the inbox. Thread-safe. */
final class ForwardedFrames {
    private static final Logger LOG = LoggerFactory.getLogger(ForwardedFrames.class);

    private final PeerInbox inbox;
    private final ReplicatedLog log;

    ForwardedFrames(PeerInbox inbox, ReplicatedLog log) {
        this.inbox = inbox;
        this.log = log;
    }

    /** Serves a stream on the Raft port until it closes; see {@link SocketCarrier}. */
    void serve(String sender, MemberStream socket) throws IOException {
        try {
            receiveAll(sender, socket);
        } catch (RuntimeException bug) {
            // After a bug only this stream closes, and the sending member resends its commands.
            LOG.error("event=defect member={}", sender, bug);
        }
    }

    private void receiveAll(String sender, MemberStream socket) throws IOException {
        AtomicBoolean isLossDue = new AtomicBoolean();
        Runnable onLost = () -> {
            isLossDue.set(true);
            socket.wake();
        };
        AtomicReference<@Nullable ForwardResponse> responseDue = new AtomicReference<>();
        Consumer<ForwardResponse> onResponse = response -> {
            if (response.hasReadPoint()) {
                sendImmediately(response, socket);
            } else {
                responseDue.set(response);
                socket.wake();
            }
        };
        boolean isProbed = false;
        while (true) {
            byte[] message = socket.receive(Integer.MAX_VALUE);
            if (message != null) {
                isProbed |= message.length == 0;
                FollowUp.expect();
                try {
                    received(sender, parse(message), onLost, onResponse);
                } finally {
                    FollowUp.run();
                }
            }
            // Send pending responses only while the socket is not backed up. Meanwhile only the newest is kept, so they
            // do not accumulate for a member that does not read.
            if (!socket.isBackedUp()) {
                if (isLossDue.getAndSet(false)) {
                    socket.send(loss().toByteArray());
                } else if (isProbed) {
                    socket.send(ForwardResponse.getDefaultInstance().toByteArray());
                }
                isProbed = false;
                ForwardResponse response = responseDue.getAndSet(null);
                if (response != null) {
                    socket.send(response.toByteArray());
                }
            }
        }
    }

    /**
     * Sends on the calling thread, because reads wait for this response. If the socket is backed up, drops it; the
     * member retries.
     */
    private static void sendImmediately(ForwardResponse response, MemberStream socket) {
        try {
            if (!socket.isBackedUp()) {
                socket.send(response.toByteArray());
            }
        } catch (IOException ended) {
            socket.close();
        }
    }

    /** Parses without copying the commands; they are copied when they are decoded. */
    private static ForwardRequest parse(byte[] message) throws IOException {
        CodedInputStream in = UnsafeByteOperations.unsafeWrap(message).newCodedInput();
        in.enableAliasing(true);
        return ForwardRequest.parseFrom(in);
    }

    /** The report that commands may have been lost. */
    ForwardResponse loss() {
        String leader = log.leadership().leader().map(MemberId::value).orElse("");
        return ForwardResponse.newBuilder()
                .setLost(Lost.newBuilder().setLeader(leader))
                .build();
    }

    /**
     * Passes a frame to the inbox.
     *
     * @param onLost see {@link PeerInbox#commandsReceived}
     * @param onResponse sends the response to an activity report or read index request without blocking; the response
     *     may be lost
     * @throws FormatException when a command cannot be read; the stream must be closed
     */
    void received(String sender, ForwardRequest frame, Runnable onLost, Consumer<ForwardResponse> onResponse)
            throws FormatException {
        if (frame.hasCommands()) {
            inbox.commandsReceived(envelopes(sender, frame.getCommands()), onLost);
        } else if (frame.getActivity().hasReadRound()) {
            inbox.readIndexRequestReceived(
                    ReadFrames.request(sender, frame.getActivity()),
                    response -> onResponse.accept(ReadFrames.frame(response)));
        } else if (frame.hasActivity()) {
            received(sender, frame.getActivity(), onResponse);
        }
    }

    private void received(String sender, Activity activity, Consumer<ForwardResponse> onResponse) {
        // A frame without a stamp carries only unverified heartbeats and pauses.
        if (activity.hasStamp()) {
            Set<SessionId> alive = sessions(activity.getSessionIdsList());
            TermAck witness = activity.hasTerm()
                    ? new TermAck(new MemberId(sender), activity.getAdmission(), activity.getTerm())
                    : null;
            inbox.reportReceived(
                    new ActivityReport(activity.getStamp(), alive, activity.getUrgent(), witness),
                    response -> onResponse.accept(message(response)));
        }
        activity.getUnverifiedList()
                .forEach(heartbeat -> inbox.unverifiedReceived(new UnverifiedHeartbeat(
                        new SessionId(heartbeat.getSessionId()),
                        heartbeat.getSecretHash().toByteArray())));
        activity.getPausesList()
                .forEach(pause -> inbox.pauseReceived(
                        new WritePause(new SessionId(pause.getSessionId()), pause.getDurationMs())));
    }

    static Set<SessionId> sessions(List<Long> ids) {
        return ids.stream().map(SessionId::new).collect(Collectors.toUnmodifiableSet());
    }

    private static ForwardResponse message(Confirmation response) {
        Confirmed.Builder frame = Confirmed.newBuilder();
        if (response instanceof Confirmation.Granted granted) {
            frame.setStamp(granted.stamp());
            granted.rejected().forEach(session -> frame.addRefusedSessionIds(session.value()));
        }
        return ForwardResponse.newBuilder().setConfirmed(frame).build();
    }

    private static List<CommandEnvelope> envelopes(String sender, Commands frame) throws FormatException {
        try {
            return LogCodec.decodeEnvelopes(frame.getEnvelopesList());
        } catch (FormatException e) {
            LOG.warn("event=peer_commands_malformed member={} cause=\"{}\"", sender, e.getMessage());
            throw e;
        }
    }
}
