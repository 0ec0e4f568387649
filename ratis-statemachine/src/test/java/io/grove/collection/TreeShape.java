package io.grove.collection;

/** Checks the rules of the shape that {@link Node} describes. A violation throws {@link IllegalStateException}. */
final class TreeShape {
    private TreeShape() {}

    static void check(PersistentSortedMap<?, ?> map) {
        Node<?, ?> root = map.root();
        int counted = root == null ? 0 : check(root, true, true);
        if (counted != map.size()) {
            throw new IllegalStateException("map of size " + map.size() + " has " + counted + " entries");
        }
    }

    /** Checks a subtree, and counts its entries. */
    static <K extends Comparable<? super K>, V> int check(Node<K, V> node, boolean isRoot, boolean isRightEdge) {
        checkKeys(node, isRoot || isRightEdge ? 1 : Node.WIDTH_MIN);
        if (node instanceof Branch<K, V> branch) {
            return checkChildren(branch, isRightEdge);
        }
        int values = ((Leaf<K, V>) node).values.length;
        if (values != node.width()) {
            throw new IllegalStateException("leaf has " + node.width() + " keys and " + values + " values");
        }
        return values;
    }

    private static <K extends Comparable<? super K>, V> void checkKeys(Node<K, V> node, int least) {
        if (node.width() < least || node.isOverfull()) {
            throw new IllegalStateException(
                    "node has " + node.width() + " keys, not " + least + " to " + Node.WIDTH_MAX);
        }
        for (int i = 1; i < node.width(); i++) {
            if (node.key(i - 1).compareTo(node.key(i)) >= 0) {
                throw new IllegalStateException("key " + node.key(i) + " stands after " + node.key(i - 1));
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // A branch shares its children's first keys.
    private static <K extends Comparable<? super K>, V> int checkChildren(Branch<K, V> branch, boolean isRightEdge) {
        int counted = 0;
        for (int i = 0; i < branch.width(); i++) {
            Node<K, V> child = branch.child(i);
            boolean isLast = i == branch.width() - 1;
            if (child.keys[0] != branch.keys[i]) {
                throw new IllegalStateException("child begins with " + child.key(0) + ", not " + branch.key(i));
            }
            if (!isLast && child.lastKey().compareTo(branch.key(i + 1)) >= 0) {
                throw new IllegalStateException("child ends with " + child.lastKey() + ", after " + branch.key(i + 1));
            }
            if (depth(child) != depth(branch.child(0))) {
                throw new IllegalStateException("leaves at different depths under " + branch.key(i));
            }
            counted += check(child, false, isRightEdge && isLast);
        }
        return counted;
    }

    /** Number of levels of nodes. */
    static int depth(PersistentSortedMap<?, ?> map) {
        Node<?, ?> root = map.root();
        return root == null ? 0 : depth(root);
    }

    private static int depth(Node<?, ?> node) {
        return node instanceof Branch<?, ?> branch ? depth(branch.child(0)) + 1 : 1;
    }
}
