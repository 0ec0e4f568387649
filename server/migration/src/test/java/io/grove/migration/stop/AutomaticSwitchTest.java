package io.grove.migration.stop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.grove.migration.config.Voters;
import io.grove.migration.config.ZooCfg;
import io.grove.migration.remote.Instruction;
import io.grove.migration.remote.ServerMonitor.State;
import io.grove.migration.remote.Standing;
import io.grove.server.time.Ticker;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the switch against simulated servers and commands, with the real instructions. Server 1 is the leader. */
final class AutomaticSwitchTest {
    private static final long STEP_MS = 100;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** What a stop command does. */
    enum Behavior {
        STOPS(true, 0),
        STOPS_AND_FAILS(true, 255),
        STOPS_AND_HANGS(true, null),
        FAILS(false, 255),
        HANGS(false, null),
        DOES_NOTHING(false, 0);

        final boolean stops;
        final OptionalInt exitCode;

        Behavior(boolean stops, Integer exitCode) {
            this.stops = stops;
            this.exitCode = exitCode == null ? OptionalInt.empty() : OptionalInt.of(exitCode);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            2; ; [[2], [1]]
            3; ; [[2], [3], [1]]
            4; ; [[2], [3, 4], [1]]
            5; ; [[2, 3], [4, 5], [1]]
            3; server.9=zk9:1:2:observer; [[9, 2], [3], [1]]
            """)
    void stopsSpareServersFirstAndTheLeaderLast(int size, String more, String order) throws IOException {
        Site site = new Site(size, more == null ? "" : more, Set.of());

        site.run();

        assertThat(site.order()).isEqualTo(order);
        assertThat(site.standing.isProven()).isTrue();
        assertThat(site.outageMs()).isEqualTo(2 * STEP_MS);
    }

    @Test
    void withWeightsNoServerIsSpare() throws IOException {
        Site site = new Site(3, "weight.2=9", Set.of(1L, 2L, 3L));

        site.run();

        assertThat(site.order()).isEqualTo("[[2, 3], [1]]");
    }

    @Test
    void leavesAnObserverAloneThatIsNotRunning() throws IOException {
        Site site = new Site(3, "server.101=grove-1:1:2:observer;2181", Set.of());
        site.alive.remove(101L);

        site.run();

        assertThat(site.order()).isEqualTo("[[2], [3], [1]]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            2; FAILS;           [[2]];           exited with code 255, and the server was not seen to stop
            2; STOPS_AND_FAILS; [[2]];           exited with code 255
            2; STOPS_AND_HANGS; [[2]];           did not finish within --stop-timeout
            2; DOES_NOTHING;    [[2]];           exited with code 0, and the server was not seen to stop
            3; FAILS;           [[2], [3]];      exited with code 255, and the server was not seen to stop
            3; DOES_NOTHING;    [[2], [3]];      exited with code 0, and the server was not seen to stop
            3; HANGS; [[2], [3]]; did not finish within --stop-timeout, and the server was not seen to stop
            1; FAILS;           [[2], [3], [1]]; exited with code 255, and the server was not seen to stop
            """)
    void aFailedStopEndsTheSwitch(long server, Behavior behavior, String order, String problem) throws IOException {
        Site site = new Site(3, "", Set.of());
        site.behaviors.put(server, behavior);

        assertThatIOException()
                .isThrownBy(site::run)
                .withMessage("the stop command for server %d (zk%d) %s", server, server, problem);

        assertThat(site.order()).isEqualTo(order);
        String absent = server == 1 ? "[2, 3]" : "[2]";
        assertThat(site.automatic.recovery().orElseThrow())
                .contains(site.alive.size() == 3 ? "All servers responded" : absent + " do not respond now");
        if (behavior == Behavior.FAILS) {
            assertThat(site.nowMs - site.started.lastKey()).isLessThan(2_000);
        }
        site.automatic.close();
        assertThat(site.killed).contains(server);
    }

    @ParameterizedTest
    @CsvSource({"STOPS_AND_FAILS", "STOPS_AND_HANGS"})
    void duringTheOutageOnlyTheStopItselfCounts(Behavior behavior) throws IOException {
        Site site = new Site(3, "", Set.of());
        site.behaviors.put(3L, behavior);

        site.run();

        assertThat(site.outageMs()).isEqualTo(2 * STEP_MS);
    }

    @Test
    void aSupervisorThatRestartsServersIsFoundBeforeTheOutage() throws IOException {
        Site site = new Site(3, "", Set.of());
        site.runFor(AutomaticSwitch.RESTART_WATCH.minusSeconds(1), true);
        site.start(2);

        assertThatIOException().isThrownBy(site::run).withMessageContaining("server 2 (zk2) is running again");

        assertThat(site.order()).isEqualTo("[[2]]");
    }

    @Test
    void aRestartAfterTheSwitchIsReported() throws IOException, InterruptedException {
        Site site = new Site(3, "", Set.of());
        site.run();
        site.start(3);

        assertThat(site.automatic.finish()).map(Voters.Server::number).containsExactly(3L);
    }

    @Test
    void noServerStopsWhileGroveIsBehind() throws IOException {
        Site site = new Site(3, "", Set.of());

        site.runFor(TIMEOUT.multipliedBy(2), false);
        assertThat(site.order()).isEqualTo("[]");
        assertThat(site.automatic.recovery()).isEmpty();

        site.runFor(Duration.ofSeconds(1), true);
        site.runFor(TIMEOUT.multipliedBy(2), false);
        assertThat(site.order()).isEqualTo("[[2]]");

        site.run();
    }

    @Test
    void aServerThatMayStillVoteFailsTheSwitchUnlessItReturnsSoon() throws IOException {
        Site site = new Site(3, "", Set.of());
        site.standing.setState(3, State.SILENT);
        site.runFor(AutomaticSwitch.OBSTACLE_MAX.minusSeconds(1), true);
        site.start(3);
        site.run();

        Site other = new Site(3, "", Set.of());
        other.standing.setState(3, State.SILENT);
        assertThatIOException().isThrownBy(other::run).withMessageContaining("may still vote");
        assertThat(other.order()).isEqualTo("[]");
    }

    @Test
    void aLeaderThatStepsDownBeforeItsProofKeepsRunning() throws IOException {
        Site site = new Site(3, "", Set.of());
        site.stepsDown = true;

        assertThatIOException().isThrownBy(site::run).withMessageEndingWith("Start the other servers again");

        assertThat(site.order()).isEqualTo("[[2], [3]]");
        assertThat(site.outageMs()).isEqualTo(STEP_MS);
    }

    @Test
    void theAdviceNamesTheServersThatHaveReallyStopped() throws IOException {
        Site site = new Site(3, "", Set.of());
        site.behaviors.put(2L, Behavior.DOES_NOTHING);
        site.runFor(Duration.ofSeconds(1), true);
        site.stop(3);

        assertThat(site.automatic.recovery().orElseThrow())
                .startsWith("The stop command has run for the servers [2]. The servers [3] do not respond now");
    }

    @Test
    void noServerIsSpareWhileAnotherIsOutsideTheQuorum() throws IOException {
        Site site = new Site(3, "", Set.of());
        site.outsideQuorum.add(3L);

        assertThatIOException().isThrownBy(site::run).withMessageEndingWith("--stopped 3");

        assertThat(site.order()).isEqualTo("[]");
    }

    @Test
    void aServerOutsideTheQuorumIsNoObstacleIfItIsSpareOrJoinsSoon() throws IOException {
        Site site = new Site(3, "", Set.of());
        site.outsideQuorum.addAll(Set.of(2L, 3L));
        site.runFor(AutomaticSwitch.OBSTACLE_MAX.minusSeconds(1), true);
        site.outsideQuorum.remove(3L);

        site.run();

        assertThat(site.order()).isEqualTo("[[2], [3], [1]]");
    }

    @Test
    void theWaitForALeaderIsLimitedOnlyAfterAStop() throws IOException {
        Site site = new Site(3, "", Set.of());
        site.standing.unlinked();
        site.runFor(TIMEOUT, true);
        site.standing.linked(1, true);
        site.runFor(Duration.ofSeconds(1), true);
        site.standing.unlinked();

        assertThatIOException().isThrownBy(site::run).withMessageContaining("no leader to follow");

        assertThat(site.order()).isEqualTo("[[2]]");
    }

    @Test
    void theLossOfTheQuorumDuringTheTrialIsReportedAtOnce() throws IOException {
        Site site = new Site(3, "", Set.of());
        site.runFor(Duration.ofSeconds(1), true);
        site.standing.unlinked();
        site.stop(1);

        assertThatIOException().isThrownBy(site::run).withMessageEndingWith("Start the other servers again");

        assertThat(site.outageMs()).isZero();
    }

    @Test
    void cancellingKillsTheCommandsAndStartsNoMore() throws IOException {
        Site site = new Site(3, "", Set.of());
        site.runFor(Duration.ofSeconds(1), true);

        site.automatic.cancel();

        assertThat(site.killed).containsExactly(2L);
        assertThatIOException().isThrownBy(site::run).withMessage("the command was interrupted");
        assertThat(site.order()).isEqualTo("[[2]]");
    }

    @Test
    void onlyAnObserverThatMayStillRunIsReported() throws IOException, InterruptedException {
        Site site = new Site(3, "server.8=zk8:1:2:observer\nserver.9=zk9:1:2:observer", Set.of());
        site.alive.removeAll(Set.of(8L, 9L));
        site.silent.add(9L);
        site.run();
        site.automatic.cancel(); // Skips the wait for restarts.

        assertThat(site.automatic.finish()).isEmpty();

        assertThat(site.printed)
                .filteredOn(line -> line.startsWith("warning"))
                .singleElement()
                .asString()
                .contains("observer server 9");
    }

    private static final class Site implements AutomaticSwitch.Servers, AutomaticSwitch.Stopper, Ticker {
        final Voters voters;
        final Standing standing;
        final AutomaticSwitch automatic;
        final Set<Long> alive = new HashSet<>();
        final Set<Long> silent = new HashSet<>();
        final Set<Long> outsideQuorum = new HashSet<>();
        final Set<Long> killed = new HashSet<>();
        final List<String> printed = new ArrayList<>();
        final Map<Long, Behavior> behaviors = new HashMap<>();
        /** The servers whose commands started at each time. */
        final TreeMap<Long, List<Long>> started = new TreeMap<>();

        boolean stepsDown;
        long nowMs;
        long outageBeganMs = -1;

        Site(int size, String more, Set<Long> withDirectories) throws IOException {
            StringBuilder lines = new StringBuilder(more + "\n");
            for (int server = 1; server <= size; server++) {
                lines.append("server.%d=zk%d:1:2\n".formatted(server, server));
            }
            voters = Voters.of(ZooCfg.parse(Path.of("zoo.cfg"), lines.toString()));
            standing = new Standing(voters, withDirectories, Set.of());
            voters.withObservers().forEach(server -> start(server.number()));
            standing.linked(1, voters.isMajority());
            automatic = new AutomaticSwitch(this, this, TIMEOUT, this, printed::add);
        }

        void run() throws IOException {
            runFor(TIMEOUT.multipliedBy(2), true);
            assertThat(standing.isDown()).isTrue();
        }

        void runFor(Duration time, boolean isGroveReady) throws IOException {
            for (long endMs = nowMs + time.toMillis(); nowMs < endMs && !standing.isDown(); nowMs += STEP_MS) {
                automatic.advance(isGroveReady);
            }
        }

        String order() {
            return started.values().toString();
        }

        long outageMs() {
            return nowMs - outageBeganMs;
        }

        void start(long server) {
            alive.add(server);
            if (voters.servers().containsKey(server)) {
                standing.setState(server, State.RUNS);
            }
        }

        @Override
        public AutomaticSwitch.Run start(Voters.Server server, boolean isSpare) {
            long number = server.number();
            started.computeIfAbsent(nowMs, time -> new ArrayList<>()).add(number);
            Behavior behavior = behaviors.getOrDefault(number, Behavior.STOPS);
            if (behavior.stops) {
                stop(number);
            }
            if (behavior.stops && voters.isMajority() && number != 1) {
                assertThat(isSpare).isEqualTo(outageBeganMs < 0);
            }
            return new AutomaticSwitch.Run() {
                @Override
                public OptionalInt exitCode() {
                    return behavior.exitCode;
                }

                @Override
                public void close() {
                    killed.add(number);
                }
            };
        }

        void stop(long server) {
            alive.remove(server);
            if (voters.servers().containsKey(server)) {
                standing.setState(server, State.STOPPED);
            }
            if (outageBeganMs < 0 && !voters.mayCommitWithout(standing.stopped())) {
                outageBeganMs = nowMs;
            }
            long mark = standing.dueMark();
            if (mark != 0 && stepsDown) {
                standing.unlinked();
            } else if (mark != 0) {
                standing.marked(mark, 10);
            }
        }

        @Override
        public Instruction instruction() {
            return standing.instruction();
        }

        @Override
        public List<Voters.Server> voters() {
            return List.copyOf(voters.servers().values());
        }

        @Override
        public List<Voters.Server> observers() {
            return voters.observers();
        }

        @Override
        public Optional<Boolean> isInQuorum(Voters.Server server) {
            boolean isBetweenAttempts = nowMs % 1_000 == 500;
            return isBetweenAttempts ? Optional.empty() : Optional.of(!outsideQuorum.contains(server.number()));
        }

        @Override
        public boolean hasStopped(Voters.Server server) {
            return !runs(server) && !silent.contains(server.number());
        }

        @Override
        public boolean runs(Voters.Server server) {
            return alive.contains(server.number());
        }

        @Override
        public void close() {}

        @Override
        public long nanos() {
            return Duration.ofMillis(nowMs).toNanos();
        }

        @Override
        public long wallMillis() {
            return nowMs;
        }
    }
}
