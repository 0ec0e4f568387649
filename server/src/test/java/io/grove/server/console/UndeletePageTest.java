package io.grove.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.grove.api.internal.net.FreePorts;
import io.grove.server.testing.Browser;
import io.grove.server.testing.TestEnsemble;
import io.grove.tree.FirstNumbers;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The console plans the restore of a whole deleted subtree, or reports why it cannot. */
@Tag("ensemble")
@Timeout(120)
class UndeletePageTest {
    private static final int PORT = FreePorts.next();
    private static final int STATES = 12;
    private static final String ANYONE = "{'identity':{'scheme':'world','id':'anyone'},'permissions':[%s]}";
    private static final String READ = "'PERMISSION_READ'";
    private static final String OWNER = "{'identity':{'scheme':'auth'},'permissions':['PERMISSION_ADMIN']}";

    @TempDir
    static Path directory;

    private static TestEnsemble member;
    private static Policies root;
    private static Browser user;

    @BeforeAll
    static void start() throws Exception {
        member = TestEnsemble.start(
                directory,
                1,
                "--console.port=" + PORT,
                "--history.states.max=" + STATES,
                "--data.bytes.max=32KiB",
                "--request.bytes.max=64KiB",
                Policies.SUPER);
        root = new Policies(PORT);
        user = new Browser(PORT);
        user.load();
    }

    @AfterAll
    static void stop() {
        member.close();
    }

    private static void create(String path, String more) throws Exception {
        root.call("TreeService/Create", "{'path':'" + path + "'" + (more.isEmpty() ? "" : ",") + more + "}");
    }

    private static String acl(String... entries) {
        return "'acl':{'entries':[" + String.join(",", entries) + "]}";
    }

    /** Deletes a subtree, and returns the deletion's zxid. */
    private static String delete(String path) throws Exception {
        return JsonParser.parseString(root.call("TreeService/DeleteTree", "{'path':'" + path + "'}"))
                .getAsJsonObject()
                .getAsJsonObject("header")
                .get("zxid")
                .getAsString();
    }

    private static JsonObject plan(String query) throws Exception {
        return JsonParser.parseString(user.get("api/undelete?path=" + query).body())
                .getAsJsonObject();
    }

    private static String obstacle(String path) throws Exception {
        delete(path);
        JsonObject plan = plan(path);
        assertThat(plan.toString()).doesNotContain(path, "operations");
        return plan.get("obstacle").getAsString();
    }

    @Test
    void stepwiseDeletionIsRestoredFromItsFirstStepOrAGivenStep() throws Exception {
        create("/steps", "");
        create("/steps/a", "'data':''");
        create("/steps/b", "'mode':'CREATE_MODE_TTL','ttlMs':'3600000'");
        String first = delete("/steps/a");
        String second = delete("/steps/b");
        delete("/steps");

        JsonObject plan = plan("/steps");
        assertThat(plan.get("before").getAsString()).isEqualTo(first);
        assertThat(plan("/steps&before=" + second).toString())
                .contains("/steps/b")
                .doesNotContain("/steps/a");
        assertThat(plan("/steps&before=1").keySet()).isEmpty();

        user.call("TreeService/Commit", "{\"operations\":" + plan.get("operations") + "}");
        assertThat(root.call("TreeService/Get", "{'path':'/steps'}")).doesNotContain("\"data\"");
        assertThat(root.call("TreeService/Get", "{'path':'/steps/a'}")).contains("\"data\":\"\"");
        assertThat(root.call("TreeService/Get", "{'path':'/steps/b'}")).contains("NODE_KIND_TTL", "3600000");
        assertThat(plan("/steps").keySet()).isEmpty();
    }

    @Test
    void numbersUsedBetweenDeletionStepsAreNotReused() throws Exception {
        create("/busy", "");
        create("/busy/a", "");
        String first = delete("/busy/a");
        create("/busy/late", "");
        root.call("TreeService/Set", "{'path':'/busy','data':'AAAA'}");
        delete("/busy");

        assertThat(plan("/busy&before=" + first).toString())
                .contains("\"firstVersion\":\"2\"", "\"firstSequence\":\"1\"")
                .doesNotContain("late");
    }

    @Test
    void containersThatWouldBeReapedAreOmitted() throws Exception {
        String container = "'mode':'CREATE_MODE_CONTAINER'";
        JsonObject session = JsonParser.parseString(root.call("SessionService/OpenSession", "{'timeout':'60s'}"))
                .getAsJsonObject()
                .getAsJsonObject("session");
        create("/app", "");
        create("/app/unused", container);
        create("/app/locks", container);
        create("/app/locks/one", container);
        create("/app/locks/one/holder", "'mode':'CREATE_MODE_EPHEMERAL','owner':" + session);
        String before = "&before=" + delete("/app");

        assertThat(plan("/app" + before).toString())
                .contains("/app/unused", "\"emptyContainers\":2")
                .doesNotContain("/app/locks");
        assertThat(plan("/app/locks" + before).toString()).contains("empty_container");
    }

    @Test
    void sequentialZnodeIsNotRestoredIfParentWouldReuseItsName() throws Exception {
        create("/queue", "'firstSequence':'5'");
        create("/queue/job-", "'mode':'CREATE_MODE_PERSISTENT_SEQUENTIAL'");
        delete("/queue");
        create("/queue", "");
        assertThat(plan("/queue/job-0000000005").toString()).contains("\"obstacle\":\"numbers\"");
    }

    @Test
    void versionAboveTheMaximumFirstVersionHasNoPlan() throws Exception {
        create("/highest", "'firstVersion':'" + FirstNumbers.MAX + "'");
        root.call("TreeService/Set", "{'path':'/highest'}");
        assertThat(obstacle("/highest")).isEqualTo("numbers");
    }

    @Test
    void aDeletionThatBeganBeforeTheKeptStatesHasNoPlanAndNoZxid() throws Exception {
        create("/long", "");
        for (int i = 0; i < STATES; i++) {
            create("/long/" + i, "");
        }
        for (int i = 0; i < STATES; i++) {
            delete("/long/" + i);
        }
        assertThat(obstacle("/long")).isEqualTo("began_earlier");
        assertThat(plan("/long").keySet()).containsExactly("obstacle");
    }

    @Test
    void whatTheUserMayNotReadIsNotNamed() throws Exception {
        create("/partly", "");
        create("/partly/closed", acl(OWNER));
        assertThat(obstacle("/partly")).isEqualTo("unreadable");
        assertThat(plan("/partly/closed").keySet()).isEmpty();
    }

    @Test
    void dataOfAPathThatWasOpenedSinceIsLeftToTheCommandLine() throws Exception {
        create("/reopened", "");
        create("/reopened/secret", "");
        root.change("{'setMode':{'path':'/reopened/secret','mode':'PATH_MODE_CLOSED'}}");
        delete("/reopened");
        root.change("{'setMode':{'path':'/reopened/secret','mode':'PATH_MODE_OPEN'}}");

        assertThat(plan("/reopened").toString()).contains("policy_changed").doesNotContain("operations");
    }

    @Test
    void protectionThatWasAddedBetweenDeletionStepsIsLeftToTheCommandLine() throws Exception {
        for (String path : List.of("/narrowed", "/interim")) {
            create(path, "");
            create(path + "/first", "");
            delete(path + "/first");
        }
        root.call("TreeService/SetAcl", "{'path':'/narrowed'," + acl(ANYONE.formatted(READ)) + "}");
        assertThat(obstacle("/narrowed")).isEqualTo("acl_changed");

        root.change("{'setMode':{'path':'/interim','mode':'PATH_MODE_CLOSED'}}");
        delete("/interim");
        root.change("{'setMode':{'path':'/interim','mode':'PATH_MODE_OPEN'}}");
        assertThat(plan("/interim").toString()).contains("policy_changed").doesNotContain("operations");
    }

    @Test
    void hashesStayHidden() throws Exception {
        create("/hashes", acl(ANYONE.formatted(READ), OWNER));
        assertThat(obstacle("/hashes")).isEqualTo("hidden_hashes");
    }

    @Test
    void aclThatForbidsCreatingChildrenBlocksThePlan() throws Exception {
        create("/sealed", acl(ANYONE.formatted(READ)));
        create("/sealed/child", "");
        assertThat(obstacle("/sealed")).isEqualTo("forbids_children");
    }

    @Test
    void aPlanFitsIntoOneRequest() throws Exception {
        String data = "'data':'" + "A".repeat(40_000) + "'";
        create("/heavy", data);
        create("/heavy/child", data);
        assertThat(obstacle("/heavy")).isEqualTo("too_large");
    }
}
