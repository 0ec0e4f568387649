package io.grove.comparison.badday;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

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

    /**
     * The candidates that have these names, in the order of the names. A {@code *} matches any text.
     *
     * @throws IllegalArgumentException if a name matches no candidate
     */
    public static List<BadDay> matching(List<String> names, List<BadDay> candidates) {
        return names.stream()
                .flatMap(name -> matching(name, candidates).stream())
                .distinct()
                .toList();
    }

    private static List<BadDay> matching(String name, List<BadDay> candidates) {
        Pattern pattern = Pattern.compile(
                Arrays.stream(name.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining(".*")));
        List<BadDay> matches = candidates.stream()
                .filter(day -> pattern.matcher(day.name()).matches())
                .toList();
        if (matches.isEmpty()) {
            throw new IllegalArgumentException("no case matches '" + name + "'; --help explains the names");
        }
        return matches;
    }
}
