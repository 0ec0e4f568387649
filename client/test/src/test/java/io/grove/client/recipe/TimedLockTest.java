package io.grove.client.recipe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.SessionState;
import io.grove.client.WatchMode;
import io.grove.client.recipe.DistributedLock.Held;
import io.grove.test.GroveTest;
import io.grove.test.TestMember;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A lock is reported as taken only if the ensemble has said so. */
@GroveTest
@Timeout(60)
class TimedLockTest {
    private static final Duration SOON = Duration.ofSeconds(20);

    @Test
    void aLimitShorterThanARoundTripStillGetsTheAnswer(GroveClient one, GroveClient two) throws Exception {
        new DistributedLock(one, "/warm-up").acquire(SOON).close();

        assertThat(new DistributedLock(one, "/lock").tryAcquire(Duration.ofNanos(1)))
                .isPresent();
        assertThat(new DistributedLock(two, "/lock").tryAcquire(Duration.ofNanos(1)))
                .isEmpty();
    }

    @Test
    void aDisconnectedClientNamesTheMemberAndLeavesNoZnode(TestMember member, GroveClient client) throws Exception {
        DistributedLock lock = new DistributedLock(client, "/lock");
        member.disconnect(client);

        assertThatThrownBy(() -> lock.tryAcquire(Duration.ofMillis(1)))
                .isInstanceOf(GroveException.class)
                .hasMessageContainingAll("/lock", member.address(), "unreachable");

        member.reconnect(client);
        assertThat(lock.tryAcquire(SOON)).isPresent();
    }

    @Test
    void anAnswerFromBeforeASuspensionIsReplaced(TestMember member, GroveClient one, GroveClient two) throws Exception {
        Held held = new DistributedLock(one, "/lock").acquire(SOON);
        QueueSlot waiter = new QueueSlot(two, "/lock", Claim.alone(Role.LOCK), new byte[0]);
        assertThat(waiter.behind()).succeedsWithin(SOON);

        CompletableFuture<Void> stillTaken = askWhileDisconnected(member, two, waiter);
        member.reconnect(two);
        assertThat(stillTaken).succeedsWithin(SOON);

        CompletableFuture<Void> noLongerTaken = askWhileDisconnected(member, two, waiter);
        held.release().join();
        member.reconnect(two);
        assertThat(waiter.whenFirst(token -> token)).succeedsWithin(SOON);
        assertThat(noLongerTaken).isNotDone();
    }

    @Test
    void anEarlierAnswerIsReplacedAlthoughTheClientSeemsConnected(GroveClient one, GroveClient two) throws Exception {
        new DistributedLock(one, "/lock").acquire(SOON);
        QueueSlot waiter = new QueueSlot(two, "/lock", Claim.alone(Role.LOCK), new byte[0]);
        assertThat(waiter.behind()).succeedsWithin(SOON);

        // No response is delivered while a callback runs.
        CompletableFuture<Boolean> wasAnsweredAtOnce = new CompletableFuture<>();
        two.addWatch(
                        "/signal",
                        WatchMode.PERSISTENT,
                        event -> wasAnsweredAtOnce.complete(waiter.behind().isDone()))
                .join();
        one.blocking().create("/signal", null);

        assertThat(wasAnsweredAtOnce).succeedsWithin(SOON).isEqualTo(false);
    }

    private static CompletableFuture<Void> askWhileDisconnected(TestMember member, GroveClient client, QueueSlot slot) {
        member.disconnect(client);
        await().until(() -> client.state() == SessionState.SUSPENDED);
        CompletableFuture<Void> answer = slot.behind();
        assertThat(answer).isNotDone();
        return answer;
    }

    @Test
    void aDeadlineThatHasPassedMeansNoWaiting(GroveClient one, GroveClient two) throws Exception {
        Duration remaining = Duration.ofSeconds(-1);

        assertThat(new DistributedLock(one, "/lock").tryAcquire(remaining)).isPresent();
        assertThat(new DistributedLock(two, "/lock").tryAcquire(remaining)).isEmpty();
    }
}
