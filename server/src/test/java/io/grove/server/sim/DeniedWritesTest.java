package io.grove.server.sim;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grove.access.AccessEdit;
import io.grove.access.PathMode;
import io.grove.access.Tenant;
import io.grove.access.Tenant.Limits;
import io.grove.codec.LogCodec;
import io.grove.command.Batch;
import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.Expected;
import io.grove.command.MoveEdit;
import io.grove.command.MoveProgress;
import io.grove.command.Result;
import io.grove.command.TenantStep;
import io.grove.command.WriteOrigin;
import io.grove.level2.LevelTwo;
import io.grove.machine.Applied;
import io.grove.machine.CoordinationMachine;
import io.grove.machine.Denials;
import io.grove.machine.MachineState;
import io.grove.server.audit.AuditRecord;
import io.grove.server.pipeline.RequestPipeline;
import io.grove.server.pipeline.stream.SessionStream;
import io.grove.server.request.ClientKind;
import io.grove.server.request.Credential;
import io.grove.server.request.OpenSessionParams;
import io.grove.server.request.Operation;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.request.ServerResponse;
import io.grove.server.session.OutboundFrame;
import io.grove.server.session.ResponseEncoder;
import io.grove.server.write.ClientWrite;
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
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Writes without permission, on three members in simulated time. Ann owns tenant a, and Ben owns b. */
@AtBothLevels
class DeniedWritesTest {
    private static final Caller ANN = caller("ann");
    private static final Caller BEN = caller("ben");
    private static final String BULK = "bulk";
    private static final byte[] DATA = BULK.getBytes(UTF_8);
    private static final long TIMEOUT_MS = 10_000;

    private final SimEnsemble ensemble;
    private final SimTenants tenants;

    DeniedWritesTest(int featureLevel) {
        ensemble = new SimEnsemble(1, new SimBounds(100, 100_000, 10_000), featureLevel);
        tenants = new SimTenants(ensemble);
    }

    private static Caller caller(String name) {
        return new Caller(List.of(new Identity(Identity.X509, "CN=" + name)));
    }

    @BeforeEach
    void addTenants() {
        limit("a", ANN, Limits.NONE);
        limit("b", BEN, Limits.NONE);
        tenants.apply(List.of(new AccessEdit.SetMode(new ZnodePath("/closed"), PathMode.CLOSED)));
        await(unary(Caller.ENSEMBLE, create("/locked", Acl.WORLD_READ, Command.CreateParents.NO)));
        await(unary(Caller.ENSEMBLE, create("/open", Acl.OPEN, Command.CreateParents.NO)));
    }

    private void limit(String tenant, Caller owner, Limits limits) {
        tenants.apply(SimTenants.edits(tenant, owner.identities().get(0), limits));
    }

    private static Command.Operation set(String path) {
        return new Command.SetData(new ZnodePath(path), DATA, Expected.ANY);
    }

    private static Command.Operation create(String path, Acl acl, Command.CreateParents parents) {
        return new Command.Create(
                path, DATA, CreateMode.PERSISTENT, SessionId.NONE, 0, acl, Command.IfExists.SET_DATA, parents);
    }

    private static List<Command> deniedWrites() {
        Acl named = new Acl(List.of(new AclEntry(new Identity(Identity.X509, "CN=" + BULK), Permission.ALL)));
        List<Command.Operation> many = new ArrayList<>(Collections.nCopies(50, set("/open")));
        many.add(set("/locked"));
        return List.of(
                set("/b"),
                set("/closed/missing,with a comma"),
                new Command.Multi(Collections.nCopies(3, new Command.CheckNotExists(SystemPaths.CONFIG))),
                set("/locked"),
                set("/locked/missing"),
                create("/locked", Acl.OPEN, Command.CreateParents.NO),
                create("/locked/missing/x", named, Command.CreateParents.PERSISTENT),
                create("/b//x/y", Acl.OPEN, Command.CreateParents.NO),
                new Command.SetAcl(new ZnodePath("/locked"), named, OptionalLong.empty()),
                new Command.SetQuota(new ZnodePath("/b"), Quota.NONE),
                new Command.Multi(many),
                new Command.Multi(List.of(new Command.DeleteTree(new ZnodePath("/open"), Expected.ANY, 9), set("/b"))),
                new Command.Multi(List.of(set("/a"), new Command.Delete(new ZnodePath("/b"), Expected.ANY))));
    }

    @Test
    void everyEntranceLogsARejectionAndReportsTheOriginalError() {
        Client grove = new Client(0, ANN, ClientKind.GROVE, null);
        Client zooKeeper = new Client(0, ANN, ClientKind.ZOOKEEPER, null);

        for (Command write : deniedWrites()) {
            assertRejectedBeforeTheLog(write, () -> await(unary(ANN, write)));
            assertRejectedBeforeTheLog(write, () -> grove.ask(write));
            assertRejectedBeforeTheLog(write, () -> zooKeeper.ask(write));
        }
        assertThat(ensemble.cores).allMatch(core -> core.tenantUse("b").requests() == 0);
        assertThat(ensemble.oracle.state().sessions().tenantOf(grove.credential.sessionId()))
                .isEmpty();
    }

    @Test
    void administrativeCommandsAndFrozenTenantsAreCovered() {
        List<AccessEdit> edits = List.of(new AccessEdit.AddRole("b.x"), new AccessEdit.AddRole(BULK));
        Command.ChangeAccess change = new Command.ChangeAccess(edits, OptionalLong.empty());
        List<MoveEdit> moved = List.of(new MoveEdit.RemoveZnode(new ZnodePath("/" + BULK)));
        tenants.apply(List.of(new AccessEdit.SetTenant(new Tenant("a", new ZnodePath("/a"), Limits.NONE, true))));

        assertRejectedBeforeTheLog(change, () -> await(pipeline().unary().changeAccess(change, ANN, TIMEOUT_MS)));
        for (Command step : List.of(
                new Command.Move(new MoveProgress(1, 1, 0, false), moved, OptionalLong.empty()),
                new Command.MoveTenant(TenantStep.PUT, "b", 1, 0, "", edits, moved))) {
            assertRejectedBeforeTheLog(step, () -> await(pipeline().unary().move(step, ANN, TIMEOUT_MS)));
        }
        assertRejectedBeforeTheLog(set("/a"), () -> await(unary(ANN, set("/a"))));
    }

    private void assertRejectedBeforeTheLog(Command write, Supplier<Reply> send) {
        MachineState before = ensemble.oracle.state();
        Applied original = CoordinationMachine.apply(before, 0, CommandEnvelope.ofEnsemble(ANN, write));
        Result.Failure failure = (Result.Failure) original.result();

        assertThat(send.get()).isEqualTo(Reply.of(original));

        assertThat(loggedSince(before.zxid()))
                .as("%s", write)
                .noneMatch(entry -> entry.contains(BULK))
                .anyMatch(entry -> entry.contains(write.recordName()));
        List<AuditRecord> audit = ensemble.audit.records().stream()
                .filter(record -> record.zxid() > before.zxid())
                .toList();
        assertThat(audit).singleElement().satisfies(record -> {
            assertThat(record.operation()).isEqualTo(Operation.of(write).label());
            assertThat(record.outcome()).isEqualTo(failure.code().name());
            assertThat(String.join("", record.paths())).isEqualTo(failure.path());
            assertThat(record.detail()).isEqualTo(original.explanation().text());
        });
    }

    private List<String> loggedSince(long zxid) {
        return LongStream.rangeClosed(zxid + 1, ensemble.oracle.zxid())
                .mapToObj(next -> new Batch(0, List.of(ensemble.oracle.at(next).envelope())))
                .map(batch -> new String(LogCodec.encode(batch), UTF_8))
                .toList();
    }

    @Test
    void aLongPathIsReportedInFullButNotLogged() {
        String path = "/b/" + "n".repeat(3_000);
        long before = ensemble.oracle.zxid();

        Reply reply = await(unary(ANN, new Command.Delete(new ZnodePath(path), Expected.ANY)));

        assertThat(((Reply.Rejection) reply).metadata()).containsEntry("path", path);
        assertThat(loggedSince(before)).isNotEmpty().allMatch(entry -> entry.length() < 1_200);
    }

    @Test
    void aRejectionFailsEvenForTheSuperuser() {
        MachineState state = ensemble.oracle.state();
        for (Command command : deniedWrites()) {
            ClientWrite write = new ClientWrite(state, ANN, WriteOrigin.NONE, command);
            write.rejectIfDenied(state);
            CommandEnvelope logged = LevelTwo.write(CommandEnvelope.ofEnsemble(write.logged()));

            Applied applied = CoordinationMachine.apply(state, 0, logged);

            assertThat(applied.result()).isInstanceOf(Result.Failure.class);
            assertThat(applied.next().contentDigest()).isEqualTo(state.contentDigest());
        }
    }

    @Test
    void aResentWriteGetsItsFirstResult() {
        Command denied = new Command.Multi(List.of(set("/open"), set("/locked")));
        Command lockOut = new Command.SetAcl(new ZnodePath("/open"), Acl.WORLD_READ, OptionalLong.empty());
        Client first = new Client(0, ANN, ClientKind.GROVE, null);
        first.ask(denied);
        first.ask(lockOut);

        Client again = new Client(1, ANN, ClientKind.GROVE, first.credential);

        assertThat(again.ask(denied)).isInstanceOfSatisfying(Reply.Rejection.class, rejection -> {
            assertThat(rejection.reason()).isEqualTo(RejectionReason.NO_AUTH);
            assertThat(rejection.metadata()).containsEntry("path", "/locked");
            assertThat(rejection.failedOperation()).isEqualTo(1);
            assertThat(rejection.operations()).isEqualTo(2);
        });
        assertThat(again.ask(lockOut)).isEqualTo(first.replies.get(1));
    }

    @Test
    void aLaggingMemberDoesNotRejectAfterAnAcknowledgedGrant() {
        SimNode leader =
                ensemble.nodes().stream().filter(ensemble::leads).findAny().orElseThrow();
        int lagging = (ensemble.nodes().indexOf(leader) + 1) % 3;
        Client client = new Client(lagging, ANN, ClientKind.GROVE, null);
        ensemble.log.stall(ensemble.ids.get(lagging));
        AccessEdit bind = new AccessEdit.Bind("b.owner", ANN.identities().get(0));
        await(leader.core()
                .pipeline()
                .unary()
                .changeAccess(new Command.ChangeAccess(List.of(bind), OptionalLong.empty()), Caller.ENSEMBLE, 500));

        client.send(set("/b"));
        CompletableFuture<ServerResponse> call = ensemble.cores
                .get(lagging)
                .pipeline()
                .unary()
                .submitUnary(new Request.Write(set("/b"), null), ANN, TIMEOUT_MS);
        ensemble.time.advance(100);
        ensemble.log.heal(ensemble.ids.get(lagging));

        assertThat(await(call)).isInstanceOf(Reply.Written.class);
        assertThat(client.replies).singleElement().isInstanceOf(Reply.Written.class);
    }

    @Test
    void permissionCheckSeesEarlierWritesAndOperationsOfTheSession() {
        ZnodePath path = new ZnodePath("/open/x");
        Acl adminOnly = new Acl(List.of(new AclEntry(Identity.ANYONE, Permission.ADMIN.bit())));
        Client client = new Client(0, ANN, ClientKind.GROVE, null);
        client.ask(create(path.value(), adminOnly, Command.CreateParents.NO));
        client.ask(create("/open/y", adminOnly, Command.CreateParents.NO));
        ensemble.log.commitDelayMs(50);

        client.send(new Command.SetAcl(path, Acl.OPEN, OptionalLong.empty()));
        client.send(set(path.value()));
        client.send(new Command.Multi(List.of(
                new Command.Delete(new ZnodePath("/open/y"), Expected.ANY),
                create("/open/y", Acl.OPEN, Command.CreateParents.NO),
                set("/open/y"))));
        long before = ensemble.oracle.zxid();
        client.send(new Command.Multi(List.of(new Command.CheckNotExists(new ZnodePath("/b")), set("/open/denied"))));
        ensemble.time.advance(1_000);

        assertThat(client.replies).hasSize(6);
        assertThat(client.replies.subList(0, 5)).allMatch(Reply.Written.class::isInstance);
        assertThat(loggedSince(before)).noneMatch(entry -> entry.contains("/open/denied"));
    }

    @Test
    void clientsWithoutATenantShareARateLimitFairly() {
        List<Client> flood = IntStream.range(0, 6)
                .mapToObj(i -> new Client(0, Caller.ANONYMOUS, ClientKind.GROVE, null))
                .toList();
        Client other = new Client(0, BEN, ClientKind.GROVE, null);
        Command malformed = new Command.SetData(new ZnodePath("/open"), new byte[20_000], Expected.ANY);
        List<Command> writes = List.of(set("/b"), malformed, new Command.Multi(List.of()));
        IntStream.range(0, 6).forEach(i -> flood.get(i).repeat(writes.get(i % 3), 20));
        ensemble.nodes()
                .get(0)
                .clock()
                .repeat(
                        () -> {
                            var write = unary(Caller.ANONYMOUS, set("/b"));
                            var kill = pipeline()
                                    .unary()
                                    .killSession(other.credential.sessionId(), true, Caller.ANONYMOUS, TIMEOUT_MS);
                            assertThat(List.of(write, kill)).noneMatch(CompletableFuture::isCompletedExceptionally);
                        },
                        10);
        ensemble.time.advance(3_000);

        long before = ensemble.oracle.zxid();
        ensemble.time.advance(4_000);

        assertThat(ensemble.oracle.zxid() - before).isBetween(300L, 450L);
        assertThat(((Reply.Rejection) other.ask(set("/a"))).reason()).isEqualTo(RejectionReason.NO_AUTH);
        assertThat(flood.get(0).replies)
                .allMatch(reply -> ((Reply.Rejection) reply).reason() == RejectionReason.NO_AUTH);
    }

    @Test
    void theSendersTenantPaysBeforeTheSessionHasJoined() {
        Client client = new Client(0, ANN, ClientKind.ZOOKEEPER, null);

        client.ask(set("/closed"));
        await(unary(ANN, set("/b")));

        assertThat(Stream.of("a", "b")
                        .map(name -> ensemble.cores.get(0).tenantUse(name).requests()))
                .containsExactly(2L, 0L);
    }

    @Test
    void anOwnerCannotThrottleAUserByBindingIt() {
        Caller reader = caller("reader");
        limit("a", ANN, new Limits(0, 0, 0, 0, 1, 1));
        limit("a", reader, new Limits(0, 0, 0, 0, 1, 1));
        await(unary(ANN, new Command.Multi(Collections.nCopies(50, set("/a")))));
        Client client = new Client(0, reader, ClientKind.GROVE, null);

        assertThat(List.of(client.ask(set("/b")), await(unary(reader, set("/b")))))
                .allMatch(reply -> ((Reply.Rejection) reply).reason() == RejectionReason.NO_AUTH);
    }

    /** The commit looks unauthorized because of the ACL of the znode that it replaces, but its trial run succeeds. */
    @Test
    void aWriteThatPassesItsTrialCountsAgainstItsTenant() {
        limit("a", ANN, new Limits(0, 0, 0, 0, 2, 2));
        await(unary(Caller.ENSEMBLE, create("/a/x", Acl.WORLD_READ, Command.CreateParents.NO)));
        Command.Operation delete = new Command.Delete(new ZnodePath("/a/x"), Expected.ANY);
        Command commit = new Command.Multi(List.of(delete, create("/a/x", Acl.WORLD_READ, Command.CreateParents.NO)));
        Client client = new Client(0, ANN, ClientKind.ZOOKEEPER, null);

        List<CompletableFuture<ServerResponse>> calls =
                Stream.generate(() -> unary(ANN, commit)).limit(20).toList();
        client.repeat(commit, 1);
        ensemble.time.advance(4_000);

        assertThat(calls).filteredOn(call -> !call.join().isRejected()).hasSizeLessThan(5);
        assertThat(client.replies).hasSizeBetween(1, 6).allMatch(Reply.Written.class::isInstance);
        assertThat(ensemble.oracle.state().sessions().tenantOf(client.credential.sessionId()))
                .isEqualTo("a");
    }

    @Test
    void aCheckForAMissingZnodeNeedsNoPermissionOfItsParent() {
        Command check = new Command.Multi(List.of(new Command.CheckNotExists(new ZnodePath("/secret/stop"))));
        Acl adminOnly = new Acl(List.of(new AclEntry(Identity.ANYONE, Permission.ADMIN.bit())));
        await(unary(Caller.ENSEMBLE, create("/secret", adminOnly, Command.CreateParents.NO)));

        assertThat(Denials.isLikely(ensemble.oracle.state(), ANN, check)).isFalse();
    }

    @Test
    void aPathThatLooksLikeARejectionIsOnlyMalformed() {
        Command.Operation forged = new Command.Create(
                "rejected,Delete,SESSION_EXPIRED,99,x,y", null, CreateMode.PERSISTENT, SessionId.NONE);
        Client client = new Client(0, ANN, ClientKind.ZOOKEEPER, null);

        assertThat(List.of(client.ask(forged), client.ask(new Command.Multi(List.of(forged)))))
                .allMatch(reply -> ((Reply.Rejection) reply).reason() == RejectionReason.BAD_ARGUMENTS);
    }

    @Test
    void ordinaryFailuresAreNotLimited() {
        Client client = new Client(0, Caller.ANONYMOUS, ClientKind.GROVE, null);

        client.repeat(new Command.Create("/open", DATA, CreateMode.PERSISTENT, SessionId.NONE), 20);
        ensemble.time.advance(3_000);

        assertThat(client.replies).hasSizeGreaterThan(1_000);
    }

    @Test
    void anEnsembleWithoutClosedPathsDoesNotLimitRejections() {
        tenants.apply(List.of(new AccessEdit.RemoveTenant("a"), new AccessEdit.RemoveTenant("b")));
        Stream.of("/a", "/b", "/closed")
                .forEach(path -> tenants.apply(List.of(new AccessEdit.SetMode(new ZnodePath(path), PathMode.OPEN))));

        List<CompletableFuture<ServerResponse>> calls =
                Stream.generate(() -> unary(ANN, set("/locked"))).limit(1_000).toList();
        ensemble.time.advance(2_000);

        assertThat(calls).allMatch(CompletableFuture::isDone);
        assertThat(calls).allMatch(call -> ((Reply.Rejection) call.join().reply()).reason() == RejectionReason.NO_AUTH);
    }

    private RequestPipeline pipeline() {
        return ensemble.cores.get(0).pipeline();
    }

    private CompletableFuture<ServerResponse> unary(Caller caller, Command write) {
        return pipeline().unary().submitUnary(new Request.Write(write, null), caller, TIMEOUT_MS);
    }

    private Reply await(CompletableFuture<ServerResponse> call) {
        ensemble.time.advance(200);
        assertThat(call).isDone();
        return call.join().reply();
    }

    /** A session on one stream, with its heartbeats. */
    private final class Client {
        private final SessionStream stream;
        private final List<Reply> replies = new ArrayList<>();
        private long writeNumber;
        private Credential credential;
        private Command repeated;

        Client(int member, Caller caller, ClientKind kind, Credential resumed) {
            SimNode node = ensemble.nodes().get(member);
            stream = kind == ClientKind.GROVE
                    ? node.core().pipeline().streams().connect(caller, node.clock(), this::drain, ResponseEncoder.NONE)
                    : node.core()
                            .pipeline()
                            .streams()
                            .connectUnnumbered(caller, node.clock(), this::drain, ResponseEncoder.NONE);
            if (resumed == null) {
                stream.open(new OpenSessionParams(SimEnsemble.SESSION_TIMEOUT_MS, "client", Map.of()));
            } else {
                stream.attach(resumed, 0);
            }
            ensemble.time.advance(100);
            node.clock().repeat(stream::heartbeat, 1_000);
        }

        void send(Command write) {
            writeNumber++;
            assertThat(stream.submit(writeNumber, writeNumber, new Request.Write(write, null)))
                    .isNull();
        }

        Reply ask(Command write) {
            int before = replies.size();
            send(write);
            ensemble.time.advance(200);
            assertThat(replies).hasSize(before + 1);
            return replies.get(before);
        }

        /** Keeps {@code inFlight} copies of a write in flight. */
        void repeat(Command write, int inFlight) {
            repeated = write;
            IntStream.range(0, inFlight).forEach(i -> send(write));
        }

        private void drain() {
            for (OutboundFrame frame = stream.outbox().poll();
                    frame != null;
                    frame = stream.outbox().poll()) {
                if (frame instanceof OutboundFrame.Opened opened && opened.secret() != null) {
                    credential = new Credential(opened.sessionId(), opened.secret());
                } else if (frame instanceof OutboundFrame.ResponseFrame responded) {
                    replies.add(responded.response().reply());
                    if (repeated != null) {
                        stream.acknowledged(responded.xid());
                        send(repeated);
                    }
                }
            }
        }
    }
}
