package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.access.Tenant.Limits;
import io.grove.command.Command;
import io.grove.command.Expected;
import io.grove.server.audit.AuditLog;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.config.TestConfig;
import io.grove.server.endpoint.AuditedRequests;
import io.grove.server.pipeline.RequestPipeline;
import io.grove.server.pipeline.stream.SessionStream;
import io.grove.server.request.Consistency;
import io.grove.server.request.Credential;
import io.grove.server.request.OpenSessionParams;
import io.grove.server.request.Operation;
import io.grove.server.request.Query;
import io.grove.server.request.ReadOptions;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.request.ServerResponse;
import io.grove.server.session.OutboundFrame;
import io.grove.server.session.ResponseEncoder;
import io.grove.server.watch.Watch;
import io.grove.server.watch.WatchMode;
import io.grove.testing.States;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import io.grove.tree.SessionId;
import io.grove.tree.ZnodePath;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the resources that anonymous callers, rejected callers and throttled tenants can consume, as listed in
 * {@code overload.md}.
 */
class SharedResourcesTest {
    private static final Caller OWNER = new Caller(List.of(new Identity(Identity.X509, "CN=ann")));
    private static final Caller STRANGER = new Caller(List.of(new Identity(Identity.X509, "CN=ben")));
    private static final ZnodePath ROOT = new ZnodePath("/a");

    private final SimEnsemble ensemble = new SimEnsemble(1, SimBounds.WIDE);
    private final SimTenants tenants = new SimTenants(ensemble);
    private final RequestPipeline member = ensemble.cores.get(0).pipeline();

    @Test
    void readsSyncsAndHeartbeatsAddNothingToTheLog() {
        addTenant(Limits.NONE);
        Client client = new Client(Caller.ANONYMOUS);
        long before = ensemble.oracle.zxid();

        for (int i = 0; i < 10; i++) {
            client.send(new Request.Sync());
            client.send(new Request.Read(new Query.Get(ROOT), new ReadOptions(Consistency.LINEARIZABLE, 0)));
            client.stream.heartbeat();
            ensemble.time.advance(100);
        }

        assertThat(client.replies()).hasSize(20);
        assertThat(loggedAfter(before)).isEmpty();
    }

    @Test
    void openingAttachingAndClosingCostOneCommandEach() {
        long before = ensemble.oracle.zxid();
        Credential session = new Client(Caller.ANONYMOUS).credential;

        SessionStream next = connect(Caller.ANONYMOUS);
        next.attach(session, 0);
        next.close(0);
        ensemble.time.advance(500);

        assertThat(loggedAfter(before)).containsExactly("OpenSession", "AttachSession", "CloseSession");
    }

    @Test
    void aThrottledWriteLeavesARejectionInTheLogOnlyOnAStream() {
        addTenant(new Limits(0, 0, 0, 0, 1, 1));
        Client client = new Client(OWNER);
        Request set = new Request.Write(new Command.SetData(ROOT, new byte[100], Expected.ANY), null);
        long before = ensemble.oracle.zxid();

        for (int i = 0; i < 20; i++) {
            client.send(set);
        }
        ensemble.time.advance(4_000);

        long rejected = client.replies().stream()
                .filter(reply ->
                        reply instanceof Reply.Rejection rejection && rejection.reason() == RejectionReason.OVERLOADED)
                .count();
        assertThat(rejected).isGreaterThan(10);
        assertThat(loggedAfter(before)).filteredOn("Rejected"::equals).hasSize((int) rejected);

        before = ensemble.oracle.zxid();
        List<CompletableFuture<ServerResponse>> calls = IntStream.range(0, 20)
                .mapToObj(i -> member.unary().submitUnary(set, OWNER, 1_000))
                .toList();
        ensemble.time.advance(500);

        assertThat(calls).last().matches(call -> call.join().isRejected());
        assertThat(loggedAfter(before)).hasSizeLessThan(2);
    }

    @Test
    void aFloodOfDeniedRequestsIsAuditedAtALimitedRateAndLeavesRecordsForATenant(@TempDir Path directory) {
        addTenant(Limits.NONE);
        GroveConfig config = new TestConfig().with(Settings.DATA, directory).build();
        AuditLog log = new AuditLog(config, ensemble.time, never -> {}, never -> {});
        AuditedRequests audit = new AuditedRequests(log, "m1", ensemble.oracle::state, ensemble.time);
        Reply.Rejection denied = Reply.Rejection.of(RejectionReason.NO_AUTH, "denied");

        for (int i = 0; i < 1_000; i++) {
            audit.rejected(Caller.ANONYMOUS, SessionId.NONE, Operation.GET, denied);
        }
        assertThat(log.lost()).isEqualTo(900);

        for (int i = 0; i < 11; i++) {
            audit.rejected(OWNER, SessionId.NONE, Operation.GET, denied);
        }
        assertThat(log.lost()).isEqualTo(901);
    }

    @Test
    void aLeakOfSessionsWithLongLabelsLeavesTheStateToOthers() {
        long stateBytesMax = 1 << 20;
        SimMember small = new SimMember(
                new TestConfig().with(Settings.STATE_BYTES_MAX, stateBytesMax).build());
        Map<String, String> labels = IntStream.range(0, OpenSessionParams.LABELS_MAX)
                .boxed()
                .collect(Collectors.toMap(i -> "label" + i, i -> "x".repeat(OpenSessionParams.TEXT_CHARS_MAX)));
        Reply last = null;
        for (int i = 0; i < 300; i++) {
            last = open(small, labels);
        }

        assertThat(small.core().state().footprint().sessions()).isBetween(stateBytesMax / 5, stateBytesMax / 3);
        assertThat(((Reply.Rejection) last).metadata()).containsEntry(Reply.Rejection.LIMITED_BY, "sessions");
        assertThat(open(small, Map.of("pod", "billing-7"))).isInstanceOf(Reply.SessionOpened.class);
        Request create = new Request.Write(States.create("/other", new byte[100]), null);
        CompletableFuture<ServerResponse> created =
                small.core().pipeline().unary().submitUnary(create, OWNER, 1_000);
        small.time().advance(50);
        assertThat(created.join().isRejected()).isFalse();
    }

    @Test
    void watchesWithoutAGrantHoldNoMemoryAndATenantStaysWithinItsLimit() {
        addTenant(new Limits(0, 0, 0, 3, 0, 0));
        List<Client> denied = List.of(new Client(Caller.ANONYMOUS), new Client(STRANGER));
        Client owner = new Client(OWNER);
        long before = ensemble.cores.get(0).counts().watchesBytes();

        denied.forEach(Client::watchMissingZnodes);
        assertThat(denied)
                .flatMap(Client::replies)
                .hasSize(20)
                .allMatch(reply -> ((Reply.Rejection) reply).reason() == RejectionReason.NO_AUTH);
        assertThat(ensemble.cores.get(0).counts().watchesBytes()).isEqualTo(before);

        owner.watchMissingZnodes();
        assertThat(owner.replies())
                .hasSize(10)
                .filteredOn(Reply.WatchAdded.class::isInstance)
                .hasSize(3);
    }

    private static Reply open(SimMember small, Map<String, String> labels) {
        CompletableFuture<ServerResponse> response = small.core()
                .pipeline()
                .unary()
                .openSession(new OpenSessionParams(60_000, "", labels), Caller.ANONYMOUS, 1_000);
        small.time().advance(20);
        return response.join().reply();
    }

    private void addTenant(Limits limits) {
        tenants.apply(SimTenants.edits("a", OWNER.identities().get(0), limits));
    }

    private List<String> loggedAfter(long zxid) {
        return LongStream.rangeClosed(zxid + 1, ensemble.oracle.zxid())
                .mapToObj(next -> ensemble.oracle.at(next).envelope().command().recordName())
                .toList();
    }

    private SessionStream connect(Caller caller) {
        return member.streams().connect(caller, ensemble.nodes().get(0).clock(), () -> {}, ResponseEncoder.NONE);
    }

    private final class Client {
        private final SessionStream stream;
        private final Credential credential;
        private long xid;
        private long writeNumber;

        Client(Caller caller) {
            stream = connect(caller);
            stream.open(new OpenSessionParams(SimEnsemble.SESSION_TIMEOUT_MS, "client", Map.of()));
            ensemble.time.advance(100);
            OutboundFrame.Opened opened = (OutboundFrame.Opened) stream.outbox().poll();
            credential = new Credential(opened.sessionId(), opened.secret());
        }

        void send(Request request) {
            assertThat(stream.submit(++xid, request instanceof Request.Write ? ++writeNumber : 0, request))
                    .isNull();
        }

        void watchMissingZnodes() {
            for (int id = 1; id <= 10; id++) {
                send(new Request.AddWatch(
                        new Watch(id, ROOT.child("missing" + id), WatchMode.PERSISTENT), OptionalLong.empty()));
            }
            ensemble.time.advance(100);
        }

        /** The replies that have arrived since the last call. */
        List<Reply> replies() {
            List<Reply> replies = new ArrayList<>();
            for (OutboundFrame frame = stream.outbox().poll();
                    frame != null;
                    frame = stream.outbox().poll()) {
                if (frame instanceof OutboundFrame.ResponseFrame responded) {
                    replies.add(responded.response().reply());
                }
            }
            return replies;
        }
    }
}
