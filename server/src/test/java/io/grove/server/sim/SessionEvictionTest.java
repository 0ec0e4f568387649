package io.grove.server.sim;

import static io.grove.server.sim.SimEnsemble.SESSIONS_MAX;
import static org.assertj.core.api.Assertions.assertThat;

import io.grove.access.Tenant.Limits;
import io.grove.command.Command;
import io.grove.server.pipeline.RequestPipeline;
import io.grove.server.pipeline.sessions.ConnectionReserve;
import io.grove.server.pipeline.stream.SessionStream;
import io.grove.server.request.Credential;
import io.grove.server.request.OpenSessionParams;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.request.ServerResponse;
import io.grove.server.session.OutboundFrame;
import io.grove.server.session.ResponseEncoder;
import io.grove.session.SessionTable;
import io.grove.tree.Caller;
import io.grove.tree.CreateMode;
import io.grove.tree.Identity;
import io.grove.tree.SessionId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Sessions without a tenant cannot fill an ensemble that has tenants. Each test ends within one session timeout. */
@AtBothLevels
class SessionEvictionTest {
    private static final OpenSessionParams PARAMS = new OpenSessionParams(SimEnsemble.SESSION_TIMEOUT_MS, "", Map.of());
    private static final Identity ANN = new Identity(Identity.X509, "CN=ann");
    private static final Identity BEN = new Identity(Identity.X509, "CN=ben");

    private final SimEnsemble ensemble;
    private final SimTenants tenants;
    private int addresses;

    SessionEvictionTest(int featureLevel) {
        ensemble = new SimEnsemble(1, new SimBounds(100, 100_000, 2_000), featureLevel);
        tenants = new SimTenants(ensemble);
    }

    private void addTenant() {
        tenants.apply(SimTenants.edits("b", BEN, Limits.NONE));
    }

    private RequestPipeline member(int index) {
        return ensemble.cores.get(index % 3).pipeline();
    }

    private SessionTable sessions() {
        return ensemble.oracle.state().sessions();
    }

    private Caller atNewAddress(Identity user) {
        addresses++;
        return new Caller(List.of(new Identity(Identity.IP, "10.0." + addresses / 256 + "." + addresses % 256), user));
    }

    private SessionStream open(int member, Identity user) {
        SessionStream stream = member(member)
                .streams()
                .connectUnnumbered(atNewAddress(user), task -> {}, () -> {}, ResponseEncoder.NONE);
        stream.open(PARAMS);
        return stream;
    }

    /** Opens sessions through all members. */
    private List<SessionStream> open(Identity user, int count) {
        List<SessionStream> streams = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            streams.add(open(i, user));
            ensemble.time.advance(3);
        }
        ensemble.time.advance(200);
        return streams;
    }

    private Reply openUnary(Caller caller) {
        CompletableFuture<ServerResponse> call = member(0).unary().openSession(PARAMS, caller, 500);
        ensemble.time.advance(100);
        return call.getNow(null).reply();
    }

    private static Request lock(String path) {
        return new Request.Write(new Command.Create(path, null, CreateMode.EPHEMERAL, SessionId.NONE), null);
    }

    @Test
    void aLeakEndsOnlySessionsOfItsOwnUser() {
        addTenant();
        List<SessionStream> others = new ArrayList<>();
        for (int round = 0; round < 6; round++) {
            others.addAll(open(BEN, 5));
            open(ANN, SESSIONS_MAX / 4);
        }

        assertThat(others).noneMatch(stream -> stream.outbox().isEnded());
        assertThat(sessions().clientCount()).isBetween(SESSIONS_MAX / 2, SESSIONS_MAX * 7 / 10);
    }

    /** Opens sessions that ask for a slot in Ben's tenant, which allows only one session. */
    private List<SessionStream> leak(int count) {
        tenants.apply(SimTenants.edits("b", BEN, new Limits(0, 0, 1, 0, 0, 0)));
        List<SessionStream> streams = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            SessionStream stream = open(i, BEN);
            ensemble.time.advance(30);
            stream.submit(1, 1, lock("/b/" + i));
            streams.add(stream);
        }
        ensemble.time.advance(200);
        return streams;
    }

    @Test
    void excessTenantSessionsAreEvictedBeforeALargerUsersSessions() {
        List<SessionStream> readers = open(ANN, SESSIONS_MAX * 2 / 5);

        assertThat(leak(SESSIONS_MAX / 4)).anyMatch(stream -> stream.outbox().isEnded());
        assertThat(readers).noneMatch(stream -> stream.outbox().isEnded());
    }

    @Test
    void excessTenantSessionsAreEvictedWhenTheirMemberRunsOutOfConnections() {
        List<SessionStream> readers = open(ANN, 30);
        ensemble.cores.forEach(core -> core.pipeline().followFreeConnections(() -> 2));

        assertThat(leak(30)).filteredOn(stream -> !stream.outbox().isEnded()).hasSizeLessThan(16);
        assertThat(readers).noneMatch(stream -> stream.outbox().isEnded());
    }

    @Test
    void idleSessionsOfOneUserCannotTakeTheLastConnections() {
        addTenant();
        List<SessionStream> readers = open(ANN, 6);
        ensemble.cores.forEach(core -> core.pipeline().followFreeConnections(() -> 2));

        assertThat(open(BEN, 150))
                .filteredOn(stream -> !stream.outbox().isEnded())
                .hasSizeLessThan(75);
        assertThat(readers).noneMatch(stream -> stream.outbox().isEnded());
    }

    /** The connections of a member that has reached its admission limit. */
    private static final class ReserveInUse implements ConnectionReserve {
        private int attached;
        private long used = 20;

        @Override
        public boolean admitsSession(String address) {
            return false;
        }

        @Override
        public long freeForNewSessions() {
            return 0;
        }

        @Override
        public long used() {
            return used;
        }

        @Override
        public void sessionAttached() {
            attached++;
        }
    }

    @Test
    void atTheAdmissionLimitOfConnectionsOnlyARejectedSessionCausesEvictions() {
        addTenant();
        List<SessionStream> idle = open(ANN, 60);
        member(0).followConnectionReserve(new ReserveInUse());

        assertThat(openUnary(Caller.ENSEMBLE)).as("an administrator").isInstanceOf(Reply.SessionOpened.class);
        assertThat(idle).noneMatch(stream -> stream.outbox().isEnded());

        assertThat(openUnary(atNewAddress(BEN))).isInstanceOf(Reply.Rejection.class);
        assertThat(idle).anyMatch(stream -> stream.outbox().isEnded());
    }

    @Test
    void connectionsWithoutSessionsCauseNoEvictionsAtTheAdmissionLimit() {
        addTenant();
        List<SessionStream> idle = open(ANN, 60);
        ReserveInUse reserve = new ReserveInUse();
        reserve.used = 10_000;
        member(0).followConnectionReserve(reserve);

        assertThat(openUnary(atNewAddress(BEN))).isInstanceOf(Reply.Rejection.class);

        assertThat(idle).noneMatch(stream -> stream.outbox().isEnded());
    }

    @Test
    void attachingIgnoresTheAdmissionLimitAndCountsAsRestored() {
        Reply.SessionOpened opened = (Reply.SessionOpened) openUnary(atNewAddress(ANN));
        ReserveInUse reserve = new ReserveInUse();
        member(1).followConnectionReserve(reserve);

        SessionStream stream =
                member(1).streams().connectUnnumbered(atNewAddress(ANN), task -> {}, () -> {}, ResponseEncoder.NONE);
        stream.attach(new Credential(opened.sessionId(), opened.secret()), 0);
        ensemble.time.advance(200);

        assertThat(stream.outbox().poll()).isInstanceOf(OutboundFrame.Opened.class);
        assertThat(reserve.attached).isEqualTo(1);
    }

    @Test
    void aTenantGetsTheSlotsOfALeakThatRestartedMembersDoNotKnow() {
        addTenant();
        open(ANN, SESSIONS_MAX / 2);
        for (SimNode node : ensemble.nodes()) {
            node.crash();
            ensemble.heal();
            ensemble.time.advance(500);
        }

        for (int round = 0; round < 9; round++) {
            List<SessionStream> streams = open(BEN, SESSIONS_MAX / 20);
            for (int i = 0; i < streams.size(); i++) {
                assertThat(streams.get(i).submit(1, 1, lock("/b/" + round + "-" + i)))
                        .isNull();
            }
        }

        ensemble.time.advance(200);
        assertThat(sessions().countOf("b")).isEqualTo(9 * (SESSIONS_MAX / 20));
    }

    @Test
    void aSessionThatTakesALockWhileItIsEvictedSurvives() {
        List<SessionStream> streams = open(ANN, SESSIONS_MAX * 4 / 5);
        addTenant();

        // The member chooses the sessions to evict before any of the following lock writes is applied.
        open(0, ANN);
        for (int i = 0; i < streams.size(); i++) {
            assertThat(streams.get(i).submit(1, 1, lock("/lock" + i))).isNull();
        }
        ensemble.time.advance(1_000);

        assertThat(sessions().ephemeralOwners()).hasSizeGreaterThan(SESSIONS_MAX / 2);
        assertThat(streams).filteredOn(stream -> stream.outbox().isEnded()).noneMatch(SessionEvictionTest::gotLock);
    }

    private static boolean gotLock(SessionStream stream) {
        for (OutboundFrame frame = stream.outbox().poll();
                frame != null;
                frame = stream.outbox().poll()) {
            if (frame instanceof OutboundFrame.ResponseFrame responded
                    && !responded.response().isRejected()) {
                return true;
            }
        }
        return false;
    }

    @Test
    void withoutTenantsNoSessionEndsAndAdministratorsHaveASmallReserve() {
        List<SessionStream> streams = open(ANN, SESSIONS_MAX);
        assertThat(streams).noneMatch(stream -> stream.outbox().isEnded());
        assertThat(openUnary(atNewAddress(BEN))).isInstanceOf(Reply.Rejection.class);

        for (int i = 0; i < 20; i++) {
            openUnary(Caller.ENSEMBLE);
        }

        assertThat(sessions().clientCount()).isEqualTo(SESSIONS_MAX + 16);
    }

    @Test
    void administratorsKeepTheirSessionsInAnEnsembleFullOfLockHolders() {
        List<SessionStream> streams = open(ANN, SESSIONS_MAX);
        for (int i = 0; i < streams.size(); i++) {
            assertThat(streams.get(i).submit(1, 1, lock("/lock" + i))).isNull();
        }
        addTenant();

        for (int i = 0; i < 4; i++) {
            openUnary(Caller.ENSEMBLE);
        }

        assertThat(sessions().clientCount()).isEqualTo(SESSIONS_MAX + 4);
    }

    @Test
    void anEnsembleThatWasFullBeforeItsFirstTenantAdmitsARetry() {
        open(ANN, SESSIONS_MAX);
        addTenant();

        assertThat(openUnary(atNewAddress(BEN))).isInstanceOf(Reply.Rejection.class);
        ensemble.time.advance(500);

        assertThat(openUnary(atNewAddress(BEN))).isInstanceOf(Reply.SessionOpened.class);
    }
}
