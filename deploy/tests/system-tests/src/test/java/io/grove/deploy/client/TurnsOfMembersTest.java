package io.grove.deploy.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.CreateOptions;
import io.grove.client.DeleteOptions;
import io.grove.client.GroveClient;
import io.grove.client.TurnWatch;
import io.grove.client.recipe.DistributedLock;
import io.grove.client.recipe.DistributedLock.Held;
import io.grove.client.recipe.DistributedSemaphore;
import io.grove.server.testing.TestEnsemble;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The ensemble notifies the next lock contender, so locks need no reads. */
@Tag("ensemble")
@Timeout(180)
class TurnsOfMembersTest {
    @TempDir
    static Path directory;

    private static TestEnsemble ensemble;

    private final List<String> events = new CopyOnWriteArrayList<>();

    @BeforeAll
    static void start() throws Exception {
        ensemble = TestEnsemble.start(directory, 3);
    }

    @AfterAll
    static void stop() {
        ensemble.close();
    }

    private static GroveClient connect(String member) {
        return Grove.connect(ClientConfig.of("127.0.0.1:" + ensemble.clientPort(member)));
    }

    private String create(GroveClient client, String path, int permits) throws Exception {
        CreateOptions options = CreateOptions.ephemeralSequential()
                .withTurn(new TurnWatch(permits, event -> events.add(event.type() + " " + event.path())));
        String created = client.blocking().create(path, null, options).path();
        events.add("is " + created);
        return created;
    }

    private void awaitEvents(String... expected) {
        await().atMost(TestEnsemble.LONG).untilAsserted(() -> assertThat(events).containsExactly(expected));
        events.clear();
    }

    @Test
    void eachContenderIsNotifiedOfAcquisitionAndDeletion() throws Exception {
        try (GroveClient client = connect("m1");
                GroveClient other = connect("m2")) {
            client.blocking().create("/q", null, CreateOptions.persistent());
            client.blocking().create("/q/before", null, CreateOptions.persistent());
            String first = create(client, "/q/n-", 1);
            awaitEvents("CREATED " + first, "TURN " + first, "is " + first);
            String second = create(client, "/q/n-", 1);
            String third = create(client, "/q/n-", 1);
            awaitEvents("CREATED " + second, "is " + second, "CREATED " + third, "is " + third);

            other.blocking().delete(second, DeleteOptions.any());
            awaitEvents("DELETED " + second);
            other.blocking().delete(first, DeleteOptions.any());
            awaitEvents("DELETED " + first, "TURN " + third);
            other.blocking().delete(third, DeleteOptions.any());
            awaitEvents("DELETED " + third);
        }
    }

    @Test
    void severalPermitsAreHandedOverTogether() throws Exception {
        try (GroveClient client = connect("m1")) {
            client.blocking().create("/s", null, CreateOptions.persistent());
            String third;
            String fourth;
            String fifth;
            try (GroveClient leaving = connect("m3")) {
                create(leaving, "/s/", 2);
                create(leaving, "/s/", 2);
                events.clear();
                third = create(client, "/s/", 2);
                fourth = create(client, "/s/", 2);
                fifth = create(client, "/s/", 2);
                awaitEvents(
                        "CREATED " + third,
                        "is " + third,
                        "CREATED " + fourth,
                        "is " + fourth,
                        "CREATED " + fifth,
                        "is " + fifth);
            }

            await().atMost(TestEnsemble.LONG).until(() -> events.contains("TURN " + fourth));
            assertThat(events).contains("TURN " + third).doesNotContain("TURN " + fifth);
        }
    }

    /** After reconnecting, the client reads the queue, as it does with members of earlier versions. */
    @Test
    void waitersAndHoldersOutliveTheirMember() throws Exception {
        String leaving = ensemble.awaitFollower();
        String staying = ensemble.running().stream()
                .filter(id -> !id.equals(leaving))
                .findFirst()
                .orElseThrow();
        String both = "127.0.0.1:" + ensemble.clientPort(leaving) + ",127.0.0.1:" + ensemble.clientPort(staying);
        List<GroveClient> clients = new ArrayList<>();
        try (GroveClient steady = connect(staying)) {
            Held held = new DistributedLock(steady, "/lock").acquireAsync().get();
            Held permit = new DistributedSemaphore(steady, "/permits", 1)
                    .permit()
                    .acquireAsync()
                    .get();
            List<CompletableFuture<Void>> waiting = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                GroveClient client = Grove.connect(ClientConfig.of(both));
                clients.add(client);
                waiting.add(new DistributedLock(client, "/lock").acquireAsync().thenCompose(Held::release));
                waiting.add(new DistributedSemaphore(client, "/permits", 1)
                        .permit()
                        .acquireAsync()
                        .thenCompose(Held::release));
            }
            await().atMost(TestEnsemble.LONG)
                    .until(() -> steady.blocking().children("/lock").size() == 5);

            ensemble.stopMember(leaving);
            held.release().get();
            permit.release().get();

            assertThat(CompletableFuture.allOf(waiting.toArray(CompletableFuture[]::new)))
                    .succeedsWithin(TestEnsemble.LONG);
        } finally {
            clients.forEach(GroveClient::close);
            ensemble.startMember(leaving);
            ensemble.awaitReady();
        }
    }
}
