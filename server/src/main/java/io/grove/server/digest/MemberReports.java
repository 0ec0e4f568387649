package io.grove.server.digest;

import io.grove.replication.MemberId;
import io.grove.server.digest.DigestExchange.Ensemble;
import io.grove.server.digest.DigestExchange.Response;
import io.grove.server.shares.FailoverReserve;
import io.grove.server.shares.FailoverReserve.Load;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * What the members report about themselves in each {@link DigestExchange}: limits, loads, zones, readiness and feature
 * levels. Thread-safe.
 */
public final class MemberReports {
    private final MemberId self;
    private final Supplier<Ensemble> ensemble;
    private final int ownFeatureLevel;
    private volatile Census census = Census.NONE;
    private volatile Map<String, FailoverReserve> reserves = Map.of();
    private Map<MemberId, Integer> knownLevels = Map.of();
    private boolean doesLeaderReport;

    MemberReports(MemberId self, Supplier<Ensemble> ensemble, int ownFeatureLevel) {
        this.self = self;
        this.ensemble = ensemble;
        this.ownFeatureLevel = ownFeatureLevel;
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
    void updateReserves(Ensemble now) {
        Set<MemberId> fallbacks = now.voters().contains(self) ? now.voters() : now.members();
        reserves.forEach((resource, reserve) -> reserve.update(fallbacks.stream()
                .filter(member -> !member.equals(self))
                .map(member -> census.loadOf(member, resource, reserve.limit()))
                .toList()));
    }

    /** This member's load by resource. Needs no lock. */
    public Map<String, Load> ownLoads() {
        return reserves.entrySet().stream()
                .collect(Collectors.toUnmodifiableMap(
                        Map.Entry::getKey, reserve -> reserve.getValue().load()));
    }

    /**
     * Whether this member has to ask the listeners too, because it leads, or because no leader relays their reports.
     */
    synchronized boolean asksListeners(Ensemble now) {
        return now.leader().equals(Optional.of(self)) || (now.voters().contains(self) && !doesLeaderReport);
    }

    /** Whether no further report is awaited. */
    synchronized boolean isComplete(Ensemble now) {
        return now.members().stream().allMatch(member -> member.equals(self) || isKnown(member, now));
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

    /** Records the responses of a round. */
    synchronized void note(Ensemble now, Map<MemberId, Response> responses, Set<MemberId> asked) {
        Optional<Map<MemberId, MemberFacts>> reported =
                now.leader().map(responses::get).flatMap(Response::listeners);
        doesLeaderReport = reported.isPresent();
        Map<MemberId, MemberFacts> heard = new HashMap<>(reported.orElse(Map.of()));
        heard.keySet().removeIf(member -> member.equals(self) || asked.contains(member));
        responses.forEach((member, response) -> heard.put(member, response.facts()));
        census = census.with(now.members(), heard);
        Map<MemberId, Integer> levels = new TreeMap<>(DigestExchange.BY_ID);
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

    /** The highest feature level that this version supports. */
    public int ownFeatureLevel() {
        return ownFeatureLevel;
    }

    /**
     * The highest feature level that each member supports; 0 for members that did not respond in the latest digest
     * exchange. Empty before the first exchange.
     */
    public synchronized Map<MemberId, Integer> knownFeatureLevels() {
        return knownLevels;
    }
}
