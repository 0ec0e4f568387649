package io.grove.migration.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.migration.config.Voters;
import io.grove.migration.config.ZooCfg;
import io.grove.migration.remote.ServerMonitor.State;
import io.grove.migration.remote.Standing;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Simulates random ensembles and an operator who follows the instructions of {@code grove move}. The command must claim
 * to have all writes only if no quorum can write, and its instructions must lead to that point.
 */
final class AdviceModelTest {
    /** What a server really does, and what the command can see of it. */
    private enum Fate {
        RUNS,
        RUNS_BEHIND_A_CLOSED_PORT,
        RUNS_BEHIND_A_SILENT_PORT,
        IS_CUT_OFF_LATER,
        WAS_STOPPED_BEFORE,
        IS_STOPPED_LATER
    }

    @Test
    void proofsAreSoundAndInstructionsLeadToAProof() throws IOException {
        Set<String> endings = new TreeSet<>();
        for (int seed = 0; seed < 3_000; seed++) {
            endings.add(new Ensemble(seed).obey());
        }
        assertThat(endings).containsExactly("directories", "leader", "no outage", "restart");
    }

    private static final class Ensemble {
        private static final long LEADER = 1;

        private final Random random;
        private final Voters voters;
        private final Standing standing;
        private final Map<Long, Fate> fates = new HashMap<>();
        private final Set<Long> alive = new HashSet<>();
        private final Set<Long> directories = new HashSet<>();
        private final String description;

        Ensemble(int seed) throws IOException {
            random = new Random(seed);
            StringBuilder lines = new StringBuilder(random.nextInt(5) == 0 ? "weight.1=9\n" : "");
            Set<Long> declared = new HashSet<>();
            boolean hasDirectories = random.nextBoolean();
            int size = 2 + random.nextInt(6);
            for (long server = 1; server <= size; server++) {
                lines.append("server.%d=zk%d:1:2\n".formatted(server, server));
                Fate fate = server == LEADER || random.nextBoolean()
                        ? Fate.RUNS
                        : List.of(Fate.values()).get(random.nextInt(Fate.values().length));
                fates.put(server, fate);
                if (fate != Fate.WAS_STOPPED_BEFORE) {
                    alive.add(server);
                }
                if (hasDirectories && random.nextInt(4) > 0) {
                    directories.add(server);
                }
                // The operator may also pass --stopped for a server that the command then sees running.
                if (!fate.name().startsWith("RUNS_BEHIND") && random.nextInt(3) == 0) {
                    declared.add(server);
                }
            }
            voters = Voters.of(ZooCfg.parse(Path.of("zoo.cfg"), lines.toString()));
            standing = new Standing(voters, directories, declared);
            description = "seed %d: %s, directories %s, --stopped %s".formatted(seed, fates, directories, declared);
        }

        /** Follows the instructions, and returns the outcome of the move. */
        String obey() {
            fates.forEach((server, fate) -> standing.setState(
                    server,
                    switch (fate) {
                        case RUNS, IS_CUT_OFF_LATER, IS_STOPPED_LATER -> State.RUNS;
                        case RUNS_BEHIND_A_CLOSED_PORT, WAS_STOPPED_BEFORE -> State.STOPPED;
                        case RUNS_BEHIND_A_SILENT_PORT -> State.SILENT;
                    }));
            standing.linked(LEADER, random.nextInt(5) > 0);
            having(Fate.IS_CUT_OFF_LATER).forEach(server -> standing.setState(server, State.SILENT));
            having(Fate.IS_STOPPED_LATER).forEach(this::stop);
            if (standing.instruction().text().startsWith("do not stop ZooKeeper")) {
                assertSound();
                return "no outage";
            }
            assertThat(standing.instruction().text()).as(description).matches("stop (all|the) servers .*");
            having(Fate.RUNS).stream().filter(server -> server != LEADER).forEach(this::stop);
            long mark = standing.dueMark();
            if (mark != 0 && random.nextBoolean()) {
                standing.marked(mark, 10);
            }
            standing.unlinked();
            assertSound();
            if (standing.instruction().text().endsWith("Start the other servers again")) {
                assertThat(mark).as("the leader was asked; " + description).isNotZero();
                return "restart";
            }
            assertThat(standing.instruction().text()).as(description).startsWith("stop the rest");
            stop(LEADER);
            assertSound();
            assertThat(standing.isDown()).as(description).isTrue();
            assertThat(standing.isProven() || !hasQuorumOutside(directories))
                    .as(description)
                    .isTrue();
            return standing.isProven() ? "leader" : "directories";
        }

        private List<Long> having(Fate fate) {
            List<Long> servers = new ArrayList<>(fates.keySet());
            servers.removeIf(server -> fates.get(server) != fate);
            return servers;
        }

        private void stop(long server) {
            alive.remove(server);
            standing.setState(server, State.HUNG_UP);
            standing.setState(server, State.STOPPED);
        }

        private boolean isQuorum(long count) {
            return voters.isMajority() ? 2 * count > fates.size() : count > 0;
        }

        private boolean hasQuorumOutside(Set<Long> servers) {
            return isQuorum(fates.size() - servers.size());
        }

        private void assertSound() {
            assertThat(standing.stopped()).as(description).noneMatch(alive::contains);
            assertThat((standing.isProven() || standing.isDown()) && isQuorum(alive.size()))
                    .as(description)
                    .isFalse();
        }
    }
}
