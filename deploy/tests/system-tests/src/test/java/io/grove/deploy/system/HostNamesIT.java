package io.grove.deploy.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.ensemble.EnsembleLayout;
import io.grove.ensemble.Launcher;
import io.grove.ensemble.LocalEnsemble;
import io.grove.ensemble.MemberPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Any resolvable name is a valid host, even if it is invalid in a URI. The JVM resolves names from this test's hosts
 * file.
 */
@Timeout(value = 3, unit = TimeUnit.MINUTES)
class HostNamesIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void membersFindEachOtherAndCommandsFindThem() throws Exception {
        Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.1 stack_grove_1 grove.2024prod\n");
        Launcher launcher =
                new Launcher(Distribution.launcher().script(), "-XX:TieredStopAtLevel=1 -Djdk.net.hosts.file=" + hosts);
        EnsembleLayout layout = named(List.of("stack_grove_1", "grove.2024prod", addressOfIpv6()));
        try (LocalEnsemble ensemble = LocalEnsemble.at(layout, launcher, List.of())) {
            ensemble.startAll();

            for (MemberPorts member : layout.members()) {
                String server = member.host() + ":" + member.client();
                List<String> create =
                        List.of("create", "/" + member.id(), "--servers", server, "--wait=2m", "--timeout=2m");
                List<String> get = List.of("get", "/" + member.id(), "--servers", server);
                assertThat(Distribution.run(launcher.command(create)).exitCode())
                        .as(server)
                        .isZero();
                assertThat(Distribution.run(launcher.command(get)).exitCode())
                        .as(server)
                        .isZero();
            }
        }
    }

    private EnsembleLayout named(List<String> hosts) {
        EnsembleLayout free = EnsembleLayout.atFreePorts(directory, hosts.size());
        List<MemberPorts> members = new ArrayList<>();
        for (int i = 0; i < hosts.size(); i++) {
            MemberPorts at = free.members().get(i);
            members.add(new MemberPorts(
                    at.id(),
                    hosts.get(i),
                    at.client(),
                    at.peer(),
                    at.raft(),
                    at.admin(),
                    at.zookeeper(),
                    at.console()));
        }
        return new EnsembleLayout(free.cluster(), free.directory(), members);
    }

    /** The IPv6 loopback address in brackets, or a host name on a machine without IPv6. */
    private static String addressOfIpv6() {
        try (ServerSocket probe = new ServerSocket(0, 1, InetAddress.getAllByName("::1")[0])) {
            return probe.isBound() ? "[::1]" : "stack_grove_1";
        } catch (IOException noIpv6) {
            return "stack_grove_1";
        }
    }
}
