package io.grove.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grove.access.AccessEdit;
import io.grove.access.PathMode;
import io.grove.codec.NewerVersionException;
import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.FeatureLevel;
import io.grove.command.MoveEdit;
import io.grove.command.MoveProgress;
import io.grove.command.WriteOrigin;
import io.grove.machine.CoordinationMachine;
import io.grove.machine.MachineState;
import io.grove.testing.Goldens;
import io.grove.testing.Samples;
import io.grove.testing.States;
import io.grove.tree.Acl;
import io.grove.tree.Caller;
import io.grove.tree.CreateMode;
import io.grove.tree.SessionId;
import io.grove.tree.SystemPaths;
import io.grove.tree.ZnodePath;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * Bytes of every released format of the snapshot, which must stay readable forever. A golden file is never changed,
 * only added.
 */
final class SnapshotGoldenTest {

    @Test
    void version1IsRead() throws IOException {
        Goldens.writeIfMissing("snapshot-v1", SnapshotSamples.bytes(States.rich()), States.text(States.rich()));

        MachineState state = SnapshotReader.read(new ByteArrayInputStream(Goldens.bytes("snapshot-v1")));

        Goldens.assertDescribes("snapshot-v1", States.text(state));
        // The digest is part of the format: members of two versions have to agree on it.
        assertThat(state.digest()).isEqualTo(-443352604605581359L);
    }

    @Test
    void aRaisedFeatureLevelIsRead() throws IOException {
        MachineState raised = States.after(States.rich(), new Command.RaiseFeatureLevel(3));
        Goldens.writeIfMissing("snapshot-v1-feature-level", SnapshotSamples.bytes(raised), States.text(raised));

        byte[] golden = Goldens.bytes("snapshot-v1-feature-level");
        MachineState state = SnapshotReader.read(new ByteArrayInputStream(golden), 3);

        Goldens.assertDescribes("snapshot-v1-feature-level", States.text(state));
        assertThat(state.featureLevel()).isEqualTo(3);
        assertThat(state.digest()).isEqualTo(6200550594049589950L);
        assertThatThrownBy(() -> SnapshotReader.read(new ByteArrayInputStream(golden), 2))
                .isInstanceOf(NewerVersionException.class)
                .hasMessageContaining("feature level 3, but this version supports levels only up to 2");
    }

    @Test
    void theFieldsOfLevelThreeAreRead() throws IOException {
        SessionId session = new SessionId(2);
        MachineState locked = States.after(
                MachineState.EMPTY,
                new Command.RaiseFeatureLevel(FeatureLevel.PLAIN_LOG),
                new Command.OpenSession(4_000, new byte[32], "api", false),
                new Command.Create("/lock-", null, CreateMode.EPHEMERAL_SEQUENTIAL, session));
        Command rejected = Command.Rejected.stateFull(States.create("/large", null), 1_000);
        WriteOrigin origin = new WriteOrigin(WriteOrigin.Route.WRITE_CALL, "m1", -2);
        CommandEnvelope write = new CommandEnvelope(session, 1, 1, 0, Caller.ANONYMOUS, rejected, origin);
        MachineState expected = CoordinationMachine.apply(locked, 9, write).next();
        UUID ensemble = new UUID(1, 2);
        ByteArrayOutputStream backup = new ByteArrayOutputStream();
        SnapshotWriter.write(expected, Optional.of(ensemble), backup);
        Goldens.writeIfMissing("snapshot-v1-level-3", backup.toByteArray(), States.text(expected));

        byte[] golden = Goldens.bytes("snapshot-v1-level-3");
        MachineState state = SnapshotReader.read(new ByteArrayInputStream(golden));

        Goldens.assertDescribes("snapshot-v1-level-3", States.text(state));
        States.assertSame(expected, state);
        assertThat(SnapshotOrigin.header(new ByteArrayInputStream(golden)).ensemble())
                .contains(ensemble);
    }

    @Test
    void anAccessPolicyIsRead() throws IOException {
        MachineState closed = States.after(
                States.rich(),
                new Command.RaiseFeatureLevel(FeatureLevel.ACCESS),
                new Command.SetAcl(SystemPaths.ZOOKEEPER, Acl.WORLD_READ, OptionalLong.empty()),
                new Command.ChangeAccess(Samples.edits(), OptionalLong.empty()),
                new Command.ChangeAccess(
                        List.of(new AccessEdit.SetMode(new ZnodePath("/b"), PathMode.CLOSED)), OptionalLong.empty()));
        Goldens.writeIfMissing("snapshot-v1-access", SnapshotSamples.bytes(closed), States.text(closed));

        MachineState state = SnapshotReader.read(new ByteArrayInputStream(Goldens.bytes("snapshot-v1-access")));

        Goldens.assertDescribes("snapshot-v1-access", States.text(state));
        assertThat(state.access().hasClosedPaths()).isTrue();
        assertThat(state.access().hasReportedPaths()).isTrue();
        assertThat(state.digest()).isEqualTo(closed.digest());
    }

    @Test
    void aTenantAndItsSessionAreRead() throws IOException {
        MachineState joined = States.after(
                MachineState.EMPTY,
                new Command.OpenSession(4_000, new byte[32], "api", false),
                new Command.RaiseFeatureLevel(FeatureLevel.ACCESS),
                new Command.SetAcl(SystemPaths.ZOOKEEPER, Acl.WORLD_READ, OptionalLong.empty()),
                new Command.ChangeAccess(Samples.tenantEdits(), OptionalLong.empty()),
                new Command.JoinTenant(new SessionId(1), "billing"));
        Goldens.writeIfMissing("snapshot-v1-tenants", SnapshotSamples.bytes(joined), States.text(joined));

        MachineState state = SnapshotReader.read(new ByteArrayInputStream(Goldens.bytes("snapshot-v1-tenants")));

        Goldens.assertDescribes("snapshot-v1-tenants", States.text(state));
        assertThat(state.sessions().countOf("billing")).isOne();
        assertThat(state.access().tenants().get("billing").bytesIn(state.tree()))
                .isEqualTo("billing".length());
        assertThat(state.digest()).isEqualTo(joined.digest());
    }

    @Test
    void aRunningMoveIsRead() throws IOException {
        MoveProgress progress = new MoveProgress(-7, 1, 1L << 32, false);
        MoveEdit session = new MoveEdit.PutSession(new SessionId(Long.MIN_VALUE + 1), 4_000, new byte[32]);
        MachineState moving = States.after(
                MachineState.EMPTY,
                new Command.RaiseFeatureLevel(FeatureLevel.ACCESS),
                new Command.Move(progress, List.of(session), OptionalLong.empty()));
        Goldens.writeIfMissing("snapshot-v1-move", SnapshotSamples.bytes(moving), States.text(moving));

        MachineState state = SnapshotReader.read(new ByteArrayInputStream(Goldens.bytes("snapshot-v1-move")));

        Goldens.assertDescribes("snapshot-v1-move", States.text(state));
        assertThat(state.move()).isEqualTo(progress);
        assertThat(state.digest()).isEqualTo(moving.digest());
    }
}
