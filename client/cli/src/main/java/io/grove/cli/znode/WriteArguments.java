package io.grove.cli.znode;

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

    @Parameters(index = "1", arity = "0..1", paramLabel = "DATA", description = "Its data, as text.")
    private @Nullable String text;

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "Uses the content of this file as data; - reads the standard input.")
    private @Nullable Path file;

    String path() {
        return path;
    }

    /** The data, null if none is given. */
    byte @Nullable [] bytes() {
        if (text != null && file != null) {
            throw new ParameterException(spec.commandLine(), "DATA and --file exclude each other");
        }
        if (file == null) {
            return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
        }
        return InputBytes.read(file, spec);
    }
}
