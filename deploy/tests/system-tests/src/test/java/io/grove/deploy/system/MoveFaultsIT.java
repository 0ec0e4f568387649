package io.grove.deploy.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Kills {@code grove move}, a ZooKeeper server or a Grove member at each step of a migration from ZooKeeper. */
@Tag("long")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class MoveFaultsIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    enum Victim {
        COMMAND,
        LEADER_OF_ZOOKEEPER,
        FOLLOWER_OF_ZOOKEEPER,
        LEADER_OF_GROVE
    }

    private MovingZooKeeper old;
    private MovingZooKeeper.Run run;

    @ParameterizedTest
    @EnumSource(Victim.class)
    void theMoveEndsWithAllSessionsAndWrites(Victim victim) throws Exception {
        try (MovingZooKeeper started = new MovingZooKeeper(directory)) {
            old = started;
            old.start(50);
            run = old.move();
            for (String step : List.of("following ", "copying ", "next: stop")) {
                run.await(step);
                kill(victim);
            }
            stopFollowers();
            // ZooKeeper can no longer write. From here on, killing the command leaves ZooKeeper unchanged.
            if (victim == Victim.COMMAND) {
                run.process().kill();
                old.restartStoppedServers();
                run = old.move();
                stopFollowers();
            } else if (victim == Victim.FOLLOWER_OF_ZOOKEEPER) {
                old.restartStoppedServers();
                old.awaitWrites();
                stopFollowers();
            }
            finish(victim);
            old.assertMoved();
        }
    }

    /** Kills the victim, and restarts it. */
    private void kill(Victim victim) throws Exception {
        switch (victim) {
            case COMMAND -> {
                run.process().kill();
                run = old.move();
            }
            case LEADER_OF_ZOOKEEPER, FOLLOWER_OF_ZOOKEEPER -> {
                int leader = old.awaitLeader();
                int server = victim == Victim.LEADER_OF_ZOOKEEPER
                        ? leader
                        : old.followersOf(leader).get(0);
                old.server(server).kill();
                old.awaitWrites();
                old.restartStoppedServers();
            }
            case LEADER_OF_GROVE -> {
                String leader = old.grove().awaitLeader(Distribution.longDeadline());
                old.grove().kill(leader);
                old.grove().start(leader);
                Distribution.awaitComplete(old.grove(), Distribution.longDeadline());
            }
        }
    }

    /** Follows the command's instructions until the command has proof that ZooKeeper can no longer write. */
    private void stopFollowers() throws Exception {
        int leader = old.awaitLeader();
        awaitInstruction("but not yet the leader " + leader + "$");
        for (int server : old.followersOf(leader)) {
            old.server(server).kill();
        }
        if (awaitInstruction("the rest of ZooKeeper").startsWith("do not stop")) {
            old.restartStoppedServers();
            stopFollowers();
        }
    }

    private String awaitInstruction(String pattern) throws Exception {
        return Distribution.longDeadline().awaitValue(pattern, () -> {
            assertThat(run.process().isAlive()).as(run.output()).isTrue();
            String last = run.output().replaceFirst("(?s).*\\nnext: ([^\\n]*)\\n.*|.*", "$1");
            return Optional.of(last).filter(Pattern.compile(pattern).asPredicate());
        });
    }

    /**
     * The last step, with a kill right after ZooKeeper stops. Given the data directories, the command can be rerun
     * without ZooKeeper.
     */
    private void finish(Victim victim) throws Exception {
        String member = old.grove().awaitLeader(Distribution.longDeadline());
        for (int server : MovingZooKeeper.SERVERS) {
            old.server(server).kill();
        }
        if (victim == Victim.COMMAND) {
            run.process().kill();
            run = old.move(old.data(2).toString(), old.data(200).toString(), "--stopped=1,2,200");
        } else if (victim == Victim.LEADER_OF_GROVE) {
            old.grove().kill(member);
            old.grove().start(member);
        }
        assertThat(run.exitCode()).as(run.output()).isZero();
    }
}
