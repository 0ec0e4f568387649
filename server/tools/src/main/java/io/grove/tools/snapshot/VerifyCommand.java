package io.grove.tools.snapshot;

import io.grove.cli.GroveCli;
import io.grove.cli.JsonLine;
import io.grove.cli.past.BackupSurvey;
import io.grove.cli.past.BackupSurvey.Report;
import io.grove.cli.past.ReplayedHistoryView;
import io.grove.machine.MachineState;
import io.grove.migration.SnapshotFileCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code grove snapshot verify}: checks that a file, or a continuous backup, is complete and intact. */
@Command(
        name = "verify",
        description = {
            "Checks that a file is complete and intact. Exit codes: 0 intact; 1 incomplete or damaged; 2 no such file.",
            "FILE may be the directory of a continuous backup: prints what each timeline covers, and any gaps."
        })
final class VerifyCommand extends SnapshotFileCommand {

    @Override
    public Integer call() throws IOException {
        if (!Files.isDirectory(file())) {
            return super.call();
        }
        try {
            List<Report> timelines = BackupSurvey.verify(file());
            timelines.forEach(this::print);
            return timelines.stream().allMatch(timeline -> timeline.problems().isEmpty()) ? 0 : GroveCli.REFUSED;
        } catch (IOException e) {
            return rejected(ReplayedHistoryView.failure(e).reason(), String.valueOf(e.getMessage()));
        }
    }

    private void print(Report timeline) {
        boolean isOk = timeline.problems().isEmpty();
        List<String> lines = new ArrayList<>();
        lines.add(timeline.directory() + (isOk ? ": complete and intact" : ": incomplete or damaged"));
        timeline.covered().forEach(range -> lines.add("  covers " + range.first() + " to " + range.last()));
        timeline.problems().forEach(problem -> lines.add("  " + problem));
        List<JsonLine> covered = timeline.covered().stream()
                .map(range -> new JsonLine()
                        .put("first_zxid", range.first().zxid())
                        .put("first_time_ms", range.first().timeMs())
                        .put("last_zxid", range.last().zxid())
                        .put("last_time_ms", range.last().timeMs()))
                .toList();
        JsonLine fields = new JsonLine()
                .put("file", timeline.directory().toString())
                .put("ok", isOk)
                .put("covered", covered)
                .texts("problems", timeline.problems());
        output().result(fields, timeline.directory(), lines);
    }

    @Override
    protected int run(MachineState state, long bytes) {
        String ensemble = ensemble();
        String digest = HexFormat.of().toHexDigits(state.digest());
        JsonLine fields = new JsonLine()
                .put("file", file().toString())
                .put("ok", true)
                .put("zxid", state.zxid())
                .put("digest", digest)
                .put("ensemble", ensemble);
        String text = file() + ": complete and intact, zxid " + state.zxid() + ", digest " + digest
                + (ensemble == null ? "" : ", ensemble " + ensemble);
        output().result(fields, state.zxid(), text);
        return 0;
    }
}
