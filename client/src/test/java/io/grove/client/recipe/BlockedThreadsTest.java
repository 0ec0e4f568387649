package io.grove.client.recipe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grove.client.GroveClient;
import io.grove.client.ReadOptions;
import io.grove.client.SessionEvent;
import io.grove.client.fake.BlockedJdkTimer;
import io.grove.client.recipe.DistributedLock.Held;
import java.time.Duration;
import java.util.Iterator;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A holder is stopped in time, whichever threads the application blocks. */
@Timeout(60)
class BlockedThreadsTest {
    private static final Duration SOON = Duration.ofSeconds(20);
    private static final int PROCESSORS = Runtime.getRuntime().availableProcessors();

    private final TestClients clients = new TestClients();
    private final CompletableFuture<Void> unblocked = new CompletableFuture<>();

    @AfterEach
    void end() {
        unblocked.complete(null);
        clients.close();
    }

    @Test
    void workIsInterruptedWhileTheJdkTimerIsBlocked() {
        GroveClient client = clients.connect(config -> config.withSessionTimeout(Duration.ofSeconds(3)));
        DistributedLock.Work work = held -> {
            clients.stopMember();
            assertThat(new CountDownLatch(1).await(SOON.toSeconds(), TimeUnit.SECONDS))
                    .as("interrupted")
                    .isTrue();
        };

        BlockedJdkTimer timer = new BlockedJdkTimer();
        try (timer) {
            assertThatThrownBy(() -> new DistributedLock(client, "/lock").run(work))
                    .isInstanceOf(CancellationException.class);
        }
    }

    /** The end of the session is reported on the callback thread, so the first callback blocks that thread. */
    @Test
    void aBlockedCallbackOfOneLockDoesNotHideTheLossOfAnother() throws InterruptedException {
        GroveClient client = clients.connect(config -> config.withSessionTimeout(Duration.ofMinutes(1)));
        Held first = new DistributedLock(client, "/first").acquire(SOON);
        Held second = new DistributedLock(client, "/second").acquire(SOON);
        var unusedFirst = first.lost().thenRun(unblocked::join);
        CompletableFuture<Void> lost = second.lost();

        var unusedClose = client.closeAsync();

        assertThat(lost).succeedsWithin(SOON);
    }

    @Test
    void theLeaseIsRenewedAndItsLossIsReportedWhileAllCarriersAreBusy() {
        GroveClient client = clients.connect(config -> config.withSessionTimeout(Duration.ofSeconds(3)));
        CompletableFuture<Void> suspended = new CompletableFuture<>();
        client.addSessionListener(event -> {
            if (event == SessionEvent.SUSPENDED) {
                suspended.complete(null);
            }
        });
        CompletableFuture<Void> lost =
                new DistributedLock(client, "/lock").acquireAsync().join().lost();

        occupyAllProcessors(Thread::startVirtualThread);
        Thread waiting = Thread.startVirtualThread(() -> {});
        awaitRenewal(client);
        clients.stopMember();

        assertThat(suspended).succeedsWithin(SOON);
        assertThat(lost).succeedsWithin(SOON);
        assertThat(waiting.isAlive()).as("no carrier was free").isTrue();
    }

    @Test
    void cpuBoundCallbacksStopNeitherHeartbeatsNorOtherClientsNorTheLossOfALock() {
        GroveClient client = clients.connect(config -> config.withSessionTimeout(Duration.ofSeconds(3)));
        GroveClient other = clients.connect();
        CompletableFuture<Void> lost =
                new DistributedLock(client, "/lock").acquireAsync().join().lost();
        Iterator<GroveClient> busy = Stream.concat(
                        Stream.of(client), Stream.generate(clients::connect).limit(PROCESSORS - 1))
                .toList()
                .iterator();

        occupyAllProcessors(spin -> runAsCallback(busy.next(), other, spin));

        assertThat(other.exists("/lock", ReadOptions.session())).succeedsWithin(SOON);
        awaitRenewal(client);
        clients.stopMember();
        assertThat(lost).succeedsWithin(SOON);
    }

    /** Makes the client run the task as a watch listener, which a write of the other client triggers. */
    private static void runAsCallback(GroveClient client, GroveClient other, Runnable task) {
        String path = "/" + client.session().orElseThrow().id();
        client.exists(path, ReadOptions.session().withWatch(_ -> task.run())).join();
        var _ = other.create(path, null);
    }

    /** Starts one task per processor that computes until the test ends, and waits until each is running. */
    private void occupyAllProcessors(Executor threads) {
        for (int i = 0; i < PROCESSORS; i++) {
            CompletableFuture<Void> started = new CompletableFuture<>();
            threads.execute(() -> {
                started.complete(null);
                while (!unblocked.isDone()) {
                    Thread.onSpinWait();
                }
            });
            assertThat(started).succeedsWithin(SOON);
        }
    }

    /** Waits until the lease grows, which only an acknowledged heartbeat causes. */
    private static void awaitRenewal(GroveClient client) {
        AtomicReference<Duration> before = new AtomicReference<>(client.leaseRemaining());
        await().atMost(SOON).until(() -> {
            Duration now = client.leaseRemaining();
            return now.compareTo(before.getAndSet(now)) > 0;
        });
    }
}
