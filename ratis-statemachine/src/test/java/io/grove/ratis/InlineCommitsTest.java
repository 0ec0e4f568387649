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
            AtomicReference<Thread> apply = new AtomicReference<>();
            leader.witness = state -> apply.set(Thread.currentThread());
            leader.create("/first").get(20, TimeUnit.SECONDS);
            await().until(() -> isIn(apply.get(), Thread.State.TIMED_WAITING, "await"));

            CompletableFuture<Void> written;
            synchronized (leader.division()) {
                written = leader.create("/second");
                await().atMost(TestGroup.LIMIT).until(() -> isIn(apply.get(), Thread.State.BLOCKED, "count"));
                assertThat(leader.created).containsExactly("/first");
            }

            written.get(20, TimeUnit.SECONDS);
            group.awaitEqual(2);
        }
    }

    private static boolean isIn(Thread thread, Thread.State state, String method) {
        return thread.getState() == state
                && Arrays.stream(thread.getStackTrace())
                        .anyMatch(frame -> frame.getMethodName().equals(method));
    }

    /** Ratis then holds its lock until the apply thread has ended, while the writes still ask for counts. */
    @Test
    void aLeaderThatCommitsItsOwnRemovalAmongWritesEnds() throws Exception {
        try (TestGroup group = new TestGroup(folder, 3).start()) {
            TestMember leader = group.awaitLeader();
            Membership all = leader.node.membership();
            List<Member> others = all.voters().stream()
                    .filter(member -> !member.id().equals(leader.settings.self()))
                    .toList();
            keepWriting(leader);

            CompletableFuture<Void> unused = leader.node.change(all, new Membership(0, true, others, List.of()));

            await().atMost(TestGroup.LIMIT)
                    .until(() -> leader.division().getInfo().getLifeCycleState() == LifeCycle.State.CLOSED);
        }
    }

    private static void keepWriting(TestMember member) {
        CompletableFuture<Void> unused =
                member.node.propose(TestMember.setData(1, 1)).thenRunAsync(() -> keepWriting(member));
    }
}
