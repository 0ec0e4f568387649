package io.grove.ratis;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * Collects fresh evidence that a follower would do better than a leader that cannot commit: the follower wins a trial
 * election, in at most half the time for which the leader has been stalled. A slower trial shows that the followers
 * have the same problem, or have only just recovered from it. For use by one thread.
 */
final class SuccessorSearch {
    private final Function<RaftPeerId, CompletableFuture<Boolean>> trialElection;

    /** At most one trial for each follower. */
    private final Map<RaftPeerId, Trial> running = new HashMap<>();

    /** When each follower's last trial ended, if that was less than an election timeout ago. */
    private final Map<RaftPeerId, Long> endedMs = new HashMap<>();

    private record Trial(long begunMs, CompletableFuture<Boolean> result) {}

    SuccessorSearch(Function<RaftPeerId, CompletableFuture<Boolean>> trialElection) {
        this.trialElection = trialElection;
    }

    /**
     * Starts the trials that are due, and returns the candidates whose trials have succeeded since the last call. Must
     * be called regularly, with no candidates while the leader is not stalled, so that no old result is used later.
     */
    List<RaftPeerId> poll(List<RaftPeerId> candidates, long stalledMs, long nowMs, long electionTimeoutMs) {
        List<RaftPeerId> winners = new ArrayList<>();
        for (RaftPeerId follower : List.copyOf(running.keySet())) {
            Trial trial = running.get(follower);
            if (trial != null && trial.result().isDone()) {
                running.remove(follower);
                endedMs.put(follower, nowMs);
                if (trial.result().exceptionally(failure -> false).join() && nowMs - trial.begunMs() <= stalledMs / 2) {
                    winners.add(follower);
                }
            }
        }
        // The pause lets a leader recover that shares its storage with the followers, and is only a little later.
        endedMs.values().removeIf(ended -> nowMs - ended >= electionTimeoutMs);
        for (RaftPeerId follower : candidates) {
            if (!endedMs.containsKey(follower)) {
                running.computeIfAbsent(follower, id -> new Trial(nowMs, trialElection.apply(id)));
            }
        }
        return candidates.stream().filter(winners::contains).toList();
    }
}
