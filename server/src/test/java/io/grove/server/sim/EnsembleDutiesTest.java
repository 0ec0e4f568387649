package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Command;
import io.grove.command.Expected;
import io.grove.server.request.Consistency;
import io.grove.server.request.OpenSessionParams;
import io.grove.server.request.Page;
import io.grove.server.request.Query;
import io.grove.server.request.ReadOptions;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.request.ServerResponse;
import io.grove.tree.Acl;
import io.grove.tree.AclEntry;
import io.grove.tree.Caller;
import io.grove.tree.CreateMode;
import io.grove.tree.Identity;
import io.grove.tree.Permission;
import io.grove.tree.Quota;
import io.grove.tree.SessionId;
import io.grove.tree.SystemPaths;
import io.grove.tree.ZnodePath;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the leader's background tasks and the administration of sessions. */
class EnsembleDutiesTest {
    private static final long WAIT_MS = 500;
    private static final long HOUR_MS = 3_600_000;
    private static final Identity ADMIN = new Identity(Identity.DIGEST, "admin:c2VjcmV0");

    private final SimEnsemble ensemble = new SimEnsemble(3, 100);

    @BeforeEach
    void settle() {
        ensemble.time.advance(2_000);
    }

    @Test
    void ttlZnodeIsDeletedSoonAfterExpiryAndNotBefore() {
        write(create("/ttl", CreateMode.TTL, 3_000));
        write(create("/kept", CreateMode.TTL, 60_000));

        ensemble.time.advance(2_000);
        assertThat(exists("/ttl")).isTrue();
        ensemble.time.advance(1_500);

        assertThat(exists("/ttl")).isFalse();
        assertThat(exists("/kept")).isTrue();
    }

    @Test
    void newLeaderResumesTtlAndContainerCleanupImmediately() {
        write(create("/ttl", CreateMode.TTL, 3_000));
        write(create("/container", CreateMode.CONTAINER, 0));
        write(create("/container/c", CreateMode.PERSISTENT, 0));
        ensemble.log.dropLeader();
        ensemble.time.advance(10_000);
        assertThat(exists("/ttl")).as("it is not deleted without a leader").isTrue();

        ensemble.log.elect();
        write(new Command.Delete(new ZnodePath("/container/c"), Expected.ANY));
        ensemble.time.advance(1_000);

        assertThat(exists("/ttl")).isFalse();
        assertThat(exists("/container")).isFalse();
    }

    /**
     * The clock is ahead either for a few seconds, in which log time does not follow it, or for a minute, in which log
     * time does.
     */
    @ParameterizedTest
    @ValueSource(longs = {5_000, 60_000})
    void ttlsExpireOnTimeAlthoughTheLeadersClockWasAhead(long aheadMs) {
        write(create("/old", CreateMode.TTL, 600_000));
        SimNode leader = leader();
        leader.clock().setWall(HOUR_MS);
        write(create("/meanwhile", CreateMode.TTL, aheadMs + 1_000));
        ensemble.time.advance(aheadMs);
        write(create("/p", CreateMode.PERSISTENT, 0));
        leader.clock().setWall(0);

        write(create("/ttl", CreateMode.TTL, 3_000));
        ensemble.time.advance(2_000);
        assertThat(exists("/ttl")).isTrue();
        ensemble.time.advance(2_000);
        assertThat(exists("/ttl")).isFalse();
        assertThat(exists("/meanwhile")).isFalse();

        ensemble.log.dropLeader();
        ensemble.log.elect();
        write(create("/later", CreateMode.TTL, 3_000));
        ensemble.time.advance(4_000);
        assertThat(exists("/later")).isFalse();
        assertThat(exists("/old")).isTrue();
        ensemble.time.advance(600_000);
        assertThat(exists("/old")).isFalse();
        assertThat(leader.core().clockJumps()).isEqualTo(2);
    }

    @Test
    void configZnodeListsTheMembers() {
        assertThat(configuration()).startsWith(SimEnsemble.MEMBERS).contains("version=");
        long zxid = ensemble.oracle.state().tree().find(SystemPaths.CONFIG).mzxid();
        assertThat(ensemble.oracle.state().sessions())
                .as("a watch of everything does not see it come")
                .isNotEmpty()
                .allMatch(session -> session.id().value() > zxid);

        ensemble.log.dropLeader();
        ensemble.log.elect();
        ensemble.time.advance(5_000);
        assertThat(ensemble.oracle.state().tree().find(SystemPaths.CONFIG).mzxid())
                .as("it is written once")
                .isEqualTo(zxid);

        write(Caller.ENSEMBLE, new Command.SetData(SystemPaths.CONFIG, new byte[0], Expected.ANY));
        ensemble.time.advance(1_000);
        assertThat(configuration()).as("what was set by hand does not stay").startsWith(SimEnsemble.MEMBERS);
    }

    @Test
    void softQuotasAreCountedEverywhere() {
        write(create("/a", CreateMode.PERSISTENT, 0));
        Quota one = new Quota(OptionalLong.of(1), OptionalLong.empty(), OptionalLong.empty(), OptionalLong.empty());
        write(new Command.SetQuota(new ZnodePath("/a"), one));
        ensemble.time.advance(1_000);
        assertThat(ensemble.cores).allMatch(core -> core.softQuotasExceeded() == 0);

        write(create("/a/b", CreateMode.PERSISTENT, 0));
        ensemble.time.advance(1_000);
        assertThat(ensemble.cores).allMatch(core -> core.softQuotasExceeded() == 1);

        write(new Command.Delete(new ZnodePath("/a/b"), Expected.ANY));
        ensemble.time.advance(1_000);
        assertThat(ensemble.cores).allMatch(core -> core.softQuotasExceeded() == 0);
    }

    @Test
    void administratorsListAndKillSessions() {
        SessionId session = open();
        SessionId other = open();
        Reply.Sessions sessions = (Reply.Sessions) list(Caller.ANONYMOUS).reply();
        assertThat(sessions.sessions())
                .as("those of clients alone")
                .extracting(listed -> listed.session().id())
                .containsExactly(session, other);

        write(
                Caller.ANONYMOUS.with(new Identity(Identity.SUPER, "root")),
                new Command.SetAcl(
                        SystemPaths.ZOOKEEPER,
                        new Acl(List.of(new AclEntry(ADMIN, Permission.ALL))),
                        OptionalLong.empty()));
        assertThat(reason(list(Caller.ANONYMOUS))).isEqualTo(RejectionReason.NO_AUTH);
        assertThat(reason(kill(session, Caller.ANONYMOUS))).isEqualTo(RejectionReason.NO_AUTH);
        assertThat(ensemble.oracle.state().sessions().find(session)).isNotNull();

        Caller admin = Caller.ANONYMOUS.with(ADMIN);
        assertThat(kill(session, admin).reply()).isInstanceOf(Reply.SessionClosed.class);
        assertThat(ensemble.oracle.closeReason(session)).isEqualTo(Command.CloseReason.KILLED);
        assertThat(reason(kill(session, admin))).isEqualTo(RejectionReason.SESSION_EXPIRED);
        assertThat(((Reply.Sessions) list(admin).reply()).sessions()).hasSize(1);
    }

    @Test
    void theMembersOwnSessionsCannotBeKilled() {
        ensemble.oracle.state().sessions().forEach(internal -> {
            assertThat(internal.isInternal()).isTrue();
            assertThat(reason(kill(internal.id(), Caller.ENSEMBLE))).isEqualTo(RejectionReason.SESSION_EXPIRED);
        });
    }

    private SimNode leader() {
        return ensemble.nodes().stream()
                .filter(node -> node.log().leadership().isReadyHere())
                .findFirst()
                .orElseThrow();
    }

    private SessionId open() {
        ServerResponse opened = done(ensemble.cores
                .get(1)
                .pipeline()
                .unary()
                .openSession(new OpenSessionParams(10_000, "a client", Map.of()), Caller.ANONYMOUS, WAIT_MS));
        return ((Reply.SessionOpened) opened.reply()).sessionId();
    }

    private ServerResponse list(Caller caller) {
        Request list =
                new Request.Read(new Query.ListSessions(Page.FIRST, ""), new ReadOptions(Consistency.LINEARIZABLE, 0));
        return done(ensemble.cores.get(0).pipeline().unary().submitUnary(list, caller, WAIT_MS));
    }

    private ServerResponse kill(SessionId session, Caller caller) {
        return done(ensemble.cores.get(2).pipeline().unary().killSession(session, true, caller, WAIT_MS));
    }

    private void write(Command command) {
        write(Caller.ANONYMOUS, command);
    }

    private void write(Caller caller, Command command) {
        ServerResponse response = done(ensemble.cores
                .get(0)
                .pipeline()
                .unary()
                .submitUnary(new Request.Write(command, null), caller, WAIT_MS));
        assertThat(response.reply()).isInstanceOf(Reply.Written.class);
    }

    private ServerResponse done(CompletableFuture<ServerResponse> future) {
        ensemble.time.advance(WAIT_MS);
        assertThat(future).isCompleted();
        return future.join();
    }

    private static RejectionReason reason(ServerResponse response) {
        assertThat(response.reply()).isInstanceOf(Reply.Rejection.class);
        return ((Reply.Rejection) response.reply()).reason();
    }

    private static Command create(String path, CreateMode mode, long ttlMs) {
        return new Command.Create(
                path, null, mode, SessionId.NONE, ttlMs, Acl.OPEN, Command.IfExists.FAIL, Command.CreateParents.NO);
    }

    private String configuration() {
        return new String(
                ensemble.oracle.state().tree().find(SystemPaths.CONFIG).data(), StandardCharsets.UTF_8);
    }

    private boolean exists(String path) {
        return ensemble.oracle.state().tree().find(new ZnodePath(path)) != null;
    }
}
