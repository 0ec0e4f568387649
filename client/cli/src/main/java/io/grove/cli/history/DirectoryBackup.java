package io.grove.cli.history;

import io.grove.cli.GroveCli;
import io.grove.cli.JsonLine;
import io.grove.cli.Output;
import io.grove.cli.OutputFormat;
import io.grove.cli.TextTable;
import io.grove.cli.file.BackupWriter;
import io.grove.ratis.StoppedMember;
import io.grove.ratis.directory.DirectoryRejectedException;
import io.grove.replication.EnsembleId;
import io.grove.snapshot.SnapshotWriter;
import java.io.BufferedOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * A backup of a stopped member's data. Users need it when the other members are lost, so it reports which writes are
 * known to be committed.
 */
public record DirectoryBackup(Path directory, boolean isIncomplete, Output output) {
    private static final int BUFFER_BYTES = 256 << 10;

    /** Writes the backup, and returns the exit code. */
    int write(BackupDestination target) {
        try {
            return write(target, StoppedMember.read(directory));
        } catch (DirectoryRejectedException e) {
            return refused(e.reason().name(), String.valueOf(e.getMessage()));
        }
    }

    /** Writes the backup of what was read from the directory, and returns the exit code. */
    int write(BackupDestination target, StoppedMember content) {
        Path file = target.path().toAbsolutePath().normalize();
        if (!target.isStream() && file.startsWith(directory.toAbsolutePath().normalize())) {
            return refused("WRONG_PLACE", "a backup cannot be written into a data directory: choose another location");
        }
        if (content.damage().isPresent() && !isIncomplete) {
            return refused(
                    "DAMAGED",
                    content.damage().get() + ". The data before it can be read: "
                            + content.state().tree().znodeCount()
                            + " znodes, up to zxid " + content.state().zxid() + " of " + time(content)
                            + ". Look for a better copy first; --incomplete writes this one");
        }
        BackupWriter backup = out -> SnapshotWriter.write(
                content.state(),
                content.ensemble().map(EnsembleId::value),
                new BufferedOutputStream(out, BUFFER_BYTES));
        print(target, content, write(target, backup));
        return 0;
    }

    private int refused(String reason, String message) {
        output.failure(reason, message, Optional.empty());
        return GroveCli.REFUSED;
    }

    /** Writes a backup, and returns its size. */
    public static long write(BackupDestination target, BackupWriter backup) {
        return target.write(out -> {
            Counting counting = new Counting(out);
            backup.write(counting);
            return counting.bytes;
        });
    }

    /** Counts the bytes of the backup before any compression. */
    private static final class Counting extends FilterOutputStream {
        private long bytes;

        Counting(OutputStream out) {
            super(out);
        }

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] data, int from, int length) throws IOException {
            out.write(data, from, length);
            bytes += length;
        }
    }

    private void print(BackupDestination target, StoppedMember content, long bytes) {
        String digest = HexFormat.of().toHexDigits(content.state().digest());
        JsonLine fields = new JsonLine()
                .put("file", target.path().toString())
                .put("member", content.member())
                .put("zxid", content.state().zxid())
                .put("term", content.term())
                .put("committed_zxid", content.committedZxid())
                .put("time_ms", content.state().timeMs())
                .put("digest", digest)
                .put("znodes", content.state().tree().znodeCount())
                .put("bytes", bytes)
                .put("damage", content.damage().orElse(null))
                .put("remarks", String.join("; ", content.remarks()));
        TextTable table = new TextTable("file", target.path().toString())
                .row("member", content.member())
                .row("zxid", content.state().zxid())
                .row("term", content.term())
                .row("last write", time(content))
                .row("digest", digest)
                .row("znodes", content.state().tree().znodeCount())
                .row("bytes", bytes);
        output.result(fields, content.state().zxid(), table);
        if (output.format() == OutputFormat.TEXT) {
            sentences(content).forEach(output::line);
        }
    }

    private static List<String> sentences(StoppedMember content) {
        List<String> sentences = new ArrayList<>();
        long committed = content.committedZxid();
        sentences.add(
                committed == content.state().zxid()
                        ? "All writes in the backup were committed."
                        : "Writes are known to be committed up to zxid " + committed + ". Zxids " + (committed + 1)
                                + " to " + content.state().zxid()
                                + " are in the backup, too, but may never have been acknowledged.");
        content.damage().ifPresent(damage -> sentences.add("The data after it is missing: " + damage + "."));
        sentences.add("Writes that other members acknowledged without this one are missing.");
        content.remarks().forEach(remark -> sentences.add("Note: " + remark + "."));
        return sentences;
    }

    private static Instant time(StoppedMember content) {
        return Instant.ofEpochMilli(content.state().timeMs());
    }
}
