package io.grove.server.console;

import com.google.gson.JsonObject;
import io.grove.access.Access;
import io.grove.machine.MachineState;
import io.grove.server.history.KeptState;
import io.grove.server.http.HttpReply;
import io.grove.server.pipeline.MemberCore;
import io.grove.server.shares.FairWork;
import io.grove.tree.Caller;
import io.grove.tree.Permission;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import java.util.List;
import java.util.function.Consumer;

/**
 * {@code api/undelete}: the commit that restores a deleted subtree, or the obstacle to restoring it. The page changes
 * nothing: the browser sends the commit like any other. It reads the retained states, which share their structure with
 * the current tree.
 * <p>The parameter {@code before} is the zxid of the deletion's first step. Without it, the deletion is taken to start
 * where the subtree began to shrink without a long pause. A caller who may not read the znode gets the same empty
 * response as for a znode that is in no state.
 */
final class UndeletePage implements Page {
    /**
     * The longest gap between two deletes that still count as steps of one subtree deletion. {@code records.js} has the
     * same value.
     */
    private static final long PAUSE_MS = 10_000;

    private final MemberCore core;
    private final MemberCalls members;
    private final Rejections rejections;
    private final FairWork workers;
    private final int requestBytesMax;

    UndeletePage(MemberCore core, MemberCalls members, Rejections rejections, FairWork workers, int requestBytesMax) {
        this.core = core;
        this.members = members;
        this.rejections = rejections;
        this.workers = workers;
        this.requestBytesMax = requestBytesMax;
    }

    @Override
    public void respond(Visit visit, Consumer<HttpReply> receiver) {
        String before = visit.parameter("before", "0");
        if (!before.matches("[0-9]{1,18}")) {
            receiver.accept(rejections.badArguments(visit.request(), "the parameter 'before' must be a zxid"));
            return;
        }
        ZnodePath path = rejections.path(visit, receiver);
        if (path != null) {
            Caller caller = members.viewer(visit).caller();
            rejections.deliver(
                    workers.submit(
                            members.owner(visit),
                            () -> Responses.json(plan(core.recentStates(), path, Long.parseLong(before), caller))),
                    visit,
                    receiver);
        }
    }

    private JsonObject plan(List<KeptState> states, ZnodePath path, long before, Caller caller) {
        int last = states.size() - 1;
        while (last >= 0 && size(states.get(last), path) == 0) {
            last--;
        }
        if (last < 0 || last == states.size() - 1) {
            return new JsonObject();
        }
        int first = before == 0 ? beforeRun(states, last, path) : before(states, last, before);
        KeptState kept = states.get(Math.max(0, first));
        Znode top = kept.state().tree().find(path);
        Access access = kept.accessOf(caller);
        if (first < 0 || top == null || !kept.allows(access, Permission.READ, path, top)) {
            return new JsonObject();
        }
        MachineState begun = states.get(first + 1).state();
        MachineState oldest = states.getFirst().state();
        boolean mayBeOlder = before == 0 && begun.timeMs() - oldest.timeMs() <= PAUSE_MS;
        return new Undeletion(states.subList(first, last + 1), access, requestBytesMax, mayBeOlder ? oldest.zxid() : -1)
                .plan(path, top, begun);
    }

    /** Returns the index of the newest state before a zxid, at most {@code last}; -1 if there is none. */
    private static int before(List<KeptState> states, int last, long zxid) {
        int at = last;
        while (at >= 0 && states.get(at).state().zxid() >= zxid) {
            at--;
        }
        return at;
    }

    /** Returns the index of the state before the run of deletes that ends right after state {@code last}. */
    private static int beforeRun(List<KeptState> states, int last, ZnodePath path) {
        int first = last;
        long size = size(states.get(last), path);
        for (int at = last - 1; at >= 0; at--) {
            long earlier = size(states.get(at), path);
            long pauseMs = states.get(first + 1).state().timeMs()
                    - states.get(at + 1).state().timeMs();
            if (earlier < size || pauseMs > PAUSE_MS) {
                break;
            }
            if (earlier > size) {
                first = at;
                size = earlier;
            }
        }
        return first;
    }

    private static long size(KeptState kept, ZnodePath path) {
        Znode znode = kept.state().tree().find(path);
        return znode == null ? 0 : 1 + znode.descendants();
    }
}
