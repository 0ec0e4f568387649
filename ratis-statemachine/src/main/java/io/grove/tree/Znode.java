package io.grove.tree;

import io.grove.collection.PersistentSortedMap;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * One znode, with its children. Immutable.
 *
 * <p>Millions of znodes share the heap, and most are written once and have no children. So the fields that only a
 * rewritten znode needs, and those that only a parent needs, are in separate objects; {@link Stat} is derived.
 */
public final class Znode {
    private final long czxid;
    private final long ctimeMs;
    private final ZnodeAttributes attributes;

    /**
     * Null, a {@code byte[]} or a {@link HashedData}. One field holds all three, so small znodes need no more memory.
     */
    private final @Nullable Object data;

    /** The last write of the data; null while version is 0. */
    private final @Nullable Rewrite rewrite;

    /** The fields that only a parent needs; null while the znode's create count is 0 and it has no children. */
    private final @Nullable Family family;

    /** Data with its hash in the state digest. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    private record HashedData(byte[] bytes, long hash) {}

    private record Rewrite(long mzxid, long mtimeMs, long version) {}

    /**
     * The fields that only a parent znode needs. The last three are sums over all descendants, without the znode
     * itself.
     */
    private record Family(
            PersistentSortedMap<String, Znode> children,
            long pzxid,
            long createCount,
            long descendants,
            long descendantBytes,
            long descendantMetadataBytes) {}

    private Znode(ZnodeAttributes attributes, byte @Nullable [] data, long czxid, long ctimeMs) {
        this.czxid = czxid;
        this.ctimeMs = ctimeMs;
        this.attributes = attributes;
        this.data = data;
        this.rewrite = null;
        this.family = null;
    }

    private Znode(
            Znode source,
            ZnodeAttributes attributes,
            @Nullable Object data,
            @Nullable Rewrite rewrite,
            @Nullable Family family) {
        this.czxid = source.czxid;
        this.ctimeMs = source.ctimeMs;
        this.attributes = attributes;
        this.data = data;
        this.rewrite = rewrite;
        this.family = family;
    }

    /** One of the znodes that every tree begins with. No command created it, so its numbers and times are 0. */
    static Znode initial(Acl acl) {
        ZnodeAttributes attributes = new ZnodeAttributes(NodeKind.PERSISTENT, SessionId.NONE, 0, acl, 0).canonical();
        return new Znode(attributes, new byte[0], 0, 0);
    }

    /**
     * A new znode.
     *
     * @param kind its kind
     * @param owner owning session if it is ephemeral, {@link SessionId#NONE} otherwise
     * @param ttlMs its time to live in milliseconds if its kind has one, 0 otherwise
     * @param acl its access control list
     * @param data its data, null and empty differ
     * @param zxid zxid of its creation
     * @param timeMs time of its creation
     */
    public static Znode created(
            NodeKind kind, SessionId owner, long ttlMs, Acl acl, byte @Nullable [] data, long zxid, long timeMs) {
        return new Znode(new ZnodeAttributes(kind, owner, ttlMs, acl, 0).canonical(), data, zxid, timeMs);
    }

    /**
     * A znode from a snapshot, without its children, which {@link TreeLoader} adds.
     *
     * @param stat its metadata
     * @param createCount how often a child was created in it
     * @param acl its access control list
     * @param data its data, null and empty differ
     * @throws IllegalArgumentException if the parts contradict each other
     */
    public static Znode restored(Stat stat, long createCount, Acl acl, byte @Nullable [] data) {
        require(stat.dataLength() == (data == null ? 0 : data.length), "data length and data", stat);
        require(stat.cversion() == 2 * createCount - stat.numChildren(), "cversion and create count", stat);
        require(createCount >= 0 && stat.numChildren() >= 0, "create count and children", stat);
        require(stat.version() > 0 || (stat.version() == 0 && stat.mzxid() == stat.czxid()), "version and mzxid", stat);
        require(stat.version() > 0 || stat.mtimeMs() == stat.ctimeMs(), "version and mtime", stat);
        boolean isLeaf = createCount == 0 && stat.numChildren() == 0;
        require(isLeaf || stat.kind() != NodeKind.EPHEMERAL, "EPHEMERAL_IS_LEAF: kind and children", stat);
        // Only the system znodes have children that no command created.
        require(stat.numChildren() <= createCount || stat.czxid() == 0, "create count and children", stat);
        require(createCount > 0 || stat.pzxid() == stat.czxid(), "create count and pzxid", stat);
        Rewrite rewrite = stat.version() == 0 ? null : new Rewrite(stat.mzxid(), stat.mtimeMs(), stat.version());
        Family family = isLeaf ? null : new Family(PersistentSortedMap.empty(), stat.pzxid(), createCount, 0, 0, 0);
        ZnodeAttributes attributes =
                new ZnodeAttributes(stat.kind(), stat.ephemeralOwner(), stat.ttlMs(), acl, stat.aversion());
        Znode created = new Znode(attributes.canonical(), data, stat.czxid(), stat.ctimeMs());
        return rewrite == null && family == null
                ? created
                : new Znode(created, created.attributes, data, rewrite, family);
    }

    private static void require(boolean holds, String parts, Stat stat) {
        if (!holds) {
            throw new IllegalArgumentException(parts + " of a znode contradict each other: " + stat);
        }
    }

    /** Its metadata. */
    public Stat stat() {
        return new Stat(
                czxid,
                mzxid(),
                pzxid(),
                ctimeMs,
                mtimeMs(),
                version(),
                cversion(),
                attributes.aversion(),
                attributes.owner(),
                dataLength(),
                children().size(),
                attributes.kind(),
                attributes.ttlMs());
    }

    /** Its data, null and empty differ. Callers must not change the array. */
    public byte @Nullable [] data() {
        return data instanceof HashedData hashed ? hashed.bytes : (byte[]) data;
    }

    /** The hash given to {@link #withDataHash}; empty if there is none, or the data was replaced since. */
    public OptionalLong dataHash() {
        return data instanceof HashedData hashed ? OptionalLong.of(hashed.hash) : OptionalLong.empty();
    }

    /** This znode, which must have data, with the data's hash in the state digest. The hash depends on the path. */
    public Znode withDataHash(long hash) {
        return new Znode(this, attributes, new HashedData(Objects.requireNonNull(data()), hash), rewrite, family);
    }

    /** Its children by name. */
    public PersistentSortedMap<String, Znode> children() {
        return family == null ? PersistentSortedMap.empty() : family.children;
    }

    /** The child of that name, or null. */
    public @Nullable Znode child(String name) {
        return family == null ? null : family.children.get(name);
    }

    /** Its kind. */
    public NodeKind kind() {
        return attributes.kind();
    }

    /** Owning session of an ephemeral, {@link SessionId#NONE} otherwise. */
    public SessionId owner() {
        return attributes.owner();
    }

    /** Its time to live in milliseconds, 0 without one. */
    public long ttlMs() {
        return attributes.ttlMs();
    }

    /** Its access control list. */
    public Acl acl() {
        return attributes.acl();
    }

    /** How often its access control list was set. */
    public long aversion() {
        return attributes.aversion();
    }

    /** Length of its data in bytes. */
    public int dataLength() {
        byte[] bytes = data();
        return bytes == null ? 0 : bytes.length;
    }

    /** Number of its descendants, without itself. */
    public long descendants() {
        return family == null ? 0 : family.descendants;
    }

    /** Total data bytes of its descendants, excluding itself. */
    public long descendantBytes() {
        return family == null ? 0 : family.descendantBytes;
    }

    /** Total bytes of its descendants' names and ACLs, excluding itself. */
    public long descendantMetadataBytes() {
        return family == null ? 0 : family.descendantMetadataBytes;
    }

    /** Total bytes of the names and ACLs of this znode, with the given name, and its descendants. */
    public long metadataBytes(String name) {
        return Utf8.length(name) + acl().bytes() + descendantMetadataBytes();
    }

    /** Number of znodes in its subtree, including itself. */
    long znodes() {
        return 1 + descendants();
    }

    /** Total data bytes of its subtree, including itself. */
    long bytes() {
        return dataLength() + descendantBytes();
    }

    /** Zxid of its creation. */
    public long czxid() {
        return czxid;
    }

    /** Zxid of the last write of its data. */
    public long mzxid() {
        return rewrite == null ? czxid : rewrite.mzxid;
    }

    /** Zxid of the last creation or deletion of a child. */
    public long pzxid() {
        return family == null ? czxid : family.pzxid;
    }

    /** Time of its creation, milliseconds since 1970 by the log's clock. */
    public long ctimeMs() {
        return ctimeMs;
    }

    /** Time of the last write of its data. */
    public long mtimeMs() {
        return rewrite == null ? ctimeMs : rewrite.mtimeMs;
    }

    /** How often its data was set. */
    public long version() {
        return rewrite == null ? 0 : rewrite.version;
    }

    /** How often a child was created or deleted. */
    public long cversion() {
        return 2 * createCount() - children().size();
    }

    /**
     * How often a child of any kind was created: the number that the next sequential child gets. Never decreases while
     * the znode lives (SEQUENCE_NEVER_REUSED).
     */
    public long createCount() {
        return family == null ? 0 : family.createCount;
    }

    /**
     * This new znode with the given initial version and sequence counter, to continue the numbering of a deleted or
     * moved znode.
     */
    public Znode beginningAt(FirstNumbers first) {
        if (first.isNone()) {
            return this;
        }
        return new Znode(
                this,
                attributes,
                data,
                first.version() == 0 ? null : new Rewrite(czxid, ctimeMs, first.version()),
                first.sequence() == 0
                        ? null
                        : new Family(PersistentSortedMap.empty(), czxid, first.sequence(), 0, 0, 0));
    }

    /** This znode with new data. */
    public Znode withData(byte @Nullable [] dataAfter, long zxid, long timeMs) {
        Rewrite rewriteAfter = new Rewrite(zxid, timeMs, version() + 1);
        return new Znode(this, attributes, dataAfter, rewriteAfter, family);
    }

    /** This znode, which must be a container, as a persistent znode. */
    public Znode asPersistent() {
        return new Znode(this, attributes.asPersistent(), data, rewrite, family);
    }

    /** This znode with a new access control list. */
    Znode withAcl(Acl aclAfter) {
        return new Znode(this, attributes.withAcl(aclAfter), data, rewrite, family);
    }

    /** This znode after the creation of a child. */
    Znode withCreated(String name, Znode child, long zxid) {
        return withFamily(new Family(
                children().insert(name, child),
                zxid,
                createCount() + 1,
                descendants() + child.znodes(),
                descendantBytes() + child.bytes(),
                descendantMetadataBytes() + child.metadataBytes(name)));
    }

    /** This znode after the deletion of a child, which must exist and have no children. */
    Znode withDeleted(String name, long zxid) {
        Znode child = child(name);
        if (child == null || !child.children().isEmpty()) {
            throw new IllegalStateException("PARENT_EXISTS: " + name + " is not a child that can be deleted");
        }
        return withFamily(new Family(
                children().minus(name),
                zxid,
                createCount(),
                descendants() - child.znodes(),
                descendantBytes() - child.bytes(),
                descendantMetadataBytes() - child.metadataBytes(name)));
    }

    /** This znode with another version of a child. */
    @SuppressWarnings("ReferenceEquality")
    Znode withChild(String name, Znode before, Znode child) {
        long aclGrowth = child.acl() == before.acl()
                ? 0
                : child.acl().bytes() - before.acl().bytes();
        Family now = Objects.requireNonNull(family, "a child is replaced in a znode that never had one");
        return withFamily(new Family(
                now.children.replace(name, child),
                now.pzxid,
                now.createCount,
                now.descendants + child.znodes() - before.znodes(),
                now.descendantBytes + child.bytes() - before.bytes(),
                now.descendantMetadataBytes
                        + aclGrowth
                        + child.descendantMetadataBytes()
                        - before.descendantMetadataBytes()));
    }

    /** A copy of this znode, which was created by {@link #restored}, with the children of another znode. */
    Znode withChildrenOf(Znode other) {
        return other.children().isEmpty()
                ? this
                : withFamily(new Family(
                        other.children(),
                        pzxid(),
                        createCount(),
                        other.descendants(),
                        other.descendantBytes(),
                        other.descendantMetadataBytes()));
    }

    /**
     * This znode with a child that was added, replaced or, for null, removed. Its pzxid and create count do not change.
     */
    Znode withPlaced(String name, @Nullable Znode child) {
        Znode before = child(name);
        return withFamily(new Family(
                child == null ? children().minus(name) : children().plus(name, child),
                pzxid(),
                createCount(),
                descendants() + (child == null ? 0 : child.znodes()) - (before == null ? 0 : before.znodes()),
                descendantBytes() + (child == null ? 0 : child.bytes()) - (before == null ? 0 : before.bytes()),
                descendantMetadataBytes()
                        + (child == null ? 0 : child.metadataBytes(name))
                        - (before == null ? 0 : before.metadataBytes(name))));
    }

    /** A copy of this znode, which was created by {@link #restored}, with all its children. */
    Znode withChildren(PersistentSortedMap<String, Znode> children) {
        if (family == null) {
            return this;
        }
        long descendants = 0;
        long descendantBytes = 0;
        long metadataBytes = 0;
        for (Map.Entry<String, Znode> child : children) {
            descendants += child.getValue().znodes();
            descendantBytes += child.getValue().bytes();
            metadataBytes += child.getValue().metadataBytes(child.getKey());
        }
        return withFamily(
                new Family(children, family.pzxid, family.createCount, descendants, descendantBytes, metadataBytes));
    }

    private Znode withFamily(Family familyAfter) {
        return new Znode(this, attributes, data, rewrite, familyAfter);
    }
}
