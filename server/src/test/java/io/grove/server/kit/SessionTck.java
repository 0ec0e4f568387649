package io.grove.server.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.ByteString;
import com.google.protobuf.Duration;
import io.grove.api.v1.CreateMode;
import io.grove.api.v1.ErrorReason;
import io.grove.api.v1.ListEphemeralsRequest;
import io.grove.api.v1.ListSessionsRequest;
import io.grove.api.v1.Open;
import io.grove.api.v1.Permission;
import io.grove.api.v1.Request;
import io.grove.api.v1.SessionCredential;
import io.grove.api.v1.SessionDescription;
import io.grove.api.v1.WatchEvent;
import io.grove.api.v1.WatchMode;
import org.junit.jupiter.api.Test;

/** Sessions, which are the same for the clients of every endpoint. */
interface SessionTck extends Rules {
    private static Open.Builder opening(int seconds) {
        return Open.newBuilder().setTimeout(Duration.newBuilder().setSeconds(seconds));
    }

    private static ErrorReason rejectionOf(Runnable call) {
        Rejected rejected = catchThrowableOfType(Rejected.class, call::run);
        assertThat(rejected).isNotNull();
        return rejected.reason();
    }

    private SessionDescription described(Endpoint client) {
        return administrator().list(0).stream()
                .filter(session -> session.getSessionId() == client.session().getSessionId())
                .findFirst()
                .orElseThrow();
    }

    @Test
    default void aTimeoutIsKeptWithinTheLimits() {
        assertThat(another(opening(7)).timeout().getSeconds()).isEqualTo(7);
        assertThat(another(opening(1_000_000)).timeout().getSeconds()).isEqualTo(60);
        Duration shortest = another(
                        Open.newBuilder().setTimeout(Duration.newBuilder().setNanos(1_000_000)))
                .timeout();
        assertThat(shortest)
                .isEqualTo(Duration.newBuilder().setNanos(500_000_000).build());
    }

    @Test
    default void everySessionHasItsIdAndASecretThatIsHardToGuess() {
        SessionCredential one = another().session();
        SessionCredential other = another().session();

        assertThat(other.getSessionId()).isGreaterThan(one.getSessionId()).isPositive();
        assertThat(one.getSecret().size()).isEqualTo(32);
        assertThat(other.getSecret()).isNotEqualTo(one.getSecret());
    }

    @Test
    default void malformedOpeningsAreRejected() {
        Open.Builder manyLabels = opening(5);
        for (int label = 0; label < 17; label++) {
            manyLabels.putLabels("label " + label, "value");
        }
        for (Open.Builder opening : new Open.Builder[] {
            Open.newBuilder(),
            Open.newBuilder().setTimeout(Duration.newBuilder().setSeconds(-1)),
            opening(5).setClientName("n".repeat(201)),
            opening(5).putLabels("k".repeat(201), "value"),
            opening(5).putLabels("key", "v".repeat(201)),
            manyLabels
        }) {
            assertThat(rejectionOf(() -> another(opening)))
                    .as("%s", opening)
                    .isIn(ErrorReason.ERROR_REASON_BAD_ARGUMENTS, ErrorReason.ERROR_REASON_TOO_LARGE);
        }
    }

    @Test
    default void sessionsAreListedForAdministrators() {
        Endpoint other = another(opening(9).setClientName("a name").putLabels("team", "blue"));
        other.ask(Asks.znode(at("e"), CreateMode.CREATE_MODE_EPHEMERAL, ""));
        SessionDescription described = described(other);

        assertThat(described.getClientName()).isEqualTo("a name");
        assertThat(described.getLabelsMap()).containsOnly(java.util.Map.entry("team", "blue"));
        assertThat(described.getTimeout().getSeconds()).isEqualTo(9);
        assertThat(described.getEphemerals()).isEqualTo(1);
        assertThat(described.getAttachEpoch()).isEqualTo(1);
        assertThat(administrator().list(1))
                .extracting(SessionDescription::getSessionId)
                .isSorted()
                .contains(other.session().getSessionId(), endpoint().session().getSessionId());
        assertThat(rejectionOf(() ->
                        administrator().page(ListSessionsRequest.newBuilder().setPageSize(-1))))
                .isEqualTo(ErrorReason.ERROR_REASON_BAD_ARGUMENTS);
    }

    @Test
    default void aKilledSessionIsGoneWithItsEphemerals() {
        Endpoint other = another();
        other.ask(Asks.znode(at("e"), CreateMode.CREATE_MODE_EPHEMERAL, ""));
        Watching watching = endpoint().watch(Asks.watch(at("e"), WatchMode.WATCH_MODE_PERSISTENT));
        long killed = administrator().kill(other.session().getSessionId());

        assertThat(watching.upTo(killed)).extracting(WatchEvent::getZxid).containsExactly(killed);
        assertThat(endpoint().ask(Asks.exists(at("e"))).getExists().hasStat()).isFalse();
        assertRejected(
                ErrorReason.ERROR_REASON_SESSION_EXPIRED,
                other,
                Asks.znode(at("e"), CreateMode.CREATE_MODE_EPHEMERAL, ""));
        assertThat(rejectionOf(() -> administrator().kill(other.session().getSessionId())))
                .isEqualTo(ErrorReason.ERROR_REASON_SESSION_EXPIRED);
        assertThat(rejectionOf(() -> administrator().kill(0))).isEqualTo(ErrorReason.ERROR_REASON_BAD_ARGUMENTS);
    }

    @Test
    default void nonAdministratorCannotManageSessions() {
        Endpoint root = another();
        root.login("root", "secret");
        root.ask(Asks.setAcl("/zookeeper", Asks.acl(Asks.entry("world", "anyone", Permission.PERMISSION_READ))));
        try {
            long victim = another().session().getSessionId();
            assertThat(rejectionOf(() -> administrator().anonymous().list(0)))
                    .isEqualTo(ErrorReason.ERROR_REASON_NO_AUTH);
            assertThat(rejectionOf(() -> administrator().anonymous().kill(victim)))
                    .isEqualTo(ErrorReason.ERROR_REASON_NO_AUTH);
            assertRejected(
                    ErrorReason.ERROR_REASON_NO_AUTH,
                    Request.newBuilder()
                            .setListEphemerals(
                                    ListEphemeralsRequest.newBuilder().setSessionId(victim)));
        } finally {
            root.ask(Asks.setAcl("/zookeeper", Asks.acl(Asks.everything("world", "anyone"))));
        }
    }

    @Test
    default void ephemeralsOfOthersAreListedForAdministrators() {
        Endpoint other = another();
        other.ask(Asks.znode(at("e"), CreateMode.CREATE_MODE_EPHEMERAL, ""));
        Endpoint root = another();
        root.login("root", "secret");

        assertThat(root.ask(Request.newBuilder()
                                .setListEphemerals(ListEphemeralsRequest.newBuilder()
                                        .setSessionId(other.session().getSessionId())))
                        .getListEphemerals()
                        .getPathsList())
                .containsExactly(at("e"));
    }

    @Test
    default void onlyTheSecretEndsASession() {
        SessionCredential session = another().session();
        ByteString wrong = ByteString.copyFrom(new byte[32]);

        assertThat(rejectionOf(() -> administrator()
                        .close(session.toBuilder().setSecret(wrong).build())))
                .isEqualTo(ErrorReason.ERROR_REASON_WRONG_SECRET);
        administrator().close(session);
        assertThat(rejectionOf(() -> administrator().close(session)))
                .isEqualTo(ErrorReason.ERROR_REASON_SESSION_EXPIRED);
    }
}
