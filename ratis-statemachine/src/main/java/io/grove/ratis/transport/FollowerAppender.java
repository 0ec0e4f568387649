package io.grove.ratis.transport;

import java.io.IOException;
import java.util.Comparator;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppenderBase;
import org.apache.ratis.server.raftlog.RaftLog;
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

    /** Largest number of entries that any thread may send. */
    private static final int SENT_AT_ONCE_MAX = 8;

    /** A member that returns is found quickly, and one that stays away costs little. */
    private static final int QUICK_RETRIES = 20;

    private static final TimeDuration QUICK_RETRY = TimeDuration.valueOf(10, TimeUnit.MILLISECONDS);
    private static final TimeDuration RETRY = TimeDuration.valueOf(100, TimeUnit.MILLISECONDS);

    private final SocketTransport transport;
    private final Majority majority;
    private final @Nullable SnapshotPartner partner;
    private final int electionTimeoutMinMs;
    private final AtomicLong callId = new AtomicLong();

    /** The owner of this lock may send. Only the follower's own thread waits for it. */
    private final ReentrantLock turn = new ReentrantLock();

    private volatile @Nullable EntryStream stream;

    // Used by the follower's own thread only.
    private final UnreadableLog unreadable = new UnreadableLog(this);
    private int failures;
    private boolean isLogKept;

    /** The request without an answer. Until the answer arrives, only heartbeats are sent, on the second connection. */
    private volatile @Nullable Sent due;

    /** When the last request was sent that has or will have an answer. */
    private volatile long sentNanos = Timestamp.currentTimeNanos();

    /** The last commit index that was sent to the follower, as far as the follower could apply it. */
    private volatile long announcedIndex = RaftLog.INVALID_LOG_INDEX;

    /** A request and the time when it was sent. */
    private record Sent(AppendEntriesRequestProto request, Timestamp time, long nanos) {
        boolean hasEntries() {
            return request.getEntriesCount() > 0;
        }
    }

    FollowerAppender(RaftServer.Division server, LeaderState state, FollowerInfo follower, Majority majority) {
        super(server, state, follower);
        this.majority = majority;
        transport = (SocketTransport) getServerRpc();
        partner = server.getStateMachine() instanceof SnapshotPartner own ? own : null;
        electionTimeoutMinMs = RaftServerConfigKeys.Rpc.timeoutMin(
                        server.getRaftServer().getProperties())
                .toIntExact(TimeUnit.MILLISECONDS);
    }

    @Override
    public long getCallId() {
        return callId.get();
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

    private boolean hasSentAtOnce(EntryStream open) {
        if (!turn.tryLock()) {
            return false;
        }
        try {
            // If the connection was closed meanwhile, the request would count as sent although it never was.
            return stream == open
                    && due == null
                    && isRunning()
                    && isNearEnd()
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

    /** Whether the entries that the follower needs are in memory. Older ones may have to be read from the disk. */
    private boolean isNearEnd() {
        return getRaftLog().getNextIndex() - getFollower().getNextIndex() <= SENT_AT_ONCE_MAX;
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
     * for the majority may need the heartbeat earlier.
     */
    private long beatWaitMs() {
        long usualMs = Math.max(
                electionTimeoutMinMs / 2
                        - getFollower().getLastRpcResponseTime().elapsedTimeMs(),
                electionTimeoutMinMs / 4
                        - getFollower().getLastHeartbeatSendTime().elapsedTimeMs());
        return Math.min(usualMs, majority.beatWaitMs(sentNanos));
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
                && committed > announcedIndex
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
        try {
            while (isRunning()) {
                proceed();
                getLeaderState().checkHealth(getFollower());
            }
        } finally {
            majority.remove(questions);
            disconnect();
            releaseLog();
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

    /** Even the last few entries are purged when the newest snapshot contains them. */
    private boolean hasCaughtUp() {
        SnapshotInfo newest = getServer().getStateMachine().getLatestSnapshot();
        return isNearEnd() && (newest == null || getFollower().getNextIndex() > newest.getIndex());
    }

    private void releaseLog() {
        if (partner != null && isLogKept) {
            partner.releaseLogOf(getFollowerId());
            isLogKept = false;
        }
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
            releaseLog();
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
        turn.lock();
        try {
            EntryStream open = stream;
            if (open != null) {
                transport.disconnect(getFollowerId(), open);
            }
            stream = null;
            due = null;
            announcedIndex = RaftLog.INVALID_LOG_INDEX;
        } finally {
            turn.unlock();
        }
    }

    private void send(EntryStream open) throws InterruptedException, IOException {
        turn.lockInterruptibly();
        try {
            SnapshotInfo snapshot = due == null ? neededSnapshot() : null;
            if (snapshot != null) {
                sendSnapshot(snapshot);
            } else if (due == null && shouldSendAppendEntries() && !hasSent(open)) {
                // The log was purged meanwhile: a snapshot will be available soon.
                QUICK_RETRY.sleep();
            }
        } finally {
            turn.unlock();
        }
    }

    private @Nullable SnapshotInfo neededSnapshot() throws IOException {
        SnapshotInfo snapshot = shouldInstallSnapshot();
        return snapshot != null || isNearEnd() ? snapshot : unreadable.substitute();
    }

    /** Sends entries, a heartbeat or the commit index; returns false if the log no longer has the needed entries. */
    private boolean hasSent(EntryStream open) throws IOException {
        boolean isBeatDue = beatWaitMs() <= 0;
        AppendEntriesRequestProto request = newRequest(false);
        if (request == null) {
            return false;
        }
        if (request.getEntriesCount() > 0 || isBeatDue) {
            // Must be set before the answer can arrive.
            due = sending(request);
            open.send(RaftCall.APPEND_ENTRIES, request);
        } else {
            open.send(RaftCall.TELL_COMMIT, request);
            announced(request);
        }
        return true;
    }

    /**
     * The request of Ratis, except for one case: to a follower of which the leader knows nothing yet, Ratis reports the
     * first entry as committed without saying which entry that is, and the follower would commit an entry of another
     * leader.
     */
    private @Nullable AppendEntriesRequestProto newRequest(boolean isHeartbeat) throws RaftLogIOException {
        AppendEntriesRequestProto request = newAppendEntriesRequest(callId.getAndIncrement(), isHeartbeat);
        if (request == null) {
            return null;
        }
        RaftRpcRequestProto head = Admissions.addressed(getServer(), request.getServerRequest());
        long commit = Math.min(request.getLeaderCommit(), proven(request));
        return head.getUnknownFields().asMap().isEmpty() && commit == request.getLeaderCommit()
                ? request
                : request.toBuilder()
                        .setServerRequest(head)
                        .setLeaderCommit(commit)
                        .build();
    }

    private Sent sending(AppendEntriesRequestProto request) {
        resetHeartbeatTrigger();
        getFollower().updateLastRpcSendTime(request.getEntriesCount() == 0);
        long nowNanos = Timestamp.currentTimeNanos();
        sentNanos = nowNanos;
        return new Sent(request, Timestamp.currentTime(), nowNanos);
    }

    private void announced(AppendEntriesRequestProto request) {
        announcedIndex = Math.max(announcedIndex, request.getLeaderCommit());
    }

    /** Waits until the follower has the entries on its disk, and sends heartbeats meanwhile. */
    private void awaitAnswer(EntryStream open, Sent awaited) throws IOException {
        PeerConnection beside = null;
        try {
            Frame answer = open.answer();
            while (answer == null && !Thread.currentThread().isInterrupted()) {
                long left = awaited.hasEntries()
                        ? getHeartbeatWaitTimeMs()
                        : transport.requestTimeoutMs() - awaited.time().elapsedTimeMs();
                if (awaited.time().elapsedTimeMs() > ANSWER_MAX_MS || (!awaited.hasEntries() && left <= 0)) {
                    throw new IOException("no answer within " + awaited.time().elapsedTimeMs() + " ms");
                }
                if (left > 0) {
                    open.await(left);
                } else {
                    beside = beside == null ? transport.connect(getFollowerId()) : beside;
                    beat(beside);
                }
                answer = open.answer();
            }
            if (answer != null) {
                answered(awaited, RaftCall.APPEND_ENTRIES.answer(answer));
                failures = 0;
                due = null;
                if (isLogKept && hasCaughtUp()) {
                    releaseLog();
                }
            }
        } finally {
            if (beside != null) {
                transport.disconnect(getFollowerId(), beside);
            }
        }
    }

    private void beat(PeerConnection beside) throws IOException {
        Sent sent = sending(Objects.requireNonNull(newRequest(true), "a heartbeat can always be made"));
        answered(sent, beside.ask(RaftCall.APPEND_ENTRIES, sent.request(), transport.requestTimeoutMs()));
    }

    private void answered(Sent sent, AppendEntriesReplyProto reply) throws IOException {
        Handshake.requireFrom(getFollowerId(), reply.getServerReply());
        AppendEntriesRequestProto request = sent.request();
        FollowerInfo follower = getFollower();
        follower.updateLastRpcResponseTime();
        follower.updateLastRespondedAppendEntriesSendTime(sent.time());
        int count = request.getEntriesCount();
        switch (reply.getResult()) {
            case SUCCESS -> {
                announced(request);
                // Not through the leader's state, which would compute majorities for requests that Grove never makes.
                follower.updateCommitIndex(reply.getFollowerCommit());
                if (count > 0) {
                    follower.updateNextIndex(reply.getMatchIndex() + 1);
                    matches(reply.getMatchIndex());
                }
            }
            case NOT_LEADER -> throw newerTerm(reply.getTerm());
            case INCONSISTENCY -> {
                long first = count > 0 ? request.getEntries(0).getIndex() : RaftLog.INVALID_LOG_INDEX;
                // A joining member empties its log when it restarts. Ratis would notice that only at the next write.
                boolean isIdleListener =
                        count == 0 && !Candidacy.isVoter(getServer().getRaftConf(), getFollowerId());
                long next = reply.getNextIndex();
                follower.setNextIndex(isIdleListener ? next : getNextIndexForInconsistency(first, next));
                // The answer to entries that the follower has committed since may have been lost.
                matches(reply.getFollowerCommit());
            }
            case UNRECOGNIZED -> LOG.warn("event=unknown_answer peer={}", getFollowerId());
        }
        getLeaderState().onAppendEntriesReply(this, reply);
        if (reply.getTerm() == request.getLeaderTerm()) {
            majority.answered(getServer(), getFollowerId(), reply.getTerm(), sent.nanos());
        }
    }

    private void matches(long index) {
        if (getFollower().updateMatchIndex(index)) {
            getLeaderState().onFollowerSuccessAppendEntries(getFollower());
        }
    }

    /**
     * Must be called without Ratis's server lock, which {@link #onFollowerTerm} takes: a leader that steps down holds
     * it and waits for this thread.
     */
    private IOException newerTerm(long term) {
        getLeaderState().onFollowerTerm(getFollower(), term);
        return new IOException("it is in term " + term);
    }

    /** A follower applies the commit index only up to the last entry that the request proves it has. */
    private static long proven(AppendEntriesRequestProto request) {
        int count = request.getEntriesCount();
        if (count > 0) {
            return request.getEntries(count - 1).getIndex();
        }
        return request.hasPreviousLog() ? request.getPreviousLog().getIndex() : RaftLog.INVALID_LOG_INDEX;
    }

    @Override
    public Iterable<InstallSnapshotRequestProto> newInstallSnapshotRequests(String requestId, SnapshotInfo snapshot) {
        return CollectionUtils.as(
                super.newInstallSnapshotRequests(requestId, snapshot),
                part -> SnapshotList.committed(getServer(), part));
    }

    private void sendSnapshot(SnapshotInfo snapshot) throws IOException {
        long index = snapshot.getTermIndex().getIndex();
        if (partner != null) {
            partner.keepLogFor(getFollowerId(), index);
            isLogKept = true;
        }
        SnapshotTransfer transfer = new SnapshotTransfer(this, transport, majority, snapshot);
        if (transfer.run(this::newerTerm)) {
            failures = 0;
        }
    }
}
