package io.grove.client.internal.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.grove.api.v1.Closed;
import io.grove.api.v1.ConnectResponse;
import io.grove.client.CreateOptions;
import io.grove.client.Credential;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.MemberAddress;
import io.grove.client.ReadOptions;
import io.grove.client.SessionEvent;
import io.grove.client.SessionHandover;
import io.grove.client.SessionState;
import io.grove.client.internal.transport.StreamEnd;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Covers every transition of the session state machine with a realistic scenario. */
class SessionLifeTest {
    private static final Map<String, Consumer<TestClient>> SCENARIOS = new LinkedHashMap<>();

    static {
        SCENARIOS.put("opens, works, closes", SessionLifeTest::opensWorksCloses);
        SCENARIOS.put("closed before it began", SessionLifeTest::closedBeforeItBegan);
        SCENARIOS.put("closed while opening", SessionLifeTest::closedWhileOpening);
        SCENARIOS.put("closed while waiting to open", SessionLifeTest::closedWhileWaitingToOpen);
        SCENARIOS.put("continues looking while no member answers", SessionLifeTest::continuesLooking);
        SCENARIOS.put("refused for good", SessionLifeTest::rejectedForGood);
        SCENARIOS.put("a credential that it relies on is refused", SessionLifeTest::credentialRejected);
        SCENARIOS.put("continues with a session that is gone", SessionLifeTest::continuesWithSessionThatIsGone);
        SCENARIOS.put("moves to another member", SessionLifeTest::movesToAnotherMember);
        SCENARIOS.put("leaves a silent member", SessionLifeTest::leavesSilentMember);
        SCENARIOS.put("outlives members without a leader", SessionLifeTest::outlivesMembersWithoutLeader);
        SCENARIOS.put("expired by the ensemble while connected", SessionLifeTest::expiredWhileConnected);
        SCENARIOS.put("closed by the ensemble unasked", SessionLifeTest::closedUnasked);
        SCENARIOS.put("expired by the ensemble while away", SessionLifeTest::expiredWhileAway);
        SCENARIOS.put("outlives members that refuse connections", SessionLifeTest::outlivesMembersThatAreDown);
        SCENARIOS.put("outlives hosts that are silent", SessionLifeTest::outlivesSilentHosts);
        SCENARIOS.put("leaves members that hold its attaching", SessionLifeTest::leavesMembersThatHoldItsAttaching);
        SCENARIOS.put("attached elsewhere by a late attach of its own", SessionLifeTest::reattachesWhenMoved);
        SCENARIOS.put("closed while suspended", SessionLifeTest::closedWhileSuspended);
        SCENARIOS.put("closed while no member can be reached", SessionLifeTest::closedWithoutAnyMember);
        SCENARIOS.put("loses the answer to its close", SessionLifeTest::losesTheCloseResponse);
        SCENARIOS.put("closed while attaching", SessionLifeTest::closedWhileAttaching);
        SCENARIOS.put("connection breaks while closing", SessionLifeTest::breaksWhileClosing);
        SCENARIOS.put("closed before it is open, with work to do", SessionLifeTest::closedWithWorkToDo);
        SCENARIOS.put("reaches another member while closing", SessionLifeTest::reachesAnotherMemberWhileClosing);
        SCENARIOS.put("session expires while closing", SessionLifeTest::expiresWhileClosing);
        SCENARIOS.put("member does not answer the close", SessionLifeTest::closeTakesTooLong);
    }

    @TestFactory
    Stream<DynamicTest> scenario() {
        return SCENARIOS.entrySet().stream()
                .map(e -> DynamicTest.dynamicTest(e.getKey(), () -> e.getValue().accept(new TestClient(1))));
    }

    @Test
    void everyDeclaredStepIsVisitedAndNoOther() {
        Set<String> visited = new HashSet<>();
        SCENARIOS.values().forEach(scenario -> {
            TestClient test = new TestClient(1);
            scenario.accept(test);
            visited.addAll(test.steps);
        });

        Set<String> declared = new HashSet<>();
        for (SessionLifecycle.State state : SessionLifecycle.State.values()) {
            for (SessionLifecycle.Event event : SessionLifecycle.Event.values()) {
                if (SessionLifecycle.step(state, event) != null) {
                    declared.add(state + " " + event);
                }
            }
        }
        assertThat(visited).isEqualTo(declared);
    }

    @Test
    void aStepThatIsNotDeclaredIsABug() {
        SessionLifecycle life = new SessionLifecycle((state, event) -> {});

        assertThatThrownBy(() -> life.take(SessionLifecycle.Event.OPENED))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("OPENED can't happen in NEW");
    }

    private static void opensWorksCloses(TestClient test) {
        test.connected();
        assertThat(test.client.state()).isEqualTo(SessionState.CONNECTED);
        test.await(test.client.create("/a", null, CreateOptions.ephemeral()));

        test.await(test.client.closeAsync());

        assertThat(test.sessionEvents).containsExactly(SessionEvent.CONNECTED, SessionEvent.CLOSED);
        assertThat(test.ensemble.sessionIds()).isEmpty();
        assertThat(test.released).isTrue();
        assertFails(test, Reason.CLOSED);
    }

    private static void closedBeforeItBegan(TestClient test) {
        test.await(test.client.closeAsync());

        assertThat(test.client.state()).isEqualTo(SessionState.CLOSED);
        assertThat(test.client.connected()).isCompletedExceptionally();
    }

    private static void closedWhileOpening(TestClient test) {
        test.client.start();
        test.loop.runReady();

        test.await(test.client.closeAsync());

        assertThat(test.client.state()).isEqualTo(SessionState.CLOSED);
    }

    private static void closedWhileWaitingToOpen(TestClient test) {
        test.dialer.down.addAll(TestClient.config().members());
        test.client.start();
        test.loop.until("waiting", () -> test.steps.contains("OPENING BROKEN"));

        test.await(test.client.closeAsync());

        assertThat(test.client.state()).isEqualTo(SessionState.CLOSED);
    }

    private static void continuesLooking(TestClient test) {
        test.dialer.down.addAll(TestClient.config().members());
        test.client.start();
        test.loop.advance(10_000);
        assertThat(test.client.state()).isEqualTo(SessionState.CONNECTING);

        test.dialer.down.clear();

        test.await(test.client.connected());
        assertThat(test.dialer.begun).hasSizeBetween(10, 100);
    }

    private static void rejectedForGood(TestClient test) {
        test.dialer.rejections.add(new StreamEnd(new GroveException(Reason.BAD_ARGUMENTS, "the name is not nice")));
        test.client.start();

        assertThatThrownBy(() -> test.await(test.client.connected()))
                .isInstanceOfSatisfying(
                        GroveException.class, e -> assertThat(e.reason()).isEqualTo(Reason.BAD_ARGUMENTS))
                .hasMessageContaining("the name is not nice");
        assertThat(test.client.state()).isEqualTo(SessionState.CLOSED);
        assertThat(test.released).isTrue();
    }

    private static void credentialRejected(TestClient test) {
        test.connected();
        test.await(test.client.authenticate(Credential.digest("bob", "secret")));
        test.ensemble.rejectCredentials();

        test.dialer.last().cut();
        test.loop.until("closed", () -> test.client.state() == SessionState.CLOSED);

        assertThat(test.steps).contains("CONNECTED REFUSED");
        assertFails(test, Reason.CLOSED);
    }

    private static void continuesWithSessionThatIsGone(TestClient test) {
        test.connected();
        SessionHandover session = test.await(test.client.leave(Duration.ofMinutes(1)));
        test.ensemble.expire(session.sessionId());
        TestClient successor =
                new TestClient(2, test.ensemble, TestClient.config().withSession(session));

        successor.client.start();
        successor.loop.until("expired", () -> successor.client.state() == SessionState.EXPIRED);

        assertThat(successor.client.connected()).isCompletedExceptionally();
        assertFails(successor, Reason.SESSION_EXPIRED);
        test.steps.addAll(successor.steps);
    }

    private static void movesToAnotherMember(TestClient test) {
        test.connected();
        long session = test.sessionId();
        FakeDialer.Stream first = test.dialer.last();
        test.dialer.down.add(first.member);

        first.cut();
        assertThat(test.client.state()).isEqualTo(SessionState.SUSPENDED);
        test.loop.until("reconnected", () -> test.client.state() == SessionState.CONNECTED);

        assertThat(test.dialer.last().member).isNotEqualTo(first.member);
        assertThat(test.sessionId()).isEqualTo(session);
        test.loop.runReady();
        assertThat(test.sessionEvents)
                .containsExactly(SessionEvent.CONNECTED, SessionEvent.SUSPENDED, SessionEvent.RECONNECTED);
    }

    private static void leavesSilentMember(TestClient test) {
        test.connected();
        FakeDialer.Stream first = test.dialer.last();
        test.dialer.mute.add(first.member);

        test.loop.advance(TestClient.TIMEOUT_MS * 2 / 3 - 200);
        assertThat(test.client.state()).isEqualTo(SessionState.CONNECTED);
        test.loop.advance(1_000);

        assertThat(test.client.state()).isEqualTo(SessionState.CONNECTED);
        assertThat(test.dialer.last().member).isNotEqualTo(first.member);
    }

    private static void expiredWhileConnected(TestClient test) {
        test.connected();

        test.ensemble.expire(test.sessionId());
        test.loop.until("expired", () -> test.client.state() == SessionState.EXPIRED);

        assertFails(test, Reason.SESSION_EXPIRED);
        assertThat(test.client.leaseRemaining()).isZero();
        test.await(test.client.closeAsync());
        assertThat(test.sessionEvents).containsExactly(SessionEvent.CONNECTED, SessionEvent.EXPIRED);
        assertThat(test.released).isTrue();
    }

    private static void closedUnasked(TestClient test) {
        test.connected();

        test.dialer
                .last()
                .inject(ConnectResponse.newBuilder()
                        .setClosed(Closed.getDefaultInstance())
                        .build());
        test.loop.advance(10);

        assertThat(test.client.state()).isEqualTo(SessionState.EXPIRED);
    }

    private static void expiredWhileAway(TestClient test) {
        test.connected();
        var pending = test.client.create("/a", null, CreateOptions.persistent());
        test.dialer.down.addAll(TestClient.config().members());
        test.dialer.last().cut();
        test.ensemble.expire(test.sessionId());
        test.loop.advance(1_000);

        test.dialer.down.clear();

        assertThatThrownBy(() -> test.await(pending))
                .isInstanceOfSatisfying(
                        GroveException.class, e -> assertThat(e.reason()).isEqualTo(Reason.SESSION_EXPIRED));
    }

    private static void outlivesMembersThatAreDown(TestClient test) {
        outlives(test, test.dialer.down);
    }

    private static void outlivesSilentHosts(TestClient test) {
        outlives(test, test.dialer.silent);
    }

    /**
     * Checks that a session survives while all members are unreachable for ten timeouts. Only a member with a leader
     * can declare it expired.
     */
    private static void outlives(TestClient test, Set<MemberAddress> gone) {
        test.connected();
        long session = test.sessionId();
        gone.addAll(TestClient.config().members());
        test.dialer.last().cut();

        test.loop.advance(TestClient.TIMEOUT_MS * 10);
        assertThat(test.client.state()).isEqualTo(SessionState.SUSPENDED);
        assertThat(test.client.leaseRemaining()).isNegative();
        gone.clear();
        test.loop.until("connected again", () -> test.client.state() == SessionState.CONNECTED);

        assertThat(test.sessionId()).isEqualTo(session);
        test.await(test.client.create("/a", null, CreateOptions.ephemeral()));
    }

    private static void leavesMembersThatHoldItsAttaching(TestClient test) {
        test.connected();
        List<MemberAddress> others = new ArrayList<>(TestClient.config().members());
        others.remove(2);
        test.dialer.mute.addAll(others);
        test.dialer.last().cut();

        test.loop.advance(TestClient.TIMEOUT_MS - 200);

        assertThat(test.client.state()).as("before a leader could expire it").isEqualTo(SessionState.CONNECTED);
    }

    private static void outlivesMembersWithoutLeader(TestClient test) {
        test.connected();
        test.dialer.mute.addAll(TestClient.config().members());
        test.dialer.last().cut();
        test.loop.advance(TestClient.TIMEOUT_MS * 5);
        assertThat(test.client.state()).isEqualTo(SessionState.SUSPENDED);

        test.dialer.mute.clear();
        test.loop.until("connected again", () -> test.client.state() == SessionState.CONNECTED);
    }

    private static void reattachesWhenMoved(TestClient test) {
        test.connected();
        long session = test.sessionId();

        test.dialer.last().end(io.grove.api.v1.ErrorReason.ERROR_REASON_SESSION_MOVED);
        test.loop.until("suspended", () -> test.client.state() == SessionState.SUSPENDED);
        test.loop.until("reconnected", () -> test.client.state() == SessionState.CONNECTED);

        assertThat(test.sessionId()).isEqualTo(session);
        test.await(test.client.create("/a", null, CreateOptions.persistent()));
    }

    private static void closedWhileSuspended(TestClient test) {
        test.connected();
        test.dialer.last().cut();
        assertThat(test.client.state()).isEqualTo(SessionState.SUSPENDED);

        test.await(test.client.closeAsync());

        assertThat(test.client.state()).isEqualTo(SessionState.CLOSED);
        assertThat(test.ensemble.sessionIds()).isEmpty();
    }

    private static void closedWithoutAnyMember(TestClient test) {
        test.connected();
        test.dialer.down.addAll(TestClient.config().members());
        test.dialer.last().cut();

        var closed = test.client.closeAsync();
        test.loop.advance(TestClient.TIMEOUT_MS / 10);

        assertThat(closed).isCompleted();
    }

    private static void losesTheCloseResponse(TestClient test) {
        test.connected();
        var closed = test.client.closeAsync();
        test.loop.until(
                "the end of the session", () -> test.ensemble.sessionIds().isEmpty());

        test.dialer.last().cut();

        test.await(closed);
        assertThat(test.sessionEvents).endsWith(SessionEvent.CLOSED).doesNotContain(SessionEvent.EXPIRED);
    }

    private static void closedWhileAttaching(TestClient test) {
        test.connected();
        test.dialer.mute.addAll(TestClient.config().members());
        test.dialer.last().cut();
        test.loop.advance(200);
        assertThat(test.steps).contains("SUSPENDED DIAL_DUE").doesNotContain("ATTACHING OPENED");

        var closed = test.client.closeAsync();
        test.loop.advance(TestClient.TIMEOUT_MS);

        assertThat(closed).isCompleted();
    }

    private static void breaksWhileClosing(TestClient test) {
        test.connected();
        var closed = test.client.closeAsync();
        test.loop.runReady();

        test.dialer.last().cut();

        test.await(closed);
        assertThat(test.client.state()).isEqualTo(SessionState.CLOSED);
    }

    private static void closedWithWorkToDo(TestClient test) {
        test.client.start();
        var first = test.client.create("/a", null, CreateOptions.persistent());
        var closed = test.client.closeAsync();
        test.loop.runReady();
        var late = test.client.create("/b", null, CreateOptions.persistent());

        test.await(closed);

        assertThat(test.await(first).path()).isEqualTo("/a");
        assertThat(outcome(test, late)).isEqualTo("CLOSED, may be applied: false");
        assertThat(test.ensemble.appliedWrites()).hasSize(1);
        assertThat(test.ensemble.sessionIds()).isEmpty();
    }

    private static void reachesAnotherMemberWhileClosing(TestClient test) {
        test.connected();
        FakeDialer.Stream first = test.dialer.last();
        test.dialer.mute.add(first.member);
        var write = test.client.create("/a", null, CreateOptions.persistent());
        var closed = test.client.closeAsync();
        test.loop.advance(10);

        first.cut();
        test.await(closed);

        assertThat(test.await(write).path()).isEqualTo("/a");
        assertThat(test.ensemble.sessionIds()).isEmpty();
    }

    /**
     * The client gives up when its lease expires. Each write's error reports whether the write may have been applied.
     */
    @Test
    void writesUnfinishedAtCloseReportWhetherTheyMayHaveBeenApplied() {
        TestClient test = new TestClient(1);
        test.ensemble.allow(1, 1 << 20);
        test.connected();
        test.dialer.mute.addAll(TestClient.config().members());
        var sent = test.client.create("/a", null, CreateOptions.persistent());
        var waiting = test.client.create("/b", null, CreateOptions.persistent());
        test.loop.advance(10);
        test.dialer.down.addAll(TestClient.config().members());
        test.dialer.last().cut();

        var closed = test.client.closeAsync();
        test.loop.advance(TestClient.TIMEOUT_MS);

        assertThat(closed).isDone();
        assertThat(outcome(test, sent)).isEqualTo("CLOSED, may be applied: true");
        assertThat(outcome(test, waiting)).isEqualTo("CLOSED, may be applied: false");
    }

    private static String outcome(TestClient test, CompletableFuture<?> write) {
        GroveException failure = catchThrowableOfType(GroveException.class, () -> test.await(write));
        return failure.reason() + ", may be applied: " + failure.mayBeApplied();
    }

    private static void expiresWhileClosing(TestClient test) {
        test.connected();
        test.dialer.mute.addAll(TestClient.config().members());
        var closed = test.client.closeAsync();
        test.loop.runReady();

        test.ensemble.expire(test.sessionId());

        test.await(closed);
        assertThat(test.steps).contains("CLOSING GONE");
    }

    private static void closeTakesTooLong(TestClient test) {
        test.connected();
        var write = test.client.create("/a", null, CreateOptions.persistent());
        test.dialer.last().isReady = false;
        var closed = test.client.closeAsync();
        for (int i = 0; i < 10; i++) {
            test.loop.advance(TestClient.TIMEOUT_MS / 10);
        }

        test.await(closed);
        assertThat(test.steps).contains("CLOSING CLOSE_LATE");
        assertThat(write).isCompletedExceptionally();
    }

    private static void assertFails(TestClient test, Reason reason) {
        var late = test.client.exists("/a", ReadOptions.session());
        assertThatThrownBy(() -> test.await(late))
                .isInstanceOfSatisfying(
                        GroveException.class, e -> assertThat(e.reason()).isEqualTo(reason));
    }
}
