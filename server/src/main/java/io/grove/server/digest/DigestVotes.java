package io.grove.server.digest;

import io.grove.replication.MemberId;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What the members' digests at one zxid prove about this member. A member that differs from a majority of all voters is
 * wrong. If no digest has a majority, because too many members do not respond, the leader continues, since some member
 * has to, and a member that differs from the leader waits.
 */
final class DigestVotes {
    private DigestVotes() {}

    /** The conclusion for this member. */
    enum Verdict {
        /** No other member differs. */
        AGREED,
        /** Others differ, and they are wrong, which they will notice themselves. */
        OTHERS_DIFFER,
        /**
         * The leader differs, and no majority is known: this member is wrong unless a majority with its digest
         * responds.
         */
        DOUBTFUL,
        /** A majority differs, so this member is wrong. */
        DIFFERS
    }

    /**
     * The verdict.
     *
     * @param own this member's digest
     * @param others the known digests of other members
     * @param voters all voters, including those that do not respond, and possibly this member
     * @param leader the leader, if one is known
     */
    static Verdict verdict(
            MemberId self, long own, Map<MemberId, Long> others, Set<MemberId> voters, Optional<MemberId> leader) {
        if (others.values().stream().allMatch(digest -> digest == own)) {
            return Verdict.AGREED;
        }
        Map<Long, Set<MemberId>> votes = new TreeMap<>();
        TreeMap<MemberId, Long> all = new TreeMap<>((a, b) -> a.value().compareTo(b.value()));
        all.putAll(others);
        all.put(self, own);
        all.forEach((member, digest) -> {
            if (voters.contains(member)) {
                votes.computeIfAbsent(digest, _ -> new TreeSet<>(all.comparator()))
                        .add(member);
            }
        });
        for (Map.Entry<Long, Set<MemberId>> vote : votes.entrySet()) {
            if (2 * vote.getValue().size() > voters.size()) {
                return vote.getKey() == own ? Verdict.OTHERS_DIFFER : Verdict.DIFFERS;
            }
        }
        Long leaders = leader.map(all::get).orElse(null);
        return leaders != null && leaders != own ? Verdict.DOUBTFUL : Verdict.OTHERS_DIFFER;
    }
}
