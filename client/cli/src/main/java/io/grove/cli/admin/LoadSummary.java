package io.grove.cli.admin;

import io.grove.client.MemberLoad;
import io.grove.client.MemberLoad.Share;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The loads of several members together, per second. */
record LoadSummary(List<MemberLoad> members) {

    /**
     * One cause.
     *
     * @param name a client, path or operation
     * @param clientName for a session the name of its client, else empty
     * @param requests requests per second
     * @param bytes bytes per second
     * @param part its part of all requests, from 0 to 1
     */
    record Rate(String name, String clientName, double requests, double bytes, double part) {
        private Rate plus(Rate other) {
            return new Rate(name, clientName, requests + other.requests, bytes + other.bytes, part + other.part);
        }
    }

    /** Requests per second. */
    double requests() {
        return members.stream()
                .mapToDouble(member -> member.all().requests() / seconds(member))
                .sum();
    }

    /** The causes of most requests, in one of the lists. */
    List<Rate> top(Function<MemberLoad, List<Share>> list, int size) {
        double all = Math.max(requests(), Double.MIN_NORMAL);
        Map<String, Rate> rates = new HashMap<>();
        for (MemberLoad member : members) {
            for (Share share : list.apply(member)) {
                double requests = share.requests() / seconds(member);
                Rate rate = new Rate(
                        share.name(), share.clientName(), requests, share.bytes() / seconds(member), requests / all);
                rates.merge(share.name(), rate, Rate::plus);
            }
        }
        return rates.values().stream()
                .sorted(Comparator.comparingDouble(Rate::requests).reversed().thenComparing(Rate::name))
                .limit(size)
                .toList();
    }

    private static double seconds(MemberLoad member) {
        return Math.max(member.period().toMillis(), Duration.ofSeconds(1).toMillis()) / 1_000.0;
    }
}
