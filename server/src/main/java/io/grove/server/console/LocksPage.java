package io.grove.server.console;

import com.google.gson.JsonArray;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import io.grove.api.internal.lock.LockQueues;
import io.grove.api.internal.lock.LockQueues.Judged;
import io.grove.api.internal.lock.LockQueues.Standing;
import io.grove.machine.MachineState;
import io.grove.server.http.HttpReply;
import io.grove.server.pipeline.MemberCore;
import io.grove.server.read.Viewer;
import io.grove.server.read.Visibility;
import io.grove.server.read.VisibleEphemerals;
import io.grove.server.shares.FairWork;
import io.grove.session.Session;
import io.grove.tree.SessionId;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/** {@code api/locks}: the lock holders and election leaders at and below a path, and the waiters in queue order. */
final class LocksPage implements Page {
    private final MemberCalls members;
    private final MemberCore core;
    private final Rejections rejections;
    private final FairWork workers;

    LocksPage(MemberCalls members, MemberCore core, Rejections rejections, FairWork workers) {
        this.members = members;
        this.core = core;
        this.rejections = rejections;
        this.workers = workers;
    }

    @Override
    public void respond(Visit visit, Consumer<HttpReply> receiver) {
        ZnodePath top;
        try {
            top = new ZnodePath(visit.parameter("path", "/"));
        } catch (IllegalArgumentException e) {
            receiver.accept(rejections.badArguments(visit.request(), String.valueOf(e.getMessage())));
            return;
        }
        rejections.deliver(
                workers.submit(members.owner(visit), () -> Responses.json(locks(top, members.viewer(visit)))),
                visit,
                receiver);
    }

    private JsonArray locks(ZnodePath top, Viewer viewer) {
        MachineState state = core.state();
        LockQueues<Map.Entry<ZnodePath, Znode>> queues = new LockQueues<>();
        VisibleEphemerals.forEach(
                state,
                top,
                viewer,
                (path, znode) -> queues.add(
                        Map.entry(path, znode), path.value(), znode.owner().value(), znode.data()));
        // Client names are visible by the same rule as in the session list.
        Visibility visibility = Visibility.of(state, viewer.caller());
        LongFunction<String> names = id -> {
            Session session = state.sessions().find(new SessionId(id));
            return session != null && visibility.sees(session) ? session.clientName() : "";
        };
        JsonArray locks = new JsonArray();
        queues.forEach((queue, contenders) -> locks.add(lock(queue, contenders, names)));
        return locks;
    }

    private static JsonObject lock(
            String queue, List<Judged<Map.Entry<ZnodePath, Znode>>> contenders, LongFunction<String> names) {
        JsonArray holders = new JsonArray();
        JsonArray waiting = new JsonArray();
        for (var contender : contenders) {
            (contender.standing() == Standing.HOLDS ? holders : waiting).add(json(contender, names));
        }
        JsonObject lock = new JsonObject();
        lock.addProperty("path", queue);
        lock.add("holder", holders.isEmpty() ? JsonNull.INSTANCE : holders.get(0));
        lock.add("holders", holders);
        lock.add("waiting", waiting);
        return lock;
    }

    private static JsonObject json(Judged<Map.Entry<ZnodePath, Znode>> contender, LongFunction<String> names) {
        Znode znode = contender.znode().getValue();
        JsonObject json = new JsonObject();
        json.addProperty("znode", contender.znode().getKey().value());
        json.addProperty("name", contender.note().name());
        json.addProperty("session", Long.toString(znode.owner().value()));
        json.addProperty("client", names.apply(znode.owner().value()));
        json.addProperty("since", Long.toString(znode.ctimeMs()));
        json.addProperty("token", Long.toString(znode.czxid()));
        return json;
    }
}
