package io.grove.comparison;

import io.grove.comparison.WatchingCrowd.Size;
import io.grove.comparison.badday.ClientDay;
import io.grove.comparison.badday.ClientDayResult.SystemOutcome;
import io.grove.comparison.badday.ClientGroup;
import io.grove.comparison.badday.GroupOutcome;
import io.grove.comparison.badday.WellBehavedClients;
import io.grove.ensemble.ChildProcess;
import io.grove.ensemble.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.CreateRequest;

/** Takes one healthy ensemble of three members through one {@link ClientDay}. */
final class ClientDayTrial implements AutoCloseable {
    private static final List<String> LARGE_PATHS =
            IntStream.range(0, 20).mapToObj(i -> "/large" + i).toList();
    private static final int LARGE_BYTES = 500_000;
    private static final int SLOW_BYTES_PER_SECOND = 100_000;

    /** Together, these watches take about 60 % of the watch memory that three members of Grove admit. */
    private static final int OWN_WATCHES = 5_600;

    /** The busy znodes are set in this many multis, which are spread over the observation. */
    private static final int BUSY_MULTIS = 100;

    private static final int STORMS = 3;

    private static final Duration OBSERVATION = Duration.ofSeconds(10);
    /** A burst is over within seconds, and more quiet time would only lower its p99. */
    private static final Duration SHORT_OBSERVATION = Duration.ofSeconds(5);

    private static final Duration MAJORITY_LOSS = Duration.ofSeconds(2);
    private static final Duration LONG_MAJORITY_LOSS = Duration.ofSeconds(5);
    private static final Duration CROWD_MAX = Duration.ofSeconds(20);
    private static final Duration CONVERGENCE_MAX = Duration.ofSeconds(5);
    private static final Duration POLL = Duration.ofMillis(50);

    private final ClientDay day;
    private final BadDayEnsemble ensemble;
    private final Random random;
    /** The followers in random order, and then the leader. */
    private final List<String> members;

    private final List<String> addresses;
    private final WatchingCrowd crowd;
    private final MisbehavingClients misbehaving;
    private final Map<ClientGroup, WellBehavedClients> groups = new EnumMap<>(ClientGroup.class);

    ClientDayTrial(ClientDay day, BadDayEnsemble ensemble, long seed) throws Exception {
        this.day = day;
        this.ensemble = ensemble;
        random = new Random(31 * seed + day.label().hashCode());
        ComparedSystem system = ensemble.system();
        String leader = system.leader();
        members = new ArrayList<>(system.memberIds());
        members.remove(leader);
        Collections.shuffle(members, random);
        members.add(leader);
        addresses = members.stream().map(system::address).toList();
        crowd = new WatchingCrowd(path("crowd"), crowdSize(day), addresses);
        misbehaving = new MisbehavingClients(system);
    }

    /** Creates the znodes that all cases share. */
    static void createLargeZnodes(ComparedSystem system) throws Exception {
        try (LightClients clients = new LightClients()) {
            LightConnection writer =
                    clients.open(system.address(system.leader())).get();
            for (String path : LARGE_PATHS) {
                int flags = CreateMode.PERSISTENT.toFlag();
                CreateRequest create = new CreateRequest(path, new byte[LARGE_BYTES], Ids.OPEN_ACL_UNSAFE, flags);
                writer.send(OpCode.create, List.of(create)).get();
            }
        }
    }

    private static Size crowdSize(ClientDay day) {
        return switch (day) {
            case QUIET, FROZEN_READS, FROZEN_READS_PINGING, SLOW_READS, FLOOD_READS, FLOOD_WRITES, FLOOD_WATCHES ->
                new Size(0, 1, 1, 0, 100);
            // Long paths fill the frozen clients' sockets, without a flood of writes.
            case FROZEN_WATCHES, FROZEN_WATCHES_PINGING -> new Size(0, 1, 1, 4_000, 2_000);
            case BURST_WRITES, BURST_MULTI -> new Size(500, 1, 250, 1_000, 100);
            case RECONNECT_STORM -> new Size(1_000, 3, 250, 100, 100);
            case MAJORITY_LOSS, LONG_MAJORITY_LOSS -> new Size(300, 3, 250, 100, 100);
            case ROLLING_RESTART -> new Size(48, 3, 1, 100, 100);
        };
    }

    private String path(String name) {
        return "/" + day.label() + "-" + name;
    }

    SystemOutcome run() throws Exception {
        Deadline began = Deadline.after(Duration.ZERO);
        prepare();
        Duration preparation = began.elapsed();
        groups.values().forEach(clients -> clients.start(LARGE_PATHS.get(0)));
        observe();
        groups.values().forEach(WellBehavedClients::stop);
        // The misbehavior continues during this wait, so that a request that it blocks is not answered by its end.
        awaitGroups();
        if (crowd.hasUntriggeredWatches()) {
            triggerRestoredWatches();
        }
        Map<ClientGroup, GroupOutcome> outcomes = new EnumMap<>(ClientGroup.class);
        groups.forEach((group, clients) -> outcomes.put(group, clients.outcome()));
        if (crowd.znodes() > 0) {
            outcomes.put(ClientGroup.CROWD, crowd.outcome());
        }
        misbehaving.close();
        Ensembles.report("%s on %s: leader %s, prepared after %s, ended after %s%s"
                .formatted(
                        day.label(),
                        ensemble.name(),
                        members.get(members.size() - 1),
                        Deadline.seconds(preparation),
                        Deadline.seconds(began.elapsed()),
                        misbehaving.describe()));
        return new SystemOutcome(outcomes, ensemble.failedMembers(Deadline.after(CROWD_MAX)));
    }

    private void prepare() throws Exception {
        crowd.prepare(random);
        switch (day) {
            case FROZEN_READS, FROZEN_WATCHES -> misbehaving.openStalling(false);
            case FROZEN_READS_PINGING, FROZEN_WATCHES_PINGING, SLOW_READS -> misbehaving.openStalling(true);
            case ROLLING_RESTART -> crowd.watchOwnPaths(OWN_WATCHES);
            default -> {}
        }
        groups.put(ClientGroup.CURATOR, WellBehavedClients.ofCurator(path("curator"), addresses, random));
        ensemble.nativeAddresses()
                .ifPresent(all -> groups.put(ClientGroup.NATIVE, WellBehavedClients.ofNative(path("native"), all)));
        for (WellBehavedClients clients : groups.values()) {
            clients.prepare(crowd.changes(), Deadline.after(Ensembles.TIMEOUT));
        }
    }

    private void observe() throws Exception {
        Deadline minimum = Deadline.after(
                switch (day) {
                    case BURST_WRITES, BURST_MULTI -> SHORT_OBSERVATION;
                    default -> OBSERVATION;
                });
        switch (day) {
            case QUIET -> {}
            case FROZEN_READS, FROZEN_READS_PINGING -> misbehaving.request(LARGE_PATHS, 0);
            case SLOW_READS -> misbehaving.request(LARGE_PATHS, SLOW_BYTES_PER_SECOND);
            case FROZEN_WATCHES, FROZEN_WATCHES_PINGING -> writeBesideFrozenWatchers();
            case FLOOD_READS -> misbehaving.floodWithReads("/");
            case FLOOD_WRITES -> misbehaving.floodWithWrites(path("curator"));
            case FLOOD_WATCHES -> misbehaving.floodWithWatches();
            case BURST_WRITES -> IntStream.range(0, crowd.znodes()).forEach(number -> crowd.set(number, 1));
            case BURST_MULTI -> crowd.set(0, crowd.znodes());
            case RECONNECT_STORM -> reconnectAll();
            case MAJORITY_LOSS -> pauseFollowers(MAJORITY_LOSS);
            case LONG_MAJORITY_LOSS -> pauseFollowers(LONG_MAJORITY_LOSS);
            case ROLLING_RESTART -> restartAll();
        }
        waitUntil(crowd::isComplete, CROWD_MAX);
        minimum.pause(minimum.remaining());
    }

    private void writeBesideFrozenWatchers() throws Exception {
        misbehaving.watchAndFreeze(crowd.changes());
        int count = crowd.znodes() / BUSY_MULTIS;
        for (int i = 0; i < BUSY_MULTIS; i++) {
            crowd.set(i * count, count);
            waitFor(OBSERVATION.dividedBy(BUSY_MULTIS));
        }
    }

    private void reconnectAll() throws Exception {
        for (int i = 0; i < STORMS; i++) {
            crowd.cut();
            waitFor(OBSERVATION.dividedBy(STORMS));
        }
    }

    private void pauseFollowers(Duration duration) throws Exception {
        List<ChildProcess> followers = members.subList(0, members.size() - 1).stream()
                .map(ensemble.system()::process)
                .toList();
        for (ChildProcess follower : followers) {
            follower.pause();
        }
        waitFor(duration);
        for (ChildProcess follower : followers) {
            follower.resume();
        }
    }

    private void restartAll() throws Exception {
        for (String member : members) {
            if (!ensemble.restart(member, Deadline.after(Ensembles.TIMEOUT))) {
                return;
            }
            waitUntil(crowd::isComplete, CROWD_MAX);
        }
        // For one session timeout, Grove treats new watches as restored ones, which may use its reserve.
        waitFor(WellBehavedClients.SESSION_TIMEOUT.plusSeconds(1));
        crowd.watchOwnPaths(1);
    }

    /** Shows whether the crowd's watches have survived. This burst follows the requests whose latency is recorded. */
    private void triggerRestoredWatches() throws Exception {
        // If the writer's member has failed, the write fails, which appears in the outcome.
        if (ensemble.system().isReady(members.get(0))) {
            crowd.replaceWriter();
        }
        crowd.set(0, crowd.znodes());
        waitUntil(crowd::isComplete, CROWD_MAX);
        awaitGroups();
    }

    private void awaitGroups() throws InterruptedException {
        waitUntil(() -> groups.values().stream().allMatch(WellBehavedClients::isComplete), CONVERGENCE_MAX);
    }

    private static void waitFor(Duration duration) throws InterruptedException {
        Deadline.after(duration).pause(duration);
    }

    /** What has not happened by the limit appears in the outcome. */
    private static void waitUntil(BooleanSupplier condition, Duration limit) throws InterruptedException {
        Deadline deadline = Deadline.after(limit);
        while (!condition.getAsBoolean() && !deadline.isOver()) {
            deadline.pause(POLL);
        }
    }

    @Override
    public void close() {
        misbehaving.close();
        crowd.close();
        groups.values().forEach(WellBehavedClients::close);
    }
}
