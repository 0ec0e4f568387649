package reproductions;

import static reproductions.support.Requests.entry;
import static reproductions.support.Verdict.expect;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.statemachine.TransactionContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Cluster;
import reproductions.support.Gate;
import reproductions.support.Internals;
import reproductions.support.Members;
import reproductions.support.Requests;
import reproductions.support.Scenario;
import reproductions.support.Server;
import reproductions.support.TextStateMachine;

/**
 * RB-54: Closing a server never ends if the state machine fails to apply an entry meanwhile.
 *
 * <p>Expected: {@code close} returns.
 *
 * <p>Actual: {@code StateMachineUpdater.stopAndJoin} waits until all committed entries are applied. After the failure,
 * the updater relies on its own call of {@code close} to stop it, but that call does nothing, because the server is
 * already closing. The updater then spins forever.
 */
class Rb54CloseHangsAfterFailedApplyTest {
    @Test
    void closeReturnsAfterAFailedApply(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, Members.voters("n1", "n2", "n3"))) {
            Gate apply = cluster.newGate();
            Server n1 = cluster.start("n1", new TextStateMachine() {
                @Override
                public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
                    apply.pass();
                    throw new IllegalStateException("the entry cannot be applied");
                }
            });
            n1.append(new Requests("n2", "n1", 1).append(null, 0, entry(1, 0)));
            apply.awaitArrival();
            Object updater = Internals.call(Internals.get(n1.division(), "state"), "getStateMachineUpdater");
            AtomicReference<?> stopIndex = (AtomicReference<?>) Internals.get(updater, "stopIndex");

            CompletableFuture<Void> closed = cluster.stopAsync("n1");
            Scenario.await("close waits for the updater", () -> stopIndex.get() != null);
            apply.open();
            boolean isClosed = Scenario.holdsWithin(Duration.ofSeconds(3), closed::isDone);

            // Ends the spinning thread, which would slow down other tests.
            Internals.call(updater, "stop");
            Scenario.await(closed);
            expect(isClosed, "n1 is still closing after 3 seconds");
        }
    }
}
