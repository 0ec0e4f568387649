package io.grove.server;

import io.grove.replication.ReplicatedLog;
import io.grove.replication.ReplicationStatus;
import io.grove.server.check.CheckMonitor;
import io.grove.server.check.StartProblem;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.config.SourceCommit;
import io.grove.server.digest.DigestExchange;
import io.grove.server.members.Description;
import io.grove.server.metrics.ServerMeter;
import io.grove.server.metrics.ServerMeters;
import io.grove.server.pipeline.CoreCounts;
import io.grove.server.pipeline.MemberCore;
import io.grove.server.security.CertificateMonitor;
import io.grove.server.time.ClockSkew;
import io.grove.server.token.Tokens;
import io.micrometer.core.instrument.Tags;
import java.util.Locale;
import java.util.Map;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/** The gauges and their sources. A gauge reads its source whenever it is read, by Prometheus or by the console. */
final class MemberGauges {

    private final MemberCore core;

    MemberGauges(MemberCore core) {
        this.core = core;
    }

    /**
     * Registers the gauges about the ensemble and its settings, such as limits with which alert rules compare other
     * metrics.
     */
    static void registerEnsemble(ServerMeters meters, GroveConfig config, MembershipParts membership, ClockSkew skew) {
        Supplier<Description> members = membership.administration()::describe;
        long silenceMsMax = CoreSettings.silenceMsMax(config);
        meters.gauge(
                ServerMeter.VOTERS, () -> members.get().membership().voters().size());
        meters.gauge(ServerMeter.VOTERS_SPARE, () -> {
            var spare = members.get().spareVoters(silenceMsMax);
            return spare.isPresent() ? spare.getAsInt() : Double.NaN;
        });
        meters.gauge(ServerMeter.REPLICAS_MISMATCHED, membership::mismatches);
        meters.gauge(ServerMeter.CLOCK_SKEW, () -> skew.aheadMs() / 1_000.0);
        meters.gauge(ServerMeter.SESSIONS_LIMIT, () -> config.get(Settings.SESSIONS_MAX));
        Tags versions = Tags.of(
                "version",
                ServerVersion.read(),
                "commit",
                SourceCommit.NAME,
                "java",
                Runtime.version().toString());
        meters.gauge(ServerMeter.BUILD, versions, () -> 1);
    }

    static void registerChecks(ServerMeters meters, CheckMonitor checks) {
        meters.gauge(ServerMeter.LINKS_BROKEN, checks::brokenLinks);
        for (StartProblem.Cause cause : StartProblem.Cause.values()) {
            Tags tags = Tags.of("cause", cause.label());
            meters.gauge(ServerMeter.RESTART_PROBLEMS, tags, () -> checks.startProblems(cause));
        }
    }

    /** Registers a gauge for the age of each token issuer's keys. Call it after startup has read the issuers file. */
    static void registerIssuers(ServerMeters meters, Tokens tokens) {
        Map<String, DoubleSupplier> ages = tokens.keyAges();
        if (ages.isEmpty()) {
            meters.gauge(ServerMeter.ISSUER_KEYS_AGE, Tags.of("issuer", ""), () -> Double.NaN);
        }
        ages.forEach(
                (name, age) -> meters.gauge(ServerMeter.ISSUER_KEYS_AGE, Tags.of("issuer", name), age::getAsDouble));
    }

    void register(ServerMeters meters, Replication replication, CertificateMonitor certificates) {
        ReplicatedLog log = replication.log();
        Readiness readiness = replication.readiness();
        DigestExchange digests = replication.digests();
        meters.counter(ServerMeter.MISMATCHES, replication.log().recognition()::mismatches);
        meters.counter(ServerMeter.WRONG_PASSWORDS, core.passwords()::wrongCount);
        count(meters, ServerMeter.REQUESTS_IN_FLIGHT, CoreCounts::requestsInFlight);
        count(meters, ServerMeter.BYTES_IN_FLIGHT, CoreCounts::bytesInFlight);
        count(meters, ServerMeter.WRITES_PENDING, CoreCounts::pendingWrites);
        count(meters, ServerMeter.READ_COST_WAITING, CoreCounts::readCostWaiting);
        count(meters, ServerMeter.BATCHER_QUEUE, CoreCounts::batcherQueue);
        count(meters, ServerMeter.BATCHES_IN_FLIGHT, CoreCounts::batchesInFlight);
        count(meters, ServerMeter.OUTBOX_BYTES, CoreCounts::outboxBytes);
        count(meters, ServerMeter.SESSION_STREAMS, CoreCounts::connections);
        count(meters, ServerMeter.WATCHES, CoreCounts::watches);
        count(meters, ServerMeter.WATCHES_BYTES, CoreCounts::watchesBytes);
        count(meters, ServerMeter.HISTORY_CHANGES, CoreCounts::historyChanges);
        count(meters, ServerMeter.HISTORY_BYTES, CoreCounts::historyBytes);
        count(meters, ServerMeter.HISTORY_STATES, CoreCounts::historyStates);
        count(meters, ServerMeter.HISTORY_STATES_BYTES, CoreCounts::historyStatesBytes);
        count(meters, ServerMeter.PINNED_STATES, CoreCounts::pinnedStates);
        meters.gauge(ServerMeter.WATCH_STREAMS, core.pipeline().streams()::watchStreamCount);
        meters.gauge(ServerMeter.SESSIONS, () -> core.state().sessions().clientCount());
        meters.gauge(ServerMeter.EXPIRY_DELAYED, () -> core.isExpiryDelayed() ? 1 : 0);
        meters.gauge(ServerMeter.ZNODES, () -> core.state().tree().znodeCount());
        meters.gauge(ServerMeter.STATE_BYTES, () -> core.state().footprint().bytes());
        meters.gauge(ServerMeter.STATE_LIMIT, () -> core.stateLimit().bytesMax());
        meters.gauge(ServerMeter.SOFT_QUOTAS_EXCEEDED, core::softQuotasExceeded);
        meters.counter(ServerMeter.CLOCK_JUMPS, core::clockJumps);
        meters.gauge(ServerMeter.LOG_CLOCK_AHEAD, () -> core.logClockAheadMs() / 1_000.0);
        meters.gauge(ServerMeter.ZXID, () -> core.state().zxid());
        meters.gauge(ServerMeter.IN_CONTACT, () -> core.isInContact() ? 1 : 0);
        meters.gauge(ServerMeter.CERTIFICATE_REMAINING, certificates::remainingSeconds);
        meters.gauge(ServerMeter.READY, () -> readiness.check().isGood() ? 1 : 0);
        for (ReplicationStatus.Role role : ReplicationStatus.Role.values()) {
            Tags tags = Tags.of("role", role.name().toLowerCase(Locale.ROOT));
            meters.gauge(ServerMeter.ROLE, tags, () -> log.status().role() == role ? 1 : 0);
        }
        meters.gauge(ServerMeter.DIGEST_AGREED_ZXID, digests.divergence()::agreedZxid);
        meters.gauge(ServerMeter.MEMBERS_DIFFERING, digests.divergence()::differingCount);
        meters.gauge(ServerMeter.FEATURE_LEVEL, () -> core.state().featureLevel());
        meters.gauge(ServerMeter.LEADER_SILENCE, () -> silenceSeconds(log.status()));
        meters.gauge(ServerMeter.APPLY_LAG, () -> lag(log.status()));
        registerCapacities(meters);
    }

    private void registerCapacities(ServerMeters meters) {
        core.pipeline().reserves().byResource().forEach((resource, reserve) -> {
            Tags tags = Tags.of("resource", resource);
            meters.gauge(ServerMeter.CAPACITY_USED, tags, reserve::used);
            meters.gauge(ServerMeter.CAPACITY_ADMISSION_LIMIT, tags, reserve::admissionLimit);
            meters.gauge(ServerMeter.CAPACITY_ENSEMBLE_SHARE, tags, reserve::ensembleShare);
        });
    }

    private void count(ServerMeters meters, ServerMeter meter, ToDoubleFunction<CoreCounts> count) {
        meters.gauge(meter, () -> count.applyAsDouble(core.counts()));
    }

    private static double silenceSeconds(ReplicationStatus status) {
        long silenceMs = status.silentMs();
        return silenceMs < 0 ? -1 : silenceMs / 1_000.0;
    }

    private static long lag(ReplicationStatus status) {
        return Math.max(0, status.committedIndex() - status.appliedIndex());
    }
}
