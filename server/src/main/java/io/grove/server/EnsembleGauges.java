package io.grove.server;

import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.config.SourceCommit;
import io.grove.server.members.Description;
import io.grove.server.metrics.ServerMeter;
import io.grove.server.metrics.ServerMeters;
import io.micrometer.core.instrument.Tags;
import java.util.function.Supplier;

/** Registers the gauges about the ensemble and its settings, which alerts compare with others. */
final class EnsembleGauges {
    private EnsembleGauges() {}

    static void register(ServerMeters meters, GroveConfig config, MembershipParts membership) {
        Supplier<Description> members = membership.administration()::describe;
        long silenceMsMax = CoreSettings.silenceMsMax(config);
        meters.gauge(
                ServerMeter.VOTERS, () -> members.get().membership().voters().size());
        meters.gauge(ServerMeter.VOTERS_SPARE, () -> {
            var spare = members.get().spareVoters(silenceMsMax);
            return spare.isPresent() ? spare.getAsInt() : Double.NaN;
        });
        meters.gauge(ServerMeter.REPLICAS_MISMATCHED, membership::mismatches);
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
}
