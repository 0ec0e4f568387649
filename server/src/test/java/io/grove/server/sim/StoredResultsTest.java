package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.access.Tenant;
import io.grove.command.Command;
import io.grove.command.Expected;
import io.grove.machine.Footprint;
import io.grove.machine.MachineState;
import io.grove.server.config.Settings;
import io.grove.server.pipeline.RequestPipeline;
import io.grove.server.request.ClientKind;
import io.grove.server.request.Credential;
import io.grove.server.request.OpenSessionParams;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.request.ServerResponse;
import io.grove.tree.Caller;
import io.grove.tree.CreateMode;
import io.grove.tree.Identity;
import io.grove.tree.SessionId;
import io.grove.tree.ZnodePath;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The memory that one tenant's sessions retain never stops another tenant. */
class StoredResultsTest {
    private static final long LIMIT = 1 << 20;
    private static final int CATALOG_BYTES = 50_000;
    private static final Caller SHOP = caller("shop");
    private static final Caller BILLING = caller("billing");
    private static final Command READ = read("/shop");

    private final SimEnsemble ensemble = SimEnsemble.withDefaultTiming(
            1,
            config -> config.with(Settings.STATE_BYTES_MAX, LIMIT)
                    .with(Settings.DATA_BYTES_MAX, CATALOG_BYTES)
                    .with(Settings.REQUEST_BYTES_MAX, 2 * CATALOG_BYTES)
                    .with(Settings.REQUESTS_IN_FLIGHT_MAX, 2_000)
                    .with(Settings.WRITES_IN_FLIGHT_MAX, 1_000));
    private final SimTenants tenants = new SimTenants(ensemble);

    @BeforeEach
    void addTenants() {
        Tenant.Limits limits = new Tenant.Limits(3 * CATALOG_BYTES, 100, 0, 0, 0, 0);
        tenants.apply(SimTenants.edits("shop", SHOP.identities().get(0), limits));
        tenants.apply(SimTenants.edits("billing", BILLING.identities().get(0), limits));
        assertThat(write(SHOP, null, 0, catalog("/shop"))).isInstanceOf(Reply.Written.class);
    }

    @AfterEach
    void theOtherTenantStillWorks() {
        Credential session = open(BILLING);
        assertThat(write(BILLING, null, 0, catalog("/billing"))).isInstanceOf(Reply.Written.class);
        assertThat(write(BILLING, session, 1, read("/billing"))).isInstanceOf(Reply.Written.class);
        MachineState state = ensemble.oracle.state();
        assertThat(state.footprint().bytes()).isLessThan(LIMIT * 2 / 3);
        assertThat(state.footprint().owned())
                .isEqualTo(Footprint.of(state.sessions(), state.quotas(), state.access())
                        .owned());
    }

    @Test
    void theNextNumberReleasesALargeResult() {
        Credential session = open(SHOP);
        for (int number = 1; number <= 16; number++) {
            assertThat(write(SHOP, session, number, READ)).isInstanceOf(Reply.Written.class);
        }

        assertThat(resultBytes()).isBetween((long) CATALOG_BYTES, 2L * CATALOG_BYTES);
        assertThat(write(SHOP, session, 16, READ)).isInstanceOf(Reply.Written.class);
        assertThat(reason(write(SHOP, session, 15, READ))).isEqualTo(RejectionReason.DUPLICATE_WRITE);
    }

    @Test
    void beyondItsShareATenantGetsNoFurtherLargeResultAndOtherwiseKeepsWorking() {
        List<Credential> sessions = Stream.generate(() -> open(SHOP)).limit(20).toList();
        List<Reply> replies =
                sessions.stream().map(session -> write(SHOP, session, 1, READ)).toList();

        assertThat(replies.subList(0, 4)).hasOnlyElementsOfType(Reply.Written.class);
        assertThat(replies.subList(5, 20))
                .extracting(StoredResultsTest::reason)
                .containsOnly(RejectionReason.QUOTA_EXCEEDED);
        assertThat(write(SHOP, sessions.get(0), 2, READ)).isInstanceOf(Reply.Written.class);
        assertThat(write(SHOP, sessions.get(19), 2, create("/shop/small", 1_000)))
                .isInstanceOf(Reply.Written.class);

        done(pipeline().unary().closeSession(sessions.get(0), SHOP, 1_000));
        assertThat(write(SHOP, sessions.get(19), 3, READ)).isInstanceOf(Reply.Written.class);
    }

    @Test
    void aCommitThatOnlyTestsExistenceAssignsItsSessionToTheTenant() {
        Credential session = open(SHOP);

        write(SHOP, session, 1, new Command.Multi(List.of(new Command.ReadStat(new ZnodePath("/shop")))));

        assertThat(ensemble.oracle.state().sessions().tenantOf(session.sessionId()))
                .isEqualTo("shop");
    }

    @Test
    void withoutAByteLimitResultsMayTakeMostOfTheStateButNotAll() {
        tenants.apply(SimTenants.edits("shop", SHOP.identities().get(0), Tenant.Limits.NONE));
        List<Credential> sessions = Stream.generate(() -> open(SHOP)).limit(20).toList();
        List<Reply> replies =
                sessions.stream().map(session -> write(SHOP, session, 1, READ)).toList();

        assertThat(replies.subList(0, 15)).hasOnlyElementsOfType(Reply.Written.class);
        assertThat(reason(replies.get(19))).isEqualTo(RejectionReason.QUOTA_EXCEEDED);
        assertThat(write(BILLING, null, 0, create("/billing/invoice", 10_000))).isInstanceOf(Reply.Written.class);
        sessions.forEach(session -> done(pipeline().unary().closeSession(session, SHOP, 1_000)));
    }

    @Test
    void failuresWithLongPathsCountTowardsTheShare() {
        Command missing = new Command.SetData(new ZnodePath("/shop/" + "n".repeat(4_000)), null, Expected.ANY);
        for (int sessions = 0; sessions < 30; sessions++) {
            Credential session = open(SHOP);
            for (int number = 1; number <= 8; number++) {
                var _ = submit(SHOP, session, number, missing);
                ensemble.time.advance(20);
            }
        }

        // Beyond the share, each session keeps only its eight rejections, with their explanations.
        assertThat(resultBytes()).isBetween(LIMIT / 5, LIMIT / 4 + 30 * 8 * 1_000);
    }

    @Test
    void aStreamThatNeverAcknowledgesIsStoppedAtTheShare() {
        ScriptedClient large = new ScriptedClient(ensemble, 0, SHOP, ClientKind.GROVE);
        ScriptedClient small = new ScriptedClient(ensemble, 1, SHOP, ClientKind.GROVE);
        ScriptedClient other = new ScriptedClient(ensemble, 1, BILLING, ClientKind.GROVE);

        send(large, 30, READ);
        assertThat(resultBytes()).isLessThan(LIMIT / 4);
        for (int bursts = 0; bursts < 10 && small.end == null; bursts++) {
            send(small, 100, new Command.SetData(new ZnodePath("/shop"), null, Expected.ANY));
        }
        send(other, 100, new Command.SetData(new ZnodePath("/billing"), null, Expected.ANY));

        assertThat(small.end.metadata()).containsEntry("limited_by", "unacknowledged");
        assertThat(other.replies).hasSize(100).hasOnlyElementsOfType(Reply.Written.class);
    }

    @Test
    void theLastCommitsOfIdleStreamsCountTowardsTheShare() {
        Command commit = new Command.Multi(
                Collections.nCopies(400, new Command.SetData(new ZnodePath("/shop"), null, Expected.ANY)));
        for (int streams = 0; streams < 20; streams++) {
            send(new ScriptedClient(ensemble, streams % 3, SHOP, ClientKind.GROVE), 1, commit);
        }

        assertThat(resultBytes()).isBetween(LIMIT / 6, LIMIT / 4);
    }

    @Test
    void aMemberReleasesTheResultsOfSessionlessCommits() {
        List<CompletableFuture<ServerResponse>> burst =
                Stream.generate(() -> submit(SHOP, null, 0, READ)).limit(4).toList();
        ensemble.time.advance(1_000);

        assertThat(burst).allMatch(call -> !call.join().isRejected());
        assertThat(resultBytes()).isLessThan(CATALOG_BYTES);
    }

    @Test
    void aFloodOfSessionlessCommitsNeitherFailsNorDelaysThoseOfAnotherTenant() {
        Command reading = new Command.Multi(List.of(new Command.ReadData(new ZnodePath("/billing/rates"))));
        assertThat(write(BILLING, null, 0, create("/billing/rates", CATALOG_BYTES)))
                .isInstanceOf(Reply.Written.class);
        List<CompletableFuture<ServerResponse>> flood =
                Stream.generate(() -> submit(SHOP, null, 0, READ)).limit(30).toList();

        CompletableFuture<ServerResponse> other = submit(BILLING, null, 0, reading);
        ensemble.time.advance(1_000);

        assertThat(other.join().reply()).isInstanceOf(Reply.Written.class);
        assertThat(flood).allMatch(call -> !call.join().isRejected());
        assertThat(flood)
                .filteredOn(call -> call.join().writeZxid() < other.join().writeZxid())
                .hasSizeLessThan(3);
        write(BILLING, null, 0, new Command.Delete(new ZnodePath("/billing/rates"), Expected.ANY));
    }

    @Test
    void smallSessionlessWritesAreSentTogether() {
        Command small = new Command.SetData(new ZnodePath("/shop"), null, Expected.ANY);
        List<CompletableFuture<ServerResponse>> burst =
                Stream.generate(() -> submit(SHOP, null, 0, small)).limit(100).toList();

        assertThat(done(burst.getLast())).isInstanceOf(Reply.Written.class);
    }

    private static Caller caller(String name) {
        return new Caller(List.of(new Identity(Identity.X509, "CN=" + name)));
    }

    private static Command create(String path, int bytes) {
        return new Command.Create(path, new byte[bytes], CreateMode.PERSISTENT, SessionId.NONE);
    }

    private static Command catalog(String root) {
        return create(root + "/catalog", CATALOG_BYTES);
    }

    /** A commit that changes nothing. */
    private static Command read(String root) {
        return new Command.Multi(List.of(new Command.ReadData(new ZnodePath(root + "/catalog"))));
    }

    private static RejectionReason reason(Reply reply) {
        assertThat(reply).isInstanceOf(Reply.Rejection.class);
        return ((Reply.Rejection) reply).reason();
    }

    private RequestPipeline pipeline() {
        return ensemble.cores.get(0).pipeline();
    }

    private Credential open(Caller caller) {
        OpenSessionParams params = new OpenSessionParams(SimEnsemble.SESSION_TIMEOUT_MS, "test", Map.of());
        Reply.SessionOpened opened =
                (Reply.SessionOpened) done(pipeline().unary().openSession(params, caller, 1_000));
        return new Credential(opened.sessionId(), opened.secret());
    }

    private CompletableFuture<ServerResponse> submit(Caller caller, Credential session, long number, Command command) {
        return pipeline().unary().submitUnary(new Request.Write(command, session, null, number), caller, 1_000);
    }

    private Reply write(Caller caller, Credential session, long number, Command command) {
        return done(submit(caller, session, number, command));
    }

    private Reply done(CompletableFuture<ServerResponse> call) {
        ensemble.time.advance(80);
        assertThat(call).isCompleted();
        return call.join().reply();
    }

    private void send(ScriptedClient client, int count, Command command) {
        for (int i = 0; i < count; i++) {
            client.send(new Request.Write(command, null));
        }
        ensemble.time.advance(200);
    }

    private long resultBytes() {
        return ensemble.oracle.state().footprint().results();
    }
}
