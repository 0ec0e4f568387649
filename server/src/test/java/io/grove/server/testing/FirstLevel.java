package io.grove.server.testing;

import static org.awaitility.Awaitility.await;

import io.grove.command.FeatureLevel;
import io.grove.server.GroveServer;
import io.grove.server.config.ConfigLoader;

/** A member below the highest feature level, as during an unfinished upgrade. */
public final class FirstLevel {
    private FirstLevel() {}

    /** Bootstraps the only member of this ensemble as one that knows only feature level 1. The caller closes it. */
    public static GroveServer start(TestEnsemble ensemble) throws Exception {
        GroveServer server =
                new GroveServer(ConfigLoader.load(ensemble.flags("m1")).config(), end -> {}, FeatureLevel.FIRST);
        server.start();
        await().atMost(TestEnsemble.LONG).until(server::isReady);
        return server;
    }
}
