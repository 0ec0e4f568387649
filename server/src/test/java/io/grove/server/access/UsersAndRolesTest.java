package io.grove.server.access;

import static io.grove.server.access.Visitor.binding;
import static io.grove.server.access.Visitor.grant;
import static io.grove.server.access.Visitor.mode;
import static io.grove.server.access.Visitor.secret;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Message;
import io.grove.api.v1.ListAuditRecordsResponse;
import io.grove.server.testing.Failures;
import io.grove.server.testing.TestEnsemble;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Users, revocation, duties and the report mode at one member. Each test has its own users and paths. */
@Timeout(120)
class UsersAndRolesTest {
    private static TestEnsemble member;
    private static Visitor root;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        member = TestEnsemble.start(directory, 1, Visitor.SUPER);
        root = Visitor.root(member);
    }

    @AfterAll
    static void stop() {
        member.close();
    }

    /** Adds a user with READ and CREATE on the closed path of the same name. */
    private static Visitor tenant(String name) {
        Visitor user = root.addUser(name);
        root.create("/" + name);
        root.change(grant(name, "/" + name, "READ", "CREATE"), mode("/" + name, "CLOSED"));
        return user;
    }

    private static String idOf(String secret) {
        return HexFormat.of().formatHex(Visitor.sha256(secret), 0, 4);
    }

    @Test
    void aSecretIsRotatedWithoutLosingTheSession() throws Exception {
        Visitor old = tenant("ann");
        Visitor renewed = root.addSecret("ann", secret("second"));
        assertThat(old.post("WhoAmI", "{}"))
                .contains("'user','id':'ann'", "ann/" + idOf(secret("ann")))
                .doesNotContain("digest");
        Visitor.Session retired = old.open();
        Visitor.Session kept = renewed.open();
        assertThat(retired.call("Create", "{'path':'/ann/lock','mode':'CREATE_MODE_EPHEMERAL'}"))
                .contains("czxid");

        root.change("{'removeSecret':{'user':'ann','id':'" + idOf(secret("ann")) + "'}}");

        assertThat(retired.end()).isEqualTo("AUTH_FAILED");
        assertThat(old.call("Get", "{'path':'/'}")).startsWith("AUTH_FAILED");
        assertThat(old.open().end()).isEqualTo("AUTH_FAILED");
        assertThat(kept.call("Get", "{'path':'/ann/lock'}")).contains("czxid");
        assertThat(retired.attachAs(renewed).call("ListEphemerals", "{}")).contains("/ann/lock");
    }

    @Test
    void wrongSecretDoesNotRevealWhetherUserExists() {
        root.addUser("known");
        String ofKnown = new Visitor(member, "known:" + secret("wrong")).call("WhoAmI", "{}");

        assertThat(ofKnown).startsWith("AUTH_FAILED");
        assertThat(new Visitor(member, "other:" + secret("known")).call("WhoAmI", "{}"))
                .isEqualTo(ofKnown.replace("known", "other"));
        assertThat(new Visitor(member, "known:password").ok("WhoAmI", "{}"))
                .contains("digest")
                .doesNotContain("'user'");
    }

    @Test
    void removingAUserEndsAllItsStreams() throws Exception {
        Visitor bob = tenant("bob");
        Visitor.Session session = bob.open();
        session.call("Sync", "{}");
        Iterator<Message> watch = bob.responses("Watch", "{'path':'/','mode':'WATCH_MODE_PERSISTENT'}");
        watch.next();
        ZooKeeper client = bob.zookeeper(event -> {});
        try {
            client.getData("/bob", false, null);

            root.change("{'removeUser':'bob'}");

            assertThat(session.end()).isEqualTo("AUTH_FAILED");
            assertThat(Failures.reasonOf(() -> watch.forEachRemaining(event -> {})))
                    .isEqualTo("AUTH_FAILED");
            await().atMost(TestEnsemble.LONG).until(() -> client.getState() == ZooKeeper.States.AUTH_FAILED);
        } finally {
            client.close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"unbound", "roleless", "ungranted", "closed"})
    void aWatchThatLosesItsGrantEndsItsStreamButNotItsSession(String name) {
        Visitor user = tenant(name);
        if (name.equals("closed")) {
            root.change(mode("/closed", "OPEN"), grant(name, "/closed"));
        }
        String watch = "{'path':'/" + name + "','mode':'WATCH_MODE_PERSISTENT'";
        Visitor.Session session = user.open();
        session.call("Create", "{'path':'/" + name + "/lock','mode':'CREATE_MODE_EPHEMERAL'}");
        assertThat(session.call("AddWatch", watch + ",'watchId':'1'}")).contains("addWatch");
        Iterator<Message> events = user.responses("Watch", watch + "}");
        events.next();
        Visitor.Session bystander = root.addUser("beside-" + name).open();

        root.change(
                switch (name) {
                    case "unbound" -> binding("unbind", name);
                    case "roleless" -> "{'removeRole':'roleless'}";
                    case "ungranted" -> grant(name, "/ungranted", "CREATE");
                    default -> mode("/closed", "CLOSED");
                });

        assertThat(session.end()).isEqualTo("NO_LEADER");
        assertThat(Failures.reasonOf(() -> events.forEachRemaining(event -> {})))
                .isEqualTo("NO_LEADER");
        Visitor.Session again = session.attachAs(user);
        assertThat(again.call("AddWatch", watch + ",'watchId':'1','fromZxid':'1'}"))
                .contains("NO_AUTH");
        assertThat(again.call("ListEphemerals", "{}")).contains("/lock");
        assertThat(bystander.call("Sync", "{}")).contains("sync");
    }

    /** Checks for reads and watch events that roles only restrict what ACLs allow (ROLES_ONLY_RESTRICT). */
    @Test
    void noGrantOverridesAnAcl() {
        Visitor.Session user = tenant("listed").open();
        user.call(
                "AddWatch",
                "{'path':'/listed','mode':'WATCH_MODE_PERSISTENT_RECURSIVE','watchId':'1','filter':{'withData':true}}");
        root.ok(
                "Create",
                "{'path':'/listed/own','acl':{'entries':[{'identity':{'scheme':'user','id':'other'},"
                        + "'permissions':['PERMISSION_READ']}]}}");
        root.create("/listed/shared");

        for (String method : List.of("Get", "Exists", "ListChildren", "Scan", "GetAcl", "CountDescendants")) {
            assertThat(user.call(method, "{'path':'/listed/own'}")).as(method).contains("NO_AUTH");
        }
        assertThat(user.call("Scan", "{'path':'/listed'}"))
                .contains("/listed/shared")
                .doesNotContain("/listed/own");
        assertThat(user.stream.eventsSoFar().stream().map(Visitor::text))
                .singleElement()
                .asString()
                .contains("/listed/shared");
    }

    @Test
    void historicalReadsAndLaterPagesUseCurrentRoles() {
        Visitor user = tenant("past");
        root.create("/past/a");
        root.create("/past/b");
        String get = "{'path':'/past','read':{'atZxid':'"
                + member.status("m1").getHeader().getZxid() + "'}}";
        String token = user.ok("ListChildren", "{'path':'/past','pageSize':1}")
                .replaceAll(".*'nextPageToken':('[^']+').*", "$1");
        String page = "{'path':'/past','pageSize':1,'pageToken':" + token + "}";
        root.create("/past/c");
        user.ok("Get", get);
        assertThat(user.ok("ListChildren", page)).contains("'b'");

        root.change(binding("unbind", "past"));

        assertThat(user.call("Get", get)).startsWith("NO_AUTH");
        assertThat(user.call("ListChildren", page)).startsWith("NO_AUTH");
    }

    @Test
    void revokedZooKeeperClientKeepsSessionAndItsRestoredWatchIsSilent() throws Exception {
        BlockingQueue<WatchedEvent> events = new LinkedBlockingQueue<>();
        ZooKeeper client = tenant("kafka").zookeeper(event -> {});
        try {
            client.create("/kafka/lock", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            client.exists("/kafka/new", events::add);
            client.exists("/kafka-open", events::add);

            root.change(binding("unbind", "kafka"));
            root.create("/kafka/new");
            assertThat(events.take().getState()).isEqualTo(Watcher.Event.KeeperState.Disconnected);
            await().ignoreExceptions().until(() -> client.exists("/", false) != null);
            root.create("/kafka-open");

            WatchedEvent first = events.take();
            while (first.getPath() == null) {
                first = events.take();
            }
            assertThat(first.getPath()).isEqualTo("/kafka-open");
            assertThatThrownBy(() -> client.exists("/kafka/new", false))
                    .isInstanceOf(KeeperException.NoAuthException.class);
            assertThat(client.getEphemerals()).containsExactly("/kafka/lock");
        } finally {
            client.close();
        }
    }

    /** An auditor changes nothing, an operator reads no data, and so on. */
    @ParameterizedTest
    @ValueSource(strings = {"OBSERVE", "MEMBERS", "SESSIONS", "BACKUP", "QUOTAS"})
    void aDutyAllowsItsOwnCallsAndNoOthers(String duty) {
        Visitor user = root.addUser(duty);
        root.create("/data/x");
        root.change(mode("/data", "CLOSED"), "{'setDuties':{'role':'" + duty + "','duties':['DUTY_" + duty + "']}}");
        String session =
                "{'sessionId':'" + root.open().stream.opened().getSession().getSessionId() + "'}";
        List<List<String>> calls = List.of(
                List.of("OBSERVE", "ListAuditRecords", "{}"),
                List.of("OBSERVE", "ListSessions", "{}"),
                List.of("OBSERVE", "ListEphemerals", session),
                List.of("OBSERVE", "GetLoad", "{}"),
                List.of("OBSERVE", "GetAccess", "{}"),
                List.of("OBSERVE", "ListTenants", "{}"),
                List.of("OBSERVE", "CheckAccess", "{'duty':'DUTY_BACKUP','identities':[{'scheme':'sasl','id':'x'}]}"),
                List.of("MEMBERS", "FinishUpgrade", "{}"),
                List.of("MEMBERS", "TransferLeadership", "{'id':'m9'}"),
                List.of("MEMBERS", "RemoveMember", "{'id':'m9'}"),
                List.of("MEMBERS", "PromoteMember", "{'id':'m9'}"),
                List.of(
                        "MEMBERS",
                        "AddMember",
                        "{'member':" + AccessProbe.member().replace("m2", "m1") + "}"),
                List.of("MEMBERS", "ReplaceMember", "{'id':'m9','member':" + AccessProbe.member() + "}"),
                List.of("SESSIONS", "KillSession", session),
                List.of("BACKUP", "Backup", "{}"),
                List.of("QUOTAS", "SetQuota", "{'path':'/data/x'}"),
                List.of("", "Get", "{'path':'/data/x'}"),
                List.of("", "Set", "{'path':'/data/x'}".replace("x", duty)),
                List.of("", "ChangeAccess", "{'edits':[" + grant(duty, "/", "READ") + "]}"));

        for (List<String> call : calls) {
            boolean isOwn = call.get(0).equals(duty);
            assertThat(user.call(call.get(1), call.get(2)))
                    .as("%s", call)
                    .matches(isOwn ? "(\\{|NO_MEMBER|MEMBER_EXISTS).*" : "NO_AUTH.*");
            if (!call.get(0).isEmpty()) {
                assertThat(user.ok("CheckAccess", "{'duty':'DUTY_" + call.get(0) + "'}"))
                        .contains("'allowed':" + isOwn);
            }
        }
        root.ok("DeleteTree", "{'path':'/data'}");
    }

    @Test
    void anObserverSeesNoHashOfAPassword() {
        String hash = "h".repeat(27);
        Visitor auditor = root.addUser("auditor");
        root.change(
                "{'setDuties':{'role':'auditor','duties':['DUTY_OBSERVE']}}",
                "{'bind':{'role':'auditor','member':{'scheme':'digest','id':'old:" + hash + "='}}}");

        assertThat(root.ok("GetAccess", "{}")).contains(hash);
        assertThat(auditor.ok("GetAccess", "{}")).contains("old:").doesNotContain(hash);
        await().atMost(TestEnsemble.LONG)
                .untilAsserted(() -> assertThat(auditor.ok("ListAuditRecords", "{'operations':['change_access']}"))
                        .contains("digest:old")
                        .doesNotContain(hash));
    }

    @Test
    void theReportModeRejectsNothingAndNamesEachCallerOnce() throws Exception {
        Visitor granted = tenant("shop");
        root.change(mode("/shop", "REPORT"));
        granted.ok("Get", "{'path':'/shop'}");
        Visitor reader = root.addUser("reader");
        for (int i = 0; i < 3; i++) {
            reader.ok("Get", "{'path':'/shop'}");
        }
        assertThat(reader.ok("CheckAccess", "{'path':'/shop','permission':'PERMISSION_READ'}"))
                .contains("'allowed':true", "will deny");
        root.addUser("watcher")
                .responses("Watch", "{'path':'/shop','mode':'WATCH_MODE_ONE_SHOT_DATA'}")
                .next();
        assertThat(root.addUser("writer").open().call("Set", "{'path':'/shop'}"))
                .contains("czxid");
        ZooKeeper client = root.addUser("legacy").zookeeper(event -> {});
        try {
            client.getChildren("/shop", false);
        } finally {
            client.close();
        }

        await().atMost(TestEnsemble.LONG).untilAsserted(() -> {
            var page =
                    (ListAuditRecordsResponse) root.responses("ListAuditRecords", "{'path':'/shop','onlyRefused':true}")
                            .next();
            assertThat(page.getRecordsList())
                    .allMatch(record -> record.getOutcome().equals("WOULD_REFUSE"))
                    .map(record -> record.getOperation() + " "
                            + record.getIdentities(0).getId())
                    .containsExactlyInAnyOrder("get reader", "add_watch watcher", "set writer", "list_children legacy");
        });
    }

    @Test
    void aMalformedChangeNamesItsEdit() {
        for (String edit : List.of(
                "{}",
                "{'addUser':'a b'}",
                "{'addSecret':{'user':'u','sha256':'YQ=='}}",
                "{'removeSecret':{'user':'u','id':'x'}}",
                "{'bind':{'role':'r'}}",
                "{'bind':{'role':'r','member':{'scheme':'x509','id':'CN = a, O = b'}}}",
                "{'setGrant':{'role':'r'}}",
                grant("r", "relative", "READ"),
                grant("r", "/a", "UNSPECIFIED"),
                "{'setDuties':{'role':'r','duties':[99]}}",
                mode("/a/", "CLOSED"),
                mode("/a", "UNSPECIFIED"))) {
            assertThat(root.call("ChangeAccess", "{'edits':[{'addRole':'r'}," + edit + "]}"))
                    .as(edit)
                    .startsWith("BAD_ARGUMENTS")
                    .contains("edit=1");
        }
        assertThat(root.call("ChangeAccess", "{}")).startsWith("BAD_ARGUMENTS");
        assertThat(root.call("ChangeAccess", "{'edits':" + Collections.nCopies(10_001, "{'addRole':'r'}") + "}"))
                .startsWith("TOO_LARGE");
        assertThat(root.call("CheckAccess", "{'path':'/'}")).startsWith("BAD_ARGUMENTS");
        assertThat(root.call("GetAccess", "{'read':{'atZxid':'1'}}")).startsWith("BAD_ARGUMENTS");
        assertThat(root.ok("GetAccess", "{}")).doesNotContain("'name':'r'");
    }
}
