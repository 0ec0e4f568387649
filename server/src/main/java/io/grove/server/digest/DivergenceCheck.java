package io.grove.server.digest;

import io.grove.replication.MemberId;
import io.grove.server.digest.DigestExchange.Ensemble;
import io.grove.server.digest.DigestExchange.Response;
import io.grove.server.digest.DigestMarks.Shown;
import io.grove.server.digest.DigestVotes.Verdict;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares this member's digests with the other members' (APPLY_IS_DETERMINISTIC), and finds out whether this member is
 * the one that differs.
 *
 * <p>A member judges only itself, and only by digests at equal zxids of the same log, so a member that lags, restarts
 * or installs the leader's snapshot never counts as different. Members with different versions of the digest algorithm
 * have nothing to compare. If the leader differs and too few members respond for a majority, this member is not ready
 * and waits for more responses. If it stopped instead, a leader with a wrong state would make each member stop as it
 * returns.
 *
 * <p>Thread-safe.
 */
public final class DivergenceCheck {
    private static final Logger LOG = LoggerFactory.getLogger(DivergenceCheck.class);

    private final MemberId self;
    private Set<MemberId> differing = Set.of();
    private String doubt = "";
    private long agreedZxid;

    DivergenceCheck(MemberId self) {
        this.self = self;
    }

    /** Compares the digests of a round. Returns why this member has to stop; empty when it need not. */
    synchronized String judge(Shown shown, Ensemble now, Map<MemberId, Response> responses) {
        Map<MemberId, Long> others = new TreeMap<>(DigestExchange.BY_ID);
        String nowDoubtful = "";
        for (Map.Entry<Long, Long> own : shown.digests().entrySet()) {
            Map<MemberId, Long> digests = digestsAt(own.getKey(), responses);
            Verdict verdict = DigestVotes.verdict(self, own.getValue(), digests, now.voters(), now.leader());
            if (verdict == Verdict.AGREED) {
                agreedZxid = digests.isEmpty() ? agreedZxid : Math.max(agreedZxid, own.getKey());
                continue;
            }
            digests.forEach((member, digest) -> {
                if (!digest.equals(own.getValue())) {
                    others.putIfAbsent(member, own.getKey());
                }
            });
            String what = describe(own.getKey(), own.getValue(), digests);
            if (verdict == Verdict.DIFFERS) {
                return what + "; the majority has a different digest";
            } else if (verdict == Verdict.DOUBTFUL) {
                nowDoubtful = what + "; too few members respond to determine which state is correct";
            }
        }
        report(others);
        doubt = nowDoubtful;
        return "";
    }

    private static Map<MemberId, Long> digestsAt(long zxid, Map<MemberId, Response> responses) {
        Map<MemberId, Long> digests = new TreeMap<>(DigestExchange.BY_ID);
        responses.forEach((member, response) -> {
            Long digest = response.digests().get(zxid);
            if (digest != null) {
                digests.put(member, digest);
            }
        });
        return digests;
    }

    private String describe(long zxid, long own, Map<MemberId, Long> digests) {
        StringBuilder text = new StringBuilder(String.format(
                "the state of member %s differs from the others': at zxid %d its digest is %016x", self, zxid, own));
        digests.forEach((member, digest) -> text.append(String.format(", that of %s %016x", member, digest)));
        return text.toString();
    }

    /** Logs each divergence once, when it begins, rather than every second. */
    private void report(Map<MemberId, Long> others) {
        others.forEach((member, zxid) -> {
            if (!differing.contains(member)) {
                LOG.error("event=divergence member={} differs_from={} zxid={}", member, self, zxid);
            }
        });
        differing = Set.copyOf(others.keySet());
    }

    /**
     * Whether nobody differs, and every response has this member's newest digest. A digest covers the whole state, so
     * older digests need no comparison.
     */
    synchronized boolean isConfirmedBy(Shown shown, Map<MemberId, Response> responses) {
        if (shown.digests().isEmpty() || !differing.isEmpty() || !doubt.isEmpty()) {
            return false;
        }
        long newest = Collections.max(shown.digests().keySet());
        Long own = shown.digests().get(newest);
        return responses.values().stream()
                .allMatch(response -> Objects.equals(response.digests().get(newest), own));
    }

    /** Why this member does not trust its state, and should not serve; empty when it does. */
    public synchronized String doubt() {
        return doubt;
    }

    /** Number of members whose state differed from this one's at the last comparison. */
    public synchronized int differingCount() {
        return differing.size();
    }

    /** Highest zxid at which this member and another one had the same state; 0 if there is none. */
    public synchronized long agreedZxid() {
        return agreedZxid;
    }
}
