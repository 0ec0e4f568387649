package io.grove.server.entrances;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.grove.api.internal.net.FreePorts;
import io.grove.server.ServerStartException;
import io.grove.server.testing.SpanCollector;
import io.grove.server.testing.TestEnsemble;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The member that all cells share, and what its administrator does and sees. JSON has single quotes here. */
final class Member implements AutoCloseable {
    /** Paths in report mode. A missing grant is reported once for each of them, so each kind of request has its own. */
    static final List<String> REPORTED = List.of("/reported-create", "/reported-read", "/reported-watch");

    private final int consolePort = FreePorts.next();
    private final SpanCollector collector = new SpanCollector();
    private final TestEnsemble ensemble;
    private final Transport root;
    private final Client lockHolder;
    private int users;

    Member(Path directory) throws IOException, ServerStartException {
        ensemble = TestEnsemble.start(
                directory,
                1,
                "--super.digest=root:J1scEM42CKaLPP5+ElgpgGsuONg=",
                "--console.port=" + consolePort,
                "--session.timeout.max=1h",
                "--tracing.endpoint=" + collector.url(),
                "--tracing.percent=100");
        ensemble.awaitConfig();
        root = new GrpcTransport(clientPort(), User.ROOT);
        lockHolder = new UnaryClient(root, Style.LOCKING);
        call(
                "TreeService/SetAcl",
                "{'path':'/zookeeper','acl':{'entries':[{'identity':{'scheme':'auth'},"
                        + "'permissions':['PERMISSION_ADMIN']}]}}");
        for (String path : REPORTED) {
            call("TreeService/Create", "{'path':'" + path + "'}");
            change(mode(path, "REPORT"));
        }
    }

    int clientPort() {
        return ensemble.clientPort("m1");
    }

    int zookeeperPort() {
        return ensemble.zookeeperPort("m1");
    }

    int consolePort() {
        return consolePort;
    }

    /** Makes a call that has to succeed. */
    JsonObject call(String method, String json) {
        Transport.Response response = root.call(method, json);
        assertThat(response.result()).as("%s %s", method, json).isEqualTo(Client.OK);
        return response.body();
    }

    void change(String... edits) {
        call("AccessService/ChangeAccess", "{'edits':" + List.of(edits) + "}");
    }

    /** Adds a user who owns a new tenant of the same name. */
    User addTenant() {
        User user = User.named("team" + ++users);
        String name = user.name();
        change(
                "{'addUser':'" + name + "'}",
                "{'addSecret':{'user':'" + name + "','sha256':'" + user.hash() + "'}}",
                "{'addRole':'" + name + ".owner'}",
                "{'bind':{'role':'" + name + ".owner','member':{'scheme':'user','id':'" + name + "'}}}",
                grant(user, "/" + name, "READ", "WRITE", "CREATE", "DELETE", "ADMIN"),
                mode("/" + name, "CLOSED"),
                tenant(user, ""));
        return user;
    }

    /** Removes a tenant, which would slow down every later scrape of the metrics. */
    void removeTenant(User owner) {
        change("{'removeTenant':'" + owner.name() + "'}");
    }

    static String tenant(User owner, String limits) {
        return "{'setTenant':{'name':'" + owner.name() + "','root':'/" + owner.name() + "','limits':{" + limits + "}}}";
    }

    static String grant(User user, String path, String... permissions) {
        return "{'setGrant':{'role':'" + user.name() + ".owner','grant':{'path':'" + path + "','permissions':"
                + Stream.of(permissions)
                        .map(each -> "'PERMISSION_" + each + "'")
                        .toList() + "}}}";
    }

    static String mode(String path, String mode) {
        return "{'setMode':{'path':'" + path + "','mode':'PATH_MODE_" + mode + "'}}";
    }

    /** Takes the lock at a path, so that the path exists and another {@code Lock} waits. Returns the path. */
    String held(String path) {
        assertThat(lockHolder.create(path)).isEqualTo(Client.OK);
        return path;
    }

    boolean exists(String path) {
        return call("TreeService/Exists", "{'path':'" + path + "'}").has("stat");
    }

    /** A user's audit records at and below a path. */
    List<JsonObject> auditRecords(User user, String path) {
        return list(
                call("ClusterService/ListAuditRecords", "{'user':'" + user.name() + "','path':'" + path + "'}"),
                "records");
    }

    /** What {@code grove top} shows for a tenant, or for the member if the name is empty. */
    Top top(String tenant) {
        return new Top(call("ClusterService/GetLoad", "{'tenant':'" + tenant + "'}"));
    }

    /** The sum of a metric's series whose labels contain these texts. */
    long metric(String name, String... labels) {
        return Http1Transport.get(ensemble.server("m1").adminPort(), "/metrics")
                .lines()
                .filter(line -> line.startsWith(name + " ") || line.startsWith(name + "{"))
                .filter(line -> Stream.of(labels).allMatch(label -> line.contains(label.replace('\'', '"'))))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    /** The names and results of the spans about a path. */
    List<String> spans(String path) {
        return collector.spans().stream()
                .filter(span -> path.equals(span.attributes().get("grove.path")))
                .map(span -> span.name() + " " + span.attributes().get("grove.result"))
                .toList();
    }

    static List<JsonObject> list(JsonObject message, String field) {
        return message.has(field)
                ? message.getAsJsonArray(field).asList().stream()
                        .map(JsonElement::getAsJsonObject)
                        .toList()
                : List.of();
    }

    @Override
    public void close() {
        root.leave();
        ensemble.close();
        collector.close();
    }
}
