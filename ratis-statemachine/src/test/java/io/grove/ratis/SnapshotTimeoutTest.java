package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.FeatureLevel;
import io.grove.ratis.directory.HistoryFiles;
import io.grove.ratis.directory.RatisSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.protocol.exceptions.TimeoutIOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Ratis never cancels the timer of a snapshot request, so the timer fails whichever request is pending a minute later
 * (RB-26).
 */
class SnapshotTimeoutTest {
    @TempDir
    Path directory;

    @Test
    void timerOfAnEarlierRequestDoesNotFailASnapshot() {
        RatisSnapshots snapshots = timingOut(2);

        assertThat(snapshots.request()).isCompleted();
        assertThat(snapshots.failures()).isZero();
    }

    @Test
    void snapshotFailsIfRatisKeepsTimingOut() {
        RatisSnapshots snapshots = timingOut(100);

        assertThat(snapshots.request()).isCompletedExceptionally();
        assertThat(snapshots.failures()).isOne();
    }

    private RatisSnapshots timingOut(int times) {
        RatisSettings settings =
                PlayedPeers.settings(directory, List.of(TestPeers.at("n1", "127.0.0.1:1")), PlayedPeers.TIMING);
        RatisSnapshots snapshots = new RatisSnapshots(
                settings, new HistoryFiles(directory, directory, () -> ""), FeatureLevel.KNOWN, null);
        AtomicInteger requests = new AtomicInteger();
        snapshots.connect(() -> requests.incrementAndGet() > times
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.failedFuture(new TimeoutIOException("timeout"))
                        .thenApply(reply -> reply));
        return snapshots;
    }
}
