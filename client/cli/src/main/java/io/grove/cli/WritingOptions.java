package io.grove.cli;

import io.grove.cli.subtree.Writing;
import io.grove.client.GroveClient;
import picocli.CommandLine.Option;

/** The options of the commands that create whole subtrees. */
final class WritingOptions {
    @Option(
            names = "--skip-max",
            paramLabel = "N",
            description = "A new parent continues the sequence numbers of its children by skipping the used ones. More"
                    + " than this number in all is refused. Default: 1000000")
    private long skipsMax = 1_000_000;

    @Option(
            names = "--restart-numbers",
            description = "Lets sequence numbers beyond --skip-max restart. A queue can then lose its order, or jam.")
    private boolean mayRestart;

    Writing writing(GroveClient client, boolean isInParts, Output output) {
        return new Writing(
                client.blocking(),
                new Writing.Limits(isInParts, skipsMax, mayRestart),
                output::remark,
                output::incomplete);
    }
}
