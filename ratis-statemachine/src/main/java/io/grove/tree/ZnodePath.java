package io.grove.tree;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * The path of a znode: "/" or names that each follow a "/". An instance is always valid by the rules of ZooKeeper, so
 * that code which gets one need not check it again. Immutable; equal when the texts are.
 *
 * <p>This is not a record, because a record would check the parents and children of valid paths, too, which takes a
 * tenth of the time of a restart.
 *
 * <p>The tree stores each name once, so the texts of a subtree's paths can be thousands of times as large as the
 * subtree. The paths that a command changes without naming them therefore {@linkplain #sharingChild share} the path of
 * their parent. Code that holds many paths must hold these objects, and not their {@link #value()}.
 */
public final class ZnodePath implements Comparable<ZnodePath> {
    /** The root of the tree. */
    public static final ZnodePath ROOT = new ZnodePath("/");

    /** A shorter path is not shared: a copy takes about as much memory as a znode, and is faster to use. */
    private static final int SHARED_CHARS_MIN = 128;

    /** The parent, if this path shares it; never the root. */
    private final @Nullable ZnodePath sharedParent;

    /** The last name if the parent is shared, otherwise the whole path. */
    private final String text;

    /**
     * A path from its text.
     *
     * @throws IllegalArgumentException if it is not valid; the message names the fault and its position
     */
    public ZnodePath(String value) {
        PathRules.check(value);
        this(null, value);
    }

    private ZnodePath(@Nullable ZnodePath sharedParent, String text) {
        this.sharedParent = sharedParent;
        this.text = text;
    }

    /** The path as text. A path that shares its parent builds the text for each call. */
    public String value() {
        return sharedParent == null ? text : joined();
    }

    private String joined() {
        Deque<String> parts = new ArrayDeque<>();
        for (ZnodePath part = this; part != null; part = part.sharedParent) {
            parts.addFirst(part.text);
        }
        return String.join("/", parts);
    }

    /** The length of {@link #value()}, without building it. */
    public int length() {
        int length = text.length();
        for (ZnodePath part = sharedParent; part != null; part = part.sharedParent) {
            length += part.text.length() + 1;
        }
        return length;
    }

    /** Whether this is the root. */
    public boolean isRoot() {
        return sharedParent == null && text.length() == 1;
    }

    /** The parent. The root has none: asking for it is a bug of the caller. */
    public ZnodePath parent() {
        if (sharedParent != null) {
            return sharedParent;
        }
        if (isRoot()) {
            throw new IllegalStateException("the root has no parent");
        }
        int slash = text.lastIndexOf('/');
        return slash == 0 ? ROOT : new ZnodePath(null, text.substring(0, slash));
    }

    /** The last name; empty for the root. */
    public String name() {
        return text.substring(text.lastIndexOf('/') + 1);
    }

    /** All names from the root down; none for the root. */
    public String[] names() {
        String value = value();
        String[] names = new String[depth()];
        int start = 1;
        for (int i = 0; i < names.length; i++) {
            int slash = value.indexOf('/', start);
            int end = slash < 0 ? value.length() : slash;
            names[i] = value.substring(start, end);
            start = end + 1;
        }
        return names;
    }

    /** Number of its names: how many levels below the root it is. */
    public int depth() {
        String value = value();
        int slashes = 0;
        for (int i = 0; i < value.length(); i++) {
            slashes += value.charAt(i) == '/' ? 1 : 0;
        }
        return isRoot() ? 0 : slashes;
    }

    /** The path of a child; {@link IllegalArgumentException} if the name is not valid. */
    public ZnodePath child(String name) {
        PathRules.checkName(name);
        return childInTree(name);
    }

    /** The path of a child whose name comes from the tree, and so need not be validated again. */
    ZnodePath childInTree(String name) {
        return new ZnodePath(null, isRoot() ? "/" + name : value() + "/" + name);
    }

    /** Like {@link #child}, but the result refers to this path instead of copying it, if this path is long. */
    public ZnodePath sharingChild(String name) {
        PathRules.checkName(name);
        return sharingChildInTree(name);
    }

    /** Like {@link #sharingChild}, for a name that comes from the tree. */
    ZnodePath sharingChildInTree(String name) {
        boolean isLong = sharedParent != null || text.length() >= SHARED_CHARS_MIN;
        return isLong ? new ZnodePath(this, name) : childInTree(name);
    }

    /** Whether {@code other} is the parent of this path. */
    boolean isChildOf(ZnodePath other) {
        String value = value();
        int slash = value.lastIndexOf('/');
        return slash == 0 ? other.isRoot() && !isRoot() : slash == other.length() && value.startsWith(other.value());
    }

    /** Whether this is {@code other} or below it. */
    public boolean isWithin(ZnodePath other) {
        if (other.isRoot()) {
            return true;
        }
        String value = value();
        String top = other.value();
        return value.startsWith(top) && (value.length() == top.length() || value.charAt(top.length()) == '/');
    }

    /** In the order of the UTF-16 code units of the text. */
    @Override
    public int compareTo(ZnodePath other) {
        return value().compareTo(other.value());
    }

    @Override
    public boolean equals(Object other) {
        return this == other || (other instanceof ZnodePath path && value().equals(path.value()));
    }

    @Override
    public int hashCode() {
        return value().hashCode();
    }

    @Override
    public String toString() {
        return value();
    }
}
