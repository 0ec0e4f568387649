package io.grove.cli.znode;

import io.grove.cli.Output;
import io.grove.cli.subtree.Writing;
import io.grove.client.GroveClient;
import picocli.CommandLine.Option;

/** The options of the commands that create whole subtrees. */
public class WritingOptions {
    @Option(
            names = "--skip-max",
            paramLabel = "N",
            description = "How many sequence numbers may be skipped to continue sequences. Default: 1000000")
    private long skipsMax = 1_000_000;

    /**
     * The write settings for a file source. Sequence numbers are only guessed from names, which may end in other
     * numbers, so exceeding the skip limit is not an error.
     */
    public Writing ofFiles(GroveClient client, boolean isInParts, Output output) {
        return writing(client, new Writing.Limits(isInParts, skipsMax, true), output, false);
    }

    private static Writing writing(GroveClient client, Writing.Limits limits, Output output, boolean setsFirstNumbers) {
        return new Writing(client.blocking(), limits, output::remark, output::incomplete, setsFirstNumbers);
    }

    /** The options of commands whose source may be znodes, whose sequence counters are known. */
    public static final class WithZnodes extends WritingOptions {
        @Option(
                names = "--restart-numbers",
                description = "Restarts sequence numbers that exceed --skip-max instead of failing. A queue can then"
                        + " lose its order or get stuck.")
        private boolean mayRestart;

        public Writing ofZnodes(GroveClient client, boolean isInParts, Output output) {
            return writing(client, new Writing.Limits(isInParts, super.skipsMax, mayRestart), output, true);
        }
    }
}
