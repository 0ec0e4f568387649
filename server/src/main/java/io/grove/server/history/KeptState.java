package io.grove.server.history;

import io.grove.access.Access;
import io.grove.access.Duty;
import io.grove.collection.PersistentSortedMap;
import io.grove.machine.MachineState;
import io.grove.server.history.Deletions.Deletion;
import io.grove.tree.Acl;
import io.grove.tree.Caller;
import io.grove.tree.Permission;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import java.util.Iterator;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A current or historical state, with its access rule. A caller needs the permission in all of these ACLs:
 * <ul>
 * <li>the znode's ACL in this state, so that relaxing an ACL does not expose the znode's history;
 * <li>the ACL of the znode that has this path now, so that restricting a znode also restricts its history;
 * <li>the znode's last ACL if it was deleted since, so that neither a deletion nor a new znode at its path exposes its
 *     history.
 * </ul>
 * <p>An instance serves one request. Not thread-safe.
 */
public final class KeptState {
    private final MachineState state;
    private final MachineState present;
    private final PersistentSortedMap<Deletion, Acl> lastAcls;

    // The last parent that was looked up in the current state. Without this cache, each of many siblings would cost a
    // walk from the root.
    private ZnodePath parentPath = ZnodePath.ROOT;
    private @Nullable Znode parent;

    KeptState(MachineState state, MachineState present, PersistentSortedMap<Deletion, Acl> lastAcls) {
        this.state = state;
        this.present = present;
        this.lastAcls = lastAcls;
        this.parent = present.tree().root();
    }

    /** Wraps the current state, in which only its own ACLs apply. */
    public static KeptState present(MachineState state) {
        return new KeptState(state, state, PersistentSortedMap.empty());
    }

    public MachineState state() {
        return state;
    }

    /** A caller's permissions. The current policy also applies to historical states. */
    public Access accessOf(Caller caller) {
        return present.accessOf(caller);
    }

    /** The current state. */
    public MachineState now() {
        return present;
    }

    /** Whether a caller has a permission for the znode that this state has at a path, by both grants and ACLs. */
    public boolean allows(Access access, Permission permission, ZnodePath path, Znode znode) {
        return access.isGranted(permission, path) && isListed(access, permission, path, znode);
    }

    /**
     * Like {@link #allows}, but checks only the ACLs, not the roles' grants. For a tenant that was moved here, reading
     * a state from before its arrival also needs the duty BACKUP.
     */
    public boolean isListed(Access access, Permission permission, ZnodePath path, Znode znode) {
        if (!access.isAllowedByAcl(permission, znode.acl())) {
            return false;
        }
        if (state.zxid() == present.zxid()) {
            return true;
        }
        if (present.access().isBeforeArrival(path, state.zxid()) && !access.isNamedFor(Duty.BACKUP, present.tree())) {
            return false;
        }
        Znode now = findInPresent(path);
        if (now != null && !access.isAllowedByAcl(permission, now.acl())) {
            return false;
        }
        boolean stillExists = now != null && now.czxid() == znode.czxid();
        return stillExists || access.isAllowedByAcl(permission, lastAcl(path));
    }

    private @Nullable Znode findInPresent(ZnodePath path) {
        if (path.isRoot()) {
            return present.tree().root();
        }
        ZnodePath above = path.parent();
        if (!above.equals(parentPath)) {
            parentPath = above;
            parent = present.tree().find(above);
        }
        return parent == null ? null : parent.child(path.name());
    }

    /** The ACL of the first znode with a non-open ACL that was deleted at this path after this state. */
    private Acl lastAcl(ZnodePath path) {
        Iterator<Map.Entry<Deletion, Acl>> later =
                lastAcls.entriesAfter(new Deletion(path, state.zxid())).iterator();
        Map.Entry<Deletion, Acl> first = later.hasNext() ? later.next() : null;
        return first != null && first.getKey().path().equals(path) ? first.getValue() : Acl.OPEN;
    }
}
