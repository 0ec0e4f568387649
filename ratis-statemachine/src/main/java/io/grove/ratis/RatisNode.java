package io.grove.ratis;

import io.grove.command.Batch;
import io.grove.history.KeptHistory;
import io.grove.ratis.directory.Introduction;
import io.grove.ratis.directory.MemberDirectory;
import io.grove.ratis.directory.Quarantine;
import io.grove.ratis.directory.RatisSettings;
import io.grove.ratis.directory.StartRejectedException;
import io.grove.ratis.directory.StorageCheck;
import io.grove.ratis.directory.StorageGuard;
import io.grove.ratis.transport.SocketRpcType;
import io.grove.replication.AppliedListener;
import io.grove.replication.Identity;
import io.grove.replication.Leadership;
import io.grove.replication.LeadershipListener;
import io.grove.replication.LogEnd;
import io.grove.replication.MemberId;
import io.grove.replication.MemberStreams;
import io.grove.replication.Membership;
import io.grove.replication.MembershipLog;
import io.grove.replication.Progress;
import io.grove.replication.Recognition;
import io.grove.replication.ReplicatedLog;
import io.grove.replication.ReplicationStatus;
import io.grove.replication.Succession;
import io.grove.replication.TermAck;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One member's part in consensus, based on Apache Ratis. It is the {@link ReplicatedLog} of this member, and its
 * {@link MembershipLog}, from {@link #start} to {@link #close}. The thread that owns the member calls both once; any
 * thread may call the other methods, even before the start, when nothing is ready. The applied listener receives the
 * state of the newest snapshot before {@code start} returns; the rest of the log follows when a leader reports that it
 * is committed.
 *
 * <p>This class starts and stops the {@link RunningLog} on the {@link MemberDirectory}, which is responsible for the
 * data.
 */
public final class RatisNode implements ReplicatedLog, MembershipLog, Succession {
    private static final Logger LOG = LoggerFactory.getLogger(RatisNode.class);

    private final RatisSettings settings;
    private final FailStop failStop;
    private final MemberDirectory directory;
    private final LeadershipMonitor leadership;
    private final RunningLog.Collaborators collaborators;
    private final RatisStreams streams = new RatisStreams();
    private final Recognition recognition = new Recognition(this, Timestamp::currentTimeNanos);
    private volatile LocalLog log = LocalLog.STOPPED;

    /**
     * Prepares a member; nothing runs before {@link #start}.
     *
     * @param applied receives the effects of the log, on the apply thread; it must not propose from there
     * @param leadershipListener receives changes of leadership, in order, on its own thread
     * @param meters gets this member's {@code grove.raft.*} meters, until the member is closed
     * @param failStop called at most once, on its own thread, with a human-readable line, when this member cannot
     *     continue: the process has to exit
     * @param knownFeatureLevel the highest feature level that this member supports
     */
    public RatisNode(
            RatisSettings settings,
            AppliedListener applied,
            LeadershipListener leadershipListener,
            MeterRegistry meters,
            Consumer<String> failStop,
            int knownFeatureLevel) {
        this(settings, applied, leadershipListener, meters, failStop, knownFeatureLevel, new SocketRpcType());
    }

    /** Uses another transport, whose class must have a public no-argument constructor. */
    RatisNode(
            RatisSettings settings,
            AppliedListener applied,
            LeadershipListener leadershipListener,
            MeterRegistry meters,
            Consumer<String> failStop,
            int knownFeatureLevel,
            RpcType transport) {
        this.settings = settings;
        this.directory = new MemberDirectory(settings, knownFeatureLevel);
        this.failStop = new FailStop(failStop);
        this.leadership =
                new LeadershipMonitor(RaftPeerId.valueOf(settings.self().value()), leadershipListener);
        this.collaborators = new RunningLog.Collaborators(
                applied,
                this.failStop,
                leadership,
                meters,
                directory::admit,
                knownFeatureLevel,
                transport,
                recognition);
    }

    /**
     * Locks and checks the data directory; nothing runs yet.
     *
     * @return whether the directory has data, so that {@link #start} continues with it. Otherwise the other members
     *     have to be asked whether this one may {@link #begin} an ensemble, or has to {@link #join} one
     * @throws StartRejectedException when the member cannot start with this configuration and data
     */
    public boolean enter() throws StartRejectedException {
        StartFailure.requireTestedRatis();
        StorageGuard entered = directory.enter();
        try {
            StartSpace.require(settings.storage(), entered.historyFiles());
        } catch (StartRejectedException e) {
            directory.release();
            throw e;
        }
        return directory.isAdmitted();
    }

    /**
     * Starts the member, and returns before there is a leader. With an empty directory it bootstraps an ensemble
     * without asking the other members.
     *
     * @throws StartRejectedException when the member cannot start with this configuration and data; nothing is left
     *     running
     */
    public void start() throws StartRejectedException {
        run(enter() ? entered -> {} : StorageGuard::bootstrap);
    }

    /**
     * Starts a member whose directory has data, unless the directory is an old copy: then the member has lost what it
     * acknowledged, and has to {@link #join} again.
     *
     * @param acknowledged supplies the last log entry that this member is known to have had, -1 when unknown; called
     *     after the log was read
     * @return whether the member runs
     * @throws StartRejectedException as for {@link #start()}
     */
    public boolean start(LongSupplier acknowledged) throws StartRejectedException {
        run(entered -> {}, acknowledged);
        return !log.equals(LocalLog.STOPPED);
    }

    /**
     * Bootstraps an ensemble together with other members whose directories are also empty.
     * @param directories the numbers that identify their directories, see {@link #directories}
     * @throws StartRejectedException as for {@link #start}
     */
    public void begin(Map<MemberId, Long> directories) throws StartRejectedException {
        run(entered -> entered.begin(directories));
    }

    /**
     * Joins an ensemble. The member has no vote until it is added.
     *
     * @throws StartRejectedException as for {@link #start}
     */
    public void join(Introduction introduction) throws StartRejectedException {
        run(entered -> entered.join(introduction));
    }

    /** The data directory. */
    public MemberDirectory directory() {
        return directory;
    }

    /** Checks the peer's identity on each connection to or from a member. */
    public Recognition recognition() {
        return recognition;
    }

    /** The last step before Ratis reads the directory. */
    private interface Preparation {
        void prepare(StorageGuard entered) throws IOException, StartRejectedException;
    }

    private void run(Preparation preparation) throws StartRejectedException {
        run(preparation, () -> -1);
    }

    private void run(Preparation preparation, LongSupplier acknowledged) throws StartRejectedException {
        StorageGuard entered = directory.enter();
        LocalLog made = LocalLog.STOPPED;
        try {
            Quarantine.check(settings.storage().directory());
            StartFailure.requireFreePort(settings);
            preparation.prepare(entered);
            IntSummaryStatistics entryBytes = new IntSummaryStatistics();
            long last = StorageCheck.run(entered.groupDirectory(), entered.memory(), entryBytes);
            if (entered.outdated(last, acknowledged.getAsLong())) {
                return;
            }
            RunningLog running = new RunningLog(settings.withCapacityFor(entryBytes.getMax()), entered, collaborators);
            made = running;
            running.start(streams);
            entered.standing().started();
        } catch (StartRejectedException e) {
            end(made);
            throw e;
        } catch (IOException | RuntimeException e) {
            end(made);
            throw StartFailure.rejection(settings.storage().directory(), e);
        }
        log = made;
    }

    private void end(LocalLog ending) {
        failStop.disarm();
        log = LocalLog.STOPPED;
        ending.close();
        leadership.close();
        directory.release();
    }

    /**
     * Stops this member, because its state differs from the other members' state, and prevents it from starting with
     * this state again. The {@code failStop} hook is called, as for every failure.
     */
    public void quarantine(String reason) {
        try {
            directory.quarantine(reason);
        } catch (IOException e) {
            LOG.error("event=divergence_not_recorded", e);
        }
        failStop.stop(reason, null);
    }

    @Override
    public void expectWrite() {
        log.expectWrite();
    }

    @Override
    public CompletableFuture<Void> propose(Batch batch) {
        return log.propose(batch);
    }

    /** The history that this member keeps. */
    public KeptHistory history() {
        return log.history();
    }

    /** The streams to and from other members. They can be opened while this member runs. */
    public MemberStreams streams() {
        return streams;
    }

    @Override
    public Leadership leadership() {
        return leadership.current();
    }

    @Override
    public void confirmLeadership(long term, @Nullable TermAck witness, long spacingMs, Runnable confirmed) {
        log.confirmLeadership(term, witness, spacingMs, confirmed);
    }

    @Override
    public void findReadPoint(long term, @Nullable TermAck witness, LongConsumer found) {
        log.findReadPoint(term, witness, found);
    }

    @Override
    public @Nullable TermAck witness() {
        return log.witness();
    }

    @Override
    public ReplicationStatus status() {
        return log.status();
    }

    @Override
    public boolean isRestored() {
        return isAdmitted() && log.isRestored();
    }

    @Override
    public long diskBlockedMs() {
        return log.diskBlockedMs();
    }

    @Override
    public int batchBytesMax() {
        return settings.storage().log().batchBytesMax();
    }

    @Override
    public Set<MemberId> voters() {
        return log.voters();
    }

    @Override
    public LogEnd logEnd() {
        return log.logEnd();
    }

    @Override
    public boolean isGone(MemberId member) {
        return log.isGone(member);
    }

    @Override
    public void prepareElection() {
        log.prepareElection();
    }

    @Override
    public boolean standAgainst(MemberId leader) {
        return log.standAgainst(leader);
    }

    /**
     * Takes a snapshot now, in the background, or joins the one in progress.
     *
     * @return completes with the last log index of the newest snapshot, on a thread that must not block
     */
    public CompletableFuture<Long> takeSnapshot() {
        return log.takeSnapshot();
    }

    /** Transfers leadership, if this member leads and another can take over, and stops. The data stays. */
    @Override
    public void close() {
        failStop.disarm();
        handOver();
        closeAbruptly();
    }

    /** Stops as a crash would: the other members notice by their timeouts. */
    void closeAbruptly() {
        end(log);
    }

    @Override
    public UUID groupId() {
        return directory.groupId();
    }

    @Override
    public Identity identity() {
        return directory.identity(log.admission());
    }

    @Override
    public Membership membership() {
        return log.membership();
    }

    @Override
    public boolean isAdmitted() {
        return directory.isAdmitted();
    }

    @Override
    public boolean hasLostVote() {
        return directory.hadVote();
    }

    @Override
    public Map<MemberId, Long> admissions() {
        return log.admissions();
    }

    @Override
    public Map<MemberId, Long> directories() {
        return directory.directories();
    }

    @Override
    public Map<MemberId, Long> committed() {
        return log.committed();
    }

    @Override
    public boolean isReplaced(long admission) {
        return directory.isReplaced(admission);
    }

    @Override
    public List<Progress> progress() {
        return log.progress();
    }

    @Override
    public CompletableFuture<Void> change(Membership from, Membership to) {
        return log.change(from, to);
    }

    @Override
    public Optional<MemberId> chooseSuccessor() {
        return log.chooseSuccessor();
    }

    @Override
    public CompletableFuture<Void> transferLeadership(MemberId heir, long timeoutMs) {
        return log.transferLeadership(heir, timeoutMs);
    }

    @Override
    public CompletableFuture<Void> stepDown() {
        return log.stepDown();
    }

    @Override
    public void markRemoved() {
        directory.markRemoved();
    }

    /**
     * Begins the shutdown: transfers leadership, if this member leads and another can take over, and waits for that
     * within a time limit. From now on, no stopping leader chooses this member as its successor.
     */
    public void handOver() {
        log.handOver();
    }

    @Override
    public int featureLevel() {
        return log.featureLevel();
    }

    @Override
    public int knownFeatureLevel() {
        return directory.knownFeatureLevel();
    }
}
