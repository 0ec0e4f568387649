package io.grove.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Change;
import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.Expected;
import io.grove.testing.Memory;
import io.grove.testing.States;
import io.grove.tree.Acl;
import io.grove.tree.AclEntry;
import io.grove.tree.Caller;
import io.grove.tree.CreateMode;
import io.grove.tree.Identity;
import io.grove.tree.Permission;
import io.grove.tree.SessionId;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The changes of one command take memory for each znode, not for what the znodes have in common. */
class CommandMemoryTest {
    private static final String LONG = "/" + "x".repeat(3_000);
    private static final int CHANGE_BYTES_MAX = 200;

    @Test
    void thePathsOfADeletedTreeShareTheirAncestors() {
        List<String> paths = new ArrayList<>(List.of("/top", "/top" + LONG));
        for (int i = 100; i < 300; i++) {
            paths.addAll(List.of("/top" + LONG + "/" + i, "/top" + LONG + "/" + i + "/leaf"));
        }
        MachineState state = States.after(
                MachineState.EMPTY,
                paths.stream().map(path -> States.create(path, null)).toArray(Command[]::new));

        List<Change> changes =
                changes(state, Caller.ANONYMOUS, new Command.DeleteTree(new ZnodePath("/top"), Expected.ANY, 1_000));

        assertThat(changes).map(change -> change.path().value()).isEqualTo(paths.reversed());
        assertThat(Memory.reachableBytes(changes)).isLessThan((long) paths.size() * CHANGE_BYTES_MAX);
    }

    @Test
    void thePathsOfCreatedParentsShareTheirAncestors() {
        List<Change> changes = changes(MachineState.EMPTY, Caller.ANONYMOUS, create(LONG + "/a".repeat(200), Acl.OPEN));

        assertThat(changes)
                .map(change -> change.path().value())
                .isEqualTo(IntStream.rangeClosed(0, 200)
                        .mapToObj(depth -> LONG + "/a".repeat(depth))
                        .toList());
        assertThat(Memory.reachableBytes(changes)).isLessThan(200 * CHANGE_BYTES_MAX);
    }

    @Test
    void theAclsOfACommitShareTheIdentitiesThatReplaceAuth() {
        Caller caller = new Caller(IntStream.range(0, 300)
                .mapToObj(i -> new Identity(Identity.DIGEST, "user" + i + ":hash"))
                .toList());
        List<Command.Operation> creates = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            AclEntry auth = new AclEntry(new Identity(Identity.AUTH, ""), Permission.ALL);
            AclEntry distinct = new AclEntry(new Identity(Identity.IP, "10.0.0." + i), Permission.ALL);
            creates.add(create("/" + i, new Acl(List.of(auth, distinct))));
        }

        List<Change> changes = changes(MachineState.EMPTY, caller, new Command.Multi(creates));

        assertThat(changes)
                .hasSize(200)
                .allMatch(change -> change.acl().entries().size() == 301);
        assertThat(Memory.reachableBytes(changes)).isLessThan(200 * 1_000);
    }

    private static Command.Create create(String path, Acl acl) {
        return new Command.Create(
                path,
                null,
                CreateMode.PERSISTENT,
                SessionId.NONE,
                0,
                acl,
                Command.IfExists.FAIL,
                Command.CreateParents.PERSISTENT);
    }

    private static List<Change> changes(MachineState state, Caller caller, Command command) {
        return CoordinationMachine.apply(state, 1, CommandEnvelope.ofEnsemble(caller, command))
                .changes();
    }
}
