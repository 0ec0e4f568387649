package io.grove.cli.subtree;

import io.grove.client.AccessPolicy;
import io.grove.client.Acl;
import io.grove.client.BlockingReader;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.ReadOptions;
import io.grove.client.ScannedZnode;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What a history knows about a subtree that is to be restored. All paths are those at which it is restored.
 *
 * @param zxid that of the restored state
 * @param time the time of that state
 * @param then the subtree in that state
 * @param end what is in its place at the end of the history
 * @param endZxid the zxid of that end
 * @param used the highest numbers that the paths of {@code then} have had since
 * @param laterAcls the last ACL of each znode of {@code then} that was changed while it had that data
 * @param pastPolicies the policy of the restored state, and those under which its values were deleted or overwritten
 * @param endPolicy the policy at the end of the history. All have whole paths, and are empty for a tenant's owner
 * @param unknown a sentence for each stretch of time whose numbers the history lacks
 * @param ensemble the id of the ensemble, if the history names one
 */
public record Recovery(
        long zxid,
        Instant time,
        Branch then,
        Branch end,
        long endZxid,
        Map<String, Used> used,
        Map<String, Acl> laterAcls,
        List<AccessPolicy> pastPolicies,
        AccessPolicy endPolicy,
        List<String> unknown,
        Optional<UUID> ensemble) {
    /** A znode with its access control list. */
    public record Listed(ScannedZnode znode, Acl list) {}

    /**
     * A subtree and its ancestors, as far as they exist, without {@code /zookeeper}.
     *
     * @param znodes by path, in the order of a scan
     * @param quotas the paths in the subtree that have a quota
     */
    public record Branch(Map<String, Listed> znodes, List<String> quotas) {}

    /**
     * The highest numbers of a path.
     *
     * @param data the data at that version
     * @param isDataKnown false if that version was written and deleted in one commit
     * @param nextSequence the number after those of all its children
     */
    public record Used(long version, byte @Nullable [] data, boolean isDataKnown, long nextSequence) {
        /** The highest of these and later numbers. */
        public Used max(Used later) {
            Used top = later.version >= version ? later : this;
            return new Used(top.version, top.data, top.isDataKnown, Math.max(nextSequence, later.nextSequence));
        }
    }

    /** Reads the present branch from the ensemble, for a history that ends earlier. */
    public Branch present(BlockingReader reader, String top) throws InterruptedException {
        Map<String, Listed> znodes = new LinkedHashMap<>();
        for (int slash = 0; slash >= 0 && !top.equals("/"); slash = top.indexOf('/', slash + 1)) {
            String path = top.substring(0, Math.max(1, slash));
            try {
                var got = reader.getAcl(path, ReadOptions.linearizable());
                znodes.put(path, new Listed(new ScannedZnode(path, got.stat(), null), got.acl()));
            } catch (GroveException e) {
                if (e.reason() != Reason.NO_NODE && e.reason() != Reason.NO_AUTH) {
                    throw e;
                }
                // The owner of a closed subtree may not read its ancestors. They count as unchanged.
                if (e.reason() == Reason.NO_AUTH && then.znodes().containsKey(path)) {
                    znodes.put(path, then.znodes().get(path));
                }
            }
        }
        try {
            Subtree subtree = Subtree.read(reader, top, ReadOptions.linearizable());
            subtree.gaps().outsideTheSystem().refuse(reader, "nothing was changed");
            List<ScannedZnode> found = subtree.znodes().values().stream()
                    .filter(znode -> !Subtree.isOfTheSystem(reader.root(), znode.path()))
                    .toList();
            Map<String, Acl> lists = AccessLists.read(reader, found, ReadOptions.linearizable());
            for (ScannedZnode znode : found) {
                Acl list = lists.get(znode.path());
                if (list != null) {
                    znodes.put(znode.path(), new Listed(znode, list));
                }
            }
        } catch (GroveException e) {
            if (e.reason() != Reason.NO_NODE) {
                throw e;
            }
        }
        return new Branch(znodes, then.quotas().isEmpty() ? List.of() : Quotas.pathsBelow(reader, top));
    }
}
