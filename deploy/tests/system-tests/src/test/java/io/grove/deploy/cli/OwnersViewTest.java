package io.grove.deploy.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.Grove;
import io.grove.api.internal.net.FreePorts;
import io.grove.cli.past.HistoryCalls;
import io.grove.cli.past.MemberHistory;
import io.grove.client.ClientConfig;
import io.grove.client.CreateOptions;
import io.grove.client.Credential;
import io.grove.client.GroveClient;
import io.grove.client.MemberAddress;
import io.grove.client.Operation;
import io.grove.client.ReadOptions;
import io.grove.deploy.cli.Commands.Outcome;
import io.grove.history.Mark;
import io.grove.history.Moment;
import io.grove.history.Replay;
import io.grove.machine.Applied;
import io.grove.machine.MachineState;
import io.grove.server.request.PageToken;
import io.grove.server.testing.Browser;
import io.grove.server.testing.TestEnsemble;
import io.grove.tree.ZnodePath;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A tenant's owner sees only that tenant's data. All other data contains a marker string. */
@Timeout(120)
class OwnersViewTest {
    private static final String MARK = "foreign";
    private static final int CONSOLE = FreePorts.next();

    @TempDir
    static Path directory;

    private static TestEnsemble ensemble;
    private static String address;
    private static Commands admin;
    private static Commands ann;
    private static Commands other;
    private static Commands stranger;

    @BeforeAll
    static void start() throws Exception {
        ensemble = TestEnsemble.start(
                directory,
                1,
                "--super.digest=super:xQJmxLMiHGwaqBvst5y6rkB6HQs=",
                "--snapshot.entries=40",
                "--state.bytes.max=4MiB",
                "--console.port=" + CONSOLE);
        address = "127.0.0.1:" + ensemble.clientPort("m1");
        stranger = Commands.at(address);
        admin = stranger.with("--auth=digest:super:admin");
        ann = stranger.with("--auth=digest:ann:secret");
        other = stranger.with("--auth=digest:" + MARK + ":secret");
        admin.ok("acl", "set", "/zookeeper", "auth::a");
        admin.ok("create", "/shop", MARK + " before the adoption");
        admin.ok("create", "/shop/" + MARK, "x");
        admin.ok("rm", "/shop/" + MARK);
        admin.ok("set", "/shop", "adopted");
        addTenant("shop", "/shop", "ann");
        addTenant(MARK, "/shop2", MARK);
        other.ok("create", "/shop2/" + MARK, MARK);
    }

    private static void addTenant(String name, String root, String user) throws Exception {
        byte[] hash = MessageDigest.getInstance("SHA-1").digest((user + ":secret").getBytes(ISO_8859_1));
        String owner = "digest:" + user + ":" + Base64.getEncoder().encodeToString(hash);
        admin.ok("tenant", "add", name, "--root", root, "--owner", owner);
    }

    @AfterAll
    static void stop() {
        ensemble.close();
    }

    private static ClientConfig config(String user) {
        return ClientConfig.of(address)
                .withClientName(user + "-client")
                .withCredentials(List.of(Credential.digest(user, "secret")));
    }

    private static void assertRejected(Outcome outcome, String why) {
        assertThat(outcome.exitCode()).as("%s", outcome).isNotZero();
        assertThat(outcome.err()).contains(why);
        assertThat(outcome.out() + outcome.err()).doesNotContain(MARK);
    }

    @Test
    void auditRejectsUnknownFilters() {
        assertRejected(admin.run("audit", "--operation=delte"), "did you mean delete?");
        assertRejected(admin.run("audit", "--tenant=shpo"), "no such tenant");
        assertThat(admin.run("audit", "--outcome=SUCCESS").err()).contains("there are OK, ");
        admin.ok("audit", "--tenant=shop", "--operation=Expire_Znode", "--outcome=no_auth");
    }

    @Test
    void auditRecordsStartAtTenantCreationAndOmitOtherTenantsPaths() throws Exception {
        admin.ok("create", "/shop/audited", "1");
        try (GroveClient client =
                Grove.connect(ClientConfig.of(address).withCredentials(List.of(Credential.digest("super", "admin"))))) {
            client.blocking()
                    .commit(List.of(
                            Operation.create("/shop/both", new byte[0], CreateOptions.persistent()),
                            Operation.create("/shop2/both-" + MARK, new byte[0], CreateOptions.persistent())));
        }

        assertThat(ann.ok("audit", "--limit=1000", "-o", "json"))
                .contains("/shop/audited", "/shop/both", "shop.owner")
                .doesNotContain(MARK, "/shop2");
        assertThat(ann.ok("audit", "/shop2/both-" + MARK)).doesNotContain("create");
        assertThat(admin.ok("audit", "--tenant=shop", "--limit=1000"))
                .contains("TENANT", "/shop2/both-" + MARK)
                .doesNotContain("/shop2/" + MARK);
        assertRejected(ann.run("audit", "--tenant=" + MARK), "NO_AUTH");
        assertRejected(stranger.run("audit"), "NO_AUTH");

        Browser browser = new Browser(CONSOLE);
        browser.logIn("ann", "secret");
        assertThat(browser.get("api/audit?limit=1000").body())
                .contains("/shop/both")
                .doesNotContain(MARK);
        assertThat(browser.get("api/timeline?path=/shop/both").body())
                .contains("/shop/both")
                .doesNotContain(MARK);
        assertThat(browser.get("api/timeline?path=/shop2").statusCode()).isEqualTo(400);
        assertThat(browser.get("api/audit?tenant=" + MARK).statusCode()).isEqualTo(403);
    }

    @Test
    void ownerSeesOnlyTenantsSessionsEphemeralsAndLocks() throws Exception {
        admin.ok("create", "/open");
        try (GroveClient own = Grove.connect(config("ann"));
                GroveClient foreign = Grove.connect(config(MARK));
                GroveClient second = Grove.connect(config("ann"))) {
            own.blocking().create("/shop/lock-0000000001", new byte[0], CreateOptions.ephemeral());
            own.blocking().create("/open/" + MARK, new byte[0], CreateOptions.ephemeral());
            foreign.blocking().create("/shop2/lock-0000000001", new byte[0], CreateOptions.ephemeral());
            second.blocking().exists("/shop");
            await().until(() -> admin.ok("sessions", "list", "--tenant=shop").split("ann-client", -1).length == 3);
            await().until(() -> admin.ok("sessions", "list", "--tenant=" + MARK).contains(MARK + "-client"));

            assertThat(ann.ok("sessions", "list")).containsPattern("LABELS +TENANT");
            assertThat(ann.ok("sessions", "list", "-o", "json"))
                    .contains("\"ephemerals\":1", "\"tenant\":\"shop\"")
                    .doesNotContain(MARK, "\"ephemerals\":2");
            assertThat(ann.ok(
                            "sessions",
                            "ephemerals",
                            Long.toString(own.session().orElseThrow().id())))
                    .isEqualToIgnoringNewLines("/shop/lock-0000000001");
            assertRejected(
                    ann.run(
                            "sessions",
                            "ephemerals",
                            Long.toString(foreign.session().orElseThrow().id())),
                    "NO_AUTH");
            assertRejected(ann.run("sessions", "ephemerals", "987654321"), "NO_AUTH");
            assertRejected(ann.run("sessions", "list", "--tenant=" + MARK), "NO_AUTH");
            assertRejected(stranger.run("sessions", "list"), "NO_AUTH");
            assertThat(ann.ok("locks", "/shop")).contains("holds");

            Browser browser = new Browser(CONSOLE);
            browser.logIn("ann", "secret");
            assertThat(browser.get("api/sessions").body())
                    .contains("ann-client")
                    .doesNotContain(MARK);
            assertThat(browser.get("api/locks").body()).contains("ann-client").doesNotContain(MARK, "/shop2");
            String page = browser.call("SessionService/ListSessions", "{\"pageSize\":1}");
            String token = page.replaceAll("(?s).*\"nextPageToken\":\\s*\"([^\"]+).*", "$1");
            // The clients open their sessions concurrently, so either may have the lower session ID.
            long first = Math.min(
                    own.session().orElseThrow().id(),
                    second.session().orElseThrow().id());
            assertThat(PageToken.parse(token).position()).isEqualTo(Long.toString(first));
        }
        assertThat(ann.ok("audit", "--operation=close_session"))
                .contains("ann-client")
                .doesNotContain(MARK);
    }

    @Test
    void floodFromAnotherTenantEvictsNoPathFromTop() throws Exception {
        addTenant("quiet", "/quiet", "cy");
        Commands cy = stranger.with("--auth=digest:cy:secret");
        cy.ok("create", "/quiet/rare", "1");
        try (GroveClient client = Grove.connect(config(MARK))) {
            for (int i = 0; i < 600; i++) {
                client.blocking().exists("/shop2/" + MARK + i);
                // This request is rejected, so it does not count toward the load of the tenant "quiet".
                client.exists("/quiet/" + MARK + i, ReadOptions.session())
                        .handle((stat, rejection) -> stat)
                        .join();
            }
        }

        assertThat(cy.ok("top", "--once", "--limit=50")).contains("/quiet/rare").doesNotContain(MARK);
        assertThat(admin.ok("top", "--once", "--limit=50", "--tenant=quiet"))
                .contains("/quiet/rare")
                .doesNotContain(MARK);
        assertThat(other.ok("top", "--once")).contains("/shop2/").doesNotContain("/quiet/");
        assertRejected(cy.run("top", "--once", "--tenant=" + MARK), "NO_AUTH");
        assertRejected(admin.run("top", "--once", "--tenant=none"), "no such tenant");
    }

    @Test
    void ownerReadsAndRestoresHistoryOfItsSubtree() throws Exception {
        ann.ok("create", "/shop/past", "one");
        ann.ok("create", "/shop/past/child", "kept");
        for (int i = 0; i < 15; i++) {
            other.ok("set", "/shop2/" + MARK, MARK + i);
        }
        ann.ok("set", "/shop/past", "two");
        ann.ok("rm", "-r", "/shop/past");

        String list = ann.ok("history", "list", "/shop/past");
        assertThat(list)
                .isEqualTo(admin.ok("history", "list", "/shop/past"))
                .contains("digest:ann")
                .hasLineCount(5);
        String deletion = list.lines().toList().get(4).split(" +", -1)[1];
        assertThat(ann.ok("history", "show", "/shop/past", "--before", deletion))
                .contains("two", "kept");
        assertThat(ann.run("history", "diff", "/shop/past", "--before", deletion)
                        .out())
                .contains("- /shop/past/child");
        ann.ok("history", "restore", "/shop/past", "--before", deletion, "--yes");
        assertThat(ann.ok("get", "/shop/past/child")).contains("kept");

        assertRejected(ann.run("history", "list", "/shop2"), "NO_AUTH");
        assertRejected(ann.run("history", "list", "/"), "NO_AUTH");
        assertRejected(
                ann.run("history", "restore", "/shop2", "--to", "/shop/copy", "--at", deletion, "--yes"), "NO_AUTH");
    }

    @Test
    void nestedTenantIsRestoredWithAclsAndWithoutTouchingOtherZnodes() throws Exception {
        admin.ok("create", "/teams", MARK);
        addTenant("deep", "/teams/deep", "dan");
        Commands dan = stranger.with("--auth=digest:dan:secret");
        dan.ok("create", "/teams/deep/a", "one");
        dan.ok("create", "/teams/deep/a/b", "two");
        dan.ok("acl", "set", "/teams/deep/a/b", "auth::cdrwa");
        String list = dan.ok("history", "list", "/teams/deep/a");
        assertThat(list).isEqualTo(admin.ok("history", "list", "/teams/deep/a")).hasLineCount(3);
        String last = list.lines().toList().get(2).split(" +", -1)[1];

        dan.ok("history", "restore", "/teams/deep/a", "--to", "/teams/deep/copy", "--at", last, "--yes");
        assertThat(dan.ok("acl", "get", "/teams/deep/copy/b")).contains("digest:dan");
        dan.ok("rm", "-r", "/teams/deep/a");
        dan.ok("history", "restore", "/teams/deep/a/b", "--at", last, "--yes");
        assertThat(dan.ok("get", "/teams/deep/a/b")).contains("two");
        dan.ok("set", "/teams/deep/a", "later");
        dan.ok("history", "restore", "/teams/deep", "--at", last, "--yes");
        assertThat(admin.ok("get", "/teams")).contains(MARK);

        admin.ok("rm", "-r", "/teams");
        assertThat(dan.ok("audit", "--operation=delete_tree", "-o", "json"))
                .contains("[\"/teams/deep\"]")
                .doesNotContain("\"/teams\"");
    }

    @Test
    void historyReadResumesAfterLastVerifiedMark() throws Exception {
        ann.ok("create", "/shop/steps", "0");
        List<String> events = new ArrayList<>();
        Replay replay = new Replay(
                new Replay.Listener() {
                    @Override
                    public void begun(MachineState state) {
                        events.add("begun");
                    }

                    @Override
                    public void applied(MachineState before, Applied applied) {
                        applied.changes()
                                .forEach(change -> events.add(change.path().value()));
                    }

                    @Override
                    public boolean proven(Mark mark, MachineState state) {
                        return true;
                    }
                },
                Replay.Progress.NONE);
        try (MemberHistory history =
                new MemberHistory(config("ann"), MemberHistory.Freshness.LINEARIZABLE, remark -> {})) {
            history.about(List.of(new ZnodePath("/shop/steps")), false).read(Moment.LATEST, replay);
            ann.ok("create", "/shop/steps/a");
            history.read(Moment.LATEST, replay);
            ann.ok("create", "/shop/steps/b");
            history.read(Moment.LATEST, replay);
        }
        assertThat(events).containsExactly("begun", "/shop/steps/a", "/shop/steps/b");
    }

    @Test
    void tenantThatFillsHistoryQueueLosesSlotToAnotherTenant() throws Exception {
        try (GroveClient client = Grove.connect(config(MARK));
                HistoryCalls loud = new HistoryCalls(config(MARK), MemberAddress.parse(address));
                HistoryCalls quiet = new HistoryCalls(config("ann"), MemberAddress.parse(address))) {
            client.blocking().create("/shop2/large", null, CreateOptions.ephemeral());
            Moment from = Moment.ofZxid(client.lastZxidSeen());
            // Writes more data than the connection can buffer while the client is not reading.
            for (int i = 0; i < 40; i++) {
                client.blocking().set("/shop2/large", new byte[500_000]);
            }
            List<HistoryCalls.HistoryStream> unread = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                unread.add(loud.read(from, Optional.empty(), true, changesOf("/shop2/large")));
            }

            try (HistoryCalls.HistoryStream response = quiet.read(from, Optional.empty(), true, changesOf("/shop"))) {
                unread.forEach(HistoryCalls.HistoryStream::close);

                assertThat(new String(response.readAllBytes(), ISO_8859_1)).contains("adopted");
            }
        }
    }

    private static HistoryCalls.Interest changesOf(String path) {
        return new HistoryCalls.Interest(List.of(new ZnodePath(path)), false);
    }

    @Test
    void historyOmitsOtherTenantsAndDataFromBeforeTenantCreation() throws Exception {
        Outcome list = ann.run("history", "list", "/shop");
        assertThat(list.err()).contains("The history begins at zxid");
        assertThat(list.out()).doesNotContain(MARK);
        assertRejected(ann.run("history", "show", "/shop", "--at", "1"), "when it was added");

        long since = Long.parseLong(list.err().replaceAll("(?s).*begins at zxid (\\d+).*", "$1"));
        HistoryCalls.Interest interest = new HistoryCalls.Interest(List.of(new ZnodePath("/shop")), false);
        try (HistoryCalls calls = new HistoryCalls(config("ann"), MemberAddress.parse(address));
                HistoryCalls.HistoryStream response =
                        calls.read(Moment.ofZxid(since), Optional.empty(), false, interest)) {
            assertThat(new String(response.readAllBytes(), ISO_8859_1))
                    .contains("adopted")
                    .doesNotContain(MARK, "/shop2");
        }
    }

    @Test
    void memberRejectsReplayOfStateThatExceedsMemoryBudget() throws Exception {
        try (GroveClient client = Grove.connect(config(MARK))) {
            List<String> paths = List.of("/shop2/a", "/shop2/b", "/shop2/c");
            for (String path : paths) {
                client.blocking().create(path, new byte[800_000], CreateOptions.ephemeral());
            }
            assertRejected(ann.run("history", "list", "/shop"), "a historical state does not fit");
        }
    }

    @Test
    void ownerCannotSeeAclProtectedZnodesOrEarlierTenantOfSameName() throws Exception {
        addTenant("again", "/again", MARK);
        other.ok("create", "/again/" + MARK, MARK);
        other.ok("rm", "/again/" + MARK);
        admin.ok("tenant", "remove", "again");
        addTenant("again", "/again", "bob");
        Commands bob = stranger.with("--auth=digest:bob:secret");

        assertThat(bob.ok("audit") + bob.ok("top", "--once") + bob.ok("history", "list", "/again"))
                .contains("again")
                .doesNotContain(MARK);

        admin.ok("create", "/again/private", MARK, "--acl", "digest:super:xQJmxLMiHGwaqBvst5y6rkB6HQs=:r");
        assertRejected(bob.run("history", "list", "/again"), "ACL of /again/private");
    }
}
