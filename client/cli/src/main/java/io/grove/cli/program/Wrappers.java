package io.grove.cli.program;

import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Wraps commands in util-linux tools that set a process property, which Java cannot do, and then exec the command. Each
 * method returns the command unchanged if its tool is missing. Thread-safe.
 */
final class Wrappers {
    private static final Map<List<String>, Boolean> WORKING = new ConcurrentHashMap<>();

    private Wrappers() {}

    /**
     * Wraps the command so that the kernel kills the program when the thread that started it ends in any way, also by
     * SIGKILL.
     */
    static List<String> killedWithParent(List<String> words) {
        return wrapped(List.of("setpriv", "--pdeathsig", "KILL"), words);
    }

    /**
     * Wraps the command so that the program has this soft limit, which its processes inherit; the resource is named as
     * by {@code prlimit}.
     */
    static List<String> withLimit(String resource, String limit, List<String> words) {
        List<String> wrapper = List.of("prlimit", "--" + resource + "=" + limit + ":");
        // Tests prlimit only once per resource: the limit is always a job's Mark, and all of those have the same form.
        return WORKING.computeIfAbsent(List.of(resource), key -> works(wrapper)) ? joined(wrapper, words) : words;
    }

    /**
     * Wraps the command in {@code setsid}, so that the program gets no signal that is sent to the terminal or the
     * process group of this process.
     */
    static List<String> inOwnSession(List<String> words) {
        return wrapped(List.of("setsid"), words);
    }

    private static List<String> wrapped(List<String> wrapper, List<String> words) {
        return WORKING.computeIfAbsent(wrapper, Wrappers::works) ? joined(wrapper, words) : words;
    }

    private static List<String> joined(List<String> wrapper, List<String> words) {
        // Uses the tool's full path, because the PATH of the user's environment may lack it.
        String name = wrapper.getFirst();
        String file = Executables.find(name).map(Path::toString).orElse(name);
        return Stream.of(List.of(file), wrapper.subList(1, wrapper.size()), List.of("--"), words)
                .flatMap(List::stream)
                .toList();
    }

    /** Whether the tool runs with these options. Minimal systems have versions with fewer options. */
    private static boolean works(List<String> wrapper) {
        return Processes.succeeds(new ProcessBuilder(joined(wrapper, List.of("true")))
                .redirectOutput(Redirect.DISCARD)
                .redirectError(Redirect.DISCARD));
    }
}
