package io.grove.cli.subtree;

import io.grove.cli.document.Node;
import io.grove.cli.document.Node.Field;
import io.grove.cli.document.Node.Mapping;
import io.grove.cli.document.Node.Scalar;
import io.grove.client.Acl;
import io.grove.client.AclEntry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Subtrees as a YAML or JSON file describes them. The top-level keys are paths, and each znode is either its data or a
 * mapping of its children by name. The name {@code .}, which no znode has, represents the znode itself: its data, or a
 * mapping with its data and its ACL.
 *
 * <p>All data is text as it was written: {@code 007} and {@code yes} stay what they are.
 */
public final class Description {
    /** The key that represents the znode itself in the mapping of its children. */
    public static final String SELF = ".";

    /** The field of data that is text. */
    private static final String DATA = "data";

    /** The field of data that is not text. */
    private static final String BASE64 = "data_base64";

    /** The field of the ACL. */
    public static final String ACL = "acl";

    /** The field that says whether a znode and its descendants come from a closed path. */
    public static final String CLOSED = "closed";

    private static final int PATH_CHARS_MAX = 4096;

    /** The limits on alias expansion. A short file can refer to its own parts often enough to exhaust the heap. */
    private static final int ADDED_ZNODES_MAX = 200_000;

    private static final int ADDED_BYTES_MAX = 64 << 20;

    private static final Pattern FORBIDDEN =
            Pattern.compile("(^|/)(\\.{0,2})(/|\\z)|[\\x00-\\x1f\\x7f-\\x9f\\ud800-\\uf8ff\\ufff0-\\x{10ffff}]");

    private final Set<String> tops = new LinkedHashSet<>();
    private final Map<String, Content> znodes = new LinkedHashMap<>();
    private final Map<String, Location> dataLocations = new HashMap<>();
    private final Map<String, Boolean> closed = new HashMap<>();
    private int document;
    private long znodesLeft;
    private long bytesLeft;

    /**
     * What a file specifies for a znode.
     * @param isGiven whether the file specifies the data
     * @param data the data, null for none
     * @param acl the ACL, or null if the file specifies none
     */
    record Content(
            boolean isGiven,
            byte @Nullable [] data,
            @Nullable Acl acl) {
        static final Content ANY = new Content(false, null, null);
    }

    private record Location(int document, int line) {}

    private record Level(String path, Iterator<Field> rest) {}

    private Description(long chars) {
        znodesLeft = ADDED_ZNODES_MAX + chars / 4;
        bytesLeft = ADDED_BYTES_MAX + chars * 16;
    }

    /**
     * Builds a description from parsed documents. {@code chars} is the text length, which scales the expansion limits.
     */
    public static Description of(List<Node> documents, int chars) {
        if (documents.isEmpty()) {
            throw new IllegalArgumentException("it is empty");
        }
        Description description = new Description(chars);
        documents.forEach(description::addDocument);
        return description;
    }

    /** The paths at the top of the file. */
    Set<String> tops() {
        return tops;
    }

    /** The znodes by their paths; ancestors come before their descendants. A copy. */
    Map<String, Content> znodes() {
        Map<String, Content> ordered = new LinkedHashMap<>();
        for (String path : znodes.keySet()) {
            Deque<String> chain = new ArrayDeque<>();
            for (String next = path; !next.isEmpty() && !ordered.containsKey(next); next = Subtree.parent(next)) {
                chain.push(next);
            }
            chain.forEach(next -> ordered.computeIfAbsent(next, znodes::get));
        }
        return ordered;
    }

    /** Whether the file says that this znode comes from a closed path. */
    boolean isClosed(String path) {
        String above = path;
        while (!above.isEmpty() && !closed.containsKey(above)) {
            above = Subtree.parent(above);
        }
        return closed.getOrDefault(above, false);
    }

    private void addDocument(Node root) {
        document++;
        if (!(root instanceof Mapping mapping)) {
            throw root.wrong("a description begins with the path of a znode, such as /app:");
        }
        if (mapping.fields().stream().map(Field::name).toList().containsAll(List.of("path", "kind", "acl", "czxid"))) {
            throw root.wrong("this is what 'grove export' writes; 'grove import' reads it");
        }
        for (Field field : mapping.fields()) {
            String path = field.name();
            if (!isPath(path)) {
                throw field.key().wrong("'" + path + "' is not the path of a znode");
            }
            tops.add(path);
            add(path, field);
        }
    }

    /** Adds a subtree iteratively, because the deepest possible tree would overflow the stack. */
    private void add(String top, Field znode) {
        Deque<Level> levels = new ArrayDeque<>();
        levels.push(enter(top, znode));
        while (!levels.isEmpty()) {
            Level level = levels.element();
            if (!level.rest().hasNext()) {
                levels.pop();
                continue;
            }
            Field field = level.rest().next();
            String name = field.name();
            if (name.equals(SELF)) {
                register(level.path(), field.key());
                addSelf(level.path(), field);
                continue;
            }
            if (isForbidden(name)) {
                throw field.key().wrong("'" + name + "' is not the name of a znode");
            }
            registerBetween(level.path(), field);
            levels.push(enter(Subtree.join(level.path(), "/" + name), field));
        }
    }

    /** Registers the intermediate znodes that a name with slashes, such as {@code a/b}, implies. */
    private void registerBetween(String parent, Field field) {
        String path = Subtree.join(parent, "/" + field.name());
        Deque<String> missing = new ArrayDeque<>();
        if (path.length() <= PATH_CHARS_MAX) {
            for (String above = Subtree.parent(path); !znodes.containsKey(above); above = Subtree.parent(above)) {
                missing.push(above);
            }
        }
        missing.forEach(above -> register(above, field.key()));
    }

    private Level enter(String path, Field znode) {
        register(path, znode.key());
        if (znode.value() instanceof Scalar scalar) {
            putData(path, scalar.bytes(), znode.key());
            return new Level(path, Collections.emptyIterator());
        }
        return new Level(path, fields(znode.value()).iterator());
    }

    private void register(String path, Node where) {
        if (path.length() > PATH_CHARS_MAX) {
            throw where.wrong("a path has more than " + PATH_CHARS_MAX + " characters");
        }
        spend(1, path.length(), where);
        znodes.putIfAbsent(path, Content.ANY);
    }

    private void spend(int count, long bytes, Node where) {
        znodesLeft -= count;
        bytesLeft -= bytes;
        if (znodesLeft < 0 || bytesLeft < 0) {
            throw where.wrong("aliases or long paths expand the file by more than " + ADDED_ZNODES_MAX + " znodes or "
                    + (ADDED_BYTES_MAX >> 20) + " MiB");
        }
    }

    private void addSelf(String path, Field self) {
        if (self.value() instanceof Scalar scalar) {
            putData(path, scalar.bytes(), self.key());
            return;
        }
        for (Field field : fields(self.value())) {
            if (field.name().equals(ACL)) {
                putAcl(path, acl(field.value()), field.key());
            } else if (field.name().equals(DATA) && field.value() instanceof Scalar scalar) {
                putData(path, scalar.bytes(), field.key());
            } else if (field.name().equals(BASE64) && field.value() instanceof Scalar scalar) {
                putData(path, scalar.decoded(), field.key());
            } else if (field.name().equals(CLOSED)) {
                closed.merge(path, truth(field.value()), Boolean::logicalOr);
            } else {
                throw field.key()
                        .wrong("'" + SELF + "' must contain the data, or the fields " + DATA + " or " + BASE64
                                + ", and " + ACL + " and " + CLOSED);
            }
        }
    }

    private static boolean truth(Node node) {
        if (node instanceof Scalar scalar && List.of("true", "false").contains(scalar.text())) {
            return Boolean.parseBoolean(scalar.text());
        }
        throw node.wrong(CLOSED + " must be true or false");
    }

    /** Records a znode's data. Several documents may specify it, if they agree. */
    private void putData(String path, byte @Nullable [] data, Node where) {
        spend(0, data == null ? 0 : data.length, where);
        Content before = znodes.getOrDefault(path, Content.ANY);
        Location first = dataLocations.put(path, new Location(document, where.line()));
        if (first != null && (first.document() == document || !Arrays.equals(before.data(), data))) {
            throw where.wrong(path + " is described twice, also on line " + first.line());
        }
        znodes.put(path, new Content(true, data, before.acl()));
    }

    private void putAcl(String path, Acl acl, Node where) {
        Content before = znodes.getOrDefault(path, Content.ANY);
        if (before.acl() != null && !before.acl().equals(acl)) {
            throw where.wrong(path + " is described twice, with different ACLs");
        }
        znodes.put(path, new Content(before.isGiven(), before.data(), acl));
    }

    /** Parses an ACL in short form, or as a sequence of entries, whose IDs may contain any character. */
    private Acl acl(Node node) {
        List<AclEntry> entries = new ArrayList<>();
        for (Node item : node instanceof Node.Sequence sequence ? sequence.items() : List.of(node)) {
            if (!(item instanceof Scalar scalar)) {
                throw item.wrong("an entry of " + ACL + " must be a string, such as \"world:anyone:r\"");
            }
            spend(0, scalar.text().length(), item);
            int known = entries.size();
            try {
                TypedPasswords.rejectSecret(scalar.text());
                entries.addAll(
                        node instanceof Scalar
                                ? Acl.parse(scalar.text()).entries()
                                : List.of(AclEntry.parse(scalar.text())));
                entries.subList(known, entries.size()).stream()
                        .filter(entry -> !SubtreeAcls.isHidden(entry))
                        .forEach(entry -> TypedPasswords.reject(entry.identity()));
            } catch (IllegalArgumentException e) {
                throw item.wrong(String.valueOf(e.getMessage()));
            }
        }
        if (entries.isEmpty()) {
            throw node.wrong(ACL + " needs at least one entry");
        }
        return new Acl(entries);
    }

    /** Whether the text is a valid znode path. */
    public static boolean isPath(String text) {
        return text.startsWith("/") && (text.length() == 1 || !isForbidden(text.substring(1)));
    }

    static boolean isForbidden(String name) {
        return FORBIDDEN.matcher(name).find();
    }

    private static List<Field> fields(Node node) {
        if (node instanceof Mapping mapping) {
            return mapping.fields();
        }
        throw node.wrong("a znode must be a string with its data or a mapping of its children, not a list");
    }
}
