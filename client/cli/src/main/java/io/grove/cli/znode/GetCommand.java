package io.grove.cli.znode;

import io.grove.api.internal.text.SavedText;
import io.grove.cli.ExposureOption;
import io.grove.cli.JsonLine;
import io.grove.cli.LivePolicy;
import io.grove.cli.Output;
import io.grove.cli.OutputFormat;
import io.grove.cli.SafeText;
import io.grove.cli.file.FileAccess;
import io.grove.cli.file.OutputFile;
import io.grove.cli.program.Terminals;
import io.grove.cli.subtree.Exposure;
import io.grove.client.GroveReader;
import io.grove.client.Znode;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code grove get}: prints the data of a znode. */
@Command(
        name = "get",
        description = {
            "Prints a znode's data. Data that is not text is printed in hexadecimal.",
            "With --output value, --raw or --file, a pipe or file gets the exact bytes, without a newline."
        })
public final class GetCommand extends ReaderCommand {
    @Mixin
    private final ReadArguments read = new ReadArguments();

    @Option(names = "--stat", description = "Also prints its metadata.")
    private boolean withStat;

    @Option(names = "--raw", description = "The same as --output value.")
    private boolean isRaw;

    @Option(names = "--file", paramLabel = "FILE", description = "Writes the exact bytes to FILE; - means --raw.")
    private @Nullable Path file;

    @Mixin
    private final ExposureOption exposureOption = new ExposureOption();

    @Override
    protected int run(GroveReader reader) throws Exception {
        boolean isToFile = file != null && !file.toString().equals("-");
        OutputFormat format = output().format();
        boolean isExact = isRaw || file != null || format == OutputFormat.VALUE;
        if (isExact && (withStat || format.hasFields() || (isRaw && isToFile))) {
            throw wrongUsage(
                    "--raw and --file cannot be combined with each other, with --stat, or with any --output except"
                            + " 'value'");
        }
        Znode znode = reader.blocking().get(read.path(), read.options());
        if (isToFile && file != null) {
            requireProtection(reader, file);
        }
        if (isExact) {
            write(znode.data(), isToFile ? file : null);
        } else if (format.hasFields()) {
            JsonLine fields = Output.forPrograms(new JsonLine().put("path", read.path()), znode.data())
                    .put("zxid", znode.zxid());
            output().result(withStat ? Output.stat(fields, znode.stat()) : fields, "", "");
        } else {
            print(znode);
        }
        return 0;
    }

    /** An existing file keeps its mode, so this fails if that mode would publish a protected znode. */
    private void requireProtection(GroveReader reader, Path to) throws IOException, InterruptedException {
        if (!FileAccess.isPublic(to)) {
            return;
        }
        Exposure exposure = new Exposure(Set.of());
        try (LivePolicy policy = new LivePolicy(connection())) {
            if (!Exposure.isPublic(reader.blocking()
                            .getAcl(read.path(), read.options())
                            .acl())
                    || !policy.possiblyClosed(List.of(read.path())).isEmpty()) {
                exposure.addPublicFile(read.path());
            }
        }
        exposure.require(exposureOption.consent(output()), "run 'chmod o-r " + to + "'");
    }

    private void print(Znode znode) {
        String text = Output.forPeople(znode.data());
        // The prefix distinguishes data lines from metadata lines.
        output().document(withStat && text.contains("\n") ? "| " + text.replace("\n", "\n| ") : text);
        if (withStat) {
            output().table(Output.stat(znode.stat()));
        }
        if (!SafeText.lines(text).equals(text)) {
            output().remark("grove: control characters are escaped; --raw gives a pipe or file the exact bytes");
        }
    }

    /** The raw bytes, or an escaped form if standard output is a terminal. */
    public static byte[] forStandardOutput(byte[] bytes) {
        byte[] shown = SafeText.lines(Output.forPeople(bytes)).getBytes(StandardCharsets.UTF_8);
        return Arrays.equals(shown, bytes) || Terminals.isOutput() ? shown : bytes;
    }

    private void write(byte @Nullable [] data, @Nullable Path to) {
        byte[] bytes = data == null ? new byte[0] : data;
        try {
            if (to != null) {
                new OutputFile(to).write(bytes);
            } else {
                OutputStream out = source().bytesOut();
                out.write(forStandardOutput(bytes));
                out.flush();
            }
        } catch (IOException e) {
            throw wrongUsage("cannot write " + (to == null ? "the data" : to) + ": " + SavedText.fault(e));
        }
    }
}
