package io.grove.server.history;

import io.grove.command.Result;
import io.grove.machine.MachineState;
import io.grove.session.RecordedWrite;
import io.grove.session.Session;
import io.grove.tree.SessionId;
import io.grove.tree.TreeWalk;
import io.grove.tree.Znode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The stored results of commits that have read a value which was deleted or overwritten since. A session keeps a result
 * until one of its later writes acknowledges it, so the value is in the state and in its snapshots. Immutable.
 */
public final class StoredReads {
    private final List<Read> reads;

    /** A value in the result of a session's write with this number. */
    private record Read(SessionId session, long number, Result.DataRead value) {}

    private StoredReads(List<Read> reads) {
        this.reads = reads;
    }

    /** Finds the outdated values in this state. A result has no path, so this may have to walk the whole tree. */
    public static StoredReads outdatedIn(MachineState state) {
        Map<Long, List<Read>> byCzxid = new HashMap<>();
        for (Session session : state.sessions()) {
            for (Read read : readsOf(session)) {
                byCzxid.computeIfAbsent(read.value().stat().czxid(), _ -> new ArrayList<>())
                        .add(read);
            }
        }
        for (TreeWalk walk = state.tree().walk(); !byCzxid.isEmpty() && walk.advance(); ) {
            Znode znode = walk.znode();
            byCzxid.computeIfPresent(znode.czxid(), (_, reads) -> {
                reads.removeIf(read -> Arrays.equals(read.value().data(), znode.data()));
                return reads.isEmpty() ? null : reads;
            });
        }
        return new StoredReads(byCzxid.values().stream().flatMap(List::stream).toList());
    }

    private static List<Read> readsOf(Session session) {
        List<Read> reads = new ArrayList<>();
        long number = session.window().firstNumber();
        for (RecordedWrite write : session.window().recorded().toList()) {
            for (Result.DataRead value : valuesIn(write.result()).toList()) {
                reads.add(new Read(session.id(), number, value));
            }
            number++;
        }
        return reads;
    }

    private static Stream<Result.DataRead> valuesIn(Result result) {
        if (result instanceof Result.Committed committed) {
            return committed.results().stream().flatMap(StoredReads::valuesIn);
        }
        return result instanceof Result.DataRead read && read.stat().dataLength() > 0
                ? Stream.of(read)
                : Stream.empty();
    }

    /** The sessions that still keep one of these results in a later state, in order. */
    public List<SessionId> sessionsIn(MachineState later) {
        return reads.stream()
                .filter(read -> isKept(read, later))
                .map(Read::session)
                .distinct()
                .sorted()
                .toList();
    }

    private static boolean isKept(Read read, MachineState state) {
        Session session = state.sessions().find(read.session());
        return session != null && session.window().find(read.number()) != null;
    }
}
