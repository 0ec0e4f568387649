package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.ratis.directory.MemberStanding;
import io.grove.ratis.directory.RatisSettings;
import io.grove.testing.SlowStep;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.apache.ratis.util.LifeCycle;
import org.assertj.core.util.introspection.FieldSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member waits for the threads that write to its data directory before it releases the directory. */
@Tag("ensemble")
class CloseTest {
    private static final String APPEND = "RaftServerImpl.appendEntries";

    private final SlowStep step = new SlowStep();

    @TempDir
    private Path directory;

    @Test
    void waitsForARequestOfAnotherMember() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3).start()) {
            String follower = group.idOf(group.anyFollower());
            CodeInjectionForTesting.put(APPEND, (self, leader, args) -> {
                if (follower.equals(self.toString())) {
                    delay("grove-raft-in");
                }
                return true;
            });

            step.assertAwaitedBy(() -> group.kill(follower));
        } finally {
            CodeInjectionForTesting.remove(APPEND);
        }
    }

    @Test
    void waitsForTheSnapshotWriter() throws Exception {
        try (TestGroup group = new TestGroup(directory, 1).start()) {
            TestMember member = group.awaitLeader();
            member.create("/a").join();
            RatisServer server = part(member, "log.server", RatisServer.class);
            part(member, "log.snapshots", RatisSnapshots.class).connect(() -> {
                delay("grove-snapshot-writer");
                return server.askForSnapshot();
            });
            var _ = member.node.takeSnapshot();

            step.assertAwaitedBy(group::close);
        }
    }

    @Test
    void waitsForThePruningOfTheHistory() throws Exception {
        try (TestGroup group = new TestGroup(directory, 1)) {
            group.history = new RatisSettings.History(60_000, 1 << 20, () -> {
                delay("grove-history");
                return 0;
            });
            group.start();

            step.assertAwaitedBy(group::close);
        }
    }

    /** The periodic tasks update the marker file while holding the {@code MemberStanding} monitor. */
    @Test
    void waitsForThePeriodicTasks() throws Exception {
        try (TestGroup group = new TestGroup(directory, 1).start()) {
            MemberStanding standing = part(group.awaitLeader(), "directory.standing", MemberStanding.class);
            Thread holder = new Thread(() -> {
                synchronized (standing) {
                    long self = Thread.currentThread().threadId();
                    await().atMost(TestGroup.LIMIT)
                            .pollInterval(Duration.ofMillis(10))
                            .until(() -> blocksPeriodicTasks(self));
                    step.run();
                }
            });
            holder.start();

            step.assertAwaitedBy(group::close);
            holder.join();
        }
    }

    /** RB-54: Ratis can wait forever for one of its own threads. */
    @Test
    void waitsForRatisOnlyUntilTheTimeLimit() throws Exception {
        try (TestGroup group = new TestGroup(directory, 1).start()) {
            TestMember member = group.awaitLeader();
            RatisServer server = part(member, "log.server", RatisServer.class);
            CompletableFuture<Void> released = new CompletableFuture<>();
            member.stateObserver = _ -> released.join();
            var _ = member.create("/a");
            await().atMost(TestGroup.LIMIT).until(() -> member.created.contains("/a"));

            try {
                assertThat(CompletableFuture.runAsync(() -> server.close(100))).succeedsWithin(TestGroup.LIMIT);
            } finally {
                released.complete(null);
            }
            await().atMost(TestGroup.LIMIT)
                    .until(() -> server.division().getRaftServer().getLifeCycleState() == LifeCycle.State.CLOSED);
        }
    }

    private static boolean blocksPeriodicTasks(long threadId) {
        return Arrays.stream(ManagementFactory.getThreadMXBean().dumpAllThreads(false, false, 0))
                .anyMatch(thread ->
                        thread.getThreadName().startsWith("grove-raft-chores") && thread.getLockOwnerId() == threadId);
    }

    private void delay(String threadName) {
        if (Thread.currentThread().getName().equals(threadName)) {
            step.run();
        }
    }

    private static <T> T part(TestMember member, String path, Class<T> type) {
        return FieldSupport.EXTRACTION.fieldValue(path, type, member.node);
    }
}
