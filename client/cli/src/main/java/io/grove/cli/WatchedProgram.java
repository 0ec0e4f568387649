package io.grove.cli;

import io.grove.cli.program.CannotStartException;
import io.grove.cli.program.ChangeRunner;
import io.grove.cli.program.CurrentZnodes;
import io.grove.cli.program.ResumeFile;
import io.grove.cli.program.ResumeFile.Position;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.WatchMode;
import io.grove.client.WatchOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The program that {@code grove watch} runs at events, if one is given. Filled by picocli. */
final class WatchedProgram {
    @Option(names = "--exec", paramLabel = "PROGRAM", description = "Runs this program at each event.")
    private @Nullable String name;

    @Option(
            names = "--settle",
            paramLabel = "TIME",
            description = "With --exec: runs the program once, when no event has come for this time.",
            converter = ConnectionOptions.Time.class)
    private Duration settle = Duration.ZERO;

    @Option(names = "--initial", description = "With --exec: also runs it at the start, with the type INITIAL.")
    private boolean isInitial;

    @Option(
            names = "--resume",
            paramLabel = "FILE",
            description =
                    "With --exec: remembers the last event in this file, and continues after it at the next start.")
    private @Nullable Path resume;

    /** What is watched. */
    record Target(String path, WatchMode mode, WatchOptions options) {}

    boolean isGiven() {
        return name != null;
    }

    /** What is wrong with the options; empty when they fit together. */
    Optional<String> misuse(List<String> arguments, boolean hasOptionsOfPrinting) {
        if (isGiven()) {
            return hasOptionsOfPrinting
                    ? Optional.of("--data, --from-zxid and --count exclude --exec")
                    : Optional.empty();
        }
        return arguments.isEmpty() && !isInitial && resume == null && settle.isZero()
                ? Optional.empty()
                : Optional.of("arguments, --settle, --initial and --resume need --exec");
    }

    /** Runs the program until this command is stopped; returns the exit code. */
    int run(WatchCommand command, GroveClient client, Target target, List<String> arguments)
            throws InterruptedException {
        String path = target.path();
        ResumeFile file = resume == null ? null : new ResumeFile(resume);
        Position from = start(command, client, file);
        CurrentZnodes znodes = new CurrentZnodes(command.connection().clientConfig());
        ChangeRunner runner =
                new ChangeRunner(words(arguments), settle, file, from, znodes::get, command.output()::remark);
        StopSignal signal = command.source().takeStopSignal();
        var unused = signal.stopped().thenRun(runner::stop).thenRun(znodes::close);
        try (znodes) {
            if (isInitial) {
                runner.runInitial(path);
            }
            WatchOptions resumed = target.options()
                    .withDetail(WatchOptions.Detail.DATA)
                    .resumingFrom(from.watchedFrom())
                    .reportingProgress();
            client.blocking().addWatch(path, target.mode(), resumed, runner);
            command.output().remark("running " + name + " at events of " + path + "; Ctrl-C ends it");
            command.warnOfUnreadable(
                    client, () -> runner.done().isDone() || signal.stopped().isDone());
            runner.done().join();
            return 0;
        } catch (CompletionException e) {
            return failed(command.output(), e.getCause());
        } finally {
            runner.awaitProgram();
            var unusedRemoval = client.removeWatches(path, runner);
            command.source().giveBack(signal);
        }
    }

    /** Where the watch begins. A new file gets that at once, because the very first run may be interrupted. */
    private Position start(ConnectedCommand command, GroveClient client, @Nullable ResumeFile file)
            throws InterruptedException {
        try {
            Optional<Position> last = file == null ? Optional.empty() : file.read();
            if (last.isPresent()) {
                return last.get();
            }
            Position now = new Position(client.blocking().sync(), 0);
            if (file != null) {
                file.write(now);
            }
            return now;
        } catch (IOException e) {
            throw command.wrongUsage("can't read or write " + resume + ": " + e.getMessage());
        }
    }

    private List<String> words(List<String> arguments) {
        List<String> words = new ArrayList<>(List.of(Objects.requireNonNull(name, "--exec")));
        words.addAll(arguments);
        return words;
    }

    private static int failed(Output output, @Nullable Throwable cause) {
        if (cause instanceof GroveException failure) {
            throw failure.rethrown();
        }
        output.failure("NOT_RUN", String.valueOf(cause == null ? null : cause.getMessage()), Optional.empty());
        return cause instanceof CannotStartException e ? e.exitCode() : GroveCli.REFUSED;
    }
}
