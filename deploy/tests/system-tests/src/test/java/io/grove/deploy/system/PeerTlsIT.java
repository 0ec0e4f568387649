package io.grove.deploy.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.CreateOptions;
import io.grove.client.GroveClient;
import io.grove.ensemble.EnsembleLayout;
import io.grove.ensemble.LocalEnsemble;
import io.grove.server.security.TlsFiles;
import io.grove.server.testing.TestAuthority;
import io.grove.tools.load.LoadReport;
import io.grove.tools.load.WriteLoad;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** TLS between members is switched on and off by rolling restarts while clients write. */
@Tag("long")
class PeerTlsIT {
    private static final WriteLoad.Rate LOAD_PROFILE = new WriteLoad.Rate(3, 100, 64);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private Path settings;
    private TlsFiles files;

    /** In each step the leader is killed, and the others are restarted. */
    @Test
    @Timeout(value = 8, unit = TimeUnit.MINUTES)
    void noWriteAndNoSessionIsLost() throws Exception {
        TestAuthority authority = TestAuthority.of("ca");
        files = authority.write(directory, "members", authority.issue("CN=members"));
        settings = directory.resolve("grove.properties");
        use("off");
        EnsembleLayout layout = EnsembleLayout.atFreePorts(directory, 3);
        ClientConfig config = ClientConfig.of(layout.clientAddresses())
                .withSessionTimeout(Duration.ofSeconds(30))
                .withRequestTimeout(Duration.ofSeconds(60));
        try (LocalEnsemble ensemble =
                LocalEnsemble.at(layout, Distribution.launcher(), List.of("--config=" + settings))) {
            ensemble.startAll();
            ensemble.awaitReady(Distribution.longDeadline());
            try (GroveClient bystander = Grove.connect(config);
                    WriteLoad load = WriteLoad.start(config, "/load", LOAD_PROFILE)) {
                bystander.blocking().create("/mine", null, CreateOptions.ephemeral());
                long session = bystander.session().orElseThrow().id();
                for (String mode : List.of("accept", "required", "accept", "off")) {
                    use(mode);
                    restartAll(ensemble, load);
                }
                load.finish(Distribution.longDeadline());
                LoadReport report = load.check();
                assertThat(report.violations()).isEmpty();
                assertThat(bystander.session().orElseThrow().id()).isEqualTo(session);
                assertThat(bystander.blocking().exists("/mine")).isTrue();
                ensemble.awaitAgreement(Distribution.longDeadline());
                System.out.println(report.acknowledged() + " writes acknowledged");
            }
        }
    }

    private void use(String mode) throws IOException {
        Files.writeString(settings, """
            peer.tls.mode=%s
            peer.tls.certificate.file=%s
            peer.tls.key.file=%s
            peer.tls.trust.file=%s
            """.formatted(mode, files.certificate(), files.key(), files.trust()));
    }

    private static void restartAll(LocalEnsemble ensemble, WriteLoad load) throws Exception {
        String leader = ensemble.awaitLeader(Distribution.longDeadline());
        for (String id : ensemble.layout().ids()) {
            if (id.equals(leader)) {
                ensemble.kill(id);
            } else {
                assertThat(ensemble.process(id).stop())
                        .as("%s ends on SIGTERM", id)
                        .isTrue();
            }
            load.awaitProgress(20, Distribution.longDeadline());
            ensemble.start(id);
            ensemble.awaitReady(Distribution.longDeadline());
        }
    }
}
