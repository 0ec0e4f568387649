package io.grove.ratis;

import io.grove.machine.MachineState;
import io.grove.tree.ZnodePath;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/** Sends sequential writes to every member that leads, and checks that no acknowledged write is lost. */
final class NumberedWrites implements AutoCloseable {
    private static final int POLL_MS = 2;

    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    /** The writes in flight at each member. */
    private final Map<TestMember, String> pending = new ConcurrentHashMap<>();

    private final Queue<String> acknowledged = new ConcurrentLinkedQueue<>();
    private final Map<Long, Long> digests = new ConcurrentHashMap<>();
    private final Queue<Long> differences = new ConcurrentLinkedQueue<>();
    /** Only the executor's thread uses these fields. */
    private boolean isPaused;

    private long number;

    /** To be called with the state of each member after each command. */
    void observe(MachineState state) {
        Long other = digests.putIfAbsent(state.zxid(), state.digest());
        if (other != null && other != state.digest()) {
            differences.add(state.zxid());
        }
    }

    void start(TestGroup group) {
        ScheduledFuture<?> _ = thread.scheduleWithFixedDelay(
                () -> group.members().forEach(this::write), 0, POLL_MS, TimeUnit.MILLISECONDS);
    }

    private void write(TestMember member) {
        if (!isPaused && member.leads() && !pending.containsKey(member)) {
            String path = "/w" + number++;
            pending.put(member, path);
            CompletableFuture<Void> _ = member.create(path).whenComplete((done, rejected) -> {
                if (rejected == null) {
                    acknowledged.add(path);
                }
                pending.remove(member);
            });
        }
    }

    /** After this returns, no new write starts. */
    void pause() {
        CompletableFuture.runAsync(() -> isPaused = true, thread).join();
    }

    void resume() {
        thread.execute(() -> isPaused = false);
    }

    /** The writes that have neither succeeded nor failed yet. */
    Collection<String> pending() {
        return List.copyOf(pending.values());
    }

    int acknowledged() {
        return acknowledged.size();
    }

    /** The zxids at which two members had different states. */
    List<Long> differences() {
        return List.copyOf(differences);
    }

    /** The acknowledged writes that are missing. */
    List<String> missingIn(MachineState state) {
        return acknowledged.stream()
                .filter(path -> state.tree().find(new ZnodePath(path)) == null)
                .toList();
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
