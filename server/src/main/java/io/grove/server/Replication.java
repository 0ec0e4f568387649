package io.grove.server;

import io.grove.ratis.RatisNode;
import io.grove.ratis.directory.StartRejectedException;
import io.grove.replication.EnsembleId;
import io.grove.replication.MemberId;
import io.grove.server.audit.AuditLog;
import io.grove.server.backup.ScheduledBackups;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.digest.DigestExchange;
import io.grove.server.digest.DigestMarks;
import io.grove.server.digest.Divergence;
import io.grove.server.digest.MemberFacts;
import io.grove.server.members.ConfigText;
import io.grove.server.peer.DigestGrpcService;
import io.grove.server.peer.PeerDigests;
import io.grove.server.pipeline.MemberCore;
import io.grove.server.pipeline.checks.CorePorts;
import io.grove.server.time.ClockSkew;
import io.grove.server.time.Scheduler;
import io.grove.server.time.Ticker;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The part of a member that keeps a replica: the log, the core that applies it, digests and backups. */
final class Replication implements AutoCloseable {
    private final Scheduler scheduler;
    private final MemberCore core;
    private final RatisNode log;
    private final MembershipParts membership;
    private final PeerDigests peerDigests;
    private final DigestExchange digests;
    private final DigestGrpcService digestService;
    private final Readiness readiness;
    private final ScheduledBackups backups;

    Replication(
            GroveConfig config,
            CorePorts ports,
            Peers peers,
            Observation observation,
            ClockSkew skew,
            Consumer<MemberEnd> failStop,
            int knownFeatureLevel) {
        MemberId self = config.ensemble().self();
        Ticker ticker = ports.ticker();
        scheduler = ports.scheduler();
        Consumer<String> failed = reason -> {
            observation.failed(reason);
            // A removal is not a failure, although Ratis also shuts down when other members report that this one was
            // removed.
            if (!membership().removal().isRemoved()) {
                failStop.accept(MemberEnd.failed(reason));
            }
        };
        core = new MemberCore(self, () -> ConfigText.of(log().membership()), config, ports);
        log = new RatisNode(
                CoreSettings.ratis(config, peers.tls(), ticker::wallMillis),
                core.pacedAppliedListener(),
                core.leadershipListener(),
                observation.registry(),
                failed,
                knownFeatureLevel);
        DigestMarks marks = new DigestMarks();
        core.observe(marks);
        peerDigests = new PeerDigests(log, peers.dialer(), ticker);
        digests = new DigestExchange(
                self,
                marks,
                peerDigests,
                skew,
                () -> Divergence.ensemble(log, log),
                knownFeatureLevel,
                log::quarantine);
        core.stateLimit().follow(digests.reports()::smallestStateLimit);
        core.pipeline().followRequestLimit(digests.reports()::smallestRequestLimit);
        digestService = new DigestGrpcService(
                () -> log.groupId().toString(),
                marks,
                () -> facts(config),
                digests.reports()::listeners,
                digests::otherLoadChanged,
                ticker);
        membership = new MembershipParts(
                config, log, peers.calls(), ticker, scheduler, failed, () -> failStop.accept(MemberEnd.removed(self)));
        core.beginAt(membership.newcomer()::commonLevel);
        readiness = new Readiness(core, log, digests, membership.newcomer(), log.recognition());
        backups = new ScheduledBackups(
                config,
                ticker,
                new ScheduledBackups.Source(
                        core::state, this::ensemble, () -> readiness.check().isGood(), this::leadsOthers));
        backups.register(observation.meters());
    }

    private MemberFacts facts(GroveConfig config) {
        return new MemberFacts(
                digests.reports().ownFeatureLevel(),
                config.get(Settings.STATE_BYTES_MAX),
                CoreSettings.loggedRequestBytesMax(config),
                config.get(Settings.ZONE),
                readiness.probe().isGood(),
                digests.reports().ownLoads());
    }

    MemberCore core() {
        return core;
    }

    RatisNode log() {
        return log;
    }

    MembershipParts membership() {
        return membership;
    }

    DigestExchange digests() {
        return digests;
    }

    DigestGrpcService digestService() {
        return digestService;
    }

    Readiness readiness() {
        return readiness;
    }

    String backupProblem() {
        return backups.problem();
    }

    CompletableFuture<Void> replaceBackups() {
        return backups.replaceAll();
    }

    Optional<UUID> ensemble() {
        return log.ensemble().map(EnsembleId::value);
    }

    private boolean leadsOthers() {
        return log.leadership().isReadyHere() && log.membership().voters().size() > 1;
    }

    /** Starts the log and the core, and between them the audit trail, whose files may lie in the data directory. */
    void start(AuditLog audit) throws StartRejectedException {
        membership.startLog();
        audit.start(scheduler);
        core.start(log);
        membership.startWatches();
    }

    /** Starts the components that need the peer port. */
    void peerPortOpened() {
        membership.newcomer().portOpened();
        digests.reports().maintain(core.pipeline().reserves().byResource());
        // Starts the first digest exchange with the other members at once, because token validation waits for it.
        scheduler.schedule(digests::tick, 0);
        scheduler.repeat(digests::tick, Divergence.PERIOD_MS);
        backups.start(scheduler);
    }

    /** Reports that the member is not ready, and transfers its leadership. */
    void handOver() {
        readiness.stopping();
        membership.stopAsking();
        log.handOver();
    }

    @Override
    public void close() {
        peerDigests.close();
        membership.close();
        backups.close();
        log.close();
    }
}
