package io.grove.comparison.badday;

import io.grove.comparison.badday.ProbeSession.Reply;
import io.grove.ensemble.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The clients of one library in a {@link ClientDay}. Each member starts with a session for each {@link Probe}, because
 * a slow request delays the later ones of its session. Requests are sent at a fixed rate, whether or not earlier ones
 * have been answered. The session that sets new watches also holds a lock, and watches all writes.
 */
public final class WellBehavedClients implements AutoCloseable {
    /** How long sessions last without a connection. */
    public static final Duration SESSION_TIMEOUT = CuratorSession.TIMEOUT;

    private static final int PATH_LENGTH = 100;
    private static final long RETRY_MS = 20;

    private final String root;
    private final Changes writes;
    private final List<Client> clients = new ArrayList<>();
    private final List<EventLedger> ledgers = new ArrayList<>();
    private final List<Request> requests = new CopyOnWriteArrayList<>();
    private final List<Future<?>> schedules = new ArrayList<>();
    private final AtomicInteger numbers = new AtomicInteger();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

    private record Client(Probe probe, ProbeSession session) {}

    private record Answer(Reply reply, Duration latency) {}

    private record Request(Probe probe, Deadline sent, CompletableFuture<Answer> answer) {
        /** A request that is still waiting is treated as rejected now. */
        Answer answerSoFar() {
            return answer.getNow(new Answer(Reply.REJECTED, sent.elapsed()));
        }
    }

    private WellBehavedClients(String root, int members, IntFunction<ProbeSession> connector) {
        this.root = root;
        writes = new Changes(root + "/writes", PATH_LENGTH);
        for (int member = 0; member < members; member++) {
            for (Probe probe : Probe.values()) {
                clients.add(new Client(probe, connector.apply(member)));
            }
        }
    }

    /** The clients use znodes below {@code root}, which must not exist. */
    public static WellBehavedClients ofCurator(String root, List<String> addresses, Random random) {
        return new WellBehavedClients(
                root,
                addresses.size(),
                member -> new CuratorProbeSession(new CuratorSession(addresses, member, random)));
    }

    /** Like {@link #ofCurator}, with Grove's Java client. */
    public static WellBehavedClients ofNative(String root, List<String> addresses) {
        return new WellBehavedClients(root, addresses.size(), member -> new NativeProbeSession(addresses.get(member)));
    }

    /** Returns when all sessions are open, hold their locks, and watch both the crowd's writes and their own. */
    public void prepare(Changes ofCrowd, Deadline deadline) throws Exception {
        for (String path : List.of(root, writes.parent())) {
            require(() -> clients.get(0).session().create(path), deadline);
        }
        for (Client client : clients) {
            require(() -> client.session().read("/"), deadline);
            if (client.probe() == Probe.NEW_WATCH) {
                client.session().hold(root + "/holder" + ledgers.size(), deadline);
                watch(client.session(), writes, true);
                watch(client.session(), ofCrowd, false);
            }
        }
    }

    private void require(Supplier<CompletableFuture<Reply>> request, Deadline deadline) throws Exception {
        if (untilAnswered(request).get(deadline.remaining().toMillis(), TimeUnit.MILLISECONDS) != Reply.SERVED) {
            throw new IllegalStateException("a request of " + root + " was rejected before the case began");
        }
    }

    private void watch(ProbeSession session, Changes changes, boolean areCreated) throws Exception {
        EventLedger ledger = new EventLedger(changes);
        ledgers.add(ledger);
        session.watchAll(changes.parent(), areCreated, ledger);
    }

    /** Starts to send requests. Large reads get this znode. */
    public void start(String largePath) {
        for (Client client : clients) {
            long intervalMs = client.probe().interval().toMillis();
            long offsetMs = intervalMs * schedules.size() / clients.size();
            schedules.add(timer.scheduleWithFixedDelay(
                    () -> send(client, largePath), offsetMs, intervalMs, TimeUnit.MILLISECONDS));
        }
    }

    private void send(Client client, String largePath) {
        ProbeSession session = client.session();
        int number = numbers.getAndIncrement();
        Deadline sent = Deadline.after(Duration.ZERO);
        CompletableFuture<Reply> reply = untilAnswered(() -> switch (client.probe()) {
            case SMALL_READ -> session.read("/");
            case LARGE_READ -> session.read(largePath);
            case WRITE -> write(session, number);
            case NEW_WATCH -> session.watchOnce(root + "/absent" + number);
        });
        requests.add(new Request(client.probe(), sent, reply.thenApply(last -> new Answer(last, sent.elapsed()))));
    }

    private CompletableFuture<Reply> write(ProbeSession session, int number) {
        writes.markSent(number);
        return session.create(writes.path(number)).whenComplete((reply, failure) -> {
            if (reply == Reply.SERVED) {
                writes.markAcknowledged(number);
            }
        });
    }

    private CompletableFuture<Reply> untilAnswered(Supplier<CompletableFuture<Reply>> request) {
        return request.get()
                .thenCompose(reply -> reply == Reply.DISCONNECTED
                        ? CompletableFuture.completedFuture(reply)
                                .thenComposeAsync(
                                        lost -> untilAnswered(request),
                                        CompletableFuture.delayedExecutor(RETRY_MS, TimeUnit.MILLISECONDS, timer))
                        : CompletableFuture.completedFuture(reply));
    }

    /** Sends no further requests, but still retries those that have no answer. */
    public void stop() {
        schedules.forEach(schedule -> schedule.cancel(false));
    }

    /** Whether all answers and events have arrived. */
    public boolean isComplete() {
        return requests.stream().allMatch(request -> request.answer().isDone())
                && ledgers.stream().allMatch(EventLedger::isComplete);
    }

    public GroupOutcome outcome() {
        List<Map<Loss, Integer>> losses = new ArrayList<>();
        clients.forEach(client -> losses.add(client.session().losses()));
        ledgers.forEach(ledger -> losses.add(ledger.losses()));
        Map<Probe, List<Duration>> samples = new EnumMap<>(Probe.class);
        for (Request request : requests) {
            Answer answer = request.answerSoFar();
            samples.computeIfAbsent(request.probe(), probe -> new ArrayList<>()).add(answer.latency());
            losses.add(Map.of(Loss.REQUEST, answer.reply() == Reply.SERVED ? 0 : 1));
        }
        return new GroupOutcome(
                samples.entrySet().stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, entry -> Latency.of(entry.getValue()))),
                Loss.sum(losses));
    }

    @Override
    public void close() {
        timer.shutdownNow();
        // ZooKeeper's client takes at least 100 ms to close.
        clients.stream()
                .map(client -> CompletableFuture.runAsync(() -> end(client), task -> new Thread(task).start()))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private static void end(Client client) {
        try {
            client.session().close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
