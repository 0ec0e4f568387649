package io.grove.server.endpoint.grpc;

import io.grove.access.Administrators;
import io.grove.access.Duty;
import io.grove.api.v1.AddMemberRequest;
import io.grove.api.v1.AddMemberResponse;
import io.grove.api.v1.BackupRequest;
import io.grove.api.v1.BackupResponse;
import io.grove.api.v1.ClusterServiceGrpc;
import io.grove.api.v1.FinishUpgradeRequest;
import io.grove.api.v1.FinishUpgradeResponse;
import io.grove.api.v1.GetLoadRequest;
import io.grove.api.v1.GetLoadResponse;
import io.grove.api.v1.GetStatusRequest;
import io.grove.api.v1.GetStatusResponse;
import io.grove.api.v1.InitEnsembleRequest;
import io.grove.api.v1.InitEnsembleResponse;
import io.grove.api.v1.KnownLevel;
import io.grove.api.v1.ListAuditRecordsRequest;
import io.grove.api.v1.ListAuditRecordsResponse;
import io.grove.api.v1.ListMembersRequest;
import io.grove.api.v1.ListMembersResponse;
import io.grove.api.v1.PromoteMemberRequest;
import io.grove.api.v1.PromoteMemberResponse;
import io.grove.api.v1.RemoveMemberRequest;
import io.grove.api.v1.RemoveMemberResponse;
import io.grove.api.v1.ReplaceMemberRequest;
import io.grove.api.v1.ReplaceMemberResponse;
import io.grove.api.v1.ResponseHeader;
import io.grove.api.v1.TransferLeadershipRequest;
import io.grove.api.v1.TransferLeadershipResponse;
import io.grove.command.FeatureLevel;
import io.grove.machine.MachineState;
import io.grove.replication.MemberId;
import io.grove.replication.Membership;
import io.grove.server.audit.AuditPage;
import io.grove.server.audit.AuditQuery;
import io.grove.server.config.Settings;
import io.grove.server.endpoint.EndpointServices;
import io.grove.server.endpoint.grpc.mapping.AuditMapping;
import io.grove.server.endpoint.grpc.mapping.ErrorMapping;
import io.grove.server.endpoint.grpc.mapping.Headers;
import io.grove.server.endpoint.grpc.mapping.MemberMapping;
import io.grove.server.endpoint.grpc.mapping.RejectedException;
import io.grove.server.members.ChangeOrder;
import io.grove.server.members.MemberChange;
import io.grove.server.metrics.Load;
import io.grove.server.read.ContactMonitor;
import io.grove.server.read.Visibility;
import io.grove.server.request.Operation;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply.Rejection;
import io.grove.tree.Caller;
import io.grove.tree.SessionId;
import io.grove.tree.SystemPaths;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The gRPC service for this member's status and for membership changes. */
final class ClusterGrpcService extends ClusterServiceGrpc.ClusterServiceImplBase {
    private final EndpointServices services;
    private final MemberCallResponses memberCalls;
    private final Headers headers;
    private final OwnStatus own;
    private final StatusCalls statusCalls;
    private final BackupCalls backups;
    private final UnaryResponses calls;
    private final AuditSearches searches;
    private final ReadableRecords records;
    private final ProtectedPast past;
    private final Zones zones;

    ClusterGrpcService(
            EndpointServices services,
            Headers headers,
            String version,
            BackupCalls backups,
            ReadableRecords records,
            ProtectedPast past,
            UnaryResponses calls) {
        this.calls = calls;
        this.backups = backups;
        this.records = records;
        this.past = past;
        this.services = services;
        this.memberCalls = new MemberCallResponses(services.meters(), services.ticker());
        this.headers = headers;
        this.zones = new Zones(services);
        this.own = new OwnStatus(services, headers, version, zones);
        this.statusCalls = new StatusCalls(services, own, zones);
        this.searches = new AuditSearches(services.audit().log());
    }

    @Override
    public void getStatus(GetStatusRequest request, StreamObserver<GetStatusResponse> observer) {
        statusCalls.respond(request, observer);
    }

    @Override
    public void backup(BackupRequest request, StreamObserver<BackupResponse> observer) {
        backups.run(request, observer);
    }

    @Override
    public void finishUpgrade(FinishUpgradeRequest request, StreamObserver<FinishUpgradeResponse> observer) {
        Map<MemberId, Integer> known = services.digests().reports().knownFeatureLevels();
        int all = known.values().stream().mapToInt(level -> level).min().orElse(0);
        // If a member has not responded, requests the lowest feature level. That raises nothing, but still rejects
        // callers without permission.
        int requested = Math.max(all, FeatureLevel.FIRST);
        calls.run(
                Operation.FINISH_UPGRADE,
                observer,
                timeoutMs ->
                        services.core().pipeline().unary().raiseFeatureLevel(requested, Callers.current(), timeoutMs),
                reply -> {
                    FinishUpgradeResponse.Builder response = FinishUpgradeResponse.newBuilder()
                            .setHeader(headers.of(reply))
                            .setFeatureLevel(services.core().state().featureLevel())
                            .setFinished(all > 0 && known.values().stream().allMatch(level -> level == all));
                    known.forEach((member, level) -> response.addMembers(
                            KnownLevel.newBuilder().setMember(member.value()).setLevel(level)));
                    return response.build();
                });
    }

    GetStatusResponse status() {
        return statusCalls.forConsole();
    }

    @Override
    public void initEnsemble(InitEnsembleRequest request, StreamObserver<InitEnsembleResponse> observer) {
        Caller caller = Callers.current();
        memberCalls.run(
                Operation.INIT_ENSEMBLE,
                observer,
                () -> {
                    Rejection rejection = services.core().credentials().rejectionOfCreator(caller);
                    if (rejection != null) {
                        throw new RejectedException(rejection);
                    }
                    return services.initEnsemble().get();
                },
                isCreated -> {
                    if (isCreated) {
                        services.audit().done(caller, Operation.INIT_ENSEMBLE, List.of());
                    }
                    return InitEnsembleResponse.newBuilder()
                            .setHeader(header())
                            .setCreated(isCreated)
                            .build();
                });
    }

    @Override
    public void listMembers(ListMembersRequest request, StreamObserver<ListMembersResponse> observer) {
        memberCalls.run(
                Operation.LIST_MEMBERS,
                observer,
                services.members()::describeEnsemble,
                description -> MemberMapping.list(
                                description, 2 * services.config().get(Settings.ELECTION_TIMEOUT_MAX), zones::of)
                        .setHeader(header())
                        .build());
    }

    @Override
    public void addMember(AddMemberRequest request, StreamObserver<AddMemberResponse> observer) {
        change(
                Operation.ADD_MEMBER,
                observer,
                () -> new ChangeOrder(
                        new MemberChange.Add(
                                MemberMapping.applicant(request.hasMember(), request.getMember()),
                                request.getPromote()),
                        request.getForce(),
                        MemberMapping.catchUpMs(request.hasCatchUpTimeout(), request.getCatchUpTimeout())),
                members -> AddMemberResponse.newBuilder()
                        .setHeader(header())
                        .addAllMembers(MemberMapping.members(members, zones::of))
                        .build());
    }

    @Override
    public void promoteMember(PromoteMemberRequest request, StreamObserver<PromoteMemberResponse> observer) {
        change(
                Operation.PROMOTE_MEMBER,
                observer,
                () -> new ChangeOrder(
                        new MemberChange.Promote(MemberMapping.id(request.getId())),
                        request.getForce(),
                        MemberMapping.catchUpMs(request.hasCatchUpTimeout(), request.getCatchUpTimeout())),
                members -> PromoteMemberResponse.newBuilder()
                        .setHeader(header())
                        .addAllMembers(MemberMapping.members(members, zones::of))
                        .build());
    }

    @Override
    public void removeMember(RemoveMemberRequest request, StreamObserver<RemoveMemberResponse> observer) {
        change(
                Operation.REMOVE_MEMBER,
                observer,
                () -> new ChangeOrder(
                        new MemberChange.Remove(MemberMapping.id(request.getId())), request.getForce(), 0),
                members -> RemoveMemberResponse.newBuilder()
                        .setHeader(header())
                        .addAllMembers(MemberMapping.members(members, zones::of))
                        .build());
    }

    @Override
    public void replaceMember(ReplaceMemberRequest request, StreamObserver<ReplaceMemberResponse> observer) {
        change(
                Operation.REPLACE_MEMBER,
                observer,
                () -> new ChangeOrder(
                        new MemberChange.Replace(
                                MemberMapping.id(request.getId()),
                                MemberMapping.applicant(request.hasMember(), request.getMember())),
                        request.getForce(),
                        MemberMapping.catchUpMs(request.hasCatchUpTimeout(), request.getCatchUpTimeout())),
                members -> ReplaceMemberResponse.newBuilder()
                        .setHeader(header())
                        .addAllMembers(MemberMapping.members(members, zones::of))
                        .build());
    }

    @Override
    public void transferLeadership(
            TransferLeadershipRequest request, StreamObserver<TransferLeadershipResponse> observer) {
        change(
                Operation.TRANSFER_LEADERSHIP,
                observer,
                () -> new ChangeOrder(
                        new MemberChange.Lead(
                                request.getId().isEmpty()
                                        ? Optional.empty()
                                        : Optional.of(MemberMapping.id(request.getId()))),
                        false,
                        0),
                members -> TransferLeadershipResponse.newBuilder()
                        .setHeader(header())
                        .setLeader(own.leader())
                        .build());
    }

    @Override
    public void getLoad(GetLoadRequest request, StreamObserver<GetLoadResponse> observer) {
        memberCalls.run(
                Operation.GET_LOAD,
                observer,
                () -> {
                    MachineState state = services.core().state();
                    Visibility visibility = visibility(state, Operation.GET_LOAD, "viewing the load");
                    String tenant = request.getTenant();
                    requireNone(visibility.rejectionOf(tenant, state));
                    Visibility shown = tenant.isEmpty() ? visibility : Visibility.ofOwners(state, List.of(tenant));
                    Load load = services.meters().load();
                    long nanos = services.ticker().nanos();
                    return CompletableFuture.completedFuture(
                            shown.isWhole() ? load.report(nanos) : load.report(nanos, shown.tenants()));
                },
                report -> HealthMapping.load(report, services.core())
                        .setHeader(header())
                        .build());
    }

    @Override
    public void listAuditRecords(ListAuditRecordsRequest request, StreamObserver<ListAuditRecordsResponse> observer) {
        memberCalls.run(
                Operation.LIST_AUDIT_RECORDS,
                observer,
                () -> {
                    MachineState state = services.core().state();
                    AuditQuery query = AuditMapping.query(request, state);
                    Caller caller = Callers.current();
                    Visibility visibility = records.searchable(caller);
                    if (visibility.tenants().isEmpty() && state.hasAdministrators()) {
                        require(caller, Duty.OBSERVE, Operation.LIST_AUDIT_RECORDS, "reading the audit log");
                    }
                    if (!visibility.isWhole()) {
                        request.getTenantsList().forEach(tenant -> requireNone(visibility.rejectionOf(tenant, state)));
                    }
                    return searches.find(Callers.owner(), visibility.isWhole() ? query : query.in(visibility))
                            .thenApply(this::message)
                            .thenCompose(page ->
                                    records.check(caller, visibility, request.getPath(), page.getRecordsList(), page));
                },
                Function.identity());
    }

    private ListAuditRecordsResponse message(AuditPage page) {
        return AuditMapping.page(page)
                .setHeader(header())
                .setEnabled(services.audit().log().isEnabled())
                .build();
    }

    /** A page of records for a caller who may read them; fails with {@link RejectedException}. */
    CompletableFuture<ListAuditRecordsResponse> auditRecords(ListAuditRecordsRequest request) {
        try {
            return searches.find(
                            Callers.owner(),
                            AuditMapping.query(request, services.core().state()))
                    .thenApply(this::message)
                    .exceptionallyCompose(ClusterGrpcService::asStatus);
        } catch (RejectedException rejected) {
            return CompletableFuture.failedFuture(ErrorMapping.toException(rejected.rejection()));
        }
    }

    private static <T> CompletableFuture<T> asStatus(Throwable failure) {
        return CompletableFuture.failedFuture(
                failure.getCause() instanceof RejectedException rejected
                        ? ErrorMapping.toException(rejected.rejection())
                        : failure);
    }

    /** Returns what the current caller may observe; rejects a caller who may observe nothing. */
    private Visibility visibility(MachineState state, Operation operation, String what) {
        Visibility visibility = Visibility.of(state, Callers.current());
        if (visibility.tenants().isEmpty()) {
            require(Callers.current(), Duty.OBSERVE, operation, what);
        }
        return visibility;
    }

    private void requireNone(@Nullable Rejection rejection) {
        if (rejection != null) {
            throw new RejectedException(services.core().isInContact() ? rejection : ContactMonitor.BEHIND);
        }
    }

    private void require(Caller caller, Duty duty, Operation operation, String what) {
        MachineState state = services.core().state();
        services.core().grantReports().checkDuty(state, caller, SessionId.NONE, duty, operation);
        if (!state.accessOf(caller).has(duty, state.tree())) {
            String why = state.hasAdministrators()
                    ? what + " needs ADMIN on " + SystemPaths.ZOOKEEPER + ", or a role with the duty " + duty
                    : Administrators.operatorNeeded("ACLs protect some znodes, so " + what)
                            .text();
            requireNone(Rejection.of(RejectionReason.NO_AUTH, why));
        }
    }

    private <T> void change(
            Operation operation,
            StreamObserver<T> observer,
            Supplier<ChangeOrder> order,
            Function<Membership, T> translation) {
        memberCalls.run(
                operation,
                observer,
                () -> {
                    ChangeOrder asked = order.get();
                    Caller caller = Callers.current();
                    return calls.step(timeoutMs ->
                                    services.core().pipeline().unary().awaitNewestPolicy(caller, timeoutMs))
                            .thenCompose(synced -> {
                                require(caller, Duty.MEMBERS, operation, "changing members");
                                return past.allow(services.core().state(), caller, "changing members");
                            })
                            .thenCompose(_ -> services.audit()
                                    .changing(
                                            caller,
                                            asked.change(),
                                            services.members().submit(asked)));
                },
                translation);
    }

    private ResponseHeader header() {
        return headers.at(services.core().state().zxid());
    }
}
