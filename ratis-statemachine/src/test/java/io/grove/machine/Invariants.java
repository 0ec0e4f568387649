package io.grove.machine;

import static io.grove.machine.ContentCheck.require;

import io.grove.command.Change;
import io.grove.command.Command;
import io.grove.command.Result;
import io.grove.session.Session;
import io.grove.tree.TreeWalk;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.StreamSupport;

/**
 * Checks the named invariants of a state or a step. Only for tests and simulation, because it reads the whole state. A
 * broken invariant throws {@link IllegalStateException}; the message begins with its name.
 */
public final class Invariants {
    private Invariants() {}

    /** Computes the digest from the whole state, in time proportional to its size. */
    static long recomputedDigest(MachineState state) {
        long content = StateDigest.contentOf(state.tree(), state.sessions(), state.quotas(), state.access());
        return StateDigest.of(content, state.zxid(), state.timeMs(), state.featureLevel(), state.move());
    }

    private static long restrictedCount(MachineState state) {
        long count = 0;
        for (var walk = state.tree().walk(); walk.advance(); ) {
            count += walk.znode().acl().restricts() ? 1 : 0;
        }
        return count;
    }

    /** Checks one state. */
    public static void check(MachineState state) {
        checkParents(state);
        checkContents(state);
        require(
                state.digest() == recomputedDigest(state),
                "APPLY_IS_DETERMINISTIC",
                () -> "the digest kept by the commands is not that of the state");
        require(
                state.footprint().equals(Footprint.of(state.tree(), state.sessions(), state.quotas(), state.access())),
                "APPLY_IS_DETERMINISTIC",
                () -> "the footprint kept by the commands is not that of the state");
        require(
                state.tree().restrictedCount() == restrictedCount(state),
                "APPLY_IS_DETERMINISTIC",
                () -> "the tree has miscounted its restricting ACLs");
        require(
                state.sessions().clientCount()
                        == StreamSupport.stream(state.sessions().spliterator(), false)
                                .filter(session -> !session.isInternal())
                                .count(),
                "APPLY_IS_DETERMINISTIC",
                () -> "the number of clients' sessions kept by the commands is not that of the state");
        checkTenants(state);
    }

    private static void checkTenants(MachineState state) {
        Map<String, Integer> counts = new TreeMap<>();
        state.access()
                .tenants()
                .forEach((name, tenant) -> counts.put(name, state.sessions().countOf(name)));
        for (Session session : state.sessions()) {
            if (!session.tenant().isEmpty()) {
                counts.merge(session.tenant(), -1, Integer::sum);
            }
        }
        counts.forEach((name, rest) -> require(
                rest == 0, "APPLY_IS_DETERMINISTIC", () -> "the sessions of the tenant " + name + " are miscounted"));
    }

    /** Checks one step, and the state after it. */
    public static void check(MachineState before, Applied applied) {
        MachineState next = applied.next();
        boolean isMoved =
                !next.move().equals(before.move()) || applied.envelope().command() instanceof Command.MoveTenant;
        require(
                next.zxid() == before.zxid() + 1 || (isMoved && next.zxid() > before.zxid()),
                "ZXID_MONOTONIC",
                () -> before.zxid() + " is followed by " + next.zxid());
        require(
                applied.writeZxid() > 0 && applied.writeZxid() <= next.zxid(),
                "ZXID_MONOTONIC",
                () -> "write zxid " + applied.writeZxid() + " at zxid " + next.zxid());
        require(
                next.timeMs() >= before.timeMs(),
                "TIME_MONOTONIC",
                () -> before.timeMs() + " ms is followed by " + next.timeMs() + " ms");
        if (!isMoved) {
            checkSequences(before, applied);
        }
        checkWindows(before, applied);
        check(next);
    }

    /** Checks the znodes and sessions of a state, but not its digest. */
    public static void checkContents(MachineState state) {
        ContentCheck contents = new ContentCheck(state.zxid(), state.timeMs());
        state.tree().forEach(contents);
        contents.finish(state.sessions());
    }

    private static void checkParents(MachineState state) {
        for (TreeWalk walk = state.tree().walk(); walk.advance(); ) {
            ZnodePath path = walk.path();
            require(
                    walk.znode().equals(state.tree().find(path))
                            && (path.isRoot() || state.tree().find(path.parent()) != null),
                    "PARENT_EXISTS",
                    () -> path + " is not where the walk found it");
        }
    }

    /** The create counter of a znode only grows, by one for each creation. */
    private static void checkSequences(MachineState before, Applied applied) {
        applied.next().tree().forEach((path, after) -> {
            Znode old = before.tree().find(path);
            if (old != null && old.czxid() == after.czxid()) {
                long expected = old.createCount() + creationsIn(path, applied.changes());
                require(
                        after.createCount() == expected,
                        "SEQUENCE_NEVER_REUSED",
                        () -> path + " counted " + after.createCount() + " creations, not " + expected);
            }
        });
    }

    private static long creationsIn(ZnodePath parent, List<Change> changes) {
        return changes.stream()
                .filter(change -> change instanceof Change.NodeCreated created
                        && created.path().parent().equals(parent))
                .count();
    }

    /** Checks that a session's record of applied writes only moves forward, by one write for each command. */
    private static void checkWindows(MachineState before, Applied applied) {
        for (Session after : applied.next().sessions()) {
            Session old = before.sessions().find(after.id());
            long lastBefore = old == null ? 0 : old.lastWriteNumber();
            boolean isSender = after.id().equals(applied.envelope().sessionId());
            boolean isNext = after.lastWriteNumber() == lastBefore + 1
                    && isSender
                    && applied.envelope().writeNumber() == after.lastWriteNumber()
                    && applied.writeZxid() == applied.next().zxid();
            require(
                    after.lastWriteNumber() == lastBefore || isNext,
                    "APPLIED_ONCE",
                    () -> "session " + after.id() + " went from write " + lastBefore + " to "
                            + after.lastWriteNumber());
        }
        if (applied.result() instanceof Result.Failure
                || applied.writeZxid() != applied.next().zxid()) {
            require(
                    applied.changes().isEmpty()
                            && Objects.equals(before.tree(), applied.next().tree()),
                    "APPLIED_ONCE",
                    () -> "a refused or repeated command changed the tree");
        }
    }
}
