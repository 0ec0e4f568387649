package io.grove.server.console;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.grove.access.Access;
import io.grove.access.AccessTable;
import io.grove.access.PathMode;
import io.grove.api.internal.undelete.UndeleteRules;
import io.grove.machine.MachineState;
import io.grove.server.history.KeptState;
import io.grove.server.pipeline.checks.RequestRules;
import io.grove.tree.Acl;
import io.grove.tree.AclEntry;
import io.grove.tree.FirstNumbers;
import io.grove.tree.NodeKind;
import io.grove.tree.Permission;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Plans the commit that recreates a subtree from a retained state, completely or not at all. Serves one request. */
final class Undeletion {
    /** Limits the memory for a plan, even if requests may be larger. */
    private static final int BYTES_MAX = 4 << 20;

    private static final Pattern SEQUENTIAL = Pattern.compile("[0-9]{10}$");

    /** Why the console cannot restore the whole subtree. The reasons reveal no znode names. */
    private enum Obstacle {
        UNREADABLE,
        EPHEMERAL,
        POLICY_CHANGED,
        ACL_CHANGED,
        TOO_LARGE,
        BEGAN_EARLIER,
        HIDDEN_HASHES,
        FORBIDS_CHILDREN,
        NUMBERS,
        EMPTY_CONTAINER
    }

    /** A {@code CreateRequest}, and the znode's next sequence number. */
    private record Creation(ZnodePath path, NodeKind kind, long nextSequence, JsonObject request) {}

    private final List<KeptState> steps;
    private final KeptState kept;
    private final Access access;
    private final long unseenZxid;
    private final Deque<Creation> childrenFirst = new ArrayDeque<>();
    private long bytesLeft;
    private int ephemerals;

    /**
     * Creates the planner.
     * @param steps the states from the one to restore to the last one that has the subtree
     * @param unseenZxid deletes up to this zxid, which no retained state shows, may be steps of this deletion; -1 if
     *     there can be no such steps
     */
    Undeletion(List<KeptState> steps, Access access, int requestBytesMax, long unseenZxid) {
        this.steps = steps;
        this.kept = steps.getFirst();
        this.access = access;
        this.unseenZxid = unseenZxid;
        bytesLeft = Math.min(BYTES_MAX, requestBytesMax);
    }

    /** Returns the page's response, for a deletion whose first step produced the state {@code begun}. */
    JsonObject plan(ZnodePath path, Znode top, MachineState begun) {
        Obstacle obstacle = addAll(path, top);
        JsonArray operations = obstacle == null ? operations() : new JsonArray();
        if (obstacle == null && operations.isEmpty()) {
            obstacle = Obstacle.EMPTY_CONTAINER;
        }
        JsonObject json = new JsonObject();
        // Reports when the deletion began only if that is certain: unless the whole subtree was traversed, some deletes
        // may be older than the retained states.
        if (obstacle == null
                || obstacle == Obstacle.EPHEMERAL
                || obstacle == Obstacle.EMPTY_CONTAINER
                || (obstacle != Obstacle.UNREADABLE && unseenZxid <= 0)) {
            json.addProperty("before", Long.toString(begun.zxid()));
            json.addProperty("time", Long.toString(begun.timeMs()));
        }
        if (obstacle == null) {
            json.add("operations", operations);
            json.addProperty("ephemerals", ephemerals);
            json.addProperty("emptyContainers", childrenFirst.size() - operations.size());
        } else {
            json.addProperty("obstacle", obstacle.name().toLowerCase(Locale.ROOT));
        }
        return json;
    }

    /**
     * Returns the creates, parents first. Omits containers that once had children but would get none, because the
     * ensemble would delete them immediately.
     */
    private JsonArray operations() {
        Map<ZnodePath, Long> children = new HashMap<>();
        Deque<JsonObject> parentsFirst = new ArrayDeque<>();
        for (Creation creation : childrenFirst) {
            long count = children.getOrDefault(creation.path(), 0L);
            if (count > 0
                    || !UndeleteRules.needsChild(creation.kind() == NodeKind.CONTAINER, creation.nextSequence())) {
                children.merge(creation.path().parent(), 1L, Long::sum);
                long first = UndeleteRules.firstSequence(creation.nextSequence(), count);
                creation.request().addProperty("firstSequence", Long.toString(first));
                parentsFirst.push(operation(creation.request()));
            }
        }
        JsonArray operations = new JsonArray();
        parentsFirst.forEach(operations::add);
        return operations;
    }

    private static JsonObject operation(JsonObject create) {
        JsonObject operation = new JsonObject();
        operation.add("create", create);
        return operation;
    }

    private @Nullable Obstacle addAll(ZnodePath topPath, Znode top) {
        if (access.ungrantedInTree(Permission.READ, topPath) != null) {
            return Obstacle.UNREADABLE;
        }
        if (top.kind() == NodeKind.EPHEMERAL) {
            return Obstacle.EPHEMERAL;
        }
        if (top.descendants() >= RequestRules.COMMIT_OPERATIONS_MAX || top.descendantBytes() > bytesLeft) {
            return Obstacle.TOO_LARGE;
        }
        Obstacle obstacle = add(topPath, top);
        Deque<Map.Entry<ZnodePath, Znode>> parents = new ArrayDeque<>();
        parents.add(Map.entry(topPath, top));
        while (obstacle == null && !parents.isEmpty()) {
            Map.Entry<ZnodePath, Znode> parent = parents.remove();
            for (Map.Entry<String, Znode> child : parent.getValue().children()) {
                ZnodePath path = parent.getKey().child(child.getKey());
                obstacle = addChild(parent.getValue(), path, child.getValue());
                if (obstacle != null) {
                    break;
                }
                parents.add(Map.entry(path, child.getValue()));
            }
        }
        if (obstacle == null && mayBeExposed(topPath)) {
            return Obstacle.POLICY_CHANGED;
        }
        return obstacle == null && wouldBeNamedAgain(topPath) ? Obstacle.NUMBERS : obstacle;
    }

    /**
     * Whether a closed path protected the subtree, and the policy has changed since. The command line can determine who
     * would gain access.
     */
    private boolean mayBeExposed(ZnodePath top) {
        long checked = kept.now().access().version();
        for (KeptState step : steps.reversed()) {
            AccessTable then = step.state().access();
            if (then.version() != checked && hasClosedPathAround(then, top)) {
                return true;
            }
            checked = then.version();
        }
        return false;
    }

    private static boolean hasClosedPathAround(AccessTable policy, ZnodePath top) {
        for (Map.Entry<ZnodePath, PathMode> path : policy.paths()) {
            if (path.getValue() == PathMode.CLOSED && (path.getKey().isWithin(top) || top.isWithin(path.getKey()))) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether the parent could generate this sequential name again. A recreated parent restarts its sequence numbers at
     * 0, so its sequential creates would get stuck at this name.
     */
    private boolean wouldBeNamedAgain(ZnodePath path) {
        Znode then = kept.state().tree().find(path.parent());
        Znode now = kept.now().tree().find(path.parent());
        return SEQUENTIAL.matcher(path.name()).find()
                && then != null
                && now != null
                && now.createCount() < then.createCount();
    }

    private @Nullable Obstacle addChild(Znode parent, ZnodePath path, Znode child) {
        if (child.kind() == NodeKind.EPHEMERAL) {
            ephemerals++;
            return null;
        }
        return access.isAllowedByAcl(Permission.CREATE, parent.acl()) ? add(path, child) : Obstacle.FORBIDS_CHILDREN;
    }

    private @Nullable Obstacle add(ZnodePath path, Znode znode) {
        if (!kept.allows(access, Permission.READ, path, znode)) {
            return Obstacle.UNREADABLE;
        }
        if (znode.createCount() > znode.children().size() && znode.pzxid() <= unseenZxid) {
            return Obstacle.BEGAN_EARLIER;
        }
        if (!znode.acl().equals(znode.acl().masked()) && !kept.allows(access, Permission.ADMIN, path, znode)) {
            return Obstacle.HIDDEN_HASHES;
        }
        if (znode.dataLength() > bytesLeft) {
            return Obstacle.TOO_LARGE;
        }
        Znode last = lastOf(path, znode);
        if (!last.acl().equals(znode.acl())) {
            return Obstacle.ACL_CHANGED;
        }
        long version = UndeleteRules.firstVersion(znode.version(), last.version(), last.version() == znode.version());
        if (Math.max(version, last.createCount()) > FirstNumbers.MAX) {
            return Obstacle.NUMBERS;
        }
        JsonObject create = create(path, znode);
        create.addProperty("firstVersion", Long.toString(version));
        create.addProperty("firstSequence", Long.toString(last.createCount()));
        childrenFirst.push(new Creation(path, znode.kind(), last.createCount(), create));
        bytesLeft -= operation(create).toString().getBytes(StandardCharsets.UTF_8).length + 1;
        return bytesLeft < 0 ? Obstacle.TOO_LARGE : null;
    }

    private static JsonObject create(ZnodePath path, Znode znode) {
        JsonObject create = new JsonObject();
        create.addProperty("path", path.value());
        byte[] data = znode.data();
        if (data != null) {
            create.addProperty("data", Base64.getEncoder().encodeToString(data));
        }
        create.addProperty("mode", "CREATE_MODE_" + znode.kind().name());
        if (znode.kind() == NodeKind.TTL) {
            create.addProperty("ttlMs", Long.toString(znode.ttlMs()));
        }
        if (!znode.acl().isOpen()) {
            create.add("acl", json(znode.acl()));
        }
        return create;
    }

    /**
     * Returns the znode as it was just before its deletion, because other clients may have used version and sequence
     * numbers between the steps.
     */
    private Znode lastOf(ZnodePath path, Znode znode) {
        Znode last = znode;
        int low = 1;
        int high = steps.size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            Znode then = steps.get(middle).state().tree().find(path);
            if (then != null && then.czxid() == znode.czxid()) {
                last = then;
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return last;
    }

    private static JsonObject json(Acl acl) {
        JsonArray entries = new JsonArray();
        for (AclEntry entry : acl.entries()) {
            JsonObject identity = new JsonObject();
            identity.addProperty("scheme", entry.identity().scheme());
            identity.addProperty("id", entry.identity().id());
            JsonArray permissions = new JsonArray();
            for (Permission permission : Permission.values()) {
                if (entry.allows(permission)) {
                    permissions.add("PERMISSION_" + permission.name());
                }
            }
            JsonObject json = new JsonObject();
            json.add("identity", identity);
            json.add("permissions", permissions);
            entries.add(json);
        }
        JsonObject json = new JsonObject();
        json.add("entries", entries);
        return json;
    }
}
