package io.grove.comparison;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The CPU time of the threads with which Java VMs compile their code, as Linux counts it. Other processes have none.
 *
 * @param nanos by thread, because these threads come and go
 */
record Compilers(Map<Path, Long> nanos) {
    static Compilers of(List<Long> pids) throws IOException {
        Map<Path, Long> nanos = new HashMap<>();
        for (long pid : pids) {
            try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(pid), "task"))) {
                threads.forEach(thread -> add(thread, nanos));
            }
        }
        return new Compilers(nanos);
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

    Duration since(Compilers earlier) {
        return Duration.ofNanos(nanos.entrySet().stream()
                .mapToLong(thread -> thread.getValue() - earlier.nanos.getOrDefault(thread.getKey(), 0L))
                .sum());
    }
}
