package io.grove.server.endpoint.grpc;

import io.grove.access.MoveState;
import io.grove.access.Tenant;
import io.grove.codec.FormatException;
import io.grove.codec.MoveCodec;
import io.grove.command.Command;
import io.grove.command.MoveProgress;
import io.grove.machine.MachineState;
import io.grove.machine.TenantCopy;
import io.grove.move.v1.BackupTenantRequest;
import io.grove.move.v1.BackupTenantResponse;
import io.grove.move.v1.MoveRequest;
import io.grove.move.v1.MoveResponse;
import io.grove.move.v1.MoveServiceGrpc;
import io.grove.move.v1.MoveTenantRequest;
import io.grove.move.v1.MoveTenantResponse;
import io.grove.server.config.Settings;
import io.grove.server.config.ZooKeeperSettings;
import io.grove.server.endpoint.EndpointServices;
import io.grove.server.endpoint.grpc.mapping.RejectedException;
import io.grove.server.pipeline.RequestPipeline;
import io.grove.server.request.Operation;
import io.grove.server.request.Request;
import io.grpc.stub.StreamObserver;
import java.util.UUID;

/** The gRPC service for the steps of {@code grove move} and of tenant moves. */
final class MoveGrpcService extends MoveServiceGrpc.MoveServiceImplBase {
    private static final int SESSIONS_MAX = 1_000;

    private final EndpointServices services;
    private final BackupCalls backups;
    private final UnaryResponses calls;

    MoveGrpcService(EndpointServices services, UnaryResponses calls, BackupCalls backups) {
        this.backups = backups;
        this.services = services;
        this.calls = calls;
    }

    @Override
    public void move(MoveRequest request, StreamObserver<MoveResponse> observer) {
        RequestPipeline pipeline = services.core().pipeline();
        calls.run(
                Operation.MOVE,
                observer,
                timeoutMs -> request.hasStep()
                        ? pipeline.unary().move(step(request), Callers.current(), timeoutMs)
                        : pipeline.unary().submitUnary(new Request.Sync(), Callers.current(), timeoutMs),
                response -> progress());
    }

    @Override
    public void moveTenant(MoveTenantRequest request, StreamObserver<MoveTenantResponse> observer) {
        RequestPipeline pipeline = services.core().pipeline();
        calls.run(
                Operation.MOVE_TENANT,
                observer,
                timeoutMs -> pipeline.unary().move(step(request), Callers.current(), timeoutMs),
                response -> progress(step(request).tenant()));
    }

    @Override
    public void backupTenant(BackupTenantRequest request, StreamObserver<BackupTenantResponse> observer) {
        backups.run(request, observer);
    }

    private static Command.MoveTenant step(MoveTenantRequest request) {
        try {
            return MoveCodec.decodeOfTenant(request.getStep());
        } catch (FormatException e) {
            throw RejectedException.badArguments(String.valueOf(e.getMessage()));
        }
    }

    private MoveTenantResponse progress(String name) {
        MachineState state = services.core().state();
        MoveTenantResponse.Builder response = MoveTenantResponse.newBuilder()
                .setEnsemble(services.ensemble()
                        .get()
                        .map(UUID::toString)
                        .orElseGet(() -> services.config().get(Settings.CLUSTER)))
                .setStepBytesMax(services.config().get(Settings.REQUEST_BYTES_MAX));
        Tenant tenant = state.access().tenants().get(name);
        if (tenant != null) {
            MoveState moveState = tenant.moveState();
            response.setPhase(moveState.phase().name())
                    .setMark(moveState.mark())
                    .setDestination(moveState.destination())
                    .setLeaseMs(moveState.leaseMs());
            if (moveState.phase() == MoveState.Phase.LEFT) {
                TenantCopy.sessionsOf(state, tenant).stream()
                        .limit(SESSIONS_MAX)
                        .forEach(id -> response.addSessions(id.value()));
            }
        }
        return response.build();
    }

    private static Command.Move step(MoveRequest request) {
        try {
            return MoveCodec.decode(request.getStep());
        } catch (FormatException e) {
            throw RejectedException.badArguments(String.valueOf(e.getMessage()));
        }
    }

    private MoveResponse progress() {
        MoveProgress move = services.core().state().move();
        return MoveResponse.newBuilder()
                .setFinished(move.isFinished())
                .setSourceZxid(move.sourceZxid())
                .setQuotaEnforced(services.config().get(ZooKeeperSettings.QUOTA_ENFORCED))
                .setStepBytesMax(services.config().get(Settings.REQUEST_BYTES_MAX))
                .build();
    }
}
