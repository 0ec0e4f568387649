package io.grove.server.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.MoveProgress;
import io.grove.machine.MachineState;
import io.grove.server.config.ConfigLoader;
import io.grove.server.sim.SimClock;
import io.grove.server.sim.SimTime;
import io.grove.testing.SlowStep;
import io.grove.testing.States;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When a member makes a backup. */
class ScheduledBackupsTest {
    private static final long DAY_MS = Duration.ofDays(1).toMillis();

    @TempDir
    private Path folder;

    private final SimClock clock = new SimClock(new SimTime(), 0);
    private Optional<UUID> ensemble = Optional.of(new UUID(1, 2));
    private boolean isCurrent = true;
    private boolean leads;
    private MachineState state = States.rich();

    @Test
    void theFirstOfAllThatShareAFolderMakesItAndTheLeaderLast() throws Exception {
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
            assertThat(folder).isDirectoryContaining("glob:**-m1.grove").isDirectoryContaining("glob:**-m2.grove");

            Files.createDirectories(folder.resolve("grove-m1-" + ensemble.orElseThrow() + ".part/obstacle"));
            clock.setWall(2 * DAY_MS);
            member.check();
            assertThat(member.ageMs()).isGreaterThanOrEqualTo(2 * DAY_MS);
        }
    }

    @Test
    void anotherLifeOfTheEnsembleMakesItsOwn() throws Exception {
        for (int life = 1; life <= 3; life++) {
            ensemble = Optional.of(new UUID(0, life));
            clock.setWall(life * 1_000L);
            try (ScheduledBackups member = member("m1")) {
                member.check();
            }
            assertThat(count()).isEqualTo(life);
        }
    }

    @Test
    void aMoveFromZooKeeperIsFollowedByABackup() throws Exception {
        try (ScheduledBackups member = member("m1")) {
            state = MachineState.EMPTY;
            member.check();

            clock.setWall(1_000);
            state = moved(new MoveProgress(1, 1, States.rich().zxid(), false));
            member.check();
            assertThat(count()).as("none of half a tree").isEqualTo(1);

            clock.setWall(2_000);
            state = moved(new MoveProgress(1, 2, States.rich().zxid(), true));
            member.check();
            assertThat(folder).isDirectoryContaining("glob:**T221322Z-m1.grove");

            clock.setWall(3_000);
            member.check();
            assertThat(folder).isDirectoryNotContaining("glob:**T221323Z-m1.grove");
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
    void aMissingFolderHarmsNothing() throws Exception {
        try (ScheduledBackups member = member("m1")) {
            Files.delete(folder);
            member.check();
            Files.createDirectory(folder);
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
                "--data=" + folder.resolve("data"),
                "--disk.free.min=0",
                "--backup.folder=" + folder,
                "--backups.kept=2");
        return new ScheduledBackups(
                ConfigLoader.load(flags).config(),
                clock,
                new ScheduledBackups.Source(() -> state, () -> ensemble, isInContact, () -> leads));
    }

    private long count() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.count();
        }
    }
}
