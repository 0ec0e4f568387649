package io.grove.ratis.transport;

import java.io.IOException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Iterator;
import java.util.UUID;
import java.util.function.LongFunction;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.protocol.RaftPeerId;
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
 * Sends one snapshot to one follower, part by part, on a connection of its own. It checks what it reads, and has a
 * damaged snapshot replaced: the follower would refuse it each time. Used by the follower's thread.
 */
final class SnapshotTransfer {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotTransfer.class);

    /** A follower answers the last part of a snapshot only when it has forced and loaded it. */
    private static final int ANSWER_MAX_MS = 60_000;

    private final LogAppender appender;
    private final FollowerInfo follower;
    private final SocketTransport transport;
    private final Majority majority;
    private final SnapshotInfo snapshot;
    private final long index;
    private final @Nullable SnapshotSource source;
    private final MessageDigest md5 = MD5FileUtil.newMD5();

    SnapshotTransfer(LogAppender appender, SocketTransport transport, Majority majority, SnapshotInfo snapshot) {
        this.appender = appender;
        this.follower = appender.getFollower();
        this.transport = transport;
        this.majority = majority;
        this.snapshot = snapshot;
        this.index = snapshot.getTermIndex().getIndex();
        StateMachineStorage storage = appender.getServer().getStateMachine().getStateMachineStorage();
        this.source = storage instanceof SnapshotSource own ? own : null;
    }

    /**
     * Returns whether the follower has the snapshot now.
     *
     * @param newerTerm handles the later term of a follower, and returns the exception to throw
     */
    boolean run(LongFunction<IOException> newerTerm) throws IOException {
        if (source != null && source.isDamaged(snapshot)) {
            throw new IOException("snapshot " + index + " is damaged, and not replaced yet");
        }
        LOG.info("event=snapshot_transfer_started peer={} index={}", follower.getId(), index);
        PeerConnection open = transport.connect(follower.getId());
        try {
            InstallSnapshotReplyProto reply = null;
            Iterator<InstallSnapshotRequestProto> parts = appender.newInstallSnapshotRequests(
                            UUID.randomUUID().toString(), snapshot)
                    .iterator();
            while (parts.hasNext()) {
                reply = send(open, next(parts));
                if (reply.getResult() != InstallSnapshotResult.SUCCESS) {
                    break;
                }
            }
            if (reply != null) {
                finish(reply, newerTerm);
            }
            return reply != null;
        } finally {
            transport.disconnect(follower.getId(), open);
        }
    }

    /** Reads the next part, and withholds the last one of a file that does not match its checksum. */
    private InstallSnapshotRequestProto next(Iterator<InstallSnapshotRequestProto> parts) throws IOException {
        InstallSnapshotRequestProto part;
        try {
            part = parts.next();
        } catch (IllegalStateException e) {
            // Ratis wraps what it could not read. An interrupt says nothing about the file.
            if (e.getCause() instanceof IOException unread) {
                throw Thread.currentThread().isInterrupted() ? unread : damaged("it cannot be read: " + unread);
            }
            throw e;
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
        return new IOException("snapshot " + index + " was not sent: " + reason);
    }

    private InstallSnapshotReplyProto send(PeerConnection open, InstallSnapshotRequestProto part) throws IOException {
        follower.updateLastRpcSendTime(false);
        InstallSnapshotRequestProto addressed = part.toBuilder()
                .setServerRequest(Admissions.addressed(appender.getServer(), part.getServerRequest()))
                .build();
        long sentNanos = Timestamp.currentTimeNanos();
        InstallSnapshotReplyProto reply = open.ask(RaftCall.INSTALL_SNAPSHOT, addressed, ANSWER_MAX_MS);
        Handshake.requireFrom(RaftPeerId.valueOf(addressed.getServerRequest().getReplyId()), reply.getServerReply());
        follower.updateLastRpcResponseTime();
        if (reply.getTerm() == part.getLeaderTerm()) {
            majority.answered(appender.getServer(), follower.getId(), reply.getTerm(), sentNanos);
        }
        return reply;
    }

    private void finish(InstallSnapshotReplyProto reply, LongFunction<IOException> newerTerm) throws IOException {
        switch (reply.getResult()) {
            case SUCCESS, ALREADY_INSTALLED -> {
                follower.setSnapshotIndex(index);
                follower.setAttemptedToInstallSnapshot();
                LOG.info("event=snapshot_transfer_completed peer={} index={}", follower.getId(), index);
            }
            case NOT_LEADER -> throw newerTerm.apply(reply.getTerm());
            default -> throw new IOException("snapshot rejected: " + reply.getResult());
        }
    }
}
