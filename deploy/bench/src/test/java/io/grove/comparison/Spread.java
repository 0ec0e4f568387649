package io.grove.comparison;

import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Figures of several rounds.
 *
 * @param lowest the lowest
 * @param median the one in the middle, or the mean of both
 * @param highest the highest
 */
record Spread(double lowest, double median, double highest) {
    static <T> Spread of(List<T> rounds, ToDoubleFunction<T> figure) {
        return of(rounds.stream().map(figure::applyAsDouble));
    }

    static Spread of(Stream<Double> values) {
        List<Double> sorted = values.sorted().toList();
        int last = sorted.size() - 1;
        double median = (sorted.get(last / 2) + sorted.get((last + 1) / 2)) / 2;
        return new Spread(sorted.get(0), median, sorted.get(last));
    }
}
