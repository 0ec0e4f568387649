package io.grove.tree;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A walk over a znode and its descendants: a parent before its children, children in the order of their names. It walks
 * the tree as it was at the beginning, whatever changes since. It uses an explicit stack, so that deep trees cannot
 * overflow the call stack. Not thread-safe.
 */
public final class TreeWalk {
    /**
     * A znode with children still to visit; the stack holds one level for the current znode and each of its ancestors.
     */
    private record Level(ZnodePath path, Iterator<Map.Entry<String, Znode>> children) {}

    private final Deque<Level> levels = new ArrayDeque<>();
    private final ZnodePath topPath;
    private final @Nullable Znode top;
    private final boolean sharesPaths;

    /** The current znode's path, or its parent's path while {@link #leafName} is set. */
    private ZnodePath path;

    /** Defers building a leaf's path: most znodes are leaves, and many walks do not ask for their paths. */
    private @Nullable String leafName;

    private @Nullable Znode znode;
    private int depth;
    private boolean isStarted;

    TreeWalk(ZnodePath topPath, @Nullable Znode top, boolean sharesPaths) {
        this.topPath = topPath;
        this.top = top;
        this.sharesPaths = sharesPaths;
        this.path = topPath;
    }

    /** Moves to the next znode, first to the top one; returns false when there is none left. */
    public boolean advance() {
        if (!isStarted) {
            isStarted = true;
            return top != null && stoppedAt(topPath, top);
        }
        while (!levels.isEmpty()) {
            Level level = levels.peek();
            if (level.children.hasNext()) {
                Map.Entry<String, Znode> child = level.children.next();
                if (child.getValue().children().isEmpty()) {
                    stoppedAt(level.path, child.getValue());
                    leafName = child.getKey();
                    return true;
                }
                return stoppedAt(childOf(level.path, child.getKey()), child.getValue());
            }
            levels.pop();
        }
        return false;
    }

    private ZnodePath childOf(ZnodePath parent, String name) {
        return sharesPaths ? parent.sharingChildInTree(name) : parent.childInTree(name);
    }

    private boolean stoppedAt(ZnodePath nextPath, Znode next) {
        path = nextPath;
        leafName = null;
        znode = next;
        depth = levels.size();
        if (!next.children().isEmpty()) {
            levels.push(new Level(nextPath, next.children().iterator()));
        }
        return true;
    }

    /** Skips the descendants of the current znode. */
    public void skipDescendants() {
        while (levels.size() > depth) {
            levels.pop();
        }
    }

    /**
     * Moves to where the znode at this path is or would be, so that the next znode is the first one after it. The time
     * depends on the depth of the path, not on the znodes before it.
     *
     * @param target the top or a path below it, otherwise {@link IllegalArgumentException}
     */
    public void skipTo(ZnodePath target) {
        if (!target.isWithin(topPath)) {
            throw new IllegalArgumentException(target + " is not within " + topPath);
        }
        levels.clear();
        isStarted = true;
        path = topPath;
        leafName = null;
        znode = top;
        String[] names = target.names();
        for (int i = topPath.depth(); i < names.length && znode != null; i++) {
            levels.push(new Level(path, znode.children().entriesAfter(names[i]).iterator()));
            path = path.child(names[i]);
            znode = znode.child(names[i]);
        }
        if (znode == null) {
            depth = levels.size();
        } else {
            stoppedAt(path, znode);
        }
    }

    /** Path of the current znode. */
    public ZnodePath path() {
        if (leafName != null) {
            path = childOf(path, leafName);
            leafName = null;
        }
        return path;
    }

    /** The current znode. */
    public Znode znode() {
        Znode here = znode;
        if (here == null) {
            throw new IllegalStateException("the walk stands at no znode");
        }
        return here;
    }

    /** How many levels the current znode is below the top one. */
    public int depth() {
        return depth;
    }
}
