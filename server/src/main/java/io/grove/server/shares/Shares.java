package io.grove.server.shares;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A pool of revocable slots. A single client may use all of them. When the pool is full, an item of the largest holder
 * is evicted: the tenant with the most slots, within it the address with the most, then the user, then the connection.
 *
 * <p>Idle items are evicted before busy ones, except that a holder of more than an eighth of the pool always loses an
 * item before smaller holders. Among equals, the least recently used item is evicted.
 *
 * <p>An eviction scans all items, so a pool should have no more than a few thousand. Not thread-safe.
 *
 * @param <T> items, compared by {@code equals}
 */
public final class Shares<T> {
    private static final int LARGE_PART = 8;

    private final int size;
    private final Predicate<T> isIdle;

    /** Least recently used first. */
    private final Map<T, Owner> owners = new LinkedHashMap<>();

    /**
     * An empty pool.
     *
     * @param isIdle whether evicting an item costs its owner little; an idle newcomer does not displace a busy item of
     *     an equal holder
     */
    public Shares(int size, Predicate<T> isIdle) {
        this.size = size;
        this.isIdle = isIdle;
    }

    /**
     * Adds an item, or records another use of it.
     *
     * @return the evicted item, which may be the new one; null if a slot was free
     */
    public @Nullable T add(Owner owner, T item) {
        owners.remove(item);
        owners.put(item, owner);
        if (owners.size() <= size) {
            return null;
        }
        T victim = victim(item);
        owners.remove(victim);
        return victim;
    }

    /** Records a use of an item, if it has a slot. */
    public void use(T item) {
        Owner owner = owners.remove(item);
        if (owner != null) {
            owners.put(item, owner);
        }
    }

    /** Frees an item's slot; returns false if it has none. */
    public boolean remove(T item) {
        return owners.remove(item) != null;
    }

    private T victim(T newcomer) {
        List<Map.Entry<T, Owner>> large = ofLargest(List.copyOf(owners.entrySet()), Math.max(1, size / LARGE_PART));
        List<Map.Entry<T, Owner>> idle = large.stream()
                .filter(held -> !held.getKey().equals(newcomer) && isIdle.test(held.getKey()))
                .toList();
        List<Map.Entry<T, Owner>> equals = ofLargest(idle.isEmpty() ? large : idle, 0);
        boolean isRejected = equals.getLast().getKey().equals(newcomer) && isIdle.test(newcomer);
        return isRejected ? newcomer : equals.getFirst().getKey();
    }

    /** Narrows items to those of the largest holders, level by level, while these hold more than a given number. */
    private List<Map.Entry<T, Owner>> ofLargest(List<Map.Entry<T, Owner>> items, int moreThan) {
        List<Map.Entry<T, Owner>> left = items;
        for (int next = 0; next < Owner.LEVELS; next++) {
            int level = next;
            Map<Object, Integer> counts = new HashMap<>();
            left.forEach(held -> counts.merge(held.getValue().wholeGroup(level), 1, Integer::sum));
            Integer most = Collections.max(counts.values());
            if (most <= moreThan) {
                break;
            }
            left = left.stream()
                    .filter(held -> most.equals(counts.get(held.getValue().wholeGroup(level))))
                    .toList();
        }
        return left;
    }
}
