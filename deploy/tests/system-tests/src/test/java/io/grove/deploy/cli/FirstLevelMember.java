package io.grove.deploy.cli;

import io.grove.command.FeatureLevel;
import io.grove.server.GroveServer;
import io.grove.server.config.ConfigLoader;
import io.grove.server.testing.TestEnsemble;
import java.nio.file.Path;

/** An ensemble of one member that stays at the first feature level. */
record FirstLevelMember(GroveServer server, String address) implements AutoCloseable {
    static FirstLevelMember start(Path directory) throws Exception {
        try (TestEnsemble plan = TestEnsemble.of(directory, 1)) {
            GroveServer server =
                    new GroveServer(ConfigLoader.load(plan.flags("m1")).config(), end -> {}, FeatureLevel.FIRST);
            server.start();
            return new FirstLevelMember(server, "127.0.0.1:" + plan.clientPort("m1"));
        }
    }

    @Override
    public void close() {
        server.close();
    }
}
