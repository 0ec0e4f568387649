package io.grove.cli.program;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Starts programs as children of the JVM, for commands without a {@link Supervisor}. They inherit only the standard
 * descriptors, their arguments must be valid text, and only SIGHUP, SIGINT and SIGTERM can be passed on.
 */
final class VmParent implements Parent {
    /**
     * The launcher overrides LC_ALL for the JVM, and saves the user's value in this property: "=" and the value, or
     * empty.
     */
    private static final String GIVEN_LOCALE = "grove.given.LC_ALL";

    /** The JVM's replacement character for argument bytes that it cannot decode. */
    private static final char UNDECODED = 0xFFFD;

    private static final Map<String, Integer> NUMBERS = Map.of("HUP", 1, EndSignals.INTERRUPT, 2, Signal.TERMINATE, 15);

    @Override
    public void require(String name) throws CannotStartException {
        Executables.require(name);
    }

    @Override
    public Child start(List<String> words, Map<String, String> variables, byte @Nullable [] input)
            throws CannotStartException {
        if (words.stream().anyMatch(word -> word.indexOf(UNDECODED) >= 0)) {
            throw CannotStartException.notExecutable("without Perl, a program with an argument that is not UTF-8");
        }
        ProcessBuilder builder =
                new ProcessBuilder(words).inheritIO().redirectInput(input == null ? Redirect.INHERIT : Redirect.PIPE);
        restoreLocale(builder.environment());
        builder.environment().putAll(variables);
        Process process;
        try {
            process = builder.start();
        } catch (IOException e) {
            throw CannotStartException.notExecutable(words.getFirst());
        }
        if (input != null) {
            Thread writer = new Thread(() -> write(input, process), "grove-input");
            writer.setDaemon(true);
            writer.start();
        }
        return new Child(Optional.of(process.toHandle()), process.onExit().thenApply(Process::exitValue));
    }

    private static void restoreLocale(Map<String, String> environment) {
        String given = System.getProperty(GIVEN_LOCALE);
        if (given != null && given.isEmpty()) {
            environment.remove("LC_ALL");
        } else if (given != null) {
            environment.put("LC_ALL", given.substring(1));
        }
    }

    private static void write(byte[] input, Process process) {
        try (OutputStream to = process.getOutputStream()) {
            to.write(input);
        } catch (IOException e) {
            // The program has exited, or closed its input.
        }
    }

    @Override
    public void send(Signal signal, List<ProcessHandle> processes) {
        if (signal.isForGroup() || processes.isEmpty()) {
            return;
        }
        List<String> words = new ArrayList<>(List.of("/bin/sh", "-c", "kill -s \"$0\" \"$@\"", signal.name()));
        processes.forEach(process -> words.add(Long.toString(process.pid())));
        var _ = Processes.succeeds(new ProcessBuilder(words).redirectError(Redirect.DISCARD));
    }

    @Override
    public Runnable listen(Consumer<Signal> receiver) {
        EndSignals signals = new EndSignals(name -> {
            // Ctrl-C reaches all foreground processes of a terminal.
            boolean isForGroup = name.equals(EndSignals.INTERRUPT) && Terminals.isInput();
            receiver.accept(new Signal(name, NUMBERS.getOrDefault(name, 0), isForGroup, false));
        });
        return signals::close;
    }
}
