package io.grove.cli.znode;

import io.grove.cli.JsonLine;
import io.grove.cli.Output;
import io.grove.cli.subtree.CheckedScan;
import io.grove.client.GroveReader;
import io.grove.client.ScanOptions;
import io.grove.client.ScannedZnode;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code grove scan}: prints a part of the tree in its state at one zxid. */
@Command(
        name = "scan",
        description = {
            "Lists a znode and all its descendants. They are read at one zxid, parents before children.",
            "If you may not read everything, it prints the rest, reports what is missing, and exits with code 1."
        })
public final class ScanCommand extends ReaderCommand {
    @Mixin
    private final ReadArguments read = new ReadArguments();

    @Option(names = "--depth", paramLabel = "N", description = "Maximum depth below the znode. Default: unlimited")
    private @Nullable Integer depth;

    @Option(names = "--data", description = "Also prints their data.")
    private boolean withData;

    @Option(
            names = {"-l", "--stat"},
            description = "Also prints their metadata.")
    private boolean withStat;

    @Override
    protected int run(GroveReader reader) throws InterruptedException {
        if (depth != null && depth < 0) {
            throw wrongUsage("--depth " + depth + " is negative");
        }
        ScanOptions options = new ScanOptions(depth == null ? OptionalInt.empty() : OptionalInt.of(depth), withData, 0);
        try (CheckedScan scan = new CheckedScan(reader.blocking(), read.path(), options, read.options())) {
            while (scan.hasNext() && !output().isReaderGone()) {
                print(scan.next());
            }
            return output().unread(scan.gaps().failures(reader.blocking(), "the scan is incomplete"), 0);
        }
    }

    private void print(ScannedZnode znode) {
        JsonLine fields = new JsonLine().put("path", znode.path());
        if (withData) {
            Output.forPrograms(fields, znode.data());
        }
        if (withStat) {
            Output.stat(fields, znode.stat());
        }
        String stat = withStat
                ? String.format(
                        "%-10s %6d %8d  ",
                        Output.kind(znode.stat()),
                        znode.stat().version(),
                        znode.stat().dataLength())
                : "";
        String data = withData ? "  " + Output.forPeople(znode.data()) : "";
        output().result(fields, znode.path(), stat + znode.path() + data);
    }
}
