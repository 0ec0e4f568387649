package io.grove.server.pipeline.stream;

import io.grove.machine.MachineState;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.pipeline.checks.AdmissionController;
import io.grove.server.read.ReadGate;
import io.grove.server.request.Overload;
import io.grove.server.request.ReadOptions;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.request.ServerResponse;
import io.grove.server.session.SessionConnection;
import io.grove.server.state.LocalState;
import io.grove.server.write.SessionLane;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs a stream's non-write requests, each when all earlier requests are done and this member is fresh enough for it.
 * Guarded by the state lock.
 */
final class StreamOrder {
    private static final long RETRY_AFTER_MS = 100;

    private final LocalState state;
    private final ReadGate gate;
    private final SessionConnection connection;
    private final AdmissionController.Share share;
    private final SessionLane lane;
    private final int requestsMax;
    private final long timeoutMs;

    /**
     * A request that {@link #admit} has admitted.
     *
     * @param rateLimitWait the wait for a tenant's rate limit, or null
     */
    record Admitted(long xid, long bytes, StreamTenant.@Nullable Wait rateLimitWait) {}

    StreamOrder(
            LocalState state,
            ReadGate gate,
            GroveConfig config,
            SessionConnection connection,
            AdmissionController.Share share,
            SessionLane lane) {
        this.state = state;
        this.gate = gate;
        this.connection = connection;
        this.share = share;
        this.lane = lane;
        this.requestsMax = 2 * config.get(Settings.WRITES_IN_FLIGHT_MAX);
        // A ZooKeeper client would lose its connection with the request, so it waits as long as its session allows.
        this.timeoutMs = Math.max(
                config.get(Settings.REQUEST_TIMEOUT), connection.kind().repeatsRequests() ? 0 : connection.timeoutMs());
    }

    /** Whether no request of the stream waits. Needs no lock. */
    boolean isIdle() {
        return lane.isIdle();
    }

    /** Reserves capacity for a request, which the methods below release; returns null, or the rejection. */
    Reply.@Nullable Rejection admit(Request request, long bytes) {
        if (lane.size() >= requestsMax) {
            return Reply.Rejection.overloaded(
                    Overload.REQUESTS, "the stream has too many requests in flight", RETRY_AFTER_MS);
        }
        return share.admit(bytes, awaitedZxid(request) > state.current().zxid());
    }

    private static long awaitedZxid(Request request) {
        if (request instanceof Request.Read read) {
            return read.options().minZxid();
        }
        if (request instanceof Request.AddWatch add) {
            return add.fromZxid().orElse(0);
        }
        return request instanceof Request.RearmWatches rearm ? rearm.seenZxid() : 0;
    }

    /** Responds immediately, ahead of any waiting requests. */
    void respondNow(long xid, long bytes, Reply reply) {
        share.release(bytes);
        connection.reply(xid, reply);
    }

    /** Makes all later requests wait until the returned task has run, which needs the state lock. */
    Runnable pause() {
        SessionLane.ReadStep pause = lane.waitingRead(root -> {}, null);
        return () -> lane.ready(pause, state.current());
    }

    /** Responds after all earlier requests. */
    void respond(Admitted request, ReadOptions options, Function<MachineState, ServerResponse> responseAt) {
        run(
                request,
                options,
                root -> connection.reply(request.xid(), responseAt.apply(root)),
                null,
                SessionLane.Backpressure.NONE);
    }

    /** Responds after all earlier requests, with a reply that does not come from the state. */
    void await(long xid, long bytes, CompletableFuture<Reply> reply) {
        SessionLane.ReadStep waiting = lane.waitingRead(
                root -> {
                    share.release(bytes);
                    connection.reply(xid, ServerResponse.at(root.zxid(), reply.join()));
                },
                null);
        CompletableFuture<?> _ = reply.thenRun(() -> state.locked(() -> lane.ready(waiting, state.current())));
    }

    /**
     * Runs {@code body} on a state that is fresh enough for a linearizable read, and holds back later writes until
     * then. After a timeout, it is skipped.
     */
    void check(Consumer<MachineState> body) {
        SessionLane.ReadStep check = lane.waitingCheck(body);
        Consumer<Reply.Rejection> skip = late -> lane.skip(check, state.current());
        gate.pass(ReadOptions.LINEARIZABLE, timeoutMs, root -> lane.ready(check, root), skip);
    }

    /**
     * Runs a request after all earlier requests, or {@code onOvertaken} if the state may already show a later write of
     * the session; see {@link SessionLane#read}.
     */
    void run(
            Admitted request,
            ReadOptions options,
            Consumer<MachineState> body,
            @Nullable Runnable onOvertaken,
            SessionLane.Backpressure backpressure) {
        long bytes = request.bytes();
        StreamTenant.Wait rateLimitWait = request.rateLimitWait();
        Consumer<MachineState> step = root -> {
            share.release(bytes);
            body.accept(root);
        };
        Runnable overtaken = onOvertaken == null
                ? null
                : () -> {
                    share.release(bytes);
                    onOvertaken.run();
                };
        MachineState current = state.current();
        if (rateLimitWait == null && gate.isOpen(options, current)) {
            lane.read(current, step, overtaken, backpressure);
            return;
        }
        SessionLane.ReadStep waiting = lane.waitingRead(step, overtaken, backpressure);
        int waitsAhead = options.minZxid() > current.zxid() ? 1 : 0;
        share.addWaitsAhead(waitsAhead);
        Consumer<MachineState> proceed = root -> {
            share.addWaitsAhead(-waitsAhead);
            lane.ready(waiting, root);
        };
        Consumer<Reply.Rejection> reject = rejection -> {
            share.addWaitsAhead(-waitsAhead);
            if (!connection.isReleased()) {
                share.release(bytes);
            }
            connection.reply(request.xid(), rejection);
            lane.skip(waiting, state.current());
        };
        Runnable pass = () -> gate.pass(options, connection, timeoutMs, proceed, reject);
        if (rateLimitWait == null) {
            pass.run();
        } else {
            rateLimitWait.then(rejection -> {
                if (rejection == null) {
                    pass.run();
                } else {
                    reject.accept(rejection);
                }
            });
        }
    }
}
