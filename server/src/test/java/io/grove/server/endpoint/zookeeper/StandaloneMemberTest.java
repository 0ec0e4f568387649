package io.grove.server.endpoint.zookeeper;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.differential.WireConnection;
import io.grove.server.config.Settings;
import io.grove.server.testing.TestEnsemble;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.jute.Record;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.proto.CheckVersionRequest;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.CreateTTLRequest;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.ExistsRequest;
import org.apache.zookeeper.proto.GetACLRequest;
import org.apache.zookeeper.proto.GetACLResponse;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.GetDataResponse;
import org.apache.zookeeper.proto.GetSASLRequest;
import org.apache.zookeeper.proto.MultiHeader;
import org.apache.zookeeper.proto.SetACLRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.apache.zookeeper.proto.SetSASLResponse;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A single member behaves like a standalone ZooKeeper, even where Grove's gRPC protocol has limits or returns more. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class StandaloneMemberTest {
    private static final int WATCHES_MAX = 5;
    private static final String CONNECTION = " /127\\.0\\.0\\.1:\\d+\\[\\d]\\(queued=\\d+,recved=\\d+,sent=\\d+";

    private TestEnsemble ensemble;
    private WireConnection client;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        ensemble = TestEnsemble.of(
                directory, 1, "--watches.max=" + WATCHES_MAX, "--zookeeper.words=*", "--snapshot.entries=10");
        ensemble.startMemberWithDefault("m1", Settings.SESSION_TIMEOUT_MIN);
        ensemble.awaitReady();
        ensemble.awaitConfig();
        client = connect();
    }

    @AfterAll
    void stop() {
        client.close();
        ensemble.close();
    }

    private WireConnection connect() {
        return WireConnection.open(ensemble.zookeeperPort("m1"), 30_000);
    }

    private WireConnection.Reply ask(int opCode, Record... body) {
        client.send(opCode, body);
        WireConnection.Reply reply = client.receive();
        assertThat(reply).as("the connection is open").isNotNull();
        return reply;
    }

    private int create(String path, String data, List<ACL> acl) {
        return ask(OpCode.create, new CreateRequest(path, data.getBytes(UTF_8), acl, CreateMode.PERSISTENT.toFlag()))
                .header()
                .getErr();
    }

    /** ZooKeeper also rejects a TTL of 0 for these modes; its client sends -1 for no TTL. */
    @ParameterizedTest
    @CsvSource({"CONTAINER, 0, BADARGUMENTS", "PERSISTENT, 0, BADARGUMENTS", "PERSISTENT, -1, OK"})
    void onlyTtlModesAcceptATtl(CreateMode mode, long ttl, Code expected) {
        Record request = new CreateTTLRequest("/" + mode + ttl, new byte[0], Ids.OPEN_ACL_UNSAFE, mode.toFlag(), ttl);

        assertThat(ask(OpCode.createTTL, request).header().getErr()).isEqualTo(expected.intValue());
    }

    @Test
    void aContainerIsDeletedAlthoughItsDataAndAclWereSet() {
        ask(
                OpCode.createContainer,
                new CreateRequest("/box", null, Ids.OPEN_ACL_UNSAFE, CreateMode.CONTAINER.toFlag()));
        ask(OpCode.setData, new SetDataRequest("/box", new byte[1], -1));
        ask(OpCode.setACL, new SetACLRequest("/box", Ids.OPEN_ACL_UNSAFE, -1));
        create("/box/child", "", Ids.OPEN_ACL_UNSAFE);
        ask(OpCode.delete, new DeleteRequest("/box/child", -1));

        await().atMost(TestEnsemble.LONG)
                .until(() -> ask(OpCode.exists, new ExistsRequest("/box", false))
                                .header()
                                .getErr()
                        == Code.NONODE.intValue());
    }

    @Test
    void aMultiMayHaveAnyNumberOfOperations() {
        List<Record> records = new ArrayList<>();
        for (int i = 0; i < 12_000; i++) {
            records.add(new MultiHeader(OpCode.check, false, -1));
            records.add(new CheckVersionRequest("/", -1));
        }
        records.add(new MultiHeader(-1, true, -1));

        WireConnection.Reply reply = ask(OpCode.multi, records.toArray(Record[]::new));

        assertThat(reply.header().getErr()).isZero();
    }

    @Test
    void pathLengthAndWatchCountLimitsDoNotApply() {
        String path = "/" + "x".repeat(10_000);

        assertThat(create(path, "", Ids.OPEN_ACL_UNSAFE)).isZero();
        assertThat(ask(OpCode.exists, new ExistsRequest(path, true)).header().getErr())
                .isZero();
        for (int i = 0; i < 2 * WATCHES_MAX; i++) {
            assertThat(ask(OpCode.exists, new ExistsRequest("/absent-" + i, true))
                            .header()
                            .getErr())
                    .isEqualTo(Code.NONODE.intValue());
        }
    }

    @Test
    void bitsThatStandForNoPermissionAreLeftOut() throws IOException {
        assertThat(create("/bits", "", List.of(new ACL(0xff, Ids.ANYONE_ID_UNSAFE))))
                .isZero();

        GetACLResponse response = new GetACLResponse();
        response.deserialize(ask(OpCode.getACL, new GetACLRequest("/bits")).body(), "");
        assertThat(response.getAcl()).isEqualTo(Ids.OPEN_ACL_UNSAFE);
    }

    @Test
    void standaloneMemberHasAnEmptyConfigZnode() throws IOException {
        GetDataResponse response = new GetDataResponse();
        response.deserialize(
                ask(OpCode.getData, new GetDataRequest("/zookeeper/config", false))
                        .body(),
                "");

        assertThat(response.getData()).isEmpty();
    }

    @Test
    void rejectionsForAQuotaAreCounted() throws IOException {
        for (String path : List.of("/limited", "/zookeeper/quota/limited")) {
            assertThat(create(path, "", Ids.OPEN_ACL_UNSAFE)).isZero();
        }
        String limits = "count=-1,bytes=-1;countHardLimit=1";
        assertThat(create("/zookeeper/quota/limited/zookeeper_limits", limits, Ids.OPEN_ACL_UNSAFE))
                .isZero();
        assertThat(create("/limited/a", "", Ids.OPEN_ACL_UNSAFE)).isEqualTo(Code.QUOTAEXCEEDED.intValue());

        assertThat(word("mntr")).contains("zk_limited_quota_exceeded_error_per_namespace\t1\n");
    }

    @Test
    void znodeNameCannotReverseOrBreakLinesOfMntrOutput() throws IOException {
        String name = "/a\u202e\u2028b";
        for (String path : List.of(name, "/zookeeper/quota" + name)) {
            assertThat(create(path, "", Ids.OPEN_ACL_UNSAFE)).isZero();
        }
        create("/zookeeper/quota" + name + "/zookeeper_limits", "countHardLimit=1", Ids.OPEN_ACL_UNSAFE);
        assertThat(create(name + "/c", "", Ids.OPEN_ACL_UNSAFE)).isEqualTo(Code.QUOTAEXCEEDED.intValue());

        assertThat(word("mntr")).contains("zk_a\\u202e\\u2028b_quota_exceeded");
    }

    private String word(String word) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), ensemble.zookeeperPort("m1"))) {
            socket.getOutputStream().write(word.getBytes(US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), US_ASCII);
        }
    }

    private long figure(String name) throws IOException {
        String key = "zk_" + name + "\t";
        return Long.parseLong(word("mntr")
                .lines()
                .filter(line -> line.startsWith(key))
                .findFirst()
                .orElseThrow()
                .substring(key.length()));
    }

    @Test
    void mntrCountsFsyncsUpdatesAndSnapshots() throws IOException {
        long syncs = figure("cnt_fsynctime");
        long updates = figure("cnt_updatelatency");
        long snapshots = figure("cnt_snapshottime");
        AtomicInteger writes = new AtomicInteger();

        await().atMost(TestEnsemble.LONG).pollInterval(Duration.ofMillis(10)).until(() -> {
            assertThat(create("/counted" + writes.incrementAndGet(), "", Ids.OPEN_ACL_UNSAFE))
                    .isZero();
            return figure("cnt_snapshottime") > snapshots;
        });

        assertThat(figure("cnt_fsynctime")).isGreaterThan(syncs);
        await().atMost(TestEnsemble.LONG).until(() -> figure("cnt_updatelatency") == updates + writes.get());
        assertThat(word("mntr")).containsPattern("\nzk_avg_fsynctime\t\\d+\\.\\d{4}\n");
    }

    /** go-zookeeper matches all these lines with one pattern, and parses the date. */
    @Test
    void srvrHasZooKeepersFormat() throws IOException {
        assertThat(word("srvr")).matches("""
                Zookeeper version: 3\\.9\\.5-grove, built on \\d\\d/\\d\\d/\\d{4} \\d\\d:\\d\\d GMT
                Latency min/avg/max: \\d+/\\d+\\.\\d+/\\d+
                Received: \\d+
                Sent: \\d+
                Connections: \\d+
                Outstanding: \\d+
                Zxid: 0x[0-9a-f]+
                Mode: standalone
                Node count: \\d+
                """);
    }

    /** Datadog's check and zktop read the lines by their position. */
    @Test
    void statListsTheClientsAfterTheVersion() throws IOException {
        assertThat(word("stat"))
                .matches("Zookeeper version: .*\nClients:\n(" + CONNECTION + "\\)\n)+\nLatency (.+\n){8}");
    }

    /** go-zookeeper requires all these fields, in this order. */
    @Test
    void consHasZooKeepersFields() throws Exception {
        try (WireConnection other = connect()) {
            String session = CONNECTION + ",sid=0x%x,".formatted(other.sessionId());
            String rest = ",lzxid=0x[0-9a-f]+,lresp=\\d{13},llat=\\d+,minlat=\\d+,avglat=\\d+,maxlat=\\d+\\)\n";
            assertThat(word("cons")).containsPattern(session + "lop=SESS,est=\\d{13},to=30000,lcxid=0x0" + rest);

            other.send(OpCode.getData, new GetDataRequest("/", false));
            assertThat(other.receive()).isNotNull();

            assertThat(word("cons")).containsPattern(session + "lop=GETD,est=\\d{13},to=30000,lcxid=0x1" + rest);
            assertThat(command("cons"))
                    .contains("\"last_operation\" : \"GETD\"", "\"last_cxid\" : 1", "\"last_response_time\" : ");
        }
    }

    @Test
    void aSmallAverageLatencyHasNoExponent() {
        Traffic traffic = new Traffic();
        traffic.responded(1);
        for (int i = 0; i < 3_000; i++) {
            traffic.responded(0);
            assertThat(Double.toString(traffic.latencyMeanMs())).matches("\\d\\.\\d{1,4}");
        }
    }

    /** Tools find the owner of an ephemeral by this format. */
    @Test
    void theConnectionsOfADumpAreIndented() throws IOException {
        assertThat(word("dump")).contains("Connections dump:\n\tip: /127.0.0.1:");
    }

    /** Tools that monitor ZooKeeper parse the server id as a number. */
    @Test
    void confReportsANumericServerId() throws IOException {
        assertThat(word("conf"))
                .contains("clientPort=" + ensemble.zookeeperPort("m1") + "\n")
                .endsWith("serverId=1\n");
    }

    /** Vault requests 1 s, and relies on the server's minimum. */
    @Test
    void theMinimumSessionTimeoutIsZooKeepersDefault() throws Exception {
        try (WireConnection vault = WireConnection.open(ensemble.zookeeperPort("m1"), 1_000)) {
            assertThat(word("dump")).contains("0x%x\t4000ms\n".formatted(vault.sessionId()));
        }
        assertThat(word("conf")).contains("minSessionTimeout=4000\n");
        assertThat(command("configuration")).contains("\"min_session_timeout\" : 4000");
    }

    private String command(String name) throws IOException, InterruptedException {
        HttpResponse<String> response = request("GET", name);
        assertThat(response.statusCode()).as(name).isEqualTo(200);
        return response.body();
    }

    private HttpResponse<String> request(String method, String command) throws IOException, InterruptedException {
        URI address = URI.create("http://127.0.0.1:" + ensemble.server("m1").adminPort() + "/commands/" + command);
        HttpRequest request = HttpRequest.newBuilder(address)
                .method(method, BodyPublishers.noBody())
                .build();
        return HttpClient.newHttpClient().send(request, BodyHandlers.ofString());
    }

    /** ZooKeeper responds to an unknown command with status 200, which {@code curl --fail} takes for a success. */
    @Test
    void unknownCommandsFail() throws Exception {
        for (String name : List.of("nonsense", "stat_reset", "ruok/more", "")) {
            HttpResponse<String> response = request("GET", name);

            assertThat(response.statusCode()).as(name).isEqualTo(404);
            assertThat(response.body()).contains("\"error\" : \"Unknown command: " + name + "\"");
            assertThat(request("POST", name).statusCode()).as(name).isEqualTo(405);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "GET, snapshot?streaming=true, grove backup",
        "GET, snap, grove backup",
        "POST, restore, restore.file",
        "POST, rest, restore.file"
    })
    void snapshotAndRestoreFailAndNameTheirReplacement(String method, String name, String replacement)
            throws Exception {
        HttpResponse<String> response = request(method, name);

        assertThat(response.statusCode()).isEqualTo(501);
        assertThat(response.body()).contains(replacement);
    }

    @Test
    void commandsAreServedOverHttp() throws Exception {
        assertThat(command("ruok")).isEqualTo("{\n  \"command\" : \"ruok\",\n  \"error\" : null\n}");
        assertThat(command("leader")).contains("\"error\" : \"server is not initialized\"");
        assertThat(command("is_read_only"))
                .isEqualTo("{\n  \"read_only\" : false,\n  \"command\" : \"is_read_only\",\n  \"error\" : null\n}");
        assertThat(command("srvr"))
                .contains("\"server_state\" : \"standalone\"", "\"node_count\" : ", "\"command\" : \"server_stats\"")
                .doesNotContain("\"connections\"");
        assertThat(command("stat")).contains("\"connections\" : [ {\n    \"remote_socket_address\" : \"127.0.0.1:");
        assertThat(command("connections"))
                .contains("\"session_id\" : " + client.sessionId(), "\"secure_connections\" : [ ]");
        assertThat(command("mntr"))
                .contains("\"znode_count\" : ", "\"command\" : \"monitor\"")
                .containsPattern("\"avg_fsynctime\" : \\d");
        assertThat(command("configuration"))
                .contains("\"client_port\" : " + ensemble.zookeeperPort("m1"), "\"server_id\" : 1");
    }

    /** Clients read the body before they check the error, and reconnect endlessly if there is no body. */
    @Test
    void saslIsRejectedInAFormThatClientsRead() throws IOException {
        try (WireConnection other = connect()) {
            other.send(OpCode.sasl, new GetSASLRequest(new byte[0]));

            WireConnection.Reply reply = other.receive();

            assertThat(reply).isNotNull();
            assertThat(reply.header().getErr()).isEqualTo(Code.AUTHFAILED.intValue());
            SetSASLResponse response = new SetSASLResponse();
            response.deserialize(reply.body(), "");
            assertThat(response.getToken()).isNull();
        }
    }
}
