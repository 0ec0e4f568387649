package io.grove.client.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grove.client.recipe.LastingClient;
import io.grove.test.GroveTest;
import io.grove.test.TestMember;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.Lock;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The lifetimes of ShedLock's locks and of the registry's keys, with two clients as two instances. */
@GroveTest
@Timeout(120)
class LocksTest {
    private static final Duration SOON = Duration.ofSeconds(30);
    private static final Duration LONG = Duration.ofHours(1);
    private static final Duration SHORT = Duration.ofMillis(300);

    private LastingClient firstClient;
    private LastingClient secondClient;
    private LockProvider first;
    private LockProvider second;

    @BeforeEach
    void connect(TestMember member) {
        firstClient = new LastingClient(member::connect);
        secondClient = new LastingClient(member::connect);
        first = new GroveLockProvider(firstClient, "/jobs");
        second = new GroveLockProvider(secondClient, "/jobs");
    }

    @AfterEach
    void close() {
        firstClient.close();
        secondClient.close();
    }

    private static LockConfiguration job(Duration atMost, Duration atLeast) {
        return new LockConfiguration(ClockProvider.now(), "invoices", atMost, atLeast);
    }

    @Test
    void theMinimumTimeOutlivesAnInstanceThatEndsDuringTheJob() {
        assertThat(first.lock(job(LONG, LONG))).isPresent();

        firstClient.close();

        assertThat(second.lock(job(LONG, LONG))).isEmpty();
        assertThat(second.lock(job(LONG, Duration.ZERO))).isEmpty();
    }

    @Test
    void theJobOfAnInstanceThatHasEndedRunsAgainAfterTheMinimumTime() {
        LockConfiguration job = job(LONG, SHORT);
        assertThat(first.lock(job)).isPresent();

        firstClient.close();

        await().atMost(SOON).until(() -> second.lock(job(LONG, SHORT)).isPresent());
        assertThat(Instant.now()).isAfterOrEqualTo(job.getLockAtLeastUntil());
    }

    @Test
    void aJobThatOutlastsItsMinimumTimeCanRunAgainAtOnce() {
        LockConfiguration job = job(LONG, SHORT);
        SimpleLock lock = first.lock(job).orElseThrow();
        await().pollInterval(Duration.ofMillis(10)).until(() -> Instant.now().isAfter(job.getLockAtLeastUntil()));

        lock.unlock();

        assertThat(first.lock(job(LONG, SHORT))).isPresent();
    }

    @Test
    void anExtensionReplacesTheMaximumTime() {
        LockConfiguration job = job(Duration.ofSeconds(1), Duration.ZERO);
        SimpleLock extended =
                first.lock(job).orElseThrow().extend(LONG, Duration.ZERO).orElseThrow();

        await().atMost(SOON)
                .during(job.getLockAtMostFor().plus(SHORT))
                .until(() -> second.lock(job).isEmpty());

        SimpleLock shortened = extended.extend(SHORT, Duration.ZERO).orElseThrow();
        await().atMost(SOON).until(() -> second.lock(job).isPresent());
        assertThat(shortened.extend(LONG, LONG)).isEmpty();
    }

    @Test
    void anExtensionReplacesTheMinimumTime() {
        SimpleLock lock = first.lock(job(LONG, LONG)).orElseThrow();
        lock.extend(LONG, Duration.ZERO).orElseThrow().unlock();

        lock = first.lock(job(LONG, Duration.ZERO)).orElseThrow();
        lock.extend(LONG, LONG).orElseThrow().unlock();
        firstClient.close();

        assertThat(second.lock(job(LONG, Duration.ZERO))).isEmpty();
    }

    @Test
    void aLostLockCannotBeExtended(TestMember member) {
        SimpleLock lock = first.lock(job(LONG, Duration.ZERO)).orElseThrow();

        member.endSession(firstClient.client());

        assertThat(lock.extend(LONG, LONG)).isEmpty();
        await().atMost(SOON).until(() -> second.lock(job(LONG, Duration.ZERO)).isPresent());
    }

    @Test
    @SuppressWarnings("LockNotBeforeTry") // The test checks the registry between the lock calls.
    void theRegistryKeepsOnlyKeysThatAreHeldOrAwaited() throws Exception {
        GroveLockRegistry registry = new GroveLockRegistry(firstClient, "/locks");
        GroveLockRegistry other = new GroveLockRegistry(secondClient, "/locks");
        Lock early = registry.obtain("order");
        assertThat(registry.size()).isZero();
        registry.obtain("order").lock();
        assertThat(early.tryLock()).isTrue();
        early.unlock();
        assertThat(other.obtain("order").tryLock()).isFalse();
        assertThat(other.size()).isZero();
        FutureTask<Integer> waiter = new FutureTask<>(() -> {
            early.lockInterruptibly();
            int size = registry.size();
            registry.obtain("order").unlock();
            return size;
        });
        Thread thread = Thread.ofPlatform().start(waiter);
        await().atMost(SOON).until(() -> thread.getState() == Thread.State.WAITING);

        early.unlock();

        assertThat(waiter.get()).isOne();
        assertThatThrownBy(early::unlock).isInstanceOf(IllegalMonitorStateException.class);
        assertThat(registry.size()).isZero();
    }
}
