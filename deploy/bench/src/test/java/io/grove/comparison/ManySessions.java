package io.grove.comparison;

import static io.grove.comparison.SizedEnsemble.MB;
import static io.grove.comparison.SizedEnsemble.TIMEOUT;

import io.grove.client.GroveClient;
import io.grove.client.MemberAddress;
import io.grove.client.ReadOptions;
import io.grove.comparison.SizedEnsemble.Step;
import io.grove.ensemble.Deadline;
import io.grove.ensemble.EnsembleLayout;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** Sessions with an ephemeral and a watch each, while their members are killed. */
final class ManySessions implements AutoCloseable {
    static final String HEAP = "1g";

    private static final String DIRECTORY = "/crowd";
    private static final int UNDER_WAY = 256;

    private final SizedEnsemble ensemble;
    private final int perConnection;
    private final Duration timeout;
    private final EventLoopGroup loops =
            new MultiThreadIoEventLoopGroup(Runtime.getRuntime().availableProcessors(), NioIoHandler.newFactory());
    private final List<CrowdHost> hosts = new ArrayList<>();
    private final List<CrowdSession> sessions = new ArrayList<>();
    private final Map<String, Integer> ends = new ConcurrentHashMap<>();
    private final StringBuilder rows = new StringBuilder();
    private long lost;

    ManySessions(SizedEnsemble ensemble, int count, int perConnection, Duration timeout) {
        this.ensemble = ensemble;
        this.perConnection = perConnection;
        this.timeout = timeout;
        EnsembleLayout layout = ensemble.members.layout();
        List<MemberAddress> members =
                layout.ids().stream().map(layout::clientAddress).toList();
        for (int i = 0; i < count; i++) {
            if (i % perConnection == 0) {
                hosts.add(new CrowdHost(hosts.size(), members, loops.next()));
            }
            sessions.add(new CrowdSession(
                    hosts.get(hosts.size() - 1),
                    DIRECTORY + "/s" + i,
                    timeout,
                    why -> ends.merge(why, 1, Integer::sum)));
        }
    }

    /** Runs all steps, and returns their table. */
    String measure() throws Exception {
        try (GroveClient client = ensemble.client()) {
            client.create(DIRECTORY, null).join();
            note(ensemble.step("open the sessions", this::open), sessions.size());
            kill("kill the leader, until all reconnect", ensemble.leader());
            kill("restart it and kill the busiest follower, until all reconnect", busiestFollower());
            Step firing = ensemble.step("set all ephemerals, until all watches fire", () -> fire(client));
            note(firing, count(CrowdSession::hasEvent));
            long expired = count(CrowdSession::isExpired);
            long ephemerals = sessions.size()
                    - client.countDescendants(DIRECTORY, ReadOptions.linearizable())
                            .join()
                            .count();
            long watches = count(session -> !session.hasEvent());
            lost = expired + ephemerals + watches;
            return String.format(
                    Locale.ROOT,
                    """
                    %,d sessions with a timeout of %d s, %d per connection; three members with %s heaps.
                    Lost: %d sessions, %d ephemerals, %d watches; %d watches got RESYNC.
                    The largest member used %,.0f MB; a member with %,d sessions had %,.0f MB of live heap.

                    | step | sessions | seconds | longest write, s | failed writes | elections |
                    |---|---:|---:|---:|---:|---:|
                    %s""",
                    sessions.size(),
                    timeout.toSeconds(),
                    perConnection,
                    HEAP,
                    expired,
                    ephemerals,
                    watches,
                    count(CrowdSession::hasResync),
                    ensemble.resident() / MB,
                    countAt(busiestFollower()),
                    ensemble.liveHeap(busiestFollower()) / MB,
                    rows);
        }
    }

    boolean isAllKept() {
        return lost == 0;
    }

    private void note(Step step, long count) {
        rows.append(String.format(
                Locale.ROOT, "| %s | %,d | %.1f | %s |\n", step.name(), count, step.seconds(), step.writes()));
        System.err.println("streams that have ended: " + ends);
        ends.clear();
    }

    private long count(Predicate<CrowdSession> which) {
        return sessions.stream().filter(which).count();
    }

    private long countAt(String member) {
        MemberAddress address = ensemble.members.layout().clientAddress(member);
        return count(session -> address.equals(session.served()));
    }

    private String busiestFollower() throws Exception {
        String leader = ensemble.leader();
        return ensemble.members.layout().ids().stream()
                .filter(id -> !id.equals(leader))
                .max(Comparator.comparingLong(this::countAt))
                .orElseThrow();
    }

    private void open() throws Exception {
        Window window = new Window(UNDER_WAY);
        for (CrowdSession session : sessions) {
            window.awaitSlot();
            window.add(session.begin());
        }
        window.awaitAll();
    }

    /**
     * Kills a member and measures the reconnects. Returns when the member has restarted and a full session timeout has
     * passed, in which a forgotten session would expire.
     */
    private void kill(String name, String member) throws Exception {
        MemberAddress address = ensemble.members.layout().clientAddress(member);
        long moving = countAt(member);
        Deadline expiry = Deadline.after(timeout.plus(timeout.dividedBy(10)));
        Step step = ensemble.step(name, () -> {
            ensemble.members.kill(member);
            Deadline deadline = Deadline.after(TIMEOUT);
            while (count(one -> !one.isExpired() && (one.served() == null || address.equals(one.served()))) > 0) {
                SizedEnsemble.pause(deadline, "not all sessions are back");
            }
        });
        ensemble.members.start(member);
        ensemble.awaitReady(member);
        expiry.pause(expiry.remaining());
        note(step, moving);
    }

    private void fire(GroveClient client) throws Exception {
        Window window = new Window(UNDER_WAY);
        for (CrowdSession session : sessions) {
            window.awaitSlot();
            // Ignores failures, because lost ephemerals are counted afterwards.
            window.add(client.set(session.path(), new byte[1]).handle((done, failure) -> true));
        }
        window.awaitAll();
        Deadline deadline = Deadline.after(timeout);
        while (count(session -> !session.hasEvent() && !session.isExpired()) > 0 && !deadline.isOver()) {
            deadline.pause(Duration.ofMillis(100));
        }
    }

    @Override
    public void close() {
        hosts.forEach(host -> host.loop.execute(host::close));
        var _ = loops.shutdownGracefully();
    }
}
