package io.grove.cli.znode;

import io.grove.api.internal.text.SavedText;
import io.grove.cli.ConnectedCommand;
import io.grove.cli.ConnectionOptions;
import io.grove.cli.GroveCli;
import io.grove.cli.Output;
import io.grove.cli.StopSignal;
import io.grove.cli.program.CannotStartException;
import io.grove.cli.program.ChangeRunner;
import io.grove.cli.program.CurrentZnodes;
import io.grove.cli.program.ResumeFile;
import io.grove.cli.program.ResumeFile.Position;
import io.grove.cli.program.RunTimes;
import io.grove.cli.znode.LastingWatch.Target;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.WatchEvent;
import io.grove.client.WatchOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The program that {@code grove watch} runs at events, if one is given. picocli sets the fields. */
final class WatchedProgram {
    @Option(names = "--exec", paramLabel = "PROGRAM", description = "Runs this program at each event.")
    private @Nullable String name;

    @Option(
            names = "--settle",
            paramLabel = "TIME",
            description = "With --exec: runs the program once after no event has arrived for this time.",
            converter = ConnectionOptions.Time.class)
    private Duration settle = Duration.ZERO;

    @Option(
            names = "--settle-max",
            paramLabel = "TIME",
            description =
                    "With --settle: runs it after this time even if events keep coming. Default: 4 times --settle",
            converter = ConnectionOptions.Time.class)
    private @Nullable Duration settleMax;

    @Option(names = "--retries", paramLabel = "N", description = "With --exec: retries of a failed run. Default: 0")
    private int retries;

    @Option(
            names = "--retry-pause",
            paramLabel = "TIME",
            description = "With --retries: the first pause, which then doubles up to 30s. Default: 1s",
            converter = ConnectionOptions.Time.class)
    private @Nullable Duration retryPause;

    @Option(names = "--initial", description = "With --exec: also runs it at the start, with the type INITIAL.")
    private boolean isInitial;

    @Option(
            names = "--resume",
            paramLabel = "FILE",
            description = "With --exec: stores the last handled event in this file; the next start continues after it.")
    private @Nullable Path resume;

    boolean isGiven() {
        return name != null;
    }

    /** The usage error in the options; empty if they are valid together. */
    Optional<String> misuse(List<String> arguments, boolean hasOptionsOfPrinting) {
        if (retries < 0) {
            return Optional.of("--retries " + retries + " is negative");
        }
        if (retryPause != null && retries == 0) {
            return Optional.of("--retry-pause needs --retries");
        }
        if (settleMax != null && (settle.isZero() || settleMax.compareTo(settle) < 0)) {
            return Optional.of("--settle-max requires --settle, and must not be shorter");
        }
        if (isGiven()) {
            return hasOptionsOfPrinting
                    ? Optional.of("--data, --from-zxid and --count cannot be combined with --exec")
                    : Optional.empty();
        }
        return arguments.isEmpty() && !isInitial && resume == null && settle.isZero() && retries == 0
                ? Optional.empty()
                : Optional.of("arguments, --settle, --retries, --initial and --resume need --exec");
    }

    /** Runs the program until this command is stopped; returns the exit code. */
    int run(WatchCommand command, GroveClient client, Target target, List<String> arguments)
            throws InterruptedException {
        String path = target.path();
        ResumeFile file = resume == null ? null : new ResumeFile(resume);
        Position now =
                new Position(client.blocking().sync(), 0, client.ensembleId().orElse(""));
        Position saved = start(command, now, file);
        boolean isForeign = saved.isForeignTo(now);
        Position from = isForeign ? now : saved.in(now.ensembleId());
        CurrentZnodes znodes = new CurrentZnodes(command.connection().clientConfig());
        StopSignal signal = command.source().takeStopSignal();
        AtomicInteger exitCode = new AtomicInteger();
        Consumer<String> failures = what -> {
            if (OutputPipe.hasNoReader()) {
                exitCode.set(GroveCli.READER_GONE);
                signal.stop();
            } else {
                command.output().incomplete(what);
            }
        };
        ChangeRunner runner = new ChangeRunner(words(arguments), times(), file, from, znodes::get, failures);
        var _ = signal.stopped().thenRun(runner::stop).thenRun(znodes::close);
        WatchOptions resumed =
                target.options().withDetail(WatchOptions.Detail.DATA).resumingFrom(from.watchedFrom());
        try (znodes;
                LastingWatch watch = command.watch(client, new Target(path, target.mode(), resumed), runner)) {
            if (isInitial) {
                runner.runInitial(path, from.zxid());
            }
            if (isForeign) {
                runner.changed(new WatchEvent(WatchEvent.Type.RESYNC, path, now.zxid(), Optional.empty()));
            }
            if (!runner.done().isDone()) {
                watch.begin();
                command.output().remark("running " + name + " at events of " + path + "; Ctrl-C ends it");
                command.warnOfUnreadable(client, () -> runner.done().isDone());
            }
            command.keep(watch, runner.done());
            return exitCode.get();
        } catch (CompletionException e) {
            return failed(command.output(), e.getCause());
        } finally {
            runner.stop();
            runner.awaitProgram();
            command.source().giveBack(signal);
        }
    }

    private RunTimes times() {
        return new RunTimes(
                settle,
                Objects.requireNonNullElse(settleMax, settle.multipliedBy(4)),
                retries,
                Objects.requireNonNullElse(retryPause, Duration.ofSeconds(1)));
    }

    /**
     * The position at which the watch starts. A new resume file is written immediately, because even the first run may
     * be interrupted.
     */
    private Position start(ConnectedCommand command, Position now, @Nullable ResumeFile file) {
        try {
            Optional<Position> last = file == null ? Optional.empty() : file.read();
            if (last.isPresent()) {
                return last.get();
            }
            if (file != null) {
                file.write(now);
            }
            return now;
        } catch (IOException e) {
            throw command.wrongUsage("cannot read or write " + resume + ": " + SavedText.fault(e));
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
