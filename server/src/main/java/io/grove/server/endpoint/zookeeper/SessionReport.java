package io.grove.server.endpoint.zookeeper;

import io.grove.access.Access;
import io.grove.machine.MachineState;
import io.grove.server.pipeline.MemberCore;
import io.grove.session.Session;
import io.grove.tree.Caller;
import io.grove.tree.Permission;
import io.grove.tree.SessionId;
import io.grove.tree.ZnodePath;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Connections, ephemerals and watches, in the form of ZooKeeper. The caller is unknown, so closed paths are left out.
 * Thread-safe.
 */
final class SessionReport {
    private final MemberCore core;
    private final Connections connections;

    SessionReport(MemberCore core, Connections connections) {
        this.core = core;
        this.connections = connections;
    }

    String connections(boolean isBrief) {
        return connections.rows().stream().map(row -> row.text(isBrief) + "\n").collect(Collectors.joining()) + "\n";
    }

    String resetConnections() {
        connections.rows().forEach(row -> row.traffic().reset());
        return "Connection stats reset.\n";
    }

    /** Sessions as a follower of ZooKeeper lists them: only the leader knows when each expires. */
    String all() {
        MachineState state = core.state();
        StringBuilder text = new StringBuilder("SessionTracker dump:\nGlobal Sessions(")
                .append(state.sessions().clientCount())
                .append("):\n");
        for (Session session : state.sessions()) {
            if (!session.isInternal()) {
                text.append(session.id())
                        .append('\t')
                        .append(session.timeoutMs())
                        .append("ms\n");
            }
        }
        addEphemerals(state, text);
        text.append("Connections dump:\n");
        connections
                .rows()
                .forEach(row -> text.append("\tip: ")
                        .append(row.client())
                        .append(" sessionId: ")
                        .append(row.session())
                        .append('\n'));
        return text.toString();
    }

    private static void addEphemerals(MachineState state, StringBuilder text) {
        Predicate<ZnodePath> isOpen = openPaths(state);
        List<SessionId> owners = state.sessions().ephemeralOwners();
        text.append("ephemeral nodes dump:\nSessions with Ephemerals (")
                .append(owners.size())
                .append("):\n");
        for (SessionId owner : owners) {
            text.append(owner).append(":\n");
            for (ZnodePath path : state.sessions().ephemerals(owner)) {
                if (isOpen.test(path)) {
                    text.append('\t').append(path).append('\n');
                }
            }
        }
    }

    private static Predicate<ZnodePath> openPaths(MachineState state) {
        Access anyone = state.accessOf(Caller.ANONYMOUS);
        return path -> anyone.isGranted(Permission.READ, path);
    }

    private Map<SessionId, Set<ZnodePath>> openWatches() {
        Predicate<ZnodePath> isOpen = openPaths(core.state());
        Map<SessionId, Set<ZnodePath>> open = new LinkedHashMap<>();
        core.watchedHere()
                .forEach((session, paths) -> open.put(
                        session, paths.stream().filter(isOpen).collect(Collectors.toCollection(LinkedHashSet::new))));
        return open;
    }

    String watchSummary() {
        Collection<Set<ZnodePath>> watched = core.watchedHere().values();
        long paths = watched.stream().flatMap(Set::stream).distinct().count();
        long all = watched.stream().mapToLong(Set::size).sum();
        return watched.size() + " connections watching " + paths + " paths\nTotal watches:" + all + "\n";
    }

    String watchesBySession() {
        return groups(openWatches());
    }

    String watchesByPath() {
        Map<ZnodePath, Set<SessionId>> byPath = new TreeMap<>();
        openWatches()
                .forEach((session, paths) -> paths.forEach(path ->
                        byPath.computeIfAbsent(path, p -> new TreeSet<>()).add(session)));
        return groups(byPath);
    }

    private static String groups(Map<?, ? extends Set<?>> groups) {
        StringBuilder text = new StringBuilder();
        groups.forEach((name, members) -> {
            text.append(name).append('\n');
            members.forEach(member -> text.append('\t').append(member).append('\n'));
        });
        return text.append('\n').toString();
    }
}
