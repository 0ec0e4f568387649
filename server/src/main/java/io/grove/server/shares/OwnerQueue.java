package io.grove.server.shares;

import io.grove.server.collection.FairQueue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A queue in which addresses take turns, within an address its users, and within a user its connections. The items of
 * one connection stay in order. Not thread-safe.
 *
 * @param <T> items
 */
public final class OwnerQueue<T> {
    /** For each waiting item, its address has an entry here, and its user has one in the queue of the address. */
    private final FairQueue<Object, Object> addresses = new FairQueue<>();

    private final Map<Object, FairQueue<Object, Object>> usersByAddress = new HashMap<>();
    private final Map<Object, FairQueue<Object, T>> itemsByUser = new HashMap<>();

    /** Adds an item after the others of its connection. */
    public void add(Owner owner, T item) {
        Object address = owner.group(0);
        Object user = owner.group(1);
        addresses.add(address, address);
        usersByAddress.computeIfAbsent(address, key -> new FairQueue<>()).add(user, user);
        itemsByUser.computeIfAbsent(user, key -> new FairQueue<>()).add(owner, item);
    }

    /** Removes the next item; null when the queue is empty. */
    public @Nullable T poll() {
        Object address = addresses.poll();
        return address == null ? null : poll(itemsByUser, poll(usersByAddress, address));
    }

    private static <V> V poll(Map<Object, FairQueue<Object, V>> queues, Object group) {
        V next =
                Objects.requireNonNull(Objects.requireNonNull(queues.get(group)).poll());
        queues.computeIfPresent(group, (key, queue) -> queue.isEmpty() ? null : queue);
        return next;
    }

    /** Removes an item out of turn; returns false if it does not wait. */
    public boolean remove(Owner owner, T item) {
        Object address = owner.group(0);
        Object user = owner.group(1);
        return remove(itemsByUser, user, owner, item)
                && remove(usersByAddress, address, user, user)
                && addresses.remove(address, address);
    }

    /** Removes all items, in the order of their turns. */
    public List<T> drain() {
        List<T> all = new ArrayList<>();
        for (T item = poll(); item != null; item = poll()) {
            all.add(item);
        }
        return all;
    }

    /** Whether no item waits. */
    public boolean isEmpty() {
        return addresses.isEmpty();
    }

    private static <V> boolean remove(Map<Object, FairQueue<Object, V>> queues, Object group, Object line, V item) {
        FairQueue<Object, V> found = queues.get(group);
        boolean isRemoved = found != null && found.remove(line, item);
        queues.computeIfPresent(group, (key, queue) -> queue.isEmpty() ? null : queue);
        return isRemoved;
    }
}
