package io.grove.server.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.access.AccessEdit;
import io.grove.access.PathMode;
import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.Expected;
import io.grove.command.FeatureLevel;
import io.grove.command.MoveProgress;
import io.grove.machine.CoordinationMachine;
import io.grove.machine.MachineState;
import io.grove.server.config.ConfigLoader;
import io.grove.server.sim.SimClock;
import io.grove.server.sim.SimTime;
import io.grove.testing.Samples;
import io.grove.testing.SlowStep;
import io.grove.testing.States;
import io.grove.tree.Acl;
import io.grove.tree.SystemPaths;
import io.grove.tree.ZnodePath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** When a member makes a backup. */
class ScheduledBackupsTest {
    private static final long DAY_MS = Duration.ofDays(1).toMillis();

    @TempDir
    private Path directory;

    private final SimTime time = new SimTime();
    private final SimClock clock = new SimClock(time, 0);
    private Optional<UUID> ensemble = Optional.of(new UUID(1, 2));
    private boolean isCurrent = true;
    private boolean leads;
    private MachineState state = States.rich();

    @Test
    void firstMemberSharingADirectoryMakesTheBackupAndLeaderGoesLast() throws Exception {
        try (ScheduledBackups one = member("m1");
                ScheduledBackups other = member("m2")) {
            one.check();
            other.check();
            assertThat(count()).isEqualTo(1);

            clock.setWall(DAY_MS);
            leads = true;
            one.check();
            assertThat(count()).isEqualTo(1);
            leads = false;
            isCurrent = false;
            one.check();
            assertThat(count()).isEqualTo(1);
            isCurrent = true;
            other.check();
            one.check();
            assertThat(count()).isEqualTo(2);

            clock.setWall(3 * DAY_MS);
            leads = true;
            one.check();
            assertThat(count()).as("two are kept").isEqualTo(2);
        }
    }

    @Test
    void replacingDeletesOnlyTheBackupsOfEarlierStates() throws Exception {
        try (ScheduledBackups one = member("m1");
                ScheduledBackups other = member("m2")) {
            one.check();
            state = CoordinationMachine.apply(state, 1, CommandEnvelope.ofEnsemble(new Command.Barrier()))
                    .next();

            one.replaceAll().get();
            other.replaceAll().get();

            assertThat(count()).isEqualTo(2);
            assertThat(directory).isDirectoryContaining("glob:**-m1.grove").isDirectoryContaining("glob:**-m2.grove");
        }
    }

    @Test
    void backupsFromTheFutureNeitherStopOthersNorHideTheirAge() throws Exception {
        try (ScheduledBackups fast = member("m2")) {
            for (int day = 365; day < 367; day++) {
                clock.setWall(day * DAY_MS);
                fast.check();
            }
        }
        try (ScheduledBackups member = member("m1")) {
            clock.setWall(0);
            member.check();
            member.check();
            assertThat(directory).isDirectoryContaining("glob:**-m1.grove").isDirectoryContaining("glob:**-m2.grove");

            Files.createDirectories(
                    directory.resolve("grove-m1-" + ensemble.orElseThrow() + ".0123abcd.part/obstacle"));
            clock.setWall(2 * DAY_MS);
            member.check();
            assertThat(member.ageMs()).isGreaterThanOrEqualTo(2 * DAY_MS);
        }
    }

    @Test
    void eachEnsembleIncarnationMakesItsOwnBackup() throws Exception {
        for (int incarnation = 1; incarnation <= 3; incarnation++) {
            ensemble = Optional.of(new UUID(0, incarnation));
            clock.setWall(incarnation * 1_000L);
            try (ScheduledBackups member = member("m1")) {
                member.check();
            }
            assertThat(count()).isEqualTo(incarnation);
        }
    }

    @Test
    void anEnsembleHasNoBackupBeforeItsFirstWrite() throws Exception {
        try (ScheduledBackups member = member("m1")) {
            for (MachineState empty : List.of(MachineState.EMPTY, bootstrapped())) {
                state = empty;
                member.check();

                assertThat(count()).isZero();
                assertThat(member.problem()).contains("no data or policy");
                assertThat(member.age()).isEqualTo(new BackupAge(Double.NaN, 86_400));
            }
        }
    }

    @Test
    void theFirstWriteIsBackedUpWithinASecond() throws Exception {
        state = bootstrapped();
        // Without an ensemble id, the timer starts no backup check, so the backup thread is idle when the write
        // arrives.
        ensemble = Optional.empty();
        try (ScheduledBackups member = member("m1")) {
            member.start(clock);
            member.check();
            time.advance(10_000);

            ensemble = Optional.of(new UUID(1, 2));
            state = States.after(state, States.create("/first", new byte[0]));
            time.advance(1_000);
        }
        assertThat(directory).isDirectoryContaining("glob:**T22133?Z-m1.grove");
    }

    @ParameterizedTest
    @MethodSource("firstWrites")
    void anEmptyBackupOfAnEarlierVersionDoesNotCount(Command firstWrite) throws Exception {
        Instant now = Instant.ofEpochMilli(clock.wallMillis());
        BackupDirectory earlier = new BackupDirectory(directory, "grove", "m2", 0);
        earlier.write(MachineState.EMPTY, ensemble, now.minusSeconds(2));
        earlier.write(bootstrapped(), ensemble, now.minusSeconds(1));
        state = States.after(bootstrapped(), firstWrite);

        try (ScheduledBackups member = member("m1")) {
            member.check();

            assertThat(directory).isDirectoryContaining("glob:**-m1.grove");
            assertThat(count()).as("empty backups are deleted like others").isEqualTo(2);
            assertThat(member.problem()).isEmpty();
        }
        clock.setWall(5_000);
        try (ScheduledBackups restarted = member("m1")) {
            restarted.check();

            assertThat(restarted.age().seconds()).as("a small backup counts").isEqualTo(5);
        }
    }

    static Stream<Command> firstWrites() {
        return Stream.of(
                States.create("/first", new byte[0]),
                new Command.Multi(List.of(
                        States.create("/gone", new byte[0]), new Command.Delete(new ZnodePath("/gone"), Expected.ANY))),
                new Command.SetData(ZnodePath.ROOT, new byte[] {1}, Expected.ANY),
                new Command.SetAcl(SystemPaths.QUOTA, Acl.WORLD_READ, OptionalLong.empty()),
                new Command.SetQuota(new ZnodePath("/later"), Samples.quotas().get(1)),
                new Command.ChangeAccess(List.of(new AccessEdit.AddUser("admin")), OptionalLong.empty()),
                new Command.ChangeAccess(List.of(new AccessEdit.AddRole("admins")), OptionalLong.empty()));
    }

    /** The state after the commands that an ensemble applies automatically. */
    private static MachineState bootstrapped() {
        AccessEdit close = new AccessEdit.SetMode(ZnodePath.ROOT, PathMode.CLOSED);
        return States.after(
                MachineState.EMPTY,
                new Command.RaiseFeatureLevel(FeatureLevel.ACCESS),
                new Command.ChangeAccess(List.of(close), OptionalLong.of(0)),
                new Command.PublishConfig(new byte[] {1}),
                new Command.OpenSession(30_000, new byte[0], "", true));
    }

    @Test
    void aMoveFromZooKeeperIsFollowedByABackup() throws Exception {
        try (ScheduledBackups member = member("m1")) {
            state = States.after(MachineState.EMPTY, States.create("/before", new byte[0]));
            member.check();

            clock.setWall(1_000);
            state = moved(new MoveProgress(1, 1, States.rich().zxid(), false));
            member.check();
            assertThat(count()).as("none of half a tree").isEqualTo(1);

            clock.setWall(2_000);
            state = moved(new MoveProgress(1, 2, States.rich().zxid(), true));
            member.check();
            assertThat(directory).isDirectoryContaining("glob:**T221322Z-m1.grove");

            clock.setWall(3_000);
            member.check();
            assertThat(directory).isDirectoryNotContaining("glob:**T221323Z-m1.grove");
        }
    }

    private static MachineState moved(MoveProgress move) {
        MachineState rich = States.rich();
        return new MachineState(
                rich.tree(),
                rich.sessions(),
                rich.quotas(),
                rich.access(),
                rich.zxid(),
                rich.timeMs(),
                rich.contentDigest(),
                2,
                move,
                rich.footprint());
    }

    @Test
    void aMissingDirectoryHarmsNothing() throws Exception {
        try (ScheduledBackups member = member("m1")) {
            Files.delete(directory);
            member.check();
            assertThat(member.age().seconds()).isInfinite();
            Files.createDirectory(directory);
            member.check();
            assertThat(count()).isEqualTo(1);
        }
    }

    @Test
    void closeWaitsForTheWriterThread() throws Exception {
        SlowStep step = new SlowStep();
        ScheduledBackups member = member("m1", () -> {
            step.run();
            return false;
        });
        member.start(clock);

        step.assertAwaitedBy(member::close);
    }

    private ScheduledBackups member(String id) throws Exception {
        return member(id, () -> isCurrent);
    }

    private ScheduledBackups member(String id, BooleanSupplier isInContact) throws Exception {
        List<String> flags = List.of(
                "--member=" + id,
                "--members=m1=127.0.0.1:1:2:3,m2=127.0.0.1:4:5:6,m3=127.0.0.1:7:8:9",
                "--data=" + directory.resolve("data"),
                "--disk.free.min=0",
                "--backup.folder=" + directory,
                "--backups.kept=2");
        return new ScheduledBackups(
                ConfigLoader.load(flags).config(),
                clock,
                new ScheduledBackups.Source(() -> state, () -> ensemble, isInContact, () -> leads));
    }

    private long count() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.count();
        }
    }
}
