package io.grove.server.pipeline.checks;

import io.grove.server.request.PageToken;
import io.grove.server.request.Query;
import io.grove.server.request.ReadOptions;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import org.jspecify.annotations.Nullable;

/** Validates reads; see {@link RequestRules}. */
final class ReadRules {
    private ReadRules() {}

    /** The additional rules for reads outside of session streams. */
    static Reply.@Nullable Rejection checkUnary(Request.Read read) {
        if (read.watchId() != 0) {
            return Reply.Rejection.badArguments("a watch_id needs a session stream");
        }
        return read.query() instanceof Query.ListEphemerals list
                        && list.session().isNone()
                        && read.owner() == null
                ? Reply.Rejection.badArguments("the session is missing")
                : null;
    }

    static Reply.@Nullable Rejection check(Request.Read read, RequestRules rules) {
        ReadOptions options = read.options();
        if (options.minZxid() < 0) {
            return Reply.Rejection.badArguments("min_zxid or at_zxid " + options.minZxid() + " is negative");
        }
        if (read.watchId() != 0 && options.atZxid().isPresent() && !isLaterPage(read.query())) {
            return Reply.Rejection.badArguments("a read at a past zxid can't set a watch");
        }
        if (read.query() instanceof Query.Batch batch) {
            return checkBatch(batch, rules);
        }
        return checkQuery(read.query(), rules);
    }

    private static boolean isLaterPage(Query query) {
        return query instanceof Query.Paged paged && paged.page().token() != null;
    }

    private static Reply.@Nullable Rejection checkBatch(Query.Batch batch, RequestRules rules) {
        int size = batch.queries().size();
        if (batch.isOneMessage() && size > Query.Batch.QUERIES_MAX) {
            return Reply.Rejection.tooLarge("the batch", size, Query.Batch.QUERIES_MAX, "reads");
        }
        for (Query query : batch.queries()) {
            Reply.Rejection rejection = checkQuery(query, rules);
            if (rejection != null) {
                return rejection;
            }
        }
        return null;
    }

    private static Reply.@Nullable Rejection checkQuery(Query query, RequestRules rules) {
        if (query instanceof Query.Paged paged) {
            PageToken token = paged.page().token();
            if (paged.page().size() < 0) {
                return Reply.Rejection.badArguments("page_size " + paged.page().size() + " is negative");
            }
            if (token != null && !token.isOf(paged)) {
                return PageToken.foreign();
            }
        }
        if (query instanceof Query.Scan scan && scan.depth().orElse(0) < 0) {
            return Reply.Rejection.badArguments("depth " + scan.depth().getAsInt() + " is negative");
        }
        return query instanceof Query.OfPath of ? rules.checkPath(of.path().value()) : null;
    }
}
