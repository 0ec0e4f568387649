package io.grove.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.FeatureLevel;
import io.grove.command.Result;
import io.grove.command.WriteOrigin;
import io.grove.session.ContenderChanges;
import io.grove.snapshot.SnapshotReader;
import io.grove.snapshot.SnapshotWriter;
import io.grove.testing.States;
import io.grove.tree.Acl;
import io.grove.tree.Caller;
import io.grove.tree.CreateMode;
import io.grove.tree.SessionId;
import io.grove.tree.ZnodePath;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** What a session remembers of its contenders, and the conditional create that relies on it. */
class ContenderChangesTest {
    private static final ZnodePath LOCK = new ZnodePath("/lock");

    private final MachineRun run = new MachineRun();
    private final SessionId quiet = run.open();
    private final SessionId busy = run.open();

    @Test
    void aFullListForgetsNoChangeAndInventsNoneForOtherSessions() {
        SessionId idle = run.open();
        long releasedZxid = createAndDelete(quiet, "/lock/lock-");
        long firstOfBusy = createAndDelete(busy, "/lock/lock-");

        for (int i = 0; i < ContenderChanges.QUEUES_MAX + 10; i++) {
            createAndDelete(busy, "/other-" + i + "/lock-");
        }

        assertThat(latest(run.state(), quiet)).isEqualTo(releasedZxid);
        assertThat(latest(run.state(), busy)).isBetween(firstOfBusy, firstOfBusy + 20);
        assertThat(latest(run.state(), idle)).isZero();
        assertThat(run.session(busy).contenders().queues()).hasSize(ContenderChanges.QUEUES_MAX);
    }

    @Test
    void queuesWithSimilarNamesHaveTheirOwnZxids() {
        ContenderChanges changes = ContenderChanges.NONE.afterCreation(new ZnodePath("/job-0p"), 7);

        assertThat(changes.latest(new ZnodePath("/job-22"))).isZero();
    }

    @Test
    void otherEphemeralsAreNotContenders() {
        createAndDelete(quiet, "/lock/worker-");

        assertThat(latest(run.state(), quiet)).isZero();
    }

    @Test
    void aSnapshotOfLevelTwoMayHideAnyChange() throws IOException {
        createAndDelete(busy, "/lock/lock-");

        assertThat(latest(restored(), quiet)).isEqualTo(run.state().zxid());
    }

    @Test
    void membersWithDifferentRecordsAgreeOnceTheLevelIsRaised() throws IOException {
        long releasedZxid = createAndDelete(busy, "/lock/lock-");
        WriteOrigin call = new WriteOrigin(WriteOrigin.Route.WRITE_CALL, "m1", 5);
        run.apply(new CommandEnvelope(quiet, 1, 1, 0, Caller.ANONYMOUS, MachineRun.created("/a"), call));
        MachineState restarted = restored();
        CommandEnvelope raise = CommandEnvelope.ofEnsemble(new Command.RaiseFeatureLevel(FeatureLevel.PLAIN_LOG));

        run.apply(raise);

        States.assertSame(
                run.state(), CoordinationMachine.apply(restarted, 0, raise).next());
        assertThat(run.session(quiet).window().find(1).checksum()).isZero();
        assertThat(run.resultOf(conditional(busy, releasedZxid - 1))).isEqualTo(new Result.Done());
    }

    @Test
    void aSnapshotOfLevelThreeKeepsTheChanges() throws IOException {
        run.apply(new Command.RaiseFeatureLevel(FeatureLevel.PLAIN_LOG));
        long releasedZxid = createAndDelete(busy, "/lock/lock-");
        createAndDelete(busy, "/other/lock-");

        assertThat(latest(restored(), busy)).isEqualTo(releasedZxid);
        States.assertSame(run.state(), restored());
    }

    @Test
    void aConditionalCreateAddsOneContenderHoweverLateItsCopiesAre() {
        run.apply(new Command.RaiseFeatureLevel(FeatureLevel.PLAIN_LOG));
        Command create = conditional(busy, run.state().zxid());
        createAndDelete(quiet, "/lock/lock-");
        createAndDelete(busy, "/other/lock-");

        Result.Created created = (Result.Created) run.resultOf(create);
        assertThat(run.resultOf(create)).isEqualTo(new Result.Done());
        run.apply(MachineRun.deleted(created.path()));
        assertThat(run.resultOf(create)).isEqualTo(new Result.Done());
        assertThat(run.resultOf(conditional(busy, run.state().zxid()))).isInstanceOf(Result.Created.class);
    }

    private static long latest(MachineState state, SessionId session) {
        return state.sessions().latestContenderChange(session, LOCK);
    }

    private MachineState restored() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        SnapshotWriter.write(run.state(), bytes);
        return SnapshotReader.read(new ByteArrayInputStream(bytes.toByteArray()));
    }

    /** Returns the zxid of the deletion. */
    private long createAndDelete(SessionId owner, String prefix) {
        Result.Created created = (Result.Created) run.resultOf(create(owner, prefix));
        return run.apply(MachineRun.deleted(created.path())).writeZxid();
    }

    private static Command conditional(SessionId owner, long seenZxid) {
        return create(owner, "/lock/lock-").withSeenZxid(OptionalLong.of(seenZxid));
    }

    private static Command.Create create(SessionId owner, String prefix) {
        return new Command.Create(
                prefix,
                null,
                CreateMode.EPHEMERAL_SEQUENTIAL,
                owner,
                0,
                Acl.OPEN,
                Command.IfExists.FAIL,
                Command.CreateParents.CONTAINER);
    }
}
