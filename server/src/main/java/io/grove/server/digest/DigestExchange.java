package io.grove.server.digest;

import io.grove.replication.MemberId;
import io.grove.server.digest.DigestMarks.Shown;
import io.grove.server.shares.FailoverReserve.Load;
import io.grove.server.time.ClockReading;
import io.grove.server.time.ClockSkew;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Periodically asks the other members for their digests at zxids that this member has passed, for their clocks, and for
 * their reports about themselves. The responses go to the {@link DivergenceCheck}, the {@link ClockSkew} and the
 * {@link MemberReports}.
 *
 * <p>Each round asks every voter. Only the leader also asks the listeners, and relays their reports, so the number of
 * calls grows linearly with the number of listeners. While no leader does this, each voter asks the listeners.
 *
 * <p>Thread-safe.
 */
public final class DigestExchange {
    /**
     * The maximum number of digest comparisons skipped in a row while nothing changes. A state that all members have
     * compared cannot differ, but a member may restart with another version.
     */
    private static final int SKIPPED_ROUNDS_MAX = 9;

    static final Comparator<MemberId> BY_ID = Comparator.comparing(MemberId::value);

    private final MemberId self;
    private final DigestMarks marks;
    private final Peers peers;
    private final ClockSkew skew;
    private final Supplier<Ensemble> ensemble;
    private final Consumer<String> whenWrong;
    private final DivergenceCheck divergence;
    private final MemberReports reports;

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
        this.self = self;
        this.marks = marks;
        this.peers = peers;
        this.skew = skew;
        this.ensemble = ensemble;
        this.whenWrong = whenWrong;
        this.divergence = new DivergenceCheck(self);
        this.reports = new MemberReports(self, ensemble, ownFeatureLevel);
    }

    public DivergenceCheck divergence() {
        return divergence;
    }

    public MemberReports reports() {
        return reports;
    }

    /** Another member's load has changed, so the next round must not be skipped. */
    public synchronized void otherLoadChanged() {
        areOtherLoadsOutdated = true;
    }

    /**
     * Starts a round of digest requests to the other members, unless the previous round is still waiting for responses.
     * While nothing changes, most rounds are skipped.
     */
    public void tick() {
        Shown shown = marks.show();
        Ensemble now = ensemble.get();
        Agreement proposed = new Agreement(shown, now, reports.ownLoads());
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
            asksAll = reports.asksListeners(now);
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
                    reports.updateReserves(now);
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
            reports.note(now, responses, asked);
            if (isWrong || !marks.isOf(shown)) {
                return;
            }
            wrong = divergence.judge(shown, now, responses);
            agreement = divergence.isConfirmedBy(shown, responses) && reports.isComplete(now) ? proposed : null;
            isWrong = !wrong.isEmpty();
        }
        if (!wrong.isEmpty()) {
            whenWrong.accept(wrong);
        }
    }
}
