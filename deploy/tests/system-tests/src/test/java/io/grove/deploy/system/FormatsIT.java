package io.grove.deploy.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.CreateOptions;
import io.grove.client.GroveClient;
import io.grove.deploy.system.Distribution.Outcome;
import io.grove.ensemble.EnsembleLayout;
import io.grove.ensemble.LocalEnsemble;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** One command's output can be piped into another command. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class FormatsIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private LocalEnsemble ensemble;
    private String server;
    private GroveClient client;

    @BeforeAll
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path members) throws Exception {
        EnsembleLayout layout = EnsembleLayout.atFreePorts(members, 1);
        ensemble = LocalEnsemble.at(layout, Distribution.launcher(), List.of());
        ensemble.startAll();
        ensemble.awaitReady(Distribution.longDeadline());
        server = layout.clientAddresses();
        client = Grove.connect(ClientConfig.of(server));
    }

    @AfterAll
    void stop() {
        client.close();
        ensemble.close();
    }

    /** Runs a script in which {@code grove} is the launcher; each of its commands has to succeed. */
    private Outcome script(String text) throws Exception {
        ProcessBuilder builder = Distribution.launcher().command(List.of());
        String script = "grove() { \"$0\" \"$@\"; }\n" + text;
        builder.command(
                "bash",
                "-euo",
                "pipefail",
                "-c",
                script,
                Distribution.launcher().script().toString());
        builder.environment().put("GROVE_SERVERS", server);
        Outcome outcome = Distribution.run(builder.directory(directory.toFile()));
        assertThat(outcome.exitCode()).as("%s", outcome).isZero();
        return outcome;
    }

    @Test
    void applyReadsWhatTreePrints() throws Exception {
        byte[] text = ("word,🚀\n".repeat(40_000) + "\n").getBytes(UTF_8);
        client.blocking().create("/from", text, CreateOptions.persistent());
        client.blocking().create("/from/" + "a-".repeat(1_000), text, CreateOptions.persistent());

        script("""
                for form in yaml json; do
                  grove tree /from -o $form | sed "s|/from|/$form|" | grove apply -f -
                  grove diff /from /$form
                done
                """);
    }

    @Test
    void importReadsWhatExportPrints() throws Exception {
        client.blocking().create("/mine", new byte[] {0, -1}, CreateOptions.ephemeral());

        Outcome outcome = script("""
                grove quota set /limited --count=9
                grove backup first
                grove export first | tee lines | gzip | grove import - second
                grove import <(grove export second) third
                grove export third | cmp - lines
                cat lines
                """);

        assertThat(outcome.out()).contains("\"/limited\"", "\"ephemeral\"");
    }
}
