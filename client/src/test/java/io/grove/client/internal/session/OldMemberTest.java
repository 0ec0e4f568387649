package io.grove.client.internal.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grove.api.v1.ConnectResponse;
import io.grove.api.v1.ContactChanged;
import io.grove.client.CreateOptions;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.MemberAddress;
import io.grove.client.SessionEvent;
import io.grove.client.SessionState;
import io.grove.client.fake.FakeEnsemble;
import io.grove.client.internal.transport.StreamEnd;
import io.grpc.Status;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member that is older than 0.3.0 serves no session, and extends no lease. */
class OldMemberTest {
    private static final List<MemberAddress> MEMBERS = TestClient.config().members();

    private final TestClient test = new TestClient(1);

    private static String rejection(MemberAddress member) {
        return "member " + member + " is older than Grove 0.3.0; upgrade it to 0.3.0 first: docs/operate/upgrade.md,"
                + " From a release before 0.3";
    }

    @Test
    void failsQuicklyAndSendsNoRequestIfAllMembersAreOld() {
        test.dialer.old.addAll(MEMBERS);
        test.client.start();
        var write = test.client.create("/a", null, CreateOptions.persistent());

        test.loop.advance(1_000);

        assertThat(write).isDone();
        assertThatThrownBy(() -> test.await(write))
                .isInstanceOfSatisfying(
                        GroveException.class, e -> assertThat(e.reason()).isEqualTo(Reason.UNIMPLEMENTED))
                .hasMessageContainingAll(
                        MEMBERS.stream().map(OldMemberTest::rejection).toArray(String[]::new));
        assertThat(test.ensemble.appliedWrites()).isEmpty();
        assertThat(test.sessionEvents).containsExactly(SessionEvent.CLOSED);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void findsTheOneMemberThatIsUpgraded(int upgraded) {
        test.dialer.old.addAll(MEMBERS);
        test.dialer.old.remove(MEMBERS.get(upgraded));

        test.connected();

        assertThat(test.dialer.last().member).isEqualTo(MEMBERS.get(upgraded));
    }

    @Test
    void waitsForAnUpgradedMemberThatIsDown() {
        test.dialer.old.addAll(MEMBERS.subList(1, 3));
        test.dialer.down.add(MEMBERS.getFirst());
        test.client.start();

        test.loop.advance(10_000);
        assertThat(test.client.leaseRemaining()).isZero();
        assertThat(test.client.connectionProblem().orElseThrow()).contains(rejection(MEMBERS.getLast()));
        test.dialer.down.clear();
        test.await(test.client.connected());

        assertThat(test.dialer.last().member).isEqualTo(MEMBERS.getFirst());
    }

    @Test
    void aSessionGetsNoLeaseFromOldMembersAndKeepsLooking() {
        test.connected();
        test.dialer.old.addAll(MEMBERS);
        test.dialer.last().cut();
        Duration before = test.client.leaseRemaining();

        test.loop.advance(2_000);
        assertThat(test.client.leaseRemaining()).isEqualTo(before.minusMillis(2_000));
        assertThat(test.client.state()).isEqualTo(SessionState.SUSPENDED);
        test.dialer.old.clear();

        test.loop.until("reconnected", () -> test.client.state() == SessionState.CONNECTED);
    }

    /** A member of 0.2 announces a confirmation limit, so only this frame reveals it. */
    @Test
    void leavesAMemberThatReportsItsContactOnTheStream() {
        TestClient alone = new TestClient(1, new FakeEnsemble(), TestClient.config("a:1")).connected();

        alone.dialer
                .last()
                .inject(ConnectResponse.newBuilder()
                        .setContactChanged(ContactChanged.getDefaultInstance())
                        .build());
        alone.loop.advance(1);

        assertThat(alone.client.state()).isEqualTo(SessionState.SUSPENDED);
        assertThat(alone.client.connectionProblem()).contains(rejection(MEMBERS.getFirst()));
    }

    @Test
    void aProxyWithoutARouteIsNotTakenForAnOldMember() {
        test.dialer.rejections.addAll(Collections.nCopies(6, StreamEnd.of(Status.UNIMPLEMENTED.asException())));

        test.connected();

        assertThat(test.dialer.begun).hasSize(7);
    }
}
