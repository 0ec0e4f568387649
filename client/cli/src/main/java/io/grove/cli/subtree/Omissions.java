package io.grove.cli.subtree;

import io.grove.client.Acl;
import io.grove.client.BlockingReader;
import io.grove.client.CreateOptions;
import io.grove.client.NodeKind;
import io.grove.client.Operation;
import io.grove.client.ScannedZnode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Reports what a subtree's description cannot represent. */
public final class Omissions {
    private final List<ScannedZnode> znodes;
    private final List<String> sentences = new ArrayList<>();

    private Omissions(Subtree subtree) {
        znodes = subtree.znodes().values().stream()
                .filter(znode -> !Subtree.isOfTheSystem(subtree.root(), znode.path()))
                .toList();
    }

    /**
     * One sentence for each kind of omission.
     *
     * @param acls the ACLs of the znodes that still exist
     * @param depth the number of levels that were read
     */
    public static List<String> of(Subtree subtree, Map<String, Acl> acls, int depth, BlockingReader reader)
            throws InterruptedException {
        return of(subtree, acls, depth, Quotas.pathsBelow(reader, subtree.top()));
    }

    /** One sentence for each kind of omission, given the paths that have a quota. */
    public static List<String> of(Subtree subtree, Map<String, Acl> acls, int depth, List<String> quotas) {
        Omissions omissions = new Omissions(subtree);
        omissions.add("the description omits ephemerals", ofKind(NodeKind.EPHEMERAL));
        omissions.add("the description omits TTL znodes and their descendants", ofKind(NodeKind.TTL));
        omissions.add("the description shows containers as persistent znodes", ofKind(NodeKind.CONTAINER));
        omissions.add(
                "the description omits znodes that were deleted in the meantime",
                znode -> Subtree.isLasting(subtree.root(), znode) && !acls.containsKey(znode.path()));
        omissions.add(
                "without ADMIN, the description omits the password hashes in ACLs",
                znode -> SubtreeAcls.isHidden(acls.getOrDefault(znode.path(), Acl.open())));
        omissions.add(
                "because of --depth, the description omits the children of znodes",
                znode -> znode.stat().numChildren() > 0 && level(znode.path()) - level(subtree.top()) == depth);
        Map<String, Long> counters = Counters.afterNames(omissions.znodes.stream()
                .filter(znode -> Subtree.isLasting(subtree.root(), znode))
                .map(znode -> Operation.create(znode.path(), null, CreateOptions.persistent()))
                .toList());
        omissions.add(
                "the description omits the sequence counters of parents, which continue after their highest child",
                znode -> Counters.of(znode.stat()) > counters.getOrDefault(znode.path(), Long.MAX_VALUE));
        omissions.add("the description omits quotas", quotas);
        return omissions.sentences;
    }

    private static Predicate<ScannedZnode> ofKind(NodeKind kind) {
        return znode -> znode.stat().kind() == kind;
    }

    private static long level(String path) {
        return path.equals("/") ? 0 : path.chars().filter(c -> c == '/').count();
    }

    private void add(String what, Predicate<ScannedZnode> isAffected) {
        add(what, znodes.stream().filter(isAffected).map(ScannedZnode::path).toList());
    }

    private void add(String what, List<String> paths) {
        if (!paths.isEmpty()) {
            sentences.add(
                    what + ": " + paths.getFirst() + (paths.size() == 1 ? "" : " and " + (paths.size() - 1) + " more"));
        }
    }
}
