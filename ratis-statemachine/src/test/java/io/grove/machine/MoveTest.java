package io.grove.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.ErrorCode;
import io.grove.command.FeatureLevel;
import io.grove.command.MoveEdit;
import io.grove.command.MoveProgress;
import io.grove.command.Result;
import io.grove.level2.LevelTwo;
import io.grove.snapshot.SnapshotReader;
import io.grove.snapshot.SnapshotWriter;
import io.grove.tree.Acl;
import io.grove.tree.Caller;
import io.grove.tree.NodeKind;
import io.grove.tree.SessionId;
import io.grove.tree.Stat;
import io.grove.tree.SystemPaths;
import io.grove.tree.ZnodePath;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The steps of a migration from ZooKeeper, and what the ensemble rejects meanwhile. */
class MoveTest {
    private static final long SOURCE = 5L << 32 | 9;
    private static final SessionId FOREIGN = new SessionId(0xc800_0000_0001_0000L);
    private static final Result ACCEPTED = new Result.Accepted();
    private static final MoveEdit.PutSession SESSION = new MoveEdit.PutSession(FOREIGN, 4_000, MachineRun.SECRET);
    private static final MoveEdit.PutZnode ROOT = put("/", 0, 1, SessionId.NONE);
    private static final MoveEdit.PutZnode LOCK = put("/lock", SOURCE, 0, FOREIGN);

    private final MachineRun run = new MachineRun();

    @BeforeEach
    void reachTheLevel() {
        run.apply(new Command.RaiseFeatureLevel(FeatureLevel.ACCESS));
    }

    private static MoveEdit.PutZnode put(String path, long czxid, long creations, SessionId owner) {
        NodeKind kind = MoveEdit.PutZnode.kind(owner, 0, false);
        Stat stat = new Stat(
                czxid, czxid, creations == 0 ? czxid : SOURCE, 0, 0, 0, 2 * creations, 0, owner, 0, 0, kind, 0);
        return new MoveEdit.PutZnode(new ZnodePath(path), stat, Acl.OPEN, new byte[0]);
    }

    private static Command.Move step(long runId, long step, MoveEdit... edits) {
        return new Command.Move(new MoveProgress(runId, step, SOURCE, false), List.of(edits), OptionalLong.empty());
    }

    private static Command.Move last(long step, long digest, MoveEdit... edits) {
        return new Command.Move(new MoveProgress(1, step, SOURCE, true), List.of(edits), OptionalLong.of(digest));
    }

    private static long digestOfLock() {
        return StateDigest.moved(SESSION)
                + StateDigest.moved(ROOT, 2)
                + StateDigest.moved(LOCK, 0)
                + StateDigest.moved(put("/zookeeper/quota", 0, 0, SessionId.NONE), 0);
    }

    @Test
    void clientsAreKeptOutUntilTheLastStep() throws Exception {
        assertThat(run.resultOf(step(1, 1, SESSION, ROOT, LOCK))).isEqualTo(ACCEPTED);
        Command attach = new Command.AttachSession(FOREIGN, MachineRun.SECRET);

        for (Command held : List.of(
                attach,
                MachineRun.created("/new"),
                MachineRun.deleted("/lock"),
                new Command.OpenSession(1_000, MachineRun.SECRET, "", false),
                new Command.CloseSession(FOREIGN, Command.CloseReason.EXPIRED, 1))) {
            Applied rejected = run.apply(held);
            MachineRun.assertRejected(rejected.result(), ErrorCode.BAD_ARGUMENTS, "");
            assertThat(rejected.explanation().text()).isEqualTo(MoveProgress.RUNNING);
        }
        assertThat(throughSnapshot(run.state()).move().isRunning()).isTrue();
        assertThat(Restoration.of(run.state(), 1).move().isRunning()).isTrue();

        assertThat(run.resultOf(last(2, digestOfLock()))).isEqualTo(ACCEPTED);

        assertThat(throughSnapshot(run.state()).digest()).isEqualTo(run.state().digest());
        assertThat(run.resultOf(attach)).isEqualTo(new Result.SessionAttached(FOREIGN, 2, 4_000, 0));
        assertThat(run.stat("/lock").ephemeralOwner()).isEqualTo(FOREIGN);
        run.create("/new");
        assertThat(run.stat("/new").czxid()).isGreaterThan(SOURCE);
        MachineRun.assertRejected(run.resultOf(step(2, 1)), ErrorCode.NOT_EMPTY, "");
    }

    private static MachineState throughSnapshot(MachineState state) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        SnapshotWriter.write(state, bytes);
        return SnapshotReader.read(new ByteArrayInputStream(bytes.toByteArray()));
    }

    @Test
    void aStepOverTheStateSizeLimitReportsTheSetting() {
        run.apply(step(1, 1));
        CommandEnvelope rejected = CommandEnvelope.ofEnsemble(Command.Rejected.stateFull(step(1, 2, ROOT), 1_000));

        assertThat(List.of(rejected, LevelTwo.write(rejected)))
                .map(logged -> run.apply(logged.command()).explanation().text())
                .allMatch(text -> text.contains("state.bytes.max"));
    }

    @Test
    void aDigestMismatchKeepsTheMoveFromFinishing() {
        run.apply(step(1, 1, SESSION, ROOT));

        MachineRun.assertRejected(run.resultOf(last(2, digestOfLock())), ErrorCode.BAD_VERSION, "");

        assertThat(run.state().move().isRunning()).isTrue();
    }

    @Test
    void stepsApplyOnceAndInOrderAndANewRunStartsEmpty() {
        run.apply(step(1, 1, SESSION, ROOT, LOCK));
        run.apply(step(1, 2, new MoveEdit.RemoveZnode(LOCK.path())));

        assertThat(run.resultOf(step(1, 1, SESSION, ROOT, LOCK))).isEqualTo(ACCEPTED);
        assertThat(run.state().tree().find(LOCK.path())).isNull();
        MachineRun.assertRejected(run.resultOf(step(1, 4, LOCK)), ErrorCode.BAD_VERSION, "");

        assertThat(run.resultOf(step(2, 1))).isEqualTo(ACCEPTED);
        assertThat(run.state().sessions().size()).isZero();
        MachineRun.assertRejected(run.resultOf(step(1, 3, LOCK)), ErrorCode.BAD_VERSION, "");
    }

    @Test
    void anEnsembleInUseIsNotEmptied() {
        SessionId session = run.open();
        MachineRun.assertRejected(run.resultOf(step(1, 1)), ErrorCode.NOT_EMPTY, "");

        run.apply(new Command.CloseSession(session, Command.CloseReason.CLIENT, 0));
        run.create("/mine");
        MachineRun.assertRejected(run.resultOf(step(1, 1)), ErrorCode.NOT_EMPTY, "");
    }

    @Test
    void aMoveNeedsAnAdministratorAndKeepsTheAdminAcl() {
        run.apply(new Command.SetAcl(SystemPaths.ZOOKEEPER, Acl.WORLD_READ, OptionalLong.empty()));

        Applied rejected = run.apply(CommandEnvelope.ofEnsemble(Caller.ANONYMOUS, step(1, 1)));
        run.apply(step(1, 1, SESSION, ROOT, LOCK));
        run.apply(last(2, digestOfLock(), put("/zookeeper", 0, 0, SessionId.NONE)));

        MachineRun.assertRejected(rejected.result(), ErrorCode.NO_AUTH, "");
        assertThat(run.state().move().isFinished()).isTrue();
        assertThat(run.znode("/zookeeper").acl()).isEqualTo(Acl.WORLD_READ);
    }

    @Test
    void anImportedSessionIdAboveTheZxidIsNeverReused() {
        SessionId low = new SessionId(SOURCE + 2);

        run.apply(step(1, 1, new MoveEdit.PutSession(low, 1, MachineRun.SECRET)));

        assertThat(run.state().zxid()).isGreaterThan(low.value());
    }

    /** {@link MachineRun} checks the invariants after each step. */
    @Test
    void noSequenceOfEditsBreaksAnInvariant() {
        Random random = new Random(1);
        List<String> paths =
                List.of("/", "/a", "/a/b", "/a/c", "/b", "/zookeeper", "/zookeeper/config", "/zookeeper/x");
        run.apply(step(1, 1));
        int accepted = 0;
        for (int i = 0; i < 5_000; i++) {
            String path = paths.get(random.nextInt(paths.size()));
            SessionId session = List.of(SessionId.NONE, SessionId.NONE, FOREIGN).get(random.nextInt(3));
            MoveEdit edit = switch (random.nextInt(8)) {
                case 0 -> new MoveEdit.PutSession(session, random.nextInt(3), MachineRun.SECRET);
                case 1 -> new MoveEdit.RemoveSession(session);
                case 2, 3 -> new MoveEdit.RemoveZnode(new ZnodePath(path));
                default -> put(path, random.nextInt(3) * SOURCE, random.nextInt(3), session);
            };
            accepted +=
                    run.resultOf(step(1, run.state().move().step() + 1, edit)).equals(ACCEPTED) ? 1 : 0;
        }
        assertThat(accepted).isBetween(500, 4_500);
    }
}
