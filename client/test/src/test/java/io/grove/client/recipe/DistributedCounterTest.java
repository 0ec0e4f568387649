package io.grove.client.recipe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grove.client.CreateOptions;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.ReadOptions;
import io.grove.test.GroveTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@GroveTest
@Timeout(60)
class DistributedCounterTest {
    private static final Duration SOON = Duration.ofSeconds(30);

    @Test
    void eachChangeCountsOnce(GroveClient one, GroveClient two) {
        List<CompletableFuture<Long>> sums = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            sums.add(new DistributedCounter(i % 2 == 0 ? one : two, "/stock/apples").add(3));
        }

        assertThat(sums).allSatisfy(sum -> assertThat(sum).succeedsWithin(SOON));
        assertThat(sums.stream().map(CompletableFuture::join)).doesNotHaveDuplicates();
        assertThat(new DistributedCounter(one, "/stock/apples").get())
                .succeedsWithin(SOON)
                .isEqualTo(60L);
    }

    @Test
    void changesTakeEffectAndCompleteInTheOrderOfTheClientsCalls(GroveClient client) throws Exception {
        client.blocking().create("/n", null, CreateOptions.persistent());
        CompletableFuture<Void> attached = new CompletableFuture<>();
        // Blocks the callback thread, so that no future completes before it has its callback.
        client.exists("/n", ReadOptions.session().withWatch(_ -> attached.join()))
                .join();
        var _ = client.set("/n", "0".getBytes(UTF_8));
        DistributedCounter counter = new DistributedCounter(client, "/n");
        Queue<Long> sums = new ConcurrentLinkedQueue<>();
        List<CompletableFuture<Void>> recorded = new ArrayList<>();

        for (int i = 0; i < 50; i++) {
            recorded.add(counter.add(1).thenAccept(sums::add));
            recorded.add(client.add("/n", 1).thenAccept(added -> sums.add(added.value())));
        }
        attached.complete(null);

        assertThat(recorded).allSatisfy(done -> assertThat(done).succeedsWithin(SOON));
        assertThat(sums)
                .containsExactlyElementsOf(
                        LongStream.rangeClosed(1, 100).boxed().toList());
    }

    @Test
    void nonNumericDataIsRejected(GroveClient client) throws Exception {
        client.blocking().create("/stock", "some".getBytes(UTF_8));

        assertThat(new DistributedCounter(client, "/stock").add(1))
                .failsWithin(SOON)
                .withThrowableThat()
                .withCauseInstanceOf(GroveException.class)
                .withMessageContaining("'some' is not a number");
    }

    @Test
    void idsAreGivenOutOnce(GroveClient one, GroveClient two) {
        IdGenerator first = new IdGenerator(one, "/ids", 4);
        IdGenerator second = new IdGenerator(two, "/ids", 6);
        List<CompletableFuture<Long>> ids = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            ids.add(first.next());
            ids.add(second.next());
        }

        assertThat(ids).allSatisfy(id -> assertThat(id).succeedsWithin(SOON));
        assertThat(ids.stream().map(CompletableFuture::join))
                .containsExactlyInAnyOrderElementsOf(
                        LongStream.rangeClosed(1, 24).boxed().toList());
    }
}
