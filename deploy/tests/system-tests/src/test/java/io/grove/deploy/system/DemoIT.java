package io.grove.deploy.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the README's first command, without the build step. */
class DemoIT {
    @Test
    void everyClaimHolds(@TempDir Path directory) throws Exception {
        Distribution.Outcome outcome = Distribution.run("demo", "--json", "--data=" + directory);

        assertThat(outcome.exitCode()).as("%s", outcome).isZero();
        assertThat(outcome.out().lines())
                .singleElement()
                .asString()
                .contains("\"ok\":true", "\"violations\":0", "\"digest\":\"", "\"new_leader\":\"m");
        assertThat(outcome.err()).contains("[8/8]", "All claims held");
        assertThat(Files.readString(directory.resolve("changes.log"))).contains("CREATED /demo/workers/ash");
    }

    @Test
    void aDirectoryThatIsNotEmptyIsRejected(@TempDir Path directory) throws Exception {
        Files.createFile(directory.resolve("mine"));

        Distribution.Outcome outcome = Distribution.run("demo", "--data=" + directory);

        assertThat(outcome.exitCode()).isEqualTo(2);
        assertThat(outcome.errorLines()).singleElement().asString().contains("not empty");
        assertThat(directory.resolve("mine")).exists();
    }
}
