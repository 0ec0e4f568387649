package io.grove.deploy.system;

import io.grove.ensemble.EnsembleLayout;
import io.grove.ensemble.MemberPorts;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The resources that clients hold, in their process and at the members.
 *
 * @param clientThreads threads of the client library in this process
 * @param clientBytes memory of this process, on the heap and off it
 * @param memberThreads threads of all members
 * @param memberBytes memory of the members for pending requests and responses, and for watches
 * @param waiting requests, costly reads and pinned historical states that members hold for clients
 */
record Footprint(long clientThreads, long clientBytes, long memberThreads, long memberBytes, long waiting) {
    private static final List<String> BYTES =
            List.of("grove_outbox_bytes", "grove_requests_in_flight_bytes", "grove_watches_bytes");
    private static final List<String> WAITING =
            List.of("grove_requests_in_flight", "grove_reads_waiting_znodes", "grove_history_states_pinned");

    /** Tolerance for memory that pools retain, which varies between runs. */
    private static final long POOLED_BYTES = 64 << 20;

    /** Each member starts a few threads on demand, and keeps them. */
    private static final long POOLED_THREADS = 30;

    static Footprint of(EnsembleLayout layout) {
        List<String> metrics = layout.members().stream()
                .flatMap(member -> metrics(member).lines())
                .toList();
        return new Footprint(
                Thread.getAllStackTraces().keySet().stream()
                        .filter(thread -> thread.getName().startsWith("grove-"))
                        .count(),
                memory(),
                sum(metrics, List.of("jvm_threads_live_threads")),
                sum(metrics, BYTES),
                sum(metrics, WAITING));
    }

    private static long memory() {
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        memory.gc();
        return memory.getHeapMemoryUsage().getUsed()
                + ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                        .mapToLong(BufferPoolMXBean::getMemoryUsed)
                        .sum();
    }

    private static String metrics(MemberPorts member) {
        try (InputStream page = URI.create("http://" + member.host() + ":" + member.admin() + "/metrics")
                .toURL()
                .openStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long sum(List<String> metrics, List<String> names) {
        return (long) metrics.stream()
                .map(line -> line.split(" "))
                .filter(row -> names.contains(row[0]))
                .mapToDouble(row -> Double.parseDouble(row[1]))
                .sum();
    }

    /** Whether usage has not grown since {@code before}, apart from the tolerance for pools. */
    boolean isNoMoreThan(Footprint before) {
        return clientThreads <= before.clientThreads
                && clientBytes <= before.clientBytes + POOLED_BYTES
                && memberThreads <= before.memberThreads + POOLED_THREADS
                && memberBytes <= before.memberBytes
                && waiting <= before.waiting;
    }
}
