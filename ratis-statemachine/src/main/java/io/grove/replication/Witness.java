package io.grove.replication;

/**
 * A member says in which term it is, so it has voted in no later one. For the leader of that term this is as good as
 * the member's answer to a heartbeat.
 *
 * @param member the member
 * @param admission its number, which distinguishes it from other members that had its id
 * @param term its Raft term
 */
public record Witness(MemberId member, long admission, long term) {}
