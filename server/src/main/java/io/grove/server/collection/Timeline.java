package io.grove.server.collection;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Values in ascending time order, in any time unit: appended at the end, removed from the front, and found by binary
 * search. Stored in ring buffers, to avoid an entry object per value. Not thread-safe.
 *
 * @param <V> values
 */
public final class Timeline<V> {
    private static final int CAPACITY_MIN = 16;

    /** Has the same length as {@link #values}, a power of two. */
    private long[] times = new long[CAPACITY_MIN];

    private @Nullable Object[] values = new Object[CAPACITY_MIN];

    /** Index of the oldest value. */
    private int start;

    private int size;

    /** Number of values. */
    public int size() {
        return size;
    }

    /** Whether there is no value. */
    public boolean isEmpty() {
        return size == 0;
    }

    /** Adds a value; throws {@link IllegalArgumentException} if its time is before the last value's. */
    public void add(long time, V value) {
        if (size > 0 && time < time(size - 1)) {
            throw new IllegalArgumentException(time + " is before " + time(size - 1));
        }
        if (size == times.length) {
            grow();
        }
        int position = index(size);
        times[position] = time;
        values[position] = value;
        size++;
    }

    private void grow() {
        long[] moreTimes = new long[2 * times.length];
        @Nullable Object[] moreValues = new Object[2 * times.length];
        int untilEnd = times.length - start;
        System.arraycopy(times, start, moreTimes, 0, untilEnd);
        System.arraycopy(times, 0, moreTimes, untilEnd, start);
        System.arraycopy(values, start, moreValues, 0, untilEnd);
        System.arraycopy(values, 0, moreValues, untilEnd, start);
        times = moreTimes;
        values = moreValues;
        start = 0;
    }

    /** Removes the oldest value. The timeline must not be empty. */
    public void removeFirst() {
        values[index(checked(0))] = null;
        start = index(1);
        size--;
    }

    /** Removes all values. */
    public void clear() {
        Arrays.fill(values, null);
        start = 0;
        size = 0;
    }

    /** The time at an index, where 0 is the oldest. */
    public long time(int position) {
        return times[index(checked(position))];
    }

    /** The value at an index, where 0 is the oldest. */
    @SuppressWarnings("unchecked")
    public V value(int position) {
        return (V) Objects.requireNonNull(values[index(checked(position))]);
    }

    /** The first value of exactly this time, or null. */
    public @Nullable V at(long time) {
        int position = positionFrom(time);
        return position < size && time(position) == time ? value(position) : null;
    }

    /** Index of the first value of this time or later; {@link #size} if there is none. */
    public int positionFrom(long time) {
        int low = 0;
        int high = size;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (time(middle) < time) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private int checked(int position) {
        if (position < 0 || position >= size) {
            throw new IndexOutOfBoundsException("place " + position + " of " + size);
        }
        return position;
    }

    private int index(int position) {
        return (start + position) & (times.length - 1);
    }
}
