package io.grove.migration;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * What the servers of an ensemble are known to do, and whether the link to the leader has brought all that they have
 * acknowledged.
 *
 * <p>That is so if the link gets proposals, and the leader has answered a mark that was sent when too few servers were
 * left for a commit: a commit needs the acknowledgement of a server that had stopped by then, so its proposal is ahead
 * of the answer. Thread-safe.
 */
final class Standing {
    private final Voters voters;
    private final Set<Long> trusted;
    private final Map<Long, ServerMonitor.State> states = new HashMap<>();
    private final Set<Long> seenRunning = new HashSet<>();
    private final Set<Long> declared;
    /** The server at the other end of the link, which has caught up; -1 without one. */
    private long leader = -1;

    private boolean getsProposals;
    /** Rises when the earlier marks no longer prove anything. */
    private long mark = 1;

    private long sentMark;
    private long newestEpoch;
    /** The newest zxid that was proposed when the leader answered; -1 without a proof. */
    private long provenZxid = -1;

    /**
     * Knows nothing yet.
     *
     * @param withFolders the servers whose folders are at hand
     * @param declared those of which the operator says that they have stopped
     */
    Standing(Voters voters, Set<Long> withFolders, Set<Long> declared) {
        this.voters = voters;
        this.declared = Set.copyOf(declared);
        trusted = Set.copyOf(withFolders);
    }

    /** Returns whether the server's state is another than before. */
    synchronized boolean is(long server, ServerMonitor.State state) {
        ServerMonitor.State before = states.put(server, state);
        boolean isNew = before != state;
        if (runs(server)) {
            seenRunning.add(server);
        }
        if (isNew && (runs(server) || before == ServerMonitor.State.STOPPED)) {
            forgetProof();
        }
        return isNew;
    }

    synchronized boolean runs(long server) {
        ServerMonitor.State state = states.get(server);
        return state == ServerMonitor.State.RUNS || state == ServerMonitor.State.RUNS_OLD_VERSION;
    }

    synchronized boolean isOldVersion(long server) {
        return states.get(server) == ServerMonitor.State.RUNS_OLD_VERSION;
    }

    /** A port that was never seen open may be the wrong one, or behind a firewall. */
    synchronized Set<Long> stopped() {
        Set<Long> stopped = new TreeSet<>();
        for (long server : voters.servers().keySet()) {
            boolean isClosed = states.get(server) == ServerMonitor.State.STOPPED;
            if (declared.contains(server)
                    ? states.containsKey(server) && !runs(server)
                    : isClosed && (seenRunning.contains(server) || trusted.contains(server))) {
                stopped.add(server);
            }
        }
        return stopped;
    }

    /** The servers that neither answer nor are known to have stopped. */
    synchronized Set<Long> unknown() {
        Set<Long> unknown = new TreeSet<>(voters.servers().keySet());
        unknown.removeAll(stopped());
        unknown.removeIf(this::runs);
        return unknown;
    }

    synchronized boolean isAnyRunning() {
        return voters.servers().keySet().stream().anyMatch(this::runs);
    }

    /** Whether no server answers, and those that are not known to have stopped are too few for a commit. */
    synchronized boolean isDown() {
        return !isAnyRunning() && !voters.mayCommitWithout(stopped());
    }

    /** Returns whether a server that leads in this epoch is not known to be deposed, as one that was paused is. */
    synchronized boolean leadsIn(long epoch) {
        newestEpoch = Math.max(newestEpoch, epoch);
        return epoch == newestEpoch;
    }

    /** A link to this server has caught up. */
    synchronized void linked(long server, boolean withProposals) {
        leader = server;
        getsProposals = withProposals;
        forgetProof();
    }

    /** The link has ended; its proof stays. */
    synchronized void unlinked() {
        leader = -1;
    }

    synchronized long leader() {
        return leader;
    }

    /** Whether the link can prove anything, once the other servers have stopped. */
    synchronized boolean canProve() {
        return getsProposals && !voters.mayCommitWithout(followers());
    }

    /** The voters without the leader. */
    synchronized Set<Long> followers() {
        Set<Long> followers = new TreeSet<>(voters.servers().keySet());
        followers.remove(leader);
        return followers;
    }

    /** The mark that is to be sent now; 0 for none. */
    synchronized long dueMark() {
        if (leader < 0 || !getsProposals || sentMark == mark || voters.mayCommitWithout(stopped())) {
            return 0;
        }
        sentMark = mark;
        return mark;
    }

    /** The leader has answered a mark. */
    synchronized void marked(long number, long proposedZxid) {
        provenZxid = number == mark ? proposedZxid : provenZxid;
    }

    /** A commit of a later proposal shows that a server which was taken for stopped is not. */
    synchronized void committed(long zxid) {
        if (provenZxid >= 0 && zxid > provenZxid) {
            provenZxid = -1;
            getsProposals = false;
        }
    }

    synchronized void forgetProof() {
        mark++;
        provenZxid = -1;
    }

    synchronized boolean isProven() {
        return provenZxid >= 0;
    }
}
