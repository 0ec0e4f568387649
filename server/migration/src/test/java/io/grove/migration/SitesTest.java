package io.grove.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.cli.GroveCli;
import io.grove.migration.config.Voters;
import io.grove.migration.config.ZooCfg;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Parses configurations like those of common distributions. {@code deploy/tests/zookeeper/check-sites} runs real
 * servers with the same files.
 */
final class SitesTest {
    private static final Path SITES = Path.of("../../deploy/tests/zookeeper/sites");

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        // The site, its number of voters, a text in the advice, and the settings that need a decision.
        "official, 1, zookeeper.port=2181, ''",
        "bitnami, 3, monitoring/zookeeper.yaml, ''",
        "solr, 0, there is no clientPort, ''",
        "kafka, 0, session.timeout.max=60000ms, ''",
        "dynamic, 3, Curator, ''",
        "tls, 3, --tls-cert, ''",
        "unified, 3, Curator, client.portUnification portUnification",
        "sasl, 3, TO DO: audit.enable, quorum.auth.enableSasl",
        "confluent, 0, zookeeper.secure.port=2182, peer.tls.mode",
        "hadoop, 3, JMX, ''",
        "pravega, 3, zookeeper.port=2181, skipACL",
        "pulsar, 0, data.bytes.max=10MiB, ''",
        "strimzi, 3, peer.tls.mode=required, server.1 clientPortAddress"
    })
    void onlyRealDifferencesNeedADecision(String site, int voters, String finding, String decisions)
            throws IOException {
        Path config = install(site);
        StringWriter out = new StringWriter();

        int exitCode = GroveCli.commandLine(new MoveCheckCommand())
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(new StringWriter()))
                .execute("move-check", config.toString(), "--settings-only");

        List<String> named = out.toString()
                .lines()
                .filter(line -> line.startsWith("# DECIDE: "))
                .map(line -> line.replace("a member would not start: ", "").split(" ", 4)[2])
                .toList();
        assertThat(String.join(" ", named)).as(out::toString).isEqualTo(decisions);
        assertThat(exitCode).isEqualTo(decisions.isEmpty() ? 0 : GroveCli.REFUSED);
        assertThat(out.toString()).contains(finding).doesNotContain("SECRET");
        assertThat(Voters.of(ZooCfg.read(config)).servers()).hasSize(voters);
    }

    /** Fills in the site's templates, and returns its zoo.cfg. */
    private Path install(String site) throws IOException {
        Files.copy(SITES.resolve("jaas.conf"), directory.resolve("jaas.conf"));
        try (Stream<Path> templates = Files.list(SITES.resolve(site))) {
            for (Path template : templates.toList()) {
                String text = Files.readString(template)
                        .replace("@DIR@", directory.toString())
                        .replace("@SECURE_PORT@", "2281")
                        .replace("@METRICS_PORT@", "7000")
                        .replaceAll("@PEER(\\d)@", "zk$1:2888:3888")
                        .replaceAll("@PORT\\d?@", "2181");
                Files.writeString(directory.resolve(template.getFileName()), text);
            }
        }
        return directory.resolve("zoo.cfg");
    }
}
