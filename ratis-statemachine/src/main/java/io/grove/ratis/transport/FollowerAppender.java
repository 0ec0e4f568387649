package io.grove.ratis.transport;

import io.grove.ratis.transport.AppendWindow.Sent;
import io.grove.ratis.transport.connection.EntryStream;
import io.grove.ratis.transport.connection.Frame;
import io.grove.ratis.transport.connection.RaftCall;
import java.io.IOException;
import java.util.Comparator;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppenderBase;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.util.CollectionUtils;
import org.apache.ratis.util.TimeDuration;
import org.apache.ratis.util.function.CheckedFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one follower up to date, with the requests of an {@link AppendWindow} in flight. The thread that finds
 * something to send, such as the one that has appended an entry here, sends it, because a sequential write would
 * otherwise wait until another thread is awake. The follower's own thread, which Ratis provides, reads the replies, and
 * does everything that may take longer.
 *
 * <p>The follower receives the commit index immediately. Plain Ratis lets an idle follower wait for the next heartbeat,
 * or fsyncs a second log entry for each commit; a follower's client gets its response when that follower applies the
 * write, so it would wait as long.
 */
final class FollowerAppender extends LogAppenderBase {
    private static final Logger LOG = LoggerFactory.getLogger(FollowerAppender.class);

    /**
     * After this many failed connections, retries become slower. So a returning member is found quickly and an absent
     * member costs little.
     */
    private static final int QUICK_RETRIES = 20;

    private static final TimeDuration QUICK_RETRY = TimeDuration.valueOf(10, TimeUnit.MILLISECONDS);
    private static final TimeDuration RETRY = TimeDuration.valueOf(100, TimeUnit.MILLISECONDS);

    private final SocketTransport transport;
    private final Majority majority;
    private final RoundBeats roundBeats;
    private final FollowerHeartbeats heartbeats;
    private final AppendMessages messages;
    private final SyncedLog syncedLog;
    private final SyncNotices notices;
    private final CatchUp catchUp;
    private final Followers followers;
    private final FollowerProgress progress;
    private final AppendWindow window = new AppendWindow();

    /** Held while sending. Only this appender's own thread waits for it; other threads give up if it is taken. */
    private final ReentrantLock sendLock = new ReentrantLock();

    private volatile @Nullable EntryStream stream;

    FollowerAppender(RaftServer.Division server, LeaderState state, FollowerInfo follower, TransportSettings settings) {
        super(server, state, follower);
        majority = settings.majority();
        transport = (SocketTransport) getServerRpc();
        roundBeats = new RoundBeats(majority.rounds()::isWaiting, this::roundCalled);
        heartbeats = new FollowerHeartbeats(this, transport, majority, roundBeats);
        messages = new AppendMessages(this, this::getNextIndexForInconsistency);
        syncedLog = settings.syncedLog();
        notices = new SyncNotices(this, messages, syncedLog);
        followers = settings.followers();
        progress = new FollowerProgress(follower, settings.silence());
        catchUp = new CatchUp(
                this,
                snapshot -> new SnapshotTransfer(this, transport, messages, heartbeats, progress, snapshot),
                this::nextIndex);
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
     * Called for each entry, reply and commit, often with nothing to send. The caller may hold Ratis's server lock, so
     * this method must not block.
     */
    @Override
    public void notifyLogAppender() {
        EntryStream open = stream;
        if (open != null && isDue() && !trySend(open, this::sendFromMemory)) {
            open.wake();
        }
    }

    /**
     * Called when a read index round needs a heartbeat to this follower. The appender's thread wakes in any case: now,
     * or on the heartbeat's reply.
     */
    private void roundCalled() {
        EntryStream open = stream;
        if (open != null && !(isDue() && trySend(open, this::sendFromMemory))) {
            open.wake();
        }
    }

    private void confirmationRequested(long spacingMs) {
        EntryStream open = stream;
        if (open != null && heartbeats.isSoonerThanUsual(spacingMs)) {
            open.wake();
        }
    }

    /**
     * Tells the follower that the leader has synced more of its log. Runs on the thread that writes the log, so it must
     * not read the log.
     */
    private void synced() {
        EntryStream open = stream;
        if (open != null && notices.isDue(lastSentIndex()) && !trySend(open, this::sendNotice)) {
            open.wake();
        }
    }

    private boolean sendNotice(EntryStream open) throws IOException {
        notices.sendIfDue(open, lastSentIndex());
        return true;
    }

    private boolean sendFromMemory(EntryStream open) throws IOException {
        return isRunning()
                && shouldInstallSnapshot() == null
                && (!catchUp.isNearEnd() || sendEntries(open))
                && sendOthers(open)
                && !hasEntriesToSend();
    }

    private boolean trySend(EntryStream open, CheckedFunction<EntryStream, Boolean, IOException> sending) {
        if (!sendLock.tryLock()) {
            return false;
        }
        try {
            // If the connection was closed meanwhile, the request would count as sent although it never was.
            return stream == open && sending.apply(open);
        } catch (IOException | RuntimeException e) {
            // This appender's own thread sees the same error, and handles it.
            transport.disconnect(getFollowerId(), open);
            return false;
        } finally {
            sendLock.unlock();
        }
    }

    private boolean isDue() {
        return hasEntriesToSend() || isCommitDue() || notices.isDue(lastSentIndex()) || heartbeatWaitMs() <= 0;
    }

    /** The first entry that was not sent yet. */
    private long nextIndex() {
        long afterWindow = window.nextIndex();
        return afterWindow == RaftLog.INVALID_LOG_INDEX ? getFollower().getNextIndex() : afterWindow;
    }

    private boolean hasEntriesToSend() {
        return window.hasCapacityForEntries() && nextIndex() < getRaftLog().getNextIndex();
    }

    /**
     * The last entry that was sent. Commit and sync notices never go beyond it, so that they do not pile up for a
     * follower that reads nothing.
     */
    private long lastSentIndex() {
        return nextIndex() - 1;
    }

    private long commitToAnnounce() {
        return Math.min(getRaftLog().getLastCommittedIndex(), lastSentIndex());
    }

    private boolean isCommitDue() {
        long commit = commitToAnnounce();
        return commit > messages.announcedIndex() && !notices.covers(commit);
    }

    private long heartbeatWaitMs() {
        long queuedMs = window.hasCapacityForHeartbeat()
                ? Math.min(heartbeats.confirmationWaitMs(), heartbeats.idleWaitMs())
                : Long.MAX_VALUE;
        return Math.min(heartbeats.keepAliveWaitMs(), queuedMs);
    }

    @Override
    public void run() throws InterruptedException {
        if (isRemoved()) {
            // Ratis drops the appender, and creates a new one only for a member in its member list.
            getLeaderState().restart(this);
            return;
        }
        LongConsumer requests = this::confirmationRequested;
        Runnable synced = this::synced;
        followers.add(getFollowerId(), progress);
        majority.add(requests);
        syncedLog.add(synced);
        majority.rounds().add(getFollowerId(), roundBeats);
        try {
            while (isRunning()) {
                try {
                    proceed();
                    getLeaderState().checkHealth(getFollower());
                } catch (RuntimeException | Error e) {
                    if (isListed() || !isRunning()) {
                        throw e;
                    }
                    recover(e);
                }
            }
        } finally {
            followers.remove(getFollowerId(), progress);
            majority.remove(requests);
            syncedLog.remove(synced);
            majority.rounds().remove(getFollowerId(), roundBeats);
            disconnect();
            catchUp.releaseLog();
        }
    }

    /**
     * Starts over after an unexpected failure. Ratis replaces a failed appender only for a listed member. It would add
     * a member that is still catching up, and send it nothing for the rest of the term (RB-46).
     */
    private void recover(Throwable failure) throws InterruptedException {
        disconnect();
        catchUp.releaseLog();
        if (progress.failed() == 1) {
            LOG.error("event=appender_failed peer={}", getFollowerId(), failure);
        }
        RETRY.sleep();
    }

    /**
     * Whether the follower has been removed. A leader that is elected during a removal keeps the removed member as a
     * follower (RB-35). That member could get the only log that can win, with a list in which it cannot be a candidate;
     * and its id could not be added again in this term.
     */
    private boolean isRemoved() {
        return !getLeaderState().isFollowerBootstrapping(getFollower()) && !isListed();
    }

    private boolean isListed() {
        return getServer().getRaftConf().getPeer(getFollowerId(), RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER) != null;
    }

    private void proceed() throws InterruptedException {
        try {
            EntryStream open = connected();
            SnapshotInfo snapshot = isDue() ? send(open) : null;
            if (snapshot == null) {
                receive(open);
            } else {
                // The connection is closed first, because late replies to heartbeats would describe the follower's log
                // before the snapshot.
                disconnect();
                catchUp.send(snapshot);
            }
        } catch (IOException e) {
            retryLater(e);
        }
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    private void receive(EntryStream open) throws IOException {
        if (isDue()) {
            // More requests are due, so the await below must only read the available replies, without blocking.
            open.wake();
        }
        open.await(heartbeatWaitMs());
        progress.polled();
        for (Frame reply = open.response(); reply != null; reply = open.response()) {
            onReply(RaftCall.APPEND_ENTRIES.response(reply));
        }
    }

    private void retryLater(IOException failure) throws InterruptedException {
        disconnect();
        int failures = progress.failed();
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
            open = transport.stream(getFollowerId(), messages.bareHeartbeat(), progress::received);
            progress.connected();
            sendLock.lock();
            try {
                stream = open;
                notices.start();
            } finally {
                sendLock.unlock();
            }
        }
        return open;
    }

    /**
     * Closes the connection and abandons the requests in flight. Waits first for any sending thread, because its
     * request will get no reply either.
     */
    private void disconnect() {
        sendLock.lock();
        try {
            EntryStream open = stream;
            if (open != null) {
                transport.disconnect(getFollowerId(), open);
            }
            stream = null;
            window.clear();
            roundBeats.lost();
            messages.forgetAnnounced();
        } finally {
            sendLock.unlock();
        }
    }

    /** Sends the requests that are due, or returns the snapshot that the follower needs instead. */
    private @Nullable SnapshotInfo send(EntryStream open) throws InterruptedException, IOException {
        sendLock.lockInterruptibly();
        try {
            SnapshotInfo snapshot = window.hasEntries() ? null : shouldInstallSnapshot();
            try {
                if (snapshot == null && !(sendEntries(open) && sendOthers(open))) {
                    // The log was purged meanwhile: a snapshot will be available soon.
                    QUICK_RETRY.sleep();
                }
            } catch (RaftLogIOException unreadable) {
                window.drain();
                snapshot = window.hasEntries() ? null : catchUp.substituteFor(unreadable);
            }
            return snapshot;
        } finally {
            sendLock.unlock();
        }
    }

    /** Sends one request if it is due; returns false if the log no longer has the needed entries. */
    private boolean sendEntries(EntryStream open) throws IOException {
        if (hasEntriesToSend()) {
            AppendEntriesRequestProto request = messages.entries(nextIndex());
            if (request == null) {
                window.drain();
                return window.hasEntries();
            }
            request(open, request);
        }
        return true;
    }

    /** Sends the heartbeats, and the notices of the commit index and the synced index, that are due. */
    private boolean sendOthers(EntryStream open) throws IOException {
        boolean isBusy = window.hasEntries() || !window.hasCapacityForHeartbeat();
        if (isBusy && heartbeats.keepAliveWaitMs() <= 0) {
            heartbeats.sendOnSecondConnection(open, messages.heartbeat(null));
        }
        if (heartbeatWaitMs() <= 0) {
            // A heartbeat behind unacknowledged entries has no commit index: the reply would report it as reached
            // before their fsync.
            Sent sent = request(open, messages.heartbeat(window.hasEntries() ? null : getPrevious(nextIndex())));
            roundBeats.sent(sent.nanos());
        }
        long commit = commitToAnnounce();
        if (isCommitDue()) {
            // The commit index is recorded as announced before it is sent, because a reply may show that the follower
            // has ignored it.
            messages.announced(commit);
            open.send(RaftCall.TELL_COMMIT, messages.heartbeat(getPrevious(nextIndex())));
        }
        return sendNotice(open);
    }

    private Sent request(EntryStream open, AppendEntriesRequestProto request) throws IOException {
        Sent sent = heartbeats.sending(request);
        // Added before sending, because the reply may arrive immediately.
        window.add(sent);
        messages.announced(request.getLeaderCommit());
        open.send(RaftCall.APPEND_ENTRIES, request);
        return sent;
    }

    private void onReply(AppendEntriesReplyProto reply) throws IOException {
        Sent sent = window.find(reply.getServerReply().getCallId());
        if (sent != null) {
            heartbeats.onReply(sent, reply);
            messages.onReply(sent, reply);
            window.remove(sent, reply.getResult() == AppendResult.SUCCESS);
            if (sent.hasEntries()
                    || getFollower().getMatchIndex() >= getRaftLog().getFlushIndex()) {
                progress.acknowledged();
            }
            catchUp.onReply();
        }
    }

    @Override
    public Iterable<InstallSnapshotRequestProto> newInstallSnapshotRequests(String requestId, SnapshotInfo snapshot) {
        return CollectionUtils.as(
                super.newInstallSnapshotRequests(requestId, snapshot),
                part -> SnapshotList.committed(getServer(), part));
    }
}
