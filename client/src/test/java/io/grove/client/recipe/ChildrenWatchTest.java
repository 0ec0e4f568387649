package io.grove.client.recipe;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.grove.client.WatchEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Watch events that arrive before the thread that sent a read has handled its response. */
class ChildrenWatchTest {
    private static final WatchEvent EVENT =
            new WatchEvent(WatchEvent.Type.CHILDREN_CHANGED, "/group", 1, Optional.empty());

    private final List<String> passed = new ArrayList<>();
    private final List<String> later = new ArrayList<>();
    private final ChildrenWatch<String> watch = new ChildrenWatch<>(
            listener -> new CompletableFuture<>(), this::read, value -> value.charAt(0), passed::add);
    private String stored = "a";

    /** The response and the next change's event both arrive before the caller gets the future. */
    private CompletableFuture<String> read() {
        CompletableFuture<String> response = completedFuture(stored);
        if (!later.isEmpty()) {
            stored = later.remove(0);
            watch.changed(EVENT);
        }
        return response;
    }

    @Test
    void changeRightAfterAResponseIsReadAndNoValueIsRepeated() {
        later.addAll(List.of("b", "b", "c"));

        watch.changed(EVENT);
        watch.changed(EVENT);

        assertThat(passed).containsExactly("a", "b", "c");
    }
}
