package io.grove.client.internal.session;

import io.grove.api.v1.Request;
import io.grove.api.v1.Response;
import io.grove.client.Acl;
import io.grove.client.AclOptions;
import io.grove.client.ClientConfig;
import io.grove.client.Committed;
import io.grove.client.CreateMode;
import io.grove.client.CreateOptions;
import io.grove.client.Credential;
import io.grove.client.DeleteOptions;
import io.grove.client.DeleteTreeOptions;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.Identity;
import io.grove.client.Operation;
import io.grove.client.OperationResult;
import io.grove.client.Quota;
import io.grove.client.ReadOptions;
import io.grove.client.Root;
import io.grove.client.Scan;
import io.grove.client.ScanOptions;
import io.grove.client.SessionHandover;
import io.grove.client.SessionInfo;
import io.grove.client.SessionListener;
import io.grove.client.SessionState;
import io.grove.client.SetOptions;
import io.grove.client.Tracing;
import io.grove.client.TurnWatch;
import io.grove.client.Watch;
import io.grove.client.WatchListener;
import io.grove.client.WatchMode;
import io.grove.client.WatchOptions;
import io.grove.client.internal.request.CallTrace;
import io.grove.client.internal.request.ErrorMapping;
import io.grove.client.internal.request.PathRules;
import io.grove.client.internal.request.PendingRequest;
import io.grove.client.internal.request.PendingRequest.Lifetime;
import io.grove.client.internal.request.Promise;
import io.grove.client.internal.request.ReadRequests;
import io.grove.client.internal.request.ReadResponses;
import io.grove.client.internal.request.Reads;
import io.grove.client.internal.request.RequestMapping;
import io.grove.client.internal.request.ResponseMapping;
import io.grove.client.internal.request.RootMapping;
import io.grove.client.internal.request.WatchRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The implementation of the client: converts calls to requests and passes them to the {@link SessionConnection}.
 * Thread-safe.
 */
public final class StreamClient extends Reads implements GroveClient {
    private static final Logger LOG = LoggerFactory.getLogger(StreamClient.class);

    private final WatchRegistry watches;
    private final SessionStatus status;
    private final SessionConnection connection;
    private final Duration requestTimeout;
    private final Lifetime lifetime;
    private final @Nullable Tracing tracing;
    private final Root root;

    public StreamClient(ClientConfig config, ClientRuntime runtime) {
        watches = new WatchRegistry();
        status = new SessionStatus();
        connection = new SessionConnection(config, runtime, watches, status);
        requestTimeout = config.requestTimeout();
        lifetime = Lifetime.REQUEST_TIMEOUT;
        tracing = config.tracing();
        root = config.root();
    }

    /** A view of the same client, in which {@code lifetime} determines how long requests wait for their responses. */
    private StreamClient(StreamClient origin, Lifetime lifetime) {
        watches = origin.watches;
        status = origin.status;
        connection = origin.connection;
        requestTimeout = origin.requestTimeout;
        this.lifetime = lifetime;
        tracing = origin.tracing;
        root = origin.root;
    }

    public void start() {
        connection.start();
    }

    @Override
    public CompletableFuture<OperationResult.Created> create(
            String path, byte @Nullable [] data, CreateOptions options) {
        guardIfContender(options);
        TurnWatch turn = options.turn();
        var watch = turn == null ? null : watches.registerLockWatch(path, turn.listener(), lifetime);
        return call(path, watch, () -> RequestMapping.create(path, data, options, watch), ResponseMapping::created);
    }

    /** The contenders of all locks and elections are ephemeral sequential znodes. */
    private void guardIfContender(CreateOptions options) {
        if (options.mode() == CreateMode.EPHEMERAL_SEQUENTIAL) {
            connection.guardLocks();
        }
    }

    @Override
    public CompletableFuture<OperationResult.Deleted> delete(String path, DeleteOptions options) {
        return call(path, null, () -> RequestMapping.delete(path, options), ResponseMapping::deleted);
    }

    @Override
    public CompletableFuture<OperationResult.TreeDeleted> deleteTree(String path, DeleteTreeOptions options) {
        return call(path, null, () -> RequestMapping.deleteTree(path, options), ResponseMapping::treeDeleted);
    }

    @Override
    public CompletableFuture<OperationResult.Added> add(String path, long delta) {
        return call(path, null, () -> RequestMapping.add(path, delta), ResponseMapping::added);
    }

    @Override
    public CompletableFuture<OperationResult.Updated> setAcl(String path, Acl acl, AclOptions options) {
        return call(path, null, () -> RequestMapping.setAcl(path, acl, options), ResponseMapping::aclSet);
    }

    @Override
    public CompletableFuture<Long> setQuota(String path, Quota quota) {
        return call(path, null, () -> RequestMapping.setQuota(path, quota), ResponseMapping::zxid);
    }

    @Override
    public CompletableFuture<List<Identity>> authenticate(Credential credential) {
        return call(null, null, () -> RequestMapping.authenticateForApplication(credential), ReadResponses::identities);
    }

    @Override
    public Scan scan(String path, ScanOptions options, ReadOptions read) {
        return new PagedScan(token -> call(
                path,
                null,
                () -> Request.newBuilder()
                        .setScan(ReadRequests.scan(path, options, read).toBuilder()
                                .setPageToken(token))
                        .build(),
                ReadResponses::scan));
    }

    @Override
    public CompletableFuture<OperationResult.Updated> set(String path, byte @Nullable [] data, SetOptions options) {
        return call(path, null, () -> RequestMapping.set(path, data, options), ResponseMapping::updated);
    }

    @Override
    public CompletableFuture<Committed> commit(List<Operation> operations) {
        for (Operation operation : operations) {
            if (operation instanceof Operation.Create create) {
                guardIfContender(create.options());
            }
        }
        return call(null, null, () -> RequestMapping.commit(operations), ResponseMapping::committed);
    }

    @Override
    public CompletableFuture<Watch> addWatch(
            String path, WatchMode mode, WatchOptions options, WatchListener listener) {
        var entry = watches.register(path, mode, options, Objects.requireNonNull(listener, "listener"), lifetime);
        return call(path, entry, () -> RequestMapping.addWatch(entry), response -> new Handle(entry));
    }

    @Override
    public CompletableFuture<Void> removeWatches(String path, WatchListener listener) {
        return removeAt(path, entry -> entry.listener.equals(listener));
    }

    @Override
    public CompletableFuture<Void> removeWatches(String path) {
        return removeAt(path, entry -> true);
    }

    private CompletableFuture<Void> removeAt(String path, Predicate<WatchRegistry.Entry> which) {
        try {
            PathRules.check(path);
        } catch (IllegalArgumentException e) {
            return CompletableFuture.failedFuture(ErrorMapping.badArguments(path, e));
        }
        return remove(watches.find(lifetime, entry -> entry.path.equals(path) && which.test(entry)));
    }

    @Override
    public CompletableFuture<Void> removeAllWatches() {
        return remove(watches.find(lifetime, entry -> true));
    }

    /**
     * Removes watches one by one: a request for all watches of a path, or of the stream, would also remove watches that
     * another thread is registering concurrently, which this client would still treat as registered.
     */
    private CompletableFuture<Void> remove(List<WatchRegistry.Entry> entries) {
        return CompletableFuture.allOf(entries.stream().map(this::remove).toArray(CompletableFuture[]::new));
    }

    private CompletableFuture<Void> remove(WatchRegistry.Entry entry) {
        entry.removed = true;
        if (!watches.holds(entry)) {
            return CompletableFuture.completedFuture(null);
        }
        return this.<Boolean>call(entry.path, entry, () -> RequestMapping.removeWatch(entry), response -> true)
                .thenApply(done -> null);
    }

    @Override
    public CompletableFuture<SessionInfo> connected() {
        return connection.opened().future();
    }

    @Override
    public CompletableFuture<SessionInfo> connectedInTime() {
        return connection.opened().inTime();
    }

    @Override
    public Optional<SessionInfo> session() {
        return Optional.ofNullable(status.info());
    }

    @Override
    public Optional<String> ensembleId() {
        return status.ensembleId();
    }

    @Override
    public SessionState state() {
        return status.state();
    }

    @Override
    public Optional<String> connectionProblem() {
        return status.problem();
    }

    @Override
    public Duration leaseRemaining() {
        return Duration.ofNanos(connection.leaseRemainingNanos());
    }

    @Override
    public Root root() {
        return root;
    }

    @Override
    public long lastZxidSeen() {
        return status.lastZxidSeen();
    }

    @Override
    public void addSessionListener(SessionListener listener) {
        status.addListener(Objects.requireNonNull(listener, "listener"));
    }

    @Override
    public void removeSessionListener(SessionListener listener) {
        status.removeListener(listener);
    }

    @Override
    public Duration requestTimeout() {
        return lifetime == Lifetime.SESSION ? super.requestTimeout() : requestTimeout;
    }

    @Override
    public boolean onCallbackThread() {
        return connection.callbackQueue().isCurrentThread();
    }

    @Override
    public GroveClient patient() {
        return new StreamClient(this, Lifetime.SESSION);
    }

    @Override
    public CompletableFuture<Void> closeAsync() {
        return connection.close().copy();
    }

    @Override
    public CompletableFuture<SessionHandover> leave(Duration linger) {
        if (Objects.requireNonNull(linger, "linger").isNegative()) {
            return CompletableFuture.failedFuture(
                    new GroveException(GroveException.Reason.BAD_ARGUMENTS, "linger " + linger + " is negative"));
        }
        return connection.leave(linger).copy();
    }

    @Override
    public void close() {
        CompletableFuture<Void> closed = closeAsync();
        if (onCallbackThread()) {
            return;
        }
        try {
            closed.get(requestTimeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            LOG.info("event=closing_in_background reason=\"a callback is still running, or the process is stalled\"");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            throw new IllegalStateException("closing has failed", e);
        }
    }

    @Override
    protected ReadOptions effective(ReadOptions options) {
        return options;
    }

    @Override
    protected WatchRegistry.@Nullable Entry watch(String path, WatchMode mode, ReadOptions options) {
        return options.watch() == null
                ? null
                : watches.register(path, mode, WatchOptions.all(), options.watch(), lifetime);
    }

    @Override
    protected <T> CompletableFuture<T> call(
            @Nullable String path,
            WatchRegistry.@Nullable Entry watch,
            Supplier<Request> request,
            Function<Response, T> mapping) {
        PendingRequest<T> pending;
        try {
            Request asked = RootMapping.whole(root, request.get());
            Promise<T> promise = new Promise<>(connection.callbackQueue(), CallTrace.begin(tracing, asked, path));
            pending = new PendingRequest<>(asked, mapping, watch, lifetime, promise);
        } catch (IllegalArgumentException e) {
            if (watch != null) {
                watches.drop(watch);
            }
            return CompletableFuture.failedFuture(ErrorMapping.badArguments(path, e));
        }
        connection.submit(pending);
        return pending.future();
    }

    private final class Handle implements Watch {
        private final WatchRegistry.Entry entry;

        Handle(WatchRegistry.Entry entry) {
            this.entry = entry;
        }

        @Override
        public String path() {
            return entry.path;
        }

        @Override
        public WatchMode mode() {
            return entry.mode;
        }

        @Override
        public CompletableFuture<Void> remove() {
            return StreamClient.this.remove(entry);
        }
    }
}
