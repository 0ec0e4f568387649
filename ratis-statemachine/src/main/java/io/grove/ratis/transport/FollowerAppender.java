package io.grove.ratis.transport;

import java.io.IOException;
import java.util.Comparator;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppenderBase;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.util.CollectionUtils;
import org.apache.ratis.util.TimeDuration;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one follower up to date. The thread that finds something to send, such as the one that has appended an entry
 * here, sends it, because a lone write would otherwise wait until another thread is awake. The follower's own thread,
 * which Ratis provides, waits for the answer, sends what has gathered meanwhile, and does everything that may take
 * longer. While the follower's disk is slow, the follower gets heartbeats on a second connection.
 *
 * <p>The follower receives the commit index immediately. Plain Ratis lets an idle follower wait for the next heartbeat,
 * or writes a second, forced log entry for each commit; a client of a follower gets its answer from that follower's
 * apply, so it would wait as long.
 */
final class FollowerAppender extends LogAppenderBase {
    private static final Logger LOG = LoggerFactory.getLogger(FollowerAppender.class);

    /** After this time the request is sent again to a follower whose disk stalls. */
    private static final long ANSWER_MAX_MS = 60_000;

    /** A member that returns is found quickly, and one that stays away costs little. */
    private static final int QUICK_RETRIES = 20;

    private static final TimeDuration QUICK_RETRY = TimeDuration.valueOf(10, TimeUnit.MILLISECONDS);
    private static final TimeDuration RETRY = TimeDuration.valueOf(100, TimeUnit.MILLISECONDS);

    private final SocketTransport transport;
    private final Majority majority;
    private final RoundBeats roundBeats;
    private final AppendMessages messages;
    private final CatchUp catchUp;
    private final int electionTimeoutMinMs;

    /** The owner of this lock may send. Only the follower's own thread waits for it. */
    private final ReentrantLock turn = new ReentrantLock();

    private volatile @Nullable EntryStream stream;

    // Used by the follower's own thread only.
    private int failures;
    private @Nullable PeerConnection beside;

    /** The request without an answer. Until the answer arrives, only heartbeats are sent, on the second connection. */
    private volatile @Nullable Sent due;

    /** When the last request was sent that has or will have an answer. */
    private volatile long sentNanos = Timestamp.currentTimeNanos();

    /** A request and the time when it was sent. */
    private record Sent(AppendEntriesRequestProto request, Timestamp time, long nanos) {
        boolean hasEntries() {
            return request.getEntriesCount() > 0;
        }
    }

    FollowerAppender(RaftServer.Division server, LeaderState state, FollowerInfo follower, Majority majority) {
        super(server, state, follower);
        this.majority = majority;
        roundBeats = new RoundBeats(majority.rounds()::isWaiting, this::roundCalled);
        transport = (SocketTransport) getServerRpc();
        messages = new AppendMessages(this, this::getNextIndexForInconsistency);
        catchUp = new CatchUp(this, transport, majority);
        electionTimeoutMinMs = RaftServerConfigKeys.Rpc.timeoutMin(
                        server.getRaftServer().getProperties())
                .toIntExact(TimeUnit.MILLISECONDS);
    }

    @Override
    public long getCallId() {
        return messages.callId();
    }

    @Override
    public Comparator<Long> getCallIdComparator() {
        return Comparator.naturalOrder();
    }

    /**
     * Called at each entry, answer and commit, often with nothing to send. The caller may hold Ratis's server lock, so
     * this method must not block.
     */
    @Override
    public void notifyLogAppender() {
        EntryStream open = stream;
        if (open != null && due == null && shouldSendAppendEntries() && !hasSentAtOnce(open)) {
            open.wake();
        }
    }

    /** The follower's own thread wakes in any case: now, or with the answer to a heartbeat. */
    private void roundCalled() {
        EntryStream open = stream;
        Sent awaited = due;
        if (open != null
                && (awaited == null ? !(shouldSendAppendEntries() && hasSentAtOnce(open)) : awaited.hasEntries())) {
            open.wake();
        }
    }

    private boolean hasSentAtOnce(EntryStream open) {
        if (!turn.tryLock()) {
            return false;
        }
        try {
            // If the connection was closed meanwhile, the request would count as sent although it never was.
            return stream == open
                    && due == null
                    && isRunning()
                    && catchUp.isNearEnd()
                    && shouldInstallSnapshot() == null
                    && hasSent(open);
        } catch (IOException | RuntimeException e) {
            // The follower's own thread notices the same error, and handles it.
            transport.disconnect(getFollowerId(), open);
            return false;
        } finally {
            turn.unlock();
        }
    }

    @Override
    public boolean hasPendingDataRequests() {
        Sent awaited = due;
        return awaited != null && awaited.hasEntries();
    }

    @Override
    public long getHeartbeatWaitTimeMs() {
        return hasCommitToAnnounce() ? 0 : beatWaitMs();
    }

    /**
     * As in Ratis, but with the configured timeout: right after its start a member itself has a longer one. A question
     * for the majority, or a round, may need the heartbeat earlier.
     */
    private long beatWaitMs() {
        long usualMs = Math.max(
                electionTimeoutMinMs / 2
                        - getFollower().getLastRpcResponseTime().elapsedTimeMs(),
                electionTimeoutMinMs / 4
                        - getFollower().getLastHeartbeatSendTime().elapsedTimeMs());
        Sent awaited = due;
        long roundMs = awaited == null
                ? roundBeats.waitMs()
                : roundBeats.waitBesideMs(awaited.time().elapsedTimeMs());
        return Math.min(Math.min(usualMs, roundMs), majority.beatWaitMs(sentNanos));
    }

    private void questionAsked(long spacingMs) {
        EntryStream open = stream;
        if (open != null && spacingMs < electionTimeoutMinMs / 2) {
            open.wake();
        }
    }

    private boolean hasCommitToAnnounce() {
        long committed = getRaftLog().getLastCommittedIndex();
        return due == null
                && committed > messages.announcedIndex()
                && committed > getFollower().getCommitIndex()
                && !hasAppendEntries();
    }

    @Override
    public void run() throws InterruptedException, IOException {
        if (isRemoved()) {
            // Ratis drops the appender, and makes another one only for a member of its list.
            getLeaderState().restart(this);
            return;
        }
        LongConsumer questions = this::questionAsked;
        majority.add(questions);
        majority.rounds().add(getFollowerId(), roundBeats);
        try {
            while (isRunning()) {
                proceed();
                getLeaderState().checkHealth(getFollower());
            }
        } finally {
            majority.remove(questions);
            majority.rounds().remove(getFollowerId(), roundBeats);
            disconnect();
            catchUp.releaseLog();
        }
    }

    /**
     * A leader that is elected during a removal keeps the removed member as a follower. That member could get the only
     * log that can win, with a list in which it cannot stand; and its id could not be added again in this term.
     */
    private boolean isRemoved() {
        return !getLeaderState().isFollowerBootstrapping(getFollower())
                && getServer().getRaftConf().getPeer(getFollowerId(), RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER)
                        == null;
    }

    private void proceed() throws InterruptedException, IOException {
        try {
            EntryStream open = connected();
            Sent awaited = due;
            if (awaited != null) {
                awaitAnswer(open, awaited);
            } else if (shouldSendAppendEntries()) {
                send(open);
            } else {
                open.await(getHeartbeatWaitTimeMs());
            }
        } catch (RaftLogIOException e) {
            throw e;
        } catch (IOException e) {
            retryLater(e);
        }
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    private void retryLater(IOException failure) throws InterruptedException {
        disconnect();
        failures++;
        if (failures == 1) {
            LOG.info("event=follower_unreachable peer={} reason=\"{}\"", getFollowerId(), failure.toString());
        }
        if (failures < QUICK_RETRIES) {
            QUICK_RETRY.sleep();
        } else {
            catchUp.releaseLog();
            RETRY.sleep();
        }
    }

    private EntryStream connected() throws IOException {
        EntryStream open = stream;
        if (open == null) {
            open = transport.stream(getFollowerId());
            stream = open;
        }
        return open;
    }

    /** Waits for the sending thread, because its request will not be answered. */
    private void disconnect() {
        closeBeside();
        turn.lock();
        try {
            EntryStream open = stream;
            if (open != null) {
                transport.disconnect(getFollowerId(), open);
            }
            stream = null;
            due = null;
            messages.forgetAnnounced();
        } finally {
            turn.unlock();
        }
    }

    private void send(EntryStream open) throws InterruptedException, IOException {
        turn.lockInterruptibly();
        try {
            SnapshotInfo snapshot = due == null ? catchUp.neededSnapshot() : null;
            if (snapshot != null) {
                if (catchUp.send(snapshot, messages::newerTerm)) {
                    failures = 0;
                }
            } else if (due == null && shouldSendAppendEntries() && !hasSent(open)) {
                // The log was purged meanwhile: a snapshot will be available soon.
                QUICK_RETRY.sleep();
            }
        } finally {
            turn.unlock();
        }
    }

    /** Sends entries, a heartbeat or the commit index; returns false if the log no longer has the needed entries. */
    private boolean hasSent(EntryStream open) throws IOException {
        boolean isBeatDue = beatWaitMs() <= 0;
        AppendEntriesRequestProto request = messages.newRequest(false);
        if (request == null) {
            return false;
        }
        if (request.getEntriesCount() > 0 || isBeatDue) {
            // Must be set before the answer can arrive.
            due = sending(request);
            open.send(RaftCall.APPEND_ENTRIES, request);
        } else {
            open.send(RaftCall.TELL_COMMIT, request);
            messages.announced(request);
        }
        return true;
    }

    private Sent sending(AppendEntriesRequestProto request) {
        resetHeartbeatTrigger();
        getFollower().updateLastRpcSendTime(request.getEntriesCount() == 0);
        long nowNanos = Timestamp.currentTimeNanos();
        sentNanos = nowNanos;
        return new Sent(request, Timestamp.currentTime(), nowNanos);
    }

    /** Waits until the follower has the entries on its disk, and sends heartbeats meanwhile. */
    private void awaitAnswer(EntryStream open, Sent awaited) throws IOException {
        try {
            Frame answer = open.answer();
            while (answer == null && !Thread.currentThread().isInterrupted()) {
                long left = awaited.hasEntries()
                        ? getHeartbeatWaitTimeMs()
                        : transport.requestTimeoutMs() - awaited.time().elapsedTimeMs();
                if (awaited.time().elapsedTimeMs() > ANSWER_MAX_MS || (!awaited.hasEntries() && left <= 0)) {
                    throw new IOException("no answer within " + awaited.time().elapsedTimeMs() + " ms");
                }
                if (left <= 0) {
                    beat();
                    // Rounds may follow each other without a pause, and must not keep the answer from being read.
                    open.wake();
                }
                open.await(left);
                answer = open.answer();
            }
            if (answer != null) {
                answered(awaited, RaftCall.APPEND_ENTRIES.answer(answer));
                failures = 0;
                due = null;
                catchUp.answered();
            }
        } finally {
            if (!roundBeats.isBusy()) {
                closeBeside();
            }
        }
    }

    private void closeBeside() {
        if (beside != null) {
            transport.disconnect(getFollowerId(), beside);
            beside = null;
        }
    }

    private void beat() throws IOException {
        PeerConnection second = beside == null ? transport.connect(getFollowerId()) : beside;
        beside = second;
        Sent sent = sending(Objects.requireNonNull(messages.newRequest(true), "a heartbeat can always be made"));
        answered(sent, second.ask(RaftCall.APPEND_ENTRIES, sent.request(), transport.requestTimeoutMs()));
    }

    private void answered(Sent sent, AppendEntriesReplyProto reply) throws IOException {
        Handshake.requireFrom(getFollowerId(), reply.getServerReply());
        FollowerInfo follower = getFollower();
        follower.updateLastRpcResponseTime();
        follower.updateLastRespondedAppendEntriesSendTime(sent.time());
        roundBeats.answered(sent.nanos(), !sent.hasEntries());
        messages.answered(sent.request(), reply);
        if (reply.getTerm() == sent.request().getLeaderTerm()) {
            majority.answered(getServer(), getFollowerId(), reply.getTerm(), sent.nanos());
        }
    }

    @Override
    public Iterable<InstallSnapshotRequestProto> newInstallSnapshotRequests(String requestId, SnapshotInfo snapshot) {
        return CollectionUtils.as(
                super.newInstallSnapshotRequests(requestId, snapshot),
                part -> SnapshotList.committed(getServer(), part));
    }
}
