package io.grove.server;

import io.grove.api.internal.health.InitialMembers;
import io.grove.ratis.directory.RatisSettings;
import io.grove.replication.Member;
import io.grove.replication.PeerRoute;
import io.grove.replication.PeerTls;
import io.grove.server.audit.AuditReserve;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.HistorySettings;
import io.grove.server.config.MemberAddress;
import io.grove.server.config.Settings;
import io.grove.server.members.Newcomer;
import io.grove.server.pipeline.checks.RequestRules;
import java.util.List;
import java.util.function.LongSupplier;

/** Converts {@link GroveConfig} into the settings objects of components that do not depend on that class. */
final class CoreSettings {
    private CoreSettings() {}

    static RatisSettings ratis(GroveConfig config, PeerTls tls, LongSupplier clock) {
        GroveConfig.Ensemble ensemble = config.ensemble();
        return new RatisSettings(
                ensemble.cluster(),
                ensemble.self(),
                ensemble.members().stream().map(MemberAddress::member).toList(),
                config.listenHost(),
                storage(config, clock),
                RatisSettings.Timing.ofElections(
                                Math.toIntExact(config.get(Settings.ELECTION_TIMEOUT_MIN)),
                                Math.toIntExact(config.get(Settings.ELECTION_TIMEOUT_MAX)))
                        .committingEarly(config.get(Settings.EARLY_COMMIT)),
                tls,
                route(config));
    }

    static PeerRoute route(GroveConfig config) {
        return new PeerRoute(config.get(Settings.PEER_ROUTE));
    }

    static List<Member> others(GroveConfig config) {
        return config.ensemble().members().stream()
                .filter(member -> !member.id().equals(config.ensemble().self()))
                .map(MemberAddress::member)
                .toList();
    }

    /** What this member may do with an empty data directory. */
    static Newcomer.Rules newcomer(GroveConfig config) {
        return new Newcomer.Rules(
                entry(config),
                config.get(Settings.REPLACE_LOST_MEMBERS),
                others(config),
                config.get(Settings.RESTORE_FILE).isPresent());
    }

    private static Newcomer.Entry entry(GroveConfig config) {
        if (config.get(Settings.JOIN)) {
            return Newcomer.Entry.JOIN;
        }
        if (!InitialMembers.isValidCount(config.ensemble().members().size())) {
            return Newcomer.Entry.WAIT;
        }
        return config.get(Settings.BOOTSTRAP) ? Newcomer.Entry.BEGIN : Newcomer.Entry.ON_REQUEST;
    }

    /** The largest request that fits into this member's log. */
    static int loggedRequestBytesMax(GroveConfig config) {
        return Math.max(
                config.get(Settings.REQUEST_BYTES_MAX),
                RatisSettings.Log.DEFAULT.batchBytesMax() - RequestRules.ENVELOPE_BYTES_MAX);
    }

    private static RatisSettings.Storage storage(GroveConfig config, LongSupplier clock) {
        RatisSettings.Log log = RatisSettings.Log.DEFAULT;

        int snapshotEntries = config.get(Settings.SNAPSHOT_ENTRIES);
        return new RatisSettings.Storage(
                config.get(Settings.DATA),
                new RatisSettings.Disk(
                        config.get(Settings.DISK_FREE_MIN),
                        config.get(Settings.DISK_STALL_MAX),
                        (needed, wanted) -> AuditReserve.release(config, needed, wanted)),
                log.withBatchBytesMax(loggedRequestBytesMax(config) + RequestRules.ENVELOPE_BYTES_MAX)
                        .keeping(
                                Math.min(config.get(Settings.LOG_ENTRIES_KEPT), snapshotEntries),
                                config.get(Settings.LOG_BYTES_KEPT)),
                RatisSettings.Snapshots.DEFAULT
                        .every(snapshotEntries, config.get(Settings.SNAPSHOT_LOG_BYTES))
                        .keeping(config.get(Settings.SNAPSHOTS_KEPT), config.get(Settings.SNAPSHOTS_BYTES_KEPT)),
                config.get(Settings.RESTORE_FILE).orElse(null),
                clock.getAsLong(),
                new RatisSettings.History(
                        config.get(HistorySettings.AGE_MAX), config.get(HistorySettings.DISK_BYTES_MAX), clock));
    }

    /** A member that has not responded for this time is considered down. */
    static long silenceMsMax(GroveConfig config) {
        return 2 * config.get(Settings.ELECTION_TIMEOUT_MAX);
    }
}
