package io.grove.replication;

import java.util.Set;

/**
 * The interface to elections: lets a member start an election as soon as the leader's process is known to be gone,
 * without waiting for the election timeout. Raft stays safe if any member starts an election at any time, but an
 * election interrupts a running leader, so callers must be sure that the leader is gone. Thread-safe.
 */
public interface Succession {

    /** The members with a vote. Empty before the log runs. */
    Set<MemberId> voters();

    /** Where the log of this member ends. */
    LogEnd logEnd();

    /**
     * Probes another member's Raft port. May block for the connect timeout of 100 ms.
     * @return whether the connection is refused, because no process listens there. A host that does not respond proves
     *     nothing
     */
    boolean isGone(MemberId member);

    /** Connects to the other voters in the background, so that an election needs fewer round trips. */
    default void prepareElection() {}

    /**
     * Starts an election, if this member follows this leader and has a vote.
     *
     * @return false if there is no longer a reason to, or it is not possible
     */
    boolean standAgainst(MemberId leader);
}
