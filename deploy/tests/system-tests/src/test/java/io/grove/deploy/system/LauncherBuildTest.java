package io.grove.deploy.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how the launcher builds a checkout, with a stub script for Maven. */
class LauncherBuildTest {
    private static final String LISTS = "api/target/maven-status/maven-compiler-plugin/compile/default-compile";

    @TempDir
    private Path checkout;

    /**
     * The launcher builds without Error Prone. If Maven's list of compiled files remained, {@code mvn verify} would
     * treat the classes as up to date and not check them.
     */
    @ParameterizedTest
    @CsvSource({"exit 0, 0", "exit 1, 4", "kill $PPID, 4"})
    void leavesNoListOfClassesThatErrorProneHasNotSeen(String endOfMaven, int exitCode) throws Exception {
        Files.writeString(checkout.resolve("pom.xml"), "  <version>1.0.0</version>\n");
        writeScript("deploy/grove", Files.readString(Path.of("../../grove")));
        writeScript("deploy/target/grove-1.0.0/bin/grove", "#!/bin/sh\n[ $1 = prepare ] || echo kept >&9\n");
        writeScript("tools/mvn", """
                #!/bin/sh
                case "$*" in *--version) echo 'Apache Maven 3.10.0'; exit ;; esac
                mkdir -p LISTS
                touch LISTS/inputFiles.lst LISTS/createdFiles.lst
                """.replace("LISTS", LISTS) + endOfMaven);
        ProcessBuilder launcher = new ProcessBuilder("sh", "-c", "exec deploy/grove --version 9>nine")
                .directory(checkout.toFile())
                .redirectErrorStream(true)
                .redirectOutput(checkout.resolve("output").toFile());
        launcher.environment().put("JAVA_HOME", System.getProperty("java.home"));
        launcher.environment().put("PATH", checkout + "/tools:" + System.getenv("PATH"));

        assertThat(launcher.start().waitFor()).isEqualTo(exitCode);

        // The launcher uses file descriptor 9 for its build lock, and must preserve the caller's descriptor 9.
        assertThat(checkout.resolve("nine")).hasContent(exitCode == 0 ? "kept" : "");
        assertThat(checkout.resolve(LISTS).resolve("createdFiles.lst")).exists();
        assertThat(checkout.resolve(LISTS).resolve("inputFiles.lst")).doesNotExist();
    }

    private void writeScript(String path, String text) throws IOException {
        Path file = checkout.resolve(path);
        Files.createDirectories(file.getParent());
        assertThat(Files.writeString(file, text).toFile().setExecutable(true)).isTrue();
    }
}
