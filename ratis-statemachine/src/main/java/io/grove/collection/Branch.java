package io.grove.collection;

import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** An inner node, whose children all have the same depth: each key is the first key of the child at the same index. */
final class Branch<K extends Comparable<? super K>, V> extends Node<K, V> {
    private final Object[] children;

    private Branch(Object[] keys, Object[] children) {
        super(keys);
        this.children = children;
    }

    /** A new root over the two halves of an overfull root. */
    static <K extends Comparable<? super K>, V> Branch<K, V> ofHalves(Node<K, V> overfull) {
        return new Branch<K, V>(new Object[] {overfull.key(0)}, new Object[] {overfull}).split(0, overfull, true);
    }

    /** A branch over these nodes, in their order. */
    static <K extends Comparable<? super K>, V> Branch<K, V> over(List<Node<K, V>> children) {
        return new Branch<>(children.stream().map(child -> child.key(0)).toArray(), children.toArray());
    }

    @SuppressWarnings("unchecked")
    Node<K, V> child(int index) {
        return (Node<K, V>) children[index];
    }

    /** Index of the child that holds the key, if any does. */
    int indexOf(K key) {
        return Math.max(0, floor(key));
    }

    private boolean isLast(int index) {
        return index == children.length - 1;
    }

    @Override
    @Nullable V get(K key) {
        return child(indexOf(key)).get(key);
    }

    @Override
    K lastKey() {
        return child(width() - 1).lastKey();
    }

    @Override
    Node<K, V> replace(K key, V value) {
        int index = indexOf(key);
        return replaceChild(index, child(index).replace(key, value));
    }

    @Override
    Node<K, V> insert(K key, V value, boolean isRightEdge) {
        int index = Math.max(0, floorOfNew(key));
        boolean isChildRightEdge = isRightEdge && isLast(index);
        Node<K, V> changed = child(index).insert(key, value, isChildRightEdge);
        return changed.isOverfull() ? split(index, changed, isChildRightEdge) : replaceChild(index, changed);
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // An unchanged node is the same object.
    Node<K, V> minus(K key, boolean isRightEdge) {
        int index = indexOf(key);
        boolean isChildRightEdge = isRightEdge && isLast(index);
        Node<K, V> changed = child(index).minus(key, isChildRightEdge);
        if (changed == child(index)) {
            return this;
        }
        if (changed.width() == 0) {
            return new Branch<>(ArrayCopies.remove(keys, index), ArrayCopies.remove(children, index));
        }
        if (changed.width() >= WIDTH_MIN || isChildRightEdge) {
            return replaceChild(index, changed);
        }
        return index > 0
                ? rebalance(index - 1, child(index - 1).join(changed))
                : rebalance(index, changed.join(child(index + 1)));
    }

    @SuppressWarnings("ReferenceEquality") // The keys can be shared if the first key is the same object.
    private Branch<K, V> replaceChild(int index, Node<K, V> child) {
        Object[] keysAfter = child.key(0) == keys[index] ? keys : ArrayCopies.replace(keys, index, child.key(0));
        return new Branch<>(keysAfter, ArrayCopies.replace(children, index, child));
    }

    private Branch<K, V> split(int index, Node<K, V> overfull, boolean isChildRightEdge) {
        int cut = overfull.cut(isChildRightEdge);
        return replaceChild(index, overfull.part(0, cut)).withChild(index + 1, overfull.part(cut, overfull.width()));
    }

    private Branch<K, V> withChild(int index, Node<K, V> child) {
        return new Branch<>(ArrayCopies.insert(keys, index, child.key(0)), ArrayCopies.insert(children, index, child));
    }

    /** Replaces two neighbours by their joined node or, if that is too wide, by two nodes of equal width. */
    private Branch<K, V> rebalance(int index, Node<K, V> joined) {
        if (joined.isOverfull()) {
            int cut = joined.width() / 2;
            return replaceChild(index, joined.part(0, cut)).replaceChild(index + 1, joined.part(cut, joined.width()));
        }
        Branch<K, V> shorter =
                new Branch<>(ArrayCopies.remove(keys, index + 1), ArrayCopies.remove(children, index + 1));
        return shorter.replaceChild(index, joined);
    }

    @Override
    Node<K, V> part(int from, int to) {
        return new Branch<>(ArrayCopies.part(keys, from, to), ArrayCopies.part(children, from, to));
    }

    @Override
    Node<K, V> join(Node<K, V> right) {
        Branch<K, V> other = (Branch<K, V>) right;
        return new Branch<>(ArrayCopies.join(keys, other.keys), ArrayCopies.join(children, other.children));
    }

    @Override
    Node<K, V> withoutSingleBranches() {
        return width() == 1 ? child(0).withoutSingleBranches() : this;
    }

    @Override
    void forEach(BiConsumer<? super K, ? super V> action) {
        for (int i = 0; i < children.length; i++) {
            child(i).forEach(action);
        }
    }
}
