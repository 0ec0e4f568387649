package io.grove.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.access.Access;
import io.grove.access.Decision;
import io.grove.command.Change;
import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.ErrorCode;
import io.grove.command.Expected;
import io.grove.command.Result;
import io.grove.snapshot.SnapshotReader;
import io.grove.snapshot.SnapshotSamples;
import io.grove.testing.Described;
import io.grove.testing.States;
import io.grove.tree.Acl;
import io.grove.tree.Caller;
import io.grove.tree.Permission;
import io.grove.tree.SystemPaths;
import io.grove.tree.ZnodePath;
import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The invariants of the policy, with random policies, trees, callers and commands. */
class RandomPolicyTest {
    private static final int SEEDS = 150;
    private static final int REQUESTS = 120;

    /** The number of requests that were allowed, and of those that were rejected. */
    private final Map<Boolean, Integer> counts = new TreeMap<>();

    private interface Check {
        void run(RandomPolicy policy, MachineState state, Caller caller, Command command) throws Exception;
    }

    private void forAll(Check check) throws Exception {
        for (int seed = 1; seed <= SEEDS; seed++) {
            RandomPolicy policy = new RandomPolicy(new Random(seed));
            RandomCommands commands = new RandomCommands(seed);
            MachineState state = policy.in(policy.tree());
            for (int i = 0; i < REQUESTS; i++) {
                Caller caller = policy.caller();
                Command command = commands.next(state).command();
                try {
                    check.run(policy, state, caller, command);
                } catch (AssertionError e) {
                    throw new AssertionError("seed " + seed + ": " + command + " by " + caller + " under " + policy, e);
                }
            }
        }
        assertThat(counts).as("both outcomes are frequent").hasSize(2);
        assertThat(counts.values()).allMatch(count -> count > 500);
    }

    private void count(boolean isAllowed) {
        counts.merge(isAllowed, 1, Integer::sum);
    }

    private static Applied apply(MachineState state, Caller caller, Command command) {
        return CoordinationMachine.apply(state, state.timeMs(), CommandEnvelope.ofEnsemble(caller, command));
    }

    private static boolean isNoAuth(Applied applied) {
        return applied.result() instanceof Result.Failure failure && failure.code() == ErrorCode.NO_AUTH;
    }

    /**
     * ROLES_ONLY_RESTRICT: a policy can only take rights away. Duties (administrative privileges) are not tested here,
     * because they are meant to add rights.
     */
    @Test
    void aPolicyEitherRejectsACommandOrChangesNothingAboutIt() throws Exception {
        forAll((policy, state, caller, command) -> {
            boolean isGuarded =
                    command instanceof Command.SetAcl set && set.path().equals(SystemPaths.ZOOKEEPER);
            Applied with = apply(state, caller, command);
            Applied without = apply(policy.removedFrom(state), caller, command);
            count(!isNoAuth(with) || isNoAuth(without));
            if (isNoAuth(with) || (isGuarded && with.result() instanceof Result.Failure)) {
                assertThat(with.changes()).isEmpty();
                return;
            }
            assertThat(Described.text(with.result())).isEqualTo(Described.text(without.result()));
            assertThat(policy.removedFrom(with.next()).digest())
                    .isEqualTo(without.next().digest());
        });
    }

    @Test
    void everyChangeHasItsGrant() throws Exception {
        forAll((policy, state, caller, command) -> {
            Applied applied = apply(state, caller, command);
            count(!isNoAuth(applied));
            for (Change change : command instanceof Command.OfClient ? applied.changes() : List.<Change>of()) {
                Permission needed = change instanceof Change.NodeCreated
                        ? Permission.CREATE
                        : change instanceof Change.NodeDeleted ? Permission.DELETE : Permission.WRITE;
                assertThat(policy.grants(caller, needed, change.path()))
                        .as("%s at %s", needed, change.path())
                        .isTrue();
            }
        });
    }

    /** CLOSED_IS_CLOSED: a command has the same outcome if the subtrees that are hidden from its caller are empty. */
    @Test
    void noOutcomeDependsOnHiddenZnodes() throws Exception {
        forAll((policy, state, caller, command) -> {
            if (!(command instanceof Command.OfClient)) {
                return;
            }
            Predicate<ZnodePath> isHidden =
                    path -> !policy.grants(caller, Permission.READ, path) && !policy.isNear(caller, path);
            List<Command> deletions = new ArrayList<>();
            state.tree().forEach((path, znode) -> {
                // The name of the highest hidden znode is visible in its parent.
                if (!path.isRoot() && isHidden.test(path.parent())) {
                    deletions.add(new Command.DeleteTree(path, Expected.ANY, 1_000));
                }
            });
            Command[] barriers =
                    deletions.stream().map(each -> new Command.Barrier()).toArray(Command[]::new);
            Applied full = apply(States.after(state, barriers), caller, command);
            Applied empty = apply(States.after(state, deletions.toArray(Command[]::new)), caller, command);
            count(!isNoAuth(full));
            assertThat(Described.text(full.result())).isEqualTo(Described.text(empty.result()));
            assertThat(full.explanation()).isEqualTo(empty.explanation());
        });
    }

    /** CAN_I_IS_TRUE: the "can I?" permission query gives the same result as the operation itself. */
    @ParameterizedTest
    @EnumSource
    void canIPredictsWhetherTheOperationIsAllowed(Permission permission) throws Exception {
        forAll((policy, state, caller, _) -> {
            ZnodePath path = policy.path();
            Command command = switch (permission) {
                case READ -> MachineRun.multi(new Command.ReadData(path));
                case WRITE -> MachineRun.set(path.value(), "x");
                case CREATE -> MachineRun.created(path.value());
                case DELETE -> MachineRun.deleted(path.value());
                case ADMIN -> new Command.SetAcl(path, Acl.OPEN, OptionalLong.empty());
            };
            Access access = state.accessOf(caller);
            Decision decision = Decision.of(access, permission, path, state.tree());
            count(decision.isAllowed());
            assertThat(access.isGranted(permission, path))
                    .as("%s", path)
                    .isEqualTo(policy.grants(caller, permission, path));
            assertThat(decision.isAllowed())
                    .as("%s: %s", path, decision)
                    .isEqualTo(!isNoAuth(apply(state, caller, command)));
        });
    }

    @Test
    void everyPolicySurvivesASnapshot() throws Exception {
        for (int seed = 1; seed <= SEEDS; seed++) {
            RandomPolicy policy = new RandomPolicy(new Random(seed));
            MachineState state = policy.in(policy.tree());

            MachineState read = SnapshotReader.read(new ByteArrayInputStream(SnapshotSamples.bytes(state)));

            assertThat(read.access()).isEqualTo(state.access());
            assertThat(read.digest())
                    .isEqualTo(state.digest())
                    .isNotEqualTo(policy.removedFrom(state).digest());
        }
    }
}
