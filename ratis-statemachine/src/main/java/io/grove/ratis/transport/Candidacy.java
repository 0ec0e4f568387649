package io.grove.ratis.transport;

import io.grove.ratis.inside.ElectionState;
import java.util.Collection;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;

/**
 * Decides whether this member stands for election. In Raft, every voter of either half of a joint member list stands,
 * because it may be the only one whose log can win. In Ratis a voter of one half does not: it starts in a state without
 * elections, stays a listener (RB-28), or shuts down as a candidate. So role and election timer are derived here from
 * the newest list, whenever that may have changed.
 *
 * <p>Only a member that may stand has a timer. When a listener becomes a voter, Ratis would otherwise wait under its
 * lock for the timer's thread, which may wait for the same lock (RB-32).
 *
 * <p>Ratis's election thread exits if it cannot write the vote, and the member would stay a candidate forever (RB-20).
 * A candidate without that thread therefore becomes a follower, whose timer begins the next candidacy.
 *
 * <p>Thread-safe.
 */
public final class Candidacy {
    private final RaftServer.Division division;
    private final ElectionState state;
    private final BooleanSupplier isJoining;

    /** The supplier returns whether this member is still being added. */
    public Candidacy(RaftServer.Division division, BooleanSupplier isJoining) {
        this.division = division;
        this.state = new ElectionState(division);
        this.isJoining = isJoining;
    }

    /** Corrects the role and timer of a started member. Takes the division's lock only if something must change. */
    public void update() {
        if (isUpToDate()) {
            return;
        }
        synchronized (division) {
            if (!division.getInfo().isAlive()) {
                return;
            }
            correctList();
            state.finishStart();
            if (hasFailed()) {
                var _ = state.endCandidacy();
            }
            if (!isFollowing(division)) {
                return;
            }
            if (division.getInfo().getCurrentRole() != role()) {
                state.setRole(role());
            }
            if (!mayStand()) {
                state.stopTimer();
            } else if (!state.hasTimer()) {
                state.startTimer();
            }
        }
    }

    /** Whether {@link #update} has nothing to do. Does not take the division's lock. */
    public boolean isUpToDate() {
        DivisionInfo info = division.getInfo();
        RaftConfiguration list = division.getRaftConf();
        return list.getPreviousPeers(RaftPeerRole.LISTENER).isEmpty()
                && !isLeaving(list, division.getId())
                && info.getLifeCycleState() != LifeCycle.State.STARTING
                && !hasFailed()
                && (!isFollowing(division) || (info.getCurrentRole() == role() && state.hasTimer() == mayStand()));
    }

    /** Without the division's lock, this is also true of a candidacy that is just beginning or ending. */
    private boolean hasFailed() {
        return division.getInfo().isCandidate() && !state.hasElectionThread();
    }

    /** Whether the member neither leads nor stands for election. */
    static boolean isFollowing(RaftServer.Division division) {
        DivisionInfo info = division.getInfo();
        return info.isFollower() || info.isListener();
    }

    private RaftPeerRole role() {
        return isVoter(division.getRaftConf(), division.getId()) ? RaftPeerRole.FOLLOWER : RaftPeerRole.LISTENER;
    }

    /**
     * Whether this member may stand for election. A member that is being added must not: while it receives the log, it
     * passes through member lists in which an earlier member with its id was a voter, or the only voter (RB-31).
     */
    private boolean mayStand() {
        return role() == RaftPeerRole.FOLLOWER && !isJoining.getAsBoolean();
    }

    /**
     * Whether this member should win instead of a candidate with the same log. That is the case if the candidate is the
     * departing voter, which would revert its own removal. Every member that would vote for the candidate also votes
     * for this member.
     */
    boolean comesBefore(RaftPeerId candidate) {
        return mayStand() && isLeaving(division.getRaftConf(), candidate);
    }

    /**
     * Whether a member is a voter in the list. Of a joint-consensus list, only the new configuration counts, as in
     * Ratis's own checks.
     */
    static boolean isVoter(RaftConfiguration list, RaftPeerId id) {
        return contains(list.getCurrentPeers(), id);
    }

    private static boolean contains(Collection<RaftPeer> peers, RaftPeerId id) {
        return peers.stream().anyMatch(peer -> peer.getId().equals(id));
    }

    /**
     * Gives a joint-consensus member list the form in which Ratis can win an election with it. Both majorities stay as
     * they are.
     *
     * <ul>
     *   <li>The old listeners are left out. A new leader would send to a promoted member twice, fail on that, and keep
     *       the role without ever leading (RB-30).
     *   <li>On the departing voter, the halves are swapped (RB-29). If it wins, its first entry is the old list, which
     *       reverts the removal.
     * </ul>
     */
    private void correctList() {
        RaftConfiguration list = division.getRaftConf();
        List<RaftPeer> before = List.copyOf(list.getPreviousPeers());
        List<RaftPeer> after = List.copyOf(list.getCurrentPeers());
        List<RaftPeer> listenersBefore = List.copyOf(list.getPreviousPeers(RaftPeerRole.LISTENER));
        if (isLeaving(list, division.getId())) {
            state.replaceList(after, before, listenersBefore);
        } else if (!listenersBefore.isEmpty()) {
            state.replaceList(before, after, List.copyOf(list.getCurrentPeers(RaftPeerRole.LISTENER)));
        }
    }

    /**
     * Whether the joint-consensus member list removes this voter. False if it replaces one voter by another, as earlier
     * versions do, which is not safe to revert.
     */
    private static boolean isLeaving(RaftConfiguration list, RaftPeerId id) {
        return contains(list.getPreviousPeers(), id)
                && !isVoter(list, id)
                && list.getPreviousPeers().containsAll(list.getCurrentPeers());
    }
}
