package io.grove.server.endpoint.grpc;

import com.google.protobuf.ByteString;
import io.grove.access.Tenant;
import io.grove.history.Moment;
import io.grove.history.v1.Origin;
import io.grove.history.v1.ReadHistoryRequest;
import io.grove.history.v1.ReadHistoryResponse;
import io.grove.machine.MachineState;
import io.grove.server.endpoint.EndpointServices;
import io.grove.server.endpoint.grpc.mapping.RejectedException;
import io.grove.server.history.replay.SubtreeReplay;
import io.grove.server.read.Visibility;
import io.grove.server.request.Operation;
import io.grove.server.request.Overload;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply.Rejection;
import io.grove.server.shares.FairWork;
import io.grove.server.shares.Owner;
import io.grove.snapshot.HeapTooSmallException;
import io.grove.tree.Caller;
import io.grove.tree.ZnodePath;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replays the history for callers without the duty BACKUP: one replay at a time, scheduled fairly, and without using
 * the administrators' slots. A replay holds a second state, which must fit into {@code state.bytes.max} together with
 * the current state.
 */
final class SubtreeHistoryCalls {
    private static final Logger LOG = LoggerFactory.getLogger(SubtreeHistoryCalls.class);
    private static final int WAITING_MAX = 16;
    private static final int PATHS_MAX = 2;
    private static final long REPLAY_SECONDS_MAX = 60;
    private static final long RETRY_AFTER_MS = 5_000;

    /** The keep-alive interval. The client waits only a short time for each message. */
    private static final long KEEP_ALIVE_MS = 500;

    private final EndpointServices services;
    private final FairWork replays;

    SubtreeHistoryCalls(EndpointServices services, Executor thread) {
        this.services = services;
        this.replays = new FairWork(
                thread,
                1,
                WAITING_MAX,
                () -> overloaded(WAITING_MAX
                        + " replays of the history are queued on this member, and this caller has"
                        + " its share of them"));
    }

    private static RejectedException overloaded(String why) {
        return new RejectedException(Rejection.overloaded(Overload.BACKUPS, why, RETRY_AFTER_MS));
    }

    /**
     * Starts a call; returns empty if it has no paths, or if administrators are named and the caller does not own a
     * tenant that contains the paths. The future fails with {@link RejectedException}.
     */
    Optional<CompletableFuture<?>> begin(
            ReadHistoryRequest request,
            Caller caller,
            Origin.Builder origin,
            FlowControlledStream<ReadHistoryResponse> response) {
        MachineState state = services.core().state();
        Visibility visibility = Visibility.owned(state, caller);
        List<String> paths = request.getPathsList();
        if (paths.isEmpty() || paths.size() > PATHS_MAX) {
            return Optional.empty();
        }
        Tenant ofFirst = visibility.tenantAt(paths.getFirst());
        Tenant tenant =
                paths.stream().allMatch(path -> Objects.equals(ofFirst, visibility.tenantAt(path))) ? ofFirst : null;
        if (tenant == null && state.hasAdministrators()) {
            return Optional.empty();
        }
        List<ZnodePath> tops;
        try {
            tops = paths.stream().distinct().map(ZnodePath::new).toList();
        } catch (IllegalArgumentException malformed) {
            return Optional.of(CompletableFuture.failedFuture(
                    RejectedException.badArguments(String.valueOf(malformed.getMessage()))));
        }
        Moment from = request.hasAfterIndex()
                ? Moment.ofZxid(request.getAfterZxid())
                : new Moment(request.getZxid(), request.getTimeMs());
        SubtreeReplay.Query query = new SubtreeReplay.Query(caller, tenant, tops, from, request.getOnlyState());
        ReadHistoryResponse first = ReadHistoryResponse.newBuilder()
                .setOrigin(origin.setOnlySubtrees(true))
                .build();
        response.putImmediately(first);
        CompletableFuture<?> done =
                replays.submit(Owner.of(caller, Owner.ANY_CONNECTION).in(tenant == null ? "" : tenant.name()), () -> {
                    replay(query, response);
                    return true;
                });
        keepAlive(response, done);
        return Optional.of(done);
    }

    private void keepAlive(FlowControlledStream<ReadHistoryResponse> response, CompletableFuture<?> done) {
        if (!done.isDone()) {
            response.offer(data(ByteString.EMPTY));
            services.scheduler().schedule(() -> keepAlive(response, done), KEEP_ALIVE_MS);
        }
    }

    private static ReadHistoryResponse data(ByteString bytes) {
        return ReadHistoryResponse.newBuilder().setData(bytes).build();
    }

    private void replay(SubtreeReplay.Query query, FlowControlledStream<ReadHistoryResponse> response) {
        long start = services.ticker().nanos();
        Runnable check = () -> {
            if (response.isCancelled()
                    || services.ticker().nanos() - start > TimeUnit.SECONDS.toNanos(REPLAY_SECONDS_MAX)) {
                throw overloaded(
                        "the history replay was stopped after " + REPLAY_SECONDS_MAX + " s to let other requests run");
            }
        };
        LongSupplier freeBytes = () -> services.core().stateLimit().bytesMax()
                - services.core().state().footprint().bytes();
        try {
            check.run();
            services.audit()
                    .done(
                            query.caller(),
                            Operation.READ_HISTORY,
                            query.tops().stream().map(ZnodePath::value).toList());
            OutputStream out = response.bytes(bytes -> {
                check.run();
                return data(bytes);
            });
            new SubtreeReplay(query, services.core()::state, services.history().get(), check, out).run(freeBytes);
        } catch (SubtreeReplay.UnreadableException e) {
            throw new RejectedException(Rejection.of(RejectionReason.NO_AUTH, String.valueOf(e.getMessage())));
        } catch (HeapTooSmallException e) {
            throw new RejectedException(Rejection.of(
                    RejectionReason.TOO_LARGE,
                    "a historical state does not fit beside the current state within state.bytes.max: ask an"
                            + " administrator or a user with the duty BACKUP"));
        } catch (FlowControlledStream.NotReadException e) {
            throw overloaded("the client did not read the response in time");
        } catch (IOException e) {
            // The cause is only logged, not sent to the client, because it may name other tenants' znodes.
            LOG.warn("event=call_failed operation=read_history reason=\"{}\"", e.toString());
            throw new RejectedException(
                    Rejection.of(RejectionReason.INTERNAL, "the member cannot replay its history; see its log"));
        }
    }
}
