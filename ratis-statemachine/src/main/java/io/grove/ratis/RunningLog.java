package io.grove.ratis;

import io.grove.command.Batch;
import io.grove.history.KeptHistory;
import io.grove.ratis.directory.RaftPeers;
import io.grove.ratis.directory.RatisSettings;
import io.grove.ratis.directory.StorageGuard;
import io.grove.ratis.transport.SilenceRule;
import io.grove.ratis.transport.TransportSettings;
import io.grove.replication.AppliedListener;
import io.grove.replication.LogEnd;
import io.grove.replication.MemberId;
import io.grove.replication.Membership;
import io.grove.replication.Progress;
import io.grove.replication.Recognition;
import io.grove.replication.ReplicationStatus;
import io.grove.replication.ReplicationStatus.Role;
import io.grove.replication.TermAck;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/**
 * A member's running Raft log: the Ratis server and its helpers, from {@link #start} to {@link #close}. The data
 * directory must have passed the startup checks.
 */
final class RunningLog implements LocalLog {
    private final RatisSettings.Timing timing;
    private final LongSupplier clock;
    private final LeadershipMonitor leadership;
    private final MeterRegistry meters;
    private final RatisSnapshots snapshots;
    private final RatisServer server;
    private final RaftServer.Division division;
    private final LeaderContact contact;
    private final RatisLog log;
    private final RatisConfirmations confirmations;
    private final RatisMembership membership;
    private final RatisSuccession succession;
    private final Handover handover;
    private final MemberDisk memory;
    private final SilenceRule silence;
    private final WriteStall writes;
    private final StepDownMonitor stepDown;
    private final RaftMaintenance maintenance;
    private final HistoryKeeper history;
    private @Nullable RatisGauges gauges;

    /** The collaborators of a server, apart from its settings. */
    record Collaborators(
            AppliedListener applied,
            FailStop failStop,
            LeadershipMonitor leadership,
            MeterRegistry meters,
            ObjLongConsumer<Membership> membershipSeen,
            int knownFeatureLevel,
            RpcType transport,
            Recognition recognition) {}

    /** Builds everything; nothing runs and nothing is written before {@link #start}. */
    RunningLog(RatisSettings settings, StorageGuard guard, Collaborators collaborators) throws IOException {
        timing = settings.timing();
        clock = settings.storage().history().clock();
        leadership = collaborators.leadership();
        meters = collaborators.meters();
        int level = collaborators.knownFeatureLevel();
        snapshots = new RatisSnapshots(settings, guard.historyFiles(), level, guard.toRestore());
        AppendsReceived appends = new AppendsReceived();
        TransportSettings transport = RatisProperties.transport(
                settings, appends::received, guard.standing()::admission, collaborators.recognition());
        RatisStateMachine machine = new RatisStateMachine(
                snapshots, collaborators.applied(), collaborators.failStop(), this::checkLeadership, level);
        server = new RatisServer(settings, guard, collaborators.transport(), transport, machine, meters);
        division = server.division();
        contact = new LeaderContact(division, appends);
        ProposalGate gate = new ProposalGate((RaftClientAsynchronousProtocol) division);
        log = new RatisLog(
                division,
                gate,
                division.getMemberId().getGroupId(),
                settings.storage().log().batchBytesMax());
        confirmations = new RatisConfirmations(
                division, transport.majority(), transport.syncedLog(), machine.waits(), guard.standing()::admission);
        membership = new RatisMembership(division.getRaftServer(), division, settings.members(), transport.followers());
        succession =
                new RatisSuccession(division.getRaftServer(), division, membership, settings.route(), this::isDiskSlow);
        LeadershipTransfer.Leader leader = new LeadershipTransfer.Leader(
                division, transport.followers(), gate, timing.electionTimeoutMaxMs(), this::isDiskSlow);
        handover = new Handover(leader, membership, succession, transport.abstention(), timing);
        memory = new MemberDisk(division, membership, handover, snapshots, timing, guard.memory());
        history = new HistoryKeeper(memory, machine, settings.storage().history());
        silence = transport.silence();
        writes = new WriteStall(() -> machine.state().zxid());
        stepDown = new StepDownMonitor(division, transport.followers(), membership, handover, writes, timing);
        maintenance =
                new RaftMaintenance(settings, guard.standing(), memory, contact, stepDown, silence, collaborators);
    }

    /** Starts Ratis, which reads the directory; the streams use Ratis's transport from now on. */
    void start(RatisStreams streams) throws IOException {
        streams.use(division.getRaftServer().getServerRpc());
        server.start();
        maintenance.connect();
        snapshots.connect(server::askForSnapshot);
        leadership.connect(division.getInfo());
        gauges = new RatisGauges(meters, division, snapshots, log, maintenance.disk());
        gauges.showStalls(silence, stepDown);
        gauges.showTransfers(handover);
        gauges.showHistory(history, clock);
        maintenance.start();
        history.start();
    }

    private boolean isDiskSlow() {
        return maintenance.disk().isSlow();
    }

    private void checkLeadership() {
        leadership.check();
        if (!division.getInfo().isLeader()) {
            log.rejectPending();
        }
    }

    @Override
    public ReplicationStatus status() {
        DivisionInfo info = division.getInfo();
        return new ReplicationStatus(
                role(info),
                info.getCurrentTerm(),
                division.getRaftLog().getLastCommittedIndex(),
                info.getLastAppliedIndex(),
                contact.silentMs(),
                contact.staleMs());
    }

    @Override
    public long diskBlockedMs() {
        return maintenance.disk().blockedMs();
    }

    private Role role(DivisionInfo info) {
        if (info.getLifeCycleState() != LifeCycle.State.RUNNING
                || division.getStateMachine().getLifeCycleState() != LifeCycle.State.RUNNING) {
            return Role.STARTING;
        }
        return switch (info.getCurrentRole()) {
            case LEADER -> Role.LEADER;
            case FOLLOWER -> Role.FOLLOWER;
            case CANDIDATE -> Role.CANDIDATE;
            case LISTENER -> Role.LISTENER;
            default -> Role.STARTING;
        };
    }

    @Override
    public void expectWrite() {
        writes.given();
    }

    @Override
    public CompletableFuture<Void> propose(Batch batch) {
        return log.propose(batch);
    }

    @Override
    public void confirmLeadership(long term, @Nullable TermAck witness, long spacingMs, Runnable confirmed) {
        confirmations.confirmLeadership(term, witness, spacingMs, confirmed);
    }

    @Override
    public void findReadPoint(long term, @Nullable TermAck witness, LongConsumer found) {
        confirmations.findReadPoint(term, witness, found);
    }

    @Override
    public @Nullable TermAck witness() {
        return confirmations.witness();
    }

    @Override
    public int featureLevel() {
        return ((RatisStateMachine) division.getStateMachine()).state().featureLevel();
    }

    @Override
    public boolean isRestored() {
        return division.getInfo().getLastAppliedIndex() >= memory.before().committedIndex();
    }

    @Override
    public Set<MemberId> voters() {
        return succession.voters();
    }

    @Override
    public LogEnd logEnd() {
        return succession.logEnd();
    }

    @Override
    public boolean isGone(MemberId member) {
        return succession.isGone(member);
    }

    @Override
    public void prepareElection() {
        succession.prepareElection();
    }

    @Override
    public boolean standAgainst(MemberId leader) {
        return succession.standAgainst(leader);
    }

    @Override
    public CompletableFuture<Long> takeSnapshot() {
        return snapshots.request();
    }

    @Override
    public KeptHistory history() {
        return history;
    }

    @Override
    public Membership membership() {
        return membership.current();
    }

    @Override
    public Map<MemberId, Long> admissions() {
        return membership.admissions();
    }

    @Override
    public Map<MemberId, Long> committed() {
        return memory.others();
    }

    @Override
    public List<Progress> progress() {
        return membership.progress();
    }

    @Override
    public CompletableFuture<Void> change(Membership from, Membership to) {
        return membership.change(from, to);
    }

    @Override
    public Optional<MemberId> chooseSuccessor() {
        return handover.chooseSuccessor();
    }

    @Override
    public CompletableFuture<Void> transferLeadership(MemberId heir, long timeoutMs) {
        return handover.to(heir, timeoutMs);
    }

    @Override
    public CompletableFuture<Void> stepDown() {
        return membership.stepDown(timing.requestTimeoutMs());
    }

    @Override
    public long admission() {
        return admissions().getOrDefault(RaftPeers.id(division.getId()), 0L);
    }

    @Override
    public void handOver() {
        handover.beforeStop();
    }

    @Override
    public void close() {
        history.close();
        maintenance.close();
        snapshots.abandon(new IOException("closing"));
        server.close();
        snapshots.close();
        if (gauges != null) {
            gauges.close();
        }
        server.unbindMeters();
    }
}
