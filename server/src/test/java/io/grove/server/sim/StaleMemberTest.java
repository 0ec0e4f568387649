package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.access.AccessEdit;
import io.grove.access.PathMode;
import io.grove.command.Command;
import io.grove.command.FeatureLevel;
import io.grove.server.config.Settings;
import io.grove.server.pipeline.RequestPipeline;
import io.grove.server.pipeline.checks.Credentials;
import io.grove.server.pipeline.checks.Proof;
import io.grove.server.pipeline.stream.SessionStream;
import io.grove.server.pipeline.stream.WatchStream;
import io.grove.server.read.ContactMonitor;
import io.grove.server.request.OpenSessionParams;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.request.ServerResponse;
import io.grove.server.security.PasswordGuard;
import io.grove.server.session.OutboundFrame;
import io.grove.server.session.ResponseEncoder;
import io.grove.server.watch.Watch;
import io.grove.server.watch.WatchMode;
import io.grove.testing.States;
import io.grove.tree.Acl;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import io.grove.tree.Permission;
import io.grove.tree.Quota;
import io.grove.tree.SessionId;
import io.grove.tree.SystemPaths;
import io.grove.tree.ZnodePath;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A lagging member returns no non-retryable result that depends on its stale state. */
class StaleMemberTest {
    private static final ZnodePath CLOSED = new ZnodePath("/closed");
    private static final long SOON_MS = 300;
    private static final long CONTACT_LOST_MS = 6_000;

    private final SimEnsemble ensemble = SimEnsemble.withDefaultTiming(
            1, FeatureLevel.FIRST, config -> config.with(Settings.AUTHENTICATION_REQUIRED, true));
    private RequestPipeline leader;
    private SimNode stale;

    @BeforeEach
    void settle() {
        ensemble.time.advance(2_000);
        for (SimNode node : ensemble.nodes()) {
            if (ensemble.leads(node)) {
                leader = node.core().pipeline();
            } else {
                stale = node;
            }
        }
    }

    @Test
    void writeThatNeedsAFeatureLevelIsNotRejectedPermanently() {
        Request add = new Request.Write(new Command.Add(ZnodePath.ROOT, 1), null);
        assertThat(reply(stale.core().pipeline().unary().submitUnary(add, Caller.ANONYMOUS, 1_000)))
                .isInstanceOfSatisfying(
                        Reply.Rejection.class,
                        rejection -> assertThat(rejection.reason()).isEqualTo(RejectionReason.UNIMPLEMENTED));
        ensemble.log.cut(stale.id());
        closePath();
        ensemble.time.advance(CONTACT_LOST_MS);

        assertThat(reply(stale.core().pipeline().unary().submitUnary(add, Caller.ANONYMOUS, 1_000)))
                .isEqualTo(ContactMonitor.BEHIND);
    }

    @Test
    void aDigestThatWasJustBoundCountsAsAuthentication() {
        closePath();
        ensemble.log.cut(stale.id());
        bind(Workload.ANN.identities().get(0));
        Credentials credentials = stale.core().credentials();

        CompletableFuture<Proof> proof = credentials.examine(
                new PasswordGuard.Origin(Caller.ANONYMOUS, SessionId.NONE, null), Identity.DIGEST, Workload.CREDENTIAL);
        var rejection = proof.thenApply(done -> credentials.rejectionOfUnauthenticated(done.proven()));
        catchUp();

        assertThat(proof).isCompletedWithValueMatching(done -> done.rejection() == null);
        assertThat(rejection).isCompletedWithValue(null);
    }

    @Test
    void aWatchStreamGetsAGrantThatWasJustGiven() {
        closePath();
        ensemble.log.cut(stale.id());
        bind(Workload.ANN.identities().get(0));

        WatchStream stream = stale.core()
                .pipeline()
                .streams()
                .watch(
                        new Watch(1, CLOSED, WatchMode.PERSISTENT),
                        OptionalLong.empty(),
                        Workload.ANN,
                        ensemble.time,
                        () -> {});
        catchUp();

        assertThat(stream.outbox().poll()).isInstanceOf(OutboundFrame.Progress.class);
    }

    @Test
    void aWatchStreamEndsWhenItsMemberLosesContact() {
        WatchStream stream = watchRoot();
        assertThat(stream.outbox().poll()).isInstanceOf(OutboundFrame.Progress.class);

        ensemble.log.cut(stale.id());
        ensemble.time.advance(SOON_MS);
        assertThat(stream.outbox().poll()).isNull();
        ensemble.time.advance(CONTACT_LOST_MS);
        stream.progress();

        assertThat(stream.outbox().poll()).isEqualTo(new OutboundFrame.Ended(ContactMonitor.BEHIND));
    }

    @Test
    void watchStreamIsRejectedUntilItsMemberRegainsContact() {
        ensemble.log.cut(stale.id());
        ensemble.time.advance(CONTACT_LOST_MS);
        assertThat(watchRoot().outbox().poll()).isEqualTo(new OutboundFrame.Ended(ContactMonitor.BEHIND));

        catchUp();
        ensemble.time.advance(CONTACT_LOST_MS);
        assertThat(watchRoot().outbox().poll()).isInstanceOf(OutboundFrame.Progress.class);
    }

    private WatchStream watchRoot() {
        Watch watch = new Watch(1, ZnodePath.ROOT, WatchMode.PERSISTENT);
        return stale.core()
                .pipeline()
                .streams()
                .watch(watch, OptionalLong.empty(), Workload.ANN, ensemble.time, () -> {});
    }

    @Test
    void aWriteIsNotProposedWithoutAGroupThatWasBoundMeanwhile() {
        Identity group = new Identity(Identity.GROUP, "issuer/team");
        closePath();
        ensemble.log.cut(stale.id());
        bind(group);
        ensemble.time.advance(CONTACT_LOST_MS);

        Request create = new Request.Write(States.create("/closed/a", null), null);
        CompletableFuture<ServerResponse> write =
                stale.core().pipeline().unary().submitUnary(create, Caller.ANONYMOUS.with(group), 2_000);
        catchUp();

        assertThat(reply(write)).isEqualTo(ContactMonitor.BEHIND);
    }

    @Test
    void aStreamEndsInsteadOfProposingAWriteWithoutAGroupThatWasBoundMeanwhile() {
        Identity group = new Identity(Identity.GROUP, "issuer/team");
        closePath();
        SessionStream stream = openAtStale(Caller.ANONYMOUS.with(group));
        ensemble.log.cut(stale.id());
        bind(group);
        stayWithoutContact(stream);

        stream.submit(1, 1, new Request.Write(States.create("/closed/a", null), null));

        assertThat(stream.outbox().poll()).isEqualTo(new OutboundFrame.Ended(ContactMonitor.BEHIND));
    }

    @Test
    void aSessionsWatchWaitsForAGrantThatWasGivenMeanwhile() {
        Identity group = new Identity(Identity.GROUP, "issuer/team");
        closePath();
        SessionStream stream = openAtStale(Caller.ANONYMOUS.with(group));
        ensemble.log.cut(stale.id());
        bind(group);
        stayWithoutContact(stream);

        stream.submit(1, 0, new Request.AddWatch(new Watch(1, CLOSED, WatchMode.PERSISTENT), OptionalLong.empty()));
        catchUp();

        assertThat(ConfirmationsTest.frames(stream))
                .filteredOn(frame -> !(frame instanceof OutboundFrame.Progress))
                .singleElement()
                .isInstanceOfSatisfying(
                        OutboundFrame.ResponseFrame.class,
                        frame -> assertThat(frame.response().isRejected()).isFalse());
    }

    private SessionStream openAtStale(Caller caller) {
        SessionStream stream =
                stale.core().pipeline().streams().connect(caller, ensemble.time, () -> {}, ResponseEncoder.NONE);
        stream.open(new OpenSessionParams(SimEnsemble.SESSION_TIMEOUT_MS, "test", Map.of()));
        ensemble.time.advance(SOON_MS);
        assertThat(stream.outbox().poll()).isInstanceOf(OutboundFrame.Opened.class);
        return stream;
    }

    private void stayWithoutContact(SessionStream stream) {
        ensemble.time.advance(CONTACT_LOST_MS - 2 * SOON_MS);
        assertThat(stale.core().isInContact()).isFalse();
        assertThat(stream.outbox().poll()).isNull();
    }

    @Test
    void aMemberThatHasJustStartedDoesNotAssumeThatThereIsNoPolicy() {
        stale.crash();
        closePath();
        stale.restart();

        CompletableFuture<ServerResponse> synced =
                stale.core().pipeline().unary().awaitNewestPolicy(Caller.ANONYMOUS, 2_000);
        long zxid = ensemble.oracle.zxid();
        catchUp();

        assertThat(synced).isCompletedWithValueMatching(response -> !response.isRejected() && response.zxid() >= zxid);
    }

    @Test
    void aStaleMemberDoesNotAssumeThatNoZnodeIsProtected() {
        ensemble.log.cut(stale.id());
        write(States.create(CLOSED.value(), null));
        write(new Command.SetAcl(CLOSED, Acl.WORLD_READ, OptionalLong.empty()));
        long zxid = ensemble.oracle.zxid();
        RequestPipeline pipeline = stale.core().pipeline();
        Command limit = new Command.SetQuota(CLOSED, Quota.NONE);

        var killed = pipeline.unary().killSession(new SessionId(1L << 40), true, Caller.ANONYMOUS, 2_000);
        var limited = pipeline.unary().submitUnary(new Request.Write(limit, null), Caller.ANONYMOUS, 2_000);
        var synced = pipeline.unary().awaitNewestPolicy(Caller.ANONYMOUS, 2_000);
        catchUp();

        assertThat(List.of(reply(killed), reply(limited)))
                .allSatisfy(reply -> assertThat(reply.toString()).contains("operator.auth"));
        assertThat(synced).isCompletedWithValueMatching(response -> !response.isRejected() && response.zxid() >= zxid);
    }

    @Test
    void aStaleMemberDoesNotLetAStrangerSucceedTheLastAdministrator() {
        write(new Command.SetAcl(SystemPaths.ZOOKEEPER, Acl.WORLD_READ, OptionalLong.empty()));
        SessionStream stream = openAtStale(Caller.ANONYMOUS.with(new Identity(Identity.X509, "CN=eve")));
        ensemble.log.cut(stale.id());
        write(new Command.SetAcl(SystemPaths.ZOOKEEPER, Acl.OPEN, OptionalLong.empty()));
        Command restrict = new Command.SetAcl(SystemPaths.ZOOKEEPER, Acl.WORLD_READ, OptionalLong.empty());

        stream.submit(1, 1, new Request.Write(restrict, null));
        catchUp();

        assertThat(stale.core().state().hasAdministrators()).isFalse();
        assertThat(String.valueOf(stream.outbox().poll())).contains("NO_AUTH");
    }

    @Test
    void possiblyMigratedSessionIsNotRejectedPermanently() {
        ensemble.log.cut(stale.id());
        ensemble.time.advance(CONTACT_LOST_MS);

        assertThat(reply(stale.core().pipeline().unary().killSession(new SessionId(-1), true, Caller.ENSEMBLE, 1_000)))
                .isEqualTo(ContactMonitor.BEHIND);
    }

    private void closePath() {
        succeed(leader.unary().raiseFeatureLevel(FeatureLevel.ACCESS, Caller.ENSEMBLE, 1_000));
        write(States.create(CLOSED.value(), null));
        write(new Command.SetAcl(SystemPaths.ZOOKEEPER, Acl.WORLD_READ, OptionalLong.empty()));
        change(
                new AccessEdit.AddRole("team"),
                new AccessEdit.SetMode(CLOSED, PathMode.CLOSED),
                new AccessEdit.SetGrant("team", CLOSED, Permission.ALL));
    }

    private void bind(Identity identity) {
        change(new AccessEdit.Bind("team", identity));
    }

    private void change(AccessEdit... edits) {
        succeed(leader.unary()
                .changeAccess(new Command.ChangeAccess(List.of(edits), OptionalLong.empty()), Caller.ENSEMBLE, 1_000));
    }

    private void write(Command command) {
        succeed(leader.unary().submitUnary(new Request.Write(command, null), Caller.ENSEMBLE, 1_000));
    }

    private void succeed(CompletableFuture<ServerResponse> call) {
        assertThat(reply(call)).isNotInstanceOf(Reply.Rejection.class);
    }

    private Reply reply(CompletableFuture<ServerResponse> call) {
        ensemble.time.advance(SOON_MS);
        assertThat(call).isDone();
        return call.join().reply();
    }

    private void catchUp() {
        ensemble.heal();
        ensemble.time.advance(3 * SOON_MS);
    }
}
