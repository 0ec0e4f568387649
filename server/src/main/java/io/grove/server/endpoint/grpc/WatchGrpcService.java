package io.grove.server.endpoint.grpc;

import io.grove.api.v1.PollRequest;
import io.grove.api.v1.PollResponse;
import io.grove.api.v1.WatchRequest;
import io.grove.api.v1.WatchResponse;
import io.grove.api.v1.WatchServiceGrpc;
import io.grove.server.config.Settings;
import io.grove.server.endpoint.EndpointServices;
import io.grove.server.endpoint.Overloads;
import io.grove.server.endpoint.SerialDrain;
import io.grove.server.endpoint.grpc.mapping.ErrorMapping;
import io.grove.server.endpoint.grpc.mapping.Headers;
import io.grove.server.endpoint.grpc.mapping.RejectedException;
import io.grove.server.endpoint.grpc.mapping.WatchMapping;
import io.grove.server.longpoll.PollCall;
import io.grove.server.pipeline.stream.WatchStream;
import io.grove.server.request.Operation;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.shares.FairTenantExecutor;
import io.grove.server.watch.Watch;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Watches of clients without a session stream. */
final class WatchGrpcService extends WatchServiceGrpc.WatchServiceImplBase {
    private final EndpointServices services;
    private final UnaryResponses calls;
    private final WaitingCalls waits;
    private final Headers headers;
    private final Executor executor;
    private final CallRequests requests;

    WatchGrpcService(
            EndpointServices services, UnaryResponses calls, WaitingCalls waits, Headers headers, Executor executor) {
        this.requests = new CallRequests(services);
        this.calls = calls;
        this.waits = waits;
        this.services = services;
        this.headers = headers;
        this.executor = new FairTenantExecutor(
                executor,
                (task, nanos) -> services.scheduler()
                        .schedule(() -> executor.execute(task), TimeUnit.NANOSECONDS.toMillis(nanos)));
    }

    @Override
    public void poll(PollRequest request, StreamObserver<PollResponse> observer) {
        calls.run(
                Operation.POLL,
                observer,
                timeoutMs -> {
                    Watch watch = WatchMapping.watch(request);
                    OptionalLong fromZxid = WatchMapping.fromZxid(request.hasFromZxid(), request.getFromZxid());
                    ClientLimits.admit(fromZxid.isPresent());
                    requests.record(Operation.POLL, new Request.AddWatch(watch, fromZxid));
                    return waits.start(new PollCall(waits.context(timeoutMs), watch, fromZxid), request.getWait());
                },
                response -> WatchMapping.toResponse((Reply.Polled) response.reply())
                        .setHeader(headers.of(response))
                        .build());
    }

    @Override
    public void watch(WatchRequest request, StreamObserver<WatchResponse> observer) {
        long start = services.ticker().nanos();
        Consumer<String> measure = result -> services.meters()
                .requestCompleted(Operation.ADD_WATCH, result, services.ticker().nanos() - start);
        Watch watch;
        OptionalLong fromZxid;
        long markEveryMs;
        try {
            watch = WatchMapping.watch(request);
            markEveryMs =
                    WatchMapping.progressIntervalMs(request, services.config().get(Settings.KEEP_ALIVE));
            fromZxid = WatchMapping.fromZxid(request.hasFromZxid(), request.getFromZxid());
            ClientLimits.admit(fromZxid.isPresent());
        } catch (RejectedException e) {
            Overloads.count(services.meters(), e.rejection());
            measure.accept(e.rejection().reason().label());
            observer.onError(ErrorMapping.toException(e.rejection()));
            return;
        }
        requests.record(Operation.ADD_WATCH, new Request.AddWatch(watch, fromZxid));
        ServerCallStreamObserver<WatchResponse> call = (ServerCallStreamObserver<WatchResponse>) observer;
        WatchDrain drain = new WatchDrain(headers, services.meters(), call, measure);
        SerialDrain serial = new SerialDrain(executor, drain::drain);
        call.setOnReadyHandler(serial::request);
        call.setOnCancelHandler(drain::stop);
        // The close handler runs even when a bug has ended the call.
        call.setOnCloseHandler(drain::stop);

        WatchStream stream = services.core()
                .pipeline()
                .streams()
                .watch(watch, fromZxid, Callers.current(), Runnable::run, serial::request);
        serial.follow(services.core()::state, stream.outbox());
        stream.expireWith(Callers.proof(), services.core().credentials());
        drain.start(stream, mark -> services.scheduler().repeat(mark, markEveryMs));
        serial.request();
    }
}
