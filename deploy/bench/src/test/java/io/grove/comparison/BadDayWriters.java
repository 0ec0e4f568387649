package io.grove.comparison;

import static io.grove.comparison.WriteClock.CLOCK;

import io.grove.comparison.badday.CuratorClients;
import io.grove.ensemble.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Lets each writer of a case write sequentially, about ten times a second, and finds the longest outage. */
final class BadDayWriters implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofMillis(100);
    private static final Duration UNLIMITED = Duration.ofDays(1);

    private final List<WriteClock> clocks;

    BadDayWriters(CuratorClients clients, int count) {
        clocks = IntStream.range(0, count)
                .mapToObj(number -> new WriteClock(new PacedWriter(clients, number), number))
                .toList();
    }

    private static final class PacedWriter implements ComparedSystem.Writer {
        private final CuratorClients clients;
        private final int number;
        private Deadline next = Deadline.after(Duration.ZERO);

        PacedWriter(CuratorClients clients, int number) {
            this.clients = clients;
            this.number = number;
        }

        @Override
        public void write(long value) throws InterruptedException {
            next.pause(INTERVAL);
            next = Deadline.after(INTERVAL);
            clients.write(number, value, Deadline.after(UNLIMITED));
        }

        /** The session stays open, because the case still has to count its losses. */
        @Override
        public void close() {}
    }

    boolean haveAllWritten() {
        return clocks.stream().allMatch(clock -> clock.times().size() > 1);
    }

    boolean hasWriteSince(long nanos) {
        return clocks.stream().anyMatch(clock -> clock.since(nanos) > 0);
    }

    /** The longest time without an acknowledged write, from this moment until now. */
    Duration longestOutageSince(long nanos) {
        List<Long> times = new ArrayList<>(List.of(nanos, CLOCK.nanos()));
        Stream<Long> writes = clocks.stream().flatMap(clock -> clock.times().stream());
        writes.filter(time -> time - nanos > 0).forEach(times::add);
        return Duration.ofMillis(Math.round(WriteClock.longestGapMs(times)));
    }

    @Override
    public void close() {
        clocks.forEach(WriteClock::close);
    }
}
