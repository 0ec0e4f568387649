package io.grove.server.peer;

import com.google.protobuf.ByteString;
import io.grove.codec.FormatException;
import io.grove.codec.LogCodec;
import io.grove.command.CommandEnvelope;
import io.grove.peer.v1.Activity;
import io.grove.peer.v1.Commands;
import io.grove.peer.v1.ForwardRequest;
import io.grove.peer.v1.ForwardResponse;
import io.grove.peer.v1.Lost;
import io.grove.replication.MemberId;
import io.grove.replication.MemberStream;
import io.grove.replication.ReplicatedLog;
import io.grove.server.pipeline.PeerInbox;
import io.grove.server.pipeline.UnverifiedHeartbeat;
import io.grove.server.time.FollowUp;
import io.grove.tree.SessionId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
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

    /** Serves a stream at the Raft port until it ends, see {@link SocketCarrier}. */
    void serve(String sender, MemberStream socket) throws IOException {
        try {
            receiveAll(sender, socket);
        } catch (RuntimeException defect) {
            // Only this stream ends, and its member sends again.
            LOG.error("event=defect member={}", sender, defect);
        }
    }

    private void receiveAll(String sender, MemberStream socket) throws IOException {
        AtomicBoolean isLossDue = new AtomicBoolean();
        Runnable onLost = () -> {
            isLossDue.set(true);
            socket.wake();
        };
        boolean isProbed = false;
        while (true) {
            byte[] message = socket.receive(Integer.MAX_VALUE);
            if (message != null) {
                isProbed |= message.length == 0;
                FollowUp.expect();
                try {
                    received(sender, ForwardRequest.parseFrom(message), onLost);
                } finally {
                    FollowUp.run();
                }
            }
            // One answer stands for all that are due, so none gather for a member that does not read.
            if (!socket.isBackedUp()) {
                if (isLossDue.getAndSet(false)) {
                    socket.send(loss().toByteArray());
                } else if (isProbed) {
                    socket.send(ForwardResponse.getDefaultInstance().toByteArray());
                }
                isProbed = false;
            }
        }
    }

    /** The report that commands may have been lost. */
    ForwardResponse loss() {
        String leader = log.leadership().leader().map(MemberId::value).orElse("");
        return ForwardResponse.newBuilder()
                .setLost(Lost.newBuilder().setLeader(leader))
                .build();
    }

    /**
     * Passes a frame on.
     *
     * @param onLost see {@link PeerInbox#commandsReceived}
     * @throws FormatException when a command cannot be read; the stream has to end
     */
    void received(String sender, ForwardRequest frame, Runnable onLost) throws FormatException {
        if (frame.hasCommands()) {
            inbox.commandsReceived(envelopes(sender, frame.getCommands()), onLost);
        } else if (frame.hasActivity()) {
            received(frame.getActivity());
        }
    }

    private void received(Activity activity) {
        inbox.activityReceived(
                activity.getSessionIdsList().stream().map(SessionId::new).toList());
        activity.getUnverifiedList()
                .forEach(heartbeat -> inbox.unverifiedReceived(new UnverifiedHeartbeat(
                        new SessionId(heartbeat.getSessionId()),
                        heartbeat.getSecretHash().toByteArray())));
    }

    private static List<CommandEnvelope> envelopes(String sender, Commands frame) throws FormatException {
        List<CommandEnvelope> envelopes = new ArrayList<>(frame.getEnvelopesCount());
        try {
            for (ByteString encoded : frame.getEnvelopesList()) {
                envelopes.add(LogCodec.decodeEnvelope(encoded));
            }
        } catch (FormatException e) {
            LOG.warn("event=peer_commands_malformed member={} cause=\"{}\"", sender, e.getMessage());
            throw e;
        }
        return envelopes;
    }
}
