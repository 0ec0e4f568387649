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

/** Reads and compares the ACLs of scanned znodes, which a scan does not return. */
public final class SubtreeAcls {
    private static final int READS_AT_ONCE = 100;
    private static final String DIGEST = "digest";
    private static final String HIDDEN_HASH = ":x";

    private SubtreeAcls() {}

    /**
     * The ACLs by path. Znodes that were deleted since the scan are omitted.
     * @throws GroveException BAD_VERSION if an ACL was set since the scan
     */
    public static Map<String, Acl> read(BlockingReader reader, Collection<ScannedZnode> scanned, ReadOptions options)
            throws InterruptedException {
        Map<String, Acl> acls = new HashMap<>();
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
                    // Most znodes have the same ACL, so they share one instance.
                    Acl last = i == 0 ? null : acls.get(some.get(i - 1).path());
                    acls.put(
                            znode.path(),
                            last != null && last.equals(got.acl().acl())
                                    ? last
                                    : got.acl().acl());
                }
            }
        }
        return acls;
    }

    /** A znode's current ACL; empty if the znode does not exist, or the caller may not read its ACL. */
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

    /** Whether an ACL's password hashes are hidden. The ensemble shows them only to the znode's administrators. */
    static boolean isHidden(Acl acl) {
        return acl.entries().stream().anyMatch(SubtreeAcls::isHidden);
    }

    /** Whether an entry's password hash is hidden. */
    public static boolean isHidden(AclEntry entry) {
        return entry.identity().scheme().equals(DIGEST) && entry.identity().id().endsWith(HIDDEN_HASH);
    }

    /** Whether two ACLs have the same entries in any order, ignoring hashes if either ACL hides them. */
    static boolean areAlike(Acl one, Acl other) {
        boolean isHiding = isHidden(one) || isHidden(other);
        return entries(one, isHiding).equals(entries(other, isHiding));
    }

    private static Set<AclEntry> entries(Acl acl, boolean isHiding) {
        return acl.entries().stream()
                .map(entry -> isHiding ? hidden(entry) : entry)
                .collect(Collectors.toSet());
    }

    /** The entry as a caller without ADMIN sees it. */
    public static AclEntry hidden(AclEntry entry) {
        String id = entry.identity().id();
        int colon = id.indexOf(':');
        return entry.identity().scheme().equals(DIGEST) && colon >= 0
                ? new AclEntry(new Identity(DIGEST, id.substring(0, colon) + HIDDEN_HASH), entry.permissions())
                : entry;
    }
}
