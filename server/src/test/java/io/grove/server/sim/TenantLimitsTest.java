package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.access.AccessEdit;
import io.grove.access.PathMode;
import io.grove.access.Tenant.Limits;
import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.Expected;
import io.grove.command.TenantStep;
import io.grove.machine.CoordinationMachine;
import io.grove.machine.MachineState;
import io.grove.machine.TenantCopy;
import io.grove.server.pipeline.RequestPipeline;
import io.grove.server.request.ClientKind;
import io.grove.server.request.Consistency;
import io.grove.server.request.Query;
import io.grove.server.request.ReadOptions;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.request.ServerResponse;
import io.grove.server.watch.Watch;
import io.grove.server.watch.WatchEventType;
import io.grove.server.watch.WatchMode;
import io.grove.testing.States;
import io.grove.tree.Caller;
import io.grove.tree.CreateMode;
import io.grove.tree.Identity;
import io.grove.tree.Permission;
import io.grove.tree.SessionId;
import io.grove.tree.ZnodePath;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests how members enforce tenant limits, on three members in simulated time. */
class TenantLimitsTest {
    private static final Caller ANN = caller("ann");
    private static final Caller BEN = caller("ben");

    private final SimEnsemble ensemble = new SimEnsemble(1, new SimBounds(100, 100_000, 2_000));
    private final SimTenants tenants = new SimTenants(ensemble);

    private static Caller caller(String name) {
        return new Caller(List.of(new Identity(Identity.X509, "CN=" + name)));
    }

    private void limit(String tenant, Caller owner, Limits limits) {
        tenants.apply(SimTenants.edits(tenant, owner.identities().get(0), limits));
    }

    private static Limits rate(long perSecond, long burst) {
        return new Limits(0, 0, 0, 0, perSecond, burst);
    }

    private static Request set(String path) {
        return new Request.Write(new Command.SetData(new ZnodePath(path), null, Expected.ANY), null);
    }

    private static Request get(String path) {
        return new Request.Read(new Query.Get(new ZnodePath(path)), new ReadOptions(Consistency.SESSION, 0));
    }

    private static Request watch(long id, String path, OptionalLong from) {
        return new Request.AddWatch(new Watch(id, new ZnodePath(path), WatchMode.PERSISTENT), from);
    }

    private CompletableFuture<ServerResponse> unary(Caller caller, Request request) {
        return ensemble.cores.get(0).pipeline().unary().submitUnary(request, caller, 1_000);
    }

    private static int responses(List<ScriptedClient> clients) {
        return clients.stream().mapToInt(client -> client.replies.size()).sum();
    }

    private List<ScriptedClient> clients(int count, Caller caller) {
        return IntStream.range(0, count)
                .mapToObj(i -> new ScriptedClient(ensemble, i % 3, caller, ClientKind.GROVE))
                .toList();
    }

    @Test
    void writeRateLimitIsEnsembleWideAndFollowsChanges() {
        limit("a", ANN, rate(100, 1));
        List<ScriptedClient> clients = clients(6, ANN);
        clients.forEach(client -> client.repeat(set("/a")));
        ensemble.time.advance(2_000);

        int before = responses(clients);
        ensemble.time.advance(4_000);
        assertThat(responses(clients) - before).isBetween(380, 420);

        limit("a", ANN, rate(20, 1));
        before = responses(clients);
        ensemble.time.advance(4_000);
        assertThat(responses(clients) - before).isBetween(70, 90);
        assertThat(clients).allMatch(client -> client.end == null);
    }

    @Test
    void callBeyondTheBurstIsRejectedWithTenantLimitAndRetryDelay() {
        limit("a", ANN, rate(2, 3));

        List<Reply> replies = IntStream.range(0, 4)
                .mapToObj(i -> unary(ANN, get("/a")).join().reply())
                .toList();

        assertThat(replies.subList(0, 3)).allMatch(Reply.Node.class::isInstance);
        assertThat(((Reply.Rejection) replies.get(3)).metadata())
                .isEqualTo(
                        Map.of("tenant", "a", "limited_by", "tenant_requests", "limit", "2", "retry_after_ms", "500"));
        ensemble.time.advance(500);
        assertThat(unary(ANN, get("/a")).join().isRejected()).isFalse();
    }

    @Test
    void unauthorizedCallersConsumeNoTenantResources() {
        limit("a", ANN, new Limits(0, 0, 1, 1, 1, 1));
        ScriptedClient stranger = new ScriptedClient(ensemble, 0, BEN, ClientKind.GROVE);
        for (int i = 1; i <= 20; i++) {
            stranger.send(set("/a")).send(get("/a")).send(watch(i, "/a", OptionalLong.empty()));
        }
        ensemble.time.advance(300);

        assertThat(stranger.replies)
                .hasSize(60)
                .allMatch(reply -> ((Reply.Rejection) reply).reason() == RejectionReason.NO_AUTH);
        assertThat(ensemble.cores).allMatch(core -> core.tenantUse("a").requests() == 0);
        assertThat(ensemble.oracle.state().sessions().countOf("a")).isZero();
        assertThat(unary(ANN, get("/a")).join().isRejected()).isFalse();
    }

    @Test
    void quietClientIsNotStarvedByABusyClient() {
        limit("a", ANN, rate(50, 1));
        ScriptedClient busy = new ScriptedClient(ensemble, 0, ANN, ClientKind.GROVE);
        ScriptedClient quiet = new ScriptedClient(ensemble, 0, ANN, ClientKind.GROVE);
        IntStream.range(0, 50).forEach(i -> busy.send(get("/a")));

        quiet.send(get("/a"));
        ensemble.time.advance(600);

        assertThat(quiet.replies).hasSize(1);
        assertThat(busy.replies).hasSizeLessThan(20);
    }

    @Test
    void deletingAndClosingDoNotWait() {
        limit("a", ANN, Limits.NONE);
        ScriptedClient holder = new ScriptedClient(ensemble, 0, ANN, ClientKind.GROVE)
                .send(new Request.Write(States.create("/a/lock", null), null));
        ensemble.time.advance(300);
        limit("a", ANN, rate(1, 1));
        clients(9, ANN).forEach(client -> client.repeat(set("/a")));

        holder.send(new Request.Write(new Command.Delete(new ZnodePath("/a/lock"), Expected.ANY), null));
        holder.stream.close(0);
        ensemble.time.advance(300);

        assertThat(holder.replies).hasSize(2).allMatch(Reply.Written.class::isInstance);
        assertThat(ensemble.oracle.closeReason(holder.session)).isEqualTo(Command.CloseReason.CLIENT);
    }

    @Test
    void throttledGroveClientTimesOutWhileAZooKeeperClientKeepsWaiting() {
        limit("a", ANN, rate(1, 1));
        ScriptedClient reader = new ScriptedClient(ensemble, 0, ANN, ClientKind.GROVE);
        ScriptedClient writer = new ScriptedClient(ensemble, 1, ANN, ClientKind.GROVE);
        ScriptedClient old = new ScriptedClient(ensemble, 2, ANN, ClientKind.ZOOKEEPER);
        for (int i = 0; i < 15; i++) {
            reader.send(get("/a"));
            writer.send(set("/a"));
            old.send(i % 2 == 0 ? set("/a") : get("/a"));
        }

        ensemble.time.advance(25_000);

        assertThat(reader.replies)
                .hasSize(15)
                .last()
                .isInstanceOfSatisfying(
                        Reply.Rejection.class,
                        rejection -> assertThat(rejection.message()).contains("the tenant a"));
        assertThat(reader.end).isNull();
        assertThat(writer.end).isNull();
        assertThat(writer.replies)
                .hasSize(15)
                .last()
                .isInstanceOfSatisfying(
                        Reply.Rejection.class,
                        rejection -> assertThat(rejection.metadata()).containsEntry("limited_by", "tenant_requests"));
        assertThat(ensemble.oracle.state().tree().find(new ZnodePath("/a")).version())
                .as("a refused write is not applied")
                .isEqualTo(8
                        + writer.replies.stream()
                                .filter(Reply.Written.class::isInstance)
                                .count());
        assertThat(old.replies).hasSize(15).noneMatch(Reply.Rejection.class::isInstance);
        assertThat(ensemble.cores).allMatch(core -> core.counts().requestsInFlight() == 0);
    }

    @Test
    void largeWriteThatCannotBeAdmittedIsStillRejectedOnlyAtTheTimeout() {
        limit("a", ANN, rate(10, 1));
        Command.Operation set = new Command.SetData(new ZnodePath("/a"), null, Expected.ANY);
        Request large = new Request.Write(new Command.Multi(Collections.nCopies(20, set)), null);
        List<ScriptedClient> clients = IntStream.range(0, 6)
                .mapToObj(i -> new ScriptedClient(ensemble, 0, ANN, ClientKind.GROVE))
                .toList();

        clients.forEach(client -> client.send(large));
        ensemble.time.advance(2_500);
        assertThat(clients).flatMap(client -> client.replies).noneMatch(Reply.Rejection.class::isInstance);
        assertThat(ensemble.cores.get(0).tenantUse("a").delayed())
                .as("only these keep their data")
                .isEqualTo(2);
        ensemble.time.advance(1_000);

        assertThat(clients)
                .flatMap(client -> client.replies)
                .hasSize(6)
                .filteredOn(Reply.Written.class::isInstance)
                .hasSize(1);
        assertThat(ensemble.oracle.state().tree().find(new ZnodePath("/a")).version())
                .isEqualTo(20);
    }

    @Test
    void sessionLimitIsEnsembleWideAndExemptsAdministrators() {
        limit("a", ANN, new Limits(0, 0, 2, 0, 0, 0));
        List<ScriptedClient> clients = clients(6, ANN);
        clients.forEach(client -> client.send(get("/a")));
        ensemble.time.advance(300);
        ScriptedClient administrator =
                new ScriptedClient(ensemble, 0, Caller.ENSEMBLE, ClientKind.GROVE).send(set("/a"));
        clients.forEach(client -> client.send(set("/a")));
        ensemble.time.advance(300);

        assertThat(ensemble.oracle.state().sessions().countOf("a")).isEqualTo(2);
        assertThat(clients)
                .filteredOn(client -> client.replies.get(1) instanceof Reply.Rejection)
                .hasSize(4)
                .allSatisfy(client -> assertThat(((Reply.Rejection) client.replies.get(1)).metadata())
                        .containsEntry("limited_by", "tenant_sessions"));
        assertThat(administrator.replies).singleElement().isInstanceOf(Reply.Written.class);
        assertThat(new ScriptedClient(ensemble, 0, ANN, ClientKind.ZOOKEEPER).stream.submit(1, 0, get("/a")))
                .as("it has to wait")
                .isNotNull();
    }

    @Test
    void watchesCountFromBeforeTheSessionJoinedUntilItEnds() {
        limit("a", ANN, new Limits(0, 0, 0, 2, 0, 0));
        ScriptedClient client = new ScriptedClient(ensemble, 0, ANN, ClientKind.GROVE);

        client.send(watch(1, "/open", OptionalLong.empty()))
                .send(watch(2, "/a", OptionalLong.empty()))
                .send(watch(3, "/a", OptionalLong.empty()));
        ensemble.time.advance(300);

        assertThat(client.replies.subList(0, 2)).allMatch(Reply.WatchAdded.class::isInstance);
        assertThat(((Reply.Rejection) client.replies.get(2)).metadata()).containsEntry("limited_by", "tenant_watches");
        client.stream.disconnected();
        assertThat(ensemble.cores.get(0).tenantUse("a").watches()).isZero();
    }

    @Test
    void aWatchResumesBehindMoreWritesOfAnotherTenantThanTheHistoryHolds() {
        limit("a", ANN, Limits.NONE);
        limit("b", BEN, Limits.NONE);
        OptionalLong seen = OptionalLong.of(ensemble.oracle.zxid());
        ScriptedClient quiet = new ScriptedClient(ensemble, 0, ANN, ClientKind.GROVE).send(set("/a"));
        ScriptedClient noisy = new ScriptedClient(ensemble, 0, BEN, ClientKind.GROVE).repeat(set("/b"));
        ensemble.time.advance(8_000);
        assertThat(noisy.replies).hasSizeGreaterThan(200);

        quiet.send(watch(1, "/a", seen));
        noisy.send(watch(1, "/b", seen));
        ensemble.time.advance(300);

        assertThat(quiet.events).containsExactly(WatchEventType.NODE_DATA_CHANGED);
        assertThat(noisy.events).startsWith(WatchEventType.RESYNC);
    }

    @Test
    void anOwnerCanNeitherDisconnectOthersNorFloodThePolicy() {
        limit("a", ANN, Limits.NONE);
        limit("b", BEN, Limits.NONE);
        ScriptedClient other = new ScriptedClient(ensemble, 0, BEN, ClientKind.GROVE).send(get("/b"));
        RequestPipeline pipeline = ensemble.cores.get(0).pipeline();

        List<CompletableFuture<ServerResponse>> changes = IntStream.range(0, 30)
                .mapToObj(i -> i % 2 == 0
                        ? List.<AccessEdit>of(
                                new AccessEdit.AddRole("a.x"), new AccessEdit.Bind("a.x", Identity.ANYONE))
                        : List.<AccessEdit>of(new AccessEdit.RemoveRole("a.x")))
                .map(edits -> pipeline.unary()
                        .changeAccess(new Command.ChangeAccess(edits, OptionalLong.empty()), ANN, 1_000))
                .toList();
        ensemble.time.advance(500);

        assertThat(changes).filteredOn(change -> !change.join().isRejected()).hasSize(20);
        assertThat(other.end).isNull();
    }

    @Test
    void deletionsThatFailAreLimited() {
        limit("a", ANN, rate(1, 1));
        var _ = unary(ANN, new Request.Write(States.create("/a/x", null), null));
        ensemble.time.advance(300);
        ZnodePath path = new ZnodePath("/a/x");
        Command.Delete delete = new Command.Delete(path, Expected.ANY);

        assertThat(List.of(
                        new Command.Delete(path.child("missing"), Expected.ANY),
                        new Command.Delete(path, Expected.version(OptionalLong.of(7))),
                        new Command.Delete(path.parent(), Expected.ANY),
                        new Command.DeleteTree(path.parent(), Expected.ANY, 1),
                        new Command.Multi(List.of(delete, delete)),
                        new Command.Multi(List.of(new Command.CheckNotExists(path), delete))))
                .allMatch(
                        command -> unary(ANN, new Request.Write(command, null)).isDone(), "refused at once");
        Command all = new Command.Multi(List.of(delete, new Command.Delete(path.parent(), Expected.ANY)));
        CompletableFuture<ServerResponse> deletion = unary(ANN, new Request.Write(all, null));
        ensemble.time.advance(300);
        assertThat(deletion.join().reply()).isInstanceOf(Reply.Written.class);
    }

    @Test
    void rejectionsOutsideAnyTenantAreChargedToTheSessionsTenant() {
        limit("a", ANN, Limits.NONE);
        tenants.apply(List.of(new AccessEdit.SetMode(new ZnodePath("/closed"), PathMode.CLOSED)));
        ScriptedClient client = new ScriptedClient(ensemble, 0, ANN, ClientKind.GROVE).send(get("/a"));
        long before = ensemble.cores.get(0).tenantUse("a").requests();

        client.send(set("/closed")).send(get("/closed")).send(watch(1, "/closed", OptionalLong.empty()));
        client.send(set("/open")).send(get("/open"));

        assertThat(ensemble.cores.get(0).tenantUse("a").requests()).isEqualTo(before + 3);
    }

    @Test
    void sessionWithALockThatPredatesTheTenantNeedsNoSlot() {
        ScriptedClient holder = new ScriptedClient(ensemble, 0, ANN, ClientKind.ZOOKEEPER)
                .send(new Request.Write(States.create("/a", null), null))
                .send(new Request.Write(
                        new Command.Create("/a/lock", null, CreateMode.EPHEMERAL, SessionId.NONE), null));
        ensemble.time.advance(300);
        limit("a", ANN, new Limits(0, 0, 1, 0, 0, 0));
        new ScriptedClient(ensemble, 0, ANN, ClientKind.GROVE).send(get("/a"));

        holder.send(get("/a/lock"));

        ensemble.time.advance(300);
        assertThat(holder.replies).last().isInstanceOf(Reply.Node.class);
    }

    @Test
    void zooKeepersClientGetsItsWatchesBackBeyondTheLimit() {
        limit("a", ANN, new Limits(0, 0, 0, 1, 0, 0));
        List<Watch> watches = List.of(
                new Watch(0, new ZnodePath("/a"), WatchMode.PERSISTENT),
                new Watch(0, new ZnodePath("/a"), WatchMode.ONE_SHOT_CHILDREN));

        ScriptedClient client = new ScriptedClient(ensemble, 0, ANN, ClientKind.ZOOKEEPER)
                .send(new Request.RearmWatches(ensemble.oracle.zxid(), watches))
                .send(watch(0, "/a/new", OptionalLong.empty()));

        ensemble.time.advance(300);
        assertThat(client.replies).hasExactlyElementsOfTypes(Reply.WatchAdded.class, Reply.Rejection.class);
    }

    @Test
    void watchStreamsThatWaitForAZxidKeepTheLimit() {
        limit("a", ANN, new Limits(0, 0, 0, 2, 0, 0));
        Watch watch = new Watch(1, new ZnodePath("/a"), WatchMode.PERSISTENT);
        OptionalLong next = OptionalLong.of(ensemble.oracle.zxid() + 1);
        for (int i = 0; i < 5; i++) {
            ensemble.cores.get(0).pipeline().streams().watch(watch, next, ANN, task -> {}, () -> {});
        }

        var _ = unary(ANN, set("/a"));
        ensemble.time.advance(300);

        assertThat(ensemble.cores.get(0).tenantUse("a").watches()).isEqualTo(2);
    }

    @Test
    void ownerCannotExhaustAnotherOwnersPolicyChangeLimitByBindingIt() {
        limit("a", ANN, Limits.NONE);
        limit("b", BEN, Limits.NONE);
        RequestPipeline pipeline = ensemble.cores.get(0).pipeline();
        AccessEdit bind = new AccessEdit.Bind("a.owner", BEN.identities().get(0));
        for (int i = 0; i < 20; i++) {
            var _ = pipeline.unary().changeAccess(change(bind), ANN, 1_000);
        }
        ensemble.time.advance(300);

        CompletableFuture<ServerResponse> own =
                pipeline.unary().changeAccess(change(new AccessEdit.AddRole("b.x")), BEN, 1_000);

        ensemble.time.advance(300);
        assertThat(own.join().isRejected()).isFalse();
    }

    @Test
    void reattachedSessionRestoresItsWatchesAndGetsAFinalRejection() {
        limit("a", ANN, rate(1, 1));
        ScriptedClient first = new ScriptedClient(ensemble, 0, ANN, ClientKind.GROVE).send(set("/a"));
        IntStream.range(0, 9).forEach(i -> first.send(set("/a")));
        ensemble.time.advance(3_500);
        assertThat(((Reply.Rejection) first.replies.get(9)).reason()).isEqualTo(RejectionReason.OVERLOADED);
        limit("a", ANN, new Limits(0, 0, 0, 2, 1, 1));

        ScriptedClient again = new ScriptedClient(ensemble, 1, ANN, ClientKind.GROVE, first.credential);
        OptionalLong seen = OptionalLong.of(ensemble.oracle.zxid());
        IntStream.range(1, 21).forEach(i -> again.send(watch(i, "/a", seen)));
        ensemble.time.advance(300);
        assertThat(again.replies).hasSize(20).allMatch(Reply.WatchAdded.class::isInstance);

        again.writeNumber = 9;
        again.send(set("/a")).send(watch(21, "/a", seen));
        ensemble.time.advance(3_500);
        assertThat(again.replies.get(20)).isEqualTo(first.replies.get(9));
        assertThat(((Reply.Rejection) again.replies.get(20)).metadata())
                .as("without it, libraries would send the write again without end")
                .containsKey("tenant");
        assertThat(again.replies.get(21)).isInstanceOf(Reply.Rejection.class);
    }

    private static Request lock(String path) {
        return new Request.Write(new Command.Create(path, null, CreateMode.EPHEMERAL, SessionId.NONE), null);
    }

    private void grant(String role, Identity member, String path, int permissions) {
        tenants.apply(List.of(
                new AccessEdit.AddRole(role),
                new AccessEdit.SetGrant(role, new ZnodePath(path), permissions),
                new AccessEdit.Bind(role, member)));
    }

    /** The tenant of a new session after these requests. */
    private String tenantAfter(Caller caller, Request... requests) {
        ScriptedClient client = new ScriptedClient(ensemble, 0, caller, ClientKind.GROVE);
        List.of(requests).forEach(client::send);
        ensemble.time.advance(300);
        assertThat(client.replies).hasSize(requests.length);
        return ensemble.oracle.state().sessions().tenantOf(client.session);
    }

    @Test
    void readingASharedTenantAssignsNoSessionToIt() {
        limit("a", ANN, Limits.NONE);
        limit("b", BEN, Limits.NONE);
        grant("b.readers", Identity.ANYONE, "/b", Permission.READ.bit());
        Request checkedWrite = new Request.Write(
                new Command.Multi(List.of(
                        new Command.CheckNotExists(new ZnodePath("/b/stop")),
                        new Command.SetData(new ZnodePath("/a"), null, Expected.ANY))),
                null);

        assertThat(tenantAfter(ANN, get("/b"), watch(1, "/b", OptionalLong.empty()), set("/b")))
                .isEmpty();
        assertThat(tenantAfter(caller("reader"), get("/b"))).isEmpty();
        assertThat(tenantAfter(ANN, get("/b"), get("/a"))).isEqualTo("a");
        assertThat(tenantAfter(ANN, checkedWrite)).isEqualTo("a");
    }

    @Test
    void aWriteGrantInASharedTenantDoesNotCaptureReaders() {
        limit("a", ANN, Limits.NONE);
        limit("b", BEN, Limits.NONE);
        grant("b.all", Identity.ANYONE, "/b", Permission.ALL);
        assertThat(tenantAfter(caller("stranger"), get("/b"))).isEmpty();
        assertThat(tenantAfter(ANN, get("/b"), get("/a"))).isEqualTo("a");

        grant("b.guests", ANN.identities().get(0), "/b", Permission.ALL);
        grant("legacy", BEN.identities().get(0), "/legacy", Permission.ALL);

        assertThat(tenantAfter(ANN, get("/b"), set("/a"))).isEqualTo("a");
        assertThat(tenantAfter(BEN, get("/b"))).isEmpty();
    }

    @Test
    void aSessionThatOnlyReadsFollowsANewGrant() {
        limit("b", BEN, Limits.NONE);
        grant("b.readers", Identity.ANYONE, "/b", Permission.READ.bit());
        ScriptedClient client = new ScriptedClient(ensemble, 0, ANN, ClientKind.GROVE).send(get("/b"));
        limit("a", ANN, Limits.NONE);

        client.send(get("/a"));

        ensemble.time.advance(300);
        assertThat(ensemble.oracle.state().sessions().tenantOf(client.session)).isEqualTo("a");
    }

    @Test
    void aTenantThatLeavesSparesSessionsWhoseLocksAreElsewhere() {
        limit("a", ANN, Limits.NONE);
        limit("b", BEN, Limits.NONE);
        grant("b.all", Identity.ANYONE, "/b", Permission.ALL);
        new ScriptedClient(ensemble, 0, ANN, ClientKind.GROVE).send(set("/b")).send(lock("/a/lock"));
        ScriptedClient own = new ScriptedClient(ensemble, 0, BEN, ClientKind.GROVE).send(set("/b"));
        ScriptedClient guest = new ScriptedClient(ensemble, 0, ANN, ClientKind.GROVE)
                .send(set("/a"))
                .send(lock("/b/lock"));
        ensemble.time.advance(300);

        MachineState state = ensemble.oracle.state();
        assertThat(TenantCopy.sessionsOf(state, state.access().tenants().get("b")))
                .containsExactly(own.session, guest.session);
    }

    /**
     * Such a session exists when a tenant move has spared it, and it releases its lock after the tenant was frozen for
     * the move.
     */
    @Test
    void aSessionWithoutEphemeralsInATenantThatHasLeftDoesNotPreventItsCopy() {
        limit("b", BEN, Limits.NONE);
        new ScriptedClient(ensemble, 0, BEN, ClientKind.GROVE).send(set("/b"));
        ensemble.time.advance(300);
        CommandEnvelope leave = CommandEnvelope.ofEnsemble(new Command.MoveTenant(TenantStep.LEAVE, "b", 1));

        MachineState left =
                CoordinationMachine.apply(ensemble.oracle.state(), 0, leave).next();

        assertThat(left.sessions().countOf("b")).isOne();
        assertThat(left.access().tenants().get("b").moveState().isAway()).isTrue();
        assertThat(TenantCopy.of(left, "b", omission -> {}).tenant().name()).isEqualTo("b");
    }

    @Test
    void aZooKeeperClientThatWaitsForASlotIsCountedOnce() {
        limit("a", ANN, new Limits(0, 0, 1, 0, 0, 0));
        new ScriptedClient(ensemble, 0, ANN, ClientKind.GROVE).send(get("/a"));
        ScriptedClient waiting = new ScriptedClient(ensemble, 0, ANN, ClientKind.ZOOKEEPER);

        for (int retry = 0; retry < 3; retry++) {
            assertThat(waiting.stream.submit(1, 0, get("/a"))).isNotNull();
        }

        assertThat(ensemble.cores.get(0).tenantUse("a").rejected()).isEqualTo(1);
    }

    private static Command.ChangeAccess change(AccessEdit edit) {
        return new Command.ChangeAccess(List.of(edit), OptionalLong.empty());
    }
}
