package io.grove.server.digest;

import io.grove.replication.MemberId;
import io.grove.server.digest.DigestExchange.Answer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;

/** The smallest of the limits that the other members report. One thread at a time notes answers; any thread reads. */
final class SmallestLimit {
    /** The last limit of each other member. It also counts while the member is down, because the member will return. */
    private final Map<MemberId, Long> limits = new HashMap<>();

    private volatile long smallest = Long.MAX_VALUE;

    void note(Set<MemberId> members, Map<MemberId, Answer> answers, ToLongFunction<Answer> limit) {
        answers.forEach((member, answer) -> limits.put(member, limit.applyAsLong(answer)));
        limits.keySet().retainAll(members);
        smallest = limits.values().stream()
                .filter(bytes -> bytes > 0)
                .min(Comparator.naturalOrder())
                .orElse(Long.MAX_VALUE);
    }

    /** The limit; {@link Long#MAX_VALUE} if no member has reported one. */
    long get() {
        return smallest;
    }
}
