package io.grove.client.internal.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.grove.api.v1.ConnectRequest;
import io.grove.api.v1.ErrorReason;
import io.grove.client.CreateOptions;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.ReadOptions;
import io.grove.client.SessionEvent;
import io.grove.client.SessionState;
import io.grove.client.SetOptions;
import io.grove.client.WatchEvent;
import io.grove.client.WatchListener;
import io.grove.client.WatchMode;
import io.grove.client.fake.FakeEnsemble;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A session behind a proxy that limits sizes, is slow, reloads or restarts. */
class ProxyFaultsTest {
    private static final int TIMEOUT_MS = TestClient.TIMEOUT_MS;
    private static final String CAUSE = " bytes) broke 5 connections in a row; a proxy probably limits the size of"
            + " requests or responses (in nginx: client_max_body_size)";

    private final TestClient test = new TestClient(1);
    private final List<FakeDialer.Stream> streams = test.dialer.begun;

    @BeforeEach
    void connect() {
        test.dialer.confirmationLimit = Duration.ofMillis(TIMEOUT_MS / 5);
        test.connected();
        test.await(test.client.create("/a", null, CreateOptions.ephemeral()));
    }

    private CompletableFuture<?> write(int bytes) {
        return test.client.set("/a", new byte[bytes], SetOptions.any());
    }

    private GroveException failure(CompletableFuture<?> call) {
        return catchThrowableOfType(GroveException.class, () -> test.await(call));
    }

    private void trickle(int bytes, int forMs) {
        FakeDialer.Stream stream = test.dialer.last();
        for (int ms = 0; ms < forMs; ms += 100) {
            stream.trickle(bytes);
            test.loop.advance(100);
        }
    }

    @Test
    void aWriteThatBreaksEveryConnectionEndsTheSession() {
        test.dialer.bytesMax = 1_000;

        GroveException failure = failure(write(2_000));
        test.loop.advance(TIMEOUT_MS);

        assertThat(failure.reason()).isEqualTo(Reason.SESSION_EXPIRED);
        assertThat(failure.mayBeApplied()).isTrue();
        assertThat(failure).hasMessageContaining(CAUSE);
        assertThat(test.sessionEvents).endsWith(SessionEvent.EXPIRED);
        assertThat(streams).hasSize(1 + 5);
        assertThat(streams.get(5).begunMs - streams.get(4).begunMs).isGreaterThan(TIMEOUT_MS / 24);
    }

    @Test
    void aReadThatBreaksEveryConnectionFailsAlone() {
        test.await(write(2_000));
        test.dialer.bytesMax = 1_000;

        var read = test.client.get("/a", ReadOptions.session());
        var next = test.client.sync();

        assertThat(failure(read).reason()).isEqualTo(Reason.TOO_LARGE);
        assertThat(failure(read)).hasMessageContaining(CAUSE);
        test.await(next);
    }

    @Test
    void writesThatExceedTheLimitOnlyTogetherSucceed() {
        test.dialer.bytesMax = 1_000;

        IntStream.range(0, 8).mapToObj(i -> write(600)).toList().forEach(test::await);

        assertThat(test.ensemble.appliedWrites()).hasSize(1 + 8);
    }

    @Test
    void streamsThatTheMemberEndsDoNotCountAgainstARequest() {
        test.ensemble.hold();
        var write = write(1);
        for (int i = 0; i < 10; i++) {
            test.dialer.last().end(ErrorReason.ERROR_REASON_NO_LEADER);
            test.loop.advance(200);
        }
        test.ensemble.release();

        test.await(write);
    }

    @Test
    void bytesKeepTheStreamButDoNotExtendTheLease() {
        test.dialer.mute.add(test.dialer.last().member);

        trickle(1_000, 3 * TIMEOUT_MS);

        assertThat(streams).hasSize(1);
        assertThat(test.client.leaseRemaining()).isNegative();
    }

    @Test
    void controlFramesDoNotHideADeadMember() {
        test.dialer.mute.add(test.dialer.last().member);

        trickle(13, TIMEOUT_MS * 3 / 4);

        assertThat(streams).hasSize(2);
    }

    @Test
    void controlFramesKeepTheStreamDuringAnUploadWhileTheLeaseLasts() {
        test.dialer.mute.add(test.dialer.last().member);
        var _ = write(100_000);

        trickle(13, TIMEOUT_MS);
        assertThat(streams).hasSize(1);
        trickle(13, TIMEOUT_MS);

        assertThat(streams).hasSize(2);
    }

    @Test
    void unreadBytesDoNotSuppressTheProbeThatExtendsTheLease() {
        test.holdCallbacks = true;
        for (int i = 0; i < 50; i++) {
            var _ = write(1);
        }

        trickle(1_000, 2 * TIMEOUT_MS);

        assertThat(test.client.leaseRemaining()).isPositive();
    }

    @Test
    void uploadFollowsAHeartbeatAndMayDelayTheNextHeartbeat() {
        test.loop.advance(200);
        FakeDialer.Stream first = test.dialer.last();
        first.arrived.clear();
        test.ensemble.hold();
        var _ = write(100_000);
        test.loop.advance(10);
        assertThat(first.arrived).extracting(ConnectRequest::hasHeartbeat).containsExactly(true, false);
        test.dialer.mute.add(first.member);

        test.loop.advance(TIMEOUT_MS * 2 / 5);
        assertThat(streams).hasSize(1);
        test.loop.advance(TIMEOUT_MS / 4);

        assertThat(streams).as("a dead member is left within the lease").hasSize(2);
    }

    @Test
    void goAwayMovesTheSessionAfterPendingResponsesWithoutASuspension() {
        test.ensemble.hold();
        var write = write(1);
        test.loop.advance(10);

        test.dialer.last().goAway();
        test.loop.advance(10);
        assertThat(streams).hasSize(1);
        test.ensemble.release();
        test.await(write);
        test.loop.advance(1);

        assertThat(streams).hasSize(2).extracting(stream -> stream.member).containsOnly(streams.get(0).member);
        test.loop.advance(TIMEOUT_MS);
        assertThat(test.sessionEvents).containsExactly(SessionEvent.CONNECTED);
    }

    @Test
    void goAwayOnEveryConnectionCausesNoHotLoop() {
        test.dialer.isGoingAway = true;
        test.dialer.last().goAway();

        test.loop.advance(60_000);

        assertThat(streams).hasSizeBetween(3, 15);
        test.await(write(1));
    }

    @Test
    void closeOutlastsARestartOfTheProxy() {
        test.dialer.down.addAll(TestClient.config().members());
        test.dialer.last().cut();
        var closed = test.client.closeAsync();
        test.loop.advance(TIMEOUT_MS / 2);

        test.dialer.down.clear();
        test.await(closed);

        assertThat(test.ensemble.sessionIds()).isEmpty();
    }

    @Test
    void aWatchThatTheNewStreamRejectsEndsAlone() {
        CompletableFuture<Reason> ended = new CompletableFuture<>();
        test.await(test.client.addWatch("/a", WatchMode.PERSISTENT, new WatchListener() {
            @Override
            public void changed(WatchEvent event) {}

            @Override
            public void ended(GroveException why) {
                ended.complete(why.reason());
            }
        }));
        test.ensemble.reject(request -> request.hasAddWatch() ? ErrorReason.ERROR_REASON_BAD_ARGUMENTS : null);

        test.dialer.last().cut();
        test.loop.advance(TIMEOUT_MS);

        assertThat(ended).isCompletedWithValue(Reason.BAD_ARGUMENTS);
        assertThat(streams).hasSize(2);
    }

    @Test
    void aShortSessionTimeoutDoesNotShortenTheLimitForOpening() {
        TestClient other = new TestClient(1, new FakeEnsemble(), TestClient.config("a:1"));
        other.dialer.mute.addAll(TestClient.config().members());
        other.client.start();

        other.loop.advance(TIMEOUT_MS);

        assertThat(other.dialer.begun).hasSize(1);
        assertThat(other.client.state()).isEqualTo(SessionState.CONNECTING);
    }
}
