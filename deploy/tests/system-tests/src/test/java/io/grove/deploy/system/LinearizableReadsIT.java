package io.grove.deploy.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.GroveClient;
import io.grove.client.ReadOptions;
import io.grove.ensemble.EnsembleLayout;
import io.grove.ensemble.LocalEnsemble;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Linearizable reads need a majority, but no log entry. Uses three real processes. */
class LinearizableReadsIT {
    private static final int READS = 100;

    /** With these timeouts, a leader without followers keeps its role for longer than the test waits for a response. */
    private static final List<String> FLAGS = List.of("--election.timeout.min=2s", "--election.timeout.max=3s");

    @Test
    void readsDoNotGrowLogAndBlockWhileLeaderLacksMajority(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        try (LocalEnsemble ensemble =
                LocalEnsemble.at(EnsembleLayout.atFreePorts(directory, 3), Distribution.launcher(), FLAGS)) {
            ensemble.startAll();
            ensemble.awaitReady(Distribution.longDeadline());
            String leader = ensemble.awaitLeader(Distribution.longDeadline());
            List<String> followers = ensemble.layout().ids().stream()
                    .filter(id -> !id.equals(leader))
                    .toList();
            try (GroveClient atLeader = connect(ensemble, leader);
                    GroveClient atFollower = connect(ensemble, followers.get(0))) {
                long before = committedIndex(ensemble, leader);
                read(atLeader);
                read(atFollower);
                // Allows a few log entries, because the members may still be opening their internal sessions.
                assertThat(committedIndex(ensemble, leader) - before).isLessThan(READS / 10);

                ensemble.process(followers.get(1)).pause();
                read(atLeader);
                read(atFollower);

                ensemble.process(followers.get(0)).pause();
                CompletableFuture<?> cutOff = atLeader.get("/", ReadOptions.linearizable());
                assertThatThrownBy(() -> cutOff.get(500, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);

                for (String follower : followers) {
                    ensemble.process(follower).resume();
                }
                assertThat(cutOff).succeedsWithin(Duration.ofSeconds(30));
            }
        }
    }

    private static void read(GroveClient client) throws InterruptedException {
        for (int i = 0; i < READS / 2; i++) {
            client.blocking().get("/", ReadOptions.linearizable());
            client.blocking().sync();
        }
    }

    private static long committedIndex(LocalEnsemble ensemble, String id) throws Exception {
        return Distribution.longDeadline()
                .awaitValue(
                        "the status of " + id,
                        () -> Optional.ofNullable(ensemble.statuses().get(id)))
                .raft()
                .committedIndex();
    }

    private static GroveClient connect(LocalEnsemble ensemble, String id) {
        return Grove.connect(ClientConfig.of(ensemble.layout().clientAddresses())
                .withMembers(List.of(ensemble.layout().clientAddress(id)))
                .withLearnMembers(false)
                .withSessionTimeout(Duration.ofSeconds(30))
                .withRequestTimeout(Duration.ofSeconds(30)));
    }
}
