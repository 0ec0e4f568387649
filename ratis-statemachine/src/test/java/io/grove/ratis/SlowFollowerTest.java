package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.ratis.directory.LongSyncMark;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.ratis.server.raftlog.RaftLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A follower with a slow disk needs few syncs for a backlog, however many entries that has. */
@Tag("ensemble")
class SlowFollowerTest {
    private static final int ENTRIES = 200;

    @TempDir
    Path directory;

    /** A sync that is about to begin. */
    private record Sync(long syncedBefore, List<String> marks) {}

    @Test
    void oneAnnouncedSyncStoresAllEntriesThatWait() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3).start()) {
            TestMember leader = group.awaitLeader();
            assertThat(leader.create("/first")).succeedsWithin(TestGroup.LIMIT);
            group.awaitEqual(1);
            TestMember slow = group.anyFollower();
            RaftLog log = slow.division().getRaftLog();
            List<Sync> syncs = new CopyOnWriteArrayList<>();
            CompletableFuture<Void> allCommitted = new CompletableFuture<>();
            ((RatisStateMachine) slow.division().getStateMachine()).beforeFlush(() -> {
                syncs.add(new Sync(log.getFlushIndex(), marks(slow)));
                allCommitted.join();
            });

            try {
                for (int i = 0; i < ENTRIES; i++) {
                    assertThat(leader.create("/" + i)).succeedsWithin(TestGroup.LIMIT);
                }
            } finally {
                allCommitted.complete(null);
            }

            group.awaitEqual(1 + ENTRIES);
            // The second sync stores the entries that arrived during the first.
            // A third sync follows only if an entry was still on its way.
            Sync second = syncs.get(1);
            long syncedAfter = syncs.size() > 2 ? syncs.get(2).syncedBefore() : log.getFlushIndex();
            assertThat(second.marks()).containsExactly("grove.synced_" + second.syncedBefore());
            assertThat(syncedAfter - second.syncedBefore()).isGreaterThan(LongSyncMark.SHORT_SYNC_ENTRIES_MAX);
        }
    }

    private static List<String> marks(TestMember member) {
        File logDirectory = member.division().getRaftStorage().getStorageDir().getCurrentDir();
        return List.of(logDirectory.list((parent, name) -> name.startsWith("grove.synced_")));
    }
}
