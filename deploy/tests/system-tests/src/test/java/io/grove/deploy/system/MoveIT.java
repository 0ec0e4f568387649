package io.grove.deploy.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * During {@code grove move}, three ZooKeeper servers stop under load in such a way that the command's connection to
 * their leader cannot prove that no write was lost.
 */
@Tag("long")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class MoveIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void moveFailsOnPossiblyMissingWritesUntilGivenDataDirectory() throws Exception {
        try (MovingZooKeeper old = new MovingZooKeeper(directory)) {
            old.start(2);
            MovingZooKeeper.Run blind = old.move();
            blind.await("next: stop");
            int leader = old.awaitLeader();
            old.awaitWrites();
            old.server(leader).pause();
            for (int server : old.followersOf(leader)) {
                old.server(server).kill();
            }
            old.server(leader).kill();

            assertThat(blind.exitCode()).as(blind.output()).isOne();
            assertThat(blind.output()).contains("may not have arrived");
            assertThat(MovingZooKeeper.SERVERS)
                    .allMatch(server -> old.report(server).isEmpty());

            for (int server : MovingZooKeeper.SERVERS) {
                old.startServer(server);
            }
            old.awaitLeader();
            MovingZooKeeper.Run withDirectories = old.move(old.data(2).toString());
            withDirectories.await("next: stop all");
            withDirectories.process().pause();
            old.awaitWrites();
            for (int server : MovingZooKeeper.SERVERS) {
                old.server(server).kill();
            }
            withDirectories.process().resume();

            assertThat(withDirectories.exitCode()).as(withDirectories.output()).isZero();
            old.assertMoved();
        }
    }
}
