package io.grove.comparison;

import io.grove.client.OperationResult;
import io.grove.client.WatchEvent;
import io.grove.client.WatchMode;
import io.grove.client.WatchOptions;
import io.grove.ensemble.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The quiet team of {@link TenantComparison}: one client at each member, with a total of 100 writes per second. */
final class QuietTeam implements AutoCloseable {
    private static final Duration PERIOD = Duration.ofMillis(10);
    private static final String ROOT = "/" + Teams.QUIET;
    private static final String SETTING = ROOT + "/setting";
    private static final byte[] VALUE = new byte[100];
    private static final long TIMEOUT_SECONDS = 60;

    private final Teams teams;
    private final List<LoadClient> clients = new ArrayList<>();

    /**
     * What the team has seen.
     *
     * @param millis the latency of each successful write
     * @param failed writes that were rejected or got no response
     * @param lost sessions whose ephemeral is gone
     * @param resyncs watches of Grove that could not resume from before the flood
     */
    record Seen(List<Double> millis, int failed, int lost, int resyncs) {
        static final Seen NOTHING = new Seen(List.of(), 0, 0, 0);

        Seen plus(Seen other) {
            List<Double> both = new ArrayList<>(millis);
            both.addAll(other.millis);
            return new Seen(both, failed + other.failed, lost + other.lost, resyncs + other.resyncs);
        }

        double percentile(double part) {
            return millis.stream()
                    .sorted()
                    .skip((long) (part * millis.size()))
                    .findFirst()
                    .orElse(Double.NaN);
        }
    }

    QuietTeam(Teams teams) throws IOException {
        this.teams = teams;
        for (int i = 0; i < teams.addresses().size(); i++) {
            clients.add(open(i));
        }
        clients.get(0).createAll(List.of(ROOT + "/key", SETTING), () -> VALUE).join();
    }

    private LoadClient open(int member) throws IOException {
        LoadClient client = teams.client(Teams.QUIET, member);
        client.createEphemeral(ephemeral(member), VALUE).join();
        return client;
    }

    private static String ephemeral(int member) {
        return ROOT + "/alive-" + member;
    }

    /** Changes a key, and returns the zxid from which a Grove watch must later be able to replay that change. */
    long mark() {
        Object written = clients.get(0).set(SETTING, VALUE).join();
        return written instanceof OperationResult.Updated updated
                ? updated.stat().mzxid() - 1
                : 0;
    }

    /** Sends writes on schedule for this duration. Each future yields its write's latency in milliseconds. */
    List<CompletableFuture<Double>> write(Duration time) throws InterruptedException {
        List<CompletableFuture<Double>> writes = new ArrayList<>();
        Deadline clock = Deadline.after(time.multipliedBy(2));
        for (int i = 0; i < time.dividedBy(PERIOD); i++) {
            Duration due = PERIOD.multipliedBy(i);
            clock.pause(due.minus(clock.elapsed()));
            // Latency counts from the actual send time, because this process's coarse timer is not a delay of the
            // system.
            Duration sent = clock.elapsed();
            writes.add(clients.get(i % clients.size())
                    .set(ROOT + "/key", VALUE)
                    .thenApply(response -> clock.elapsed().minus(sent).toNanos() / 1e6)
                    .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS));
        }
        return writes;
    }

    /** Waits for the writes, checks the sessions and a watch, and replaces the sessions that are lost. */
    Seen check(List<CompletableFuture<Double>> writes, long mark) throws IOException {
        List<Double> millis = writes.stream()
                .map(write -> write.exceptionally(failure -> null).join())
                .filter(Objects::nonNull)
                .toList();
        int lost = 0;
        for (int i = 0; i < clients.size(); i++) {
            if (clients.get(i)
                    .getLinearizable(ephemeral(i))
                    .handle((found, failure) -> failure != null)
                    .join()) {
                lost++;
                CompletableFuture.runAsync(clients.get(i)::close)
                        .exceptionally(failure -> null)
                        .join();
                clients.set(i, open(i));
            }
        }
        return new Seen(millis, writes.size() - millis.size(), lost, resyncs(mark));
    }

    private int resyncs(long mark) {
        if (!(clients.get(0) instanceof GroveLoad grove)) {
            return 0;
        }
        CompletableFuture<WatchEvent> first = new CompletableFuture<>();
        grove.client()
                .addWatch(SETTING, WatchMode.PERSISTENT, WatchOptions.all().resumingFrom(mark), first::complete)
                .join();
        return first.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join().type() == WatchEvent.Type.RESYNC ? 1 : 0;
    }

    @Override
    public void close() {
        clients.forEach(LoadClient::close);
    }
}
