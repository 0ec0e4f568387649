package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Command;
import io.grove.command.Expected;
import io.grove.server.config.Settings;
import io.grove.server.config.TestConfig;
import io.grove.server.request.ClientKind;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.shares.FailoverReserve;
import io.grove.server.shares.Reserves;
import io.grove.server.watch.Watch;
import io.grove.server.watch.WatchMode;
import io.grove.server.watch.WatchSelection;
import io.grove.tree.ZnodePath;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests clients of both protocols at one of three members, when that member's watch memory is full. */
@ParameterizedClass
@EnumSource(ClientKind.class)
class WatchReserveTest {
    private static final long BYTES_MAX = 100_000;
    private static final long TIMEOUT_MS = SimEnsemble.SESSION_TIMEOUT_MS;

    private final SimMember member = new SimMember(
            new TestConfig().with(Settings.WATCHES_BYTES_MAX, BYTES_MAX).build());
    private final FailoverReserve reserve =
            member.core().pipeline().reserves().byResource().get(Reserves.WATCHES_BYTES);
    private final ClientKind kind;
    private final PlainStream client;
    private int lastId;

    WatchReserveTest(ClientKind kind) {
        this.kind = kind;
        this.client = PlainStream.open(member, kind);
        othersUse(0);
    }

    @Test
    void newWatchesLeaveTheReserveForRestoredWatches() {
        int admitted = 0;
        while (addedAtOnce(newWatch())) {
            admitted++;
        }
        assertThat(member.core().counts().watchesBytes()).isBetween(BYTES_MAX * 4 / 10, BYTES_MAX * 6 / 10);

        PlainStream moved = PlainStream.open(member, kind).reconnect();

        assertThat(restore(moved, admitted / 2)).isTrue();
    }

    @Test
    void aBurstOfWatchesContinuesAfterTheNextLoadReport() {
        Watch next = newWatch();
        while (addedAtOnce(next)) {
            next = newWatch();
        }
        assertThat(client.stream().submit(Long.MAX_VALUE, 0, added(next)) != null)
                .as("a ZooKeeper client waits instead of being rejected")
                .isEqualTo(kind == ClientKind.ZOOKEEPER);

        othersUse(0);

        assertThat(client.call(added(next))).isInstanceOf(Reply.WatchAdded.class);
    }

    @Test
    void theWatchesOfAZooKeeperClientAreNotRejectedBecauseTheyWaitedTogether() {
        PlainStream waiting = PlainStream.open(member, ClientKind.ZOOKEEPER);
        waiting.submit(new Request.Sync());
        for (int i = 0; i < 50; i++) {
            waiting.submit(added(newWatch()));
        }
        member.time().advance(500);

        assertThat(waiting.replies()).hasSize(51).noneMatch(Reply.Rejection.class::isInstance);
    }

    @Test
    void aMemberThatHasMostClientsAfterARestartStillAdmitsTheirWatches() {
        PlainStream moved = client.reconnect();
        assertThat(restore(moved, 55)).isTrue();
        assertThat(member.core().counts().watchesBytes()).isGreaterThan(BYTES_MAX * 65 / 100);
        reserve.update(List.of(
                new FailoverReserve.Load(BYTES_MAX * 3 / 10, BYTES_MAX), new FailoverReserve.Load(0, BYTES_MAX)));
        keepAlive(moved, TIMEOUT_MS);

        assertThat(moved.call(added(newWatch()))).isInstanceOf(Reply.WatchAdded.class);
    }

    @Test
    void pathsThatAllMembersHaveNeedNoReserve() {
        for (int i = 0; i < 50; i++) {
            reserve.update(Collections.nCopies(2, reserve.load()));
            assertThat(client.call(added(newWatch()))).isInstanceOf(Reply.WatchAdded.class);
        }
        assertThat(member.core().counts().watchesBytes()).isGreaterThan(BYTES_MAX * 55 / 100);

        client.call(new Request.RemoveWatch(new WatchSelection.All()));
        assertThat(reserve.load()).isEqualTo(new FailoverReserve.Load(0, BYTES_MAX));
    }

    @Test
    void firedOneShotWatchCanBeReplacedWhileNewWatchesAreRejected() {
        Watch ofRoot = new Watch(++lastId, ZnodePath.ROOT, WatchMode.ONE_SHOT_DATA);
        assertThat(client.call(added(ofRoot))).isInstanceOf(Reply.WatchAdded.class);
        othersUse(BYTES_MAX);
        client.call(new Request.Write(new Command.SetData(ZnodePath.ROOT, null, Expected.ANY), null));
        assertThat(member.core().counts().watches()).isZero();

        assertThat(client.call(added(ofRoot))).isInstanceOf(Reply.WatchAdded.class);
        assertThat(client.call(added(newWatch()))).isInstanceOf(Reply.Rejection.class);
    }

    @Test
    void aRemovedWatchCannotBeReplacedFromTheReserve() {
        client.call(added(newWatch()));
        othersUse(BYTES_MAX);
        client.call(new Request.RemoveWatch(new WatchSelection.All()));

        assertThat(client.call(added(newWatch()))).isInstanceOf(Reply.Rejection.class);
    }

    @Test
    void attemptsOfAClientThatCannotBeServedDoNotRenewItsSessionForever() {
        PlainStream attempt = client;
        for (long ms = 0; ms < TIMEOUT_MS * 16 / 10; ms += 1_000) {
            assertThat(ms > TIMEOUT_MS * 12 / 10 || attempt.hasSession())
                    .as("a granted lease is kept")
                    .isTrue();
            attempt = attempt.reconnect();
            assertThat(restore(attempt, 100)).isFalse();
            member.time().advance(950);
        }

        assertThat(attempt.hasSession()).isFalse();
        assertThat(attempt.reconnect().replies())
                .singleElement()
                .isInstanceOfSatisfying(
                        Reply.Rejection.class,
                        rejection -> assertThat(rejection.reason()).isEqualTo(RejectionReason.SESSION_EXPIRED));
    }

    @Test
    void aClientThatHasFailedOnceIsServedLater() {
        PlainStream attempt = client.reconnect();
        assertThat(restore(attempt, 100)).isFalse();
        member.time().advance(TIMEOUT_MS / 2);

        assertThat(restore(attempt.reconnect(), 10)).isTrue();
    }

    @Test
    void failuresWithServiceInBetweenDoNotAddUp() {
        PlainStream attempt = client;
        for (int failure = 0; failure < 4; failure++) {
            attempt = attempt.reconnect();
            assertThat(restore(attempt, 100)).isFalse();
            attempt = attempt.reconnect();
            assertThat(restore(attempt, 1)).isTrue();
            keepAlive(attempt, 3 * TIMEOUT_MS);
        }
    }

    @Test
    void zooKeeperClientCanRestoreWatchesByRereadingWithinOneTimeout() {
        othersUse(BYTES_MAX);
        PlainStream moved = client.reconnect();

        assertThat(moved.call(added(newWatch())) instanceof Reply.WatchAdded).isEqualTo(kind == ClientKind.ZOOKEEPER);
        keepAlive(moved, TIMEOUT_MS);
        assertThat(moved.call(added(newWatch()))).isInstanceOf(Reply.Rejection.class);
    }

    @Test
    void manyWatchesOfAnEndedStreamAreRemovedInSteps() {
        SimMember large = new SimMember(
                new TestConfig().with(Settings.WATCHES_BYTES_MAX, 100_000_000L).build());
        PlainStream watching = PlainStream.open(large, kind);
        for (int i = 1; i <= 25_000; i++) {
            watching.call(added(new Watch(i, new ZnodePath("/" + i), WatchMode.PERSISTENT)));
        }

        watching.stream().disconnected();

        assertThat(large.core().counts().watches()).isBetween(10_000, 20_000);
        large.time().advance(10);
        assertThat(large.core().counts().watchesBytes()).isZero();
    }

    private boolean addedAtOnce(Watch watch) {
        return client.stream().submit(watch.id(), 0, added(watch)) == null
                && client.replies().stream().allMatch(Reply.WatchAdded.class::isInstance);
    }

    private void keepAlive(PlainStream stream, long durationMs) {
        for (long ms = 0; ms < durationMs; ms += 1_000) {
            stream.stream().alive();
            member.time().advance(1_000);
        }
    }

    private void othersUse(long bytes) {
        reserve.update(Collections.nCopies(2, new FailoverReserve.Load(bytes, BYTES_MAX)));
    }

    /** Restores watches as the protocol's clients do; returns whether all were accepted. */
    private boolean restore(PlainStream stream, int count) {
        long zxid = member.core().state().zxid();
        List<Watch> watches = Stream.generate(this::newWatch).limit(count).toList();
        if (kind == ClientKind.ZOOKEEPER) {
            stream.submit(new Request.RearmWatches(zxid, watches));
        } else {
            watches.forEach(watch -> stream.submit(new Request.AddWatch(watch, OptionalLong.of(zxid))));
        }
        List<Reply> replies = stream.replies();
        return !replies.isEmpty() && replies.stream().allMatch(Reply.WatchAdded.class::isInstance);
    }

    private Watch newWatch() {
        return new Watch(++lastId, new ZnodePath("/" + lastId + "x".repeat(1_000)), WatchMode.ONE_SHOT_EXISTS);
    }

    private static Request added(Watch watch) {
        return new Request.AddWatch(watch, OptionalLong.empty());
    }
}
