package io.grove.cli.znode;

import io.grove.cli.ExposureOption;
import io.grove.cli.LivePolicy;
import io.grove.cli.subtree.Exposure;
import io.grove.cli.subtree.TreeCopy;
import picocli.CommandLine.Mixin;

/** A command that creates a subtree from data that may be protected. */
abstract class CopyingCommand extends ClientCommand {
    @Mixin
    private final ExposureOption exposureOption = new ExposureOption();

    final Exposure.Consent consent() {
        return exposureOption.consent(output());
    }

    /** Fails if a copy of these znodes would lose its protection, unless the user consents. */
    final void requireProtection(TreeCopy source, String from, String to) {
        Exposure exposure = Exposure.ofCaller(source.caller().identities());
        try (LivePolicy policy = new LivePolicy(connection())) {
            policy.addCopy(exposure, from, to, source.copiedAcls());
        }
        exposure.require(consent(), Exposure.CLOSE_THE_DESTINATION);
    }
}
