package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.replication.Member;
import io.grove.replication.Membership;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.util.LifeCycle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Also fails when another version of Ratis has other names for the fields that are read and replaced. */
class InlineCommitsTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void theIdleApplyThreadCountsALoneWriteUnderTheServerLock(int members) throws Exception {
        try (TestGroup group = new TestGroup(folder, members).start()) {
            TestMember leader = group.awaitLeader();
            Thread apply = idleApplyThread(leader);

            CompletableFuture<Void> written;
            synchronized (leader.division()) {
                written = leader.create("/second");
                awaitCount(apply);
                assertThat(leader.created).containsExactly("/first");
            }

            written.get(20, TimeUnit.SECONDS);
            group.awaitEqual(2);
        }
    }

    /** Ratis then holds its lock until the apply thread has ended, so that thread must not count. */
    @Test
    void aLeaderThatCommitsItsOwnRemovalAfterAWriteEnds() throws Exception {
        try (TestGroup group = new TestGroup(folder, 3).start()) {
            TestMember leader = group.awaitLeader();
            TestMember follower = group.anyFollower();
            Membership all = leader.node.membership();
            List<Member> others = all.voters().stream()
                    .filter(member -> !member.id().equals(leader.settings.self()))
                    .toList();
            Thread apply = idleApplyThread(leader);

            synchronized (leader.division()) {
                CompletableFuture<Void> unused = leader.create("/second");
                awaitCount(apply);
            }
            leader.node.change(all, new Membership(0, true, others, List.of())).get(20, TimeUnit.SECONDS);

            await().atMost(TestGroup.LIMIT)
                    .until(() -> leader.division().getInfo().getLifeCycleState() == LifeCycle.State.CLOSED);
            assertThat(leader.created).containsExactly("/first", "/second");
            await().atMost(TestGroup.LIMIT)
                    .until(() -> follower.node.membership().voters().size() == 2);
        }
    }

    /** After a write, so that its wait has just begun. */
    private static Thread idleApplyThread(TestMember leader) throws Exception {
        AtomicReference<Thread> apply = new AtomicReference<>();
        leader.witness = state -> apply.set(Thread.currentThread());
        leader.create("/first").get(20, TimeUnit.SECONDS);
        await().until(() -> isIn(apply.get(), Thread.State.TIMED_WAITING, "await"));
        return apply.get();
    }

    private static void awaitCount(Thread apply) {
        await().atMost(TestGroup.LIMIT).until(() -> isIn(apply, Thread.State.BLOCKED, "count"));
    }

    private static boolean isIn(Thread thread, Thread.State state, String method) {
        return thread.getState() == state
                && Arrays.stream(thread.getStackTrace())
                        .anyMatch(frame -> frame.getMethodName().equals(method));
    }
}
