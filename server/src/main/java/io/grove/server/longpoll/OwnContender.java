package io.grove.server.longpoll;

import io.grove.api.internal.lock.QueueEntry;
import io.grove.collection.PersistentSortedMap;
import io.grove.command.Command;
import io.grove.command.Expected;
import io.grove.machine.MachineState;
import io.grove.tree.SessionId;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** A contender that a session has in a queue. */
record OwnContender(ZnodePath path, Znode znode) {
    /** The search for a token runs on threads that also send other clients' responses. */
    private static final int SEARCHED_MAX = 10_000;

    /**
     * Finds the session's oldest matching contender in a queue. The cost does not depend on the session's other
     * ephemerals.
     */
    static Optional<OwnContender> find(
            MachineState state, SessionId session, ZnodePath queue, Predicate<OwnContender> matches) {
        List<OwnContender> found = new ArrayList<>();
        for (Recipe recipe : Recipe.values()) {
            ZnodePath prefix = queue.child(recipe.prefix());
            for (Map.Entry<ZnodePath, SessionId> ephemeral :
                    state.sessions().ephemeralsByPath(session).entriesFrom(prefix)) {
                ZnodePath path = ephemeral.getKey();
                if (!path.value().startsWith(prefix.value())) {
                    break;
                }
                if (path.parent().equals(queue) && hasPrefix(path.name(), recipe.prefix())) {
                    found.add(new OwnContender(
                            path, Objects.requireNonNull(state.tree().find(path))));
                }
            }
        }
        return found.stream().filter(matches).min(Comparator.comparingLong(OwnContender::token));
    }

    /**
     * Finds the session's contender with this token in any queue, by searching a limited number of its ephemerals. The
     * search begins at {@code near}, because a wrong path is usually the contender's own, or one of its ancestors.
     */
    static Optional<OwnContender> withToken(MachineState state, SessionId session, ZnodePath near, long token) {
        PersistentSortedMap<ZnodePath, SessionId> ephemerals = state.sessions().ephemeralsByPath(session);
        return Stream.of(ephemerals.entriesFrom(near), ephemerals.descendingBefore(near))
                .flatMap(entries ->
                        StreamSupport.stream(entries.spliterator(), false).limit(SEARCHED_MAX / 2))
                .map(Map.Entry::getKey)
                .filter(path -> QueueEntry.of(path.name(), null).isPresent())
                .map(path -> new OwnContender(
                        path, Objects.requireNonNull(state.tree().find(path))))
                .filter(contender -> contender.token() == token)
                .findFirst();
    }

    private static boolean hasPrefix(String name, String prefix) {
        return QueueEntry.of(name, null)
                .filter(entry -> entry.prefix().equals(prefix))
                .isPresent();
    }

    /**
     * The fencing token: the zxid of the contender's creation. Unlike the name, it never repeats after the queue was
     * deleted.
     */
    long token() {
        return znode.czxid();
    }

    /** Deletes this znode, and never a later one with the same name. */
    Command.Delete deletion() {
        return new Command.Delete(path, new Expected(OptionalLong.empty(), OptionalLong.of(znode.mzxid())));
    }
}
