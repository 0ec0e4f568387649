package io.grove.snapshot;

import io.grove.access.AccessTable;
import io.grove.codec.FormatException;
import io.grove.codec.NewerVersionException;
import io.grove.codec.SnapshotItem;
import io.grove.collection.PersistentQueue;
import io.grove.command.FeatureLevel;
import io.grove.level2.LevelTwo;
import io.grove.machine.ContentCheck;
import io.grove.machine.Footprint;
import io.grove.machine.HeapBytes;
import io.grove.machine.MachineState;
import io.grove.machine.StateDigest;
import io.grove.session.ContenderChanges;
import io.grove.session.RecordedWrite;
import io.grove.session.Session;
import io.grove.session.SessionTable;
import io.grove.session.WriteWindow;
import io.grove.tree.Quota;
import io.grove.tree.QuotaTable;
import io.grove.tree.SessionId;
import io.grove.tree.Stat;
import io.grove.tree.SystemPaths;
import io.grove.tree.TreeLoader;
import io.grove.tree.ZnodePath;
import io.grove.tree.ZnodeTree;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Reads a snapshot and checks everything in it: every chunk before its first byte is used, the order and the number of
 * the items, the state's invariants and finally its recomputed digest. One reader serves one {@link #read}.
 */
public final class SnapshotReader {
    private final ItemReader items;
    private final StateDigest.OfZnodes znodeTerms = new StateDigest.OfZnodes();
    private SessionTable sessions = SessionTable.empty();
    private QuotaTable quotas = QuotaTable.EMPTY;
    private final HeapFitCheck heapCheck = new HeapFitCheck();
    private Footprint footprint = Footprint.NONE;
    private final long bytesMax;
    private long writeCount;
    private long znodeCount;

    /** The next item, not yet processed. */
    private SnapshotItem item;

    private SnapshotReader(ItemReader items, long bytesMax) throws IOException {
        this.bytesMax = bytesMax;
        this.items = items;
        this.item = next();
    }

    /**
     * Reads a snapshot up to the end of the stream, which stays open.
     *
     * @throws FormatException if the bytes are not a complete and intact snapshot of a known version
     * @throws HeapTooSmallException if the state does not fit into the heap
     * @throws IOException if the stream cannot be read
     */
    public static MachineState read(InputStream in) throws IOException {
        return read(in, FeatureLevel.KNOWN);
    }

    /**
     * Like {@link #read(InputStream)}, for a version that supports feature levels up to the given one.
     *
     * @throws NewerVersionException if the snapshot is of a higher level
     */
    public static MachineState read(InputStream in, int knownFeatureLevel) throws IOException {
        return read(in, knownFeatureLevel, Long.MAX_VALUE);
    }

    /**
     * Like {@link #read(InputStream, int)}, but the znodes may raise the state's estimated heap size to at most
     * {@code bytesMax}.
     */
    public static MachineState read(InputStream in, int knownFeatureLevel, long bytesMax) throws IOException {
        SnapshotFormat.readPreamble(in);
        try (ChunkInputStream chunks = new ChunkInputStream(in);
                ItemReader items = new ItemReader(chunks)) {
            return new SnapshotReader(items, bytesMax).state(knownFeatureLevel);
        } catch (IllegalArgumentException e) {
            // The constructors of the state's classes throw this when the snapshot's items are inconsistent.
            throw new FormatException("the parts of the snapshot contradict each other: " + e.getMessage(), e);
        }
    }

    /** Passes a snapshot's items to a consumer, without building the state or verifying its digest. */
    public static void forEachItem(InputStream in, Consumer<SnapshotItem> consumer) throws IOException {
        SnapshotFormat.readPreamble(in);
        try (ChunkInputStream chunks = new ChunkInputStream(in);
                ItemReader items = new ItemReader(chunks)) {
            for (SnapshotItem item = items.next(); item != null; item = items.next()) {
                consumer.accept(item);
            }
        }
    }

    private MachineState state(int knownFeatureLevel) throws IOException {
        if (!(item instanceof SnapshotItem.Header header)) {
            throw unexpected("the header");
        }
        if (header.featureLevel() > knownFeatureLevel) {
            throw new NewerVersionException(FeatureLevel.tooHigh(header.featureLevel(), knownFeatureLevel));
        }
        item = next();
        AccessTable access = readAccess(header);
        readQuotas();
        readSessions(header, access);
        footprint = Footprint.of(sessions, quotas, access);
        ContentCheck contents = new ContentCheck(header.zxid(), header.timeMs());
        TreeLoader loader = new TreeLoader((path, znode) -> {
            znodeTerms.visit(path, znode);
            contents.visit(path, znode);
        });
        readZnodes(loader);
        if (!(item instanceof SnapshotItem.Footer footer)) {
            throw unexpected("a znode or the footer");
        }
        SnapshotItem.Footer counted = new SnapshotItem.Footer(
                sessions.size(), writeCount, znodeCount, quotas.quotas().size());
        if (!footer.equals(counted)) {
            throw new FormatException("the snapshot holds " + counted + ", but should hold " + footer);
        }
        if (items.next() != null) {
            throw new FormatException("there is data after the end of the snapshot");
        }
        ZnodeTree tree = finished(loader);
        long contentDigest = StateDigest.contentOf(znodeTerms, sessions, quotas, access);
        MachineState state = new MachineState(
                tree,
                sessions,
                quotas,
                access,
                header.zxid(),
                header.timeMs(),
                contentDigest,
                header.featureLevel(),
                header.move(),
                footprint);
        if (state.digest() != header.digest()) {
            throw new FormatException(String.format(
                    "the digest of the state is %016x, but should be %016x", state.digest(), header.digest()));
        }
        checkInvariants(contents);
        return state;
    }

    private AccessTable readAccess(SnapshotItem.Header header) throws IOException {
        if (!(item instanceof SnapshotItem.OfAccess access)) {
            return AccessTable.EMPTY;
        }
        if (header.featureLevel() < FeatureLevel.ACCESS || access.table().version() > header.zxid()) {
            throw new FormatException("the policy does not fit the feature level or the zxid of the snapshot");
        }
        item = next();
        return access.table();
    }

    private void readQuotas() throws IOException {
        while (item instanceof SnapshotItem.OfQuota quota) {
            ZnodePath last = quotas.quotas().lastKey();
            if (last != null && last.compareTo(quota.path()) >= 0) {
                throw new FormatException("quota of " + quota.path() + " is out of order, after that of " + last);
            }
            if (quota.quota().equals(Quota.NONE)) {
                throw new FormatException("quota of " + quota.path() + " has no limit");
            }
            quotas = quotas.with(quota.path(), quota.quota());
            item = next();
        }
    }

    /** Finishes the tree, and checks that it has the system znodes, on which the state machine relies. */
    private static ZnodeTree finished(TreeLoader loader) throws FormatException {
        ZnodeTree tree = loader.finish();
        for (ZnodePath path : SystemPaths.all()) {
            if (tree.find(path) == null) {
                throw new FormatException("PARENT_EXISTS: " + path + " is missing");
            }
        }
        return tree;
    }

    private void checkInvariants(ContentCheck contents) throws FormatException {
        try {
            contents.finish(sessions);
        } catch (IllegalStateException e) {
            throw new FormatException("the snapshot breaks an invariant, " + e.getMessage(), e);
        }
    }

    private void readSessions(SnapshotItem.Header header, AccessTable access) throws IOException {
        SessionId last = SessionId.NONE;
        while (item instanceof SnapshotItem.OfSession session) {
            if (session.id().compareTo(last) <= 0) {
                throw new FormatException("session " + session.id() + " is out of order, after session " + last);
            }
            if (!session.tenant().isEmpty() && !access.tenants().containsKey(session.tenant())) {
                throw new FormatException("session " + session.id() + " belongs to a tenant that does not exist");
            }
            last = session.id();
            item = next();
            WriteWindow window = readWrites(session.id(), session.lastWriteNumber());
            sessions = sessions.with(new Session(
                    session.id(),
                    session.terms(),
                    session.attachEpoch(),
                    session.lingerMs(),
                    window,
                    session.tenant(),
                    session.isRevoked(),
                    LevelTwo.appliesAt(header.featureLevel())
                            ? ContenderChanges.unknownUpTo(header.zxid())
                            : session.contenders()));
        }
    }

    /** Reads a session's recorded writes, which must be consecutive and end with its last write. */
    private WriteWindow readWrites(SessionId session, long lastNumber) throws IOException {
        PersistentQueue<RecordedWrite> recorded = PersistentQueue.empty();
        long last = lastNumber;
        while (item instanceof SnapshotItem.OfWrite write) {
            if (recorded.size() > 0 && write.writeNumber() != last + 1) {
                throw new FormatException("write " + write.writeNumber() + " of session " + session
                        + " is out of order, after write " + last);
            }
            last = write.writeNumber();
            recorded = recorded.shifted(0, write.write());
            writeCount++;
            item = next();
        }
        if (last != lastNumber) {
            throw new FormatException("the writes of session " + session + " are recorded up to " + last
                    + ", the last applied one is " + lastNumber);
        }
        return new WriteWindow(lastNumber, recorded);
    }

    private void readZnodes(TreeLoader loader) throws IOException {
        List<ZnodePath> ancestors = new ArrayList<>();
        boolean fits = true;
        while (item instanceof SnapshotItem.OfZnode znode) {
            ZnodePath path = path(znode, ancestors);
            Stat stat = znode.stat();
            footprint = footprint
                    .plus(stat.kind(), HeapBytes.ofZnode(path, stat.kind(), znode.acl(), znode.data()))
                    .plusParents(stat.numChildren() > 0 ? 1 : 0);
            // Once the heap is full, the remaining znodes are only measured.
            fits = fits && footprint.bytes() <= bytesMax && heapCheck.fits(footprint.bytes());
            if (fits) {
                add(loader, path, znode);
            }
            item = next();
        }
        if (!fits) {
            throw new HeapTooSmallException(heapCheck.advice(footprint.bytes()), footprint.bytes());
        }
    }

    private void add(TreeLoader loader, ZnodePath path, SnapshotItem.OfZnode znode) throws FormatException {
        SessionId owner = znode.stat().ephemeralOwner();
        if (!owner.isNone()) {
            if (sessions.find(owner) == null) {
                throw new FormatException("EPHEMERAL_HAS_LIVE_OWNER: " + path + " of session " + owner);
            }
            sessions = sessions.withEphemeral(owner, path);
        }
        loader.add(path, znode.stat(), znode.createCount(), znode.acl(), znode.data());
        znodeCount++;
    }

    /** Builds a znode's path from its depth and the ancestor stack, and pushes the path onto the stack. */
    private static ZnodePath path(SnapshotItem.OfZnode znode, List<ZnodePath> ancestors) throws FormatException {
        if (znode.depth() < 0 || znode.depth() > ancestors.size()) {
            throw new FormatException("PARENT_EXISTS: znode '" + znode.name() + "' has no parent before it");
        }
        while (ancestors.size() > znode.depth()) {
            ancestors.remove(ancestors.size() - 1);
        }
        ZnodePath path = znode.depth() == 0
                ? ZnodePath.ROOT
                : ancestors.get(znode.depth() - 1).child(znode.name());
        if (path.isRoot() && !znode.name().isEmpty()) {
            throw new FormatException("znode " + path + " has the name '" + znode.name() + "'");
        }
        ancestors.add(path);
        return path;
    }

    private SnapshotItem next() throws IOException {
        SnapshotItem next = items.next();
        if (next == null) {
            throw new FormatException("the snapshot is truncated");
        }
        return next;
    }

    private FormatException unexpected(String expected) {
        return new FormatException(
                "found a snapshot item " + item.getClass().getSimpleName() + " where " + expected + " was expected");
    }
}
