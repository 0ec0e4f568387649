package io.grove.tree;

import io.grove.collection.PersistentSortedMap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Builds a tree from its znodes in the order of {@link TreeWalk}: the root first, a parent before its children,
 * children in the order of their names. It does not copy paths. It throws {@link IllegalArgumentException} for
 * inconsistent znodes, because they come from a file. Not thread-safe.
 */
public final class TreeLoader {
    /**
     * A znode whose children are still being added.
     * @param firstChild the index of its first child in {@link #names} and {@link #children}
     */
    private record Open(ZnodePath path, Znode znode, int numChildren, int firstChild) {}

    private final Deque<Open> open = new ArrayDeque<>();

    /**
     * The completed children of all znodes whose children are still being added; the deepest znode's children come
     * last.
     */
    private final List<Znode> children = new ArrayList<>();

    private final List<String> names = new ArrayList<>();
    private final ZnodeVisitor visitor;
    private int count;
    private long restrictedCount;

    /** A loader that only builds the tree. */
    public TreeLoader() {
        this((path, znode) -> {});
    }

    /** A loader that passes each completed znode to a visitor, a parent after its children. */
    public TreeLoader(ZnodeVisitor visitor) {
        this.visitor = visitor;
    }

    /**
     * Adds the next znode.
     *
     * @param path its path
     * @param stat its metadata; its number of children must follow
     * @param createCount how often a child was created in it
     * @param acl its access control list
     * @param data its data, null and empty differ
     */
    public void add(ZnodePath path, Stat stat, long createCount, Acl acl, byte @Nullable [] data) {
        if ((count == 0) != path.isRoot()) {
            throw new IllegalArgumentException("znode " + path + " at index " + count + ": the root comes first");
        }
        if (!path.isRoot()) {
            closeUpToParentOf(path);
        }
        Znode znode = Znode.restored(stat, createCount, shared(acl), data);
        open.push(new Open(path, znode, stat.numChildren(), children.size()));
        count++;
        restrictedCount += ZnodeTree.restrictions(acl);
    }

    /** Returns the tree. The loader must not be used afterwards. */
    public ZnodeTree finish() {
        if (open.isEmpty()) {
            throw new IllegalArgumentException("a tree without a root");
        }
        while (open.size() > 1) {
            closeLast();
        }
        return new ZnodeTree(completed(), restrictedCount);
    }

    /** Shares the parent's ACL instance if the ACL is equal, as it is for most znodes. */
    private Acl shared(Acl acl) {
        if (acl.isOpen()) {
            return Acl.OPEN;
        }
        boolean isLikeParent = !open.isEmpty() && open.getFirst().znode.acl().equals(acl);
        return isLikeParent ? open.getFirst().znode.acl() : acl;
    }

    private void closeUpToParentOf(ZnodePath path) {
        while (!path.isChildOf(open.getFirst().path)) {
            if (open.size() == 1) {
                throw new IllegalArgumentException("PARENT_EXISTS: znode " + path + " has no parent before it");
            }
            closeLast();
        }
    }

    private void closeLast() {
        String name = open.getFirst().path.name();
        Znode znode = completed();
        names.add(name);
        children.add(znode);
    }

    private Znode completed() {
        Open last = open.pop();
        int found = children.size() - last.firstChild;
        if (found != last.numChildren) {
            throw new IllegalArgumentException(
                    "znode " + last.path + " has " + found + " children, not " + last.numChildren);
        }
        Znode znode = found == 0 ? last.znode : last.znode.withChildren(takeChildren(last.firstChild));
        visitor.visit(last.path, znode);
        return znode;
    }

    private PersistentSortedMap<String, Znode> takeChildren(int first) {
        List<String> takenNames = names.subList(first, names.size());
        List<Znode> taken = children.subList(first, children.size());
        PersistentSortedMap<String, Znode> byName = PersistentSortedMap.ofSorted(takenNames, taken);
        takenNames.clear();
        taken.clear();
        return byName;
    }
}
