package io.grove.client.recipe;

import io.grove.client.CreateOptions;
import io.grove.client.CreateParents;
import io.grove.client.DeleteOptions;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.ListOptions;
import io.grove.client.ListOptions.Detail;
import io.grove.client.Operation;
import io.grove.client.OperationResult.Created;
import io.grove.client.PageOptions;
import io.grove.client.ReadOptions;
import io.grove.client.Stat;
import io.grove.client.WatchEvent;
import io.grove.client.WatchListener;
import io.grove.client.WatchMode;
import io.grove.client.WatchOptions;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A queue of tasks, each processed by one worker. A task stays in the queue while a worker has it, marked by an
 * ephemeral, so that another worker gets the task if the first worker's session ends. {@link Task#finish} removes the
 * task in one transaction with its results. Thread-safe.
 *
 * <p>Meant for tasks that are worth coordinating: a few hundred waiting tasks, and tens of workers. This is not a
 * message broker.
 */
public final class WorkQueue {
    private static final int PAGE = 100;

    /** The ephemeral of the worker that has a task, below the task's znode. */
    private static final String CLAIM = "/worker";

    private final GroveClient client;
    private final String path;

    /** @param path a znode for this queue only, which is created if missing */
    public WorkQueue(GroveClient client, String path) {
        this.client = client.patient();
        this.path = RecipePaths.checked(path);
    }

    /** Adds a task; completes with the path of its znode when it is in the queue, exactly once. */
    public CompletableFuture<String> add(byte[] task) {
        return client.create(
                        RecipePaths.prefix(path) + "task-",
                        task,
                        CreateOptions.persistentSequential().withParents(CreateParents.PERSISTENT))
                .thenApply(Created::path);
    }

    /**
     * Claims the oldest unclaimed task, if there is one. A task that is claimed after the future was cancelled, or has
     * timed out, returns to the queue.
     */
    public CompletableFuture<Optional<Task>> poll() {
        CompletableFuture<Optional<Task>> polled = new CompletableFuture<>();
        var _ = find().whenComplete((task, failure) -> {
            if (failure != null) {
                polled.completeExceptionally(Failures.cause(failure));
            } else if (!polled.complete(task)) {
                task.ifPresent(Task::leave);
            }
        });
        return polled;
    }

    private CompletableFuture<Optional<Task>> find() {
        return find(PageOptions.first(PAGE).withList(ListOptions.names().withDetail(Detail.STAT)));
    }

    private CompletableFuture<Optional<Task>> find(PageOptions page) {
        return client.childrenPage(path, page)
                .thenCompose(children -> {
                    List<String> free = new ArrayList<>();
                    children.children().forEach(child -> {
                        Stat stat = child.stat().orElseThrow();
                        if (stat.numChildren() == 0) {
                            free.add(RecipePaths.prefix(path) + child.name());
                        }
                    });
                    return claimOne(free.iterator())
                            .thenCompose(task -> task.isPresent() || !children.hasNextPage()
                                    ? CompletableFuture.completedFuture(task)
                                    : find(page.after(children.nextPageToken())));
                })
                .exceptionallyCompose(failure -> {
                    if (Failures.is(failure, Reason.COMPACTED)) {
                        return find();
                    }
                    return Failures.is(failure, Reason.NO_NODE)
                            ? CompletableFuture.completedFuture(Optional.empty())
                            : CompletableFuture.failedFuture(failure);
                });
    }

    /** Claims the first of these tasks that no other worker claims concurrently. */
    private CompletableFuture<Optional<Task>> claimOne(Iterator<String> free) {
        if (!free.hasNext()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        String znode = free.next();
        return client.create(znode + CLAIM, null, CreateOptions.ephemeral())
                .thenCompose(claim -> client.get(znode, ReadOptions.session())
                        .thenApply(task -> Optional.of(new Task(znode, task.data(), claim)))
                        .whenComplete((task, failure) -> {
                            if (failure != null) {
                                new Removal(client, claim, new CompletableFuture<>()).begin();
                            }
                        }))
                .exceptionallyCompose(
                        failure -> Failures.is(failure, Reason.NODE_EXISTS) || Failures.is(failure, Reason.NO_NODE)
                                ? claimOne(free)
                                : CompletableFuture.failedFuture(failure));
    }

    /**
     * Waits for a task. Cancelling the future ends the wait; a task that is claimed at that moment returns to the
     * queue. Fails with SESSION_EXPIRED or CLOSED when the session ends.
     */
    public CompletableFuture<Task> take() {
        CompletableFuture<Task> taken = new CompletableFuture<>();
        Taking taking = new Taking(taken);
        WatchOptions changes = WatchOptions.all()
                .ofTypes(Set.of(WatchEvent.Type.CREATED, WatchEvent.Type.DELETED))
                .toDepth(2);
        var _ = client.create(path, null, Gate.IF_MISSING)
                .thenCompose(created -> client.addWatch(path, WatchMode.PERSISTENT_RECURSIVE, changes, taking))
                .whenComplete((watch, failure) -> {
                    if (failure != null) {
                        taken.completeExceptionally(Failures.cause(failure));
                    } else {
                        var unusedEnd = taken.whenComplete((task, end) -> {
                            var unusedWatch = watch.remove();
                        });
                        taking.look();
                    }
                });
        return taken;
    }

    /** Looks for a task, and again after changes. Used on the callback thread. */
    private final class Taking implements WatchListener {
        private final CompletableFuture<Task> taken;
        private final Retries retries = new Retries();
        private boolean isLooking;
        private boolean hasChanged;

        Taking(CompletableFuture<Task> taken) {
            this.taken = taken;
        }

        @Override
        public synchronized void changed(WatchEvent event) {
            hasChanged = true;
            if (!isLooking) {
                look();
            }
        }

        @Override
        public void ended(GroveException why) {
            taken.completeExceptionally(why);
        }

        synchronized void look() {
            isLooking = !taken.isDone();
            hasChanged = false;
            if (isLooking) {
                var _ = poll().whenComplete((found, failure) -> {
                    if (failure == null) {
                        found.ifPresentOrElse(this::found, this::foundNone);
                    } else if (Failures.isTemporary(failure)) {
                        retries.later(this::look);
                    } else {
                        taken.completeExceptionally(Failures.cause(failure));
                    }
                });
            }
        }

        private void found(Task task) {
            if (!taken.complete(task)) {
                task.leave();
            }
        }

        private synchronized void foundNone() {
            isLooking = false;
            if (hasChanged) {
                look();
            }
        }
    }

    /** A task that this client has, as long as its session lives. Thread-safe. */
    public final class Task {
        private final String znode;
        private final byte[] data;
        private final Created claim;

        Task(String znode, byte @Nullable [] data, Created claim) {
            this.znode = znode;
            this.claim = claim;
            this.data = data == null ? new byte[0] : data;
        }

        /** The data with which the task was added. */
        public byte[] data() {
            return data.clone();
        }

        /** The path of the task's znode, which identifies the task and sorts by age. */
        public String znode() {
            return znode;
        }

        /** Returns a task that the application never received to the queue, retrying as often as necessary. */
        void leave() {
            new Removal(client, claim, new CompletableFuture<>()).begin();
        }

        /**
         * Removes the task from the queue, atomically with these writes. A task's results are therefore written only
         * once, even if a worker was presumed dead and another worker has done the task, too. Fails with NO_NODE or
         * BAD_VERSION when this client does not have the task any more.
         */
        public CompletableFuture<Void> finish(List<Operation> results) {
            List<Operation> all = new ArrayList<>(List.of(
                    Operation.delete(claim.path(), DeleteOptions.ifMzxid(claim.zxid())),
                    Operation.delete(znode, DeleteOptions.any())));
            all.addAll(results);
            return client.commit(all).thenApply(committed -> null);
        }

        /** Removes the task from the queue, without writing results. */
        public CompletableFuture<Void> finish() {
            return finish(List.of());
        }

        /** Gives the task back to the queue, where it is again the oldest. */
        public CompletableFuture<Void> giveBack() {
            return client.delete(claim.path(), DeleteOptions.ifMzxid(claim.zxid()))
                    .thenApply(deleted -> null);
        }
    }
}
