package io.grove.cli;

import io.grove.cli.subtree.Exposure;
import picocli.CommandLine.Option;

/** The option of the commands that copy, move, restore or export data. */
public final class ExposureOption {
    @Option(
            names = Exposure.OPTION,
            description = "Continues even if protected data becomes readable or writable to others.")
    private boolean isGiven;

    /** The user's choice, with warnings that go to this output. */
    public Exposure.Consent consent(Output output) {
        return new Exposure.Consent(isGiven, output::warning);
    }
}
