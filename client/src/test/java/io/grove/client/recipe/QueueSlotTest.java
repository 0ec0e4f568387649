package io.grove.client.recipe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grove.api.v1.ErrorReason;
import io.grove.api.v1.Request;
import io.grove.client.ClientLimits;
import io.grove.client.CreateOptions;
import io.grove.client.CreateParents;
import io.grove.client.DeleteOptions;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.SetOptions;
import io.grove.client.recipe.DistributedLock.Held;
import io.grove.client.recipe.LeaderElection.Leadership;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A queue entry lasts as long as its znode, whatever happens to requests. */
@Timeout(60)
class QueueSlotTest {
    private static final Duration SOON = Duration.ofSeconds(20);
    private static final Duration REQUEST_TIMEOUT = Duration.ofMillis(300);
    private static final ErrorReason OVERLOADED = ErrorReason.ERROR_REASON_OVERLOADED;

    private final TestClients clients = new TestClients();
    private final GroveClient one = clients.connect(
            config -> config.withRequestTimeout(REQUEST_TIMEOUT).withLimits(new ClientLimits(20, 1 << 20, 1 << 20)));
    private final GroveClient two = clients.connect();

    @AfterEach
    void end() {
        clients.close();
    }

    private static Held lock(GroveClient client) throws InterruptedException {
        return new DistributedLock(client, "/lock").acquire(SOON);
    }

    private List<String> contenders() throws InterruptedException {
        return two.blocking().children("/lock");
    }

    /**
     * Waits until an ordinary request of this client fails, which shows that the outage has outlasted the request
     * timeout.
     */
    private static void awaitRequestTimeout(GroveClient client) {
        assertThat(client.set("/none", null, SetOptions.any())).failsWithin(SOON);
    }

    private static Reason reasonOf(CompletableFuture<?> future) throws Exception {
        try {
            future.get(SOON.toMillis(), TimeUnit.MILLISECONDS);
            throw new AssertionError("has succeeded");
        } catch (ExecutionException e) {
            return ((GroveException) e.getCause()).reason();
        }
    }

    private void reject(Predicate<Request> which, ErrorReason reason) {
        clients.ensemble.reject(request -> which.test(request) ? reason : null);
    }

    // ---- Outages and overload ----

    @Test
    void releaseIsNotRejectedWhenOtherRequestsUseAllCapacity() throws Exception {
        Held held = lock(one);
        clients.ensemble.hold();
        List<CompletableFuture<?>> others = new CopyOnWriteArrayList<>();
        while (others.stream().noneMatch(CompletableFuture::isCompletedExceptionally)) {
            others.add(one.set("/", new byte[0], SetOptions.any()));
        }

        CompletableFuture<Void> released = held.release();
        assertThat(released).isNotDone();
        clients.ensemble.release();

        assertThat(released).succeedsWithin(SOON);
        assertThat(contenders()).isEmpty();
    }

    @Test
    void aReleaseDuringAnOutageCompletesWhenTheZnodeIsGone() throws Exception {
        Held held = lock(one);
        clients.ensemble.hold();
        CompletableFuture<Void> released = held.release();

        awaitRequestTimeout(one);
        assertThat(released).isNotDone();
        assertThat(held.release()).as("again").isNotDone();
        clients.ensemble.release();

        assertThat(released).succeedsWithin(SOON);
        assertThat(contenders()).isEmpty();
        assertThat(held.release()).isCompleted();
    }

    @Test
    void nextCandidateLeadsAfterALeaderResignsDuringAnOutage() throws Exception {
        Leadership leading = new LeaderElection(one, "/election", "one".getBytes(UTF_8))
                .campaign()
                .get(20, TimeUnit.SECONDS);
        CompletableFuture<Leadership> next = new LeaderElection(two, "/election", "two".getBytes(UTF_8)).campaign();
        clients.ensemble.hold();
        leading.close();
        awaitRequestTimeout(one);

        clients.ensemble.release();

        assertThat(next).succeedsWithin(SOON);
    }

    @Test
    void anAcquisitionOutlivesAnOutage() throws Exception {
        clients.ensemble.hold();
        CompletableFuture<Held> acquired = new DistributedLock(one, "/lock").acquireAsync();
        awaitRequestTimeout(one);
        assertThat(acquired).isNotDone();

        clients.ensemble.release();

        assertThat(acquired).succeedsWithin(SOON);
        assertThat(contenders()).hasSize(1);
    }

    @Test
    void anAcquisitionThatTimesOutDuringAnOutageLeavesNoZnode() throws Exception {
        clients.ensemble.hold();
        assertThatThrownBy(() -> new DistributedLock(one, "/lock").acquire(Duration.ofMillis(100)))
                .isInstanceOfSatisfying(
                        GroveException.class, e -> assertThat(e.reason()).isEqualTo(Reason.REQUEST_TIMEOUT));
        awaitRequestTimeout(one);
        clients.ensemble.release();

        lock(two).release().get(20, TimeUnit.SECONDS);
        lock(one).release().get(20, TimeUnit.SECONDS);

        assertThat(contenders()).isEmpty();
    }

    @Test
    void readsThatFailForATimeAreRepeated() throws Exception {
        AtomicInteger rejections = new AtomicInteger();
        reject(r -> (r.hasListChildren() || r.hasExists()) && rejections.incrementAndGet() < 6, OVERLOADED);

        Held held = lock(one);

        assertThat(held.isCertain()).isTrue();
        assertThat(rejections).hasValueGreaterThanOrEqualTo(6);
    }

    // ---- Rejections ----

    @Test
    void anAcquisitionThatMayNotReadTheQueueFailsAndLeavesNoZnode() throws Exception {
        reject(Request::hasListChildren, ErrorReason.ERROR_REASON_NO_AUTH);

        assertThat(reasonOf(new DistributedLock(one, "/lock").acquireAsync())).isEqualTo(Reason.NO_AUTH);

        reject(request -> false, OVERLOADED);
        await().until(() -> contenders().isEmpty());
    }

    @Test
    void deniedReleaseIsReportedAndRetried() throws Exception {
        Held held = lock(one);
        reject(Request::hasDelete, ErrorReason.ERROR_REASON_NO_AUTH);

        assertThat(reasonOf(held.release())).isEqualTo(Reason.NO_AUTH);
        assertThat(contenders()).hasSize(1);

        reject(request -> false, OVERLOADED);
        await().until(() -> contenders().isEmpty());
    }

    @Test
    void aHolderThatMayNotReadItsZnodeGivesUpTheLock() throws Exception {
        Held held = lock(one);
        reject(Request::hasExists, ErrorReason.ERROR_REASON_NO_AUTH);

        two.blocking().set(held.znode(), new byte[1], SetOptions.any());

        assertThat(held.lost()).succeedsWithin(SOON);
        reject(request -> false, OVERLOADED);
        await().until(() -> contenders().isEmpty());
    }

    // ---- Giving up ----

    @Test
    void zeroTimeoutAcquiresOnlyAFreeLock() throws Exception {
        assertThat(new DistributedLock(two, "/lock").tryAcquire(Duration.ZERO)).isPresent();
        assertThat(new DistributedLock(one, "/lock").tryAcquire(Duration.ZERO)).isEmpty();
    }

    @Test
    void anInterruptedAcquisitionLeavesNoZnode() throws Exception {
        Held held = lock(two);
        Thread waiting = new Thread(() -> assertThatThrownBy(() -> lock(one)).isInstanceOf(InterruptedException.class));
        waiting.start();
        await().until(() -> contenders().size() == 2);

        waiting.interrupt();

        await().until(() -> contenders().size() == 1);
        held.close();
        assertThat(lock(one).isCertain()).isTrue();
    }

    @Test
    void acquisitionWhoseFutureTheApplicationCompletesLeavesNoZnode() throws Exception {
        Held held = lock(two);

        CompletableFuture<Held> late = new DistributedLock(one, "/lock").acquireAsync();
        await().until(() -> contenders().size() == 2);
        assertThat(late.orTimeout(1, TimeUnit.MILLISECONDS)).failsWithin(SOON);

        await().until(() -> contenders().size() == 1);
        assertThat(held.isCertain()).isTrue();
    }

    @Test
    void nullTimeoutStartsNoAcquisition() throws Exception {
        assertThatThrownBy(() -> new DistributedLock(one, "/lock").acquire(null))
                .isInstanceOf(NullPointerException.class);
        new DistributedLock(one, "/lock")
                .acquire(Duration.ofSeconds(Long.MAX_VALUE))
                .release()
                .get(20, TimeUnit.SECONDS);

        assertThat(contenders()).isEmpty();
    }

    // ---- The end of the session ----

    @Test
    void aWaitEndsWithTheSession() throws Exception {
        Held held = lock(two);
        CompletableFuture<Held> expired = new DistributedLock(one, "/lock").acquireAsync();
        GroveClient other = clients.connect();
        CompletableFuture<Held> closed = new DistributedLock(other, "/lock").acquireAsync();
        await().until(() -> contenders().size() == 3);

        clients.ensemble.expire(one.session().orElseThrow().id());
        other.close();

        assertThat(reasonOf(expired)).isEqualTo(Reason.SESSION_EXPIRED);
        assertThat(reasonOf(closed)).isEqualTo(Reason.CLOSED);
        assertThat(reasonOf(new DistributedLock(one, "/lock").acquireAsync())).isEqualTo(Reason.SESSION_EXPIRED);
        assertThat(contenders()).hasSize(1);
        clients.ensemble.expire(two.session().orElseThrow().id());
        assertThat(held.release()).succeedsWithin(SOON);
    }

    // ---- Other clients ----

    @Test
    void aHolderLearnsThatAnotherClientHasDeletedItsZnode() throws Exception {
        Held held = lock(one);
        two.blocking().set(held.znode(), new byte[1], SetOptions.any());
        assertThat(held.isCertain()).isTrue();
        assertThat(held.lost()).isNotDone();

        two.blocking().delete(held.znode(), DeleteOptions.any());

        assertThat(held.lost()).succeedsWithin(SOON);
        assertThat(held.isCertain()).isFalse();
        assertThat(held.release()).succeedsWithin(SOON);
    }

    /** A read may fail before the session event is delivered, and the event then finds no listener. */
    @Test
    void aHolderLearnsOfTheEndOfItsSessionWithoutTheEvent() throws Exception {
        GroveClient withoutEvents = (GroveClient) Proxy.newProxyInstance(
                GroveClient.class.getClassLoader(),
                new Class<?>[] {GroveClient.class},
                (proxy, method, arguments) ->
                        method.getName().equals("addSessionListener") ? null : method.invoke(one, arguments));
        Held held = lock(withoutEvents);

        clients.ensemble.expire(one.session().orElseThrow().id());

        assertThat(held.ended()).succeedsWithin(SOON);
        assertThat(held.isCertain()).isFalse();
    }

    @Test
    void aReleaseDeletesTheZnodeWhoseDataWasSet() throws Exception {
        Held held = lock(one);
        two.blocking().set(held.znode(), new byte[1], SetOptions.any());

        assertThat(held.release()).succeedsWithin(SOON);

        assertThat(contenders()).isEmpty();
    }

    @Test
    void aReleaseLeavesAZnodeOfTheSameNameToItsOwner() throws Exception {
        reject(Request::hasExists, OVERLOADED); // The first contender must not learn that its znode gets deleted.
        CompletableFuture<Held> first = new DistributedLock(one, "/lock").acquireAsync();
        await().until(() -> two.blocking().children("/").contains("lock"));
        String name = "/lock/" + contenders().get(0);
        two.blocking().delete(name, DeleteOptions.any());
        two.blocking().delete("/lock", DeleteOptions.any());
        two.blocking().create(name, null, CreateOptions.ephemeral().withParents(CreateParents.CONTAINER));

        first.cancel(false);
        reject(request -> false, OVERLOADED);

        assertThatThrownBy(first::join).isInstanceOf(CancellationException.class);
        one.blocking().sync();
        assertThat(contenders()).hasSize(1);
    }

    /** A client without a Grove library creates its znode without a watch on its turn. */
    @Test
    void contendersWithAndWithoutALibraryShareOneQueue() throws Exception {
        two.blocking().create("/lock", null, CreateOptions.container());
        String older = two.blocking()
                .create("/lock/lock-", null, CreateOptions.ephemeralSequential())
                .path();
        CompletableFuture<Held> newer = new DistributedLock(one, "/lock").acquireAsync();
        await().until(() -> contenders().size() == 2);
        assertThat(newer).isNotDone();

        two.blocking().delete(older, DeleteOptions.any());

        assertThat(newer).succeedsWithin(SOON);
        assertThat(newer.join().znode()).isEqualTo("/lock/lock-0000000001");
    }

    @Test
    void aHandOverReadsOneNameHoweverLongTheQueueIs() throws Exception {
        List<Request> lists = new CopyOnWriteArrayList<>();
        reject(
                request -> request.hasListChildren()
                        && request.getListChildren().getPageSize() != 1
                        && !lists.add(request),
                OVERLOADED);
        List<CompletableFuture<Void>> acquisitions = new CopyOnWriteArrayList<>();
        for (int i = 0; i < 15; i++) {
            acquisitions.add(new DistributedLock(two, "/lock").acquireAsync().thenCompose(Held::release));
        }

        assertThat(CompletableFuture.allOf(acquisitions.toArray(CompletableFuture[]::new)))
                .succeedsWithin(SOON);

        assertThat(lists).as("one page for each when it joins the queue").hasSize(15);
    }
}
