package io.grove.client.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.client.CreateOptions;
import io.grove.client.ReadOptions;
import io.grove.client.SessionEvent;
import io.grove.client.SessionState;
import io.grove.client.WatchMode;
import io.grove.client.fake.FakeEnsemble;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What extends the lease, when heartbeats are sent, and when a client leaves its member. */
class LeaseTest {
    private static final int LIMIT_MS = 750;

    @Test
    void aCallbackThatTakesLongDoesNotCostTheSession() {
        TestClient test = new TestClient(1).connected();
        long session = test.sessionId();
        FakeDialer.Stream stream = test.dialer.last();
        test.await(test.client.addWatch("/", WatchMode.PERSISTENT, event -> {}));
        test.holdCallbacks = true;
        List<CompletableFuture<?>> writes = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            writes.add(test.client.create("/n" + i, null, CreateOptions.persistent()));
        }

        test.loop.advance(TestClient.TIMEOUT_MS * 3);
        assertThat(test.client.state()).isEqualTo(SessionState.CONNECTED);
        assertThat(stream.allowed).isZero();
        test.releaseCallbacks();
        writes.forEach(test::await);

        assertThat(test.sessionId()).isEqualTo(session);
        assertThat(test.dialer.last()).isSameAs(stream);
    }

    @Test
    void reconnectsDoNotGrowTheBacklogBehindASlowCallback() {
        TestClient test = new TestClient(1).connected();
        test.holdCallbacks = true;
        List<CompletableFuture<?>> reads = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            reads.add(test.client.exists("/", ReadOptions.session()));
        }
        for (int i = 0; i < 10; i++) {
            test.loop.advance(300);
            test.dialer.last().cut();
        }
        test.dialer.down.addAll(TestClient.config().members());
        test.loop.advance(300);

        test.releaseCallbacks();
        test.loop.runReady();

        assertThat(reads).filteredOn(CompletableFuture::isDone).hasSize(DeliveryWindow.FRAMES_MAX);
    }

    /** The fault of a member while a callback runs and the client reads no frames. */
    enum Fault {
        CONNECTION_LOST,
        SILENT,
        OUT_OF_CONTACT
    }

    @ParameterizedTest
    @EnumSource
    void aCallbackThatTakesLongHidesNoLostMember(Fault fault) {
        TestClient test = new TestClient(1).connected();
        FakeDialer.Stream stream = test.dialer.last();
        test.holdCallbacks = true;
        List<CompletableFuture<?>> writes = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            writes.add(test.client.create("/n" + i, null, CreateOptions.persistent()));
        }
        test.loop.advance(100);
        assertThat(stream.allowed).isZero();

        switch (fault) {
            case CONNECTION_LOST -> stream.cut();
            case SILENT -> test.dialer.mute.add(stream.member);
            case OUT_OF_CONTACT -> test.dialer.outOfContact.add(stream.member);
        }
        test.loop.advance(TestClient.TIMEOUT_MS);

        assertThat(test.dialer.last()).isNotSameAs(stream);
        assertThat(test.client.state()).isEqualTo(SessionState.CONNECTED);
        assertThat(test.heldCallbacks).hasSizeLessThan(DeliveryWindow.FRAMES_MAX + 10);
        test.releaseCallbacks();
        writes.forEach(test::await);
        assertThat(test.ensemble.appliedWrites()).hasSize(50);
        test.loop.advance(TestClient.TIMEOUT_MS); // A timer tick grants the remaining flow control credit.
        assertThat(test.dialer.last().allowed).isEqualTo(DeliveryWindow.FRAMES_MAX);
    }

    @Test
    void pausedProcessReadsPendingFramesBeforeLeavingItsMember() {
        TestClient test = new TestClient(1).connected();
        FakeDialer.Stream stream = test.dialer.last();
        test.loop.advance(TestClient.TIMEOUT_MS);

        test.loop.sleepThrough(TestClient.TIMEOUT_MS * 9 / 10);
        test.loop.advance(1_000);

        assertThat(test.dialer.last()).isSameAs(stream);
        assertThat(test.sessionEvents).containsExactly(SessionEvent.CONNECTED);
    }

    @Test
    void onlyAClientWithLocksRenewsItsLeaseMoreOften() {
        TestClient test = new TestClient(1).connected();
        assertThat(shortestLeaseMs(test)).isLessThan(TestClient.TIMEOUT_MS * 2 / 3);

        test.await(test.client.create("/lock-", null, CreateOptions.ephemeralSequential()));
        test.loop.advance(TestClient.TIMEOUT_MS);

        assertThat(shortestLeaseMs(test)).isGreaterThan(TestClient.TIMEOUT_MS * 4 / 5);
    }

    private static long shortestLeaseMs(TestClient test) {
        long shortestMs = Long.MAX_VALUE;
        for (int ms = 0; ms < TestClient.TIMEOUT_MS; ms += 10) {
            test.loop.advance(10);
            shortestMs = Math.min(shortestMs, test.client.leaseRemaining().toMillis());
        }
        return shortestMs;
    }

    @Test
    void theLeaseRunsFromWhatTheMemberHasAcknowledged() {
        TestClient test = new TestClient(1).connected();
        test.loop.advance(10_000);
        assertThat(test.client.leaseRemaining())
                .isBetween(Duration.ofMillis(TestClient.TIMEOUT_MS / 2), Duration.ofMillis(TestClient.TIMEOUT_MS));

        test.dialer.down.addAll(TestClient.config().members());
        test.dialer.last().cut();
        test.loop.advance(TestClient.TIMEOUT_MS);

        assertThat(test.client.leaseRemaining()).isLessThanOrEqualTo(Duration.ZERO);
        assertThat(test.client.state()).isEqualTo(SessionState.SUSPENDED);
    }

    /** The monotonic clock stops while the machine is suspended, but the members' clocks keep running. */
    @Test
    void leaseIsExpiredAfterMachineSuspendUntilAMemberResponds() {
        TestClient test = new TestClient(1).connected();
        var before = test.client.exists("/", ReadOptions.session());
        test.loop.runReady();

        test.loop.suspend(TestClient.TIMEOUT_MS * 2);

        assertThat(test.client.leaseRemaining()).isNegative();
        test.await(before);
        assertThat(test.client.leaseRemaining()).as("it was sent before").isNegative();
        test.loop.advance(TestClient.TIMEOUT_MS / 3 + 200);
        assertThat(test.client.leaseRemaining()).isPositive();
        test.loop.suspend(-TestClient.TIMEOUT_MS * 10);
        assertThat(test.client.leaseRemaining()).isLessThanOrEqualTo(Duration.ofMillis(TestClient.TIMEOUT_MS));
    }

    @Test
    void sendsAHeartbeatEveryThirdOfTheTimeoutWhenIdle() {
        TestClient test = new TestClient(1).connected();

        test.loop.advance(TestClient.TIMEOUT_MS * 10);

        assertThat(test.dialer.last().arrived.stream().filter(f -> f.hasHeartbeat()))
                .hasSizeBetween(27, 31);
        assertThat(test.dialer.begun).hasSize(1);
    }

    @Test
    void busyClientSendsAHeartbeatToAnUnresponsiveMember() {
        TestClient test = new TestClient(1).connected();
        FakeDialer.Stream stream = test.dialer.last();
        test.dialer.mute.add(stream.member);

        for (int ms = 0; ms < TestClient.TIMEOUT_MS / 2; ms += 100) {
            var pending = test.client.create("/n" + ms, null, CreateOptions.persistent());
            test.loop.advance(100);
            assertThat(pending).isNotDone();
        }

        assertThat(stream.arrived.stream().filter(f -> f.hasHeartbeat())).hasSize(1);
    }

    @Test
    void aCallbackThatTakesLongDoesNotCostTheLease() {
        TestClient test = confirming("a:1");
        test.await(test.client.addWatch("/", WatchMode.PERSISTENT, event -> {}));
        test.holdCallbacks = true;
        for (int i = 0; i < 50; i++) {
            var _ = test.client.create("/n" + i, null, CreateOptions.persistent());
        }

        for (int ms = 0; ms < 3 * TestClient.TIMEOUT_MS; ms += 10) {
            test.loop.advance(10);
            assertThat(test.client.leaseRemaining()).isGreaterThan(Duration.ofMillis(TestClient.TIMEOUT_MS / 5));
        }
        assertThat(test.dialer.last().allowed).isZero();
        Duration before = test.client.leaseRemaining();
        test.releaseCallbacks();
        test.loop.runReady();

        assertThat(test.client.leaseRemaining()).isGreaterThanOrEqualTo(before);
    }

    @Test
    void theLeaseCountsFromTheSendingAndKeepsAMargin() {
        TestClient test = new TestClient(1).connected();

        // The lease is 49/50 of the timeout, less the 4 ms that the response took.
        assertThat(test.client.leaseRemaining()).isEqualTo(Duration.ofMillis(TestClient.TIMEOUT_MS * 49 / 50 - 4));
    }

    @Test
    void responsesNeitherExtendTheLeaseNorReplaceHeartbeats() {
        TestClient test = confirming("a:1");
        FakeDialer.Stream stream = test.dialer.last();
        test.dialer.unconfirmed.add(stream.member);

        for (int ms = 0; ms < TestClient.TIMEOUT_MS + 500; ms += 100) {
            test.await(test.client.exists("/", ReadOptions.session()));
            test.loop.advance(100);
        }

        assertThat(test.client.leaseRemaining()).isNegative();
        assertThat(stream.arrived.stream().filter(f -> f.hasHeartbeat())).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a:1", "a:1,b:2,c:3"})
    void leavesAMemberThatConfirmsNoHeartbeatWithinItsLimit(String members) {
        TestClient test = confirming(members);
        FakeDialer.Stream stream = test.dialer.last();
        test.dialer.unconfirmed.add(stream.member);

        test.loop.advance(TestClient.TIMEOUT_MS / 3 + LIMIT_MS - 10);
        assertThat(test.dialer.begun).hasSize(1);
        test.loop.advance(300); // Three ticks: one to send the heartbeat, and two to detect its timeout.
        assertThat(test.sessionEvents).contains(SessionEvent.SUSPENDED);
        test.loop.advance(100);

        assertThat(test.dialer.begun).hasSize(2);
        assertThat(test.client.leaseRemaining()).isGreaterThan(Duration.ofMillis(TestClient.TIMEOUT_MS * 2 / 3));
    }

    @ParameterizedTest
    @ValueSource(ints = {LIMIT_MS + 60, LIMIT_MS + 300, TestClient.TIMEOUT_MS})
    void aPauseWhileAHeartbeatWaitsIsNotTheMembersFault(int pauseMs) {
        TestClient test = confirming("a:1,b:2");
        FakeDialer.Stream stream = test.dialer.last();
        test.loop.until("a heartbeat", () -> stream.arrived.size() == 2);
        stream.allowed = 0; // Holds back the heartbeat's response, as if it were unread in the socket.
        test.loop.advance(10);

        test.loop.sleepThrough(pauseMs);
        test.loop.advance(0);
        stream.takeMore();
        stream.allowed += DeliveryWindow.FRAMES_MAX;
        test.loop.advance(TestClient.TIMEOUT_MS);

        assertThat(test.sessionEvents).containsExactly(SessionEvent.CONNECTED);
    }

    @Test
    void theLeaseEndsWhenTheClientAsksToCloseTheSession() {
        TestClient test = new TestClient(1).connected();

        var closed = test.client.closeAsync();
        test.loop.until(
                "the end of the session", () -> test.ensemble.sessionIds().isEmpty());

        assertThat(closed).isNotDone();
        assertThat(test.client.leaseRemaining()).isZero();
    }

    private static TestClient confirming(String members) {
        TestClient test = new TestClient(1, new FakeEnsemble(), TestClient.config(members));
        test.dialer.confirmationLimit = Duration.ofMillis(LIMIT_MS);
        return test.connected();
    }
}
