package io.grove.server.endpoint.grpc;

import io.grove.access.Access;
import io.grove.access.Administrators;
import io.grove.access.Denial;
import io.grove.access.Duty;
import io.grove.history.HistoryException;
import io.grove.history.HistorySink;
import io.grove.history.HistoryWriter;
import io.grove.history.KeptHistory;
import io.grove.history.Moment;
import io.grove.history.v1.HistoryServiceGrpc;
import io.grove.history.v1.Origin;
import io.grove.history.v1.PurgeHistoryRequest;
import io.grove.history.v1.PurgeHistoryResponse;
import io.grove.history.v1.ReadHistoryRequest;
import io.grove.history.v1.ReadHistoryResponse;
import io.grove.machine.MachineState;
import io.grove.server.endpoint.EndpointServices;
import io.grove.server.endpoint.grpc.mapping.RejectedException;
import io.grove.server.history.replay.HistorySensitivity;
import io.grove.server.history.replay.Sensitivity;
import io.grove.server.request.Operation;
import io.grove.server.request.Reply.Rejection;
import io.grove.tree.Caller;
import io.grove.tree.SessionId;
import io.grove.tree.SystemPaths;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Streams and purges this member's history. For callers with the duty BACKUP, it only copies bytes, which the client
 * replays.
 */
final class HistoryGrpcService extends HistoryServiceGrpc.HistoryServiceImplBase {
    /** The maximum concurrent calls; each needs a thread. */
    static final int CALLS_MAX = 3;

    /** A continuous backup polls every few seconds, but gets only one audit record per this interval. */
    private static final long AUDIT_NANOS = TimeUnit.MINUTES.toNanos(10);

    private static final int AUDITED_CALLERS_MAX = 100;

    private final EndpointServices services;
    private final LongCalls calls;
    private final SubtreeHistoryCalls subtrees;
    private final HistorySensitivity sensitivity;

    /** When each recent caller got its last audit record. Guarded by this object. */
    private final Map<Caller, Long> audited = new HashMap<>();

    HistoryGrpcService(
            EndpointServices services,
            HistorySensitivity sensitivity,
            Executor executor,
            Executor threads,
            Executor replays) {
        this.subtrees = new SubtreeHistoryCalls(services, replays);
        this.sensitivity = sensitivity;
        this.services = services;
        this.calls = new LongCalls(
                services, executor, threads, CALLS_MAX, "this member is busy sending its history to other clients");
    }

    @Override
    public void readHistory(ReadHistoryRequest request, StreamObserver<ReadHistoryResponse> observer) {
        calls.run(
                Operation.READ_HISTORY,
                Duty.BACKUP,
                request.getStale(),
                observer,
                (caller, response) -> read(request, caller, response),
                (caller, response) -> subtrees.begin(request, caller, origin(), response));
    }

    /** The files have all data, so a caller who is not named for the duty gets them only while they are public. */
    private void read(ReadHistoryRequest request, Caller caller, FlowControlledStream<ReadHistoryResponse> response)
            throws IOException {
        MachineState state = services.core().state();
        boolean isNamed = state.accessOf(caller).isNamedFor(Duty.BACKUP, state.tree());
        if (!isNamed && sensitivity.ofAll().join() != Sensitivity.PUBLIC) {
            readSubtrees(request, caller, response);
            return;
        }
        if (isNewRead(caller, request)) {
            services.audit().done(caller, SessionId.NONE, Operation.READ_HISTORY);
        }
        response.put(ReadHistoryResponse.newBuilder().setOrigin(origin()).build());
        HistoryWriter writer = new HistoryWriter(response.bytes(
                data -> ReadHistoryResponse.newBuilder().setData(data).build()));
        Runnable stop = () -> {
            throw notPublic();
        };
        write(request, writer, isNamed ? writer : sensitivity.whilePublic(writer, stop));
    }

    private void readSubtrees(
            ReadHistoryRequest request, Caller caller, FlowControlledStream<ReadHistoryResponse> response) {
        try {
            await(subtrees.begin(request, caller, origin(), response).orElseThrow(HistoryGrpcService::notPublic));
        } finally {
            response.end();
        }
    }

    private static void await(CompletableFuture<?> work) {
        try {
            work.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RejectedException rejected ? rejected : e;
        }
    }

    private static RejectedException notPublic() {
        String action = "the history contains protected znodes or hashes of passwords, so reading all of it";
        return new RejectedException(Rejection.of(Administrators.operatorNeeded(action), SystemPaths.ZOOKEEPER));
    }

    private Origin.Builder origin() {
        return Origin.newBuilder()
                .setEnsemble(services.ensemble().get().map(UUID::toString).orElse(""))
                .setTimeMs(services.core().state().timeMs())
                .putAllClockJumps(services.core().logClockJumps())
                .setInContact(services.core().isInContact());
    }

    private synchronized boolean isNewRead(Caller caller, ReadHistoryRequest request) {
        long now = services.ticker().nanos();
        audited.values().removeIf(then -> now - then > AUDIT_NANOS);
        if (request.hasAfterIndex() && audited.containsKey(caller)) {
            return false;
        }
        if (audited.size() < AUDITED_CALLERS_MAX) {
            audited.put(caller, now);
        }
        return true;
    }

    private void write(ReadHistoryRequest request, HistoryWriter writer, HistorySink sink) throws IOException {
        KeptHistory history = services.history().get();
        try {
            if (request.hasAfterIndex()) {
                history.readAfter(Math.max(-1, request.getAfterIndex()), sink);
            } else {
                history.read(new Moment(request.getZxid(), request.getTimeMs()), sink);
            }
            writer.end();
        } catch (HistoryException gap) {
            writer.gap(gap);
        }
    }

    @Override
    public void purgeHistory(PurgeHistoryRequest request, StreamObserver<PurgeHistoryResponse> observer) {
        calls.run(Operation.PURGE_HISTORY, Duty.MEMBERS, false, observer, (caller, response) -> {
            await(new ProtectedPast(sensitivity).allow(services.core().state(), caller, "purging it"));
            if (request.getReplaceBackups()) {
                requireNamedForBackups(caller);
            }
            services.audit().done(caller, SessionId.NONE, Operation.PURGE_HISTORY);
            new MemberPurge(services).run(request);
            response.put(PurgeHistoryResponse.newBuilder()
                    .setMember(services.config().ensemble().self().value())
                    .build());
        });
    }

    /** Backups are the last defense against a client that deletes everything, so no such client may delete them. */
    private void requireNamedForBackups(Caller caller) {
        MachineState state = services.core().state();
        Access access = state.accessOf(caller);
        if (!access.isNamedFor(Duty.BACKUP, state.tree())) {
            Denial denial = Objects.requireNonNullElse(
                    access.lackingInLog(Duty.BACKUP, state.tree()), Administrators.operatorNeeded("deleting backups"));
            throw new RejectedException(Rejection.of(denial, SystemPaths.ZOOKEEPER));
        }
    }
}
