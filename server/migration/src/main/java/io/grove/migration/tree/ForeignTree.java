package io.grove.migration.tree;

import io.grove.tree.SystemPaths;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.StatPersisted;
import org.jspecify.annotations.Nullable;

/**
 * ZooKeeper's tree while its files are read: first a snapshot, which may include some changes after its zxid, then the
 * transactions from there on. So applying a transaction whose effect is already in the snapshot must be correct, too,
 * as in ZooKeeper's own {@code DataTree}.
 */
public final class ForeignTree {
    /** The access control list of a znode without one of its own. */
    public static final List<ACL> OPEN = List.of(new ACL(31, new Id("world", "anyone")));

    private ForeignZnode root = new ForeignZnode(new byte[0], OPEN, new StatPersisted());
    private long zxid;
    private long count = 1;
    /** Paths of the ephemerals, by owning session. */
    private final Map<Long, Set<String>> ephemerals = new HashMap<>();

    /** The timeouts of the sessions in milliseconds, by their ids. */
    private final Map<Long, Integer> sessions = new HashMap<>();

    private final TreeDigest digest = new TreeDigest();
    private Listener listener = new Listener() {};

    /** Receives the changes that transactions make. The path of the root is empty. */
    public interface Listener {
        /** A znode is new, or its data, metadata or number of children has changed. */
        default void changed(String path, ForeignZnode znode) {}

        default void deleted(String path, ForeignZnode znode) {}

        /** A session was opened or has ended. */
        default void sessionChanged(long session) {}
    }

    /** The tree of a new server. */
    public static ForeignTree initial() {
        ForeignTree tree = new ForeignTree();
        tree.addSystemZnodes();
        tree.walk(tree.digest::update);
        tree.count = SystemPaths.all().size();
        return tree;
    }

    /**
     * Adds the system znodes. Versions before 3.5 had no config znode. Its content describes the old ensemble, so it is
     * emptied; the new ensemble writes its own.
     */
    void addSystemZnodes() {
        ForeignZnode system = root.children.computeIfAbsent(SystemPaths.ZOOKEEPER.name(), name -> empty());
        system.children.computeIfAbsent(SystemPaths.QUOTA.name(), name -> empty());
        system.children.put(SystemPaths.CONFIG.name(), empty());
    }

    private static ForeignZnode empty() {
        return new ForeignZnode(new byte[0], OPEN, new StatPersisted());
    }

    /** The tree includes everything up to this zxid. */
    public long zxid() {
        return zxid;
    }

    public void seen(long upTo) {
        zxid = Math.max(zxid, upTo);
    }

    public TreeDigest digest() {
        return digest;
    }

    public void setListener(Listener other) {
        listener = other;
    }

    /** The timeouts of the open sessions in milliseconds, by their ids. */
    public Map<Long, Integer> sessions() {
        return Collections.unmodifiableMap(sessions);
    }

    /** The shortest timeout of an open session; empty without sessions. */
    public OptionalInt shortestSessionTimeoutMs() {
        return sessions.values().stream().mapToInt(Integer::intValue).min();
    }

    public void openSession(long session, int timeoutMs) {
        sessions.put(session, timeoutMs);
        listener.sessionChanged(session);
    }

    /** Whether the owner of a znode is a session. Session ids of server 255 look like encoded TTLs. */
    public boolean isSession(long owner) {
        return Owners.isSession(owner) || (owner != 0 && sessions.containsKey(owner));
    }

    /** Number of znodes. */
    public long count() {
        return count;
    }

    public @Nullable ForeignZnode find(String path) {
        ForeignZnode znode = root;
        for (String name : names(path)) {
            znode = znode.children.get(name);
            if (znode == null) {
                return null;
            }
        }
        return znode;
    }

    private static List<String> names(String path) {
        return Arrays.stream(path.split("/", -1))
                .filter(name -> !name.isEmpty())
                .toList();
    }

    private static String parent(String path) {
        return path.substring(0, Math.max(0, path.lastIndexOf('/')));
    }

    private static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** Sets the root from a snapshot, before all other znodes. */
    public void loadRoot(ForeignZnode znode) {
        root = znode;
        digest.update("", znode);
    }

    /** Adds a znode from a snapshot; parents come first. */
    public void load(String path, ForeignZnode znode) throws IOException {
        ForeignZnode parent = find(parent(path));
        if (parent == null) {
            throw new IOException("the snapshot has " + path + " without its parent");
        }
        parent.children.put(name(path), znode);
        added(path, znode);
        digest.update(path, znode);
    }

    private void added(String path, ForeignZnode znode) {
        count++;
        long owner = znode.stat.getEphemeralOwner();
        if (isSession(owner)) {
            ephemerals.computeIfAbsent(owner, session -> new HashSet<>()).add(path);
        }
    }

    /**
     * Creates a znode.
     *
     * @param creations number of children created in its parent so far; -1 if unknown
     */
    public void create(String path, ForeignZnode created, int creations) {
        ForeignZnode parent = find(parent(path));
        if (parent == null) {
            return; // The parent was deleted later, and the snapshot already reflects that.
        }
        int counted = creations == -1 ? parent.stat.getCversion() + 1 : creations;
        if (counted > parent.stat.getCversion()) {
            parent.stat.setCversion(counted);
            parent.stat.setPzxid(created.stat.getCzxid());
        }
        ForeignZnode existing = parent.children.get(name(path));
        if (existing == null) {
            parent.children.put(name(path), created);
            added(path, created);
        } else {
            existing.acl = created.acl;
        }
        changed(parent(path), parent);
        changed(path, existing == null ? created : existing);
    }

    private void changed(String path, ForeignZnode znode) {
        digest.update(path, znode);
        listener.changed(path, znode);
    }

    /** Deletes a znode. The parent's pzxid changes even if the snapshot was written after the deletion. */
    public void delete(String path, long at) {
        ForeignZnode parent = find(parent(path));
        if (parent == null) {
            return;
        }
        parent.stat.setPzxid(Math.max(at, parent.stat.getPzxid()));
        ForeignZnode deleted = parent.children.remove(name(path));
        changed(parent(path), parent);
        if (deleted != null) {
            listener.deleted(path, deleted);
            // The snapshot may have a later znode of this name, with children. Later transactions create them again.
            walk(path, deleted, this::removed, false);
        }
    }

    private void removed(String path, ForeignZnode znode) {
        count--;
        digest.remove(znode);
        ephemerals.getOrDefault(znode.stat.getEphemeralOwner(), new HashSet<>()).remove(path);
    }

    public void setData(String path, byte @Nullable [] data, int version, long at, long timeMs) {
        ForeignZnode znode = find(path);
        if (znode != null) {
            znode.data = data;
            znode.stat.setVersion(version);
            znode.stat.setMzxid(at);
            znode.stat.setMtime(timeMs);
            changed(path.equals("/") ? "" : path, znode);
        }
    }

    public void setAcl(String path, List<ACL> acl, int version) {
        ForeignZnode znode = find(path);
        if (znode != null) {
            znode.acl = acl;
            znode.stat.setAversion(version);
            changed(path.equals("/") ? "" : path, znode);
        }
    }

    /** Ends a session and deletes its ephemerals. */
    public void endSession(long session, long at) {
        List.copyOf(ephemerals.getOrDefault(session, Set.of())).forEach(path -> delete(path, at));
        ephemerals.remove(session);
        sessions.remove(session);
        listener.sessionChanged(session);
    }

    /** Ends all sessions. */
    void endSessions() {
        List.copyOf(ephemerals.keySet()).forEach(session -> endSession(session, zxid));
    }

    /** Visits every znode with its path, parents first. The path of the root is empty. */
    public <E extends Exception> void walk(Visitor<E> visitor) throws E {
        walk("", root, visitor, false);
    }

    /**
     * Like {@link #walk}, but removes each znode before visiting the next, so that a large tree and its copy do not
     * need memory twice.
     */
    <E extends Exception> void drain(Visitor<E> visitor) throws E {
        walk("", root, visitor, true);
    }

    private static <E extends Exception> void walk(String topPath, ForeignZnode top, Visitor<E> visitor, boolean isLast)
            throws E {
        ArrayDeque<Level> levels = new ArrayDeque<>();
        visitor.visit(topPath, top);
        levels.push(new Level(topPath, top.children.entrySet().iterator()));
        while (!levels.isEmpty()) {
            Level level = levels.peek();
            if (!level.rest.hasNext()) {
                levels.pop();
                continue;
            }
            Map.Entry<String, ForeignZnode> next = level.rest.next();
            String path = level.path + "/" + next.getKey();
            ForeignZnode znode = next.getValue();
            if (isLast) {
                level.rest.remove();
            }
            visitor.visit(path, znode);
            levels.push(new Level(path, znode.children.entrySet().iterator()));
        }
    }

    /** The children of a znode that are not visited yet. */
    private record Level(String path, Iterator<Map.Entry<String, ForeignZnode>> rest) {}

    /** Receives the znodes of the tree. */
    public interface Visitor<E extends Exception> {
        void visit(String path, ForeignZnode znode) throws E;
    }
}
