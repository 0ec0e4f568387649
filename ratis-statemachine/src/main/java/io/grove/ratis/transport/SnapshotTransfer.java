package io.grove.ratis.transport;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.security.MessageDigest;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Queue;
import java.util.UUID;
import java.util.function.LongFunction;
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
 * Sends one snapshot to one follower, with several parts in flight, on a connection of its own. It checks what it
 * reads, and has a damaged snapshot replaced: the follower would refuse it each time. Used by the follower's thread.
 */
final class SnapshotTransfer {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotTransfer.class);

    /** A follower answers the last part of a snapshot only when it has forced and loaded it. */
    private static final int ANSWER_MAX_MS = 60_000;

    private static final int PARTS_IN_FLIGHT_MAX = 4;

    private final LogAppender appender;
    private final FollowerInfo follower;
    private final SocketTransport transport;
    private final Majority majority;
    private final SnapshotInfo snapshot;
    private final long index;
    private final @Nullable SnapshotSource source;
    private final MessageDigest md5 = MD5FileUtil.newMD5();

    /** When each unanswered part was sent. The follower answers in order. */
    private final Queue<Long> sentNanos = new ArrayDeque<>();

    private long term;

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
     * Returns when the follower has the snapshot.
     *
     * @param newerTerm handles the later term of a follower, and returns the exception to throw
     */
    void run(LongFunction<IOException> newerTerm) throws IOException {
        if (source != null && source.isDamaged(snapshot)) {
            throw new IOException("snapshot " + index + " is damaged, and not replaced yet");
        }
        LOG.info("event=snapshot_transfer_started peer={} index={}", follower.getId(), index);
        EntryStream open = transport.stream(follower.getId());
        try {
            finish(sendParts(open), newerTerm);
        } finally {
            transport.disconnect(follower.getId(), open);
        }
    }

    /**
     * Returns the last reply, or the first one that ends the transfer. The first part is sent alone, because the
     * follower may not need the snapshot. So is the last part, which installs it: all others must have been accepted.
     */
    private InstallSnapshotReplyProto sendParts(EntryStream open) throws IOException {
        Iterator<InstallSnapshotRequestProto> parts = appender.newInstallSnapshotRequests(
                        UUID.randomUUID().toString(), snapshot)
                .iterator();
        for (int sent = 0; parts.hasNext(); sent++) {
            InstallSnapshotRequestProto part = next(parts);
            boolean isLast = part.getSnapshotChunk().getDone();
            while (sentNanos.size() >= (sent == 1 || isLast ? 1 : PARTS_IN_FLIGHT_MAX)) {
                InstallSnapshotReplyProto reply = awaitReply(open);
                if (reply.getResult() != InstallSnapshotResult.SUCCESS) {
                    return reply;
                }
            }
            send(open, part);
            if (isLast) {
                return awaitReply(open);
            }
        }
        throw new IOException("snapshot " + index + " has no files");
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

    private void send(EntryStream open, InstallSnapshotRequestProto part) throws IOException {
        follower.updateLastRpcSendTime(false);
        term = part.getLeaderTerm();
        sentNanos.add(Timestamp.currentTimeNanos());
        open.send(
                RaftCall.INSTALL_SNAPSHOT,
                part.toBuilder()
                        .setServerRequest(Admissions.addressed(appender.getServer(), part.getServerRequest()))
                        .build());
    }

    private InstallSnapshotReplyProto awaitReply(EntryStream open) throws IOException {
        Timestamp begun = Timestamp.currentTime();
        Frame answer = open.answer();
        for (; answer == null; answer = open.answer()) {
            if (Thread.currentThread().isInterrupted() || begun.elapsedTimeMs() > ANSWER_MAX_MS) {
                throw new InterruptedIOException("no answer within " + begun.elapsedTimeMs() + " ms");
            }
            open.await(ANSWER_MAX_MS - begun.elapsedTimeMs());
        }
        InstallSnapshotReplyProto reply = RaftCall.INSTALL_SNAPSHOT.answer(answer);
        Handshake.requireFrom(follower.getId(), reply.getServerReply());
        follower.updateLastRpcResponseTime();
        long nanos = sentNanos.remove();
        if (reply.getTerm() == term) {
            majority.answered(appender.getServer(), follower.getId(), term, nanos);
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
