package io.grove.client.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grove.client.BlockingGrove;
import io.grove.client.recipe.LastingClient;
import io.grove.test.GroveTest;
import io.grove.test.TestMember;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.integration.support.locks.LockRegistry;

/** Tests with complete Spring applications; two application contexts act as two instances. */
@GroveTest
@Timeout(120)
class GroveAutoConfigurationTest {
    private static final Duration SOON = Duration.ofSeconds(30);

    @RegisterExtension
    final Applications applications = new Applications();

    static class Report {
        private final AtomicInteger written = new AtomicInteger();

        @LeaderOnly("report")
        public void write() {
            written.incrementAndGet();
        }

        public int written() {
            return written.get();
        }
    }

    private ConfigurableApplicationContext start(TestMember member) {
        return start(member, "billing");
    }

    private ConfigurableApplicationContext start(TestMember member, String name) {
        return applications.run(
                Report.class,
                "grove.servers=" + member.address(),
                "grove.root=/app",
                "spring.application.name=" + name);
    }

    private static boolean writes(Report report) {
        int before = report.written();
        report.write();
        return report.written() > before;
    }

    @Test
    void onlyTheLeaderWorks(TestMember member) {
        ConfigurableApplicationContext leader = start(member);
        Report first = leader.getBean(Report.class);
        assertThat(writes(first)).isTrue();
        Report second = start(member).getBean(Report.class);
        assertThat(writes(second)).isFalse();
        assertThat(writes(first)).isTrue();

        leader.close();

        await().atMost(SOON).until(() -> writes(second));
    }

    /** A candidate's znode can be deleted, for example, when an administrator cleans up znodes. */
    @Test
    void deletedCandidateRejoinsTheElection(TestMember member) throws Exception {
        ConfigurableApplicationContext leader = start(member);
        Report first = leader.getBean(Report.class);
        assertThat(writes(first)).isTrue();
        Report second = start(member).getBean(Report.class);
        BlockingGrove other = member.connect().blocking();
        String election = leader.getBean(GroveProperties.class).root() + "/leaders/report";
        await().atMost(SOON).until(() -> other.children(election).size() == 2);
        List<String> candidates = other.children(election);

        other.delete(election + "/" + candidates.get(1));
        await().atMost(SOON)
                .until(() -> other.children(election).size() == 2
                        && !other.children(election).contains(candidates.get(1)));
        leader.close();

        await().atMost(SOON).until(() -> writes(second));
    }

    @Test
    @SuppressWarnings("LockNotBeforeTry") // The test checks which lock calls a thread may make.
    void locksOfSpringIntegrationExcludeOtherInstances(TestMember member) throws Exception {
        LockRegistry<?> first = start(member).getBean(LockRegistry.class);
        ConfigurableApplicationContext other = start(member);
        LockRegistry<?> second = other.getBean(LockRegistry.class);
        Lock lock = first.obtain("orders/7");
        lock.lock();
        assertThat(lock.tryLock()).isTrue();
        lock.unlock();
        assertThat(second.obtain("orders/7").tryLock()).isFalse();
        assertThat(second.obtain("orders/7").tryLock(10, TimeUnit.MILLISECONDS)).isFalse();

        lock.unlock();

        assertThat(second.obtain("orders/7").tryLock(30, TimeUnit.SECONDS)).isTrue();
        LastingClient client = other.getBean(LastingClient.class);
        var ended = client.client();
        member.endSession(ended);
        await().atMost(SOON).until(() -> !client.client().equals(ended));
        assertThatThrownBy(() -> second.obtain("orders/7").unlock())
                .isInstanceOf(ConcurrentModificationException.class);
        assertThatThrownBy(lock::unlock).isInstanceOf(IllegalMonitorStateException.class);
    }

    @Test
    void aJobOfShedLockRunsInOneInstance(TestMember member) {
        LockProvider first = start(member).getBean(LockProvider.class);
        LockProvider second = start(member).getBean(LockProvider.class);
        LockConfiguration job =
                new LockConfiguration(Instant.now(), "nightly", Duration.ofMinutes(1), Duration.ofMillis(500));
        Optional<SimpleLock> lock = first.lock(job);
        assertThat(lock).isPresent();
        assertThat(second.lock(job)).isEmpty();

        lock.get().unlock();

        await().atMost(SOON).until(() -> second.lock(job).isPresent());
        assertThat(Instant.now()).isAfterOrEqualTo(job.getLockAtLeastUntil());
        assertThat(applications.log).isEmpty();
    }

    @Test
    void aJobThatAnotherApplicationHoldsIsLoggedWithBothNames(TestMember member) {
        LockProvider billing = start(member, "billing").getBean(LockProvider.class);
        LockProvider shipping = start(member, "shipping").getBean(LockProvider.class);
        LockConfiguration job = new LockConfiguration(Instant.now(), "cleanup", Duration.ofMinutes(1), Duration.ZERO);
        assertThat(billing.lock(job)).isPresent();

        assertThat(shipping.lock(job)).isEmpty();

        await().atMost(SOON)
                .untilAsserted(() -> assertThat(applications.log)
                        .anyMatch(line -> line.contains("cleanup application=shipping other_application=billing")));
    }

    @Test
    void aJobLockEndsWhileTheApplicationBlocksTheJdkTimer(TestMember member) {
        LockProvider locks = start(member).getBean(LockProvider.class);
        LockConfiguration job = new LockConfiguration(Instant.now(), "stuck", Duration.ofMillis(100), Duration.ZERO);
        CompletableFuture<Void> unblocked = new CompletableFuture<>();
        CompletableFuture.delayedExecutor(0, TimeUnit.SECONDS, Runnable::run).execute(unblocked::join);
        try {
            assertThat(locks.lock(job)).isPresent();

            await().atMost(SOON).until(() -> locks.lock(job).isPresent());
        } finally {
            unblocked.complete(null);
        }
    }

    @Test
    void healthAndMetricsShowTheSession(TestMember member) {
        ConfigurableApplicationContext instance = start(member);
        HealthIndicator health = instance.getBean("groveHealthIndicator", HealthIndicator.class);
        SimpleMeterRegistry meters = new SimpleMeterRegistry();
        instance.getBean("groveMetrics", MeterBinder.class).bindTo(meters);

        await().atMost(SOON).until(() -> health.health().getStatus().equals(Status.UP));
        assertThat(meters.get("grove.client.lease.remaining").gauge().value()).isPositive();

        member.stop();
        await().atMost(SOON).until(() -> health.health().getStatus().equals(Status.DOWN));

        member.resume();
        await().atMost(SOON).until(() -> health.health().getStatus().equals(Status.UP));
    }
}
