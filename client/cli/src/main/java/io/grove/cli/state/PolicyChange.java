package io.grove.cli.state;

import io.grove.cli.subtree.Exposure;
import io.grove.cli.subtree.Grants;
import io.grove.cli.subtree.Grants.Holders;
import io.grove.client.Acl;
import io.grove.tree.SystemPaths;
import io.grove.tree.TreeWalk;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * Znodes that keep their paths and ACLs, but come under another policy or none.
 *
 * @param before the grants at the source
 * @param after the holders at each path of the destination
 */
public record PolicyChange(Grants before, Function<String, Holders> after) {
    /** Adds the znodes of a walk to a check, except those that every tree has below its root. */
    public void addTo(Exposure exposure, TreeWalk walk) {
        Map<io.grove.tree.Acl, Acl> acls = new HashMap<>();
        while (walk.advance()) {
            String path = walk.path().value();
            if (walk.path().isRoot() || !SystemPaths.contains(walk.path())) {
                Acl acl = acls.computeIfAbsent(walk.znode().acl(), AccessValues::acl);
                exposure.addCopy(path, before.at(path), after.apply(path), acl);
            }
        }
    }
}
