package io.grove.deploy.system;

import static io.grove.deploy.system.RawCalls.DISCONNECTED;
import static io.grove.deploy.system.RawCalls.OK;
import static io.grove.deploy.system.Wire.field;
import static io.grove.deploy.system.Wire.jute;
import static io.grove.deploy.system.Wire.times;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.util.Durations;
import io.grove.api.v1.AddWatchRequest;
import io.grove.api.v1.ConnectRequest;
import io.grove.api.v1.CreateParents;
import io.grove.api.v1.CreateRequest;
import io.grove.api.v1.ListChildrenRequest;
import io.grove.api.v1.Open;
import io.grove.api.v1.Request;
import io.grove.api.v1.ScanRequest;
import io.grove.api.v1.WatchMode;
import io.grove.ensemble.MemberPorts;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Sends the most expensive requests that the limits allow, each from 50 concurrent connections. Runs as a separate
 * process, so that its GC pauses do not stall the ordinary client that the test measures, and at low priority, so that
 * the member gets the CPUs.
 *
 * <p>For each case it prints the name, waits for a line of input, sends, and prints the outcomes.
 */
final class CostlySenders {
    private static final int CONNECTIONS = 50;

    /** The prefix of this class's output lines, which distinguishes them from library output. */
    private static final String MARK = "senders: ";

    private static final String TREE = "grove.v1.TreeService/";
    private static final String CONNECT = "grove.v1.SessionService/Connect";
    private static final String GRPC = "application/grpc";
    private static final String OVERLOADED = "OVERLOADED";
    private static final String TOO_LARGE = "TOO_LARGE";
    private static final int MESSAGE_BYTES = 8 << 20;
    private static final int OPERATIONS = 10_000;
    private static final String DEEP = "/d".repeat(2_000);
    private static final ByteString NOTHING = ByteString.EMPTY;

    /** A failing last operation, so that a commit does all its work but changes nothing. */
    private static final ByteString FAILING = field(1, field(1, path("/missing")));

    /** The call that each connection makes, and its acceptable outcomes. */
    private record Case(String name, Function<RawCalls, String> call, String... outcomes) {}

    private CostlySenders() {}

    /** The process for the cases whose names match. Its exit code is 0 if all outcomes were acceptable. */
    static ProcessBuilder process(MemberPorts member, String cases) {
        List<String> command = new ArrayList<>(List.of(
                "nice",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx1g",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                CostlySenders.class.getName(),
                cases,
                member.host()));
        Stream.of(member.client(), member.zookeeper(), member.console()).forEach(port -> command.add(port.toString()));
        return new ProcessBuilder(command);
    }

    /** The next case name or outcome line that the process prints, or null at the end of its output. */
    static String next(BufferedReader output) throws IOException {
        String line = output.readLine();
        while (line != null && !line.startsWith(MARK)) {
            line = output.readLine();
        }
        return line == null ? null : line.substring(MARK.length());
    }

    public static void main(String[] arguments) throws IOException {
        int[] ports = Stream.of(arguments).skip(2).mapToInt(Integer::parseInt).toArray();
        MemberPorts member = new MemberPorts("", arguments[1], ports[0], 0, 0, 0, ports[1], ports[2]);
        List<Case> cases = Stream.of(
                        largeMessages(), largeResponses(), sessions(), unfinished(), json(member), zookeeper())
                .flatMap(List::stream)
                .filter(one -> one.name().matches(arguments[0]))
                .toList();
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (Case one : cases) {
            System.out.println(MARK + one.name());
            if (in.readLine() == null) {
                return;
            }
            run(one, member);
        }
    }

    private static void run(Case one, MemberPorts member) throws IOException {
        Map<String, Integer> counts = new TreeMap<>();
        try (RawCalls calls = new RawCalls(member)) {
            List<CompletableFuture<String>> outcomes = IntStream.range(0, CONNECTIONS)
                    .mapToObj(i -> CompletableFuture.supplyAsync(
                            () -> one.call().apply(calls), task -> new Thread(task).start()))
                    .toList();
            outcomes.forEach(outcome -> counts.merge(outcome.join(), 1, Integer::sum));
        }
        assertThat(counts.keySet()).as(one.name()).isSubsetOf(one.outcomes());
        System.out.println(MARK + counts);
    }

    /** Creates the znodes that the cases read. */
    static void prepare(MemberPorts member) throws IOException {
        try (RawCalls calls = new RawCalls(member)) {
            ByteString data = field(2, ByteString.copyFromUtf8("a".repeat((1 << 20) - 100)));
            List<String> outcomes = List.of(
                    calls.grpc(TREE + "Create", path("/big").concat(data)),
                    calls.grpc(TREE + "Create", path("/many")),
                    calls.grpc(TREE + "Commit", each(OPERATIONS, i -> create(path("/many/" + "n".repeat(60) + i)))));
            assertThat(outcomes).containsOnly(OK);
            for (int levels = 20; levels <= DEEP.length() / 2; levels += 20) {
                assertThat(calls.grpc(TREE + "Create", withParents("/d".repeat(levels))))
                        .isEqualTo(OK);
            }
        }
    }

    /** Whether the member accepts a write of the largest value. */
    static boolean writesMegabyte(RawCalls calls) {
        ByteString set = path("/big").concat(field(2, ByteString.copyFrom(new byte[1 << 20])));
        return calls.grpc(TREE + "Set", set).equals(OK);
    }

    private static List<Case> largeMessages() throws IOException {
        ByteString emptyOperations = times(MESSAGE_BYTES / 2, field(1, NOTHING));
        ByteString entry = field(1, field(1, field(1, text("ip")).concat(field(2, text("10.0.0.1")))));
        ByteString lists = times(OPERATIONS, create(path("/x").concat(field(5, times(10, entry)))));
        ByteString rights = field(1, field(2, times(OPERATIONS, ByteString.copyFrom(new byte[] {1}))));
        ByteString sameUnknown = times(MESSAGE_BYTES / 2, field(9, NOTHING));
        ByteString unknown = each(30_000, i -> field(100 + i, NOTHING));
        ByteString bomb = jute(true, Wire.sized(Wire.gzip(emptyOperations)));
        return List.of(
                grpc("4 million operations", "Commit", emptyOperations, TOO_LARGE),
                grpc("100,000 entries of lists", "Commit", lists, TOO_LARGE, "BAD_ARGUMENTS", "INVALID_ACL"),
                grpc("8 million permissions", "SetAcl", path("/").concat(field(2, times(800, rights))), "INVALID_ACL"),
                grpc("30,000 unknown fields", "Exists", unknown, "BAD_ARGUMENTS"),
                grpc(
                        "a path of 8 MB",
                        "Get",
                        path("/d".repeat(MESSAGE_BYTES / 2 - 9) + "/"),
                        "BAD_ARGUMENTS",
                        TOO_LARGE),
                grpc(
                        "10,000 creates",
                        "Commit",
                        each(OPERATIONS - 1, i -> create(path("/x" + i))).concat(FAILING),
                        "NO_NODE"),
                grpc(
                        "300 deep creates",
                        "Commit",
                        each(300, i -> create(path(DEEP + "/" + i))).concat(FAILING),
                        "NO_NODE"),
                new Case(
                        "gRPC: health",
                        calls -> calls.grpc("grpc.health.v1.Health/Check", sameUnknown),
                        TOO_LARGE,
                        OVERLOADED),
                unread("8 KB that inflate to 8 MB", TREE + "Commit", 20, bomb, true));
    }

    private static List<Case> largeResponses() {
        ByteString list = ListChildrenRequest.newBuilder()
                .setPath("/many")
                .setPageSize(OPERATIONS)
                .setWithStat(true)
                .build()
                .toByteString();
        ByteString scan = ScanRequest.newBuilder()
                .setPath("/big")
                .setWithData(true)
                .build()
                .toByteString();
        return List.of(
                grpc("10,000 reads of 1 MB", "BatchRead", times(OPERATIONS, field(1, field(2, path("/big")))), OK),
                grpc("10,000 long lists", "BatchRead", times(OPERATIONS, field(1, field(3, list))), OK),
                grpc("2,000 deep reads", "BatchRead", times(2_000, field(1, field(1, path(DEEP)))), OK),
                unread("unread values", TREE + "Get", 200, message(path("/big")), true),
                unread("unread lists", TREE + "ListChildren", 20, message(list), true),
                unread("unread scans", TREE + "Scan", 20, message(scan), true),
                new Case(
                        "JSON: unread values",
                        calls -> calls.unread(TREE + "Get", "application/json", 20, text("{\"path\":\"/big\"}"), true),
                        OK,
                        DISCONNECTED));
    }

    private static List<Case> sessions() {
        ByteString watches = each(
                20_000,
                i -> field(
                        1,
                        Request.newBuilder()
                                .setXid(i)
                                .setAddWatch(AddWatchRequest.newBuilder()
                                        .setWatchId(i + 1L)
                                        .setPath("/w" + i)
                                        .setMode(WatchMode.WATCH_MODE_PERSISTENT))
                                .build()
                                .toByteString()));
        ByteString oversized = field(1, field(6, times(MESSAGE_BYTES / 2 - 9, field(1, NOTHING))));
        return List.of(
                session("30,000 reads in a frame", times(30_000, field(1, field(7, path("/"))))),
                session("20,000 watches in a frame", watches),
                session("1,000 reads of 1 MB", times(1_000, field(1, field(8, path("/big"))))),
                session("4 million operations", oversized));
    }

    private static List<Case> unfinished() {
        ByteString begun = jute(false, MESSAGE_BYTES, ByteString.copyFrom(new byte[500_000]));
        return List.of(
                unread("unfinished messages", TREE + "Commit", 30, begun, false),
                unread("10,000 calls without a message", TREE + "Get", 10_000, NOTHING, false));
    }

    private static List<Case> json(MemberPorts member) {
        ByteString empty = text("{\"operations\":[" + "{},".repeat(2_700_000) + "{}]}");
        ByteString lists = text("{\"operations\":["
                + ("{\"create\":{\"acl\":{\"entries\":[" + "{},".repeat(19) + "{}]}}},").repeat(OPERATIONS - 1)
                + "{}]}");
        ByteString reads =
                text("{\"operations\":[" + "{\"get\":{\"path\":\"/big\"}},".repeat(9) + "{\"get\":{\"path\":\"/\"}}]}");
        ByteString name = text("{\"" + "n".repeat(MESSAGE_BYTES) + "\":1}");
        return List.of(
                json("JSON: 2.7 million operations", member.client(), "Commit", empty, TOO_LARGE),
                json("JSON: 200,000 entries of lists", member.client(), "Commit", lists, "BAD_ARGUMENTS"),
                json("JSON: a name of 8 MB", member.client(), "Get", name, "BAD_ARGUMENTS"),
                json("JSON: 10 reads of 1 MB", member.client(), "BatchRead", reads, OK),
                json("console: 2.7 million operations", member.console(), "BatchRead", empty, TOO_LARGE),
                new Case(
                        "console: a text that nearly matches",
                        calls -> calls.console("/api/search?path=/big&text=" + "a".repeat(999) + "b"),
                        OK,
                        OVERLOADED));
    }

    private static List<Case> zookeeper() {
        ByteString end = jute(-1, true, -1);
        ByteString checks =
                times(40_000, jute(13, false, -1, "/", -1)).concat(jute(13, false, -1, "/missing", -1, end));
        ByteString watches = jute(0L, 0, 50_000, each(50_000, i -> jute("/w" + i)), 0);
        return List.of(
                zookeeper("40,000 operations", 14, checks, OK),
                zookeeper(
                        "50,000 reads of 1 MB",
                        22,
                        jute(times(50_000, jute(4, false, -1, "/big", false)), end),
                        OK,
                        DISCONNECTED),
                zookeeper(
                        "50,000 long lists",
                        22,
                        jute(times(50_000, jute(8, false, -1, "/many", false)), end),
                        OK,
                        DISCONNECTED),
                zookeeper("50,000 watches", 101, watches, OK, DISCONNECTED),
                zookeeper(
                        "a list of 80,000 entries",
                        7,
                        jute("/", 80_000, times(80_000, jute(1, "", "")), -1),
                        "ERROR -114"),
                zookeeper("a list of 2 billion entries", 101, jute(0L, Integer.MAX_VALUE), "ERROR -5"));
    }

    private static Case grpc(String name, String method, ByteString message, String... outcomes) {
        return new Case("gRPC: " + name, calls -> calls.grpc(TREE + method, message), or(outcomes, OVERLOADED));
    }

    private static Case unread(String name, String method, int count, ByteString data, boolean isComplete) {
        return new Case(
                "gRPC: " + name, calls -> calls.unread(method, GRPC, count, data, isComplete), OK, DISCONNECTED);
    }

    private static Case session(String name, ByteString requests) {
        ByteString open = ConnectRequest.newBuilder()
                .setOpen(Open.newBuilder().setTimeout(Durations.fromSeconds(60)))
                .build()
                .toByteString();
        List<ByteString> frames = List.of(open, field(3, requests), field(5, NOTHING));
        return new Case("session: " + name, calls -> calls.grpc(CONNECT, frames), OK, OVERLOADED, DISCONNECTED);
    }

    /**
     * A case with a JSON call. A disconnect is acceptable, because a member that rejects a body may close the
     * connection before the client has sent it.
     */
    private static Case json(String name, int port, String method, ByteString body, String outcome) {
        return new Case(name, calls -> calls.json(port, TREE + method, body), outcome, OVERLOADED, DISCONNECTED);
    }

    private static Case zookeeper(String name, int operation, ByteString body, String... outcomes) {
        return new Case("ZooKeeper: " + name, calls -> calls.zookeeper(operation, body), outcomes);
    }

    private static String[] or(String[] outcomes, String more) {
        return Stream.concat(Stream.of(outcomes), Stream.of(more)).toArray(String[]::new);
    }

    private static ByteString each(int count, IntFunction<ByteString> part) {
        List<ByteString> parts = new ArrayList<>();
        IntStream.range(0, count).forEach(i -> parts.add(part.apply(i)));
        return ByteString.copyFrom(ByteString.copyFrom(parts).toByteArray());
    }

    private static ByteString message(ByteString request) {
        return jute(false, Wire.sized(request));
    }

    private static ByteString create(ByteString request) {
        return field(1, field(2, request));
    }

    private static ByteString withParents(String path) {
        return CreateRequest.newBuilder()
                .setPath(path)
                .setCreateParents(CreateParents.CREATE_PARENTS_PERSISTENT)
                .build()
                .toByteString();
    }

    private static ByteString path(String path) {
        return field(1, text(path));
    }

    private static ByteString text(String text) {
        return ByteString.copyFromUtf8(text);
    }
}
