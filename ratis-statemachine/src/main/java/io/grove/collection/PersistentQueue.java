package io.grove.collection;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An immutable queue. Adding and removing copy nothing, and take constant time on average; a value is found by its
 * index in O(log n). A queue does not refer to values that were removed from it.
 *
 * <p>It consists of two stacks: values are added to one, which is reversed when the other is used up.
 *
 * @param <V> values
 */
public final class PersistentQueue<V> {
    private static final PersistentQueue<?> EMPTY = new PersistentQueue<>(null, null);

    /** The oldest value is on top. Null only if the queue is empty. */
    private final @Nullable Stack<V> front;

    /** The newest value is on top. */
    private final @Nullable Stack<V> back;

    /** A stack with links that skip 2^k - 1 values (Myers: "An Applicative Random-Access Stack", 1983). */
    private static final class Stack<V> {
        private final V value;
        private final int size;
        private final @Nullable Stack<V> next;
        private final @Nullable Stack<V> skip;

        Stack(V value, @Nullable Stack<V> next) {
            this.value = value;
            this.size = sizeOf(next) + 1;
            this.next = next;
            Stack<V> far = next == null ? null : next.skip;
            this.skip = far != null && sizeOf(next) - far.size == far.size - sizeOf(far.skip) ? far.skip : next;
        }

        /** The value that was on top when the stack had this size. */
        V topAt(int wanted) {
            Stack<V> at = this;
            while (at.size > wanted) {
                at = Objects.requireNonNull(sizeOf(at.skip) >= wanted ? at.skip : at.next);
            }
            return at.value;
        }
    }

    private PersistentQueue(@Nullable Stack<V> front, @Nullable Stack<V> back) {
        this.front = front;
        this.back = back;
    }

    /** The queue without values. */
    @SuppressWarnings("unchecked")
    public static <V> PersistentQueue<V> empty() {
        return (PersistentQueue<V>) EMPTY;
    }

    private static int sizeOf(@Nullable Stack<?> stack) {
        return stack == null ? 0 : stack.size;
    }

    /** Number of values. */
    public int size() {
        return sizeOf(front) + sizeOf(back);
    }

    /** The value at an index, where 0 is the oldest. */
    public V get(int index) {
        int inFront = sizeOf(front);
        return Objects.checkIndex(index, size()) < inFront
                ? Objects.requireNonNull(front).topAt(inFront - index)
                : Objects.requireNonNull(back).topAt(index - inFront + 1);
    }

    /** This queue without its oldest values, and with a new one. */
    public PersistentQueue<V> shifted(int removed, V added) {
        Objects.checkIndex(removed, size() + 1);
        Stack<V> oldest = front;
        Stack<V> newest = back;
        for (int i = 0; i < removed; i++) {
            oldest = Objects.requireNonNull(oldest).next;
            for (boolean isUsedUp = oldest == null; isUsedUp && newest != null; newest = newest.next) {
                oldest = new Stack<>(newest.value, oldest);
            }
        }
        return oldest == null
                ? new PersistentQueue<>(new Stack<>(added, null), null)
                : new PersistentQueue<>(oldest, new Stack<>(added, newest));
    }

    /** All values, the oldest first. */
    public List<V> toList() {
        List<V> values = new ArrayList<>(size());
        for (Stack<V> at = front; at != null; at = at.next) {
            values.add(at.value);
        }
        for (Stack<V> at = back; at != null; at = at.next) {
            values.add(at.value);
        }
        Collections.reverse(values.subList(sizeOf(front), values.size()));
        return values;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PersistentQueue<?> queue && toList().equals(queue.toList());
    }

    @Override
    public int hashCode() {
        return toList().hashCode();
    }

    @Override
    public String toString() {
        return toList().toString();
    }
}
