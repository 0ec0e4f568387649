package io.grove.comparison;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The CPU time of JVMs' JIT compiler threads, as reported by Linux. Other processes have no such threads.
 * @param nanos CPU time by thread, because compiler threads start and exit dynamically
 */
record Compilers(Map<Path, Long> nanos) {
    /** A system is warm when compilers have used less than this share of a core for a while. */
    private static final int COMPILING_PERCENT_MAX = 5;

    /** Reads the compiler times of the members and of this process. */
    static Compilers of(ComparedSystem system) throws IOException {
        List<Long> pids = new ArrayList<>(List.of(ProcessHandle.current().pid()));
        ComparedSystem.members()
                .forEach(member -> pids.add(system.process(member).pid()));
        return of(pids);
    }

    /** Whether the members are JVMs. */
    static boolean areIn(ComparedSystem system) throws IOException {
        long pid = system.process(ComparedSystem.members().get(0)).pid();
        return !of(List.of(pid)).nanos.isEmpty();
    }

    static Compilers of(List<Long> pids) throws IOException {
        Map<Path, Long> nanos = new HashMap<>();
        for (long pid : pids) {
            try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(pid), "task"))) {
                threads.forEach(thread -> add(thread, nanos));
            }
        }
        return new Compilers(nanos);
    }

    /** Reads the times of the same threads again, which is much cheaper than searching for compiler threads. */
    Compilers updated() {
        Map<Path, Long> now = new HashMap<>();
        nanos.keySet().forEach(thread -> add(thread, now));
        return new Compilers(now);
    }

    private static void add(Path thread, Map<Path, Long> nanos) {
        try {
            if (Files.readString(thread.resolve("comm")).contains("CompilerThre")) {
                nanos.put(
                        thread,
                        Long.valueOf(
                                Files.readString(thread.resolve("schedstat")).split(" ", 2)[0]));
            }
        } catch (IOException ended) {
            // The thread has ended since it was listed.
        }
    }

    /** Whether the compilers were almost idle in the time elapsed since an earlier reading. */
    boolean wereIdleSince(Compilers earlier, Duration elapsed) {
        return 100 * since(earlier).toMillis() < COMPILING_PERCENT_MAX * elapsed.toMillis();
    }

    Duration since(Compilers earlier) {
        return Duration.ofNanos(nanos.entrySet().stream()
                .mapToLong(thread -> thread.getValue() - earlier.nanos.getOrDefault(thread.getKey(), 0L))
                .sum());
    }
}
