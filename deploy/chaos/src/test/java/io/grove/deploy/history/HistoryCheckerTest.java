package io.grove.deploy.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.deploy.history.Entry.Call;
import io.grove.deploy.history.Entry.Life;
import io.grove.deploy.history.Entry.Told;
import io.grove.deploy.history.Entry.Tree;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The checker accepts a history that satisfies every invariant, and detects a violation of each invariant. */
class HistoryCheckerTest {
    private final List<Entry> history = new ArrayList<>(SampleHistory.make());

    private void expect(Invariant... any) {
        assertThat(HistoryChecker.check(history).violations())
                .extracting(Violation::invariant)
                .containsAnyOf(any);
    }

    private Call call(Predicate<Request> which) {
        return history.stream()
                .filter(Call.class::isInstance)
                .map(Call.class::cast)
                .filter(call -> which.test(call.request()))
                .findFirst()
                .orElseThrow();
    }

    private static Predicate<Request> data(String data) {
        return request -> data.equals(request.data());
    }

    private static Predicate<Request> read(String path, String consistency) {
        return request -> request.path().equals(path) && request.consistency().equals(consistency);
    }

    private void outcome(Call call, UnaryOperator<Outcome> change) {
        history.set(
                history.indexOf(call),
                new Call(
                        call.client(),
                        call.session(),
                        call.called(),
                        call.invoked(),
                        call.step(),
                        call.completed(),
                        call.request(),
                        change.apply(call.outcome())));
    }

    private void dropResponse(Call call, Call whose) {
        history.set(
                history.indexOf(call),
                new Call(
                        whose.client(),
                        whose.session(),
                        call.called(),
                        call.invoked(),
                        call.step(),
                        call.completed(),
                        call.request(),
                        Outcome.failed("CLOSED", 0)));
    }

    private Told notification(Predicate<Told> which) {
        return history.stream()
                .filter(Told.class::isInstance)
                .map(Told.class::cast)
                .filter(which)
                .findFirst()
                .orElseThrow();
    }

    private void replaceTrees(UnaryOperator<List<Entry.Node>> change, String onlyMember) {
        history.replaceAll(entry -> entry instanceof Tree tree
                        && (onlyMember.isEmpty() || tree.member().equals(onlyMember))
                ? new Tree(
                        tree.step(), tree.member(), tree.zxid(), tree.digest(), tree.root(), change.apply(tree.nodes()))
                : entry);
    }

    private static List<Entry.Node> without(List<Entry.Node> nodes, String path) {
        return nodes.stream().filter(node -> !node.path().equals(path)).toList();
    }

    @Test
    void aGoodHistoryIsAccepted() {
        Verdict verdict = HistoryChecker.check(history);

        assertThat(verdict.violations()).isEmpty();
        assertThat(verdict.isComplete()).isTrue();
        assertThat(verdict.acknowledged()).isEqualTo(9);
    }

    /** The response carries the member's current zxid, but nothing was read. */
    @Test
    void readThatFailsWithNoLeaderMayCarryOldZxid() {
        outcome(call(read("/r/x", "LINEARIZABLE")), outcome -> Outcome.failed("NO_LEADER", outcome.zxid() - 3));

        assertThat(HistoryChecker.check(history).violations()).isEmpty();
    }

    /** Both clients sent the same request and got no response. The events show whose znode was created first. */
    @Test
    void ephemeralsOfCallsWithoutResponseAreMatchedToTheirOwners() {
        List<Call> contenders = history.stream()
                .filter(Call.class::isInstance)
                .map(Call.class::cast)
                .filter(call -> call.request().path().equals("/r/lock/l-"))
                .toList();
        // The client that sent its request first did not get the first znode.
        dropResponse(contenders.get(0), contenders.get(1));
        dropResponse(contenders.get(1), contenders.get(0));

        assertThat(HistoryChecker.check(history).violations()).isEmpty();
    }

    @Test
    void aHistoryIsTheSameWhenReadFromItsFile(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("history.jsonl");
        HistoryFile.write(file, history);

        assertThat(HistoryFile.read(file)).isEqualTo(history);
    }

    @Test
    void detectsTwoWritesWithSameZxid() {
        long taken = call(data("x1")).outcome().zxid();
        outcome(call(data("e0")), outcome -> withZxid(outcome, taken));
        expect(Invariant.ZXID_MONOTONIC);
    }

    @Test
    void detectsWriteOrderedBeforeAlreadySeenZxid() {
        outcome(call(data("e0")), outcome -> withZxid(outcome, 5));
        expect(Invariant.LINEARIZABLE_WRITES);
    }

    @Test
    void detectsStaleLinearizableRead() {
        outcome(call(read("/r/x", "LINEARIZABLE")), outcome -> withZxid(outcome, outcome.zxid() - 2));
        expect(Invariant.LINEARIZABLE_READS);
    }

    @Test
    void detectsReadOfDataNeverWritten() {
        outcome(
                call(read("/r/x", "LINEARIZABLE")),
                outcome -> Outcome.of(outcome.zxid(), null, outcome.node(), "never", List.of()));
        expect(Invariant.SEQUENTIAL_CONSISTENCY);
    }

    @Test
    void detectsReorderedSessionWrites() {
        outcome(
                call(data("y0")),
                outcome -> withZxid(outcome, call(data("x0")).outcome().zxid() - 1));
        expect(Invariant.SESSION_FIFO);
    }

    @Test
    void detectsReadYourWritesViolation() {
        outcome(call(read("/r/x", "LINEARIZABLE")), outcome -> withZxid(outcome, outcome.zxid() - 1));
        expect(Invariant.READ_YOUR_WRITES);
    }

    @Test
    void detectsNonMonotonicRead() {
        outcome(call(read("/r/y", "SESSION")), outcome -> withZxid(outcome, outcome.zxid() - 3));
        expect(Invariant.MONOTONIC_READS);
    }

    @Test
    void detectsWriteAppliedTwice() {
        Told last = notification(notification -> notification.path().equals("/r/e"));
        history.add(
                new Told(last.step(), last.at(), "o", 1, "DATA_CHANGED", "/r/x", last.zxid() + 100, last.node(), "x2"));
        Call sync = call(request -> request.kind() == Request.Kind.SYNC);
        outcome(sync, outcome -> withZxid(outcome, last.zxid() + 200));
        expect(Invariant.APPLIED_ONCE);
    }

    @Test
    void detectsPartiallyAppliedCommit() {
        outcome(
                call(request -> request.token() > 0),
                outcome -> Outcome.committed(outcome.zxid(), outcome.parts().subList(0, 1)));
        expect(Invariant.ATOMIC_MULTI);
    }

    @Test
    void detectsLostAcknowledgedWrite() {
        replaceTrees(nodes -> without(nodes, "/r/x"), "");
        expect(Invariant.ACKNOWLEDGED_SURVIVES);
    }

    @Test
    void detectsDivergedMember() {
        replaceTrees(nodes -> without(nodes, "/r/x"), "m2");
        expect(Invariant.APPLY_IS_DETERMINISTIC);
    }

    @Test
    void detectsMissingEvent() {
        history.remove(notification(notification ->
                notification.client().equals("o") && notification.path().equals("/r/y")));
        expect(Invariant.NO_MISSED_EVENT);
    }

    @Test
    void detectsDuplicateEvent() {
        Told event = notification(notification ->
                notification.client().equals("o") && notification.path().equals("/r/y"));
        history.add(history.indexOf(event), event);
        expect(Invariant.NO_MISSED_EVENT);
    }

    @Test
    void detectsResponseThatOvertakesWatchEvent() {
        Told event = notification(notification -> notification.watch() == 7);
        long late = call(read("/r/x", "LINEARIZABLE")).step() + 1;
        history.set(
                history.indexOf(event),
                new Told(late, event.at(), "b", 7, event.type(), event.path(), event.zxid(), null, null));
        expect(Invariant.NO_MISSED_EVENT);
    }

    @Test
    void detectsOneShotWatchThatFiresTwice() {
        Told event = notification(notification -> notification.watch() == 7);
        history.add(
                new Told(event.step() + 1, event.at(), "b", 7, event.type(), event.path(), event.zxid(), null, null));
        expect(Invariant.ONE_SHOT_FIRES_ONCE);
    }

    @Test
    void detectsResyncWithoutConnectionLoss() {
        Told event = notification(notification -> notification.watch() == 7);
        history.set(
                history.indexOf(event),
                new Told(event.step(), event.at(), "b", 7, Told.RESYNC, "/r/x", event.zxid(), null, null));
        expect(Invariant.RESYNC_FOR_A_REASON);
    }

    @Test
    void acceptsResyncAfterSnapshotInstall() {
        Told event = notification(notification -> notification.watch() == 7);
        history.set(
                history.indexOf(event),
                new Told(event.step(), event.at(), "b", 7, Told.RESYNC, "/r/x", event.zxid(), null, null));
        history.add(new Entry.Installed(2_000, "m3", event.zxid()));
        assertThat(HistoryChecker.check(history).violations()).isEmpty();
    }

    /** Neither create has a response, its event names no owner, and the later one is recorded first. */
    @Test
    void acceptsUnansweredCreatesWhoseOwnerOnlyTheSessionsEndReveals() {
        List<Call> creates = history.stream()
                .filter(entry ->
                        entry instanceof Call call && call.request().mode().equals("EPHEMERAL_SEQUENTIAL"))
                .map(Call.class::cast)
                .toList();
        history.removeAll(creates);
        for (Call create : List.of(creates.get(1), creates.get(0))) {
            history.add(create);
            outcome(create, outcome -> Outcome.failed("CLOSED", 0));
        }
        history.replaceAll(entry -> entry instanceof Told event && event.path().startsWith("/r/lock/l-")
                ? new Told(
                        event.step(),
                        event.at(),
                        event.client(),
                        event.watch(),
                        event.type(),
                        event.path(),
                        event.zxid(),
                        null,
                        null)
                : entry);

        assertThat(HistoryChecker.check(history).violations()).isEmpty();
    }

    @Test
    void detectsEarlySessionExpiry() {
        history.removeIf(entry -> entry instanceof Life life && life.what() == Life.What.CLOSING);
        expect(Invariant.SESSION_LIVES_ITS_TIMEOUT);
    }

    @Test
    void detectsSessionExpiryWithinLease() {
        history.removeIf(entry -> entry instanceof Life life && life.what() == Life.What.CLOSING);
        history.add(new Life(0, 0, "a", SampleHistory.A, Life.What.OPENED, 0));
        assertThat(HistoryChecker.check(history).violations()).isEmpty();

        history.add(new Life(1, 1, "a", SampleHistory.A, Life.What.RENEWED, 4_000_000_000L));
        expect(Invariant.SESSION_LIVES_ITS_TIMEOUT);
    }

    @Test
    void detectsEphemeralThatOutlivesItsSession() {
        history.add(new Life(1_000, 1_000_000_000, "b", SampleHistory.B, Life.What.EXPIRED, 0));
        expect(Invariant.EPHEMERAL_HAS_LIVE_OWNER);
    }

    @Test
    void detectsWriteUnderLockHeldByAnotherClient() {
        Call commit = call(request -> request.token() > 0);
        Request other = Request.write(Request.Kind.CHECK, "/r/lock/l-0000000001", null, "", -1);
        Request under = Request.commit(
                List.of(other, commit.request().parts().get(1)),
                commit.request().token() + 1);
        history.set(
                history.indexOf(commit),
                new Call(
                        commit.client(),
                        commit.session(),
                        commit.called(),
                        commit.invoked(),
                        commit.step(),
                        commit.completed(),
                        under,
                        commit.outcome()));
        expect(Invariant.MUTUAL_EXCLUSION);
    }

    @Test
    void detectsCallWithoutResponse() {
        outcome(call(data("e0")), outcome -> Outcome.failed("REQUEST_TIMEOUT", 0));
        expect(Invariant.EVERY_CALL_IS_ANSWERED);
    }

    @Test
    void reportsFailuresRecordedDuringRun() {
        history.add(new Entry.Trouble(1, Invariant.FAIL_STOP, "m1 ended with 1"));
        history.add(new Entry.Trouble(2, Invariant.MEMBERS_CATCH_UP, "m1 stays behind"));
        expect(Invariant.FAIL_STOP);
        expect(Invariant.MEMBERS_CATCH_UP);
    }

    private static Outcome withZxid(Outcome outcome, long zxid) {
        return new Outcome(
                outcome.failure(),
                zxid,
                outcome.path(),
                outcome.node(),
                outcome.data(),
                outcome.names(),
                outcome.parts());
    }
}
