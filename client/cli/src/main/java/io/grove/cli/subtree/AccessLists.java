package io.grove.cli.subtree;

import io.grove.client.Acl;
import io.grove.client.AclEntry;
import io.grove.client.BlockingReader;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Facts;
import io.grove.client.GroveException.Reason;
import io.grove.client.Identity;
import io.grove.client.Read;
import io.grove.client.ReadOptions;
import io.grove.client.ReadResult;
import io.grove.client.ScannedZnode;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads and compares the access control lists of scanned znodes, which a scan does not return. */
public final class AccessLists {
    private static final int READS_AT_ONCE = 100;
    private static final String DIGEST = "digest";
    private static final String HIDDEN_HASH = ":x";

    private AccessLists() {}

    /**
     * The lists by path. Znodes that were deleted since the scan have none.
     *
     * @throws GroveException BAD_VERSION if a list was set since the scan
     */
    public static Map<String, Acl> read(BlockingReader reader, Collection<ScannedZnode> scanned, ReadOptions options)
            throws InterruptedException {
        Map<String, Acl> lists = new HashMap<>();
        List<ScannedZnode> znodes = List.copyOf(scanned);
        for (int begin = 0; begin < znodes.size(); begin += READS_AT_ONCE) {
            List<ScannedZnode> some = znodes.subList(begin, Math.min(znodes.size(), begin + READS_AT_ONCE));
            List<Read> reads =
                    some.stream().map(znode -> Read.acl(znode.path())).toList();
            List<ReadResult> results = reader.batchRead(reads, options).results();
            for (int i = 0; i < some.size(); i++) {
                ScannedZnode znode = some.get(i);
                if (results.get(i) instanceof ReadResult.Failed failed
                        && failed.why().reason() != Reason.NO_NODE) {
                    throw failed.why();
                }
                if (results.get(i) instanceof ReadResult.GotAcl got
                        && got.acl().stat().czxid() == znode.stat().czxid()) {
                    if (got.acl().stat().aversion() != znode.stat().aversion()) {
                        throw changed(znode.path());
                    }
                    // Most znodes have the same list, and one instance serves them all.
                    Acl last = i == 0 ? null : lists.get(some.get(i - 1).path());
                    lists.put(
                            znode.path(),
                            last != null && last.equals(got.acl().acl())
                                    ? last
                                    : got.acl().acl());
                }
            }
        }
        return lists;
    }

    /** The present list of a znode; empty if it does not exist, or the caller may not see the list. */
    static Optional<Acl> of(BlockingReader reader, String path) throws InterruptedException {
        try {
            return Optional.of(reader.getAcl(path, ReadOptions.linearizable()).acl());
        } catch (GroveException e) {
            if (e.reason() != Reason.NO_NODE && e.reason() != Reason.NO_AUTH) {
                throw e;
            }
            return Optional.empty();
        }
    }

    static GroveException changed(String path) {
        return new GroveException(
                Reason.BAD_VERSION, path + " has changed in the meantime: try again", Facts.ofPath(path));
    }

    /** Whether a list lacks hashes of passwords. The ensemble shows them to administrators of a znode only. */
    static boolean isHidden(Acl list) {
        return list.entries().stream().anyMatch(AccessLists::isHidden);
    }

    static boolean isHidden(AclEntry entry) {
        return entry.identity().scheme().equals(DIGEST) && entry.identity().id().endsWith(HIDDEN_HASH);
    }

    /** Whether two lists have the same entries in any order, as far as both show them. */
    static boolean areAlike(Acl one, Acl other) {
        boolean isHiding = isHidden(one) || isHidden(other);
        return entries(one, isHiding).equals(entries(other, isHiding));
    }

    private static Set<AclEntry> entries(Acl list, boolean isHiding) {
        return list.entries().stream()
                .map(entry -> isHiding ? hidden(entry) : entry)
                .collect(Collectors.toSet());
    }

    private static AclEntry hidden(AclEntry entry) {
        String id = entry.identity().id();
        int colon = id.indexOf(':');
        return entry.identity().scheme().equals(DIGEST) && colon >= 0
                ? new AclEntry(new Identity(DIGEST, id.substring(0, colon) + HIDDEN_HASH), entry.permissions())
                : entry;
    }
}
