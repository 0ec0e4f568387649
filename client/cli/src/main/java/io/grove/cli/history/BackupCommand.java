package io.grove.cli.history;

import io.grove.cli.ConnectionOptions;
import io.grove.cli.JsonLine;
import io.grove.cli.Output;
import io.grove.cli.StopSignal;
import io.grove.cli.TextTable;
import io.grove.cli.admin.SessionsCommand;
import io.grove.cli.past.ReplayedBackups;
import io.grove.client.BackupSummary;
import io.grove.client.ClientConfig;
import io.grove.client.GroveAdmin;
import io.grove.client.GroveException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code grove backup}: writes the whole state at one zxid to a file, which appears only when it is complete and on
 * disk.
 */
@Command(
        name = "backup",
        description = {
            "Writes a backup of the whole ensemble at one zxid, without blocking writes.",
            "The file appears once it is complete and synced. 'grove snapshot verify' checks it.",
            "The setting restore.file restores it. Requires an administrator or the backup duty.",
            "With --data, it reads a stopped member's data directory, including the log, and needs no ensemble.",
            "With --at, it backs up a past state. --follow writes a continuous backup, and --from reads one."
        })
public final class BackupCommand extends SessionsCommand.AdminCommand {
    /**
     * The request timeout of {@code --follow}. A member that is unresponsive for longer is abandoned, so that a poll
     * and its retry stay within 10 s.
     */
    private static final Duration FOLLOW_TIMEOUT = Duration.ofSeconds(3);

    private static final long ABOVE_MAX = 1L << 62;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "FILE",
            description = "A new file, a pipe, or - for standard output. A name ending in .gz is compressed.")
    private Path file = Path.of("");

    @Option(names = "--stale", description = "Reads the state of any member, even if the ensemble has no leader.")
    private boolean isStale;

    @Option(names = "--data", paramLabel = "DIR", description = "Only reads this data directory of a stopped member.")
    private @Nullable Path data;

    @Option(names = "--incomplete", description = "With a damaged --data directory: backs up the readable part.")
    private boolean isIncomplete;

    @Option(
            names = "--from",
            paramLabel = "SOURCE",
            description = "Reads a continuous backup's directory or a backup file; by default its newest state.")
    private @Nullable Path from;

    @ArgGroup
    private HistoryReaderCommand.Point point = new HistoryReaderCommand.Point();

    @Option(
            names = "--above",
            paramLabel = "ZXID",
            description =
                    "Makes an ensemble restored from this backup start above this zxid, regardless of its clocks.")
    private long above;

    @Mixin
    private final FollowOptions following = new FollowOptions();

    @Override
    public Integer call() {
        if (has("--follow")) {
            return follow();
        }
        reject(FollowOptions.DEPENDENT, "%s requires --follow");
        if (!spec().commandLine().getParseResult().hasMatchedPositional(0)) {
            throw wrongUsage("missing 'FILE'");
        }
        BackupDestination target = new BackupDestination(file);
        target.obstacle().ifPresent(obstacle -> {
            throw wrongUsage(obstacle);
        });
        target.remark().ifPresent(output()::remark);
        if (data == null) {
            reject(List.of("--incomplete"), "%s requires --data");
        } else {
            reject(List.of("--from"), "%s cannot be combined with --data");
        }
        if (data != null || from != null) {
            List<String> ofAnEnsemble = new ArrayList<>(
                    ConnectionOptions.givenTo(spec().commandLine().getParseResult()));
            ofAnEnsemble.add("--stale");
            reject(
                    ofAnEnsemble,
                    (data == null ? "--from" : "--data") + " needs no ensemble, so %s cannot be combined with it");
        }
        if (from != null || has("--at") || has("--before") || has("--above")) {
            return replay(target);
        }
        if (data == null) {
            return super.call();
        }
        return new DirectoryBackup(data, isIncomplete, target.resultOutput(output())).write(target);
    }

    private boolean has(String option) {
        return spec().commandLine().getParseResult().hasMatchedOption(option);
    }

    private void reject(List<String> options, String why) {
        options.stream().filter(this::has).findFirst().ifPresent(option -> {
            throw wrongUsage(why.replace("%s", option));
        });
    }

    private int follow() {
        reject(
                List.of("--stale", "--data", "--incomplete", "--from", "--at", "--before", "--above"),
                "%s cannot be combined with --follow");
        if (spec().commandLine().getParseResult().hasMatchedPositional(0)) {
            throw wrongUsage("--follow writes into its directory, so it accepts no FILE");
        }
        ReplayedBackups.Plan plan = fromArguments(() -> following.plan().orElseThrow());
        ClientConfig config = connection().configWithoutSession();
        PrintWriter err = output().err();
        StopSignal signal = source().takeStopSignal();
        try {
            ReplayedBackups.follow(
                    has("--timeout") ? config : config.withRequestTimeout(FOLLOW_TIMEOUT),
                    plan,
                    signal.stopped(),
                    line -> Output.say(err, line));
            return 0;
        } finally {
            signal.finished();
            source().giveBack(signal);
        }
    }

    /** Backs up a state that must be rebuilt by replaying the log. */
    private int replay(BackupDestination target) {
        reject(List.of("--incomplete"), "%s cannot be combined with --at, --before and --above");
        if (above < 0 || above > ABOVE_MAX) {
            throw wrongUsage("--above must be a zxid from 0 to " + ABOVE_MAX);
        }
        if (data != null && !has("--at") && !has("--before")) {
            // --above needs a log replay, which would leave out the writes that the member did not know as committed.
            throw wrongUsage("take the backup with --data first, and then another one with --from FILE --above");
        }
        Path directory = data == null ? from : data;
        if (directory != null
                && !target.isStream()
                && file.toAbsolutePath()
                        .normalize()
                        .startsWith(directory.toAbsolutePath().normalize())) {
            throw wrongUsage(
                    "a backup cannot be written into the directory that it is read from: choose another location");
        }
        Output output = target.resultOutput(output());
        ReplayedBackups.State state =
                find(new ReplayedBackups.Wanted(point.value(), above, line -> Output.say(output.err(), line)));
        long bytes = DirectoryBackup.write(target, state.content());
        JsonLine fields = new JsonLine()
                .put("file", file.toString())
                .put("zxid", state.zxid())
                .put("time_ms", state.timeMs())
                .put("digest", state.digest())
                .put("znodes", state.znodes())
                .put("bytes", bytes);
        TextTable table = new TextTable("file", file.toString())
                .row("zxid", state.zxid())
                .row("last write", Instant.ofEpochMilli(state.timeMs()))
                .row("digest", state.digest())
                .row("znodes", state.znodes())
                .row("bytes", bytes);
        if (has("--above")) {
            fields.put("above", above);
            table.row("restores above", Math.max(above, state.zxid()));
        }
        output.result(fields, state.zxid(), table);
        return 0;
    }

    private ReplayedBackups.State find(ReplayedBackups.Wanted wanted) {
        if (from != null) {
            return ReplayedBackups.ofFiles(from, wanted);
        }
        if (data != null) {
            return ReplayedBackups.ofDataFolder(data, wanted);
        }
        connection().requireReachable();
        return ReplayedBackups.ofEnsemble(connection().configWithoutSession(), isStale, wanted);
    }

    @Override
    protected int run(GroveAdmin admin) {
        BackupDestination target = new BackupDestination(file);
        print(target.write(out -> backup(admin, out)), target.resultOutput(output()));
        return 0;
    }

    /**
     * Takes the backup, and rethrows a failure of the output stream, which the client would report as an internal
     * error.
     */
    private BackupSummary backup(GroveAdmin admin, OutputStream out) throws IOException {
        AtomicReference<IOException> failure = new AtomicReference<>();
        try {
            return await(admin.backup(isStale, part -> {
                try {
                    out.write(part);
                } catch (IOException e) {
                    failure.set(e);
                    throw e;
                }
            }));
        } catch (GroveException e) {
            IOException notWritten = failure.get();
            if (notWritten != null) {
                throw notWritten;
            }
            throw e;
        }
    }

    private void print(BackupSummary summary, Output output) {
        JsonLine fields = new JsonLine()
                .put("file", file.toString())
                .put("cluster", summary.cluster())
                .put("member", summary.member())
                .put("zxid", summary.zxid())
                .put("digest", summary.digest())
                .put("znodes", summary.znodes())
                .put("bytes", summary.bytes());
        TextTable table = new TextTable("file", file.toString())
                .row("member", summary.member())
                .row("zxid", summary.zxid())
                .row("digest", summary.digest())
                .row("znodes", summary.znodes())
                .row("bytes", summary.bytes());
        output.result(fields, summary.zxid(), table);
    }
}
