package io.grove.cli.history;

import io.grove.cli.ConnectedCommand;
import io.grove.cli.past.Past;
import io.grove.cli.past.PastPoint;
import io.grove.cli.past.ReplayedHistories;
import io.grove.client.internal.request.PathRules;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command that reads the history of a subtree. */
abstract class HistoryReaderCommand extends ConnectedCommand {
    @Parameters(index = "0", paramLabel = "PATH", description = "The znode, with its descendants.")
    private String path = "";

    @Option(names = "--stale", description = "Reads the history of any member, even if the ensemble has no leader.")
    private boolean isStale;

    @Option(
            names = "--from",
            paramLabel = "SOURCE",
            description =
                    "Reads the history from a backup file or a continuous backup's directory; - means standard input.")
    private @Nullable Path from;

    /** A point in history, given with either {@code --at} or {@code --before}. */
    static final class Point {
        @Option(
                names = "--at",
                paramLabel = "WHEN",
                converter = PastPoint.Text.class,
                description = "The state at this point: " + PastPoint.FORMS + ".")
        private PastPoint at = PastPoint.LATEST;

        @Option(
                names = "--before",
                paramLabel = "WHEN",
                converter = PastPoint.Text.class,
                description = "The state just before this point, such as the zxid of a mistake.")
        private PastPoint before = PastPoint.LATEST;

        PastPoint value() {
            return before.equals(PastPoint.LATEST) ? at : before.before();
        }
    }

    /** Runs the command; returns the exit code. */
    abstract int run(Past history) throws Exception;

    final String path() {
        return path;
    }

    @Override
    public Integer call() throws Exception {
        try {
            PathRules.check(path);
        } catch (IllegalArgumentException e) {
            throw wrongUsage(String.valueOf(e.getMessage()));
        }
        try (Past history = open()) {
            return run(history);
        }
    }

    final boolean isStale() {
        return isStale;
    }

    /** Whether the history comes from files, which end before the present. */
    final boolean isFromFiles() {
        return from != null;
    }

    /** The given point in history. With files the point is optional, and defaults to their latest state. */
    final PastPoint pointOf(@Nullable Point given) {
        if (given == null && from == null) {
            throw wrongUsage("missing point in time: give --at WHEN or --before WHEN");
        }
        return given == null ? PastPoint.LATEST : given.value();
    }

    private Past open() {
        if (from == null) {
            return ofEnsemble();
        }
        if (isStale) {
            throw wrongUsage("--stale cannot be combined with --from");
        }
        if (!from.toString().equals("-") && !Files.exists(from)) {
            throw wrongUsage("there is no file or directory " + from);
        }
        return RootedHistoryView.of(connection().root(), ReplayedHistories.ofFiles(from, output()::remark));
    }

    /** The history that the members keep. */
    final Past ofEnsemble() {
        connection().requireReachable();
        return RootedHistoryView.of(
                connection().root(),
                ReplayedHistories.ofEnsemble(connection().configWithoutSession(), isStale, output()::remark));
    }
}
