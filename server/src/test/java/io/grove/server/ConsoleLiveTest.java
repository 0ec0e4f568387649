package io.grove.server;

import static io.grove.server.testing.TestEnsemble.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.grove.api.internal.net.FreePorts;
import io.grove.server.testing.Browser;
import io.grove.server.testing.StreamClient;
import io.grove.server.testing.TestEnsemble;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the console pages show about a running member. */
@Tag("ensemble")
@Timeout(120)
class ConsoleLiveTest {
    private static final int PORT = FreePorts.next();
    private static final String ANN_ONLY =
            ",\"acl\":{\"entries\":[{\"identity\":{\"scheme\":\"auth\"},\"permissions\":[\"PERMISSION_READ\"]}]}}";

    @TempDir
    static Path directory;

    private static TestEnsemble member;
    private static Browser browser;
    private static Browser ann;
    private static Browser operator;

    @BeforeAll
    static void start() throws Exception {
        member = TestEnsemble.start(directory, 1, "--console.port=" + PORT);
        browser = new Browser(PORT);
        browser.load();
        ann = new Browser(PORT);
        ann.logIn("ann", "secret");
        operator = new Browser(PORT);
        List<String> credential =
                List.of(Files.readString(member.operatorFile("m1")).strip().split(":", 3));
        operator.logIn(credential.get(1), credential.get(2));
    }

    @AfterAll
    static void stop() {
        member.close();
    }

    private static String create(String path, String data) throws Exception {
        return browser.call("TreeService/Create", "{\"path\":\"" + path + "\",\"data\":\"" + base64(data) + "\"}");
    }

    private static String set(String path, String data) throws Exception {
        return browser.call("TreeService/Set", "{\"path\":\"" + path + "\",\"data\":\"" + base64(data) + "\"}");
    }

    private static String base64(String data) {
        return Base64.getEncoder().encodeToString(data.getBytes(java.nio.charset.StandardCharsets.UTF_8));
    }

    private static String id(String event) {
        return event.lines()
                .filter(line -> line.startsWith("id: "))
                .map(line -> line.substring(4))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aWatchResumesWithoutAGap() throws Exception {
        create("/watched", "0");
        String seen;
        try (Browser.Events events = browser.events("api/watch?path=/watched&recursive=true")) {
            assertThat(events.next()).contains("\"zxid\":", "EVENT_TYPE_UNSPECIFIED");
            set("/watched", "1");
            String event = events.next("DATA_CHANGED");
            assertThat(event).contains("\"path\":\"/watched\"", "\"version\":\"1\"");
            seen = id(event);
        }
        set("/watched", "2");
        create("/watched/child", "");

        try (Browser.Events events = browser.events("api/watch?path=/watched&recursive=true&after=" + seen)) {
            assertThat(events.next("DATA_CHANGED")).contains("\"version\":\"2\"");
            assertThat(events.next("NODE_CREATED")).contains("/watched/child");
        }
    }

    @Test
    void userWithMostLivePagesHasAPageEvictedAndOtherUsersAreServed() throws Exception {
        create("/crowded", "");
        List<Browser.Events> pages = new ArrayList<>();
        try (Browser.Events own = ann.events("api/watch?path=/crowded")) {
            for (int i = 0; i < 200; i++) {
                pages.add(browser.events("api/watch?path=/crowded"));
            }

            assertThat(pages.get(0).next("event: refused")).contains("OVERLOADED");
            assertThat(browser.get("api/locks").statusCode()).isEqualTo(200);
            set("/crowded", "1");
            assertThat(own.next("DATA_CHANGED")).contains("/crowded");
        } finally {
            pages.forEach(Browser.Events::close);
        }
    }

    @Test
    void aSearchFindsPathsAndData() throws Exception {
        create("/search", "");
        create("/search/Needle", "nothing");
        create("/search/other", "before <b>NEEDLE</b> after");
        create("/search/hay", "hay");

        try (Browser.Events events = browser.events("api/search?path=/search&text=needle")) {
            assertThat(events.next("\"path\"")).contains("/search/Needle", "\"in\":\"path\"", "\"stat\"");
            assertThat(events.next("\"path\"")).contains("/search/other", "\"in\":\"data\"", "NEEDLE");
            assertThat(events.next("\"done\"")).contains("\"more\":false", "\"looked\":4", "\"matches\":2");
            assertThat(events.next()).isEmpty();
        }
        try (Browser.Events events = browser.events("api/search?path=/search&text=needle&limit=1&in=path,data")) {
            assertThat(events.next("\"done\"")).contains("\"more\":true", "\"matches\":1");
        }
    }

    @Test
    void searchAndHistoryOmitUnreadableZnodes() throws Exception {
        ann.call("TreeService/Create", "{\"path\":\"/hidden\",\"data\":\"" + base64("treasure") + "\"" + ANN_ONLY);

        try (Browser.Events events = browser.events("api/search?text=treasure")) {
            assertThat(events.next("done")).contains("\"matches\":0");
        }
        try (Browser.Events events = ann.events("api/search?text=treasure")) {
            assertThat(events.next("done")).contains("\"matches\":1");
        }
        assertThat(browser.get("api/search?path=/hidden&text=x").statusCode()).isEqualTo(403);
        assertThat(browser.get("api/history?path=/hidden").body()).isEqualTo("[]");
        assertThat(ann.get("api/history?path=/hidden").body()).contains(base64("treasure"));
    }

    @Test
    void historyHasEarlierValues() throws Exception {
        create("/past", "one");
        set("/past", "two");
        browser.call("TreeService/Delete", "{\"path\":\"/past\"}");
        create("/past", "three");

        JsonArray values = JsonParser.parseString(
                        browser.get("api/history?path=/past").body())
                .getAsJsonArray();
        assertThat(values).hasSize(4);
        assertThat(values.get(0).toString()).contains(base64("three"), "\"version\":\"0\"", "\"deleted\":false");
        assertThat(values.get(1).toString()).contains("\"dataBase64\":null", "\"deleted\":true");
        assertThat(values.get(2).toString()).contains(base64("two"), "\"version\":\"1\"");
        assertThat(values.get(3).toString()).contains(base64("one"));
    }

    @Test
    void locksShowHolderAndWaiters() throws Exception {
        String session = JsonParser.parseString(
                        browser.call("SessionService/OpenSession", "{\"timeout\":\"60s\",\"clientName\":\"billing\"}"))
                .getAsJsonObject()
                .getAsJsonObject("session")
                .toString();
        create("/lock", "");
        for (String name : new String[] {"exclusive first", "second"}) {
            browser.call(
                    "TreeService/Create",
                    "{\"path\":\"/lock/x-lock-\",\"mode\":\"CREATE_MODE_EPHEMERAL_SEQUENTIAL\",\"data\":\""
                            + base64(name) + "\",\"owner\":" + session + "}");
        }

        JsonArray locks = JsonParser.parseString(
                        operator.get("api/locks?path=/lock").body())
                .getAsJsonArray();
        assertThat(locks).hasSize(1);
        JsonObject lock = locks.get(0).getAsJsonObject();
        assertThat(lock.get("path").getAsString()).isEqualTo("/lock");
        assertThat(lock.get("holder").toString())
                .contains("\"name\":\"first\"", "\"client\":\"billing\"", "\"token\":\"");
        assertThat(lock.get("waiting").toString()).contains("\"name\":\"second\"");
    }

    @Test
    void membersAndLoadAreShown() throws Exception {
        String members = browser.get("api/members").body();
        assertThat(members)
                .contains("\"member\":\"m1\"", "\"role\":\"leader\"", "\"reachable\":true")
                .contains("\"production\":[{", "GroveOpenPort", "GroveNoBackups")
                .endsWith("\"findings\":[]}");
        assertThat(browser.get("api/load").body()).contains("\"everySeconds\":10", "\"latencyP99Ms\":[");
    }

    @Test
    void aSessionHasTheAddressOfItsConnection() throws Exception {
        StreamClient client = StreamClient.open(member.channel("m1"), 30_000);
        assertThat(client.isOpened()).isTrue();

        assertThat(operator.get("api/sessions").body())
                .contains("\"connection\":{\"member\":\"m1\",\"address\":\"127.0.0.1\"", "\"missing\":[]");
        client.cancel();
    }

    @Test
    void auditPageShowsWhoDeletedZnode() throws Exception {
        create("/gone", "");
        ann.call("TreeService/Delete", "{\"path\":\"/gone\"}");

        await().atMost(LONG)
                .until(() -> browser.get("api/audit?path=/gone&user=ann").body().contains("\"operation\":\"delete\""));
        assertThat(browser.get("api/audit?path=/gone&limit=1").body())
                .contains("\"id\":\"ann\"", "\"more\":true", "\"missing\":[]", "\"enabled\":true")
                .doesNotContain("\"operation\":\"create\"");
    }

    @Test
    void timelineShowsAddAsDataChange() throws Exception {
        create("/counted", "");
        ann.call("TreeService/Add", "{\"path\":\"/counted\",\"delta\":\"1\"}");

        await().atMost(LONG)
                .until(() -> browser.get("api/timeline?path=/counted").body().contains("\"operation\":\"set\""));
    }

    @ParameterizedTest
    @CsvSource({
        "api/audit?path=none, path 'none' does not start",
        "api/audit?since_ms=x, must be in milliseconds",
        "api/watch?path=none, path 'none' does not start",
        "api/watch?after=x, is not a zxid",
        "api/search?text=, text must have",
        "api/search?text=x&limit=0, limit must be 1 to",
        "api/search?text=x&in=acl, 'must be path, data'",
        "api/search?text=x&path=none, path 'none' does not start",
        "api/history?path=none, path 'none' does not start",
        "api/timeline?path=none, path 'none' does not start",
        "api/timeline?member=none, no such member",
        "api/timeline?token=none, token",
        "api/undelete?path=none, path 'none' does not start",
        "api/undelete?before=-1, the parameter 'before' must be a zxid",
        "api/audit?only_refused=yes, only_refused must be true or false",
        "api/watch?recursive=1, recursive must be true or false",
        "api/locks?path=none, path 'none' does not start"
    })
    void badInputGetsErrorMessage(String path, String sentence) throws Exception {
        var rejected = browser.get(path);
        assertThat(rejected.statusCode()).isEqualTo(400);
        assertThat(rejected.body()).contains("BAD_ARGUMENTS", sentence);
    }
}
