package io.grove.migration.tree;

import io.grove.machine.MachineState;
import io.grove.server.endpoint.zookeeper.AclMapping;
import io.grove.tree.Acl;
import io.grove.tree.NodeKind;
import io.grove.tree.SystemPaths;
import io.grove.tree.TreeWalk;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import java.io.IOException;
import org.apache.zookeeper.data.StatPersisted;

/**
 * Presents a Grove state as a ZooKeeper tree. Ephemerals are left out, because no session could own them, and so is the
 * configuration, which ZooKeeper writes itself.
 */
public final class ExportedTree {
    private final MachineState state;
    /** The {@code /zookeeper} subtree. All other znodes are converted during a walk, to save memory. */
    private final ForeignTree system = new ForeignTree();

    private ExportedTree(MachineState state) {
        this.state = state;
    }

    public static ExportedTree of(MachineState state) throws IOException {
        ExportedTree exported = new ExportedTree(state);
        for (TreeWalk walk = state.tree().walk(SystemPaths.ZOOKEEPER); walk.advance(); ) {
            ForeignZnode znode = znode(walk.znode());
            if (walk.path().equals(SystemPaths.CONFIG)) {
                exported.system.load(
                        walk.path().value(), new ForeignZnode(new byte[0], znode.acl, new StatPersisted()));
            } else if (walk.znode().kind() != NodeKind.EPHEMERAL) {
                exported.system.load(walk.path().value(), znode);
            }
        }
        ExportedQuotas.write(state, exported.system);
        return exported;
    }

    public long zxid() {
        return state.zxid();
    }

    /** Visits every znode with its path, parents first. The path of the root is empty. */
    public <E extends Exception> void walk(ForeignTree.Visitor<E> visitor) throws E {
        for (TreeWalk walk = state.tree().walk(ZnodePath.ROOT); walk.advance(); ) {
            if (walk.path().equals(SystemPaths.ZOOKEEPER)) {
                walk.skipDescendants();
                system.walk((path, znode) -> {
                    if (!path.isEmpty()) {
                        visitor.visit(path, znode);
                    }
                });
            } else if (walk.znode().kind() != NodeKind.EPHEMERAL) {
                visitor.visit(walk.path().isRoot() ? "" : walk.path().value(), znode(walk.znode()));
            }
        }
    }

    private static ForeignZnode znode(Znode znode) {
        Acl acl = znode.acl().entries().isEmpty() ? ImportedState.DENY_ALL : znode.acl();
        return new ForeignZnode(znode.data(), AclMapping.toJute(acl), stat(znode));
    }

    private static StatPersisted stat(Znode znode) {
        io.grove.tree.Stat stat = znode.stat();
        long owner = switch (znode.kind()) {
            case CONTAINER -> Owners.CONTAINER;
            case TTL -> Owners.ofTtl(stat.ttlMs());
            case PERSISTENT, EPHEMERAL -> 0;
        };
        return new StatPersisted(
                stat.czxid(),
                stat.mzxid(),
                stat.ctimeMs(),
                stat.mtimeMs(),
                (int) stat.version(),
                (int) znode.createCount(),
                (int) stat.aversion(),
                owner,
                stat.pzxid());
    }
}
