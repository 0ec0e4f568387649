package io.grove.comparison;

import io.grove.comparison.badday.Changes;
import io.grove.comparison.badday.GroupOutcome;
import io.grove.comparison.badday.Latency;
import io.grove.comparison.badday.Loss;
import io.grove.comparison.badday.Probe;
import io.grove.comparison.badday.WellBehavedClients;
import io.grove.ensemble.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.MultiOperationRecord;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.SetDataRequest;

/** The {@link CrowdWatcher}s of a case, their shared znodes, and a writer that sets each of those znodes once. */
final class WatchingCrowd implements AutoCloseable {
    private static final byte[] VALUE = new byte[1];
    private static final int CREATES_PER_MULTI = 250;
    private static final int IN_PARALLEL = 32;

    private final Size size;
    private final CrowdWatcher.Site site;
    private final List<CrowdWatcher> watchers = new ArrayList<>();
    private final List<CompletableFuture<Duration>> writes = new ArrayList<>();
    private LightConnection writer;
    private int absentPaths;

    /**
     * The dimensions of a crowd.
     *
     * @param members over how many members the watchers are spread at first
     * @param hosts over how many IP addresses they are spread
     */
    record Size(int watchers, int members, int hosts, int znodes, int pathLength) {}

    /** Starts nothing yet. The watchers begin at the first addresses, and the writer uses the very first. */
    WatchingCrowd(String parent, Size size, List<String> addresses) {
        this.size = size;
        Changes changes = new Changes(parent, size.pathLength());
        site = new CrowdWatcher.Site(
                new LightClients(1, size.hosts(), WellBehavedClients.SESSION_TIMEOUT),
                addresses,
                changes,
                IntStream.range(0, size.znodes()).mapToObj(changes::path).toList(),
                new AtomicInteger());
    }

    Changes changes() {
        return site.changes();
    }

    int znodes() {
        return size.znodes();
    }

    /** Creates the znodes, and returns when all watchers watch them. */
    void prepare(Random random) throws Exception {
        replaceWriter();
        create(List.of(changes().parent()));
        for (int from = 0; from < znodes(); from += CREATES_PER_MULTI) {
            create(site.sharedPaths().subList(from, Math.min(znodes(), from + CREATES_PER_MULTI)));
        }
        for (int i = 0; i < size.watchers(); i++) {
            watchers.add(new CrowdWatcher(site, i % size.members(), new Random(random.nextLong())));
        }
        forEachWatcher(IN_PARALLEL, i -> watchers.get(i).open());
    }

    /** Gives the writer a new session. A restart of its member requires that, because it does not reconnect. */
    void replaceWriter() throws Exception {
        writer = site.clients().open(site.addresses().get(0)).get();
    }

    private void create(List<String> paths) throws Exception {
        List<Op> creates = paths.stream()
                .map(path -> Op.create(path, VALUE, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT))
                .toList();
        writer.send(OpCode.multi, List.of(new MultiOperationRecord(creates))).get();
    }

    private void forEachWatcher(int inParallel, IntFunction<CompletableFuture<?>> operation) throws Exception {
        Window window = new Window(inParallel);
        for (int i = 0; i < watchers.size(); i++) {
            window.awaitSlot();
            window.add(operation.apply(i));
        }
        window.awaitAll();
    }

    /** Lets each watcher add this many watches for paths of its own. */
    void watchOwnPaths(int count) throws Exception {
        Changes absent = new Changes(changes().parent() + "-absent", size.pathLength());
        int first = absentPaths;
        absentPaths += count * watchers.size();
        forEachWatcher(
                size.members(),
                i -> watchers.get(i)
                        .watchAbsent(IntStream.range(first + i * count, first + (i + 1) * count)
                                .mapToObj(absent::path)
                                .toList()));
    }

    /** Sets a range of the znodes with one request, and does not wait for its result. */
    void set(int from, int count) {
        IntStream.range(from, from + count).forEach(changes()::markSent);
        List<String> paths = site.sharedPaths().subList(from, from + count);
        List<Op> sets = paths.stream().map(path -> Op.setData(path, VALUE, -1)).toList();
        Deadline sent = Deadline.after(Duration.ZERO);
        CompletableFuture<Void> result = count == 1
                ? writer.send(OpCode.setData, List.of(new SetDataRequest(paths.get(0), VALUE, -1)))
                : writer.send(OpCode.multi, List.of(new MultiOperationRecord(sets)));
        writes.add(result.thenApply(done -> {
            IntStream.range(from, from + count).forEach(changes()::markAcknowledged);
            return sent.elapsed();
        }));
    }

    boolean hasUntriggeredWatches() {
        return !watchers.isEmpty() && writes.isEmpty();
    }

    /** Drops the connections of all watchers at once. */
    void cut() {
        watchers.forEach(CrowdWatcher::cut);
    }

    /** Whether all writes have ended, and all watchers are connected and have their events. */
    boolean isComplete() {
        return writes.stream().allMatch(CompletableFuture::isDone)
                && watchers.stream().allMatch(CrowdWatcher::isComplete);
    }

    GroupOutcome outcome() {
        List<Duration> latencies = writes.stream()
                .filter(latency -> latency.isDone() && !latency.isCompletedExceptionally())
                .map(CompletableFuture::join)
                .toList();
        List<Map<Loss, Integer>> losses = new ArrayList<>();
        watchers.forEach(watcher -> losses.add(watcher.losses()));
        losses.add(Map.of(
                Loss.REQUEST,
                writes.size() - latencies.size(),
                Loss.CONNECTION,
                writer.closed().isDone() ? 1 : 0));
        return new GroupOutcome(
                latencies.isEmpty() ? Map.of() : Map.of(Probe.WRITE, Latency.of(latencies)), Loss.sum(losses));
    }

    @Override
    public void close() {
        List<CompletableFuture<Void>> ends =
                watchers.stream().map(CrowdWatcher::close).toList();
        Deadline deadline = Deadline.after(WellBehavedClients.SESSION_TIMEOUT);
        try {
            while (!ends.stream().allMatch(CompletableFuture::isDone) && !deadline.isOver()) {
                deadline.pause(Duration.ofMillis(20));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            site.clients().close();
        }
    }
}
