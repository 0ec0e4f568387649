package io.grove.migration.remote;

import io.grove.migration.config.Voters;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tracks the known state of an ensemble's servers, and whether the link to the leader has delivered everything that
 * they have acknowledged.
 *
 * <p>That is proven if the link gets proposals, and the leader has responded to a marker ({@link LeaderLink#mark}) that
 * was sent when too few servers were left for a commit: a commit needs the acknowledgement of a server that had stopped
 * by then, so its proposal precedes the response. Also provides the operator's instructions for such a proof.
 * Thread-safe.
 */
public final class Standing {
    private static final String STOP_REST = "stop the rest of ZooKeeper now";

    private final Voters voters;
    private final Map<Long, ServerMonitor.State> states = new HashMap<>();
    private final Set<Long> seenRunning = new HashSet<>();
    /** The servers that have responded, and have neither closed nor refused a connection since. */
    private final Set<Long> connected = new HashSet<>();

    private final Set<Long> declared;
    /** The id of the leader to which a {@link LeaderLink} is open and has caught up; -1 without one. */
    private long leader = -1;

    private boolean hasEnoughDirectories;
    private boolean wasLinked;
    private boolean getsProposals;
    /**
     * The number of the current marker ({@link LeaderLink#mark}). Incremented when responses to earlier markers no
     * longer prove that all writes have arrived.
     */
    private long mark = 1;

    private long sentMark;
    private long newestEpoch;
    /**
     * The newest proposed zxid when the leader responded to the current marker, which proves that all acknowledged
     * writes have arrived; -1 without that proof.
     */
    private long provenZxid = -1;

    /**
     * Starts with no known server states.
     * @param withDirectories the servers whose directories are available
     * @param declared the servers that the operator has declared stopped
     */
    public Standing(Voters voters, Set<Long> withDirectories, Set<Long> declared) {
        this.voters = voters;
        this.declared = new HashSet<>(declared);
        hasEnoughDirectories = !voters.mayCommitWithout(withDirectories);
    }

    /**
     * Records that too few of the servers' data directories are usable, so no instruction to the operator may rely on
     * them.
     */
    public synchronized void discountDirectories() {
        hasEnoughDirectories = false;
    }

    /** Records a server's state; returns whether it has changed. */
    public synchronized boolean setState(long server, ServerMonitor.State state) {
        ServerMonitor.State before = states.put(server, state);
        boolean isNew = before != state;
        if (runs(server)) {
            seenRunning.add(server);
            connected.add(server);
        } else if (state != ServerMonitor.State.SILENT) {
            connected.remove(server);
        }
        if (isNew && (runs(server) || before == ServerMonitor.State.STOPPED)) {
            forgetProof();
        }
        return isNew;
    }

    public synchronized boolean runs(long server) {
        return states.get(server) == ServerMonitor.State.RUNS;
    }

    /**
     * The servers known to have stopped. A port that was never seen open may be the wrong one, and a server that falls
     * silent may be paused or partitioned.
     */
    public synchronized Set<Long> stopped() {
        Set<Long> stopped = new TreeSet<>();
        for (long server : voters.servers().keySet()) {
            boolean isClosed = states.get(server) == ServerMonitor.State.STOPPED;
            if (declared.contains(server)
                    ? states.containsKey(server) && !connected.contains(server)
                    : isClosed && seenRunning.contains(server)) {
                stopped.add(server);
            }
        }
        return stopped;
    }

    /** The servers that neither respond nor are known to have stopped. */
    public synchronized Set<Long> unknown() {
        Set<Long> unknown = new TreeSet<>(voters.servers().keySet());
        unknown.removeAll(stopped());
        unknown.removeIf(this::runs);
        return unknown;
    }

    public synchronized boolean isAnyRunning() {
        return voters.servers().keySet().stream().anyMatch(this::runs);
    }

    /** Whether no server responds, and those that are not known to have stopped are too few for a commit. */
    public synchronized boolean isDown() {
        return !isAnyRunning() && !voters.mayCommitWithout(stopped());
    }

    /** Returns false if a server that leads in this epoch is known to be deposed, as a paused leader may be. */
    public synchronized boolean leadsIn(long epoch) {
        newestEpoch = Math.max(newestEpoch, epoch);
        return epoch == newestEpoch;
    }

    /** Records that a {@link LeaderLink} to this server has caught up. */
    public synchronized void linked(long server, boolean withProposals) {
        leader = server;
        wasLinked = true;
        getsProposals = withProposals;
        forgetProof();
    }

    /** Records that the link to the leader has closed. A proof that it has delivered all writes remains valid. */
    public synchronized void unlinked() {
        leader = -1;
    }

    public synchronized long leader() {
        return leader;
    }

    /**
     * What has to happen next. Asks to stop servers only if enough of them can be seen to stop to rule out a quorum.
     */
    public synchronized Instruction instruction() {
        if (isProven()) {
            return toStop(STOP_REST + ": it can no longer write, and all its writes are here", running());
        }
        Set<Long> known = new TreeSet<>(voters.servers().keySet());
        known.removeAll(unknown());
        boolean canEndByDirectories = wasLinked && hasEnoughDirectories && !voters.mayCommitWithout(known);
        if (leader < 0) {
            return instructionWithoutLeader(canEndByDirectories);
        }
        List<Voters.Server> runningFollowers =
                running().stream().filter(server -> server.number() != leader).toList();
        if (canEndByDirectories) {
            return toStop(
                    "stop all servers of ZooKeeper, at once or with the leader " + leader + " last",
                    runningFollowers.isEmpty() ? running() : runningFollowers);
        }
        Set<Long> followers = new TreeSet<>(voters.servers().keySet());
        followers.remove(leader);
        known.remove(leader);
        if (getsProposals && !voters.mayCommitWithout(known)) {
            return toStop("stop the servers " + followers + ", but not yet the leader " + leader, runningFollowers);
        }
        return Instruction.toLeaveRunning(
                Instruction.Kind.OBSTACLE,
                hasEnoughDirectories || (getsProposals && !voters.mayCommitWithout(followers))
                        ? "do not stop ZooKeeper: the servers " + unknown() + " do not answer, and may still vote."
                                + " Start them, or repeat the command with --stopped if you know that they are stopped"
                        : "do not stop ZooKeeper: for this ensemble, repeat the command with the servers' data"
                                + " directories");
    }

    private Instruction instructionWithoutLeader(boolean canEndByDirectories) {
        int running = running().size();
        if (running == 0 || running >= quorumSize()) {
            return Instruction.WAIT; // The move is about to end, or the servers can elect a leader.
        }
        if (canEndByDirectories) {
            return toStop(
                    STOP_REST + (voters.mayCommitWithout(stopped()) ? "" : ": it can no longer write"), running());
        }
        return Instruction.toLeaveRunning(
                Instruction.Kind.OBSTACLE_IN_OUTAGE,
                "do not stop the rest of ZooKeeper: "
                        + (unknown().isEmpty()
                                ? "the leader stepped down before it answered"
                                : "the servers " + unknown() + " were not seen to stop (see --stopped)")
                        + ". Start the other servers again");
    }

    private Instruction toStop(String text, List<Voters.Server> servers) {
        return new Instruction(
                Instruction.Kind.STOP,
                text,
                servers,
                servers.subList(0, Math.max(0, running().size() - quorumSize())));
    }

    private List<Voters.Server> running() {
        return voters.servers().values().stream()
                .filter(server -> runs(server.number()))
                .toList();
    }

    /** How many servers are certain to form a quorum. With weights, each one may be needed. */
    private int quorumSize() {
        return voters.isMajority()
                ? voters.servers().size() / 2 + 1
                : voters.servers().size();
    }

    /** The number of the marker to send to the leader now with {@link LeaderLink#mark}; 0 for none. */
    public synchronized long dueMark() {
        if (leader < 0 || !getsProposals || sentMark == mark || voters.mayCommitWithout(stopped())) {
            return 0;
        }
        sentMark = mark;
        return mark;
    }

    /** Records the leader's response to a marker sent with {@link LeaderLink#mark}. */
    public synchronized void marked(long number, long proposedZxid) {
        provenZxid = number == mark ? proposedZxid : provenZxid;
    }

    /**
     * Records a commit. A commit after {@code provenZxid} shows that some server that was treated as stopped is
     * running, but not which one.
     */
    public synchronized void committed(long zxid) {
        if (provenZxid >= 0 && zxid > provenZxid) {
            seenRunning.removeIf(server -> !runs(server));
            declared.clear();
            forgetProof();
        }
    }

    public synchronized void forgetProof() {
        mark++;
        provenZxid = -1;
    }

    public synchronized boolean isProven() {
        return provenZxid >= 0;
    }
}
