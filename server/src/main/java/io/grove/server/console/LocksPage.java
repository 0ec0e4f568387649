package io.grove.server.console;

import com.google.gson.JsonArray;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import io.grove.api.v1.ScannedNode;
import io.grove.api.v1.Stat;
import io.grove.machine.MachineState;
import io.grove.server.http.HttpAnswer;
import io.grove.server.pipeline.MemberCore;
import io.grove.server.read.Sight;
import io.grove.server.read.Viewer;
import io.grove.server.read.VisibleEphemerals;
import io.grove.server.shares.FairWork;
import io.grove.session.Session;
import io.grove.tree.SessionId;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/** {@code api/locks}: who holds the locks and leads at and below a path, and who waits, in their order. */
final class LocksPage implements Page {
    private static final Comparator<Contender> ORDER =
            Comparator.<Contender>comparingInt(each -> each.number().length()).thenComparing(Contender::number);

    private final MemberCalls members;
    private final MemberCore core;
    private final Refusals refusals;
    private final FairWork workers;

    LocksPage(MemberCalls members, MemberCore core, Refusals refusals, FairWork workers) {
        this.members = members;
        this.core = core;
        this.refusals = refusals;
        this.workers = workers;
    }

    @Override
    public void answer(Visit visit, Consumer<HttpAnswer> receiver) {
        ZnodePath top;
        try {
            top = new ZnodePath(visit.parameter("path", "/"));
        } catch (IllegalArgumentException e) {
            receiver.accept(refusals.badArguments(visit.question(), String.valueOf(e.getMessage())));
            return;
        }
        refusals.deliver(
                workers.submit(members.owner(visit), () -> Answers.json(locks(top, members.viewer(visit)))),
                visit,
                receiver);
    }

    private JsonArray locks(ZnodePath top, Viewer viewer) {
        MachineState state = core.state();
        Map<String, List<Contender>> byQueue = new TreeMap<>();
        VisibleEphemerals.forEach(state, top, viewer, (path, znode) -> {
            Contender found = Contender.of(scanned(path, znode)).orElse(null);
            if (found != null) {
                List<Contender> line = byQueue.computeIfAbsent(found.queue(), queue -> new ArrayList<>());
                line.add(found);
            }
        });
        // As for the list of sessions.
        Sight sight = Sight.of(state, viewer.caller());
        LongFunction<String> names = id -> {
            Session session = state.sessions().find(new SessionId(id));
            return session != null && sight.sees(session) ? session.clientName() : "";
        };
        JsonArray locks = new JsonArray();
        byQueue.forEach((queue, contenders) -> {
            contenders.sort(ORDER);
            locks.add(lock(queue, contenders, names));
        });
        return locks;
    }

    private static ScannedNode scanned(ZnodePath path, Znode znode) {
        byte[] data = znode.data();
        Stat.Builder stat = Stat.newBuilder().setCzxid(znode.czxid()).setCtimeMs(znode.ctimeMs());
        return ScannedNode.newBuilder()
                .setPath(path.value())
                .setData(data == null ? ByteString.EMPTY : ByteString.copyFrom(data))
                .setStat(stat.setEphemeralOwner(znode.owner().value()))
                .build();
    }

    private static JsonObject lock(String queue, List<Contender> contenders, LongFunction<String> names) {
        JsonArray holders = new JsonArray();
        JsonArray waiting = new JsonArray();
        LockLine line = new LockLine();
        for (Contender contender : contenders) {
            LockLine.State state = line.next(contender);
            JsonObject json = json(contender, names);
            json.addProperty("mayHold", state == LockLine.State.MAY_HOLD);
            (state == LockLine.State.HOLDS ? holders : waiting).add(json);
        }
        JsonObject lock = new JsonObject();
        lock.addProperty("path", queue);
        lock.add("holder", holders.isEmpty() ? JsonNull.INSTANCE : holders.get(0));
        lock.add("holders", holders);
        lock.add("waiting", waiting);
        return lock;
    }

    private static JsonObject json(Contender contender, LongFunction<String> names) {
        JsonObject json = new JsonObject();
        json.addProperty("znode", contender.path());
        json.addProperty("name", contender.name());
        json.addProperty("session", Long.toString(contender.stat().getEphemeralOwner()));
        json.addProperty("client", names.apply(contender.stat().getEphemeralOwner()));
        json.addProperty("since", Long.toString(contender.stat().getCtimeMs()));
        json.addProperty("token", Long.toString(contender.stat().getCzxid()));
        return json;
    }
}
