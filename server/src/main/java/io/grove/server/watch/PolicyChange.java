package io.grove.server.watch;

import io.grove.access.Access;
import io.grove.access.AccessTable;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import io.grove.tree.Permission;
import io.grove.tree.ZnodePath;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Finds the recursive watches that need RESYNC between two policies, because their caller gains or loses READ on a
 * watched path. No event reports the znodes that appear or disappear for such a caller. The tree is not consulted, so
 * RESYNC does not reveal whether a closed path has znodes (CLOSED_IS_CLOSED). Not thread-safe.
 */
final class PolicyChange {
    /** The comparisons run under the state lock. After this many paths, the remaining watches get RESYNC unchecked. */
    private static final long PATHS_MAX = 1_000_000;

    private final AccessTable before;
    private final AccessTable after;

    /** Thousands of clients may have the same roles and the same watch, so each comparison is made only once. */
    private final Map<List<?>, Boolean> results = new HashMap<>();

    private long comparedPaths;

    PolicyChange(AccessTable before, AccessTable after) {
        this.before = before;
        this.after = after;
    }

    /**
     * Whether a recursive watch needs RESYNC. A watch that is now denied does not, because it ends.
     *
     * @param is the permissions of the watch's caller under the later policy
     */
    boolean affects(Access is, Watch watch) {
        Caller caller = is.caller();
        Access was = Access.of(before, withoutSecrets(caller));
        if (!(was.canDeny() || is.canDeny()) || watch.denial(is) != null) {
            return false;
        }
        List<?> key = List.of(
                was.rolesKey(),
                is.rolesKey(),
                caller.isSuper(),
                watch.path(),
                watch.filter().depth());
        return results.computeIfAbsent(key, _ -> differs(was, is, watch));
    }

    /** The number of paths that the comparison for a watch examines. */
    long cost(Watch watch) {
        return 1L + before.pathsBelow(watch.path()) + after.pathsBelow(watch.path());
    }

    /** A client may resume with a secret that is newer than the earlier policy, which would treat it as revoked. */
    private static Caller withoutSecrets(Caller caller) {
        return new Caller(caller.identities().stream()
                .filter(identity -> !identity.scheme().equals(Identity.SECRET))
                .toList());
    }

    private boolean differs(Access was, Access is, Watch watch) {
        comparedPaths += cost(watch);
        if (comparedPaths > PATHS_MAX) {
            return true;
        }
        ZnodePath top = watch.path();
        return Stream.of(List.of(top), was.readBoundariesBelow(top), is.readBoundariesBelow(top))
                .flatMap(List::stream)
                .filter(path -> watch.filter().passes(WatchEventType.RESYNC, top, path))
                .anyMatch(path -> was.isGranted(Permission.READ, path) != is.isGranted(Permission.READ, path));
    }
}
