package io.grove.migration.file;

import io.grove.api.internal.text.NotUtf8Exception;
import io.grove.cli.document.DocumentException;
import io.grove.cli.document.Documents;
import io.grove.command.Command;
import io.grove.machine.ContentCheck;
import io.grove.machine.MachineState;
import io.grove.session.Session;
import io.grove.session.SessionTable;
import io.grove.tree.SessionId;
import io.grove.tree.Stat;
import io.grove.tree.SystemPaths;
import io.grove.tree.TreeLoader;
import io.grove.tree.ZnodePath;
import io.grove.tree.ZnodeTree;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/** Reads the output of {@code grove export}, in JSON or YAML, optionally gzipped. The znodes may be in any order. */
public final class ExportFile {
    /**
     * Opens a placeholder session that owns imported ephemerals until the restore ends it. Its secret hash is empty, so
     * no client can attach to it.
     */
    private static final Command.OpenSession OWNER = new Command.OpenSession(1, new byte[0], "imported", false);

    /** A parent before its children, and children by name. */
    private static final Comparator<ZnodeLine> TREE_ORDER =
            Comparator.comparing(znode -> znode.path().value().replace('/', '\0'));

    private final List<ZnodeLine> znodes = new ArrayList<>();
    private final Map<ZnodePath, Integer> children = new HashMap<>();

    private ExportFile() {}

    /** Whether the file's first bytes identify it as an export, rather than a ZooKeeper config file. */
    public static boolean isExport(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            BufferedInputStream bytes = new BufferedInputStream(in);
            if (isCompressed(bytes)) {
                return true;
            }
            // Skips byte order marks and UTF-16's zero bytes.
            int first = bytes.read();
            while (first > '~' || (first >= 0 && first <= ' ')) {
                first = bytes.read();
            }
            return first == '{' || first == '-';
        }
    }

    private static boolean isCompressed(BufferedInputStream bytes) throws IOException {
        bytes.mark(2);
        boolean isCompressed = (bytes.read() | bytes.read() << 8) == GZIPInputStream.GZIP_MAGIC;
        bytes.reset();
        return isCompressed;
    }

    /** Reads the state; throws {@link IllegalArgumentException} with the line number of what is wrong or missing. */
    public static MachineState read(InputStream in, Consumer<String> remarks) throws IOException {
        ExportFile export = new ExportFile();
        BufferedInputStream bytes = new BufferedInputStream(in);
        try {
            Documents.read(
                    isCompressed(bytes) ? new GZIPInputStream(bytes) : bytes,
                    document -> export.add(ZnodeLine.read(document)));
        } catch (EOFException | ZipException | CharacterCodingException e) {
            int line = export.znodes.isEmpty() ? 1 : export.znodes.getLast().line();
            String what = e instanceof CharacterCodingException ? NotUtf8Exception.PROBLEM : "is truncated or damaged";
            throw new DocumentException(line, "at or after this line, the file " + what);
        }
        MachineState state = export.state();
        if (export.znodes.getFirst().stat().numChildren() == ZnodeLine.UNKNOWN) {
            remarks.accept(
                    "this export has no field num_children: it may lack znodes, and earlier versions wrote no quotas");
        }
        return state;
    }

    private void add(ZnodeLine znode) {
        if (children.put(znode.path(), 0) != null) {
            throw new DocumentException(znode.line(), znode.path() + " occurs twice");
        }
        znodes.add(znode);
    }

    private MachineState state() {
        if (znodes.isEmpty()) {
            throw new IllegalArgumentException("it is empty");
        }
        int lastLine = znodes.getLast().line();
        znodes.sort(TREE_ORDER);
        long zxid = 0;
        long timeMs = 0;
        Map<SessionId, Session> owners = new TreeMap<>();
        for (ZnodeLine znode : znodes) {
            ZnodePath path = znode.path();
            if (!path.isRoot() && children.computeIfPresent(path.parent(), (parent, count) -> count + 1) == null) {
                throw new DocumentException(znode.line(), "the parent of " + path + " is missing");
            }
            Stat stat = znode.stat();
            zxid = Math.max(zxid, Math.max(stat.mzxid(), stat.pzxid()));
            timeMs = Math.max(timeMs, stat.mtimeMs());
            if (!stat.ephemeralOwner().isNone()) {
                owners.put(stat.ephemeralOwner(), Session.opened(stat.ephemeralOwner(), OWNER));
            }
        }
        ContentCheck check = new ContentCheck(zxid, timeMs);
        TreeLoader loader = new TreeLoader(check);
        znodes.forEach(znode -> load(znode, loader));
        for (ZnodePath path : SystemPaths.all()) {
            if (!children.containsKey(path)) {
                throw new DocumentException(lastLine, "the file lacks " + path + ", which every export contains");
            }
        }
        ZnodeTree tree = loader.finish();
        try {
            SessionTable sessions = SessionTable.restored(owners.values(), tree);
            check.finish(sessions);
            return MachineState.restored(tree, sessions, znodes.getFirst().quotas(), zxid, timeMs);
        } catch (IllegalStateException e) {
            throw new IllegalArgumentException("its fields contradict each other: " + e.getMessage(), e);
        }
    }

    private void load(ZnodeLine znode, TreeLoader loader) {
        Stat given = znode.stat();
        int found = children.getOrDefault(znode.path(), 0);
        boolean isCounted = given.numChildren() != ZnodeLine.UNKNOWN;
        if (isCounted != (znodes.getFirst().stat().numChildren() != ZnodeLine.UNKNOWN)) {
            throw new DocumentException(znode.line(), "either all znodes or none must have the field num_children");
        }
        // A cversion counts creations and deletions, so it is odd exactly if the number of children is.
        if (isCounted ? found != given.numChildren() : (given.cversion() + found) % 2 != 0) {
            throw new DocumentException(
                    znode.line(),
                    "the file has " + found + " children of " + znode.path() + ", which contradicts its "
                            + (isCounted ? "num_children, " + given.numChildren() : "cversion")
                            + ": the file is truncated, or lines were removed or added");
        }
        Stat stat = new Stat(
                given.czxid(),
                given.mzxid(),
                given.pzxid(),
                given.ctimeMs(),
                given.mtimeMs(),
                given.version(),
                given.cversion(),
                given.aversion(),
                given.ephemeralOwner(),
                given.dataLength(),
                found,
                given.kind(),
                given.ttlMs());
        try {
            loader.add(znode.path(), stat, (stat.cversion() + found) / 2, znode.acl(), znode.data());
        } catch (IllegalArgumentException e) {
            throw new DocumentException(znode.line(), String.valueOf(e.getMessage()));
        }
    }
}
