package io.grove.cli.znode;

import io.grove.cli.MayBeEmpty;
import io.grove.cli.Output;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The znode that a command writes, and its data: from an argument or from a file. */
final class WriteArguments {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "PATH", description = "The znode.")
    private String path = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "DATA", description = "The data, as text.")
    @MayBeEmpty
    private @Nullable String text;

    @Option(names = "--file", paramLabel = "FILE", description = "Reads the data from FILE; - means standard input.")
    private @Nullable Path file;

    String path() {
        return path;
    }

    /**
     * The data that replaces a znode's data. Missing data is an error, so that an unset shell variable cannot erase
     * the data.
     */
    byte[] replacement(Output output) {
        byte[] bytes = text == null && file == null ? null : bytes(output);
        if (bytes == null) {
            throw new ParameterException(
                    spec.commandLine(), "missing DATA; use '--file -' to store standard input, or '' to store no data");
        }
        return bytes;
    }

    /** The data, null if none is given. An empty file is an error, because a failed program leaves one. */
    byte @Nullable [] bytes(Output output) {
        if (file == null && (text == null || text.equals("-"))) {
            InputBytes.requireNoInput(spec, output);
        }
        if (text != null && file != null) {
            throw new ParameterException(spec.commandLine(), "DATA and --file are mutually exclusive");
        }
        if (file == null) {
            return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
        }
        byte[] bytes = InputBytes.read(file, spec);
        if (bytes.length == 0) {
            String source = file.toString().equals("-") ? "standard input" : file.toString();
            throw new ParameterException(
                    spec.commandLine(), source + " is empty, so nothing was written; give '' as DATA to store no data");
        }
        return bytes;
    }
}
