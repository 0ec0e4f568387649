package io.grove.server.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.machine.MachineState;
import io.grove.server.config.ConfigLoader;
import io.grove.server.sim.SimClock;
import io.grove.server.sim.SimTime;
import io.grove.testing.States;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a member reports about backups made by an external tool. */
class OutsideBackupsTest {
    private static final double NONE = Double.POSITIVE_INFINITY;

    @TempDir
    private Path directory;

    private final SimClock clock = new SimClock(new SimTime(), 0);
    private MachineState state = MachineState.EMPTY;

    @Test
    void thePlanComesAndGoesWithoutARestart() throws Exception {
        try (ScheduledBackups member = member()) {
            assertThat(age(member)).isEqualTo(BackupAge.NOT_PLANNED);
            plan("604800\n");
            assertThat(age(member)).isEqualTo(new BackupAge(NONE, 604_800));
            Files.delete(directory.resolve("plan"));
            assertThat(age(member)).isEqualTo(BackupAge.NOT_PLANNED);
        }
    }

    @Test
    void startingMemberKnowsBackupAgeUnlessMarkIsInTheFuture() throws Exception {
        plan("60");
        mark();
        long marked = state.timeMs() - clock.wallMillis();
        clock.setWall(marked + 90_000);
        try (ScheduledBackups member = member()) {
            assertThat(age(member)).isEqualTo(new BackupAge(90, 60));
            clock.setWall(marked - 1_000);
            assertThat(age(member)).isEqualTo(new BackupAge(0, 60));
            clock.setWall(marked - 4_000);
            assertThat(age(member)).isEqualTo(new BackupAge(NONE, 60));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "-1", "daily", "99999999999999999999"})
    void anUnusablePlanDoesNotSilenceTheAlert(String text) throws Exception {
        plan(text);
        try (ScheduledBackups member = member()) {
            assertThat(age(member)).isEqualTo(new BackupAge(NONE, 86_400));
        }
    }

    @Test
    void ofTwoSchedulesTheMoreOverdueOneCounts() throws Exception {
        try (ScheduledBackups member = member("--backup.folder=" + directory)) {
            plan("60");
            assertThat(age(member)).as("before the first write").isEqualTo(new BackupAge(NONE, 60));
            state = States.rich();
            assertThat(age(member)).isEqualTo(new BackupAge(NONE, 60));
            Files.delete(directory.resolve("plan"));
            assertThat(age(member)).isEqualTo(new BackupAge(0, 86_400));
        }
    }

    private void plan(String text) throws Exception {
        Files.writeString(directory.resolve("plan"), text);
    }

    private void mark() {
        state = States.after(state, States.create(OutsideBackups.MARK.value(), new byte[0]));
    }

    private static BackupAge age(ScheduledBackups member) {
        member.check();
        return member.age();
    }

    private ScheduledBackups member(String... moreFlags) throws Exception {
        List<String> flags = new ArrayList<>(List.of(
                "--member=m1",
                "--members=m1=127.0.0.1:1:2:3",
                "--data=" + directory.resolve("data"),
                "--disk.free.min=0",
                "--backup.plan.file=" + directory.resolve("plan")));
        flags.addAll(List.of(moreFlags));
        return new ScheduledBackups(
                ConfigLoader.load(flags).config(),
                clock,
                new ScheduledBackups.Source(() -> state, Optional::empty, () -> true, () -> false));
    }
}
