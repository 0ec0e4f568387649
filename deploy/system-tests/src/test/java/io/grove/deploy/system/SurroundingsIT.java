package io.grove.deploy.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.deploy.ensemble.EnsembleLayout;
import io.grove.deploy.ensemble.LocalEnsemble;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The real program under the settings of a machine: proxies, locales, home folders and flags for the Java VM. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SurroundingsIT {
    private LocalEnsemble ensemble;
    private Path folder;
    private String address;

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        folder = temporary;
        ensemble = LocalEnsemble.at(EnsembleLayout.atFreePorts(folder, 1), Distribution.launcher(), List.of());
        ensemble.startAll();
        ensemble.awaitReady(Distribution.patience());
        address = ensemble.layout().clientAddresses();
    }

    @AfterAll
    void stop() {
        ensemble.close();
    }

    private Distribution.Outcome grove(Map<String, String> variables, String words) throws Exception {
        ProcessBuilder builder = Distribution.launcher().command(List.of(words.split(" ")));
        builder.environment().keySet().removeAll(List.of("HOME", "XDG_CONFIG_HOME"));
        builder.environment().putAll(variables);
        return Distribution.run(builder.directory(folder.toFile()));
    }

    @Test
    void noConnectionGoesToAProxy() throws Exception {
        try (ServerSocketChannel proxy = ServerSocketChannel.open()) {
            proxy.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .configureBlocking(false);
            // Without the last two, the VM would make an exception for the loopback.
            String flags = ("-Dhttps.proxyHost=127.0.0.1 -Dhttps.proxyPort=PORT -DsocksProxyHost=127.0.0.1"
                            + " -DsocksProxyPort=PORT -Dhttp.nonProxyHosts= -DsocksNonProxyHosts=")
                    .replace("PORT", String.valueOf(proxy.socket().getLocalPort()));
            for (String words : List.of("create /direct x", "get /direct")) {
                Distribution.Outcome outcome =
                        grove(Map.of("JAVA_TOOL_OPTIONS", flags, "GROVE_SERVERS", address), words);
                assertThat(outcome.exitCode()).as("%s", outcome).isZero();
            }
            assertThat(proxy.accept()).isNull();
        }
    }

    @Test
    void twoNamesAreOneMemberInAnyLocale() throws Exception {
        Distribution.Outcome status = grove(
                Map.of("JAVA_TOOL_OPTIONS", "-Duser.language=tr -Duser.language.format=ar -Duser.country.format=EG"),
                "status --servers=" + address + "," + address.replace("127.0.0.1", "localhost"));

        assertThat(status.exitCode()).as("%s", status).isZero();
        assertThat(status.out()).hasLineCount(2).matches("\\p{ASCII}+");
    }

    @Test
    void theTildeIsTheHomeOfTheShell() throws Exception {
        Files.writeString(folder.resolve("auth"), "digest:ann:pw\n");

        Distribution.Outcome who =
                grove(Map.of("HOME", folder.toString()), "whoami --auth-file=~/auth --servers=" + address);

        assertThat(who.out()).as("%s", who).contains("ann");
    }

    @Test
    void anAccountWithoutAHomeGetsNoFolderNamedAfterAQuestionMark() throws Exception {
        Distribution.Outcome added =
                grove(Map.of("JAVA_TOOL_OPTIONS", "-Duser.home=?"), "context add a --servers=" + address);

        assertThat(added.exitCode()).isEqualTo(1);
        assertThat(added.err()).contains("set HOME or XDG_CONFIG_HOME");
        assertThat(folder.resolve("?")).doesNotExist();
    }

    @Test
    void theVmSaysNothingOnTheStandardOutput() throws Exception {
        Distribution.Outcome failed = grove(Map.of("GROVE_JAVA_OPTS", "-Xms2g -Xmx1g"), "ls / --servers=" + address);

        assertThat(failed.out()).isEmpty();
        assertThat(failed.err()).contains("heap size");
    }
}
