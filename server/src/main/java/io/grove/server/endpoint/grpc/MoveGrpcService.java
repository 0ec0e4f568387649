package io.grove.server.endpoint.grpc;

import io.grove.codec.FormatException;
import io.grove.codec.MoveCodec;
import io.grove.command.Command;
import io.grove.command.MoveProgress;
import io.grove.move.v1.MoveRequest;
import io.grove.move.v1.MoveResponse;
import io.grove.move.v1.MoveServiceGrpc;
import io.grove.server.config.Settings;
import io.grove.server.config.ZooKeeperSettings;
import io.grove.server.endpoint.EndpointServices;
import io.grove.server.endpoint.grpc.mapping.RefusedException;
import io.grove.server.pipeline.RequestPipeline;
import io.grove.server.request.Operation;
import io.grove.server.request.Request;
import io.grpc.stub.StreamObserver;

/** Takes the steps of {@code grove move}. */
final class MoveGrpcService extends MoveServiceGrpc.MoveServiceImplBase {
    private final EndpointServices services;
    private final UnaryAnswers calls;

    MoveGrpcService(EndpointServices services, UnaryAnswers calls) {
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
                        ? pipeline.move(step(request), Callers.current(), timeoutMs)
                        : pipeline.submitUnary(new Request.Sync(), Callers.current(), timeoutMs),
                answer -> progress());
    }

    private static Command.Move step(MoveRequest request) {
        try {
            return MoveCodec.decode(request.getStep());
        } catch (FormatException e) {
            throw RefusedException.badArguments(String.valueOf(e.getMessage()));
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
