package io.grove.cli.znode;

import io.grove.cli.JsonLine;
import io.grove.cli.Output;
import io.grove.cli.subtree.Description;
import io.grove.cli.subtree.Subtree;
import io.grove.client.Acl;
import io.grove.client.AclEntry;
import io.grove.client.GroveException;
import io.grove.client.ScannedZnode;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes a subtree in the form that {@link Description} reads. */
public final class TreeDescription {
    /**
     * The deepest nesting in the output, because parsers limit it. Deeper znodes have the rest of their paths as names.
     */
    private static final int LEVELS_MAX = 32;

    /**
     * Where the children of a znode are written.
     *
     * @param nameStart the index in their relative paths at which their names begin
     */
    private record Target(JsonLine into, int level, int nameStart) {}

    private TreeDescription() {}

    /**
     * Builds the description.
     * @param acls the ACLs by path; a znode without an ACL is omitted with its descendants
     * @param closed the paths at which the policy keeps some clients from reading
     */
    public static JsonLine of(Subtree subtree, Map<String, Acl> acls, Set<String> closed) {
        if (!acls.containsKey(subtree.top())) {
            throw new GroveException(
                    GroveException.Reason.NO_NODE,
                    subtree.top() + " was deleted in the meantime",
                    GroveException.Facts.ofPath(subtree.top()));
        }
        JsonLine description = new JsonLine();
        Map<String, Target> targets = new HashMap<>();
        Set<String> withChildren = subtree.znodes().entrySet().stream()
                .filter(entry -> !entry.getKey().isEmpty()
                        && acls.containsKey(entry.getValue().path()))
                .map(entry -> parent(entry.getKey()))
                .collect(Collectors.toSet());
        subtree.znodes().forEach((end, znode) -> {
            Target target = end.isEmpty() ? new Target(description, 0, 0) : targets.get(parent(end));
            Acl acl = acls.get(znode.path());
            if (target == null || acl == null) {
                return;
            }
            String name = end.isEmpty() ? subtree.top() : end.substring(target.nameStart());
            boolean isClosed = closed.contains(znode.path());
            boolean isInherited =
                    isClosed == (!end.isEmpty() && closed.contains(Subtree.join(subtree.top(), parent(end))));
            if (withChildren.contains(end) || !isPlain(znode, acl) || !isInherited) {
                JsonLine content = isInherited
                        ? self(znode, acl)
                        : new JsonLine()
                                .put(Description.SELF, fields(znode, acl).put(Description.CLOSED, isClosed));
                target.into().put(name, content);
                boolean isNested = target.level() < LEVELS_MAX;
                targets.put(end, isNested ? new Target(content, target.level() + 1, end.length() + 1) : target);
            } else {
                target.into().put(name, text(znode));
            }
        });
        return description;
    }

    private static String parent(String end) {
        return end.substring(0, end.lastIndexOf('/'));
    }

    /** Whether a plain string, or null, describes the znode completely. */
    private static boolean isPlain(ScannedZnode znode, Acl acl) {
        return acl.equals(Acl.open()) && (znode.data() == null || text(znode) != null);
    }

    private static @Nullable String text(ScannedZnode znode) {
        byte[] data = znode.data();
        return data == null ? null : Output.text(data);
    }

    private static JsonLine self(ScannedZnode znode, Acl acl) {
        if (isPlain(znode, acl)) {
            return znode.data() == null ? new JsonLine() : new JsonLine().put(Description.SELF, text(znode));
        }
        return new JsonLine().put(Description.SELF, fields(znode, acl));
    }

    private static JsonLine fields(ScannedZnode znode, Acl acl) {
        JsonLine self = Output.forPrograms(new JsonLine(), znode.data());
        if (!acl.equals(Acl.open())) {
            self.texts(
                    Description.ACL,
                    acl.entries().stream().map(AclEntry::toString).toList());
        }
        return self;
    }
}
