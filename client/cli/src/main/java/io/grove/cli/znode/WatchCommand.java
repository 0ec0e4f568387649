package io.grove.cli.znode;

import io.grove.cli.ConnectionWarnings;
import io.grove.cli.JsonLine;
import io.grove.cli.MayBeEmpty;
import io.grove.cli.Output;
import io.grove.cli.StopSignal;
import io.grove.cli.program.Program;
import io.grove.cli.program.ResumingListener;
import io.grove.cli.subtree.Gaps;
import io.grove.cli.thread.DaemonThreads;
import io.grove.cli.znode.LastingWatch.Target;
import io.grove.client.ClientConfig;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.ScanOptions;
import io.grove.client.WatchEvent;
import io.grove.client.WatchMode;
import io.grove.client.WatchOptions;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code grove watch}: prints the events of a znode as they happen. */
@Command(
        name = "watch",
        description = {
            "Prints a znode's events as they happen, until Ctrl-C. The znode need not exist.",
            "If the session expires, the watch resumes after the last event in a new session.",
            "With --exec, it runs a program for each event instead, one at a time and without a shell. The program gets"
                    + " the variables GROVE_EVENT_TYPE, GROVE_EVENT_PATH and GROVE_EVENT_ZXID, and the znode's data on"
                    + " standard input. GROVE_EVENT_DATA tells which data that is: event, current (read later, because"
                    + " the event has none) or none (there is no znode)."
        })
public final class WatchCommand extends ClientCommand {
    private static final long OUTPUT_CHECK_MS = 500;

    @Parameters(index = "0", paramLabel = "PATH", description = "The znode.")
    private String path = "";

    @Option(names = "--recursive", description = "Also watches all descendants.")
    private boolean isRecursive;

    @Option(
            names = "--types",
            paramLabel = "TYPE,...",
            split = ",",
            description = "Only created, deleted, data_changed, children_changed. Default: all")
    private Set<WatchEvent.Type> types = Set.of();

    @Option(names = "--depth", paramLabel = "N", description = "With --recursive: the maximum depth.")
    private @Nullable Integer depth;

    @Option(names = "--data", description = "Also prints the data after each event.")
    private boolean withData;

    @Option(
            names = "--from-zxid",
            paramLabel = "ZXID",
            description = "Starts with the events after this zxid, or with RESYNC if they are no longer kept.")
    private @Nullable Long fromZxid;

    @Option(names = "--count", paramLabel = "N", description = "Exits after N events.")
    private long count = Long.MAX_VALUE;

    @Parameters(index = "1..*", paramLabel = "ARGUMENT", description = "With --exec: its arguments, after --.")
    @MayBeEmpty
    private List<String> arguments = List.of();

    @Mixin
    private final WatchedProgram program = new WatchedProgram();

    @Override
    int run(GroveClient client) throws Exception {
        if (count < 1) {
            throw wrongUsage("--count " + count + " is less than 1");
        }
        program.misuse(arguments, withData || fromZxid != null || count != Long.MAX_VALUE)
                .ifPresent(why -> {
                    throw wrongUsage(why);
                });
        Target target = new Target(path, mode(), options());
        if (program.isGiven()) {
            Program.requireSupportedPlatform(spec());
            return program.run(this, client, target, arguments);
        }
        StopSignal signal = source().takeStopSignal();
        Printer printer = new Printer();
        try (LastingWatch watch = watch(client, target, printer)) {
            watch.begin();
            JsonLine begin =
                    new JsonLine().put("type", "WATCHING").put("path", path).put("zxid", client.lastZxidSeen());
            output().result(begin, "", "");
            output().remark("watching " + path + "; Ctrl-C ends it");
            CompletableFuture<?> end = CompletableFuture.anyOf(signal.stopped(), printer.done);
            endWithOutput(printer.done);
            warnOfUnreadable(client, end::isDone);
            keep(watch, end);
        } catch (CompletionException e) {
            throw e.getCause() instanceof GroveException cause ? cause.rethrown() : e;
        } finally {
            printer.done.complete(null);
            source().giveBack(signal);
        }
        return 0;
    }

    /**
     * Creates a watch that continues in a new session after an expiry, except in {@code grove shell}, where it ends
     * with the session that all commands share.
     */
    LastingWatch watch(GroveClient client, Target target, ResumingListener listener) {
        ClientConfig renewal = source().isSessionShared() ? null : connection().clientConfig();
        return new LastingWatch(client, renewal, target, listener, output()::remark);
    }

    /** Keeps the watch alive until this future completes, and warns while it has no connection. */
    void keep(LastingWatch watch, CompletableFuture<?> end) {
        ConnectionWarnings warnings = ConnectionWarnings.start(watch::connectionProblem, output()::warning);
        try {
            watch.keep(end);
        } finally {
            warnings.stop();
        }
    }

    /** Completes this future when the output can't be written, even if no further event comes. */
    private void endWithOutput(CompletableFuture<Void> done) {
        if (done.isDone() || output().isReaderGone() || OutputPipe.hasNoReader()) {
            done.complete(null);
        } else {
            DaemonThreads.runAfter(OUTPUT_CHECK_MS, TimeUnit.MILLISECONDS, "grove-output", () -> endWithOutput(done));
        }
    }

    /**
     * Warns about unreadable znodes, for which the ensemble sends no events. The watch continues, because ACLs can
     * change.
     */
    void warnOfUnreadable(GroveClient client, BooleanSupplier isStopped) throws InterruptedException {
        ScanOptions levels = !isRecursive || depth != null
                ? ScanOptions.all().toDepth(depth == null ? 0 : depth)
                : ScanOptions.all();
        try {
            Gaps gaps = Gaps.below(client.blocking(), path, levels, isStopped);
            gaps.failures(client.blocking(), "events are missing")
                    .forEach(gap -> output().incomplete(String.valueOf(gap.getMessage())));
        } catch (GroveException e) {
            output().incomplete("events may be missing, because " + path + " could not be read: " + e.getMessage());
        }
    }

    private WatchMode mode() {
        return isRecursive ? WatchMode.PERSISTENT_RECURSIVE : WatchMode.PERSISTENT;
    }

    private WatchOptions options() {
        return fromArguments(() -> new WatchOptions(
                types,
                depth == null ? OptionalInt.empty() : OptionalInt.of(depth),
                withData ? WatchOptions.Detail.DATA : WatchOptions.Detail.PATH,
                Output.optional(fromZxid),
                false));
    }

    private final class Printer implements ResumingListener {
        private final CompletableFuture<Void> done = new CompletableFuture<>();
        private long printed;

        @Override
        public void changed(WatchEvent event) {
            if (printed >= count) {
                return;
            }
            JsonLine fields = new JsonLine()
                    .put("type", event.type().name())
                    .put("path", event.path())
                    .put("zxid", event.zxid());
            event.node()
                    .ifPresent(node ->
                            Output.forPrograms(fields.put("version", node.stat().version()), node.data()));
            String data = event.node()
                    .map(node -> "  " + Output.forPeople(node.data()))
                    .orElse("");
            String text = String.format("%8d  %-16s  %s%s", event.zxid(), event.type(), event.path(), data);
            output().result(fields, event.path(), text);
            if (++printed == count || output().isReaderGone()) {
                done.complete(null);
            }
        }
    }
}
