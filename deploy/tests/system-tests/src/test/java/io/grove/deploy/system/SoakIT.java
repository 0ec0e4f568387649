package io.grove.deploy.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.GroveClient;
import io.grove.client.MemberStatus;
import io.grove.client.SessionEvent;
import io.grove.client.SetOptions;
import io.grove.ensemble.Deadline;
import io.grove.ensemble.EnsembleLayout;
import io.grove.ensemble.Launcher;
import io.grove.ensemble.LocalEnsemble;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a crowd of misbehaving clients beside well-behaved bystanders. The bystanders lose no session, every call
 * completes, sequential writes stay fast, and no resources leak after the crowd has gone.
 * {@code docs/internals/testing.md} describes the long run.
 */
@Tag("long")
@Timeout(value = 60, unit = TimeUnit.MINUTES)
class SoakIT {
    private static final Duration LENGTH = Duration.ofSeconds(Integer.getInteger("soak.seconds", 20));
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final int CLIENTS = Integer.getInteger("soak.clients", 100);

    /**
     * The factor by which the crowd may slow down a sequential write. If not set, latencies are only printed, because
     * on a busy machine the crowd takes the remaining CPU.
     */
    private static final int SLOWDOWN_MAX = Integer.getInteger("soak.slowdown", 0);

    private static final int MEMBERS = 3;
    private static final int BYSTANDERS = 10;
    private static final int LISTED = 20_000;

    /** The duration of the measurements before and after the crowd. */
    private static final Duration QUIET = Duration.ofSeconds(Math.min(60, LENGTH.toSeconds() / 4));

    /** The pause between writes, long enough that a write does not wait for the previous write. */
    private static final Duration BETWEEN_WRITES = Duration.ofMillis(10);

    private final Queue<SessionEvent> losses = new ConcurrentLinkedQueue<>();

    @Test
    void misbehavingClientsHarmNoBystanderAndLeakNoResources(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        try (LocalEnsemble ensemble =
                LocalEnsemble.at(EnsembleLayout.atFreePorts(directory, MEMBERS), launcher(), List.of())) {
            ensemble.startAll();
            ensemble.awaitReady(Distribution.longDeadline());
            ClientConfig config =
                    ClientConfig.of(ensemble.layout().clientAddresses()).withSessionTimeout(Duration.ofSeconds(10));
            List<GroveClient> bystanders = new ArrayList<>();
            try (GroveClient writer = Grove.connect(config.withRequestTimeout(Duration.ofSeconds(60)))) {
                Crowd.prepare(writer, LISTED);
                for (int i = 0; i < BYSTANDERS; i++) {
                    bystanders.add(bystander(config));
                }
                soak(ensemble, config, writer);
            } finally {
                bystanders.forEach(GroveClient::close);
            }
        }
    }

    private static Launcher launcher() {
        return LENGTH.compareTo(LONG) < 0 ? Distribution.launcher() : Distribution.lastingLauncher();
    }

    private void soak(LocalEnsemble ensemble, ClientConfig config, GroveClient writer) throws Exception {
        // A first, smaller group of misbehaving clients warms up the JIT compiler and fills every pool.
        write(writer, QUIET, ensemble, crowd(ensemble, config, CLIENTS / 10));
        List<Long> quiet = write(writer, QUIET);
        Footprint before = Footprint.of(ensemble.layout());
        System.out.println("before the crowd: " + before);

        Crowd crowd = crowd(ensemble, config, CLIENTS);
        List<Long> busy = write(writer, LENGTH, ensemble, crowd);

        quiet.addAll(write(writer, QUIET));
        System.out.printf(
                "%,d clients for %s, and %,d that vanished: %,d calls with an outcome, %,d without%n",
                CLIENTS, Deadline.seconds(LENGTH), crowd.vanished(), crowd.endedCalls(), crowd.openCalls());
        System.out.printf("sessions lost by %d bystanders: %d%n", BYSTANDERS, losses.size());
        System.out.printf(
                "single writes, median and p99: %,d and %,d us; alone %,d and %,d us%n",
                percentile(busy, 50), percentile(busy, 99), percentile(quiet, 50), percentile(quiet, 99));
        try {
            Distribution.longDeadline()
                    .await("nothing left", () -> Footprint.of(ensemble.layout()).isNoMoreThan(before));
        } finally {
            System.out.println("after the crowd: " + Footprint.of(ensemble.layout()));
        }
        assertThat(losses).as("sessions of bystanders").isEmpty();
        assertThat(crowd.vanished()).as("clients that have vanished").isPositive();
        if (SLOWDOWN_MAX > 0) {
            assertThat(percentile(busy, 99))
                    .as("p99 of single writes beside the crowd, in microseconds")
                    .isLessThanOrEqualTo(SLOWDOWN_MAX * percentile(quiet, 99));
        }
    }

    private static Crowd crowd(LocalEnsemble ensemble, ClientConfig config, int clients) {
        return new Crowd(config, clients, ensemble.layout().zookeeperAddresses());
    }

    /** Measures write latencies while the misbehaving clients run, and waits until they have gone. */
    private static List<Long> write(GroveClient writer, Duration length, LocalEnsemble ensemble, Crowd crowd)
            throws Exception {
        crowd.start();
        List<Long> took = write(writer, length);
        crowd.end();
        Distribution.longDeadline().await("an outcome of every call", () -> crowd.openCalls() == 0);
        Distribution.longDeadline().await("members without what the crowd had", () -> isAlone(ensemble));
        return took;
    }

    /**
     * Whether only the writer and the bystanders have sessions, with no more watches than their member list watches.
     */
    private static boolean isAlone(LocalEnsemble ensemble) {
        Collection<MemberStatus> all = ensemble.statuses().values();
        return all.size() == MEMBERS
                && all.stream().allMatch(status -> status.state().sessions() == BYSTANDERS + 1)
                && all.stream().mapToLong(status -> status.state().watches()).sum() <= BYSTANDERS + 1;
    }

    private GroveClient bystander(ClientConfig config) throws InterruptedException {
        GroveClient client = Grove.connect(config);
        client.blocking().connected();
        client.addSessionListener(event -> {
            if (event == SessionEvent.EXPIRED) {
                losses.add(event);
            }
        });
        return client;
    }

    /** Makes sequential writes, and returns their latencies in microseconds. */
    private static List<Long> write(GroveClient client, Duration length) throws Exception {
        List<Long> took = new ArrayList<>();
        Deadline end = Deadline.after(length);
        while (!end.isOver()) {
            long begin = System.nanoTime();
            client.blocking().set(Crowd.LISTED, new byte[100], SetOptions.any());
            took.add(TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - begin));
            end.pause(BETWEEN_WRITES);
        }
        return took;
    }

    private static long percentile(List<Long> took, int percent) {
        List<Long> sorted = new ArrayList<>(took);
        Collections.sort(sorted);
        return sorted.get(sorted.size() * percent / 100);
    }
}
