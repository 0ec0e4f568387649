package io.grove.ratis.transport;

import io.grove.ratis.transport.connection.EntryStream;
import io.grove.ratis.transport.connection.Frame;
import io.grove.ratis.transport.connection.RaftCall;
import io.grove.ratis.transport.connection.Receipt;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Queue;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.util.MD5FileUtil;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends one snapshot to one follower on a dedicated connection, with several chunks in flight. It verifies what it
 * reads, and has a damaged snapshot replaced, which the follower would otherwise reject each time. After a failed
 * connection, the transfer continues with the unacknowledged chunks. Used by the leader's thread for that follower.
 */
final class SnapshotTransfer {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotTransfer.class);

    private static final int PARTS_IN_FLIGHT_MAX = 32;

    private final LogAppender appender;
    private final FollowerInfo follower;
    private final SocketTransport transport;
    private final AppendMessages messages;
    private final FollowerHeartbeats heartbeats;
    private final FollowerProgress progress;
    private final SnapshotInfo snapshot;
    private final long index;
    private final @Nullable SnapshotSource source;
    private final MessageDigest md5 = MD5FileUtil.newMD5();
    private final Iterator<InstallSnapshotRequestProto> parts;

    /** The unacknowledged chunks. The follower replies in order. */
    private final Queue<SentPart> unacknowledged = new ArrayDeque<>();

    /** A chunk that has been read, and waits for the replies to earlier chunks. */
    private @Nullable InstallSnapshotRequestProto waiting;

    /**
     * Whether the follower has sent a {@link Receipt}. Only then may a transfer be resumed: if it has not reached the
     * follower, the next attempt should send the newest snapshot.
     */
    private boolean hasReceipts;

    private boolean hasFailed;

    /**
     * An unacknowledged chunk.
     * @param nanos when it was first sent. The reply to a resent chunk may be an old one, and proves no later time
     */
    private record SentPart(InstallSnapshotRequestProto request, long nanos) {}

    SnapshotTransfer(
            LogAppender appender,
            SocketTransport transport,
            AppendMessages messages,
            FollowerHeartbeats heartbeats,
            FollowerProgress progress,
            SnapshotInfo snapshot) {
        this.appender = appender;
        this.follower = appender.getFollower();
        this.transport = transport;
        this.messages = messages;
        this.heartbeats = heartbeats;
        this.progress = progress;
        this.snapshot = snapshot;
        this.index = snapshot.getTermIndex().getIndex();
        StateMachineStorage storage = appender.getServer().getStateMachine().getStateMachineStorage();
        this.source = storage instanceof SnapshotSource own ? own : null;
        this.parts = appender.newInstallSnapshotRequests(UUID.randomUUID().toString(), snapshot)
                .iterator();
    }

    /** Whether {@link #run} may be called again after an exception, because only the connection has failed. */
    boolean isResumable() {
        return hasReceipts && !hasFailed;
    }

    /** Returns when the follower has the snapshot. */
    void run() throws IOException {
        if (source != null && source.isDamaged(snapshot)) {
            throw failed("snapshot " + index + " is damaged, and not replaced yet");
        }
        EntryStream open = transport.stream(follower.getId(), messages.bareHeartbeat(), this::received);
        try {
            LOG.info(
                    "event=snapshot_transfer_{} peer={} index={}",
                    isResumable() ? "resumed" : "started",
                    follower.getId(),
                    index);
            for (SentPart part : unacknowledged) {
                open.send(RaftCall.INSTALL_SNAPSHOT, part.request());
            }
            finish(sendParts(open));
        } finally {
            transport.disconnect(follower.getId(), open);
        }
    }

    /**
     * Handles the follower's report that the connection works. A follower replies to no heartbeat while it syncs the
     * snapshot, so every such report is treated as contact here.
     */
    private void received(Receipt receipt) {
        hasReceipts = true;
        follower.updateLastRpcResponseTime();
        progress.received(receipt);
    }

    /** Returns the last reply, or the first one that ends the transfer. */
    private InstallSnapshotReplyProto sendParts(EntryStream open) throws IOException {
        while (true) {
            if (waiting == null && parts.hasNext()) {
                waiting = next();
            }
            if (waiting != null && unacknowledged.size() < inFlightMax(waiting)) {
                InstallSnapshotRequestProto part = waiting;
                waiting = null;
                send(open, part);
            } else if (unacknowledged.isEmpty()) {
                throw failed("snapshot " + index + " has no files");
            } else {
                boolean isLast =
                        unacknowledged.element().request().getSnapshotChunk().getDone();
                InstallSnapshotReplyProto reply = awaitReply(open);
                if (isLast || reply.getResult() != InstallSnapshotResult.SUCCESS) {
                    return reply;
                }
            }
        }
    }

    /**
     * The limit on unacknowledged chunks when this one is sent. The first chunk is sent alone, because the follower may
     * not need the snapshot. So is the last chunk, which installs it: all others must have been accepted.
     */
    private static int inFlightMax(InstallSnapshotRequestProto next) {
        return next.getSnapshotChunk().getRequestIndex() == 1
                        || next.getSnapshotChunk().getDone()
                ? 1
                : PARTS_IN_FLIGHT_MAX;
    }

    /** Reads the next chunk, and withholds the last chunk of a file that does not match its checksum. */
    private InstallSnapshotRequestProto next() throws IOException {
        InstallSnapshotRequestProto part;
        try {
            part = parts.next();
        } catch (IllegalStateException e) {
            // Ratis wraps read errors. An interrupt does not mean that the file is damaged.
            if (e.getCause() instanceof IOException unread) {
                throw Thread.currentThread().isInterrupted() ? unread : damaged("it cannot be read: " + unread);
            }
            throw e;
        } catch (UncheckedIOException e) {
            throw failed("snapshot " + index + " was not sent: the member list cannot be read: " + e.getCause());
        }
        for (FileChunkProto chunk : part.getSnapshotChunk().getFileChunksList()) {
            md5.update(chunk.getData().asReadOnlyByteBuffer());
            if (chunk.getDone()
                    && !Arrays.equals(md5.digest(), chunk.getFileDigest().toByteArray())) {
                throw damaged("it does not match its checksum");
            }
        }
        return part;
    }

    private IOException damaged(String reason) {
        if (source != null) {
            source.replace(snapshot, reason);
        }
        return failed("snapshot " + index + " was not sent: " + reason);
    }

    private IOException failed(String message) {
        hasFailed = true;
        return new IOException(message);
    }

    private void send(EntryStream open, InstallSnapshotRequestProto part) throws IOException {
        follower.updateLastRpcSendTime(false);
        InstallSnapshotRequestProto request = part.toBuilder()
                .setServerRequest(Incarnations.addressed(appender.getServer(), part.getServerRequest()))
                .build();
        unacknowledged.add(new SentPart(request, Timestamp.currentTimeNanos()));
        open.send(RaftCall.INSTALL_SNAPSHOT, request);
    }

    private InstallSnapshotReplyProto awaitReply(EntryStream open) throws IOException {
        Frame response = open.awaitResponse(() -> keepAlive(open));
        SentPart part = unacknowledged.remove();
        try {
            InstallSnapshotReplyProto reply = RaftCall.INSTALL_SNAPSHOT.response(response);
            heartbeats.onReply(part.request().getLeaderTerm(), reply.getTerm(), part.nanos());
            progress.acknowledged();
            return reply;
        } catch (IOException rejected) {
            hasFailed = true;
            throw rejected;
        }
    }

    /** Sends a heartbeat if one is due; returns the milliseconds until the next one. */
    private long keepAlive(EntryStream open) {
        progress.polled();
        if (heartbeats.keepAliveWaitMs() <= 0) {
            heartbeats.sendOnSecondConnection(open, messages.heartbeat(null));
        }
        return heartbeats.keepAliveWaitMs();
    }

    private void finish(InstallSnapshotReplyProto reply) throws IOException {
        switch (reply.getResult()) {
            case SUCCESS, ALREADY_INSTALLED -> {
                follower.setSnapshotIndex(index);
                follower.setAttemptedToInstallSnapshot();
                LOG.info("event=snapshot_transfer_completed peer={} index={}", follower.getId(), index);
            }
            case NOT_LEADER -> {
                hasFailed = true;
                throw messages.newerTerm(reply.getTerm());
            }
            default -> throw failed("snapshot rejected: " + reply.getResult());
        }
    }
}
