package io.grove.deploy.scenario;

import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import io.grove.api.v1.AddWatchRequest;
import io.grove.client.GroveClient;
import io.grove.client.recipe.DistributedCounter;
import io.grove.client.recipe.DistributedLock;
import io.grove.client.recipe.DistributedReadWriteLock;
import io.grove.client.recipe.DistributedSemaphore;
import io.grove.client.recipe.GroupMembership;
import io.grove.client.recipe.LastingEphemeral;
import io.grove.client.recipe.LeaderElection;
import io.grove.client.recipe.TreeCache;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Performs all scenario actions except requests, using the public client API. */
final class Actions {
    private final Map<String, WatchLog> watches = new HashMap<>();
    private final Map<String, Holding> held = new ConcurrentHashMap<>();
    private final Map<Named, DistributedLock> sharedLocks = new HashMap<>();

    /**
     * The group memberships to restore after a session expiry. Each value is a unique object that identifies the
     * scenario step that joined.
     */
    private final Map<Named, Object> memberships = new ConcurrentHashMap<>();

    /** The present states of caches, followed elections and observed groups, by their names. */
    private final Map<String, Supplier<Value>> states = new HashMap<>();

    /** A lock, permit or leadership. */
    private record Holding(
            Supplier<CompletableFuture<Void>> release,
            Supplier<CompletableFuture<Void>> lost,
            BooleanSupplier isHeld) {}

    /** A map key: the name of a lock or group membership, qualified by the client that uses it. */
    private record Named(Object client, String name) {}

    CompletableFuture<Value> take(ScenarioClient client, String action, Value argument, Struct step) throws Exception {
        String name = argument.getStringValue();
        Struct arguments = argument.getStructValue();
        return switch (action) {
            case "close" -> nothing(client.closeAsync());
            case "watch" -> watch(client.current(), arguments);
            case "events" ->
                CompletableFuture.completedFuture(watches.get(name)
                        .next(step.getFieldsOrThrow("result").getListValue().getValuesCount()));
            case "lock" -> lock(client.current(), arguments, step.containsFields("begin"));
            case "elect", "leader" -> election(client.current(), action, arguments);
            case "release" -> nothing(held.get(name).release().get());
            case "lost" -> nothing(held.get(name).lost().get());
            case "holds" ->
                CompletableFuture.completedFuture(
                        Json.object("held", Json.bool(held.get(name).isHeld().getAsBoolean())));
            case "follow" -> follow(client, arguments);
            case "observe" -> observe(client, arguments);
            case "cache" -> cache(client, arguments);
            case "leads", "observed", "cached" ->
                CompletableFuture.completedFuture(states.get(name).get());
            case "keep" -> keep(client, arguments);
            case "count" -> count(client.current(), arguments);
            case "join", "leave", "members" -> group(client, action, arguments);
            default -> throw new IllegalArgumentException("unknown action: " + action);
        };
    }

    private static CompletableFuture<Value> nothing(CompletableFuture<?> call) {
        return result(call, _ -> Json.NULL);
    }

    /** Converts the result of a call. Canceling the returned future cancels the call. */
    private static <T> CompletableFuture<Value> result(CompletableFuture<T> call, Function<T, Value> json) {
        CompletableFuture<Value> result = call.thenApply(json);
        var _ = result.whenComplete((value, failure) -> call.cancel(true));
        return result;
    }

    private CompletableFuture<Value> watch(GroveClient client, Struct arguments) {
        WatchLog log = new WatchLog();
        watches.put(Json.string(arguments, "as"), log);
        Struct request = arguments.toBuilder().removeFields("as").build();
        return log.register(client, Json.message(request, AddWatchRequest.newBuilder()))
                .thenApply(watch -> Json.NULL);
    }

    private CompletableFuture<Value> lock(GroveClient client, Struct arguments, boolean isBegun)
            throws InterruptedException {
        DistributedLock lock = arguments.containsFields("object")
                ? sharedLocks.computeIfAbsent(
                        new Named(client, Json.string(arguments, "object")), _ -> lockOf(client, arguments))
                : lockOf(client, arguments);
        String name = Json.string(arguments, "as");
        if (!arguments.containsFields("timeoutMs")) {
            return result(inNewThread(lock::acquireAsync), got -> hold(name, got));
        }
        int limitMs = Json.number(arguments, "timeoutMs");
        if (isBegun && limitMs > 0) {
            return result(lock.acquireAsync().orTimeout(limitMs, TimeUnit.MILLISECONDS), got -> hold(name, got));
        }
        return lock.tryAcquire(Duration.ofMillis(limitMs))
                .map(got -> CompletableFuture.completedFuture(hold(name, got)))
                .orElseGet(() -> CompletableFuture.failedFuture(new TimeoutException()));
    }

    private static <T> T inNewThread(Supplier<T> call) {
        return CompletableFuture.supplyAsync(call, task -> new Thread(task).start())
                .join();
    }

    private static DistributedLock lockOf(GroveClient client, Struct arguments) {
        String path = Json.string(arguments, "path");
        if (arguments.containsFields("permits")) {
            int permits = (int) arguments.getFieldsOrThrow("permits").getNumberValue();
            return new DistributedSemaphore(client, path, permits).permit();
        }
        return switch (Json.string(arguments, "side")) {
            case "read" -> new DistributedReadWriteLock(client, path).readLock();
            case "write" -> new DistributedReadWriteLock(client, path).writeLock();
            default -> new DistributedLock(client, path);
        };
    }

    /**
     * Returns a consumer that stores the latest result of an election or group observer, with a count of results, under
     * the name in the argument {@code as}.
     */
    private Consumer<Value> reporter(Struct arguments) {
        AtomicReference<Value> last = new AtomicReference<>(Json.NULL);
        AtomicInteger reports = new AtomicInteger();
        states.put(Json.string(arguments, "as"), last::get);
        return result -> last.set(Json.object(result.getStructValue().toBuilder()
                .putFields("reports", Json.text(Integer.toString(reports.incrementAndGet())))
                .build()));
    }

    private CompletableFuture<Value> follow(ScenarioClient client, Struct arguments) {
        Consumer<Value> report = reporter(arguments);
        return nothing(client.inEachSession(
                session -> new LeaderElection(session, Json.string(arguments, "path"), new byte[0])
                        .watch(leader -> report.accept(Json.object("name", Json.bytes(leader.orElse(null))))),
                () -> true));
    }

    private CompletableFuture<Value> observe(ScenarioClient client, Struct arguments) {
        Consumer<Value> report = reporter(arguments);
        return nothing(client.inEachSession(
                session -> {
                    GroupMembership group = new GroupMembership(session, Json.string(arguments, "path"));
                    return Json.flag(arguments, "withData")
                            ? group.watchWithData(data -> report.accept(membersWithData(data)))
                            : group.watch(names -> report.accept(members(names)));
                },
                () -> true));
    }

    private static CompletableFuture<Value> keep(ScenarioClient client, Struct arguments) {
        byte[] data = Base64.getDecoder().decode(Json.string(arguments, "data"));
        return nothing(new LastingEphemeral(client.sessions(), Json.string(arguments, "path"), data).created());
    }

    private CompletableFuture<Value> cache(ScenarioClient client, Struct arguments) {
        TreeCache<Value> cache = new TreeCache<>(client.sessions(), Json.string(arguments, "path"), Json::bytes);
        states.put(
                Json.string(arguments, "as"),
                () -> Json.object(
                        "nodes",
                        Json.list(cache.values().entrySet().stream()
                                .map(node -> Json.object(Struct.newBuilder()
                                        .putFields("path", Json.text(node.getKey()))
                                        .putFields("data", node.getValue())
                                        .build()))
                                .toList())));
        return nothing(cache.loaded());
    }

    private static CompletableFuture<Value> count(GroveClient client, Struct arguments) {
        DistributedCounter counter = new DistributedCounter(client, Json.string(arguments, "path"));
        return (arguments.containsFields("delta")
                        ? counter.add(Long.parseLong(Json.string(arguments, "delta")))
                        : counter.get())
                .thenApply(value -> Json.object("value", Json.text(value.toString())));
    }

    private Value hold(String name, DistributedLock.Held lock) {
        held.put(name, new Holding(lock::release, lock::lost, lock::isCertain));
        return holderResult(lock.znode(), lock.fencingToken());
    }

    private static Value holderResult(String znode, long token) {
        return Json.object(Struct.newBuilder()
                .putFields("znode", Json.text(znode))
                .putFields("fencingToken", Json.text(Long.toString(token)))
                .build());
    }

    private CompletableFuture<Value> election(GroveClient client, String action, Struct arguments) {
        byte[] name = Base64.getDecoder().decode(Json.string(arguments, "name"));
        LeaderElection election = new LeaderElection(client, Json.string(arguments, "path"), name);
        if (action.equals("leader")) {
            return election.leader().thenApply(leader -> Json.object("name", Json.bytes(leader.orElse(null))));
        }
        return result(election.campaign(), leadership -> {
            held.put(
                    Json.string(arguments, "as"),
                    new Holding(leadership::resign, leadership::lost, leadership::isCertain));
            return holderResult(leadership.znode(), leadership.fencingToken());
        });
    }

    private CompletableFuture<Value> group(ScenarioClient client, String action, Struct arguments) {
        String path = Json.string(arguments, "path");
        String name = Json.string(arguments, "name");
        Named member = new Named(client, path + "/" + name);
        if (action.equals("members")) {
            return new GroupMembership(client.current(), path).members().thenApply(Actions::members);
        }
        if (action.equals("leave")) {
            memberships.remove(member);
            return nothing(new GroupMembership(client.current(), path).leave(name));
        }
        byte[] data = Base64.getDecoder().decode(Json.string(arguments, "data"));
        Object token = new Object();
        if (memberships.putIfAbsent(member, token) != null) {
            return nothing(new GroupMembership(client.current(), path).join(name, data));
        }
        CompletableFuture<Void> joined = client.inEachSession(
                session -> new GroupMembership(session, path).join(name, data),
                () -> token.equals(memberships.get(member)));
        var _ = joined.whenComplete((done, failure) -> {
            if (failure != null) {
                memberships.remove(member, token);
            }
        });
        return nothing(joined);
    }

    private static Value membersWithData(Map<String, byte[]> data) {
        return Json.object(members(List.copyOf(data.keySet())).getStructValue().toBuilder()
                .putFields(
                        "data",
                        Json.list(data.values().stream().map(Json::bytes).toList()))
                .build());
    }

    private static Value members(List<String> names) {
        return Json.object("members", Json.list(names.stream().map(Json::text).toList()));
    }
}
