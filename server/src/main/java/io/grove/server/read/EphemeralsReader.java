package io.grove.server.read;

import io.grove.collection.PersistentSortedMap;
import io.grove.server.request.PageToken;
import io.grove.server.request.Query;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.ReplyWeight;
import io.grove.session.Session;
import io.grove.tree.SessionId;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Lists the ephemerals of the caller's own session, or of a session in the caller's {@link Visibility}. */
final class EphemeralsReader {
    private EphemeralsReader() {}

    static Reply read(Reading reading, Query.ListEphemerals query) {
        SessionId own = reading.viewer().session();
        SessionId session = query.session().isNone() ? own : query.session();
        Session found = reading.state().sessions().find(session);
        Visibility visibility = session.equals(own) ? Visibility.WHOLE : reading.visibility();
        // A tenant's owner gets the same error for a missing session as for another tenant's, so as not to learn
        // whether that exists.
        if (found == null && visibility.tenants().isEmpty()) {
            return Reply.Rejection.of(RejectionReason.SESSION_EXPIRED, "session " + session + " does not exist");
        }
        Reply.Rejection rejection = found != null && visibility.sees(found) ? null : reading.rejectionOfObserver();
        if (rejection != null) {
            return rejection;
        }
        PersistentSortedMap<ZnodePath, SessionId> all =
                reading.state().sessions().ephemeralsByPath(session);
        PageToken token = query.page().token();
        if (token == null) {
            return page(reading, visibility, query, all.entriesFrom(query.path()));
        }
        ZnodePath position = token.pathWithin(query.path());
        return position == null ? PageToken.foreign() : page(reading, visibility, query, all.entriesAfter(position));
    }

    /** All ephemerals of the caller's session whose paths begin with the prefix. */
    static Reply own(Reading reading, String prefix) {
        List<ZnodePath> paths = new ArrayList<>();
        reading.state().sessions().ephemeralsByPath(reading.viewer().session()).forEach((path, owner) -> {
            if (path.value().startsWith(prefix)) {
                paths.add(path);
            }
        });
        return new Reply.Ephemerals(paths, "");
    }

    private static Reply page(
            Reading reading,
            Visibility visibility,
            Query.ListEphemerals query,
            Iterable<Map.Entry<ZnodePath, SessionId>> candidates) {
        PageBudget budget = reading.budget(query);
        List<ZnodePath> paths = new ArrayList<>();
        for (Map.Entry<ZnodePath, SessionId> entry : candidates) {
            ZnodePath path = entry.getKey();
            if (!path.value().startsWith(query.path().value())) {
                break;
            }
            if (!path.isWithin(query.path()) || !visibility.seesPath(path.value())) {
                // Skip a sibling such as /a-b, which sorts between /a and /a/b, and znodes that the caller may not see.
                continue;
            }
            if (!budget.take(0, ReplyWeight.ENTRY_BYTES + ReplyWeight.of(path.value()))) {
                ZnodePath last = paths.getLast();
                return new Reply.Ephemerals(
                        paths,
                        PageToken.after(reading.state(), query, last.value()).text());
            }
            paths.add(path);
        }
        return new Reply.Ephemerals(paths, "");
    }
}
