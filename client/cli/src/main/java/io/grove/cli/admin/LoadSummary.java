package io.grove.cli.admin;

import io.grove.client.MemberLoad;
import io.grove.client.MemberLoad.Share;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/** The combined load of several members, as rates per second. */
record LoadSummary(List<MemberLoad> members) {

    /**
     * The rates of one client, path or operation.
     *
     * @param share the load entry that names it, preferably from a member that knows the client's address
     * @param requests requests per second
     * @param writes writes per second
     * @param bytes bytes per second
     */
    record Rate(Share share, double requests, double writes, double bytes) {
        private Rate plus(Rate other) {
            Share named = share.address().isEmpty() ? other.share : share;
            return new Rate(named, requests + other.requests, writes + other.writes, bytes + other.bytes);
        }
    }

    /** Requests per second. */
    double requests() {
        return members.stream()
                .mapToDouble(member -> member.all().requests() / seconds(member))
                .sum();
    }

    /** The clients, paths or operations with the highest rates. */
    List<Rate> top(Function<MemberLoad, List<Share>> list, ToDoubleFunction<Rate> rank, int size) {
        Map<String, Rate> rates = new TreeMap<>();
        for (MemberLoad member : members) {
            double time = seconds(member);
            for (Share share : list.apply(member)) {
                Rate rate = new Rate(share, share.requests() / time, share.writes() / time, share.bytes() / time);
                rates.merge(share.name(), rate, Rate::plus);
            }
        }
        return rates.values().stream()
                .filter(rate -> rank.applyAsDouble(rate) > 0)
                .sorted(Comparator.comparingDouble(rank).reversed())
                .limit(size)
                .toList();
    }

    private static double seconds(MemberLoad member) {
        return Math.max(member.period().toMillis(), Duration.ofSeconds(1).toMillis()) / 1_000.0;
    }
}
