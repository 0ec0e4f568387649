package io.grove.cli.znode;

import io.grove.client.Consistency;
import io.grove.client.ReadOptions;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The znode that a command reads, and the consistency of the read. */
final class ReadArguments {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "PATH", description = "The znode.")
    private String path = "";

    @Option(names = "--consistency", paramLabel = "HOW", description = "session, linearizable (the default) or stale.")
    private Consistency consistency = Consistency.LINEARIZABLE;

    @Option(
            names = "--at-zxid",
            paramLabel = "ZXID",
            description = "Reads the state at this zxid, if it is still kept.")
    private @Nullable Long atZxid;

    String path() {
        return path;
    }

    ReadOptions options() {
        if (atZxid != null && atZxid < 0) {
            throw new ParameterException(spec.commandLine(), "--at-zxid " + atZxid + " is negative");
        }
        return new ReadOptions(consistency, 0, atZxid == null ? OptionalLong.empty() : OptionalLong.of(atZxid), null);
    }
}
