package io.grove.server.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.FeatureLevel;
import io.grove.replication.Affiliation;
import io.grove.replication.Identity;
import io.grove.replication.Member;
import io.grove.replication.MemberId;
import io.grove.replication.Membership;
import io.grove.server.members.FirstStart.Response;
import io.grove.server.members.FirstStart.Self;
import io.grove.server.members.FirstStart.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Three members start, query each other one request at a time, are killed, and lose their directories, in random order.
 * Once two members have bootstrapped, they may elect a leader and write. No write may be lost while a directory holds
 * it.
 */
class FirstStartSimulationTest {
    private static final int RUNS = 5_000;
    private static final int STEPS = 120;
    private static final UUID GROUP = new UUID(0, 1);

    private final List<SimulatedMember> members = new ArrayList<>();
    private Random random = new Random(0);
    private long lastDirectory;
    private int written;
    private int losses;

    @Test
    void noWriteIsLostWhileADirectoryHasIt() {
        int begun = 0;
        int afterLosses = 0;
        for (int seed = 0; seed < RUNS; seed++) {
            run(seed, 0.02);
            begun += written > 0 ? 1 : 0;
            afterLosses += written > 0 && losses > 0 ? 1 : 0;
        }
        assertThat(begun).as("runs in which an ensemble has begun").isGreaterThan(RUNS / 2);
        assertThat(afterLosses).as("of these, runs in which folders were lost").isGreaterThan(RUNS / 10);
    }

    /** After any number of kills, all members belong to the same ensemble. */
    @Test
    void allMembersBootstrapWhenNoDirectoryIsLost() {
        for (int seed = 0; seed < RUNS; seed++) {
            run(seed, 0);
            members.forEach(member -> member.isUp = true);
            for (int i = 0; i < 40; i++) {
                members.forEach(SimulatedMember::ask);
            }
            assertThat(members).as("seed %s", seed).allMatch(member -> member.hasBegun);
        }
    }

    private void run(int seed, double lossShare) {
        random = new Random(seed);
        written = 0;
        losses = 0;
        members.clear();
        IntStream.rangeClosed(1, 3).forEach(i -> members.add(new SimulatedMember("m" + i)));
        for (int i = 0; i < STEPS; i++) {
            SimulatedMember member = members.get(random.nextInt(3));
            double dice = random.nextDouble();
            if (dice < lossShare) {
                losses++;
                member.loseDirectory();
            } else if (dice < 0.05) {
                member.kill();
            } else if (dice < 0.15) {
                write(seed);
            } else if (member.isUp) {
                member.ask();
            } else {
                member.isUp = random.nextInt(4) == 0;
            }
        }
    }

    /** Two random members elect whichever has the longer log, and commit a write. */
    private void write(int seed) {
        List<SimulatedMember> voters = new ArrayList<>(members.stream()
                .filter(member -> member.isUp && member.hasBegun)
                .toList());
        if (voters.size() < 2) {
            return;
        }
        Collections.shuffle(voters, random);
        List<SimulatedMember> majority = voters.subList(0, 2);
        assertThat(longestLog(majority)).as("log of the leader, seed %s", seed).isEqualTo(longestLog(members));
        int last = longestLog(members) + 1;
        majority.forEach(voter -> voter.log = last);
        written++;
    }

    private static int longestLog(List<SimulatedMember> some) {
        return some.stream().mapToInt(member -> member.log).max().orElseThrow();
    }

    private final class SimulatedMember {
        private final Member self;
        private final List<Response> responses = new ArrayList<>();
        private boolean isUp;
        private @Nullable Step before;

        // The data directory ids that this member knows, by member. Stored on disk, so they survive a kill.
        private Map<MemberId, Long> directories;
        private boolean hasBegun;
        private int log;

        SimulatedMember(String id) {
            self = new Member(new MemberId(id), id + ":1", id + ":2", id + ":3");
            directories = Map.of(self.id(), ++lastDirectory);
        }

        void loseDirectory() {
            kill();
            hasBegun = false;
            log = 0;
            directories = Map.of(self.id(), ++lastDirectory);
        }

        void kill() {
            isUp = false;
            responses.clear();
            before = null;
        }

        /** Queries the next member, and decides once both other members have been queried. */
        void ask() {
            if (hasBegun) {
                return;
            }
            List<SimulatedMember> others =
                    members.stream().filter(member -> member != this).toList();
            SimulatedMember asked = others.get(responses.size());
            responses.add(new Response(asked.self, asked.isUp ? asked.describe() : null));
            if (responses.size() < others.size()) {
                return;
            }
            Step step = FirstStart.decide(new Self(self, GROUP, directories, true, false), List.copyOf(responses));
            responses.clear();
            if (step instanceof Step.Begin begin && begin.equals(before)) {
                directories = begin.directories();
                hasBegun = true;
            }
            before = step;
        }

        private Description describe() {
            List<Member> voters =
                    hasBegun ? members.stream().map(member -> member.self).toList() : List.of();
            Membership list = new Membership(log, hasBegun, voters, List.of());
            Identity identity = new Identity("test", GROUP, Affiliation.NONE, self, hasBegun ? 0 : Identity.WAITING);
            return new Description(
                    identity,
                    hasBegun,
                    Optional.empty(),
                    list,
                    List.of(),
                    Map.of(),
                    directories,
                    Map.of(),
                    FeatureLevel.KNOWN,
                    true);
        }
    }
}
