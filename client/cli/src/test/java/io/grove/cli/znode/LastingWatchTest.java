package io.grove.cli.znode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.Grove;
import io.grove.cli.znode.LastingWatch.Target;
import io.grove.client.ClientConfig;
import io.grove.client.GroveClient;
import io.grove.client.WatchEvent;
import io.grove.client.WatchMode;
import io.grove.client.WatchOptions;
import io.grove.client.fake.FakeEnsemble;
import io.grove.client.fake.FakeGrpcMembers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A watch across sessions. */
@Timeout(60)
class LastingWatchTest {
    private static final Duration SOON = Duration.ofSeconds(20);
    private static final Target ALL = new Target("/", WatchMode.PERSISTENT_RECURSIVE, WatchOptions.all());

    private final FakeEnsemble ensemble = ensemble("first");
    private final FakeGrpcMembers members = new FakeGrpcMembers(ensemble, 1);
    private final ClientConfig config = ClientConfig.of(members.addresses());
    private final GroveClient first = Grove.connect(config);
    private final List<WatchEvent> events = new CopyOnWriteArrayList<>();

    @AfterEach
    void end() {
        first.close();
        members.close();
    }

    private static FakeEnsemble ensemble(String id) {
        FakeEnsemble identified = new FakeEnsemble();
        identified.identify(id);
        return identified;
    }

    private static void create(ClientConfig in, String... paths) throws InterruptedException {
        try (GroveClient writer = Grove.connect(in)) {
            for (String path : paths) {
                writer.blocking().create(path, null);
            }
        }
    }

    /**
     * Expires the first session after the events for these paths, creates /late, and keeps watching until one more
     * event arrives.
     */
    private void renewAfter(ClientConfig renewal, String... paths) throws InterruptedException {
        CompletableFuture<Void> end = new CompletableFuture<>();
        try (LastingWatch watch = new LastingWatch(
                first,
                renewal,
                ALL,
                event -> {
                    events.add(event);
                    if (events.size() > paths.length) {
                        end.complete(null);
                    }
                },
                remark -> {})) {
            watch.begin();
            create(config, paths);
            await().atMost(SOON).until(() -> events.size() == paths.length);
            List.copyOf(ensemble.sessionIds()).forEach(ensemble::expire);
            create(config, "/late");
            watch.keep(end);
        }
    }

    @Test
    void eachEventComesOnce() throws Exception {
        renewAfter(config, "/a", "/b");

        assertThat(events).map(WatchEvent::path).containsExactly("/a", "/b", "/late");
    }

    @Test
    void anEnsembleWithAnOlderStateLeadsToResync() throws Exception {
        try (FakeGrpcMembers empty = new FakeGrpcMembers(new FakeEnsemble(), 1)) {
            renewAfter(ClientConfig.of(empty.addresses()), "/a", "/b", "/c");
        }

        assertThat(events.get(3).type()).isEqualTo(WatchEvent.Type.RESYNC);
    }

    @Test
    void anotherEnsembleThatHasPassedTheZxidLeadsToResync() throws Exception {
        try (FakeGrpcMembers other = new FakeGrpcMembers(ensemble("second"), 1)) {
            ClientConfig renewal = ClientConfig.of(other.addresses());
            create(renewal, IntStream.range(0, 20).mapToObj(i -> "/new" + i).toArray(String[]::new));
            renewAfter(renewal, "/a");
        }

        assertThat(events.get(1).type()).isEqualTo(WatchEvent.Type.RESYNC);
    }
}
