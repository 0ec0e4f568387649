package io.grove.server.endpoint.grpc;

import io.grove.access.Decision;
import io.grove.api.v1.AccessServiceGrpc;
import io.grove.api.v1.ChangeAccessRequest;
import io.grove.api.v1.ChangeAccessResponse;
import io.grove.api.v1.CheckAccessRequest;
import io.grove.api.v1.CheckAccessResponse;
import io.grove.api.v1.GetAccessRequest;
import io.grove.api.v1.GetAccessResponse;
import io.grove.api.v1.ListTenantsRequest;
import io.grove.api.v1.ListTenantsResponse;
import io.grove.api.v1.ResetAclRequest;
import io.grove.api.v1.ResetAclResponse;
import io.grove.api.v1.TokenIssuers;
import io.grove.server.endpoint.EndpointServices;
import io.grove.server.endpoint.grpc.mapping.AccessMapping;
import io.grove.server.endpoint.grpc.mapping.Headers;
import io.grove.server.endpoint.grpc.mapping.TenantMapping;
import io.grove.server.pipeline.AclResets;
import io.grove.server.pipeline.MemberCore;
import io.grove.server.pipeline.RequestPipeline;
import io.grove.server.pipeline.checks.Credentials;
import io.grove.server.request.Operation;
import io.grove.server.request.Reply;
import io.grove.server.security.TokenVerifier;
import io.grove.server.time.Ticker;
import io.grove.tree.Caller;
import io.grpc.stub.StreamObserver;

/** The gRPC service for the access policy. */
final class AccessGrpcService extends AccessServiceGrpc.AccessServiceImplBase {
    private final MemberCore core;
    private final RequestPipeline pipeline;
    private final Credentials credentials;
    private final TokenVerifier tokens;
    private final Ticker ticker;
    private final UnaryResponses calls;
    private final Headers headers;

    AccessGrpcService(EndpointServices services, UnaryResponses calls, Headers headers) {
        this.core = services.core();
        this.pipeline = services.core().pipeline();
        this.credentials = services.core().credentials();
        this.tokens = services.authenticator().tokens();
        this.ticker = services.ticker();
        this.calls = calls;
        this.headers = headers;
    }

    @Override
    public void getAccess(GetAccessRequest request, StreamObserver<GetAccessResponse> observer) {
        calls.run(
                Operation.GET_ACCESS,
                observer,
                timeoutMs -> pipeline.unary().submitUnary(AccessMapping.read(request), Callers.current(), timeoutMs),
                response -> AccessMapping.policy((Reply.Policy) response.reply())
                        .setTokenIssuers(TokenIssuers.newBuilder().addAllNames(tokens.issuerNames()))
                        .setHeader(headers.ofRead(request.getRead(), response))
                        .build());
    }

    @Override
    public void changeAccess(ChangeAccessRequest request, StreamObserver<ChangeAccessResponse> observer) {
        calls.run(
                Operation.CHANGE_ACCESS,
                observer,
                timeoutMs -> pipeline.unary()
                        .changeAccess(AccessMapping.change(request, ticker.wallMillis()), Callers.current(), timeoutMs),
                response -> ChangeAccessResponse.newBuilder()
                        .setHeader(headers.of(response))
                        .setVersion(response.writeZxid())
                        .build());
    }

    @Override
    public void resetAcl(ResetAclRequest request, StreamObserver<ResetAclResponse> observer) {
        calls.run(
                Operation.RESET_ACL,
                observer,
                timeoutMs -> new AclResets(core).submit(AccessMapping.write(request), Callers.current(), timeoutMs),
                response -> AccessMapping.aclReset((Reply.Written) response.reply())
                        .setHeader(headers.of(response))
                        .build());
    }

    @Override
    public void checkAccess(CheckAccessRequest request, StreamObserver<CheckAccessResponse> observer) {
        calls.run(
                Operation.CHECK_ACCESS,
                observer,
                timeoutMs -> pipeline.unary().submitUnary(AccessMapping.read(request), Callers.current(), timeoutMs),
                response -> AccessMapping.decision(decided(request, (Reply.Decided) response.reply()))
                        .setHeader(headers.ofRead(request.getRead(), response))
                        .build());
    }

    @Override
    public void listTenants(ListTenantsRequest request, StreamObserver<ListTenantsResponse> observer) {
        calls.run(
                Operation.LIST_TENANTS,
                observer,
                timeoutMs -> pipeline.unary().submitUnary(AccessMapping.read(request), Callers.current(), timeoutMs),
                response -> TenantMapping.usage(
                                ((Reply.Policy) response.reply()).table(), core.state(), core::tenantUse)
                        .setHeader(headers.ofRead(request.getRead(), response))
                        .build());
    }

    /**
     * Overrides the policy's decision with a denial if this member would reject the client as unauthenticated, whatever
     * its ACLs and roles.
     */
    private Reply.Decided decided(CheckAccessRequest request, Reply.Decided byPolicy) {
        Caller other = AccessMapping.other(request);
        Reply.Rejection rejection = other == null ? null : credentials.rejectionOfUnauthenticated(other);
        return rejection == null ? byPolicy : new Reply.Decided(new Decision(false, rejection.message()));
    }
}
