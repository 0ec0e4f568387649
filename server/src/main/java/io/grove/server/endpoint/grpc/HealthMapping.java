package io.grove.server.endpoint.grpc;

import io.grove.api.v1.GetLoadResponse;
import io.grove.api.v1.Health;
import io.grove.api.v1.LimitReached;
import io.grove.api.v1.LoadShare;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.endpoint.grpc.mapping.FieldMapping;
import io.grove.server.endpoint.grpc.mapping.SessionMapping;
import io.grove.server.metrics.Load;
import io.grove.server.metrics.RecentEvents;
import io.grove.server.metrics.ServerMeter;
import io.grove.server.pipeline.MemberCore;
import io.grove.server.request.Operation;
import io.grove.session.Session;
import io.grove.tree.SessionId;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Converts this member's health indicators and load report to messages. */
final class HealthMapping {
    private HealthMapping() {}

    static Health health(GroveConfig config, RecentEvents recent, long nanos) {
        RecentEvents.Events events = recent.until(nanos);
        Health.Builder health = Health.newBuilder()
                .setPeriod(FieldMapping.duration(TimeUnit.NANOSECONDS.toMillis(events.nanos())))
                .setElections(events.elections())
                .setLogSyncs(events.syncs())
                .setSlowLogSyncs(events.slowSyncs())
                .setFailedSnapshots(events.failedSnapshots())
                .setSessionsMax(config.get(Settings.SESSIONS_MAX));
        events.rejected()
                .forEach((limit, count) -> health.addLimits(
                        LimitReached.newBuilder().setLimit(limit).setRefused(count)));
        double stalledSeconds = recent.gauge("grove.disk.stalled.seconds", 0);
        if (stalledSeconds > 0) {
            health.setDiskStalled(FieldMapping.duration(Math.round(stalledSeconds * 1_000)));
        }
        double uncommittedSeconds = recent.gauge("grove.raft.commit.stalled.seconds", 0);
        if (uncommittedSeconds > recent.gauge("grove.raft.progress.bound.seconds", 0)) {
            health.setCommitStalled(FieldMapping.duration(Math.round(uncommittedSeconds * 1_000)));
        }
        double freeBytes = recent.gauge("grove.disk.free.bytes", -1);
        if (freeBytes >= 0) {
            health.setDiskFreeBytes((long) freeBytes);
        }
        double remainingSeconds = recent.gauge(ServerMeter.CERTIFICATE_REMAINING.meterName(), Double.NaN);
        if (Double.isFinite(remainingSeconds)) {
            health.setCertificateRemaining(FieldMapping.duration(Math.round(remainingSeconds * 1_000)));
        }
        double backupSeconds = recent.gauge(ServerMeter.BACKUP_AGE.meterName(), Double.NaN);
        if (Double.isFinite(backupSeconds)) {
            health.setBackupAge(FieldMapping.duration(Math.round(backupSeconds * 1_000)));
        }
        double intervalSeconds = recent.gauge(ServerMeter.BACKUP_INTERVAL.meterName(), Double.NaN);
        if (Double.isFinite(intervalSeconds) && !Double.isNaN(backupSeconds)) {
            health.setBackupInterval(FieldMapping.duration(Math.round(intervalSeconds * 1_000)));
        }
        return health.build();
    }

    /** The core knows the names and connections of the clients. */
    static GetLoadResponse.Builder load(Load.Report report, MemberCore core) {
        return GetLoadResponse.newBuilder()
                .setPeriod(FieldMapping.duration(TimeUnit.NANOSECONDS.toMillis(report.nanos())))
                .setAll(share(report.all(), core))
                .addAllClients(shares(report.clients(), core))
                .addAllPaths(shares(report.paths(), core))
                .addAllOperations(shares(report.operations(), core));
    }

    private static List<LoadShare> shares(List<Load.Share> shares, MemberCore core) {
        return shares.stream().map(share -> share(share, core)).toList();
    }

    private static LoadShare share(Load.Share share, MemberCore core) {
        LoadShare.Builder line = LoadShare.newBuilder()
                .setName(name(share.cause()))
                .setRequests(share.requests())
                .setWrites(share.writes())
                .setBytes(share.bytes())
                .setExcess(share.excess());
        if (share.cause() instanceof Load.UnarySession unary) {
            line.setAddress(unary.address()).setUser(unary.user());
        }
        SessionId id = Load.sessionOf(share.cause());
        if (!id.isNone()) {
            Session session = core.state().sessions().find(id);
            line.setClientName(session == null ? "" : session.clientName());
            core.connectionsHere(List.of(id))
                    .forEach(here ->
                            line.setAddress(here.caller().address()).setUser(SessionMapping.user(here.caller())));
        }
        return line.build();
    }

    private static String name(Object cause) {
        SessionId id = Load.sessionOf(cause);
        if (!id.isNone()) {
            return Long.toString(id.value());
        }
        return cause instanceof Operation known ? known.label() : String.valueOf(cause);
    }
}
