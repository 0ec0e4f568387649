package io.grove.server.sim;

import io.grove.command.FeatureLevel;
import io.grove.replication.MemberId;
import io.grove.server.digest.DigestExchange;
import io.grove.server.digest.DigestMarks;
import io.grove.server.pipeline.MemberCore;
import io.grove.server.time.ClockSkew;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Simulates the digest exchange between members, with network delays and the members' partitions. It has a separate
 * random generator, so that it does not change a seed's history.
 */
final class SimDigests {
    private static final long PERIOD_MS = 200;
    private static final long RESPONSE_MS = 500;
    private static final int DELAY_MS = 60;

    private final SimTime time;
    private final SimulatedLog log;
    private final Random random = new Random(11);
    private final Map<MemberId, MemberProcess> processes = new HashMap<>();
    private final List<MemberId> stopped = new ArrayList<>();

    private record MemberProcess(DigestMarks marks, DigestExchange exchange, SimClock clock) {}

    SimDigests(SimTime time, SimulatedLog log) {
        this.time = time;
        this.log = log;
    }

    /** Registers a new member process. Call before the member's log starts. */
    void begin(MemberId id, MemberCore core, SimClock clock) {
        DigestMarks marks = new DigestMarks();
        core.observe(marks);
        DigestExchange exchange = new DigestExchange(
                id,
                marks,
                (member, zxids, hasNewLoad) -> ask(id, clock, member, zxids),
                new ClockSkew(clock),
                this::ensemble,
                FeatureLevel.KNOWN,
                wrong -> stopped.add(id));
        processes.put(id, new MemberProcess(marks, exchange, clock));
        clock.repeat(exchange::tick, PERIOD_MS);
    }

    private DigestExchange.Ensemble ensemble() {
        Set<MemberId> all = new HashSet<>(processes.keySet());
        Optional<MemberId> leader = all.stream().filter(log::leads).findFirst();
        return new DigestExchange.Ensemble(all, all, leader, false);
    }

    private CompletableFuture<DigestExchange.Response> ask(
            MemberId from, SimClock asking, MemberId member, List<Long> zxids) {
        CompletableFuture<DigestExchange.Response> response = new CompletableFuture<>();
        asking.schedule(() -> response.completeExceptionally(new IllegalStateException("no answer")), RESPONSE_MS);
        time.schedule(
                () -> {
                    MemberProcess to = processes.get(member);
                    if (!log.isCut(from) && !log.isCut(member)) {
                        to.clock().execute(() -> respond(asking, to, zxids, response));
                    }
                },
                1 + random.nextInt(DELAY_MS));
        return response;
    }

    private void respond(
            SimClock asking, MemberProcess to, List<Long> zxids, CompletableFuture<DigestExchange.Response> response) {
        DigestExchange.Response found = new DigestExchange.Response(to.marks().at(zxids), FeatureLevel.KNOWN);
        time.schedule(() -> asking.execute(() -> response.complete(found)), 1 + random.nextInt(DELAY_MS));
    }

    /** Members that were found to have diverged, in order of detection. */
    List<MemberId> stopped() {
        return stopped;
    }

    /** Whether any member doubts its own state, or sees a member that has diverged. */
    boolean isAnyInDoubt() {
        return processes.values().stream()
                .anyMatch(process -> !process.exchange().divergence().doubt().isEmpty()
                        || process.exchange().divergence().differingCount() > 0);
    }

    /** Lowest of the zxids at which each member last agreed with another. */
    long agreedZxid() {
        return processes.values().stream()
                .mapToLong(process -> process.exchange().divergence().agreedZxid())
                .min()
                .orElse(0);
    }
}
