package io.grove.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.deploy.cli.Commands.Outcome;
import io.grove.deploy.cli.HiddenFault.Repair;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code grove doctor --stop} approves a stop only if the restart works, and always approves it in a healthy ensemble.
 */
@Tag("ensemble")
@Timeout(1_800)
class DoctorStopTest {
    private static final long SEED = Long.getLong("doctor.seed", 1);
    private static final int ROUNDS = Integer.getInteger("doctor.rounds", 4);
    private static final int MEMBERS = Integer.getInteger("doctor.members", 3);

    @TempDir
    Path directory;

    @Test
    void eachHiddenFaultIsReportedBeforeMemberStops() throws Exception {
        try (BreakableEnsemble ensemble = new BreakableEnsemble(directory, 3)) {
            ensemble.startAll();
            for (HiddenFault fault : HiddenFault.values()) {
                String leader = ensemble.leader();
                List<String> followers = without(ensemble.ids(), leader);
                Repair repair = fault.inject(ensemble, followers.get(0), followers.get(1));
                ensemble.awaitHealth();

                // If the link between the followers is broken, stopping the leader is what would lose the quorum.
                Outcome stop = ensemble.grove().run("doctor", "--stop", fault.isOfLink() ? leader : followers.get(0));
                Outcome doctor = ensemble.grove().run("doctor");

                assertThat(stop.exitCode()).as("%s: %s", fault, stop).isEqualTo(5);
                assertThat(stop.out()).as("%s", fault).contains(fault.symptom).doesNotContain("hunter2");
                assertThat(doctor.exitCode()).as("%s: %s", fault, doctor).isEqualTo(5);
                assertThat(doctor.out()).as("%s", fault).contains(fault.symptom);
                repair.run();
                ensemble.awaitHealth();
            }
            assertAllCanStop(ensemble, "after all repairs");
            assertThat(ensemble.grove().run("doctor").err()).contains("safe to stop, one at a time: m1, m2, m3");
            assertThat(ensemble.grove().run("doctor", "--stop", "m9").exitCode())
                    .isEqualTo(2);
        }
    }

    @Test
    void theVerdictHoldsUnderRandomFaults() throws Exception {
        Random random = new Random(SEED);
        int restarts = 0;
        int rejections = 0;
        try (BreakableEnsemble ensemble = new BreakableEnsemble(directory, MEMBERS)) {
            ensemble.startAll();
            for (int round = 0; round < ROUNDS; round++) {
                List<String> story = new ArrayList<>(List.of("seed " + SEED + ", round " + round));
                Deque<Repair> repairs = strike(ensemble, random, story);
                for (String member : shuffled(ensemble.ids(), random)) {
                    Outcome verdict = ensemble.grove().run("doctor", "--stop", member);
                    assertThat(verdict.exitCode()).as("%s: %s", story, verdict).isIn(0, 3, 5);
                    if (verdict.exitCode() == 0) {
                        restart(ensemble, member, story);
                        restarts++;
                    } else {
                        rejections++;
                    }
                }
                for (Repair repair : repairs) {
                    repair.run();
                }
                ensemble.awaitHealth();
                assertAllCanStop(ensemble, story + ", repaired");
            }
        }
        assertThat(restarts).as("restarts despite a fault").isPositive();
        assertThat(rejections).as("refusals").isPositive();
    }

    /** Injects each fault into a different member and link, so that the repairs are independent. */
    private static Deque<Repair> strike(BreakableEnsemble ensemble, Random random, List<String> story)
            throws Exception {
        List<String> members = shuffled(ensemble.ids(), random);
        List<HiddenFault> all = List.of(HiddenFault.values());
        List<HiddenFault> ofLinks = all.stream().filter(HiddenFault::isOfLink).toList();
        Deque<Repair> repairs = new ArrayDeque<>();
        for (int i = random.nextInt(members.size() - 1); i >= 0; i--) {
            List<HiddenFault> kinds = random.nextBoolean() ? ofLinks : all;
            HiddenFault fault = kinds.get(random.nextInt(kinds.size()));
            String other = members.get(i + 1 + random.nextInt(members.size() - i - 1));
            story.add(fault + " at " + members.get(i) + " towards " + other);
            repairs.push(fault.inject(ensemble, members.get(i), other));
        }
        return repairs;
    }

    private static void restart(BreakableEnsemble ensemble, String member, List<String> story) {
        story.add("restart of " + member);
        try {
            ensemble.stop(member);
            ensemble.awaitWrite(without(ensemble.ids(), member));
            ensemble.start(member);
            ensemble.awaitWrite(List.of(member));
        } catch (Exception e) {
            throw new AssertionError("the doctor has said yes: " + story, e);
        }
    }

    private static void assertAllCanStop(BreakableEnsemble ensemble, String story) {
        for (String member : ensemble.ids()) {
            Outcome verdict = ensemble.grove().run("doctor", "--stop", member);
            assertThat(verdict.exitCode()).as("%s: %s", story, verdict).isZero();
        }
    }

    private static List<String> without(List<String> members, String member) {
        return members.stream().filter(other -> !other.equals(member)).toList();
    }

    private static List<String> shuffled(List<String> members, Random random) {
        List<String> order = new ArrayList<>(members);
        Collections.shuffle(order, random);
        return order;
    }
}
