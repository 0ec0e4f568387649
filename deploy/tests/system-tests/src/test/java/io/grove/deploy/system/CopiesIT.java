package io.grove.deploy.system;

import static org.assertj.core.api.Assertions.assertThat;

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
import org.junit.jupiter.api.io.TempDir;

/** Backups and copies in the pipes and directories of a real shell. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class CopiesIT {
    @TempDir
    private Path directory;

    private LocalEnsemble ensemble;
    private String server;

    @BeforeAll
    void start(@TempDir Path members) throws Exception {
        EnsembleLayout layout = EnsembleLayout.atFreePorts(members, 1);
        ensemble = LocalEnsemble.at(layout, Distribution.launcher(), List.of());
        ensemble.startAll();
        ensemble.awaitReady(Distribution.longDeadline());
        server = layout.clientAddresses();
    }

    @AfterAll
    void stop() {
        ensemble.close();
    }

    private Outcome bash(String script) throws Exception {
        ProcessBuilder builder = Distribution.launcher().command(List.of()).directory(directory.toFile());
        builder.command("bash", "-euo", "pipefail", "-c", "umask 022\n" + script);
        builder.environment().put("GROVE_SERVERS", server);
        builder.environment().merge("PATH", Distribution.home().resolve("bin") + ":", (old, own) -> own + old);
        return Distribution.run(builder);
    }

    @Test
    void backupsPassThroughPipesAndGzip() throws Exception {
        Outcome outcome = bash("""
                grove backup - | gzip | grove snapshot verify -
                mkfifo pipe
                grove snapshot verify pipe & grove backup pipe
                wait $!
                grove backup b.gz > /dev/null
                gzip -t b.gz
                stat -c %a b.gz
                grove export <(cat b.gz) | grep -c '"/zookeeper"'
                ls
                """);

        assertThat(outcome.exitCode()).as("%s", outcome).isZero();
        assertThat(outcome.out()).contains("-: complete", "pipe: complete").endsWith("\n600\n1\nb.gz\npipe\n");
        assertThat(outcome.err()).contains("digest");
    }

    @Test
    void truncatedBackupFails() throws Exception {
        Outcome outcome = bash("grove backup /dev/stdout > /dev/full");

        assertThat(outcome.exitCode()).as("%s", outcome).isEqualTo(1);
        assertThat(outcome.errorLines()).singleElement().asString().contains("incomplete");
    }

    @Test
    void descriptorsThatCannotCarryABackupAreRejected() throws Exception {
        Outcome outcome = bash("""
                touch read
                grove backup /dev/fd/7 7< read || echo "$? $(wc -c < read)"
                grove backup - > mixed 2>&1 || echo "$? $(wc -l < mixed)"
                grove snapshot verify - <&- || echo $?
                """);

        assertThat(outcome.out()).as("%s", outcome).isEqualTo("2 0\n2 1\n1\n");
    }

    @Test
    void mountedDirectoryIsCopiedInAndOutWithOwnerOnlyPermissions() throws Exception {
        Outcome outcome = bash("""
                mkdir -p v/..2026_01/sub
                echo 1 > v/..2026_01/sub/key
                ln -s ..2026_01 v/..data
                ln -s ..data/sub v/sub
                mkfifo v/pipe
                grove cp -r file:v /v
                grove cp -r /v file:back
                find back -printf '%p %m\\n'
                touch v/$'caf\\xe9'
                ! grove cp -r file:v /w
                """);

        assertThat(outcome.exitCode()).as("%s", outcome).isZero();
        assertThat(outcome.out()).endsWith("back 700\nback/sub 700\nback/sub/key 600\n");
        assertThat(outcome.err()).contains("left out: v/pipe", "not UTF-8");
    }
}
