package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.ratis.directory.RatisSettings;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Actions that follow from a follower's response do not wait for another log entry. */
@Tag("ensemble")
class LastEntryTest {
    @TempDir
    Path directory;

    /** If the commits came with heartbeats, which are a second apart, this would take five minutes. */
    @Test
    @Timeout(120)
    void aFollowerDoesNotWaitForAHeartbeat() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3)) {
            Semaphore applied = new Semaphore(0);
            group.timing = RatisSettings.Timing.ofElections(2_000, 3_000);
            group.stateObserver = state -> applied.release();
            group.start();
            TestMember leader = group.awaitLeader();

            for (int i = 0; i < 300; i++) {
                leader.create("/n" + i).join();
                applied.acquire(3);
            }

            group.awaitEqual(300);
        }
    }

    /** The transfer begins while the successor lacks the last entry, and its response may come after the commit. */
    @Test
    void leadershipPassesToAFollowerThatWasNotNeededForTheCommit() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3)) {
            group.timing = RatisSettings.Timing.ofElections(2_000, 3_000);
            group.start();
            for (int i = 0; i < 10; i++) {
                TestMember leader = group.awaitLeader();
                TestMember heir = group.anyFollower();

                var _ = leader.create("/n" + i);
                leader.node.transferLeadership(heir.settings.self(), 20_000).get(30, TimeUnit.SECONDS);

                await().atMost(TestGroup.LIMIT).until(() -> heir.leads() && !leader.leads());
            }
            assertThat(group.members())
                    .allSatisfy(member -> assertThat(member.failures).isEmpty());
        }
    }
}
