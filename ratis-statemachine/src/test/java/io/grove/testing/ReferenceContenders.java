package io.grove.testing;

import io.grove.command.Change;
import io.grove.testing.ReferenceModel.Node;
import io.grove.tree.SessionId;
import java.util.List;
import java.util.Map;

/** Finds the contenders that one command of the {@link ReferenceModel} has created or deleted. */
record ReferenceContenders(Map<SessionId, OpenedSession> sessions, Map<String, Node> before, Map<String, Node> after) {
    /** Notes each such change in the contender's session. */
    void note(List<Change> changes, SessionId writer, long zxid) {
        for (Change change : changes) {
            String path = change.path().value();
            Node node = change instanceof Change.NodeCreated ? after.get(path) : before.get(path);
            OpenedSession owner = node == null ? null : sessions.get(node.stat().ephemeralOwner());
            if (owner != null && path.matches(".*/lock-\\d{10}") && !(change instanceof Change.DataChanged)) {
                boolean isUnary = !node.stat().ephemeralOwner().equals(writer);
                owner.contenderChanged(
                        ReferencePaths.parent(path), zxid, change instanceof Change.NodeCreated, isUnary);
            }
        }
    }
}
