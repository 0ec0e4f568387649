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
import io.grove.client.recipe.LastingClient;
import io.grove.client.recipe.LeaderElection;
import io.grove.client.recipe.TreeCache;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** All actions but requests, made with the public client. */
final class Actions {
    private final Map<String, WatchLog> watches = new HashMap<>();
    private final Map<String, Supplier<CompletableFuture<Void>>> held = new ConcurrentHashMap<>();

    /** The present states of caches and followed elections, by their names. */
    private final Map<String, Supplier<Value>> states = new HashMap<>();

    Value state(String name) {
        return states.get(name).get();
    }

    CompletableFuture<Value> take(GroveClient client, Struct step, UnaryOperator<Value> variables) throws Exception {
        if (step.containsFields("events")) {
            int count = step.getFieldsOrThrow("result").getListValue().getValuesCount();
            return CompletableFuture.completedFuture(
                    watches.get(Json.string(step, "events")).next(count));
        }
        if (step.containsFields("release")) {
            return nothing(held.remove(Json.string(step, "release")).get());
        }
        for (Map.Entry<String, Value> field : step.getFieldsMap().entrySet()) {
            Struct arguments = variables.apply(field.getValue()).getStructValue();
            switch (field.getKey()) {
                case "open" -> {
                    return CompletableFuture.completedFuture(Json.NULL);
                }
                case "close" -> {
                    return nothing(client.closeAsync());
                }
                case "watch" -> {
                    return watch(client, arguments);
                }
                case "lock" -> {
                    return lock(client, arguments);
                }
                case "elect", "leader" -> {
                    return election(client, field.getKey(), arguments);
                }
                case "follow" -> {
                    return follow(client, arguments);
                }
                case "cache" -> {
                    return cache(client, arguments);
                }
                case "count" -> {
                    return count(client, arguments);
                }
                case "join", "leave", "members" -> {
                    return group(client, field.getKey(), arguments);
                }
                default -> {
                    // The name of the client, or what is expected.
                }
            }
        }
        throw new IllegalArgumentException("no known action: " + step);
    }

    private static CompletableFuture<Value> nothing(CompletableFuture<Void> done) {
        return done.thenApply(unused -> Json.NULL);
    }

    private CompletableFuture<Value> watch(GroveClient client, Struct arguments) {
        WatchLog log = new WatchLog();
        watches.put(Json.string(arguments, "as"), log);
        Struct request = arguments.toBuilder().removeFields("as").build();
        return log.register(client, Json.message(request, AddWatchRequest.newBuilder()))
                .thenApply(watch -> Json.NULL);
    }

    private CompletableFuture<Value> lock(GroveClient client, Struct arguments) throws InterruptedException {
        DistributedLock lock = lockOf(client, arguments);
        String name = Json.string(arguments, "as");
        if (!arguments.containsFields("timeoutMs")) {
            return lock.acquireAsync().thenApply(got -> hold(name, got));
        }
        long limit = (long) arguments.getFieldsOrThrow("timeoutMs").getNumberValue();
        return (limit == 0 ? lock.tryAcquireAsync().join() : lock.tryAcquire(Duration.ofMillis(limit)))
                .map(got -> CompletableFuture.completedFuture(hold(name, got)))
                .orElseGet(() -> CompletableFuture.failedFuture(new TimeoutException()));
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

    private CompletableFuture<Value> follow(GroveClient client, Struct arguments) {
        AtomicReference<Value> last = new AtomicReference<>(Json.NULL);
        states.put(Json.string(arguments, "as"), last::get);
        return new LeaderElection(client, Json.string(arguments, "path"), new byte[0])
                .watch(leader -> last.set(Json.object("name", Json.bytes(leader.orElse(null)))))
                .thenApply(watch -> Json.NULL);
    }

    /** The cache ends with the session of the client. */
    private CompletableFuture<Value> cache(GroveClient client, Struct arguments) {
        TreeCache<Value> cache =
                new TreeCache<>(new LastingClient(() -> client), Json.string(arguments, "path"), Json::bytes);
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
        held.put(name, lock::release);
        return place(lock.znode(), lock.fencingToken());
    }

    private static Value place(String znode, long token) {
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
        return election.campaign().thenApply(leadership -> {
            held.put(Json.string(arguments, "as"), leadership::resign);
            return place(leadership.znode(), leadership.fencingToken());
        });
    }

    private static CompletableFuture<Value> group(GroveClient client, String action, Struct arguments) {
        GroupMembership group = new GroupMembership(client, Json.string(arguments, "path"));
        String name = Json.string(arguments, "name");
        return switch (action) {
            case "join" -> nothing(group.join(name, new byte[0]));
            case "leave" -> nothing(group.leave(name));
            default ->
                group.members()
                        .thenApply(members -> Json.object(
                                "members",
                                Json.list(members.stream().map(Json::text).toList())));
        };
    }
}
