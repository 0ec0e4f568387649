package io.grove.ratis.inside;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.ServerImplUtils;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/**
 * Gives access to a Ratis server's private election state: its role, its election timer, its vote, and the member list
 * in memory. This class decides nothing. Methods that change the state need the division's lock.
 *
 * <p>It calls non-public methods of {@code RaftServerImpl}, {@code RoleInfo} and {@code ServerState}, reads four
 * fields, and builds a member list with the internal class {@code ServerImplUtils}. The corrections of RB-08 to RB-10,
 * RB-20, RB-27 to RB-32 and RB-45 need this access.
 */
public final class ElectionState {
    private static final String SERVER = "impl.RaftServerImpl";
    private static final String ROLE = "impl.RoleInfo";
    private static final String STATE = "impl.ServerState";
    private static final String REASON = "the member list";

    private static final RatisMethod GET_ROLE = new RatisMethod(SERVER, "RoleInfo", "getRole");
    private static final RatisMethod GET_STATE = new RatisMethod(SERVER, "ServerState", "getState");
    private static final RatisMethod SET_ROLE = new RatisMethod(SERVER, "void", "setRole", "RaftPeerRole", "Object");
    private static final RatisMethod FOLLOW = new RatisMethod(
            SERVER, "CompletableFuture", "changeToFollowerAndPersistMetadata", "long", "boolean", "Object");
    private static final RatisMethod GET_TIMER = new RatisMethod(ROLE, "Optional", "getFollowerState");
    private static final RatisMethod STOP_TIMER = new RatisMethod(ROLE, "CompletableFuture", "shutdownFollowerState");
    private static final RatisMethod START_TIMER =
            new RatisMethod(ROLE, "void", "startFollowerState", "RaftServerImpl", "Object");
    private static final RatisMethod GET_LAST_ENTRY = new RatisMethod(STATE, "TermIndex", "getLastEntry");
    private static final RatisMethod GET_VOTE = new RatisMethod(STATE, "RaftPeerId", "getVotedFor");
    private static final RatisMethod SET_VOTE = new RatisMethod(STATE, "void", "grantVote", "RaftPeerId");
    private static final RatisMethod PERSIST = new RatisMethod(STATE, "void", "persistMetadata");
    private static final RatisMethod DROP_LISTS = new RatisMethod(STATE, "void", "truncate", "long");
    private static final RatisMethod ADD_LIST = new RatisMethod(STATE, "void", "setRaftConf", "RaftConfiguration");
    private static final RatisField LIFE_CYCLE = new RatisField(SERVER, "LifeCycle", "lifeCycle");
    private static final RatisField LISTS = new RatisField(STATE, "ConfigurationManager", "configurationManager");
    private static final RatisField ELECTION = new RatisField(ROLE, "AtomicReference", "leaderElection");
    private static final RatisField EXIT = new RatisField("impl.LeaderElection", "CompletableFuture", "stopped");

    private final RaftServer.Division division;
    private final Object role;
    private final Object state;

    /**
     * Wraps a division (Ratis's server for one Raft group). Its log need not be open yet, except for the methods that
     * handle votes.
     */
    public ElectionState(RaftServer.Division division) {
        this.division = division;
        this.role = GET_ROLE.get(division);
        this.state = GET_STATE.get(division);
    }

    /** Ends the state STARTING, in which Ratis neither votes nor stands for election. */
    public void finishStart() {
        ((LifeCycle) read(LIFE_CYCLE, division))
                .compareAndTransition(LifeCycle.State.STARTING, LifeCycle.State.RUNNING);
    }

    /** Makes a follower a listener, or a listener a follower. */
    public void setRole(RaftPeerRole newRole) {
        SET_ROLE.call(division, newRole, REASON);
    }

    /** Whether the election timer runs. */
    public boolean hasTimer() {
        return ((Optional<?>) GET_TIMER.get(role)).isPresent();
    }

    /** Starts the election timer, which must not be running yet. */
    public void startTimer() {
        START_TIMER.call(role, division, REASON);
    }

    /** Stops the election timer, if it runs, and does not wait for its thread. */
    public void stopTimer() {
        STOP_TIMER.call(role);
    }

    /**
     * Replaces the newest member list in memory by a joint-consensus list of old and new voters, whose old half has no
     * listeners. The log keeps the original.
     */
    public void replaceList(List<RaftPeer> oldVoters, List<RaftPeer> voters, List<RaftPeer> listeners) {
        long index = division.getRaftConf().getLogEntryIndex();
        setList(ServerImplUtils.newRaftConfiguration(voters, listeners, index, oldVoters, List.of()));
    }

    /** Makes a member list the newest one in memory, and drops those from its index on. Writes nothing. */
    public void setList(RaftConfiguration list) {
        // Readers take this monitor, so they never see the previous list between these two calls.
        synchronized (read(LISTS, state)) {
            DROP_LISTS.call(state, list.getLogEntryIndex());
            ADD_LIST.call(state, list);
        }
    }

    /** The last entry of the log or the snapshot; null if there is none. */
    public @Nullable TermIndex lastEntry() {
        return (TermIndex) GET_LAST_ENTRY.call(state);
    }

    /** The member for which this member voted in the current term; null if none. */
    public @Nullable RaftPeerId votedFor() {
        return (RaftPeerId) GET_VOTE.call(state);
    }

    /** Whether a candidacy's thread is still running. The answer is exact only under the division's lock. */
    public boolean hasElectionThread() {
        Object election = ((AtomicReference<?>) read(ELECTION, role)).get();
        return election != null && !((CompletableFuture<?>) read(EXIT, election)).isDone();
    }

    /**
     * Makes a candidate a follower, without changing its term or vote.
     *
     * @return completes when the election thread has exited, which needs the division's lock
     */
    public CompletableFuture<?> endCandidacy() {
        return (CompletableFuture<?>) Objects.requireNonNull(FOLLOW.call(division, 0L, false, "another member"));
    }

    /** Writes the term and the vote, unless they are written already. */
    public void persist() throws IOException {
        try {
            PERSIST.call(state);
        } catch (UncheckedIOException e) {
            throw new IOException("the term and the vote could not be written", e);
        }
    }

    /**
     * Moves to the term as a follower, ending any candidacy, and persists a vote. The member must not be the leader.
     */
    public void vote(RaftPeerId candidate, long term) throws IOException {
        try {
            FOLLOW.call(division, term, true, "candidate:" + candidate);
            SET_VOTE.call(state, candidate);
            PERSIST.call(state);
        } catch (UncheckedIOException e) {
            throw new IOException("the vote could not be written", e);
        }
    }

    private static Object read(RatisField field, Object target) {
        return Objects.requireNonNull(field.read(target), field::toString);
    }
}
