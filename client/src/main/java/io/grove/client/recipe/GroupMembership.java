package io.grove.client.recipe;

import io.grove.client.CreateOptions;
import io.grove.client.CreateParents;
import io.grove.client.DeleteOptions;
import io.grove.client.GroveClient;
import io.grove.client.GroveException.Reason;
import io.grove.client.IfExists;
import io.grove.client.OperationResult;
import io.grove.client.ReadOptions;
import io.grove.client.Watch;
import io.grove.client.WatchMode;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A group of named members, each an ephemeral znode: when a member leaves or its session ends, its znode is deleted.
 * Thread-safe.
 *
 * <p>{@link #join}, {@link #leave} and {@link #watch} survive lost connections, ensembles without a majority and
 * overload, as long as the session lives, so that their outcome is always known. A caller that stops waiting for a
 * {@code join} calls {@code leave}, which takes effect after it.
 */
public final class GroupMembership {
    private final GroveClient client;
    private final String path;

    /**
     * A group at this path. If the path is missing, it is created with its parents, as persistent znodes.
     *
     * @param client the client whose session owns the memberships
     * @param path a znode for this group only
     */
    public GroupMembership(GroveClient client, String path) {
        this.client = client;
        this.path = path;
    }

    /**
     * Joins with this name, until {@link #leave} or the end of the session. Errors: NODE_EXISTS when another member has
     * the name.
     *
     * @param data what others can read about the member
     */
    public CompletableFuture<Void> join(String name, byte[] data) {
        return client.patient()
                .create(path + "/" + name, data, CreateOptions.ephemeral().withParents(CreateParents.PERSISTENT))
                .thenApply(created -> null);
    }

    /** Leaves; harmless when there is no such member. */
    public CompletableFuture<Void> leave(String name) {
        return client.patient()
                .delete(path + "/" + name, DeleteOptions.any())
                .thenApply(deleted -> true)
                .exceptionally(failure -> Failures.without(Reason.NO_NODE, failure, false))
                .thenApply(wasMember -> null);
    }

    /** The names of the current members, sorted. */
    public CompletableFuture<List<String>> members() {
        return members(client);
    }

    private CompletableFuture<List<String>> members(GroveClient reader) {
        return reader.children(path, ReadOptions.session())
                .thenApply(children -> children.names())
                .exceptionally(failure -> Failures.without(Reason.NO_NODE, failure, List.of()));
    }

    /**
     * Passes the current members to the listener, and again after every change. Several quick changes may lead to one
     * call; the last call always has the latest state. Ends with the session, or when the watch is removed. Exceptions
     * of the listener are logged.
     */
    public CompletableFuture<Watch> watch(Consumer<List<String>> listener) {
        GroveClient patient = client.patient();
        ChildrenWatch<List<String>> watch = new ChildrenWatch<>(
                changes -> patient.addWatch(path, WatchMode.PERSISTENT, changes), () -> members(patient), listener);
        return ensureGroup(patient).thenCompose(done -> watch.begin());
    }

    private CompletableFuture<OperationResult.Created> ensureGroup(GroveClient patient) {
        return patient.create(
                path, null, CreateOptions.persistent().ifExists(IfExists.KEEP).withParents(CreateParents.PERSISTENT));
    }
}
