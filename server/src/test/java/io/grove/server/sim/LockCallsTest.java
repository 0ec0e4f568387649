package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.api.internal.lock.LockNote;
import io.grove.command.Command;
import io.grove.command.Expected;
import io.grove.command.Result;
import io.grove.server.longpoll.LockClaim;
import io.grove.server.longpoll.Recipe;
import io.grove.server.request.Credential;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.ServerResponse;
import io.grove.server.watch.QueueHead;
import io.grove.tree.Acl;
import io.grove.tree.CreateMode;
import io.grove.tree.ZnodePath;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@AtBothLevels
class LockCallsTest {
    private static final long LONG_MS = 60_000;

    private final UnaryScene scene;

    LockCallsTest(int featureLevel) {
        scene = new UnaryScene(featureLevel);
    }

    @Test
    void concurrentCopiesAtAllMembersShareOneContender() {
        LockClaim claim = claim(1);
        List<CompletableFuture<ServerResponse>> calls = IntStream.range(0, 9)
                .mapToObj(i -> scene.at(i % 3).lock(claim, 0))
                .toList();

        assertThat(calls.stream().map(this::contender).distinct())
                .singleElement()
                .matches(Reply.Contender::isHolder);
        assertThat(scene.children("/lock")).hasSize(1);
    }

    @Test
    void aWaiterKeepsItsPositionBetweenCallsAndGetsAHigherToken() {
        LockClaim first = claim(1);
        LockClaim second = claim(1);
        LockClaim third = claim(1);
        Reply.Contender held = contender(scene.at(0).lock(first, 0));
        Reply.Contender waiting = contender(scene.at(1).lock(second, 100));
        CompletableFuture<ServerResponse> last = scene.at(0).lock(third, LONG_MS);
        CompletableFuture<ServerResponse> continued = scene.at(2).lock(second, LONG_MS);
        scene.assertWaits(continued);

        assertThat(scene.reply(scene.at(1).unlock(first, held.token()))).isEqualTo(new Reply.Unlocked());

        assertThat(waiting.isHolder()).isFalse();
        assertThat(contender(continued)).isEqualTo(new Reply.Contender(waiting.znode(), waiting.token(), true));
        assertThat(waiting.token()).isGreaterThan(held.token());
        assertThat(last).isNotDone();
        assertThat(scene.at(2).node().core().counts().watches()).isZero();
    }

    @Test
    void anOldTokenNeverReleasesALaterHolderWithTheSameName() {
        LockClaim claim = claim(1);
        Reply.Contender old = contender(scene.at(0).lock(claim, 0));
        scene.write(null, new Command.DeleteTree(claim.queue(), Expected.ANY, 10));
        Reply.Contender later = contender(scene.at(0).lock(claim, 0));

        assertThat(later.znode()).isEqualTo(old.znode());
        assertThat(scene.reply(scene.at(1).unlock(claim, old.token()))).isEqualTo(new Reply.Unlocked());
        assertThat(scene.reply(scene.at(1).unlock(claim(1), later.token()))).isEqualTo(new Reply.Unlocked());
        assertThat(scene.children("/lock")).hasSize(1);
    }

    @Test
    void aLaggingMemberDoesNotGrantAReleasedLock() {
        LockClaim claim = claim(1);
        Reply.Contender released = contender(scene.at(0).lock(claim, 0));
        scene.ensemble.log.stall(scene.id(1));
        scene.done(scene.at(0).unlock(claim, released.token()));
        assertThat(contender(scene.at(0).lock(claim(1), 0)).isHolder()).isTrue();

        CompletableFuture<ServerResponse> again = scene.at(1).lock(claim, 0);
        scene.assertWaits(again);
        scene.ensemble.log.heal(scene.id(1));

        assertThat(contender(again).isHolder()).isFalse();
    }

    @Test
    void aLaggingMemberReleasesAContenderThatItHasNotSeenYet() {
        LockClaim claim = claim(1);
        scene.ensemble.log.stall(scene.id(1));
        CompletableFuture<ServerResponse> unlock =
                scene.at(1).unlock(claim, contender(scene.at(0).lock(claim, 0)).token());
        scene.assertWaits(unlock);
        scene.ensemble.log.heal(scene.id(1));

        assertThat(scene.reply(unlock)).isEqualTo(new Reply.Unlocked());
        assertThat(scene.children("/lock")).isEmpty();
    }

    @Test
    void aCreationThatAPartitionHasDelayedLeavesNoContender() {
        LockClaim claim = claim(1);
        scene.ensemble.log.cut(scene.id(1));
        CompletableFuture<ServerResponse> delayed = scene.at(1).lock(claim, 0);
        scene.done(scene.at(0)
                .unlock(claim, contender(scene.at(2).lock(claim, 0)).token()));
        scene.ensemble.time.advance(SimCalls.TIMEOUT_MS);

        scene.ensemble.log.heal(scene.id(1));
        scene.write(null, UnaryScene.create("/other", CreateMode.PERSISTENT));
        scene.ensemble.time.advance(4_000);

        assertThat(scene.rejection(delayed).reason()).isEqualTo(RejectionReason.OUTCOME_UNKNOWN);
        assertThat(scene.reply(scene.at(1).write(null, 0, UnaryScene.create("/later", CreateMode.PERSISTENT))))
                .as("the member has sent its earlier writes again")
                .isInstanceOf(Reply.Written.class);
        assertThat(scene.ensemble.oracle.state().sessions().find(claim.session().sessionId()))
                .isNotNull();
        assertThat(scene.children("/lock")).isEmpty();
    }

    @Test
    void aLateCopyCreatesNothingAfterTheRelease() {
        LockClaim claim = claim(1).after(scene.ensemble.oracle.zxid());
        Reply.Contender held = contender(scene.at(0).lock(claim, 0));
        assertThat(contender(scene.at(1).lock(claim, 0))).isEqualTo(held);
        long releasedZxid = scene.done(scene.at(0).unlock(claim, held.token())).zxid();

        for (LockClaim late : List.of(claim, claim.after(releasedZxid - 1))) {
            assertThat(scene.rejection(scene.at(1).lock(late, 0)).reason()).isEqualTo(RejectionReason.NO_NODE);
        }

        assertThat(scene.children("/lock")).isEmpty();
        assertThat(contender(scene.at(2).lock(claim.after(releasedZxid), 0)).token())
                .isGreaterThan(held.token());
    }

    @Test
    void aLateCopyAtAMemberThatHasMissedTheWholeAcquisitionCreatesNothing() {
        LockClaim claim = claim(1).after(scene.ensemble.oracle.zxid());
        scene.ensemble.log.stall(scene.id(1));
        scene.done(scene.at(0)
                .unlock(claim, contender(scene.at(0).lock(claim, 0)).token()));

        CompletableFuture<ServerResponse> late = scene.at(1).lock(claim, 0);
        scene.assertWaits(late);
        scene.ensemble.log.heal(scene.id(1));

        assertThat(scene.rejection(late).reason()).isEqualTo(RejectionReason.NO_NODE);
        assertThat(scene.children("/lock")).isEmpty();
    }

    @Test
    void aHolderLearnsThatItsZnodeWasDeletedAndCanBeginAgain() {
        LockClaim claim = claim(1).after(scene.ensemble.oracle.zxid());
        Reply.Contender held = contender(scene.at(0).lock(claim, 0));
        scene.write(null, new Command.DeleteTree(claim.queue(), Expected.ANY, 10));

        Reply.Rejection lost = scene.rejection(scene.at(1).lock(claim, 0));

        assertThat(lost.reason()).isEqualTo(RejectionReason.NO_NODE);
        LockClaim next = claim.after(Long.parseLong(lost.metadata().get("after_zxid")));
        assertThat(contender(scene.at(2).lock(next, 0)).token()).isGreaterThan(held.token());
    }

    @Test
    void releasesOfOtherSessionsAndOtherPathsDoNotMakeARequestLate() {
        LockClaim claim = claim(1).after(scene.ensemble.oracle.zxid());
        for (LockClaim other : List.of(claim(1), SimCalls.claim(claim.session(), "/other", 1))) {
            scene.done(scene.at(0)
                    .unlock(other, contender(scene.at(0).lock(other, 0)).token()));
        }

        assertThat(contender(scene.at(1).lock(claim, 0)).isHolder()).isTrue();
    }

    @Test
    void aMemberCatchesUpWithAfterZxidButRejectsOneThatTheEnsembleHasNotReached() {
        LockClaim claim = claim(1);
        scene.ensemble.log.stall(scene.id(1));
        scene.write(null, UnaryScene.create("/other", CreateMode.PERSISTENT));
        CompletableFuture<ServerResponse> ahead = scene.at(1).lock(claim.after(scene.ensemble.oracle.zxid()), 0);
        scene.assertWaits(ahead);
        scene.ensemble.log.heal(scene.id(1));

        assertThat(contender(ahead).isHolder()).isTrue();
        assertThat(scene.rejection(scene.at(1).lock(claim(1).after(Long.MAX_VALUE), 0))
                        .reason())
                .isEqualTo(RejectionReason.BAD_ARGUMENTS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/a/lock/lock-0000000000", "/a", "/a/lock/below", "/A", "/z"})
    void unlockWithTheTokenOfAnotherPathFails(String path) {
        LockClaim claim = SimCalls.claim(scene.open(), "/a/lock", 1);
        LockClaim wrong = SimCalls.claim(claim.session(), path, 1);
        long token = contender(scene.at(0).lock(claim, 0)).token();

        assertThat(scene.rejection(scene.at(1).unlock(wrong, token)).message()).contains("at the path /a/lock,");

        assertThat(scene.children("/a/lock")).hasSize(1);
        assertThat(scene.reply(scene.at(1).unlock(claim, token))).isEqualTo(new Reply.Unlocked());
        assertThat(scene.reply(scene.at(1).unlock(claim, token))).isEqualTo(new Reply.Unlocked());
    }

    @Test
    void unlockWithTheTokenOfAnEarlierLockFails() {
        LockClaim earlier = claim(1);
        LockClaim later = SimCalls.claim(earlier.session(), "/other", 1);
        long token = contender(scene.at(0).lock(earlier, 0)).token();
        contender(scene.at(0).lock(later, 0));

        assertThat(scene.rejection(scene.at(1).unlock(later, token)).message()).contains("at the path /lock,");
    }

    @Test
    void aRepeatedUnlockSucceedsThoughACommitHasUsedItsTokenInAnotherQueue() {
        LockClaim claim = claim(1);
        LockClaim other = SimCalls.claim(claim.session(), "/other", 1);
        scene.write(claim.session(), new Command.Multi(List.of(claim.creation(), other.creation())));
        long token = contender(scene.at(0).lock(claim, 0)).token();

        for (int member = 0; member < 2; member++) {
            assertThat(scene.reply(scene.at(member).unlock(claim, token))).isEqualTo(new Reply.Unlocked());
        }
        assertThat(scene.children("/other")).hasSize(1);
    }

    @Test
    void aLibrarysContenderWithWrongPermitsOnlyDelaysTheOthers() {
        Reply.Contender held = contender(scene.at(0).lock(claim(3), 0));
        LockClaim wrong = claim(4);
        scene.write(wrong.session(), wrong.creation());

        CompletableFuture<ServerResponse> correct = scene.at(1).lock(claim(3), LONG_MS);
        scene.assertWaits(correct);
        assertThat(((Reply.Holders) scene.reply(scene.at(2).holders("/lock"))).holders())
                .extracting(Reply.Holder::znode)
                .startsWith(held.znode())
                .doesNotContain(new ZnodePath("/lock/lock-0000000001"));
        scene.done(scene.at(0).close(wrong.session()));

        assertThat(contender(correct).isHolder()).isTrue();
    }

    @Test
    void aWaiterWatchesOnlyItsOwnTurnThoughThousandsAreBehindIt() {
        LockClaim claim = claim(2);
        Command fifty = new Command.Multi(Collections.nCopies(50, claim.creation()));
        for (int i = 0; i < 11; i++) {
            Credential session = scene.open();
            scene.write(session, fifty);
            scene.write(session, fifty);
        }

        assertThat(scene.children("/lock")).hasSize(1_100);
        assertThat(new QueueHead(claim.queue(), "lock-", 2)
                        .includes(claim.queue().child("lock-0000000005"), scene.ensemble.oracle.state()))
                .isTrue();
        assertThat(((Reply.Holders) scene.reply(scene.at(2).holders("/lock"))).holders())
                .extracting(holder -> holder.znode().name())
                .containsExactly("lock-0000000000", "lock-0000000001");
    }

    @Test
    void ofConcurrentContendersWithDifferentPermitsOneRemains() {
        LockClaim two = claim(2);
        LockClaim three = claim(3);
        List<CompletableFuture<ServerResponse>> calls =
                List.of(scene.at(1).lock(two, 0), scene.at(2).lock(three, 0));

        assertThat(calls.stream().map(call -> scene.done(call).isRejected())).containsExactlyInAnyOrder(true, false);
        assertThat(scene.children("/lock")).hasSize(1);
    }

    @Test
    void aHeartbeatDoesNotWaitForATick() {
        Credential session = scene.open();
        for (int i = 0; i < 10; i++) {
            CompletableFuture<ServerResponse> heartbeat = scene.at(i % 3).heartbeat(session);
            scene.ensemble.time.advance(60);

            assertThat(heartbeat).isCompletedWithValueMatching(response -> !response.isRejected());
        }
    }

    @Test
    void aSemaphoreAdmitsItsPermitsAndAnyReleaseAdmitsTheNext() {
        LockClaim first = claim(2);
        Reply.Contender held = contender(scene.at(0).lock(first, 0));
        assertThat(contender(scene.at(1).lock(claim(2), 0)).isHolder()).isTrue();
        CompletableFuture<ServerResponse> third = scene.at(2).lock(claim(2), LONG_MS);
        scene.assertWaits(third);

        scene.done(scene.at(0).unlock(first, held.token()));

        assertThat(contender(third).isHolder()).isTrue();
    }

    @Test
    void aContenderOfAnotherKindIsRejectedWithoutEnteringTheQueue() {
        contender(scene.at(0).lock(claim(2), 0));
        LockClaim election =
                new LockClaim(scene.open(), new ZnodePath("/lock"), Recipe.ELECTION, LockNote.EXCLUSIVE, Acl.OPEN);

        for (LockClaim other : List.of(claim(1), claim(3), election)) {
            assertThat(scene.rejection(scene.at(1).lock(other, LONG_MS)).message())
                    .contains("in use as a semaphore with 2 slots");
        }
        assertThat(contender(scene.at(0).lock(claim(2), 0)).znode().name()).isEqualTo("lock-0000000001");
    }

    @Test
    void aSessionCannotChangeItsClaim() {
        LockClaim claim = claim(1);
        Reply.Contender held = contender(scene.at(0).lock(claim, 0));

        Reply.Rejection rejection = scene.rejection(scene.at(1).lock(SimCalls.claim(claim.session(), "/lock", 2), 0));

        assertThat(rejection.reason()).isEqualTo(RejectionReason.BAD_ARGUMENTS);
        assertThat(rejection.metadata()).containsEntry("waiting_token", Long.toString(held.token()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"_c_1234-lock-", "abcd__lock__", "zz__rlock__", "latch-", "lock-", "lock-7-lock-"})
    void contenderWaitsForContendersOfOtherLibraries(String prefix) {
        Credential other = scene.open();
        Command.Create foreign = UnaryScene.create("/lock/" + prefix, CreateMode.EPHEMERAL_SEQUENTIAL);
        scene.write(other, foreign);
        Result.Created second = (Result.Created) scene.write(other, foreign);
        scene.write(null, UnaryScene.create("/lock/lock-settings", CreateMode.PERSISTENT));
        CompletableFuture<ServerResponse> call = scene.at(1).lock(claim(1), LONG_MS);
        scene.assertWaits(call);

        scene.write(null, new Command.Delete(new ZnodePath(second.path()), Expected.ANY));
        scene.assertWaits(call);
        scene.done(scene.at(0).close(other));

        assertThat(contender(call).isHolder()).isTrue();
    }

    @Test
    void aWaitEndsWithItsSessionOrItsZnode() {
        contender(scene.at(0).lock(claim(1), 0));
        LockClaim closed = claim(1);
        LockClaim deleted = claim(1);
        CompletableFuture<ServerResponse> ofClosed = scene.at(1).lock(closed, LONG_MS);
        ZnodePath znode = contender(scene.at(2).lock(deleted, 0)).znode();
        CompletableFuture<ServerResponse> ofDeleted = scene.at(2).lock(deleted, LONG_MS);

        scene.done(scene.at(0).close(closed.session()));
        scene.write(null, new Command.Delete(znode, Expected.ANY));

        assertThat(scene.rejection(ofClosed).reason()).isEqualTo(RejectionReason.SESSION_EXPIRED);
        assertThat(scene.rejection(ofDeleted).reason()).isEqualTo(RejectionReason.NO_NODE);
    }

    @Test
    void waitsEndWhenTheMemberLosesContact() {
        contender(scene.at(0).lock(claim(1), 0));
        CompletableFuture<ServerResponse> lock = scene.at(1).lock(claim(1), LONG_MS);
        CompletableFuture<ServerResponse> poll = scene.at(1).poll("/quiet", scene.ensemble.oracle.zxid(), LONG_MS);
        scene.assertWaits(lock);

        scene.ensemble.log.cut(scene.id(1));
        scene.ensemble.time.advance(6_000);

        assertThat(scene.rejection(lock).reason()).isEqualTo(RejectionReason.NO_LEADER);
        assertThat(scene.rejection(poll).reason()).isEqualTo(RejectionReason.NO_LEADER);
    }

    @Test
    void aPollFromAZxidThatTheMemberDoesNotReachFailsWhenItsWaitIsOver() {
        CompletableFuture<ServerResponse> poll = scene.at(1).poll("/quiet", 1_000_000, 0);
        scene.assertWaits(poll);

        assertThat(scene.rejection(poll).reason()).isEqualTo(RejectionReason.STALE_READ_REFUSED);
    }

    @Test
    void aQueueAmongTooManyOtherChildrenIsRejected() {
        List<Command.Operation> others =
                Collections.nCopies(11, UnaryScene.create("/lock/a", CreateMode.PERSISTENT_SEQUENTIAL));
        for (int i = 0; i < 91; i++) {
            scene.write(null, new Command.Multi(others));
        }

        Reply.Rejection rejection = scene.rejection(scene.at(1).lock(claim(1), 0));

        assertThat(rejection.reason()).isEqualTo(RejectionReason.TOO_LARGE);
        assertThat(rejection.metadata()).containsKey("waiting_token");
    }

    @Test
    void theSecretIsCheckedForAnExistingContenderToo() {
        LockClaim claim = claim(1);
        Reply.Contender held = contender(scene.at(0).lock(claim, 0));
        LockClaim forged = SimCalls.claim(new Credential(claim.session().sessionId(), new byte[32]), "/lock", 1);

        assertThat(scene.rejection(scene.at(1).lock(forged, 0)).reason()).isEqualTo(RejectionReason.WRONG_SECRET);
        assertThat(scene.rejection(scene.at(1).unlock(forged, held.token())).reason())
                .isEqualTo(RejectionReason.WRONG_SECRET);
    }

    private LockClaim claim(int permits) {
        return SimCalls.claim(scene.open(), "/lock", permits);
    }

    private Reply.Contender contender(CompletableFuture<ServerResponse> call) {
        Reply reply = scene.reply(call);
        assertThat(reply).isInstanceOf(Reply.Contender.class);
        return (Reply.Contender) reply;
    }
}
