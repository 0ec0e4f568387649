package io.grove.collection;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A node of the B+ tree under {@link PersistentSortedMap}. Immutable.
 *
 * <p>Rules of the shape: all leaves are at one depth; no node has more than {@link #WIDTH_MAX} keys; every node has at
 * least {@link #WIDTH_MIN}, except those on the right edge, which have at least one. Because of this exception, keys
 * that arrive in ascending order fill their nodes: a full node on the right edge is not halved, but a new one starts to
 * its right.
 *
 * <p>An update returns nodes that may break the bounds by one key; the owner of the node (its branch, or the map)
 * splits, merges or drops it.
 */
abstract class Node<K extends Comparable<? super K>, V> {
    static final int WIDTH_MAX = 32;
    static final int WIDTH_MIN = WIDTH_MAX / 2;

    /** Ascending. In a branch, the first key of each child. */
    final Object[] keys;

    Node(Object[] keys) {
        this.keys = keys;
    }

    /** The tree of these entries, which are in ascending order; its nodes are as full as possible. */
    static <K extends Comparable<? super K>, V> Node<K, V> ofSorted(List<K> keys, List<V> values) {
        List<Node<K, V>> level = new ArrayList<>();
        for (int i = 0; i < keys.size(); i += WIDTH_MAX) {
            int end = Math.min(i + WIDTH_MAX, keys.size());
            level.add(new Leaf<>(
                    keys.subList(i, end).toArray(), values.subList(i, end).toArray()));
        }
        while (level.size() > 1) {
            List<Node<K, V>> above = new ArrayList<>();
            for (int i = 0; i < level.size(); i += WIDTH_MAX) {
                above.add(Branch.over(level.subList(i, Math.min(i + WIDTH_MAX, level.size()))));
            }
            level = above;
        }
        return level.getFirst();
    }

    final int width() {
        return keys.length;
    }

    final boolean isOverfull() {
        return keys.length > WIDTH_MAX;
    }

    @SuppressWarnings("unchecked")
    final K key(int index) {
        return (K) keys[index];
    }

    /** Index of the last key that is not greater than {@code key}; -1 if all keys are greater. */
    final int floor(K key) {
        int low = 0;
        int high = keys.length - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = key(middle).compareTo(key);
            if (order == 0) {
                return middle;
            }
            if (order < 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return high;
    }

    /**
     * Like {@link #floor}, with a fast path for keys that are inserted in ascending order, such as sequential znode
     * names.
     */
    final int floorOfNew(K key) {
        int last = keys.length - 1;
        return key(last).compareTo(key) < 0 ? last : floor(key);
    }

    final boolean holdsAt(int index, K key) {
        return index >= 0 && key(index).compareTo(key) == 0;
    }

    /** Where to split an overfull node: in the middle, but on the right edge so that the left part is full. */
    final int cut(boolean isRightEdge) {
        return isRightEdge ? WIDTH_MAX : width() / 2;
    }

    abstract @Nullable V get(K key);

    abstract K lastKey();

    /** This node with a new value for an existing key. */
    abstract Node<K, V> replace(K key, V value);

    static IllegalStateException absent(Object key) {
        return new IllegalStateException("no key " + key + " whose value could be replaced");
    }

    /** This node with a new key. */
    abstract Node<K, V> insert(K key, V value, boolean isRightEdge);

    /** This node without the key; the same instance if the key is absent. */
    abstract Node<K, V> minus(K key, boolean isRightEdge);

    /** The entries from {@code from} (inclusive) to {@code to} (exclusive). */
    abstract Node<K, V> part(int from, int to);

    /** This node followed by its neighbour of the same depth. */
    abstract Node<K, V> join(Node<K, V> right);

    /** This node, or its first descendant, that is not a branch with a single child. */
    abstract Node<K, V> withoutSingleBranches();

    abstract void forEach(BiConsumer<? super K, ? super V> action);
}
