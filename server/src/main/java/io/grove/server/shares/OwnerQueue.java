package io.grove.server.shares;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A hierarchical round-robin queue: among tenants, then a tenant's addresses, then users, then connections. The items
 * of one connection stay in order. Not thread-safe.
 *
 * @param <T> items
 */
public final class OwnerQueue<T> {
    private final Group<T> all = new Group<>();

    /** A connection's group has items; every wider group has subgroups, in round-robin order. No subgroup is empty. */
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
            return poll(key -> true);
        }

        /** Takes an item of the next subgroup whose key is accepted. */
        @Nullable T poll(Predicate<Object> accepts) {
            for (Map.Entry<Object, Group<T>> next : parts.entrySet()) {
                if (accepts.test(next.getKey())) {
                    return pollFrom(next.getKey(), next.getValue());
                }
            }
            return null;
        }

        private @Nullable T pollFrom(Object key, Group<T> part) {
            T item = part.poll();
            parts.remove(key);
            if (!part.isEmpty()) {
                parts.put(key, part);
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

    /** Removes the next item of the accepted tenants; null when they have none. The others keep their positions. */
    public @Nullable T poll(Predicate<String> acceptsTenant) {
        return all.poll(tenant -> acceptsTenant.test((String) tenant));
    }

    /** Removes a specific item; returns false if it is not queued. */
    public boolean remove(Owner owner, T item) {
        return all.remove(owner, 0, item);
    }

    /** Removes all items, in round-robin order. */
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
