package io.grove.command;

import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The commands that share one Raft log entry. The leader's clock and the number of concurrent writes decide where a
 * batch ends, so no outcome may depend on that, except for the time.
 *
 * @param timeMs the leader's clock, milliseconds since 1970; the machine makes it monotonic (TIME_MONOTONIC)
 * @param envelopes the commands in the order in which they are applied
 */
public record Batch(long timeMs, List<CommandEnvelope> envelopes) {
    /** Copies the list. */
    public Batch {
        envelopes = List.copyOf(envelopes);
    }

    /** This batch with a function applied to each envelope, in order. */
    public Batch map(UnaryOperator<CommandEnvelope> function) {
        CommandEnvelope[] mapped = new CommandEnvelope[envelopes.size()];
        Arrays.setAll(mapped, i -> function.apply(envelopes.get(i)));
        return new Batch(timeMs, List.of(mapped));
    }
}
