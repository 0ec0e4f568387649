package io.grove.deploy.system;

import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.CreateOptions;
import io.grove.client.GroveAdmin;
import io.grove.client.GroveClient;
import io.grove.client.ReadOptions;
import io.grove.client.Stat;
import io.grove.client.recipe.DistributedLock;
import io.grove.ensemble.Deadline;
import io.grove.ensemble.EnsembleLayout;
import io.grove.ensemble.LocalEnsemble;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Clients contend for each kind of lock while members are killed or paused, and sessions are killed. */
class LockFaultsIT {
    /** The long process tests extend this duration with {@code -Dlock.seconds=60}. */
    private static final Duration FAULTS = Duration.ofSeconds(Integer.getInteger("lock.seconds", 5));

    private static final int CONTENDERS = 32;

    /** Shorter than an outage, so that requests fail. Sessions survive the outage. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofMillis(500);

    private static final Duration OUTAGE = Duration.ofMillis(1_200);

    private static final List<String> PATHS = Stream.of(ContestedRecipe.values())
            .flatMap(recipe -> recipe.paths().stream())
            .toList();

    private final LockUses uses = new LockUses();

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void holdersExcludeEachOtherAndNothingIsLeftBehind(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        try (LocalEnsemble ensemble =
                LocalEnsemble.at(EnsembleLayout.atFreePorts(directory, 3), Distribution.launcher(), List.of())) {
            ensemble.startAll();
            ensemble.awaitReady(Distribution.longDeadline());
            ClientConfig config = ClientConfig.of(ensemble.layout().clientAddresses());
            try (GroveClient observer = Grove.connect(config)) {
                observer.blocking().create(Contender.GUARDED, null, CreateOptions.persistent());
                List<Contender> contenders = IntStream.range(0, CONTENDERS)
                        .mapToObj(i -> new Contender(config.withRequestTimeout(REQUEST_TIMEOUT), i, uses))
                        .toList();
                try {
                    contenders.forEach(Contender::start);
                    harm(ensemble, config, contenders);
                    verify(observer, contenders);
                } finally {
                    contenders.forEach(Contender::close);
                }
            }
        }
    }

    /** Injects the faults in sequence, each at least once. */
    private static void harm(LocalEnsemble ensemble, ClientConfig config, List<Contender> contenders) throws Exception {
        Deadline end = Deadline.after(FAULTS);
        try (GroveAdmin admin = Grove.admin(config)) {
            for (int i = 0; i == 0 || !end.isOver(); i++) {
                killSession(admin, contenders.get(i % CONTENDERS).client());
                pauseMajority(ensemble);
                killSession(admin, contenders.get((i + 5) % CONTENDERS).client());
                killLeader(ensemble);
            }
        }
    }

    private static void killSession(GroveAdmin admin, GroveClient client) throws Exception {
        if (client.session().isPresent()) {
            admin.killSessionNow(client.session().get().id())
                    .exceptionally(alreadyOver -> 0L)
                    .get(60, TimeUnit.SECONDS);
        }
    }

    /** Pauses two members, so that there is no majority for a while. */
    private static void pauseMajority(LocalEnsemble ensemble) throws Exception {
        List<String> majority = ensemble.layout().ids().subList(0, 2);
        for (String id : majority) {
            ensemble.process(id).pause();
        }
        Distribution.longDeadline().pause(OUTAGE);
        for (String id : majority) {
            ensemble.process(id).resume();
        }
        ensemble.awaitLeader(Distribution.longDeadline());
    }

    private static void killLeader(LocalEnsemble ensemble) throws Exception {
        String leader = ensemble.awaitLeader(Distribution.longDeadline());
        ensemble.kill(leader);
        ensemble.awaitLeader(Distribution.longDeadline());
        ensemble.start(leader);
        Distribution.awaitComplete(ensemble, Distribution.longDeadline());
    }

    private static int znodesOfTheLock(GroveClient observer, String path) {
        return observer.exists(path, ReadOptions.linearizable())
                .join()
                .stat()
                .map(Stat::numChildren)
                .orElse(0);
    }

    /** Runs while the sessions are alive, so that closing a session cannot hide a leaked znode. */
    private void verify(GroveClient observer, List<Contender> contenders) throws Exception {
        for (String path : PATHS) {
            Distribution.longDeadline()
                    .await("a write under " + path, () -> !uses.of(path).isEmpty());
        }
        CompletableFuture.allOf(contenders.stream().map(Contender::finish).toArray(CompletableFuture[]::new))
                .get(60, TimeUnit.SECONDS);
        for (String path : PATHS) {
            new DistributedLock(observer, path)
                    .acquire(Duration.ofSeconds(60))
                    .release()
                    .get(60, TimeUnit.SECONDS);
            Distribution.longDeadline()
                    .await("all znodes of " + path + " gone", () -> znodesOfTheLock(observer, path) == 0);
            System.out.println(uses.of(path).size() + " holders have written under " + path);
            uses.verify(path);
        }
    }
}
