package io.grove.cli;

import io.grove.client.BackupSummary;
import io.grove.client.GroveAdmin;
import io.grove.client.GroveException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code grove backup}: writes the whole state at one zxid to a file, which appears only when it is complete and on
 * disk.
 */
@Command(
        name = "backup",
        mixinStandardHelpOptions = true,
        description = {
            "Writes a backup: the whole state of the ensemble at one zxid. Writes continue meanwhile.",
            "The file appears when it is complete and on disk. 'grove snapshot verify' checks it, 'grove server' with",
            "restore.file starts a new ensemble from it. Needs ADMIN on /zookeeper, or the duty backup.",
            "With --data it needs no ensemble: it reads all data of a stopped member, including its log."
        })
final class BackupCommand extends SessionsCommand.AdminCommand {
    @Parameters(
            index = "0",
            paramLabel = "FILE",
            description =
                    "A file that does not exist yet, a pipe, or - for the standard output. With .gz at its end, it"
                            + " is compressed.")
    private Path file = Path.of("");

    @Option(names = "--stale", description = "Takes the state of any member, even if the ensemble has no leader.")
    private boolean isStale;

    @Option(
            names = "--data",
            paramLabel = "FOLDER",
            description =
                    "Takes the data in this data folder, whose member must be stopped. The folder stays unchanged.")
    private @Nullable Path data;

    @Option(
            names = "--incomplete",
            description = "With --data: takes the data before the damage if the folder is damaged.")
    private boolean isIncomplete;

    @Override
    public Integer call() {
        BackupPlace target = new BackupPlace(file);
        target.obstacle().ifPresent(obstacle -> {
            throw wrongUsage(obstacle);
        });
        target.remark().ifPresent(output()::remark);
        if (data == null) {
            if (isIncomplete) {
                throw wrongUsage("--incomplete goes with --data");
            }
            return super.call();
        }
        List<String> ofAnEnsemble =
                new ArrayList<>(ConnectionOptions.givenTo(spec().commandLine().getParseResult()));
        if (isStale) {
            ofAnEnsemble.add("--stale");
        }
        for (String option : ofAnEnsemble) {
            throw wrongUsage("--data needs no ensemble, so " + option + " does not go with it");
        }
        if (!(source() instanceof GroveCli program) || program.folders() == null) {
            throw wrongUsage("this program does not contain the server, and can't read --data");
        }
        return new FolderBackup(program.folders(), data, isIncomplete, target.resultOutput(output())).write(target);
    }

    @Override
    int run(GroveAdmin admin) {
        BackupPlace target = new BackupPlace(file);
        print(target.write(out -> backup(admin, out)), target.resultOutput(output()));
        return 0;
    }

    /** Throws the failure of the stream, which the client would report as an internal error. */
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
