package io.grove.client.internal;

import io.grove.api.v1.AccessServiceGrpc;
import io.grove.api.v1.AddMemberRequest;
import io.grove.api.v1.AddMemberResponse;
import io.grove.api.v1.ChangeAccessRequest;
import io.grove.api.v1.ChangeAccessResponse;
import io.grove.api.v1.CheckAccessRequest;
import io.grove.api.v1.CheckAccessResponse;
import io.grove.api.v1.ClusterServiceGrpc;
import io.grove.api.v1.FinishUpgradeRequest;
import io.grove.api.v1.FinishUpgradeResponse;
import io.grove.api.v1.GetAccessRequest;
import io.grove.api.v1.GetAccessResponse;
import io.grove.api.v1.GetLoadRequest;
import io.grove.api.v1.GetLoadResponse;
import io.grove.api.v1.InitEnsembleRequest;
import io.grove.api.v1.InitEnsembleResponse;
import io.grove.api.v1.KillSessionRequest;
import io.grove.api.v1.KillSessionResponse;
import io.grove.api.v1.ListAuditRecordsRequest;
import io.grove.api.v1.ListAuditRecordsResponse;
import io.grove.api.v1.ListMembersRequest;
import io.grove.api.v1.ListMembersResponse;
import io.grove.api.v1.ListSessionsRequest;
import io.grove.api.v1.ListSessionsResponse;
import io.grove.api.v1.ListTenantsRequest;
import io.grove.api.v1.ListTenantsResponse;
import io.grove.api.v1.PromoteMemberRequest;
import io.grove.api.v1.PromoteMemberResponse;
import io.grove.api.v1.RemoveMemberRequest;
import io.grove.api.v1.RemoveMemberResponse;
import io.grove.api.v1.ReplaceMemberRequest;
import io.grove.api.v1.ReplaceMemberResponse;
import io.grove.api.v1.ResetAclRequest;
import io.grove.api.v1.ResetAclResponse;
import io.grove.api.v1.SessionServiceGrpc;
import io.grove.api.v1.TransferLeadershipRequest;
import io.grove.api.v1.TransferLeadershipResponse;
import io.grove.api.v1.WhoAmIRequest;
import io.grove.api.v1.WhoAmIResponse;
import io.grove.client.AccessDecision;
import io.grove.client.AccessEdit;
import io.grove.client.AccessPolicy;
import io.grove.client.Acl;
import io.grove.client.AclOptions;
import io.grove.client.AuditOptions;
import io.grove.client.AuditPage;
import io.grove.client.BackupSummary;
import io.grove.client.BackupTarget;
import io.grove.client.ChangeOptions;
import io.grove.client.Duty;
import io.grove.client.GroveAdmin;
import io.grove.client.Identity;
import io.grove.client.MemberDescription;
import io.grove.client.MemberLoad;
import io.grove.client.NewMember;
import io.grove.client.OperationResult;
import io.grove.client.Page;
import io.grove.client.Permission;
import io.grove.client.ReadOptions;
import io.grove.client.SessionDescription;
import io.grove.client.SessionsOptions;
import io.grove.client.TenantUsage;
import io.grove.client.UpgradeState;
import io.grove.client.internal.request.AccessMapping;
import io.grove.client.internal.request.AuditMapping;
import io.grove.client.internal.request.CallTrace;
import io.grove.client.internal.request.MemberRequests;
import io.grove.client.internal.request.Promise;
import io.grove.client.internal.request.ReadRequests;
import io.grove.client.internal.request.ReadResponses;
import io.grove.client.internal.request.RequestMapping;
import io.grove.client.internal.request.ResponseMapping;
import io.grpc.stub.StreamObserver;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Administration by calls without a session. Killing a session twice is harmless, because the second call finds no
 * session. Thread-safe.
 */
final class UnaryAdmin implements GroveAdmin {
    private final UnaryCaller caller;

    UnaryAdmin(UnaryCaller caller) {
        this.caller = caller;
    }

    @Override
    public CompletableFuture<Page<SessionDescription>> sessions(SessionsOptions options) {
        ListSessionsRequest request = ListSessionsRequest.newBuilder()
                .setTenant(options.tenant())
                .setPageSize(options.pageSize())
                .setPageToken(options.pageToken())
                .setRead(ReadRequests.read(options.read()))
                .build();
        return this.<ListSessionsResponse, Page<SessionDescription>>ask(
                "list_sessions",
                request.getSerializedSize(),
                (stub, out) -> stub.listSessions(request, out),
                ResponseMapping::sessions);
    }

    @Override
    public CompletableFuture<Long> killSession(long sessionId) {
        KillSessionRequest request = killRequest(sessionId, false);
        CallTrace trace = CallTrace.begin(caller.tracing(), "kill_session", null);
        UnaryCaller.Call<KillSessionResponse> kill = (channel, limitNanos, onResponse, failed) -> UnaryCall.stub(
                        SessionServiceGrpc.newStub(trace.addTo(channel)), caller.loop(), limitNanos)
                .killSession(request, UnaryCall.observer(onResponse, failed));
        return new KillWait(caller, kill, request.getSerializedSize(), new Promise<>(caller.callbackQueue(), trace))
                .begin();
    }

    @Override
    public CompletableFuture<Boolean> beginKillSession(long sessionId) {
        return killOnce(killRequest(sessionId, false), KillSessionResponse::getPending);
    }

    @Override
    public CompletableFuture<Long> killSessionNow(long sessionId) {
        return killOnce(
                killRequest(sessionId, true), response -> response.getHeader().getWriteZxid());
    }

    private static KillSessionRequest killRequest(long sessionId, boolean isNow) {
        return KillSessionRequest.newBuilder()
                .setSessionId(sessionId)
                .setNow(isNow)
                .build();
    }

    private <T> CompletableFuture<T> killOnce(KillSessionRequest request, Function<KillSessionResponse, T> mapping) {
        return this.<KillSessionResponse, T>ask(
                "kill_session", request.getSerializedSize(), (stub, out) -> stub.killSession(request, out), mapping);
    }

    @Override
    public CompletableFuture<BackupSummary> backup(boolean isStale, BackupTarget target) {
        return new UnaryBackup(caller, isStale, target).begin();
    }

    @Override
    public CompletableFuture<Boolean> initEnsemble() {
        return this.<InitEnsembleResponse, Boolean>askCluster(
                "init_ensemble",
                (stub, out) -> stub.initEnsemble(InitEnsembleRequest.getDefaultInstance(), out),
                InitEnsembleResponse::getCreated);
    }

    @Override
    public CompletableFuture<UpgradeState> finishUpgrade() {
        return caller.<FinishUpgradeResponse, UpgradeState>ask(
                CallTrace.begin(caller.tracing(), "finish_upgrade", null),
                0,
                (channel, limitNanos, onResponse, failed) -> UnaryCall.stub(
                                ClusterServiceGrpc.newStub(channel), caller.loop(), limitNanos)
                        .finishUpgrade(
                                FinishUpgradeRequest.getDefaultInstance(), UnaryCall.observer(onResponse, failed)),
                UnaryAdmin::upgrade);
    }

    private static UpgradeState upgrade(FinishUpgradeResponse response) {
        Map<String, Integer> levels = new HashMap<>();
        response.getMembersList().forEach(member -> levels.put(member.getMember(), member.getLevel()));
        return new UpgradeState(response.getFeatureLevel(), response.getFinished(), levels);
    }

    @Override
    public CompletableFuture<MemberLoad> load() {
        return load("");
    }

    @Override
    public CompletableFuture<MemberLoad> load(String tenant) {
        return this.<GetLoadResponse, MemberLoad>askCluster(
                "get_load",
                (stub, out) -> stub.getLoad(
                        GetLoadRequest.newBuilder().setTenant(tenant).build(), out),
                MemberRequests::load);
    }

    @Override
    public CompletableFuture<AuditPage> auditRecords(AuditOptions options) {
        ListAuditRecordsRequest request = AuditMapping.request(options);
        return this.<ListAuditRecordsResponse, AuditPage>askCluster(
                "list_audit_records", (stub, out) -> stub.listAuditRecords(request, out), AuditMapping::page);
    }

    @Override
    public CompletableFuture<List<Identity>> whoAmI() {
        return this.<WhoAmIResponse, List<Identity>>ask(
                "who_am_i",
                0,
                (stub, out) -> stub.whoAmI(WhoAmIRequest.getDefaultInstance(), out),
                response -> ReadResponses.identities(response.getIdentitiesList()));
    }

    @Override
    public CompletableFuture<List<MemberDescription>> members() {
        return this.<ListMembersResponse, List<MemberDescription>>askCluster(
                "list_members",
                (stub, out) -> stub.listMembers(ListMembersRequest.getDefaultInstance(), out),
                MemberRequests::list);
    }

    @Override
    public CompletableFuture<List<MemberDescription>> addMember(
            NewMember member, boolean promote, ChangeOptions options) {
        AddMemberRequest request = AddMemberRequest.newBuilder()
                .setMember(MemberRequests.member(member))
                .setPromote(promote)
                .setCatchUpTimeout(MemberRequests.duration(options.catchUp()))
                .setForce(options.isForced())
                .build();
        return this.<AddMemberResponse, List<MemberDescription>>askCluster(
                "add_member",
                (stub, out) -> stub.addMember(request, out),
                response -> MemberRequests.list(response.getMembersList()));
    }

    @Override
    public CompletableFuture<List<MemberDescription>> promoteMember(String id, ChangeOptions options) {
        PromoteMemberRequest request = PromoteMemberRequest.newBuilder()
                .setId(id)
                .setCatchUpTimeout(MemberRequests.duration(options.catchUp()))
                .setForce(options.isForced())
                .build();
        return this.<PromoteMemberResponse, List<MemberDescription>>askCluster(
                "promote_member",
                (stub, out) -> stub.promoteMember(request, out),
                response -> MemberRequests.list(response.getMembersList()));
    }

    @Override
    public CompletableFuture<List<MemberDescription>> removeMember(String id, ChangeOptions options) {
        RemoveMemberRequest request = RemoveMemberRequest.newBuilder()
                .setId(id)
                .setForce(options.isForced())
                .build();
        return this.<RemoveMemberResponse, List<MemberDescription>>askCluster(
                "remove_member",
                (stub, out) -> stub.removeMember(request, out),
                response -> MemberRequests.list(response.getMembersList()));
    }

    @Override
    public CompletableFuture<List<MemberDescription>> replaceMember(
            String id, NewMember member, ChangeOptions options) {
        ReplaceMemberRequest request = ReplaceMemberRequest.newBuilder()
                .setId(id)
                .setMember(MemberRequests.member(member))
                .setCatchUpTimeout(MemberRequests.duration(options.catchUp()))
                .setForce(options.isForced())
                .build();
        return this.<ReplaceMemberResponse, List<MemberDescription>>askCluster(
                "replace_member",
                (stub, out) -> stub.replaceMember(request, out),
                response -> MemberRequests.list(response.getMembersList()));
    }

    @Override
    public CompletableFuture<String> transferLeadership(String id) {
        TransferLeadershipRequest request =
                TransferLeadershipRequest.newBuilder().setId(id).build();
        return this.<TransferLeadershipResponse, String>askCluster(
                "transfer_leadership",
                (stub, out) -> stub.transferLeadership(request, out),
                TransferLeadershipResponse::getLeader);
    }

    @Override
    public CompletableFuture<AccessPolicy> policy() {
        return getAccess(AccessMapping::policy);
    }

    @Override
    public CompletableFuture<Optional<List<String>>> tokenIssuers() {
        return getAccess(response -> response.hasTokenIssuers()
                ? Optional.of(List.copyOf(response.getTokenIssuers().getNamesList()))
                : Optional.empty());
    }

    private <T> CompletableFuture<T> getAccess(Function<GetAccessResponse, T> mapping) {
        GetAccessRequest request = GetAccessRequest.newBuilder()
                .setRead(ReadRequests.read(ReadOptions.linearizable()))
                .build();
        return caller.<GetAccessResponse, T>ask(
                CallTrace.begin(caller.tracing(), "get_access", null),
                0,
                accessCall((stub, out) -> stub.getAccess(request, out)),
                mapping);
    }

    @Override
    public CompletableFuture<List<TenantUsage>> tenants() {
        ListTenantsRequest request = ListTenantsRequest.newBuilder()
                .setRead(ReadRequests.read(ReadOptions.linearizable()))
                .build();
        return caller.<ListTenantsResponse, List<TenantUsage>>ask(
                CallTrace.begin(caller.tracing(), "list_tenants", null),
                0,
                accessCall((stub, out) -> stub.listTenants(request, out)),
                AccessMapping::tenants);
    }

    @Override
    public CompletableFuture<Long> changePolicy(List<AccessEdit> edits, OptionalLong expectedVersion) {
        ChangeAccessRequest request = AccessMapping.change(edits, expectedVersion);
        return caller.<ChangeAccessResponse, Long>ask(
                CallTrace.begin(caller.tracing(), "change_access", null),
                request.getSerializedSize(),
                new UnrepeatedCall<>(accessCall((stub, out) -> stub.changeAccess(request, out))),
                ChangeAccessResponse::getVersion);
    }

    @Override
    public CompletableFuture<OperationResult.Updated> resetAcl(String path, Acl acl, AclOptions options) {
        ResetAclRequest request = RequestMapping.resetAcl(path, acl, options);
        return caller.<ResetAclResponse, OperationResult.Updated>ask(
                CallTrace.begin(caller.tracing(), "reset_acl", path),
                request.getSerializedSize(),
                new UnrepeatedCall<>(accessCall((stub, out) -> stub.resetAcl(request, out))),
                ResponseMapping::aclReset);
    }

    @Override
    public CompletableFuture<AccessDecision> checkPermission(
            Permission permission, String path, List<Identity> identities) {
        return check(AccessMapping.request(permission, path, identities));
    }

    @Override
    public CompletableFuture<AccessDecision> checkCopy(Permission permission, String source, String destination) {
        return check(AccessMapping.copyRequest(permission, source, destination));
    }

    @Override
    public CompletableFuture<AccessDecision> checkDuty(Duty duty, List<Identity> identities) {
        return check(AccessMapping.request(duty, identities));
    }

    private CompletableFuture<AccessDecision> check(CheckAccessRequest request) {
        return caller.<CheckAccessResponse, AccessDecision>ask(
                CallTrace.begin(caller.tracing(), "check_access", null),
                request.getSerializedSize(),
                accessCall((stub, out) -> stub.checkAccess(request, out)),
                response -> new AccessDecision(response.getAllowed(), response.getReason()));
    }

    private <A> UnaryCaller.Call<A> accessCall(
            BiConsumer<AccessServiceGrpc.AccessServiceStub, StreamObserver<A>> call) {
        return (channel, limitNanos, onResponse, failed) -> call.accept(
                UnaryCall.stub(AccessServiceGrpc.newStub(channel), caller.loop(), limitNanos),
                UnaryCall.observer(onResponse, failed));
    }

    /**
     * Calls the cluster service. A membership change has no typical duration, so one attempt may use the whole request
     * timeout.
     */
    private <A, T> CompletableFuture<T> askCluster(
            String operation,
            BiConsumer<ClusterServiceGrpc.ClusterServiceStub, StreamObserver<A>> call,
            Function<A, T> mapping) {
        return caller.<A, T>ask(
                CallTrace.begin(caller.tracing(), operation, null),
                0,
                (channel, limitNanos, onResponse, failed) -> call.accept(
                        UnaryCall.stub(ClusterServiceGrpc.newStub(channel), caller.loop(), caller.timeoutNanos()),
                        UnaryCall.observer(onResponse, failed)),
                mapping);
    }

    private <A, T> CompletableFuture<T> ask(
            String operation,
            int bytes,
            BiConsumer<SessionServiceGrpc.SessionServiceStub, StreamObserver<A>> call,
            Function<A, T> mapping) {
        return caller.<A, T>ask(
                CallTrace.begin(caller.tracing(), operation, null),
                bytes,
                (channel, limitNanos, onResponse, failed) -> call.accept(
                        UnaryCall.stub(SessionServiceGrpc.newStub(channel), caller.loop(), limitNanos),
                        UnaryCall.observer(onResponse, failed)),
                mapping);
    }

    @Override
    public void close() {
        caller.close();
    }
}
