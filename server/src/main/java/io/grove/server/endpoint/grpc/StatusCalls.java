package io.grove.server.endpoint.grpc;

import io.grove.api.v1.CheckDepth;
import io.grove.api.v1.GetStatusRequest;
import io.grove.api.v1.GetStatusResponse;
import io.grove.api.v1.MemberChecks;
import io.grove.machine.MachineState;
import io.grove.server.check.CheckReport;
import io.grove.server.endpoint.EndpointServices;
import io.grove.server.endpoint.grpc.mapping.ErrorMapping;
import io.grove.server.request.Overload;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply.Rejection;
import io.grove.tree.Caller;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

/** Handles {@code GetStatus}, which is open to anonymous callers even where authentication is required. */
final class StatusCalls {
    /**
     * The maximum callers waiting for checks. Callers with the duty OBSERVE have a separate quota, so that other
     * callers cannot lock them out.
     */
    static final int WAITING_MAX = 100;

    private static final long RETRY_AFTER_MS = 1_000;

    private final EndpointServices services;
    private final OwnStatus own;
    private final Zones zones;
    private final Semaphore waitingObservers = new Semaphore(WAITING_MAX);
    private final Semaphore waitingOthers = new Semaphore(WAITING_MAX);

    StatusCalls(EndpointServices services, OwnStatus own, Zones zones) {
        this.services = services;
        this.own = own;
        this.zones = zones;
    }

    void respond(GetStatusRequest request, StreamObserver<GetStatusResponse> observer) {
        boolean wantsChecks = request.getChecks() != CheckDepth.CHECK_DEPTH_UNSPECIFIED;
        boolean mayObserve = (request.getSetup() || wantsChecks) && mayObserve(Callers.current());
        if (wantsChecks) {
            respondAfterChecks(request, mayObserve, (ServerCallStreamObserver<GetStatusResponse>) observer);
        } else {
            observer.onNext(status(request, mayObserve).build());
            observer.onCompleted();
        }
    }

    /**
     * The status for a console, with the configuration details and the last check results. The console removes what its
     * user may not see.
     */
    GetStatusResponse forConsole() {
        GetStatusResponse.Builder status =
                status(GetStatusRequest.newBuilder().setSetup(true).build(), true);
        services.checks().last().map(this::checks).ifPresentOrElse(status::setChecks, services.checks()::refresh);
        return status.build();
    }

    private boolean mayObserve(Caller caller) {
        MachineState state = services.core().state();
        return services.core().credentials().rejectionOfUnauthenticated(caller) == null
                && state.accessOf(caller).maySeeSetup(state.tree());
    }

    private GetStatusResponse.Builder status(GetStatusRequest request, boolean mayObserve) {
        GetStatusResponse.Builder status = own.current().toBuilder();
        if (request.getSetup() && mayObserve) {
            status.setSetup(SetupMapping.setup(services));
        }
        String zone = Zones.nameOrNone(request.getZone());
        return zone.isEmpty() ? status : status.setZoneAdvice(zones.advice(zone));
    }

    private void respondAfterChecks(
            GetStatusRequest request, boolean mayObserve, ServerCallStreamObserver<GetStatusResponse> observer) {
        Semaphore waiting = mayObserve ? waitingObservers : waitingOthers;
        if (!waiting.tryAcquire()) {
            observer.onError(ErrorMapping.toException(Rejection.overloaded(
                    Overload.CALLS, WAITING_MAX + " calls already wait for this member's checks", RETRY_AFTER_MS)));
            return;
        }
        // With a handler set, gRPC drops a response to a disconnected client instead of throwing an exception.
        observer.setOnCancelHandler(() -> {});
        boolean isFull = mayObserve && request.getChecks() == CheckDepth.CHECK_DEPTH_FULL;
        CompletableFuture<CheckReport> report =
                isFull ? services.checks().full() : services.checks().quick();
        CompletableFuture<?> _ = report.thenApply(this::checks)
                .thenApply(checks -> status(request, mayObserve)
                        .setChecks(mayObserve ? checks : CheckMapping.withoutDetails(checks))
                        .build())
                .whenComplete((status, failure) -> {
                    waiting.release();
                    if (failure == null) {
                        observer.onNext(status);
                        observer.onCompleted();
                    } else {
                        observer.onError(ErrorMapping.toException(Rejection.of(
                                RejectionReason.INTERNAL, "the checks have failed: see the member's log")));
                    }
                });
    }

    private MemberChecks checks(CheckReport report) {
        return CheckMapping.checks(report, services.ticker().wallMillis());
    }
}
