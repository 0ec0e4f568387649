package io.grove.server.console;

import static io.grove.server.testing.TestEnsemble.LONG;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.grove.api.internal.net.FreePorts;
import io.grove.api.v1.AccessServiceGrpc;
import io.grove.api.v1.ClusterServiceGrpc;
import io.grove.api.v1.LockServiceGrpc;
import io.grove.api.v1.SessionServiceGrpc;
import io.grove.api.v1.TreeServiceGrpc;
import io.grove.server.testing.Browser;
import io.grove.server.testing.TestEnsemble;
import io.grpc.MethodDescriptor;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks on every console endpoint that a closed path reveals nothing (CLOSED_IS_CLOSED). All names and data below
 * {@code /closed} contain a marker. An authorized user finds the marker with the same requests, so no case passes
 * vacuously.
 */
@Timeout(120)
class ClosedIsClosedTest {
    private static final String MARK = "hidden";
    private static final String DATA = Base64.getEncoder().encodeToString(MARK.getBytes(UTF_8));
    private static final int PORT = FreePorts.next();
    private static final Browser INSIDER = new Browser(PORT);
    private static final Browser OUTSIDER = new Browser(PORT);
    private static final Browser ANONYMOUS = new Browser(PORT);

    @TempDir
    static Path directory;

    private static TestEnsemble member;
    private static Policies root;
    private static String session;

    @BeforeAll
    static void start() throws Exception {
        member = TestEnsemble.start(directory, 1, "--console.port=" + PORT, "--session.timeout.max=1h", Policies.SUPER);
        root = new Policies(PORT);
        JsonObject owner = JsonParser.parseString(root.call("SessionService/OpenSession", "{'timeout':'3600s'}"))
                .getAsJsonObject()
                .getAsJsonObject("session");
        session = owner.get("sessionId").getAsString();
        for (String path : List.of("/closed", "/closed/known", "/closed/hidden")) {
            root.call("TreeService/Create", "{'path':'" + path + "','data':'" + DATA + "'}");
        }
        root.call("TreeService/Create", "{'path':'/open'}");
        root.call(
                "TreeService/Create",
                "{'path':'/closed/hidden/lock-','mode':'CREATE_MODE_EPHEMERAL_SEQUENTIAL','owner':" + owner + "}");
        root.call("TreeService/SetQuota", "{'path':'/closed/hidden','quota':{'hardCount':'100'}}");
        INSIDER.logIn("insider", root.addUser("insider"));
        OUTSIDER.logIn("outsider", root.addUser("outsider"));
        ANONYMOUS.load();
        root.addRole("inside", "user", "insider");
        root.addRole("outside", "user", "outsider");
        root.change(
                "{'setGrant':{'role':'inside','grant':{'path':'/closed','permissions':['PERMISSION_READ']}}}",
                "{'setGrant':{'role':'outside','grant':{'path':'/open','permissions':['PERMISSION_READ']}}}",
                "{'setDuties':{'role':'inside','duties':['DUTY_OBSERVE']}}",
                "{'setMode':{'path':'/closed','mode':'PATH_MODE_CLOSED'}}",
                "{'setMode':{'path':'/closed/hidden','mode':'PATH_MODE_CLOSED'}}");
        await().atMost(LONG).until(() -> isMarked(INSIDER.get("api/audit").body()));
    }

    @AfterAll
    static void stop() {
        member.close();
    }

    @Test
    void theProductionChecksNeedTheDutyObserve() throws Exception {
        assertThat(INSIDER.get("api/members").body())
                .contains("admits anonymous")
                .doesNotContain("GroveNotChecked");
        assertThat(OUTSIDER.get("api/members").body())
                .contains("GroveNotChecked")
                .doesNotContain("admits anonymous");
    }

    private static boolean isMarked(String text) {
        return text.contains(MARK) || text.contains(DATA);
    }

    /** What a user learns from some requests. */
    private interface Look {
        String at(Browser browser) throws Exception;
    }

    private static void onlyTheInsiderFinds(Look look) throws Exception {
        assertThat(look.at(INSIDER)).matches(ClosedIsClosedTest::isMarked);
        noOtherFinds(look);
    }

    private static void noOtherFinds(Look look) throws Exception {
        assertThat(look.at(OUTSIDER) + look.at(ANONYMOUS)).doesNotContain(MARK, DATA);
    }

    private static Look pages(Api api, String... queries) {
        return browser -> {
            StringBuilder all = new StringBuilder();
            for (String query : queries) {
                HttpResponse<String> response = browser.get(api.path() + "?" + query);
                assertThat(response.statusCode()).as(response.body()).isIn(200, 403);
                all.append(response.body());
            }
            return all.toString();
        };
    }

    @ParameterizedTest
    @EnumSource
    void noPageRevealsClosedZnodes(Api api) throws Exception {
        switch (api) {
            case SELF, LOAD, MEMBERS -> noOtherFinds(pages(api, ""));
            case LOGIN, LOGOUT -> {
                Browser browser = new Browser(PORT);
                browser.load();
                HttpResponse<String> response = browser.post(api.path(), "{\"user\":\"ann\",\"password\":\"p\"}");
                assertThat(response.statusCode()).isEqualTo(204);
            }
            case SEARCH -> onlyTheInsiderFinds(pages(api, "text=hid", "text=hid&in=data", "text=hid&path=/closed"));
            case LOCKS -> onlyTheInsiderFinds(pages(api, "path=/", "path=/closed"));
            case AUDIT -> onlyTheInsiderFinds(pages(api, "", "path=/closed"));
            case TIMELINE -> {
                onlyTheInsiderFinds(pages(api, "path=/closed/hidden"));
                assertThat(pages(api, "path=/closed/known&token=1-1&member=none")
                                .at(OUTSIDER))
                        .contains("NO_AUTH")
                        .isEqualTo(pages(api, "path=/closed/none").at(OUTSIDER));
            }
            case UNDELETE -> {
                root.call("TreeService/Create", "{'path':'/closed/gone','data':'" + DATA + "'}");
                root.call("TreeService/Delete", "{'path':'/closed/gone'}");
                onlyTheInsiderFinds(pages(api, "path=/closed/gone", "path=/closed/gone&before=999999"));
                assertThat(pages(api, "path=/closed/gone").at(OUTSIDER)).isEqualTo("{}");
            }
            case HISTORY -> {
                onlyTheInsiderFinds(pages(api, "path=/closed", "path=/closed/known"));
                assertThat(pages(api, "path=/closed/known").at(OUTSIDER))
                        .isEqualTo(pages(api, "path=/closed/none").at(OUTSIDER));
            }
            case SESSIONS -> {
                assertThat(pages(api, "").at(INSIDER)).contains(session);
                assertThat(pages(api, "").at(OUTSIDER)).contains("NO_AUTH").doesNotContain(session);
            }
            case WATCH -> {
                onlyTheInsiderFinds(ClosedIsClosedTest::watch);
                assertThat(OUTSIDER.get("api/watch?path=/closed/known").statusCode())
                        .isEqualTo(403);
            }
            default -> throw new AssertionError("add a case for " + api);
        }
    }

    /** Returns all events from before the path was closed up to a change made now. */
    private static String watch(Browser browser) throws Exception {
        try (Browser.Events events = browser.events("api/watch?path=/&recursive=true&after=1")) {
            root.call("TreeService/Set", "{'path':'/closed/hidden','data':'" + DATA + "'}");
            String last = JsonParser.parseString(root.call(
                            "TreeService/Create", "{'path':'/open/n','mode':'CREATE_MODE_PERSISTENT_SEQUENTIAL'}"))
                    .getAsJsonObject()
                    .get("path")
                    .getAsString();
            StringBuilder all = new StringBuilder();
            while (all.indexOf(last) < 0) {
                String event = events.next();
                assertThat(event).isNotEmpty();
                all.append(event);
            }
            return all.toString();
        }
    }

    static Stream<String> calls() {
        return Stream.of(
                        TreeServiceGrpc.getServiceDescriptor(),
                        SessionServiceGrpc.getServiceDescriptor(),
                        LockServiceGrpc.getServiceDescriptor(),
                        ClusterServiceGrpc.getServiceDescriptor(),
                        AccessServiceGrpc.getServiceDescriptor())
                .flatMap(service -> service.getMethods().stream())
                .filter(method -> method.getType() == MethodDescriptor.MethodType.UNARY)
                .map(method -> method.getFullMethodName().substring("grove.v1.".length()));
    }

    /** The console's tree pages make these calls. */
    @ParameterizedTest
    @MethodSource("calls")
    void noCallRevealsClosedZnodes(String call) throws Exception {
        switch (call.substring(call.indexOf('/') + 1)) {
            case "Get" -> onlyTheInsiderFinds(asking(call, "{'path':'/closed'}", "{'path':'/closed/known'}"));
            case "ListChildren" ->
                onlyTheInsiderFinds(asking(call, "{'path':'/closed'}", "{'path':'/','withData':true}"));
            case "BatchRead" ->
                onlyTheInsiderFinds(asking(
                        call, "{'operations':[{'get':{'path':'/closed/known'}},{'listChildren':{'path':'/closed'}}]}"));
            case "ListEphemerals" -> onlyTheInsiderFinds(asking(call, "{'sessionId':'" + session + "'}"));
            case "Lock", "Unlock", "Write" -> hidesWhatExists(call, inOwnSession(call), "NO_AUTH");
            case "ListQuotas" -> onlyTheInsiderFinds(asking(call, "{'path':'/'}", "{'path':'/closed'}"));
            case "GetAccess", "ListAuditRecords" -> onlyTheInsiderFinds(asking(call, "{}"));
            case "Exists",
                    "GetAcl",
                    "GetHolders",
                    "GetQuota",
                    "CountDescendants",
                    "Create",
                    "Delete",
                    "DeleteTree",
                    "Add",
                    "Set",
                    "SetQuota" -> hidesWhatExists(call, "{'path':'PATH'}", "NO_AUTH");
            case "SetAcl", "ResetAcl" ->
                hidesWhatExists(
                        call,
                        "{'path':'PATH','acl':{'entries':[{'identity':{'scheme':'world','id':'anyone'},"
                                + "'permissions':['PERMISSION_READ']}]}}",
                        "NO_AUTH");
            case "Commit" ->
                hidesWhatExists(call, "{'operations':[{'check':{'path':'PATH','expectedVersion':'0'}}]}", "NO_AUTH");
            case "CheckAccess" ->
                hidesWhatExists(call, "{'path':'PATH','permission':'PERMISSION_READ'}", "\"allowed\":false");
            case "ChangeAccess" -> hidesWhatExists(call, "{'edits':[{'setMode':{'path':'PATH','mode':1}}]}", "NO_AUTH");
            // These calls name no znode.
            case "Sync",
                    "WhoAmI",
                    "OpenSession",
                    "Heartbeat",
                    "CloseSession",
                    "ListSessions",
                    "KillSession",
                    "GetStatus",
                    "GetLoad",
                    "ListTenants",
                    "FinishUpgrade",
                    "InitEnsemble",
                    "ListMembers",
                    "AddMember",
                    "PromoteMember",
                    "RemoveMember",
                    "ReplaceMember",
                    "TransferLeadership" -> noOtherFinds(asking(call, "{}"));
            default -> throw new AssertionError("add a case for " + call);
        }
    }

    /** Opens a session, and returns a JSON request in that session with the placeholder PATH for the znode. */
    private static String inOwnSession(String call) throws Exception {
        JsonElement own = JsonParser.parseString(root.call("SessionService/OpenSession", "{'timeout':'3600s'}"))
                .getAsJsonObject()
                .get("session");
        String fields = switch (call) {
            case "LockService/Lock" -> "'path':'PATH'";
            case "LockService/Unlock" -> "'path':'PATH','token':'1'";
            default -> "'writeNumber':'NUMBER','delete':{'path':'PATH'}";
        };
        return "{'session':" + own + "," + fields + "}";
    }

    private static Look asking(String call, String... requests) {
        return browser -> {
            StringBuilder all = new StringBuilder();
            for (String request : requests) {
                all.append(Policies.call(browser, call, request).body());
            }
            return all.toString();
        };
    }

    /** Asserts that the response is the same whether or not the znode exists. */
    private static void hidesWhatExists(String call, String request, String rejection) throws Exception {
        int number = 0;
        for (Browser browser : List.of(OUTSIDER, ANONYMOUS)) {
            List<String> responses = new ArrayList<>();
            for (String path : List.of("/closed/known", "/closed/other")) {
                responses.add(asking(call, request.replace("PATH", path).replace("NUMBER", Integer.toString(++number)))
                        .at(browser)
                        .replace(path, "PATH")
                        .replaceAll("\"value\":\"[^\"]*\"|\"header\":\\{[^}]*}", ""));
            }
            assertThat(responses.get(0))
                    .contains(rejection)
                    .doesNotContain(MARK, DATA)
                    .isEqualTo(responses.get(1));
        }
    }

    @Test
    void thePageLearnsTheDutiesOfItsUser() throws Exception {
        assertThat(INSIDER.load().get("duties")).hasToString("[\"observe\"]");
        assertThat(OUTSIDER.load().get("duties")).hasToString("[]");
    }
}
