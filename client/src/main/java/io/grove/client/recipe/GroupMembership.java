package io.grove.client.recipe;

import io.grove.client.Child;
import io.grove.client.Children;
import io.grove.client.GroveClient;
import io.grove.client.GroveException.Reason;
import io.grove.client.ListOptions;
import io.grove.client.ListOptions.Detail;
import io.grove.client.ReadOptions;
import io.grove.client.Watch;
import io.grove.client.WatchMode;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A group of named members, each an ephemeral znode: when a member leaves or its session ends, its znode is deleted.
 * Thread-safe.
 *
 * <p>{@link #join}, {@link #leave} and {@link #watch} survive lost connections and ensembles without a majority, as
 * long as the session lives. A client's joins and leaves of one name take effect in the order of the calls.
 */
public final class GroupMembership {
    private static final Logger LOG = LoggerFactory.getLogger(GroupMembership.class);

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
        this.path = RecipePaths.checked(path);
    }

    /**
     * Joins with this name, until {@link #leave} or the end of the session. If another session has the name, waits for
     * at most twice the session timeout plus 2 s, or until {@code leave} or a cancellation. Fails with NODE_EXISTS
     * after the wait, and immediately for a persistent znode or a member of this session. Failures are also logged.
     *
     * @param name the name of the member, without {@code /}
     * @param data what others can read about the member
     */
    @SuppressWarnings("NullAway") // A future of Void completes with null.
    public CompletableFuture<Void> join(String name, byte[] data) {
        CompletableFuture<Void> joined = RecipePaths.ifName(
                name, () -> new NamedEphemeral(client, RecipePaths.prefix(path) + name).create(data, created -> null));
        var _ = joined.whenComplete((done, failure) -> {
            if (failure != null && !joined.isCancelled() && !Failures.isSessionOver(failure)) {
                LOG.warn("event=group_not_joined path={} name={} reason=\"{}\"", path, name, failure.getMessage());
            }
        });
        return joined;
    }

    /** Leaves. Does nothing if there is no such member, or if the member belongs to another session. */
    public CompletableFuture<Void> leave(String name) {
        return RecipePaths.ifName(name, () -> new NamedEphemeral(client, RecipePaths.prefix(path) + name).delete());
    }

    /** The names of the current members, sorted. */
    public CompletableFuture<List<String>> members() {
        return read(client, Detail.NAME).thenApply(GroupMembership::names);
    }

    /** Completes with an empty result if the group has no members or does not exist. */
    private CompletableFuture<Optional<Children>> read(GroveClient reader, Detail detail) {
        return reader.children(path, ListOptions.names().withDetail(detail), ReadOptions.session())
                .thenApply(children -> children.names().isEmpty() ? Optional.<Children>empty() : Optional.of(children))
                .exceptionally(failure -> Failures.without(Reason.NO_NODE, failure, Optional.empty()));
    }

    private static List<String> names(Optional<Children> members) {
        return members.map(Children::names).orElse(List.of());
    }

    private static SortedMap<String, byte[]> data(Optional<Children> members) {
        SortedMap<String, byte[]> data = new TreeMap<>();
        for (Child member : members.map(Children::children).orElse(List.of())) {
            data.put(member.name(), Objects.requireNonNullElseGet(member.data(), () -> new byte[0]));
        }
        return data;
    }

    /** The parent's pzxid reveals a restarted member without reading the members' znodes, which may be unreadable. */
    private static long version(Optional<Children> members) {
        return members.map(children -> children.stat().pzxid()).orElse(0L);
    }

    /**
     * Passes the current members to the listener, and again whenever a member joins or leaves. Several quick changes
     * may lead to one call; the last call always has the latest state. A member that restarts under the same name is a
     * change, so a list can equal the previous one. Needs no write permission. Ends with the session, or when the watch
     * is removed. Exceptions of the listener are logged.
     */
    public CompletableFuture<Watch> watch(Consumer<List<String>> listener) {
        return watch(Detail.NAME, members -> listener.accept(names(members)));
    }

    /**
     * Like {@link #watch(Consumer)}, but passes the data of each member by its name; empty for a member without data.
     * Needs the permission to read each member. Setting a member's data is not a change; a {@link TreeCache} reports
     * that, too.
     */
    public CompletableFuture<Watch> watchWithData(Consumer<SortedMap<String, byte[]>> listener) {
        return watch(Detail.DATA, members -> listener.accept(data(members)));
    }

    private CompletableFuture<Watch> watch(Detail detail, Consumer<Optional<Children>> listener) {
        GroveClient patient = client.patient();
        ChildrenWatch<Optional<Children>> watch = new ChildrenWatch<>(
                changes -> patient.addWatch(path, WatchMode.PERSISTENT, changes),
                () -> read(patient, detail),
                GroupMembership::version,
                listener);
        return patient.create(path, null, Gate.IF_MISSING)
                .handle((created, failure) -> failure == null || Failures.without(Reason.NO_AUTH, failure, true))
                .thenCompose(done -> watch.begin());
    }
}
