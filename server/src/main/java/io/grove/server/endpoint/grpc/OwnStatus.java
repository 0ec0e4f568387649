package io.grove.server.endpoint.grpc;

import io.grove.api.v1.Capacity;
import io.grove.api.v1.GetStatusResponse;
import io.grove.api.v1.HistoryReach;
import io.grove.api.v1.Role;
import io.grove.machine.MachineState;
import io.grove.replication.MemberId;
import io.grove.replication.ReplicationStatus;
import io.grove.server.config.OpenPort;
import io.grove.server.config.SourceCommit;
import io.grove.server.endpoint.EndpointServices;
import io.grove.server.endpoint.grpc.mapping.FieldMapping;
import io.grove.server.endpoint.grpc.mapping.Headers;
import io.grove.server.endpoint.grpc.mapping.MemberMapping;
import io.grove.server.members.Description;
import io.grove.server.pipeline.CoreCounts;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;

/** Builds this member's status. */
final class OwnStatus {

    private final EndpointServices services;
    private final Headers headers;
    private final String version;
    private final Zones zones;

    OwnStatus(EndpointServices services, Headers headers, String version, Zones zones) {
        this.services = services;
        this.headers = headers;
        this.version = version;
        this.zones = zones;
    }

    GetStatusResponse current() {
        // Read once, so that digest and counts belong to the zxid of the header.
        MachineState state = services.core().state();
        ReplicationStatus log = services.log().status();
        CoreCounts counts = services.core().counts();
        GetStatusResponse.Builder status = GetStatusResponse.newBuilder()
                .setHeader(headers.at(state.zxid()))
                .setRole(role(log.role()))
                .setLeader(leader())
                .setDigest(HexFormat.of().toHexDigits(state.digest()))
                .setCommittedIndex(log.committedIndex())
                .setAppliedIndex(log.appliedIndex())
                .setZnodes(state.tree().znodeCount())
                .setStateBytes(state.footprint().bytes())
                .setStateBytesMax(services.core().stateLimit().bytesMax())
                .setSessions(state.sessions().clientCount())
                .setConnections(counts.connections())
                .setWatches(counts.watches())
                .setProcessCpuTime(FieldMapping.duration(processCpuMs()))
                .setUptime(FieldMapping.duration(
                        ManagementFactory.getRuntimeMXBean().getUptime()))
                .setVersion(version)
                .setCommit(SourceCommit.NAME)
                .setMoving(state.move().isRunning())
                .setFeatureLevel(state.featureLevel())
                .setKnownFeatureLevel(services.digests().reports().ownFeatureLevel())
                .setNotReady(services.notReadyReason().get())
                .setHealth(HealthMapping.health(
                        services.config(),
                        services.meters().recent(),
                        services.ticker().nanos()));
        services.history()
                .get()
                .reach()
                .ifPresent(reach -> status.setHistory(HistoryReach.newBuilder()
                        .setZxid(reach.zxid())
                        .setTimeMs(reach.timeMs())
                        .setBytes(reach.bytes())));
        Description members = services.members().describe();
        for (OpenPort open : services.openPorts().get()) {
            status.addOpenPorts(io.grove.api.v1.OpenPort.newBuilder()
                    .setName(open.name())
                    .setPort(open.port())
                    .setProtection(open.protection().text()));
        }
        return status.setGroup(members.groupId().toString())
                .setEnsemble(members.identity().affiliation().ensembleText())
                .addAllMembers(MemberMapping.members(members.membership(), zones::of))
                .addAllCapacities(capacities())
                .build();
    }

    private List<Capacity> capacities() {
        return services.core().pipeline().reserves().byResource().entrySet().stream()
                .map(reserve -> Capacity.newBuilder()
                        .setResource(reserve.getKey())
                        .setUsed(reserve.getValue().used())
                        .setLimit(reserve.getValue().limit())
                        .setAdmissionLimit(reserve.getValue().admissionLimit())
                        .setEnsembleShare(reserve.getValue().ensembleShare())
                        .build())
                .toList();
    }

    /** The id of the leader; empty if none is known. */
    String leader() {
        return services.log().leadership().leader().map(MemberId::value).orElse("");
    }

    private static long processCpuMs() {
        return ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .orElse(Duration.ZERO)
                .toMillis();
    }

    private static Role role(ReplicationStatus.Role role) {
        return switch (role) {
            case LEADER -> Role.ROLE_LEADER;
            case FOLLOWER -> Role.ROLE_FOLLOWER;
            case CANDIDATE -> Role.ROLE_CANDIDATE;
            case LISTENER -> Role.ROLE_LISTENER;
            case STARTING -> Role.ROLE_STARTING;
        };
    }
}
