package io.grove.server.read;

import io.grove.machine.MachineState;
import io.grove.server.history.KeptState;
import io.grove.server.request.Query;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.shares.Owner;
import io.grove.server.state.RootHistory;
import io.grove.server.watch.WatchMode;
import java.util.Map;

/**
 * The read path: a read passes the {@link #gate}, is bound to the current state or a retained historical state, and is
 * served immediately unless it is {@link #costly}. Thread-safe.
 */
public final class ReadPath {
    private final RootHistory roots;
    private final ReadGate gate;
    private final CostlyReads costly;

    public ReadPath(RootHistory roots, ReadGate gate, CostlyReads costly) {
        this.roots = roots;
        this.gate = gate;
        this.costly = costly;
    }

    public ReadGate gate() {
        return gate;
    }

    public CostlyReads costly() {
        return costly;
    }

    /**
     * Determines the state from which a read is served.
     *
     * @param current a state that is fresh enough for it
     */
    public AimedRead aim(MachineState current, Request.Read read, Viewer viewer, Owner owner) {
        boolean isHistorical = read.options().atZxid().isPresent();
        long zxid = read.options().atZxid().orElse(current.zxid());
        KeptState kept = zxid == current.zxid() ? KeptState.present(current) : roots.view(zxid);
        return kept == null
                ? new AimedRead(current, false, 0, present -> compacted(zxid))
                : new AimedRead(
                        kept.state(),
                        isHistorical,
                        QueryCost.of(kept, read.query(), viewer),
                        settled -> reply(kept, read.query(), viewer, owner));
    }

    /** Pins the state if there are more pages, because the client will request them. */
    private Reply reply(KeptState kept, Query query, Viewer viewer, Owner owner) {
        MachineState state = kept.state();
        Reply reply = QueryReader.read(kept, query, viewer);
        boolean isFirst = !(query instanceof Query.Paged paged) || paged.page().token() == null;
        if (!hasMore(reply)) {
            if (!isFirst) {
                roots.readAll(owner, state);
            }
        } else if (!isFirst) {
            roots.readOn(owner, state);
        } else {
            roots.pin(owner, state);
        }
        return reply;
    }

    private static boolean hasMore(Reply reply) {
        return reply instanceof Reply.Batch batch
                ? batch.replies().stream().anyMatch(ReadPath::hasMore)
                : reply instanceof Reply.Page page && !page.nextPageToken().isEmpty();
    }

    private Reply.Rejection compacted(long zxid) {
        long oldest = roots.oldestZxid();
        return new Reply.Rejection(
                RejectionReason.COMPACTED,
                zxid > oldest && roots.at(zxid) == null
                        ? "there is no state at zxid " + zxid + ", which a move to this ensemble has skipped"
                        : "the state at zxid " + zxid + " is no longer retained; the oldest is at zxid " + oldest,
                Map.of("oldest_zxid", Long.toString(oldest)),
                -1);
    }

    /** The mode of the watch that a successful read registers. */
    public static WatchMode watchMode(Query.OfPath query) {
        return switch (query) {
            case Query.Exists _ -> WatchMode.ONE_SHOT_EXISTS;
            case Query.Get _ -> WatchMode.ONE_SHOT_DATA;
            case Query.ListChildren _, Query.Scan _, Query.CountDescendants _ -> WatchMode.ONE_SHOT_CHILDREN;
            case Query.ChildNames _, Query.LockHolders _, Query.GetAcl _ -> WatchMode.ONE_SHOT_CHILDREN;
            case Query.GetQuota _, Query.ListQuotas _, Query.ListEphemerals _ -> WatchMode.ONE_SHOT_CHILDREN;
            case Query.ListSessions _, Query.CheckPermission _ -> WatchMode.ONE_SHOT_CHILDREN;
        };
    }
}
