package io.grove.server.shares;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A queue in which tenants take turns, within a tenant its addresses, then users, then connections. The items of one
 * connection stay in order. Not thread-safe.
 *
 * @param <T> items
 */
public final class OwnerQueue<T> {
    private final Group<T> all = new Group<>();

    /** A connection has items; every wider group has parts, in the order of their turns. No part is empty. */
    private static final class Group<T> {
        private final Map<Object, Group<T>> parts = new LinkedHashMap<>(2);
        private final ArrayDeque<T> items = new ArrayDeque<>(1);

        boolean isEmpty() {
            return parts.isEmpty() && items.isEmpty();
        }

        @Nullable T poll() {
            if (parts.isEmpty()) {
                return items.pollFirst();
            }
            Map.Entry<Object, Group<T>> first = parts.entrySet().iterator().next();
            Group<T> part = first.getValue();
            T item = part.poll();
            parts.remove(first.getKey());
            if (!part.isEmpty()) {
                parts.put(first.getKey(), part);
            }
            return item;
        }

        boolean remove(Owner owner, int level, T item) {
            if (level == Owner.LEVELS) {
                return items.remove(item);
            }
            Group<T> part = parts.get(owner.group(level));
            boolean isRemoved = part != null && part.remove(owner, level + 1, item);
            if (part != null && part.isEmpty()) {
                parts.remove(owner.group(level));
            }
            return isRemoved;
        }
    }

    /** Adds an item after the others of its connection. */
    public void add(Owner owner, T item) {
        Group<T> group = all;
        for (int level = 0; level < Owner.LEVELS; level++) {
            group = group.parts.computeIfAbsent(owner.group(level), key -> new Group<>());
        }
        group.items.addLast(item);
    }

    /** Removes the next item; null when the queue is empty. */
    public @Nullable T poll() {
        return all.poll();
    }

    /** Removes an item out of turn; returns false if it does not wait. */
    public boolean remove(Owner owner, T item) {
        return all.remove(owner, 0, item);
    }

    /** Removes all items, in the order of their turns. */
    public List<T> drain() {
        List<T> items = new ArrayList<>();
        for (T item = poll(); item != null; item = poll()) {
            items.add(item);
        }
        return items;
    }

    /** Whether no item waits. */
    public boolean isEmpty() {
        return all.isEmpty();
    }
}
