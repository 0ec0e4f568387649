package io.grove.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.cli.GroveCli;
import io.grove.server.testing.TestEnsemble;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Command output while only one of three members is running. */
@Tag("ensemble")
@Timeout(120)
class NoMajorityTest {
    @TempDir
    static Path directory;

    private static TestEnsemble ensemble;
    private static String alone;
    private static String servers;
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @BeforeAll
    static void start() throws Exception {
        ensemble = TestEnsemble.startOneOf(directory, 3, "--request.timeout=500ms", "--staleness.max=300ms");
        alone = ensemble.channel("m1").authority();
        servers = alone + ",127.0.0.1:" + ensemble.clientPort("m2") + ",127.0.0.1:" + ensemble.clientPort("m3");
    }

    @AfterAll
    static void stop() {
        ensemble.close();
    }

    /** Only commands that must time out get a short timeout, because a response can be slow on a busy machine. */
    private int grove(String command) {
        return grove(command, servers);
    }

    private int grove(String command, String members) {
        CommandLine line = GroveCli.commandLine().setOut(new PrintWriter(out)).setErr(new PrintWriter(err));
        return line.execute((command + " --servers=" + members).split(" "));
    }

    @Test
    void staleReadSucceeds() {
        assertThat(grove("get / --consistency=stale --json")).as("%s", err).isZero();
        assertThat(grove("ls / --consistency=stale")).as("%s", err).isZero();
        assertThat(out.toString()).contains("\"path\":\"/\"");
    }

    @Test
    void aFreshReadNamesTheMissingMajority() {
        assertThat(grove("get / --timeout=1s")).isEqualTo(3);
        assertThat(err.toString())
                .startsWith("grove: NO_LEADER: no majority: m1 (" + alone + ") answers, m2 (127.0.0.1:")
                .hasLineCount(1);
    }

    @Test
    void aWriteNamesTheMissingMajority() {
        assertThat(grove("create /a --json --timeout=1s")).isEqualTo(3);
        assertThat(err.toString())
                .startsWith("{\"error\":\"NO_LEADER\",\"message\":\"no majority: m1 (" + alone
                        + ") answers, m2 (127.0.0.1:")
                .hasLineCount(1);
    }

    @Test
    void lockCommandsReportNoLeaderInsteadOfLockHeld() {
        String connected = " --timeout=1s --servers=" + servers;
        for (String command : List.of("lock --try", "lock --wait=1s", "elect --wait=1s")) {
            err.getBuffer().setLength(0);
            assertThat(GroveCli.commandLine()
                            .setErr(new PrintWriter(err))
                            .execute((command + connected + " /a -- true").split(" ")))
                    .as(command)
                    .isEqualTo(3);
            // On a slow machine, a warning that the command cannot connect may come first.
            assertThat(err.toString().lines()).last().asString().startsWith("grove: NO_LEADER: no majority: m1 (");
        }
    }

    @Test
    void statusReportsOutage() {
        assertThat(grove("status")).isEqualTo(3);
        assertThat(out.toString()).contains("m1", "unreachable");
        assertThat(err.toString()).startsWith("grove: no majority: m1 (");
    }

    @Test
    void auditShowsAvailableRecordsAndReportsUnreachableMembers() {
        assertThat(grove("audit /a")).isEqualTo(5);
        assertThat(err.toString())
                .contains("No records match.", "grove: the records of 127.0.0.1:", "it does not answer")
                .doesNotContain("the records of m1");

        err.getBuffer().setLength(0);
        assertThat(grove("audit --json")).isEqualTo(5);
        assertThat(err.toString()).startsWith("{\"error\":\"INCOMPLETE\",\"message\":\"the records of 127.0.0.1:");
    }

    @Test
    void doctorReportsOutageFirstWithNextStep() {
        assertThat(grove("doctor")).isEqualTo(3);
        assertThat(out.toString())
                .startsWith("GroveNoLeader: no majority: m1 (" + alone + ") answers, m2 (127.0.0.1:")
                .contains("  next: start m2 (127.0.0.1:")
                .contains("GroveMemberDown: ", "do not answer: connection refused");

        out.getBuffer().setLength(0);
        assertThat(grove("doctor --json")).isEqualTo(3);
        assertThat(out.toString()).startsWith("{\"finding\":\"GroveNoLeader\",\"severity\":\"outage\",");
    }

    @Test
    void statusReportsOutageGivenOnlyOneMemberAddress() {
        assertThat(grove("status", alone)).isEqualTo(3);
        assertThat(err.toString()).startsWith("grove: no majority: m1 (" + alone + ") answers, m2 (");
    }
}
