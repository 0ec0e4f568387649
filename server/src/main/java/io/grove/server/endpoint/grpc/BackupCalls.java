package io.grove.server.endpoint.grpc;

import io.grove.access.Duty;
import io.grove.api.v1.BackupRequest;
import io.grove.api.v1.BackupResponse;
import io.grove.machine.MachineState;
import io.grove.server.config.Settings;
import io.grove.server.endpoint.EndpointServices;
import io.grove.server.endpoint.Overloads;
import io.grove.server.endpoint.StreamTimes;
import io.grove.server.endpoint.grpc.mapping.ErrorMapping;
import io.grove.server.endpoint.grpc.mapping.Headers;
import io.grove.server.metrics.ServerMeters;
import io.grove.server.request.Consistency;
import io.grove.server.request.Operation;
import io.grove.server.request.Overload;
import io.grove.server.request.Query;
import io.grove.server.request.ReadOptions;
import io.grove.server.request.RefusalReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Reply.Refusal;
import io.grove.server.request.Request;
import io.grove.tree.Caller;
import io.grove.tree.SessionId;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Backups, one at a time. Each has its own thread, which writes as fast as the client reads. The state is immutable, so
 * other requests continue meanwhile; a slow client costs only the memory for the parts that were replaced since.
 */
final class BackupCalls {
    private static final Logger LOG = LoggerFactory.getLogger(BackupCalls.class);
    private static final long RETRY_AFTER_MS = 5_000;

    private final EndpointServices services;
    private final Headers headers;
    private final Executor executor;
    private final Executor writer;
    private final AtomicBoolean isBusy = new AtomicBoolean();

    /**
     * Creates it.
     *
     * @param executor sends the refusals
     * @param writer writes backups, which takes long
     */
    BackupCalls(EndpointServices services, Headers headers, Executor executor, Executor writer) {
        this.services = services;
        this.headers = headers;
        this.executor = executor;
        this.writer = writer;
    }

    void run(BackupRequest request, StreamObserver<BackupResponse> observer) {
        long start = services.ticker().nanos();
        ServerCallStreamObserver<BackupResponse> call = (ServerCallStreamObserver<BackupResponse>) observer;
        BackupStream stream = new BackupStream(call);
        Caller caller = Callers.current();
        services.core()
                .grantReports()
                .checkDuty(services.core().state(), caller, SessionId.NONE, Duty.BACKUP, Operation.BACKUP);
        // After this read, the member's state is fresh enough for the backup.
        Request.Read check = new Request.Read(
                new Query.CheckDuty(Duty.BACKUP, null),
                new ReadOptions(request.getStale() ? Consistency.STALE : Consistency.LINEARIZABLE, 0));
        long timeoutMs = services.config().get(Settings.REQUEST_TIMEOUT);
        UnaryAnswers.whenAnswered(
                services.core().pipeline().submitUnary(check, caller, timeoutMs), executor, answer -> {
                    if (answer.reply() instanceof Refusal refusal) {
                        refuse(call, refusal, start);
                    } else if (answer.reply() instanceof Reply.Decided decided
                            && !decided.decision().isAllowed()) {
                        refuse(
                                call,
                                Refusal.of(
                                        RefusalReason.NO_AUTH,
                                        decided.decision().reason()),
                                start);
                    } else if (!isBusy.compareAndSet(false, true)) {
                        refuse(
                                call,
                                Refusal.overloaded(
                                        Overload.BACKUPS, "this member makes another backup", RETRY_AFTER_MS),
                                start);
                    } else {
                        services.audit().done(caller, SessionId.NONE, Operation.BACKUP);
                        writer.execute(() -> write(stream, call, start));
                    }
                });
    }

    private void write(BackupStream stream, ServerCallStreamObserver<BackupResponse> call, long start) {
        MachineState state = services.core().state();
        try {
            stream.send(headers.at(state.zxid()), state, services.ensemble().get());
            LOG.info("event=backup zxid={} bytes={}", state.zxid(), stream.bytes());
            ended(ServerMeters.OK, start);
        } catch (IOException e) {
            LOG.warn("event=backup_ended zxid={} bytes={} cause=\"{}\"", state.zxid(), stream.bytes(), e.getMessage());
            refuse(
                    call,
                    Refusal.overloaded(Overload.BACKUPS, "the backup was not read in time", RETRY_AFTER_MS),
                    start);
        } catch (RuntimeException | Error e) {
            LOG.error("event=defect operation={}", Operation.BACKUP, e);
            refuse(call, Refusal.of(RefusalReason.INTERNAL, "a defect of the member"), start);
        } finally {
            isBusy.set(false);
        }
    }

    private void refuse(ServerCallStreamObserver<BackupResponse> call, Refusal refusal, long start) {
        if (!call.isCancelled()) {
            call.onError(ErrorMapping.toException(refusal));
        }
        Overloads.count(services.meters(), refusal);
        ended(StreamTimes.result(refusal), start);
    }

    private void ended(String result, long start) {
        services.meters()
                .requestAnswered(Operation.BACKUP, result, services.ticker().nanos() - start);
    }
}
