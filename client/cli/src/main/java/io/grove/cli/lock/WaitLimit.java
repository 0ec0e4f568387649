package io.grove.cli.lock;

import static io.grove.cli.ConnectedCommand.await;

import io.grove.cli.thread.DaemonThreads;
import io.grove.client.Children;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.ListOptions;
import io.grove.client.ReadOptions;
import io.grove.client.ScannedZnode;
import io.grove.client.recipe.Contender;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Ends the wait for a lock or an election at its time limit. Elapsed time does not show that another client is the
 * holder, so this class asks the ensemble.
 */
final class WaitLimit {
    private WaitLimit() {}

    /**
     * Cancels the outcome if the client still has to wait for another contender, and fails it if the ensemble does not
     * answer. If no contender is ahead, the outcome gets one more request timeout. Blocks.
     */
    static void reached(GroveClient client, String path, CompletableFuture<?> outcome) {
        try {
            if (outcome.isDone() || isBehind(client, path)) {
                outcome.cancel(false);
            } else {
                GroveException late =
                        new GroveException(Reason.REQUEST_TIMEOUT, "the ensemble has not granted " + path + " in time");
                long limitMs = client.requestTimeout().toMillis();
                DaemonThreads.runAfter(
                        limitMs, TimeUnit.MILLISECONDS, "grove-wait", () -> outcome.completeExceptionally(late));
            }
        } catch (RuntimeException e) {
            outcome.completeExceptionally(e);
        }
    }

    private static boolean isBehind(GroveClient client, String path) {
        ListOptions list =
                ListOptions.names().withFilter(ListOptions.Filter.EPHEMERAL).withDetail(ListOptions.Detail.DATA);
        Children children;
        try {
            children = await(client.children(path, list, ReadOptions.linearizable()));
        } catch (GroveException e) {
            if (e.reason() == Reason.NO_AUTH) {
                return true; // Another contender is unreadable, as those of other libraries may be.
            }
            throw e;
        }
        String prefix = path.equals("/") ? path : path + "/";
        List<ScannedZnode> znodes = children.children().stream()
                .map(child ->
                        new ScannedZnode(prefix + child.name(), child.stat().orElseThrow(), child.data()))
                .toList();
        long session = client.session().orElseThrow().id();
        return Contender.in(znodes).stream().anyMatch(one -> one.session() == session && !one.isHolder());
    }
}
