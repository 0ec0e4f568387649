package io.grove.client.recipe;

import io.grove.client.CreateOptions;
import io.grove.client.CreateParents;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.IfExists;
import io.grove.client.Operation;
import io.grove.client.ReadOptions;
import io.grove.client.Stat;
import io.grove.client.WatchEvent;
import io.grove.client.WatchListener;
import io.grove.client.WatchMode;
import io.grove.client.WatchOptions;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Opens when the given number of parties have each created a znode, and stays open. The last party finds all of these
 * znodes, because it reads after its own write, and creates the znode that opens the gate for all. It may die between
 * the two writes, so each client that waits counts the parties, too.
 */
final class Gate {
    /**
     * A waiting client counts the parties this long after a new party znode appears; that party has usually opened the
     * gate by then.
     */
    private static final long COUNT_DELAY_MS = 250;

    private static final WatchOptions CREATIONS =
            WatchOptions.all().ofTypes(Set.of(WatchEvent.Type.CREATED)).toDepth(2);

    /** Creates a persistent znode with its parents, unless it exists. */
    static final CreateOptions IF_MISSING =
            CreateOptions.persistent().withParents(CreateParents.PERSISTENT).ifExists(IfExists.KEEP);

    private final GroveClient client;
    private final String path;
    private final int parties;

    Gate(GroveClient client, String path, int parties) {
        if (parties < 1) {
            throw new IllegalArgumentException("parties " + parties + " is below 1");
        }
        this.client = client.patient();
        this.path = RecipePaths.checked(path);
        this.parties = parties;
    }

    /** The path of the znode that a party creates. */
    String mark(String party) {
        return marks() + "/" + party;
    }

    /** Creates the party's persistent znode, unless it already exists. */
    CompletableFuture<Boolean> report(String party) {
        return client.create(mark(party), null, IF_MISSING).thenCompose(created -> openIfComplete());
    }

    /** Opens the gate if all parties have arrived; completes with whether they had. */
    CompletableFuture<Boolean> openIfComplete() {
        return client.exists(marks(), ReadOptions.session())
                .thenCompose(marks -> marks.stat()
                        .filter(stat -> stat.numChildren() >= parties)
                        .map(this::open)
                        .orElseGet(() -> CompletableFuture.completedFuture(false)));
    }

    private String marks() {
        return RecipePaths.prefix(path) + "parties";
    }

    private String openPath() {
        return RecipePaths.prefix(path) + "open";
    }

    /** Opens the gate, unless it was deleted since its parties were counted: it then stays closed for its next use. */
    private CompletableFuture<Boolean> open(Stat counted) {
        return client.commit(List.of(
                        Operation.checkMzxid(marks(), counted.mzxid()), Operation.create(openPath(), null, IF_MISSING)))
                .thenApply(opened -> true)
                .exceptionally(failure ->
                        Failures.is(failure, Reason.BAD_VERSION) || Failures.without(Reason.NO_NODE, failure, true));
    }

    /** Completes when the gate is open; fails if the session ends first. Cancelling it ends the wait. */
    CompletableFuture<Void> opened() {
        CompletableFuture<Void> opened = new CompletableFuture<>();
        new Awaited(opened).watch();
        return opened;
    }

    private final class Awaited implements WatchListener {
        private final CompletableFuture<Void> opened;
        private final Retries retries = new Retries();
        private final AtomicBoolean isCountDue = new AtomicBoolean();

        Awaited(CompletableFuture<Void> opened) {
            this.opened = opened;
        }

        void watch() {
            var _ = client.addWatch(path, WatchMode.PERSISTENT_RECURSIVE, CREATIONS, this)
                    .whenComplete((watch, failure) -> {
                        if (failure != null) {
                            failed(failure, this::watch);
                            return;
                        }
                        var unusedEnd = opened.whenComplete((done, end) -> {
                            var unusedRemoval = watch.remove();
                        });
                        check();
                    });
        }

        private void check() {
            isCountDue.set(false);
            if (opened.isDone()) {
                return;
            }
            var _ = client.exists(openPath(), ReadOptions.session())
                    .thenCompose(openPath -> openPath.exists()
                            ? CompletableFuture.completedFuture(true)
                            // A client without write permission cannot open the gate, and waits for a party to open it.
                            : openIfComplete().exceptionally(why -> Failures.without(Reason.NO_AUTH, why, false)))
                    .whenComplete((isOpen, failure) -> {
                        if (failure != null) {
                            failed(failure, this::check);
                        } else if (isOpen) {
                            opened.complete(null);
                        }
                    });
        }

        private void failed(Throwable failure, Runnable again) {
            if (Failures.isTemporary(failure) && !opened.isDone()) {
                retries.later(again);
            } else {
                opened.completeExceptionally(Failures.cause(failure));
            }
        }

        @Override
        public void changed(WatchEvent event) {
            if (event.type() == WatchEvent.Type.CREATED && event.path().equals(openPath())) {
                opened.complete(null);
            } else if (isCountDue.compareAndSet(false, true)) {
                Delays.run(COUNT_DELAY_MS, this::check);
            }
        }

        @Override
        public void ended(GroveException why) {
            opened.completeExceptionally(why);
        }
    }
}
