package io.grove.architecture;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grove.style.Repository;
import io.grove.tools.GroveMain;
import java.util.List;
import org.junit.jupiter.api.Test;

/** All packages have the same version, and {@code grove --version} prints it with the commit. */
class VersionTest {
    @Test
    void everyVersionMatchesRootPom() throws Exception {
        Process check = new ProcessBuilder("bash", "deploy/release/version")
                .directory(Repository.ROOT.toFile())
                .redirectErrorStream(true)
                .start();

        assertThat(new String(check.getInputStream().readAllBytes(), UTF_8)).isEmpty();
        assertThat(check.waitFor()).isZero();
    }

    @Test
    void versionFlagPrintsVersionAndCommitOnOneLine() {
        assertThat(GroveMain.commandLineFor(List.of("--version"))
                        .getCommandSpec()
                        .version())
                .singleElement()
                .asString()
                .matches("grove [0-9.]+(-SNAPSHOT)? \\(commit ([0-9a-f]+(-dirty)?|unknown)\\)");
    }
}
