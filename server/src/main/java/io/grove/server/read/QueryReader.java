package io.grove.server.read;

import io.grove.access.Denial;
import io.grove.server.history.KeptState;
import io.grove.server.request.Query;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.ReplyWeight;
import io.grove.tree.Permission;
import io.grove.tree.Znode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Executes queries on a state. Pure: the same state, query and viewer give the same reply. */
public final class QueryReader {
    /** The maximum size of a batch response: 4 MiB, less some space for the enclosing message. */
    private static final long BATCH_BYTES_MAX = (4L << 20) - (64 << 10);

    /**
     * The maximum size of a batch response where the protocol sets no limit, because a short request can ask for the
     * same large result many times. The largest znode fits.
     */
    private static final long ANY_BATCH_BYTES_MAX = 17L << 20;

    /** The size of the shortest result in a batch. */
    private static final long RESPONSE_BYTES_MIN = 64;

    private QueryReader() {}

    /** The reply to a query on a current or historical state, or the rejection. */
    public static Reply read(KeptState kept, Query query, Viewer viewer) {
        return read(new Reading(kept, viewer, kept.accessOf(viewer.caller()), new PageBudget.Effort()), query);
    }

    private static Reply read(Reading reading, Query query) {
        if (query instanceof Query.OfPath one) {
            Denial denial = ReadGrants.denial(reading.access(), one);
            if (denial != null) {
                return Reply.Rejection.of(denial, one.path());
            }
        }
        return switch (query) {
            case Query.Get get -> reading.ifReadable(get.path(), znode -> new Reply.Node(znode.data(), znode.stat()));
            case Query.Exists exists -> exists(reading, exists);
            case Query.ListChildren list -> ChildrenReader.read(reading, list);
            case Query.ChildNames names ->
                reading.ifReadable(
                        names.path(),
                        znode -> new Reply.Children(
                                ChildrenReader.names(znode, names.filter()), List.of(), "", znode.stat()));
            case Query.EphemeralPaths(String prefix) -> EphemeralsReader.own(reading, prefix);
            case Query.Scan scan -> ScanReader.read(reading, scan);
            case Query.ListEphemerals list -> EphemeralsReader.read(reading, list);
            case Query.ListQuotas list -> QuotaReader.list(reading, list);
            case Query.GetQuota get -> QuotaReader.get(reading, get);
            case Query.GetAcl get -> accessList(reading, get);
            case Query.CountDescendants count -> reading.ifReadable(count.path(), QueryReader::descendants);
            case Query.LockHolders lock -> HoldersReader.read(reading, lock.path());
            case Query.GetAccess _ -> AccessReader.policy(reading);
            case Query.CheckPermission check -> AccessReader.check(reading, check);
            case Query.CheckDuty check -> AccessReader.check(reading, check);
            case Query.ListSessions list -> SessionsReader.read(reading, list);
            case Query.Batch batch -> batch(reading, batch);
        };
    }

    private static Reply exists(Reading reading, Query.Exists query) {
        Znode znode = reading.find(query.path());
        if (znode == null) {
            return new Reply.Existence(null);
        }
        return reading.isListedAsReader(query.path(), znode)
                ? new Reply.Existence(znode.stat())
                : Reply.Rejection.noAuth(Permission.READ, query.path());
    }

    private static Reply descendants(Znode znode) {
        return new Reply.Descendants(znode.descendants(), znode.descendantBytes() + znode.dataLength(), znode.stat());
    }

    private static Reply accessList(Reading reading, Query.GetAcl query) {
        Znode znode = reading.find(query.path());
        if (znode == null) {
            return Reply.Rejection.noNode(query.path());
        }
        boolean isComplete = reading.mayAdministrate(query.path(), znode);
        if (!isComplete && !reading.mayRead(query.path(), znode)) {
            return Reply.Rejection.noAuth(Permission.READ, query.path());
        }
        return new Reply.AccessList(isComplete ? znode.acl() : znode.acl().masked(), znode.stat());
    }

    /** Returns the results that fit, and TOO_LARGE for all later queries. */
    private static Reply batch(Reading reading, Query.Batch batch) {
        List<Reply> replies = new ArrayList<>(batch.queries().size());
        long bytesMax = batch.isOneMessage() ? BATCH_BYTES_MAX : Math.max(ANY_BATCH_BYTES_MAX, batch.bytesAllowed());
        long bytesLeft = bytesMax
                - (batch.isOneMessage() ? RESPONSE_BYTES_MIN * batch.queries().size() : 0);
        Reply.Rejection tooLarge = null;
        for (Query query : batch.queries()) {
            if (tooLarge == null) {
                Reply reply = read(reading, query);
                bytesLeft -= ReplyWeight.of(reply);
                tooLarge = bytesLeft >= 0 ? null : tooLarge(bytesMax);
                replies.add(tooLarge == null ? reply : tooLarge);
            } else {
                replies.add(tooLarge);
            }
        }
        return new Reply.Batch(replies);
    }

    /** The text is short, so that the result fits in {@link #RESPONSE_BYTES_MIN}. */
    private static Reply.Rejection tooLarge(long bytesMax) {
        return new Reply.Rejection(
                RejectionReason.TOO_LARGE,
                "the response exceeds " + bytesMax + " bytes",
                Map.of("limit", Long.toString(bytesMax)),
                -1);
    }
}
