package io.grove.client;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * A member of the ensemble, and its replication progress.
 *
 * @param id its id
 * @param clientAddress host and port for clients
 * @param peerAddress host and port for other members
 * @param raftAddress host and port of Raft
 * @param isVoter whether it is a voter; otherwise it is a listener
 * @param isLeader whether it is the leader
 * @param lag number of committed log entries that it does not yet know as committed; empty if no leader reports it
 * @param isReachable whether it has responded to the leader recently; empty if no leader reports it
 * @param zone its zone; empty if it has none, or if the responding member has not learned it yet
 */
public record MemberDescription(
        String id,
        String clientAddress,
        String peerAddress,
        String raftAddress,
        boolean isVoter,
        boolean isLeader,
        OptionalLong lag,
        Optional<Boolean> isReachable,
        String zone) {}
