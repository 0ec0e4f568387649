package io.grove.deploy.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.client.ClientConfig;
import io.grove.migration.MoveCalls;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Fails each stop of {@code grove move --stop-command}, and kills the command at each stop, under load. */
@Tag("long")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class SwitchFaultsIT {
    private static final String STOP = "kill -9 \"$(cat \"$HERE/zookeeper$ZOOKEEPER_ID.pid\")\"";
    private static final String KILL_MOVE = "kill -9 \"$PPID\"";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void groveServesOnlyAfterASwitchWithoutAFault() throws Exception {
        try (MovingZooKeeper old = new MovingZooKeeper(directory)) {
            old.start(2);
            for (int stop = 1; stop <= MovingZooKeeper.SERVERS.size(); stop++) {
                MovingZooKeeper.Run failed = move(old, stop, "echo no route; exit 255");
                assertThat(failed.exitCode()).as(failed.output()).isOne();
                assertThat(failed.output())
                        .contains("no route", "exited with code 255", "start them again")
                        .doesNotContain("next: ");
                assertZooKeeperRecovers(old);

                MovingZooKeeper.Run deceived = move(old, stop, "exit 0");
                assertThat(deceived.exitCode()).as(deceived.output()).isOne();
                assertThat(deceived.output()).contains("was not seen to stop");
                assertZooKeeperRecovers(old);

                MovingZooKeeper.Run killed = move(old, stop, KILL_MOVE + "; " + STOP);
                assertThat(killed.exitCode()).as(killed.output()).isEqualTo(137);
                int stops = stop;
                Distribution.longDeadline().await("the last stop", () -> stopped(old) == stops);
                assertZooKeeperRecovers(old);
            }

            MovingZooKeeper.Run terminated = move(old, 2, "echo $$ >\"$HERE/shell\"; kill \"$PPID\"; sleep 600");
            assertThat(terminated.exitCode()).as(terminated.output()).isIn(1, 143);
            assertThat(terminated.output()).contains("interrupted", "start them again");
            long shell =
                    Long.parseLong(Files.readString(directory.resolve("shell")).strip());
            Distribution.longDeadline()
                    .await(
                            "the end of the stop command",
                            () -> ProcessHandle.of(shell).isEmpty());
            assertZooKeeperRecovers(old);

            MovingZooKeeper.Run whole = move(old, 0, "true");

            assertThat(whole.exitCode()).as(whole.output()).isZero();
            assertThat(whole.output()).doesNotContain("warning");
            old.assertMoved();
        }
    }

    @Test
    void aCommandThatStopsAllServersAtOnceLosesNothing() throws Exception {
        try (MovingZooKeeper old = new MovingZooKeeper(directory)) {
            old.start(2);
            String all = "$(cat \"$HERE\"/zookeeper*.pid)";

            MovingZooKeeper.Run run = move(old, 1, "kill -STOP " + all + "; kill -9 " + all);

            assertThat(run.exitCode()).as(run.output()).isOne();
            // The servers' monitors notice the stops one after another, so the reason depends on how many have.
            assertThat(run.output())
                    .contains("This command has not let Grove serve")
                    .containsAnyOf("may not have arrived", "do not stop the rest of ZooKeeper");
            Distribution.longDeadline().await("the stops", () -> stopped(old) == MovingZooKeeper.SERVERS.size());
            assertZooKeeperRecovers(old);
        }
    }

    /** Starts a switch whose stop command stops its server, but does something else in its run with this number. */
    private MovingZooKeeper.Run move(MovingZooKeeper old, int faultyRun, String fault) throws Exception {
        Files.writeString(directory.resolve("runs"), "");
        String command = "HERE='%s'; echo >>\"$HERE/runs\"; if [ $(wc -l <\"$HERE/runs\") = %d ]; then %s; else %s; fi"
                .formatted(directory, faultyRun, fault, STOP);
        return old.move("--stop-command", command, "--stop-timeout=" + (fault.equals("exit 0") ? "2s" : "1m"));
    }

    private static long stopped(MovingZooKeeper old) {
        return MovingZooKeeper.SERVERS.stream()
                .filter(server -> !old.server(server).isAlive())
                .count();
    }

    /** Follows the command's advice. Grove must not serve beside the restarted ZooKeeper. */
    private static void assertZooKeeperRecovers(MovingZooKeeper old) throws Exception {
        old.restartStoppedServers();
        old.awaitWrites();
        try (MoveCalls grove =
                new MoveCalls(ClientConfig.of(old.grove().layout().clientAddresses()))) {
            assertThat(grove.ask().isFinished()).isFalse();
        }
    }
}
