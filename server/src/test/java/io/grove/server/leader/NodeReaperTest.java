package io.grove.server.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.access.AccessEdit;
import io.grove.access.PathMode;
import io.grove.access.Tenant;
import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.Expected;
import io.grove.command.FeatureLevel;
import io.grove.command.MoveEdit;
import io.grove.command.MoveProgress;
import io.grove.command.TenantStep;
import io.grove.machine.Applied;
import io.grove.machine.CoordinationMachine;
import io.grove.machine.MachineState;
import io.grove.machine.StateDigest;
import io.grove.server.sim.SimTime;
import io.grove.server.time.LogClock;
import io.grove.tree.Acl;
import io.grove.tree.CreateMode;
import io.grove.tree.FirstNumbers;
import io.grove.tree.NodeKind;
import io.grove.tree.SessionId;
import io.grove.tree.Stat;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class NodeReaperTest {
    private static final long TTL_MS = 1_000;

    private final SimTime time = new SimTime();
    private final List<Command> proposed = new ArrayList<>();
    private final NodeReaper reaper = new NodeReaper(new LogClock(time), 100, 0, proposed::add);
    private MachineState state = MachineState.EMPTY;

    @Test
    void reapsContainersWhoseLastChildHasGone() {
        create("/never-used", CreateMode.CONTAINER);
        create("/plain", CreateMode.PERSISTENT);
        create("/used", CreateMode.CONTAINER);
        create("/used/c", CreateMode.PERSISTENT);
        createSpent("/spent");
        long pzxid = state.zxid();

        reaper.sweep(state);

        assertThat(proposed).containsExactly(new Command.Reap(new ZnodePath("/spent"), pzxid));
        apply(proposed.get(0));
        assertThat(state.tree().find(new ZnodePath("/spent"))).isNull();
        assertThat(reaper.size()).isZero();
    }

    @Test
    void aContainerThatBeginsWithASequenceNumberCountsAsUsed() {
        apply(new Command.RaiseFeatureLevel(FeatureLevel.ACCESS));
        apply(new Command.Create(
                "/continued",
                null,
                CreateMode.CONTAINER,
                SessionId.NONE,
                0,
                Acl.OPEN,
                Command.IfExists.FAIL,
                Command.CreateParents.NO,
                new FirstNumbers(0, 3)));

        reaper.sweep(state);

        assertThat(proposed).containsExactly(new Command.Reap(new ZnodePath("/continued"), state.zxid()));
    }

    @Test
    void forgetsAContainerThatAWriteHasMadePersistent() {
        apply(new Command.RaiseFeatureLevel(FeatureLevel.KNOWN));
        createSpent("/spent");
        apply(new Command.SetAcl(new ZnodePath("/spent"), Acl.WORLD_READ, OptionalLong.empty()));

        reaper.sweep(state);

        assertThat(proposed).isEmpty();
        assertThat(reaper.size()).isZero();
    }

    @Test
    void aContainerMayBeEmptyForAWhile() {
        NodeReaper delayed = new NodeReaper(new LogClock(time), 100, 60_000, proposed::add);
        createSpent("/spent");
        delayed.restored(state);
        time.advance(59_999);
        delayed.sweep(state);
        assertThat(proposed).isEmpty();

        time.advance(1);
        delayed.sweep(state);

        assertThat(proposed).hasSize(1);
    }

    @Test
    void reusedContainerIsNotReaped() {
        createSpent("/again");
        create("/again/d", CreateMode.PERSISTENT);

        reaper.sweep(state);

        assertThat(proposed).isEmpty();
        assertThat(reaper.size()).isZero();
    }

    @Test
    void reapsZnodesWhoseTtlHasExpired() {
        create("/ttl", CreateMode.TTL);
        time.advance(TTL_MS);
        reaper.sweep(state);
        assertThat(proposed).as("the time is not over").isEmpty();

        time.advance(1);
        reaper.sweep(state);

        assertThat(proposed).hasSize(1);
        apply(proposed.get(0));
        assertThat(state.tree().find(new ZnodePath("/ttl"))).isNull();
        assertThat(reaper.size()).isZero();
    }

    @Test
    void proposesNothingForATenantThatHasLeft() {
        apply(new Command.RaiseFeatureLevel(FeatureLevel.ACCESS));
        ZnodePath root = new ZnodePath("/t");
        List<AccessEdit> edits = List.of(
                new AccessEdit.AddRole("t.owner"),
                new AccessEdit.SetMode(root, PathMode.REPORT),
                new AccessEdit.SetTenant(new Tenant("t", root, Tenant.Limits.NONE, false)));
        apply(new Command.ChangeAccess(edits, OptionalLong.empty()));
        createSpent("/t/spent");
        apply(new Command.MoveTenant(TenantStep.LEAVE, "t", 0));
        reaper.sweep(state);
        assertThat(proposed).isEmpty();

        apply(new Command.MoveTenant(TenantStep.STAY, "t", 0));
        time.advance(2_000);
        reaper.sweep(state);

        assertThat(proposed).hasSize(1);
    }

    @Test
    void settingTheDataRestartsTheTtl() {
        create("/ttl", CreateMode.TTL);
        time.advance(TTL_MS / 2);
        apply(new Command.SetData(new ZnodePath("/ttl"), null, Expected.ANY));
        time.advance(TTL_MS / 2 + 1);
        reaper.sweep(state);
        assertThat(proposed).isEmpty();

        time.advance(TTL_MS / 2);
        reaper.sweep(state);

        assertThat(proposed).hasSize(1);
    }

    @Test
    void childrenKeepTheirParentAlive() {
        create("/ttl", CreateMode.TTL);
        create("/ttl/c", CreateMode.PERSISTENT);
        time.advance(10 * TTL_MS);
        reaper.sweep(state);
        assertThat(proposed).isEmpty();

        delete("/ttl/c");
        reaper.sweep(state);

        assertThat(proposed).hasSize(1);
    }

    @Test
    void retriesALostProposalButNotInEverySweep() {
        createSpent("/spent");

        reaper.sweep(state);
        time.advance(500);
        reaper.sweep(state);
        assertThat(proposed).hasSize(1);

        time.advance(2_000);
        reaper.sweep(state);
        assertThat(proposed).hasSize(2);
    }

    @Test
    void proposesLessAndLessOftenWhileTheLogIsSlow() {
        createSpent("/spent");

        for (int i = 0; i < 120; i++) {
            reaper.sweep(state);
            time.advance(500);
        }

        assertThat(proposed).hasSizeBetween(3, 6);
    }

    @Test
    void aSweepIsBounded() {
        NodeReaper small = new NodeReaper(new LogClock(time), 4, 0, proposed::add);
        for (int i = 0; i < 10; i++) {
            createSpent("/s" + i);
        }
        small.restored(state);

        small.sweep(state);
        assertThat(proposed).hasSize(4);
        small.sweep(state);
        small.sweep(state);

        assertThat(proposed).hasSize(10).doesNotHaveDuplicates();
    }

    @Test
    void aStateThatWasInstalledIsFollowedToo() {
        createSpent("/spent");
        create("/ttl", CreateMode.TTL);
        create("/gone", CreateMode.TTL);
        NodeReaper other = new NodeReaper(new LogClock(time), 100, 0, proposed::add);
        other.restored(state);
        assertThat(other.size()).isEqualTo(3);
        MachineState before = state;
        delete("/gone");
        other.restored(state);
        assertThat(other.size()).isEqualTo(2);
        time.advance(TTL_MS + 1);

        other.sweep(before);

        assertThat(proposed)
                .extracting(command -> ((Command.Reap) command).path().value())
                .containsExactly("/spent", "/ttl");
    }

    @Test
    void deletedZnodeIsNoLongerTracked() {
        create("/ttl", CreateMode.TTL);
        assertThat(reaper.size()).isOne();

        delete("/ttl");

        assertThat(reaper.size()).isZero();
    }

    /**
     * The reaper tracks znodes at each step of a migration, because a search of the whole tree at the last step would
     * hold the state lock for seconds.
     */
    @Test
    void aMoveIsFollowedStepByStep() {
        apply(new Command.RaiseFeatureLevel(FeatureLevel.ACCESS));
        move(1, 1, put("/", NodeKind.PERSISTENT, 3), put("/lock", NodeKind.CONTAINER, 1), put("/ttl", NodeKind.TTL, 0));
        assertThat(reaper.size()).isEqualTo(2);

        move(1, 2, put("/lock/a", NodeKind.PERSISTENT, 0));
        assertThat(reaper.size()).isOne();

        move(1, 3, new MoveEdit.RemoveZnode(new ZnodePath("/lock/a")), new MoveEdit.RemoveZnode(new ZnodePath("/ttl")));
        assertThat(reaper.size()).isOne();

        move(2, 1);
        assertThat(reaper.size()).as("a new run begins with nothing").isZero();
    }

    @Test
    void nothingIsProposedUntilAMoveHasFinished() {
        apply(new Command.RaiseFeatureLevel(FeatureLevel.ACCESS));
        MoveEdit.PutZnode root = put("/", NodeKind.PERSISTENT, 3);
        MoveEdit.PutZnode quotas = put("/zookeeper/quota", NodeKind.PERSISTENT, 0);
        MoveEdit.PutZnode lock = put("/lock", NodeKind.CONTAINER, 1);
        move(1, 1, root, quotas, lock);
        reaper.sweep(state);
        assertThat(proposed).isEmpty();

        long digest = StateDigest.moved(root, 2) + StateDigest.moved(quotas, 0) + StateDigest.moved(lock, 0);
        apply(new Command.Move(new MoveProgress(1, 2, 1, true), List.of(), OptionalLong.of(digest)));
        reaper.sweep(state);
        assertThat(proposed).containsExactly(new Command.Reap(lock.path(), 1));
    }

    private static MoveEdit.PutZnode put(String path, NodeKind kind, long creations) {
        long czxid = path.equals("/") ? 0 : 1;
        long ttlMs = kind == NodeKind.TTL ? TTL_MS : 0;
        Stat stat = new Stat(czxid, czxid, 1, 0, 0, 0, 2 * creations, 0, SessionId.NONE, 0, 0, kind, ttlMs);
        return new MoveEdit.PutZnode(new ZnodePath(path), stat, Acl.OPEN, new byte[0]);
    }

    private void move(long run, long step, MoveEdit... edits) {
        apply(new Command.Move(new MoveProgress(run, step, 1, false), List.of(edits), OptionalLong.empty()));
        assertThat(state.move().step()).isEqualTo(step);
    }

    private void createSpent(String path) {
        create(path, CreateMode.CONTAINER);
        create(path + "/c", CreateMode.PERSISTENT);
        delete(path + "/c");
    }

    private void create(String path, CreateMode mode) {
        apply(new Command.Create(
                path,
                null,
                mode,
                SessionId.NONE,
                mode.hasTtl() ? TTL_MS : 0,
                Acl.OPEN,
                Command.IfExists.FAIL,
                Command.CreateParents.NO));
    }

    private void delete(String path) {
        apply(new Command.Delete(new ZnodePath(path), Expected.ANY));
    }

    private void apply(Command command) {
        Applied applied = CoordinationMachine.apply(state, time.wallMillis(), CommandEnvelope.ofEnsemble(command));
        state = applied.next();
        reaper.applied(applied);
    }
}
