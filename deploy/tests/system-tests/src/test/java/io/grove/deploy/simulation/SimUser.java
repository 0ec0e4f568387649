package io.grove.deploy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.client.ClientConfig;
import io.grove.client.CreateOptions;
import io.grove.client.DeleteOptions;
import io.grove.client.Existence;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.OperationResult;
import io.grove.client.ReadOptions;
import io.grove.client.SessionEvent;
import io.grove.client.SessionState;
import io.grove.client.SetOptions;
import io.grove.client.WatchMode;
import io.grove.client.WatchOptions;
import io.grove.client.Znode;
import io.grove.client.internal.session.SimProcess;
import io.grove.server.sim.SimEnsemble;
import io.grove.tree.SessionId;
import io.grove.tree.ZnodePath;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A simulated application that uses the real client, and compares all its results with the simulation's reference
 * model.
 */
final class SimUser {
    private static final List<String> PATHS = List.of("/a", "/b", "/a/x", "/a/y", "/b/x");
    private static final int PENDING_MAX = 40;

    private final SimRun run;
    private final SimEnsemble ensemble;
    private final int number;
    /** The outcome of each write, keyed by the write's unique data. */
    final Map<String, String> outcomes = new HashMap<>();

    private SimProcess process;
    private GroveClient client;
    /** Zxids of acknowledged writes, by position in call order. */
    private final TreeMap<Long, Long> writeZxids = new TreeMap<>();

    /** Zxids of completed reads, by position in call order. */
    private final TreeMap<Long, Long> readZxids = new TreeMap<>();

    private long lastReadZxid;

    private @Nullable ExpectedEvents watch;
    private long calls;
    private int pending;
    private int clients;
    private boolean isKilled;
    int responses;
    int events;
    int resyncs;

    SimUser(SimRun run, int number) {
        this.run = run;
        this.ensemble = run.ensemble;
        this.number = number;
        begin();
        ensemble.time.schedule(this::act, 10);
    }

    private void begin() {
        clients++;
        writeZxids.clear();
        readZxids.clear();
        lastReadZxid = 0;
        watch = null;
        pending = 0;
        ClientConfig config = ClientConfig.of("m1:1,m2:1,m3:1")
                .withSessionTimeout(Duration.ofSeconds(4))
                .withRequestTimeout(Duration.ofSeconds(6));
        process = new SimProcess(ensemble, config, run.steps::add, run.interference.get());
        client = process.start();
        GroveClient begun = client;
        begun.addSessionListener(event -> {
            if (event == SessionEvent.EXPIRED && begun.equals(client)) {
                // Replaces the client. An expiry is not a violation: the client also reports one when no member has
                // responded for longer than the session timeout.
                ensemble.time.execute(this::replace);
            }
        });
    }

    private void replace() {
        if (!isKilled) {
            keepCounts();
            begin();
        }
    }

    private void keepCounts() {
        if (watch != null) {
            events += watch.events;
            resyncs += watch.resyncs;
        }
    }

    void kill() {
        keepCounts();
        isKilled = true;
        process.kill();
    }

    private void act() {
        if (isKilled || run.isQuiet) {
            return;
        }
        if (pending < PENDING_MAX) {
            int choice = ensemble.random.nextInt(1_000);
            if (choice < 4) {
                process.breakStream();
            } else if (choice < 6) {
                process.loseEverything();
            } else if (choice < 8) {
                process.stall(100 + ensemble.random.nextInt(7_000));
            } else if (choice < 500) {
                write(choice);
            } else if (watch == null && choice < 600) {
                leaveWatch();
            } else {
                read(choice);
            }
        }
        ensemble.time.schedule(this::act, 1 + ensemble.random.nextInt(25));
    }

    private String path() {
        return PATHS.get(ensemble.random.nextInt(PATHS.size()));
    }

    private void write(int choice) {
        String id = number + "." + clients + "." + calls;
        byte[] data = id.getBytes(StandardCharsets.US_ASCII);
        if (choice < 250) {
            CreateOptions mode = choice < 100 ? CreateOptions.ephemeral() : CreateOptions.persistent();
            noted(id, ordered(client.create(path(), data, mode), OperationResult.Created::zxid, true));
        } else if (choice < 420) {
            noted(id, ordered(client.set(path(), data, SetOptions.any()), OperationResult.Updated::zxid, true));
        } else {
            var _ = ordered(client.delete(path(), DeleteOptions.any()), OperationResult.Deleted::zxid, true);
        }
    }

    private void noted(String id, CompletableFuture<?> write) {
        outcomes.put(id, "unknown");
        var _ = write.whenComplete((done, failure) -> {
            if (failure == null) {
                outcomes.put(id, "done");
            } else {
                outcomes.put(id, isUnknown(reason(failure)) ? "unknown" : "refused");
            }
        });
    }

    private static boolean isUnknown(GroveException.Reason reason) {
        return switch (reason) {
            case OUTCOME_UNKNOWN, SESSION_EXPIRED, CLOSED -> true;
            default -> false;
        };
    }

    private static GroveException.Reason reason(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        return ((GroveException) cause).reason();
    }

    private void read(int choice) {
        boolean isLinearizable = choice % 4 == 0;
        ReadOptions how = isLinearizable ? ReadOptions.linearizable() : ReadOptions.session();
        long acknowledged = run.acknowledgedZxid;
        String path = path();
        if (choice % 2 == 0) {
            var _ = ordered(client.get(path, how), Znode::zxid, false)
                    .thenAccept(got -> run.check(() -> {
                        io.grove.tree.Znode truth =
                                ensemble.oracle.stateAt(got.zxid()).tree().find(new ZnodePath(path));
                        assertThat(truth).as("READ_IS_TRUE").isNotNull();
                        assertThat(got.data()).as("READ_IS_TRUE").isEqualTo(truth.data());
                        assertThat(got.stat().mzxid()).as("READ_IS_TRUE").isEqualTo(truth.mzxid());
                        checkLinearizable(isLinearizable, got.zxid(), acknowledged);
                    }));
        } else {
            var _ = ordered(client.exists(path, how), Existence::zxid, false)
                    .thenAccept(got -> run.check(() -> {
                        boolean exists =
                                ensemble.oracle.stateAt(got.zxid()).tree().find(new ZnodePath(path)) != null;
                        assertThat(got.exists()).as("READ_IS_TRUE").isEqualTo(exists);
                        checkLinearizable(isLinearizable, got.zxid(), acknowledged);
                    }));
        }
    }

    private static void checkLinearizable(boolean isLinearizable, long zxid, long acknowledged) {
        if (isLinearizable) {
            assertThat(zxid).as("LINEARIZABLE_READ").isGreaterThanOrEqualTo(acknowledged);
        }
    }

    private void leaveWatch() {
        long from = client.lastZxidSeen();
        if (from == 0) {
            return;
        }
        ExpectedEvents left = new ExpectedEvents(ensemble.oracle, from);
        WatchOptions options = WatchOptions.all().resumingFrom(from).reportingProgress();
        GroveClient of = client;
        var _ = of.addWatch("/", WatchMode.PERSISTENT_RECURSIVE, options, run.checking(left))
                .thenAccept(done -> {
                    if (of.equals(client)) {
                        watch = left;
                    }
                });
    }

    /** Checks SESSION_FIFO, and that all events arrive before the response that reflects them. */
    private <T> CompletableFuture<T> ordered(CompletableFuture<T> response, ToLongFunction<T> zxidOf, boolean isWrite) {
        long position = calls++;
        pending++;
        int own = clients;
        return response.whenComplete((done, failure) -> {
            if (own != clients) {
                return;
            }
            pending--;
            if (failure == null) {
                run.check(() -> checkOrder(position, zxidOf.applyAsLong(done), isWrite));
            }
        });
    }

    private void checkOrder(long position, long zxid, boolean isWrite) {
        responses++;
        Map.Entry<Long, Long> before = writeZxids.lowerEntry(position);
        Map.Entry<Long, Long> after = writeZxids.higherEntry(position);
        if (isWrite) {
            assertThat(before == null ? 0 : before.getValue())
                    .as("SESSION_FIFO")
                    .isLessThan(zxid);
            assertThat(after == null ? Long.MAX_VALUE : after.getValue())
                    .as("SESSION_FIFO")
                    .isGreaterThan(zxid);
            assertThat(readZxids.tailMap(position).values())
                    .as("READ_YOUR_WRITES: reads that were answered before the write that they follow")
                    .allMatch(read -> read >= zxid);
            writeZxids.put(position, zxid);
            run.acknowledgedZxid = Math.max(run.acknowledgedZxid, zxid);
            return;
        }
        // A retried read may reflect writes that were sent after it, but never an older state.
        assertThat(before == null ? 0 : before.getValue())
                .as("READ_YOUR_WRITES")
                .isLessThanOrEqualTo(zxid);
        assertThat(zxid).as("MONOTONIC_READS").isGreaterThanOrEqualTo(lastReadZxid);
        lastReadZxid = zxid;
        readZxids.put(position, zxid);
        if (watch != null) {
            watch.allReceivedUpTo(zxid);
        }
    }

    /** Checks liveness after the simulation has settled. */
    void checkAtEnd() {
        if (isKilled) {
            return;
        }
        keepCounts();
        assertThat(client.state()).as("LIVENESS: connected").isEqualTo(SessionState.CONNECTED);
        assertThat(pending).as("LIVENESS: everything answered").isZero();
        SessionId session = new SessionId(client.session().orElseThrow().id());
        assertThat(ensemble.oracle.closeReason(session))
                .as("LIVENESS: session open")
                .isNull();
        if (watch != null) {
            watch.allReceivedUpTo(ensemble.oracle.zxid());
        }
    }
}
