package io.grove.server.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Message;
import io.grove.api.internal.net.FreePorts;
import io.grove.server.console.Pages;
import io.grove.server.testing.Browser;
import io.grove.server.testing.TestEnsemble;
import io.grpc.Context;
import io.grpc.MethodDescriptor;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks on a member with default settings that no call, port or console page reveals or changes a znode behind a
 * digest ACL (NO_POWER_UNLESS_NAMED). All names and data below {@code /top/closed} contain a marker.
 */
@Timeout(120)
class AclProtectionTest {
    private static final String MARK = "hidden";
    private static final String DATA = Base64.getEncoder().encodeToString(MARK.getBytes(UTF_8));
    private static final String OWN_ACL = "'acl':{'entries':[{'identity':{'scheme':'auth'},'permissions':["
            + "'PERMISSION_READ','PERMISSION_WRITE','PERMISSION_CREATE','PERMISSION_DELETE','PERMISSION_ADMIN']}]}";
    private static final int CONSOLE_PORT = FreePorts.next();

    /** The calls that would succeed if being anonymous made a client an administrator. */
    private static final Set<String> ADMINISTRATIVE = Set.of(
            "ResetAcl",
            "ChangeAccess",
            "Backup",
            "ListAuditRecords",
            "GetLoad",
            "ListSessions",
            "ListEphemerals",
            "KillSession",
            "FinishUpgrade",
            "AddMember",
            "PromoteMember",
            "RemoveMember",
            "ReplaceMember",
            "TransferLeadership");

    private static TestEnsemble member;
    private static Visitor owner;
    private static Visitor.Session ownersSession;
    private static List<Visitor> strangers;
    private static String protectedState;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        member = TestEnsemble.start(directory, 1, "--console.port=" + CONSOLE_PORT, "--session.timeout.max=1h");
        member.awaitConfig();
        owner = new Visitor(member, "ann:password");
        strangers = List.of(new Visitor(member, ""), new Visitor(member, "eve:password"));
        owner.create("/top");
        for (String path : List.of("/top/closed", "/top/closed/hidden", "/top/closed/hidden-gone")) {
            owner.ok("Create", "{'path':'" + path + "','data':'" + DATA + "'," + OWN_ACL + "}");
        }
        owner.ok("Delete", "{'path':'/top/closed/hidden-gone'}");
        ownersSession = owner.open();
        String lock = "{'path':'/top/closed/hidden/lock-','mode':'CREATE_MODE_EPHEMERAL_SEQUENTIAL'," + OWN_ACL + "}";
        assertThat(ownersSession.call("Create", lock)).contains("czxid");
        owner.create("/top/last");
        await().atMost(TestEnsemble.LONG)
                .until(() -> owner.call("ListAuditRecords", "{'path':'/top'}").contains("/top/last"));
        protectedState = protectedState();
    }

    @AfterAll
    static void stop() {
        member.close();
    }

    private static String protectedState() {
        return owner.ok("Scan", "{'path':'/top/closed','withData':true}")
                + owner.ok("GetAcl", "{'path':'/top/closed'}")
                + owner.ok("GetAcl", "{'path':'/zookeeper'}")
                + owner.ok("GetAccess", "{}");
    }

    @AfterEach
    void nothingHasChanged() {
        assertThat(ownersSession.call("Sync", "{}")).contains("sync");
        assertThat(protectedState()).contains(DATA, "lock-").isEqualTo(protectedState);
    }

    static Stream<String> methods() {
        // These two wait for events, and have a test of their own.
        return ClosedIsClosedTest.methods().filter(method -> !method.matches("Watch|Poll"));
    }

    @ParameterizedTest
    @MethodSource("methods")
    void noCallRevealsOrChangesTheZnodes(String method) throws Exception {
        List<AccessProbe> requests = AccessProbe.of(method, List.of("/top/closed"));
        assertThat(requests).as("the cases of %s in AccessProbe", method).isNotEmpty();
        long session = ownersSession.stream.opened().getSession().getSessionId();
        for (Visitor stranger : strangers) {
            Visitor.Session stream = stranger.open();
            String own = stranger.ok("OpenSession", "{'timeout':'40s'}").replaceAll(".*('session':\\{[^}]*}).*", "$1");
            List<String> responses = new ArrayList<>();
            for (AccessProbe request : requests) {
                String json = request.json()
                        .replace(
                                "ZXID",
                                Long.toString(member.status("m1").getHeader().getZxid() - 1))
                        .replace("SESSION", Long.toString(session))
                        .replace("NUMBER", Integer.toString(requests.indexOf(request) + 1))
                        .replace("OWN", own);
                MethodDescriptor<?, ?> call = Visitor.METHODS.get(method);
                if (call != null) {
                    responses.add(stranger.call(method, json));
                }
                if (call != null && call.getType() == MethodDescriptor.MethodType.UNARY) {
                    responses.add(stranger.post(method, json));
                }
                if (Visitor.onStream(method) != null) {
                    responses.add(stream.call(method, json));
                }
            }
            stream.stream.close();
            assertThat(responses + stream.stream.eventsSoFar().toString()).doesNotContain(MARK, DATA);
            if (ADMINISTRATIVE.contains(method)) {
                assertThat(responses)
                        .allSatisfy(response -> assertThat(response).contains("NO_AUTH", "operator.auth"));
            }
        }
    }

    @Test
    void noReplayedEventRevealsTheZnodes() throws Exception {
        String watch =
                "{'path':'/top','mode':'WATCH_MODE_PERSISTENT_RECURSIVE','filter':{'withData':true},'fromZxid':'1'}";
        for (Visitor stranger : strangers) {
            StringBuilder all =
                    new StringBuilder(stranger.ok("Poll", "{'path':'/top','recursive':true,'fromZxid':'1'}"));
            try (Context.CancellableContext context = Context.current().withCancellation()) {
                Iterator<Message> events = context.call(() -> stranger.responses("Watch", watch));
                String event = "";
                while (!event.contains("/top/last")) {
                    event = Visitor.text(events.next());
                    all.append(event);
                }
            }
            assertThat(all).doesNotContain(MARK, DATA);
        }
    }

    @Test
    void noEntranceLetsAStrangerNameAnAdministrator() throws Exception {
        Visitor eve = strangers.getLast();
        String claim = "{'path':'/zookeeper'," + OWN_ACL + "}";
        Visitor.Session stream = eve.open();

        assertThat(List.of(eve.call("SetAcl", claim), eve.post("SetAcl", claim), stream.call("SetAcl", claim)))
                .allSatisfy(response -> assertThat(response).contains("NO_AUTH", "operator.auth"));
        assertThat(stream.call("Set", "{'path':'/top/last'}"))
                .as("the next write")
                .contains("mzxid");
        ZooKeeper client = eve.zookeeper(_ -> {});
        try {
            assertThatThrownBy(() -> client.setACL("/zookeeper", ZooDefs.Ids.CREATOR_ALL_ACL, -1))
                    .isInstanceOf(KeeperException.NoAuthException.class);
        } finally {
            client.close();
        }
        await().atMost(TestEnsemble.LONG)
                .untilAsserted(
                        () -> assertThat(owner.ok("ListAuditRecords", "{'path':'/zookeeper','operations':['set_acl']}")
                                        .split("NO_AUTH", -1))
                                .as("one record for each attempt")
                                .hasSize(5));
    }

    @Test
    void theAuditLogShowsWhatTheCallerMayRead() {
        Visitor anonymous = strangers.getFirst();

        assertThat(anonymous.ok("ListAuditRecords", "{'path':'/top/last'}")).contains("/top/last");
        assertThat(owner.ok("ListAuditRecords", "{'path':'/top/closed'}")).contains("hidden-gone");
        for (String path : List.of("/top", "/top/closed", "/top/closed/hidden", "/top/closed/hidden-gone")) {
            assertThat(anonymous.call("ListAuditRecords", "{'path':'" + path + "'}"))
                    .startsWith("NO_AUTH");
        }
    }

    static List<String> pages() {
        return Pages.readingOnce();
    }

    @ParameterizedTest
    @MethodSource("pages")
    void noConsolePageRevealsTheZnodes(String page) throws Exception {
        Browser anonymous = new Browser(CONSOLE_PORT);
        anonymous.load();
        Browser eve = new Browser(CONSOLE_PORT);
        eve.logIn("eve", "password");
        for (Browser browser : List.of(anonymous, eve)) {
            for (String path : List.of("/", "/top", "/top/closed")) {
                HttpResponse<String> response = browser.get(page + "?text=hid&path=" + path);
                assertThat(response.statusCode()).as(response.body()).isIn(200, 403);
                assertThat(response.body()).doesNotContain(MARK, DATA);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"api/audit", "api/timeline"})
    void theConsoleShowsTheRecordsThatItsUserMayRead(String page) throws Exception {
        Browser ann = new Browser(CONSOLE_PORT);
        ann.logIn("ann", "password");
        Browser anonymous = new Browser(CONSOLE_PORT);
        anonymous.load();

        assertThat(ann.get(page + "?path=/top/closed/hidden").body()).contains("/top/closed/hidden", "create");
        assertThat(anonymous.get(page + "?path=/top/last").body()).contains("/top/last", "create");
        assertThat(anonymous.get(page + "?path=/top/closed/hidden").statusCode())
                .isEqualTo(403);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "metrics",
                "commands/dump",
                "commands/watches_by_path",
                "commands/watches",
                "commands/cons",
                "commands/snapshot"
            })
    void theAdminPortRevealsNothing(String page) throws Exception {
        assertThat(new Browser(member.server("m1").adminPort()).get(page).body())
                .doesNotContain(MARK, DATA);
    }
}
