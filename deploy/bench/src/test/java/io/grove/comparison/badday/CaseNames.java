package io.grove.comparison.badday;

import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Selects cases by the names of {@code --case}. */
final class CaseNames {
    private CaseNames() {}

    /**
     * The candidates that have these names, in the order of the names. A {@code *} matches any text.
     *
     * @throws IllegalArgumentException if a name matches no candidate
     */
    static <T> List<T> matching(List<String> names, List<T> candidates, Function<T, String> nameOf) {
        return names.stream()
                .flatMap(name -> matchingOne(name, candidates, nameOf).stream())
                .distinct()
                .toList();
    }

    private static <T> List<T> matchingOne(String name, List<T> candidates, Function<T, String> nameOf) {
        Pattern pattern = Pattern.compile(
                Arrays.stream(name.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining(".*")));
        List<T> matches = candidates.stream()
                .filter(day -> pattern.matcher(nameOf.apply(day)).matches())
                .toList();
        if (matches.isEmpty()) {
            throw new IllegalArgumentException("no case matches '" + name + "'; --help explains the names");
        }
        return matches;
    }
}
