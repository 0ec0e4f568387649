package io.grove.server.request;

import io.grove.command.Result;
import io.grove.session.Session;
import io.grove.tree.Acl;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Estimates the size of a reply in bytes, which is similar on the heap and in the protocol. Errs on the high side. */
public final class ReplyWeight {
    /** Size of a znode's metadata. */
    public static final long STAT_BYTES = 112L;

    /** Overhead of an entry in a list. */
    public static final long ENTRY_BYTES = 24L;

    /** The first characters that need two bytes in UTF-8, and three. */
    private static final char TWO_BYTES = 0x80;

    private static final char THREE_BYTES = 0x800;

    private ReplyWeight() {}

    /** The size of a reply. */
    public static long of(Reply reply) {
        return switch (reply) {
            case Reply.Written written -> of(written.result());
            case Reply.Node node -> STAT_BYTES + of(node.data());
            case Reply.AccessList list -> STAT_BYTES + of(list.acl());
            case Reply.Policy policy -> STAT_BYTES + policy.table().size();
            case Reply.Batch batch -> sum(batch.replies(), part -> ENTRY_BYTES + of(part));
            case Reply.Holders lock ->
                sum(lock.holders(), holder -> ENTRY_BYTES + of(holder.znode().value()) + of(holder.value()));
            case Reply.Children children ->
                STAT_BYTES
                        + sum(children.names(), name -> ENTRY_BYTES + of(name))
                        + sum(children.children(), child -> ofNode(child.name(), child.data()));
            case Reply.Scanned scanned ->
                sum(scanned.nodes(), node -> ofNode(node.path().value(), node.data()));
            case Reply.Ephemerals ephemerals -> sum(ephemerals.paths(), path -> ENTRY_BYTES + of(path.value()));
            case Reply.Quotas quotas ->
                sum(quotas.usages(), usage -> STAT_BYTES + of(usage.path().value()));
            case Reply.Sessions sessions -> sum(sessions.sessions(), listed -> of(listed.session()));
            case Reply.Rejection rejection -> of(rejection);
            case Reply.WatchesRemoved removed ->
                STAT_BYTES + Long.BYTES * (long) removed.watchIds().size();
            case Reply.Existence _, Reply.Descendants _, Reply.QuotaUsage _, Reply.CallerKnown _ -> STAT_BYTES;
            case Reply.Authenticated _, Reply.Decided _, Reply.Synced _, Reply.WatchAdded _ -> STAT_BYTES;
            case Reply.WatchFound _, Reply.SessionOpened _, Reply.KeptAlive _, Reply.Contender _ -> STAT_BYTES;
            case Reply.Unlocked _, Reply.Polled _, Reply.SessionClosed _ -> STAT_BYTES;
        };
    }

    /** A lower bound for the encoded size of a reply: the names or paths that it lists. */
    public static long ofListedText(Reply reply) {
        if (reply instanceof Reply.Children children) {
            return sum(children.names(), ReplyWeight::of);
        }
        return reply instanceof Reply.Ephemerals ephemerals ? sum(ephemerals.paths(), path -> of(path.value())) : 0;
    }

    private static <T> long sum(List<T> parts, ToLongFunction<T> weight) {
        return parts.stream().mapToLong(weight).sum();
    }

    private static long ofNode(String name, byte @Nullable [] data) {
        return ENTRY_BYTES + STAT_BYTES + of(name) + of(data);
    }

    /** The size of a session's description. */
    public static long of(Session session) {
        long bytes = STAT_BYTES + of(session.clientName());
        for (Map.Entry<String, String> label : session.terms().labels().entrySet()) {
            bytes += ENTRY_BYTES + of(label.getKey()) + of(label.getValue());
        }
        return bytes;
    }

    private static long of(Reply.Rejection rejection) {
        long bytes = ENTRY_BYTES + of(rejection.message());
        for (Map.Entry<String, String> fact : rejection.metadata().entrySet()) {
            bytes += ENTRY_BYTES + of(fact.getKey()) + of(fact.getValue());
        }
        return bytes;
    }

    /** The size of an ACL. */
    public static long of(Acl acl) {
        return sum(
                acl.entries(),
                entry -> 2 * ENTRY_BYTES
                        + of(entry.identity().scheme())
                        + of(entry.identity().id()));
    }

    /** The size of the result of a write. */
    public static long of(Result result) {
        return switch (result) {
            case Result.Committed committed -> STAT_BYTES + sum(committed.results(), ReplyWeight::of);
            case Result.Created created -> STAT_BYTES + of(created.path());
            case Result.DataRead read -> STAT_BYTES + of(read.data());
            case Result.ChildrenRead read -> STAT_BYTES + sum(read.names(), name -> ENTRY_BYTES + of(name));
            case Result.Deleted _, Result.DataSet _, Result.Added _, Result.TreeDeleted _ -> STAT_BYTES;
            case Result.AclSet _, Result.Accepted _, Result.StatRead _, Result.Checked _ -> STAT_BYTES;
            case Result.SessionAttached _, Result.Done _, Result.Failure _ -> STAT_BYTES;
        };
    }

    /** The size of a name or a path, in UTF-8. */
    public static long of(String text) {
        long bytes = text.length();
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            bytes += next < TWO_BYTES ? 0 : next < THREE_BYTES ? 1 : 2;
        }
        return bytes;
    }

    /** The size of data. */
    public static long of(byte @Nullable [] data) {
        return data == null ? 0 : data.length;
    }
}
