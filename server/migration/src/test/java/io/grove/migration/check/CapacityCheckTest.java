package io.grove.migration.check;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grove.api.internal.net.FreePorts;
import io.grove.migration.config.ZooCfg;
import io.grove.migration.tree.ForeignTree;
import io.grove.server.config.HeapShare;
import io.grove.server.endpoint.ConnectionLimit;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Counts the watches and connections of fake ZooKeeper servers, and compares them with members' limits. */
final class CapacityCheckTest {
    private final List<ServerSocket> listeners = new ArrayList<>();
    private final List<String> progress = new ArrayList<>();

    @AfterEach
    void stop() throws IOException {
        for (ServerSocket listener : listeners) {
            listener.close();
        }
    }

    @Test
    void allServersCountIncludingObservers() throws IOException {
        SourceLoad load =
                measure(line(server(10, 1_000, 100)), line(server(20, 2_000, 300)), observer(server(5, 50, 50)));

        assertThat(load.summary()).isEqualTo("3,050 watches and 35 connections");
        assertThat(load.gaps()).isEmpty();
        assertThat(load.paths(10_000))
                .as("the servers may have different paths")
                .isEqualTo(450);
        assertThat(load.paths(400)).as("but rarely more than there are znodes").isEqualTo(400);
        assertThat(load.paths(4)).as("unless one server reports more").isEqualTo(300);
    }

    @Test
    void withoutWchsEachWatchMayHaveItsOwnPath() throws IOException {
        SourceLoad load = measure(line(serve(Map.of("srvr", srvr(1), "mntr", mntr(1_000)))));

        assertThat(load.paths(5_000)).isEqualTo(1_000);
        assertThat(load.paths(200)).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource({"0.0, 0", "1234.0, 1234", "1.2345678E7, 12345678"})
    void thePrometheusProviderPrintsFloatsAndLabels(String printed, long watches) throws IOException {
        String mntr = "zk_version\t3.9.5-abc\nzk_fsynctime{quantile=\"0.5\"}\tNaN\nzk_watch_count\t" + printed + "\n";

        SourceLoad load = measure(line(serve(Map.of("srvr", srvr(1), "mntr", mntr))));

        assertThat(load.gaps()).isEmpty();
        assertThat(load.watches()).isEqualTo(watches);
    }

    @Test
    void aServerOnWindowsEndsItsLinesWithCarriageReturns() throws IOException {
        int port = serve(Map.of("srvr", srvr(7).replace("\n", "\r\n"), "mntr", mntr(9).replace("\n", "\r\n")));

        assertThat(measure(line(port)).summary()).isEqualTo("9 watches and 7 connections");
    }

    @ParameterizedTest
    @CsvSource({"0x0, 5, true", "0x200000000, 5, true", "0x200000000, 45, false", "0x100000001, 5, false"})
    void anEnsembleIsUnusedOnlyIfEveryServerSaysSo(String zxid, int znodes, boolean isUnused) throws IOException {
        String report = srvr(0) + "Zxid: %s\nMode: follower\nNode count: %d\n";

        SourceLoad load = measure(
                line(serve(Map.of("srvr", report.formatted("0x0", 5)))),
                line(serve(Map.of("srvr", report.formatted(zxid, znodes)))));

        assertThat(load.isUnused()).isEqualTo(isUnused);
    }

    @Test
    void theDefaultWhitelistRevealsOnlyTheConnections() throws IOException {
        SourceLoad load = measure(line(serve(Map.of("srvr", srvr(7)))));

        assertThat(load.summary()).isEqualTo("an unknown number of watches and 7 connections");
        assertThat(load.gaps())
                .singleElement()
                .asString()
                .contains("the watches of server 1 (127.0.0.1) are unknown", "mntr", "4lw.commands.whitelist");
    }

    @Test
    void aServerThatCannotBeQueriedIsReported() throws IOException {
        int port = server(10, 1_000, 100);
        int member = serve(Map.of("srvr", srvr(3).replace("-abc,", "-grove,")));

        SourceLoad load = measure(line(port), line(FreePorts.next()), line(port), line(member));

        assertThat(load.summary()).isEqualTo("at least 1,000 watches and at least 10 connections");
        assertThat(load.gaps())
                .singleElement()
                .asString()
                .contains("server 2 (127.0.0.1), server 3 (127.0.0.1), server 4 (127.0.0.1) are unknown");
    }

    @Test
    void observerLinesThatOnlyAnnounceMembersLeaveNoGap() throws IOException {
        int member = serve(Map.of("srvr", srvr(3).replace("-abc,", "-grove,")));
        int memberDuringMove = serve(Map.of("srvr", ""));

        SourceLoad load = measure(
                line(server(10, 1_000, 100)), observer(FreePorts.next()), observer(member), observer(memberDuringMove));

        assertThat(load.gaps()).isEmpty();
        assertThat(load.summary())
                .startsWith("1,000 watches and 10 connections")
                .contains("no ZooKeeper answers: server 2 (127.0.0.1), server 3 (127.0.0.1), server 4 (127.0.0.1)");
    }

    @Test
    void anObserverWithoutAPlaintextPortOrWithoutMntrLeavesAGap() throws IOException {
        SourceLoad load = measure("127.0.0.1:1:2:observer", observer(serve(Map.of("srvr", srvr(7)))));

        assertThat(load.gaps()).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({
        "10, 3000000, 3000000, m1 has a watches.bytes.max",
        "40000, 0, 0, m1 accepts",
        // These loads would fit on three members, but not on two.
        "10, 900000, 900000, m1 has a watches.bytes.max",
        "30000, 0, 0, m1 accepts",
        // These watches would fit on two members, but they all belong to one client.
        "1, 330000, 330000, m1 has a watches.bytes.max"
    })
    void theRecommendedHeapFitsALoadThatTheDefaultDoesNot(int connections, long watches, long paths, String problem)
            throws IOException {
        SourceLoad load = measure(line(server(connections, watches, paths)));
        TreeNeeds data = new TreeNeeds();
        data.measure(ForeignTree.initial());
        long heapBytes = data.advise(0, new ClientNeeds(load, data, 3), new MoveAdvice());

        assertThatThrownBy(() -> check(load, threeMembers(512L << 20)))
                .hasMessageContainingAll(problem, "GROVE_HEAP=" + (heapBytes >> 20) + "m");
        check(load, threeMembers(heapBytes));
    }

    @Test
    void aMemberWithUnknownLimitsIsReported() throws IOException {
        MemberLimits released = new MemberLimits("m1", OptionalLong.empty(), OptionalLong.empty(), "it is too old");

        check(measure(line(server(10, 1_000, 100))), List.of(released));

        assertThat(progress).contains("cannot check the limits of m1: it is too old");
    }

    private void check(SourceLoad load, List<MemberLimits> members) throws IOException {
        CapacityCheck.run(load, ForeignTree.initial(), members, progress::add);
    }

    private static List<MemberLimits> threeMembers(long heapBytes) {
        OptionalLong watchBytes = OptionalLong.of(HeapShare.WATCHES.of(heapBytes));
        OptionalLong connections = OptionalLong.of(heapBytes / ConnectionLimit.HEAP_BYTES_EACH);
        return List.of("m1", "m2", "m3").stream()
                .map(name -> new MemberLimits(name, watchBytes, connections, ""))
                .toList();
    }

    private static SourceLoad measure(String... servers) throws IOException {
        StringBuilder config = new StringBuilder();
        for (int i = 0; i < servers.length; i++) {
            config.append("server.%d=%s%n".formatted(i + 1, servers[i]));
        }
        return SourceLoad.measure(ZooCfg.parse(Path.of("zoo.cfg"), config.toString()), List.of());
    }

    private static String line(int clientPort) {
        return "127.0.0.1:1:2;0.0.0.0:" + clientPort;
    }

    private static String observer(int clientPort) {
        return "127.0.0.1:1:2:observer;" + clientPort;
    }

    private static String srvr(int clients) {
        return "Zookeeper version: 3.9.5-abc, built on 2026-02-11 20:18 UTC\nConnections: " + (clients + 1) + "\n";
    }

    private static String mntr(long watches) {
        return "zk_version\t3.9.5-abc\nzk_watch_count\t" + watches + "\n";
    }

    private int server(int clients, long watches, long paths) throws IOException {
        String wchs = clients + " connections watching " + paths + " paths\nTotal watches:" + watches + "\n";
        return serve(Map.of("srvr", srvr(clients), "mntr", mntr(watches), "wchs", wchs));
    }

    /** Returns the port of a server that allows only these commands. */
    private int serve(Map<String, String> responses) throws IOException {
        ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        listeners.add(listener);
        new Thread(() -> respond(listener, responses)).start();
        return listener.getLocalPort();
    }

    private static void respond(ServerSocket listener, Map<String, String> responses) {
        while (true) {
            try (Socket socket = listener.accept()) {
                String word = new String(socket.getInputStream().readNBytes(4), US_ASCII);
                String rejection = word + " is not executed because it is not in the whitelist.\n";
                socket.getOutputStream()
                        .write(responses.getOrDefault(word, rejection).getBytes(US_ASCII));
            } catch (IOException closed) {
                return;
            }
        }
    }
}
