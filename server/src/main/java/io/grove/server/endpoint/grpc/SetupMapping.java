package io.grove.server.endpoint.grpc;

import io.grove.access.Duty;
import io.grove.access.Tenant;
import io.grove.api.v1.MemberSetup;
import io.grove.machine.HeapBytes;
import io.grove.machine.MachineState;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.HistorySettings;
import io.grove.server.config.Settings;
import io.grove.server.endpoint.EndpointServices;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import io.grove.tree.SystemPaths;
import io.grove.tree.Znode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Collects the facts about this member that the production checks evaluate. */
final class SetupMapping {
    private static final String BROAD = "world:.*|ip:.*|group:.*/system:(authenticated|serviceaccounts)";

    private SetupMapping() {}

    static MemberSetup setup(EndpointServices services) {
        MachineState state = services.core().state();
        long volume = services.config().get(Settings.DATA).toFile().getTotalSpace();
        // A sum of doubles cannot overflow.
        double tenantBytes = 0;
        double tenantSessions = 0;
        for (Map.Entry<String, Tenant> tenant : state.access().tenants()) {
            Tenant.Limits limits = tenant.getValue().limits();
            tenantBytes += (double) limits.bytes() + (double) limits.znodes() * HeapBytes.ZNODE_OVERHEAD_MIN;
            tenantSessions += (double) limits.sessions();
        }
        return MemberSetup.newBuilder()
                .setAuthenticationRequired(services.config().get(Settings.AUTHENTICATION_REQUIRED))
                .addAllBroadAdministrators(broadAdministrators(state))
                .setTenantBytes((long) tenantBytes)
                .setTenantSessions((long) tenantSessions)
                .setHeapBytes(Runtime.getRuntime().maxMemory())
                .setDiskBytes(volume)
                .setDiskNeededBytes(diskNeeded(services, volume))
                .setBackupProblem(services.backupProblem().get())
                .build();
    }

    private static List<String> broadAdministrators(MachineState state) {
        Stream.Builder<Identity> all = Stream.<Identity>builder().add(Identity.ANYONE);
        Znode top = Objects.requireNonNull(state.tree().find(SystemPaths.ZOOKEEPER));
        top.acl().entries().forEach(entry -> all.add(entry.identity()));
        state.access().roles().forEach((name, role) -> role.members().forEach((member, _) -> all.add(member)));
        return all.build()
                .filter(named -> named.toString().matches(BROAD))
                .distinct()
                .filter(named -> administers(state, named))
                .map(Identity::toString)
                .toList();
    }

    /** Whether an identity has any administrative duty. An IP range is tested by its first address. */
    private static boolean administers(MachineState state, Identity named) {
        String id = named.scheme().equals(Identity.IP) ? named.id().replaceFirst("/.*", "") : named.id();
        Caller caller = Caller.ANONYMOUS.with(new Identity(named.scheme(), id));
        return Stream.of(Duty.values())
                .anyMatch(duty -> state.accessOf(caller).lackingInLog(duty, state.tree()) == null);
    }

    /**
     * The disk space that this member may need, in bytes. One snapshot is written while the others are kept, and the
     * history takes at most a tenth of the volume.
     */
    private static long diskNeeded(EndpointServices services, long volume) {
        GroveConfig config = services.config();
        long stateLimit = services.core().stateLimit().bytesMax();
        return config.get(Settings.SNAPSHOT_LOG_BYTES) * (1 + (stateLimit >> 30))
                + config.get(Settings.LOG_BYTES_KEPT)
                + (config.get(Settings.SNAPSHOTS_KEPT) + 1) * stateLimit
                + Math.min(config.get(HistorySettings.DISK_BYTES_MAX), volume / 10)
                + config.get(Settings.AUDIT_BYTES_MAX)
                + 2L * config.get(Settings.DISK_FREE_MIN);
    }
}
