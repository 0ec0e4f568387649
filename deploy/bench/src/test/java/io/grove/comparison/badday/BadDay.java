package io.grove.comparison.badday;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * One case of the comparison.
 *
 * @param severity in the unit of the fault's kind
 */
public record BadDay(int voters, FaultKind kind, int severity, Target target, Operation operation) {
    /** A name such as {@code 3-sync-300ms-all-kill}. */
    public String name() {
        return voters + "-" + kind.label(severity) + "-" + target.label() + operation.suffix();
    }

    /** The severity of a kind whose unit is milliseconds. */
    public Duration time() {
        return Duration.ofMillis(severity);
    }

    /** Every combination of ensemble size, fault, target and operation. */
    public static List<BadDay> all() {
        List<BadDay> all = new ArrayList<>();
        for (int voters : List.of(3, 5)) {
            for (FaultKind kind : FaultKind.values()) {
                for (int severity : kind.severities()) {
                    for (Target target : Target.values()) {
                        for (Operation operation : Operation.values()) {
                            all.add(new BadDay(voters, kind, severity, target, operation));
                        }
                    }
                }
            }
        }
        return List.copyOf(all);
    }

    /** See {@link CaseNames#matching}. */
    public static List<BadDay> matching(List<String> names, List<BadDay> candidates) {
        return CaseNames.matching(names, candidates, BadDay::name);
    }
}
