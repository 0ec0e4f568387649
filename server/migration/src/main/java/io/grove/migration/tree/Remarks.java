package io.grove.migration.tree;

import io.grove.access.AccessTable;
import io.grove.machine.MachineState;
import io.grove.tree.Identity;
import io.grove.tree.NodeKind;
import io.grove.tree.SystemPaths;
import io.grove.tree.TreeWalk;
import io.grove.tree.ZnodePath;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Information for the user who migrates a tree.
 *
 * @param lines one sentence each
 */
public record Remarks(List<String> lines) {
    /** Explains how commands get a superuser identity. */
    public static final String SUPERUSER =
            "Commands such as 'grove move' and 'grove backup' cannot use SASL. Unless they have another identity,"
                    + " give every member super.digest=root:HASH, where HASH is from 'printf root:PASSWORD |"
                    + " openssl sha1 -binary | base64', and run them with GROVE_AUTH=digest:root:PASSWORD";

    /** ZooKeeper's default for {@code jute.maxbuffer}. */
    private static final int BUFFER_BYTES = 0xfffff;
    /** Room for the path, ACL and Stat in a request or response with a znode's data. */
    private static final int OVERHEAD_BYTES = 1 << 16;

    private static final String SASL = "sasl";
    private static final Set<String> OWN_SCHEMES = Set.of(Identity.USER, Identity.JWT);

    /** Copies the list. */
    public Remarks {
        lines = List.copyOf(lines);
    }

    /** Remarks about a tree that is imported into Grove at this time. */
    public static Remarks about(ForeignTree tree, long nowMs) {
        long[] counts = new long[3];
        BeyondLimits large = new BeyondLimits();
        tree.walk((path, znode) -> {
            large.check(path.isEmpty() ? "/" : path, znode);
            counts[0] += Owners.isSession(znode.stat.getEphemeralOwner()) ? 1 : 0;
            counts[1] += znode.acl.stream()
                            .anyMatch(entry -> SASL.equals(entry.getId().getScheme()))
                    ? 1
                    : 0;
            counts[2] += Math.max(znode.stat.getCtime(), znode.stat.getMtime()) > nowMs ? 1 : 0;
        });
        List<String> lines = new ArrayList<>();
        if (counts[0] > 0) {
            lines.add("ephemeral znodes left out, because their sessions end with the old ensemble: " + counts[0]);
        }
        if (counts[1] > 0) {
            lines.add("znodes whose ACLs name SASL users, who can log in only if the members are configured for SASL: "
                    + counts[1]);
        }
        if (counts[2] > 0) {
            lines.add("znodes with timestamps in the future, which are set to this machine's time, "
                    + Instant.ofEpochMilli(nowMs) + ": " + counts[2]);
        }
        aboutAdministrators(tree).ifPresent(lines::add);
        lines.addAll(large.lines());
        return new Remarks(lines);
    }

    /**
     * The znodes that a move leaves unusable or unwritable, who may administer Grove afterwards, and how long the pause
     * may be.
     */
    public static List<String> aboutMove(ForeignTree tree) {
        BeyondLimits limits = new BeyondLimits();
        tree.walk((path, znode) -> limits.check(path.isEmpty() ? "/" : path, znode));
        List<String> lines = new ArrayList<>(limits.decisions());
        aboutAdministrators(tree).ifPresent(lines::add);
        aboutPause(tree).ifPresent(lines::add);
        return List.copyOf(lines);
    }

    /** How long clients may be without service during a move; empty if there are no sessions. */
    public static Optional<String> aboutPause(ForeignTree tree) {
        return tree.shortestSessionTimeoutMs().stream()
                .mapToObj(timeoutMs -> "the shortest session timeout is " + timeoutMs + " ms, which limits the pause: a"
                        + " client that has no service for that long may give up its session and its locks")
                .findFirst();
    }

    /** A warning that the ACL of {@code /zookeeper} restricts Grove's administration; empty if that ACL is open. */
    public static Optional<String> aboutAdministrators(ForeignTree tree) {
        return Optional.ofNullable(tree.find(SystemPaths.ZOOKEEPER.value()))
                .filter(system -> !system.acl.equals(ForeignTree.OPEN))
                .map(system -> "the ACL of /zookeeper will decide who is an administrator of Grove, so 'grove move'"
                        + " needs the superuser, or --auth-file with a member's operator.auth. "
                        + SUPERUSER);
    }

    /** A warning that an export lacks the policy; empty if there is no policy. */
    public static Optional<String> aboutLost(AccessTable policy) {
        int users = policy.users().size();
        int roles = policy.roles().size();
        int paths = policy.paths().size();
        return users + roles + paths == 0
                ? Optional.empty()
                : Optional.of("the export lacks the policy (users: " + users + ", roles: " + roles
                        + ", closed or report-mode paths: " + paths
                        + "); a backup keeps the policy, and 'grove access show -o yaml' prints it");
    }

    /** Remarks about a tree that is exported to ZooKeeper. */
    public static Remarks about(MachineState state) {
        boolean hasTtl = false;
        long withOwnSchemes = 0;
        long withHighNumbers = 0;
        int largestBytes = 0;
        for (TreeWalk walk = state.tree().walk(ZnodePath.ROOT); walk.advance(); ) {
            largestBytes = Math.max(largestBytes, walk.znode().dataLength());
            hasTtl |= walk.znode().kind() == NodeKind.TTL;
            withHighNumbers += Math.max(walk.znode().version(), walk.znode().createCount()) > Integer.MAX_VALUE ? 1 : 0;
            withOwnSchemes += walk.znode().acl().entries().stream()
                            .anyMatch(entry ->
                                    OWN_SCHEMES.contains(entry.identity().scheme()))
                    ? 1
                    : 0;
        }
        List<String> lines = new ArrayList<>();
        if (hasTtl) {
            lines.add("There are TTL znodes, which ZooKeeper deletes immediately unless it has"
                    + " zookeeper.extendedTypesEnabled=true");
        }
        if (largestBytes > BUFFER_BYTES) {
            lines.add("A znode is too large for ZooKeeper's default settings, so servers and clients need"
                    + " -Djute.maxbuffer=" + (largestBytes + OVERHEAD_BYTES));
        }
        if (withOwnSchemes > 0) {
            lines.add("Znodes whose ACLs name user: or jwt: identities, which ZooKeeper cannot authenticate: "
                    + withOwnSchemes);
        }
        if (withHighNumbers > 0) {
            lines.add("Znodes whose versions or sequence numbers are beyond ZooKeeper's 32 bits, and wrap around: "
                    + withHighNumbers);
        }
        lines.addAll(ExportedQuotas.remarks(state.quotas()));
        return new Remarks(lines);
    }
}
