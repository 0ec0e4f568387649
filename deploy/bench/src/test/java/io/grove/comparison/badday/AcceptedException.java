package io.grove.comparison.badday;

import java.util.List;
import java.util.function.Predicate;

/** Cases in which Grove may be worse than ZooKeeper, because a guarantee or Ratis forces it to be. */
public record AcceptedException(String name, Predicate<BadDay> cases, String reason) {
    /** The manual must name each of these exceptions, with its reason. */
    public static final List<AcceptedException> ALL = List.of();
}
