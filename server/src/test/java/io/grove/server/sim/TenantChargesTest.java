package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.access.Tenant;
import io.grove.command.Command;
import io.grove.command.Expected;
import io.grove.server.longpoll.PollCall;
import io.grove.server.request.ClientKind;
import io.grove.server.request.Credential;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.request.ServerResponse;
import io.grove.server.watch.Watch;
import io.grove.server.watch.WatchMode;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import io.grove.tree.ZnodePath;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What unary calls cost against a tenant's rate limit when several members receive them. */
class TenantChargesTest {
    private static final ZnodePath ROOT = new ZnodePath("/a");
    private static final Command.SetData SET = new Command.SetData(ROOT, null, Expected.ANY);

    /** Costs 20 requests. */
    private static final Command TWENTY_SETS = new Command.Multi(Collections.nCopies(20, SET));

    private final UnaryScene scene = new UnaryScene();
    private final SimTenants tenants = new SimTenants(scene.ensemble);
    private final Credential session = scene.open();

    private void limit(long perSecond, long burst) {
        tenants.apply(SimTenants.edits("a", Identity.ANYONE, new Tenant.Limits(0, 0, 0, 0, perSecond, burst)));
    }

    private long charged() {
        return scene.ensemble.cores.stream()
                .mapToLong(core -> core.tenantUse("a").requests())
                .sum();
    }

    /** Uses up the tenant's allowance of writes at a member, and returns how large it was. */
    private long remainingWrites(int member) {
        List<CompletableFuture<ServerResponse>> writes = IntStream.range(0, 100)
                .mapToObj(i -> scene.at(member).write(null, 0, SET))
                .toList();
        scene.ensemble.time.advance(UnaryScene.STEP_MS);
        return writes.stream().filter(write -> !write.join().isRejected()).count();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void copiesOfAWriteReduceEachMembersAllowanceOnce(int member) {
        limit(0, 0);
        scene.done(scene.at(0).write(session, 1, SET));
        limit(1, 50);

        List<CompletableFuture<ServerResponse>> copies =
                List.of(scene.at(0).write(session, 2, TWENTY_SETS), scene.at(1).write(session, 2, TWENTY_SETS));

        assertThat(copies).allMatch(copy -> !scene.done(copy).isRejected());
        assertThat(remainingWrites(member)).isBetween(29L, 32L);
    }

    @Test
    void retryOfAnAppliedWriteIsFreeAtEveryMemberEvenOverTheLimit() {
        limit(1, 1);
        scene.done(scene.at(0).write(session, 1, TWENTY_SETS));
        long before = charged();

        for (int member = 0; member < 3; member++) {
            assertThat(scene.reply(scene.at(member).write(session, 1, TWENTY_SETS)))
                    .isInstanceOf(Reply.Written.class);
        }

        assertThat(charged()).isEqualTo(before);
        assertThat(scene.rejection(scene.at(0).write(session, 2, SET)).reason()).isEqualTo(RejectionReason.OVERLOADED);
    }

    @Test
    void usedNumberWithAWrongSecretIsNoRetry() {
        limit(1, 1);
        scene.done(scene.at(0).write(session, 1, TWENTY_SETS));
        Credential forged = new Credential(session.sessionId(), new byte[32]);

        assertThat(scene.rejection(scene.at(0).write(forged, 1, SET)).reason()).isEqualTo(RejectionReason.OVERLOADED);
    }

    @Test
    void restartDoesNotChargeTheReplayedWrites() {
        limit(1, 50);
        scene.done(scene.at(0).write(null, 0, TWENTY_SETS));
        SimNode restarted = scene.at(1).node();

        restarted.crash();
        restarted.restart();
        scene.ensemble.time.advance(1_000);

        assertThat(remainingWrites(1)).isGreaterThanOrEqualTo(50);
    }

    @Test
    void firstWriteOfASessionPassesEvenIfTheSessionCostsMoreThanTheBurst() {
        limit(5, 5);

        assertThat(scene.reply(scene.at(0).write(session, 1, SET))).isInstanceOf(Reply.Written.class);
        assertThat(charged()).isEqualTo(11);
    }

    @Test
    void retryPaysForReadingALargeResult() {
        limit(0, 0);
        scene.write(null, new Command.SetData(ROOT, new byte[SimEnsemble.DATA_BYTES_MAX], Expected.ANY));
        Command read = new Command.Multi(Collections.nCopies(50, new Command.ReadData(ROOT)));
        scene.done(scene.at(0).write(session, 1, read));
        long before = charged();

        assertThat(scene.reply(scene.at(1).write(session, 1, read))).isInstanceOf(Reply.Written.class);

        assertThat(charged() - before).isBetween(1L, 5L);
    }

    @Test
    void lockThatWasAdmittedWaitsEvenOverTheLimit() {
        limit(0, 0);
        scene.done(scene.at(0).lock(SimCalls.claim(scene.open(), "/a/lock", 1), 0));
        scene.write(session, SET);
        limit(1, 1);

        scene.assertWaits(scene.at(1).lock(SimCalls.claim(session, "/a/lock", 1), 10_000));
    }

    @Test
    void cancelledPollStopsWaitingForTheRateLimit() {
        limit(1, 1);
        SimCalls member = new SimCalls(scene.ensemble.nodes().get(0));
        scene.done(member.write(null, 0, TWENTY_SETS));
        // A call waits only behind other requests.
        new ScriptedClient(scene.ensemble, 0, Caller.ANONYMOUS, ClientKind.GROVE).send(new Request.Write(SET, null));
        PollCall poll = new PollCall(member.context(), new Watch(1, ROOT, WatchMode.PERSISTENT), OptionalLong.empty());
        CompletableFuture<ServerResponse> response = poll.start(10_000);
        scene.assertWaits(response);

        poll.cancel();

        assertThat(scene.rejection(response).reason()).isEqualTo(RejectionReason.OVERLOADED);
        assertThat(member.node().core().pipeline().streams().watchStreamCount()).isZero();
    }
}
