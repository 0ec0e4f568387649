package io.grove.machine;

import io.grove.command.Feature;
import io.grove.command.FeatureLevel;
import io.grove.command.WriteOrigin;
import io.grove.tree.NodeKind;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;

/**
 * Makes a container persistent when its data or ACL is set. Locks create their missing ancestors as containers, so
 * a user cannot know whether a configured znode is one. Writes of ZooKeeper clients leave a container as it is,
 * as in ZooKeeper.
 */
final class Containers {
    private static final Feature PERSISTING =
            new Feature("making a container persistent", FeatureLevel.SESSION_SECRETS);

    private Containers() {}

    /** Applies the rule to a znode whose data or ACL the command has just set, and returns the resulting znode. */
    static Znode afterWrite(Draft draft, ZnodePath path, Znode znode) {
        boolean persists = znode.kind() == NodeKind.CONTAINER
                && draft.has(PERSISTING)
                && draft.envelope().origin().route() != WriteOrigin.Route.ZOOKEEPER;
        return persists ? draft.makePersistent(path) : znode;
    }
}
