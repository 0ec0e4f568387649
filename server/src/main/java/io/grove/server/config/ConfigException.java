package io.grove.server.config;

import java.util.List;

/** The configuration is invalid. Holds every problem found, each as one human-readable line. */
public final class ConfigException extends Exception {
    private final List<String> problems;

    /** Creates the exception from at least one problem. */
    public ConfigException(List<String> problems) {
        super(String.join("\n", problems));
        this.problems = List.copyOf(problems);
    }

    /**
     * The problems without the text of lines that name no known setting. Such a line may be a mistyped secret, which
     * must not leave the machine.
     */
    public List<String> problemsWithoutUnknownText() {
        return problems.stream()
                .map(problem -> problem.replaceFirst("(?s)^.* is not a known key", "a line has an unknown key"))
                .toList();
    }

    /** The problems: key, value, what is allowed, and where the value came from. */
    public List<String> problems() {
        return problems;
    }
}
