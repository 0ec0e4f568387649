package io.grove.server.watch;

import io.grove.access.Access;
import io.grove.command.Change;
import io.grove.tree.Acl;
import io.grove.tree.Permission;
import io.grove.tree.ZnodePath;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An event for which watches may wait. Each change gives one at its znode and, unless it only sets data, a second one
 * at the parent.
 *
 * @param type what happened
 * @param path the znode
 * @param acl the ACL that decides who may receive the event
 * @param oldAcl only for an ACL change, whose type is RESYNC: the previous ACL
 */
record WatchableChange(
        WatchEventType type,
        ZnodePath path,
        Acl acl,
        @Nullable Acl oldAcl) {

    WatchableChange(WatchEventType type, ZnodePath path, Acl acl) {
        this(type, path, acl, null);
    }

    /** The events of a change, in the order in which they are sent. */
    static List<WatchableChange> of(Change change) {
        return switch (change) {
            case Change.DataChanged(ZnodePath path, Acl acl) ->
                List.of(new WatchableChange(WatchEventType.NODE_DATA_CHANGED, path, acl));
            case Change.NodeCreated created -> withParent(WatchEventType.NODE_CREATED, created);
            case Change.NodeDeleted deleted -> withParent(WatchEventType.NODE_DELETED, deleted);
            case Change.AclChanged(ZnodePath path, Acl acl, Acl oldAcl) ->
                List.of(new WatchableChange(WatchEventType.RESYNC, path, acl, oldAcl));
        };
    }

    private static List<WatchableChange> withParent(WatchEventType type, Change.OfChildren change) {
        return List.of(
                new WatchableChange(type, change.path(), change.acl()),
                new WatchableChange(
                        WatchEventType.NODE_CHILDREN_CHANGED, change.path().parent(), change.parentAcl()));
    }

    /** Whether a caller may receive the event. An event about the znode itself reveals no more than its metadata. */
    boolean isVisibleTo(Access access) {
        // An ACL change concerns only callers that gain or lose READ.
        return access.isAllowedByAcl(Permission.READ, acl)
                        != (oldAcl != null && access.isAllowedByAcl(Permission.READ, oldAcl))
                && (type == WatchEventType.NODE_CHILDREN_CHANGED
                        ? access.isGranted(Permission.READ, path)
                        : access.existsDenial(path) == null);
    }
}
