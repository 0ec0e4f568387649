package io.grove.server.digest;

import io.grove.replication.MemberId;
import io.grove.server.digest.DigestMarks.Shown;
import io.grove.server.digest.DigestVotes.Verdict;
import io.grove.server.shares.FailoverReserve;
import io.grove.server.shares.FailoverReserve.Load;
import io.grove.server.time.ClockReading;
import io.grove.server.time.ClockSkew;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Periodically compares this member's state with the other members' (checks the invariant APPLY_IS_DETERMINISTIC). Each
 * round asks every voter for its digests at zxids that this member has passed, and stops this member if it is the one
 * that differs.
 * <p>Only the leader also asks the listeners, and relays what they report about themselves, so the number of calls
 * grows linearly with the number of listeners. While no leader does this, each voter asks the listeners.
 * <p>A member judges only itself, and only by digests at equal zxids of the same log, so a member that lags, restarts
 * or installs the leader's snapshot never counts as different. Members with different versions of the digest algorithm
 * have nothing to compare. If the leader differs and too few members respond for a majority, this member is not ready
 * and waits for more responses. If it stopped instead, a leader with a wrong state would make each member stop as it
 * returns.
 * <p>Thread-safe.
 */
public final class DigestExchange {
    private static final Logger LOG = LoggerFactory.getLogger(DigestExchange.class);
    /**
     * The maximum number of digest comparisons skipped in a row while nothing changes. A state that all members have
     * compared cannot differ, but a member may restart with another version.
     */
    private static final int SKIPPED_ROUNDS_MAX = 9;

    private static final Comparator<MemberId> BY_ID = Comparator.comparing(MemberId::value);

    private final MemberId self;
    private final DigestMarks marks;
    private final Peers peers;
    private final ClockSkew skew;
    private final Supplier<Ensemble> ensemble;
    private final Consumer<String> whenWrong;
    private final int ownFeatureLevel;
    private volatile Census census = Census.NONE;
    private volatile Map<String, FailoverReserve> reserves = Map.of();
    private Map<MemberId, Integer> knownLevels = Map.of();
    private boolean doesLeaderReport;

    private Set<MemberId> differing = Set.of();
    private String doubt = "";
    private long agreedZxid;
    private @Nullable Agreement agreement;
    private int skippedRounds;
    private Map<String, Load> announcedLoads = Map.of();
    private boolean areOtherLoadsOutdated;
    private boolean isAsking;
    private boolean isWrong;

    /**
     * A state that all members had, and this member's loads at that time. The loads are included because new watches
     * change them without changing the state.
     */
    private record Agreement(Shown shown, Ensemble among, Map<String, Load> loads) {}

    /** The connection to the other members. */
    @FunctionalInterface
    public interface Peers {
        /**
         * Queries a member. Completes in bounded time, exceptionally if the member does not respond.
         *
         * @param hasNewLoad whether the member should be {@linkplain #otherLoadChanged notified} of a changed load
         */
        CompletableFuture<Response> ask(MemberId member, List<Long> zxids, boolean hasNewLoad);
    }

    /**
     * A member's response.
     * @param digests its digests by zxid, as far as it has them
     * @param facts what it reports about itself
     * @param listeners what the listeners have reported to it; present only from a leader
     * @param clock its system clock; absent from a member of another Raft group
     */
    public record Response(
            Map<Long, Long> digests,
            MemberFacts facts,
            Optional<Map<MemberId, MemberFacts>> listeners,
            Optional<ClockReading> clock) {
        /** A response without limits, zone, listeners or clock. */
        public Response(Map<Long, Long> digests, int knownFeatureLevel) {
            this(
                    digests,
                    new MemberFacts(knownFeatureLevel, 0, 0, "", false, Map.of()),
                    Optional.empty(),
                    Optional.empty());
        }
    }

    /**
     * The current members.
     *
     * @param members all members, including those without a vote
     * @param voters the members with a vote
     * @param leader the leader, if one is known
     * @param hasSilentFollower whether this member leads and another member is not responding. That member may return
     *     with an empty data directory, and then listens for calls for only a few seconds
     */
    public record Ensemble(
            Set<MemberId> members, Set<MemberId> voters, Optional<MemberId> leader, boolean hasSilentFollower) {}

    /**
     * Creates the exchange.
     *
     * @param skew receives the clock readings of each exchange with the other members
     * @param ensemble returns the current members
     * @param ownFeatureLevel the highest feature level that this version supports
     * @param whenWrong receives, once, a human-readable line when this member differs and has to stop
     */
    public DigestExchange(
            MemberId self,
            DigestMarks marks,
            Peers peers,
            ClockSkew skew,
            Supplier<Ensemble> ensemble,
            int ownFeatureLevel,
            Consumer<String> whenWrong) {
        this.ownFeatureLevel = ownFeatureLevel;
        this.self = self;
        this.marks = marks;
        this.peers = peers;
        this.skew = skew;
        this.ensemble = ensemble;
        this.whenWrong = whenWrong;
    }

    /** Keeps these failover reserves up to date: now, and with the other members' loads after each digest exchange. */
    public void maintain(Map<String, FailoverReserve> byResource) {
        reserves = Map.copyOf(byResource);
        updateReserves(ensemble.get());
    }

    /**
     * Updates each failover reserve with the loads of the members that could take over this member's clients. For a
     * voter, only voters count, because its clients may not know the listeners' addresses.
     */
    private void updateReserves(Ensemble now) {
        Set<MemberId> fallbacks = now.voters().contains(self) ? now.voters() : now.members();
        reserves.forEach((resource, reserve) -> reserve.update(fallbacks.stream()
                .filter(member -> !member.equals(self))
                .map(member -> census.loadOf(member, resource, reserve.limit()))
                .toList()));
    }

    /** Another member's load has changed, so the next round must not be skipped. */
    public synchronized void otherLoadChanged() {
        areOtherLoadsOutdated = true;
    }

    /** This member's load by resource. Needs no lock. */
    public Map<String, Load> ownLoads() {
        return reserves.entrySet().stream()
                .collect(Collectors.toUnmodifiableMap(
                        Map.Entry::getKey, reserve -> reserve.getValue().load()));
    }

    /**
     * Starts a round of digest requests to the other members, unless the previous round is still waiting for responses.
     * While nothing changes, most rounds are skipped.
     */
    public void tick() {
        Shown shown = marks.show();
        Ensemble now = ensemble.get();
        Agreement proposed = new Agreement(shown, now, ownLoads());
        boolean asksAll;
        boolean hasNewLoad;
        synchronized (this) {
            if (isAsking || isWrong || skipsRound(proposed)) {
                return;
            }
            isAsking = true;
            areOtherLoadsOutdated = false;
            hasNewLoad = !proposed.loads().equals(announcedLoads);
            announcedLoads = proposed.loads();
            asksAll = now.leader().equals(Optional.of(self)) || (now.voters().contains(self) && !doesLeaderReport);
        }
        List<Long> zxids = new ArrayList<>(shown.digests().keySet());
        Map<MemberId, CompletableFuture<Response>> asked = new TreeMap<>(BY_ID);
        (asksAll ? now.members() : now.voters())
                .stream()
                        .filter(member -> !member.equals(self))
                        .forEach(member -> asked.put(member, peers.ask(member, zxids, hasNewLoad)));
        CompletableFuture<Void> _ = CompletableFuture.allOf(asked.values().toArray(CompletableFuture[]::new))
                .handle((all, failure) -> {
                    Map<MemberId, Response> responses = responses(asked);
                    compareClocks(now, responses);
                    judge(proposed, responses, asked.keySet());
                    updateReserves(now);
                    return null;
                });
    }

    private void compareClocks(Ensemble now, Map<MemberId, Response> responses) {
        Map<String, ClockReading> readings = new HashMap<>();
        responses.forEach(
                (member, response) -> response.clock().ifPresent(clock -> readings.put(member.value(), clock)));
        skew.update(now.voters().stream().map(MemberId::value).collect(Collectors.toSet()), readings);
    }

    /**
     * Whether to skip this round of digest requests. Never while a clock skew is detected, which needs new readings:
     * all clocks may have jumped together, or this machine may have been suspended.
     */
    private boolean skipsRound(Agreement last) {
        boolean isSynchronized = skew.firstComparison().toCompletableFuture().isDone() && skew.aheadMs() == 0;
        boolean isUnchanged = last.equals(agreement) && !areOtherLoadsOutdated;
        skippedRounds = isUnchanged && isSynchronized && skippedRounds < SKIPPED_ROUNDS_MAX ? skippedRounds + 1 : 0;
        return skippedRounds > 0;
    }

    private static Map<MemberId, Response> responses(Map<MemberId, CompletableFuture<Response>> asked) {
        Map<MemberId, Response> responses = new TreeMap<>(BY_ID);
        asked.forEach((member, future) -> {
            if (!future.isCompletedExceptionally()) {
                responses.put(member, future.join());
            }
        });
        return responses;
    }

    private void judge(Agreement proposed, Map<MemberId, Response> responses, Set<MemberId> asked) {
        Shown shown = proposed.shown();
        Ensemble now = proposed.among();
        String wrong;
        synchronized (this) {
            isAsking = false;
            note(now, responses, asked);
            if (isWrong || !marks.isOf(shown)) {
                return;
            }
            wrong = judged(shown, now, responses);
            agreement = haveAllAgreed(shown, now, responses) ? proposed : null;
            isWrong = !wrong.isEmpty();
        }
        if (!wrong.isEmpty()) {
            whenWrong.accept(wrong);
        }
    }

    /**
     * Whether all members have reported, and every response has this member's newest digest. A digest covers the whole
     * state, so older digests need no comparison.
     */
    private boolean haveAllAgreed(Shown shown, Ensemble now, Map<MemberId, Response> responses) {
        if (shown.digests().isEmpty() || !differing.isEmpty() || !doubt.isEmpty()) {
            return false;
        }
        long newest = Collections.max(shown.digests().keySet());
        Map<MemberId, Long> digests = digestsAt(newest, responses);
        Long own = shown.digests().get(newest);
        return now.members().stream().allMatch(member -> member.equals(self) || isKnown(member, now))
                && responses.keySet().stream().allMatch(member -> Objects.equals(digests.get(member), own));
    }

    /**
     * Whether no further report from a member is awaited. That includes members that this one cannot hear about:
     * without a leader, a listener is not informed about the other listeners.
     */
    private boolean isKnown(MemberId member, Ensemble now) {
        boolean canHear =
                doesLeaderReport || now.voters().contains(self) || now.voters().contains(member);
        return census.isSettled(member) || !canHear;
    }

    private void note(Ensemble now, Map<MemberId, Response> responses, Set<MemberId> asked) {
        Optional<Map<MemberId, MemberFacts>> reported =
                now.leader().map(responses::get).flatMap(Response::listeners);
        doesLeaderReport = reported.isPresent();
        Map<MemberId, MemberFacts> heard = new HashMap<>(reported.orElse(Map.of()));
        heard.keySet().removeIf(member -> member.equals(self) || asked.contains(member));
        responses.forEach((member, response) -> heard.put(member, response.facts()));
        census = census.with(now.members(), heard);
        Map<MemberId, Integer> levels = new TreeMap<>(BY_ID);
        now.members().forEach(member -> levels.put(member, census.knownFeatureLevelOf(member)));
        levels.put(self, ownFeatureLevel);
        knownLevels = Collections.unmodifiableMap(levels);
    }

    /** What the other members have reported about themselves. Needs no lock. */
    public Census census() {
        return census;
    }

    /** What the listeners reported in the latest digest exchange, if this member leads. */
    public Optional<Map<MemberId, MemberFacts>> listeners() {
        Ensemble now = ensemble.get();
        Set<MemberId> listeners = new HashSet<>(now.members());
        listeners.removeAll(now.voters());
        return now.leader().filter(self::equals).map(leader -> census.presentOf(listeners));
    }

    /** The smallest state size limit that another member has reported; {@link Long#MAX_VALUE} if none has. */
    public long smallestStateLimit() {
        return census.stateLimit();
    }

    /** The smallest request size limit that another member has reported; {@link Long#MAX_VALUE} if none has. */
    public long smallestRequestLimit() {
        return census.requestLimit();
    }

    /** Why this member has to stop; empty when it need not. */
    private String judged(Shown shown, Ensemble now, Map<MemberId, Response> responses) {
        Map<MemberId, Long> others = new TreeMap<>(BY_ID);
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
        Map<MemberId, Long> digests = new TreeMap<>(BY_ID);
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

    /** The highest feature level that this version supports. */
    public int ownFeatureLevel() {
        return ownFeatureLevel;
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

    /**
     * The highest feature level that each member supports; 0 for members that did not respond in the latest digest
     * exchange. Empty before the first exchange.
     */
    public synchronized Map<MemberId, Integer> knownFeatureLevels() {
        return knownLevels;
    }
}
