package io.grove.server.endpoint.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.ByteString;
import com.google.protobuf.Duration;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import com.google.rpc.ErrorInfo;
import io.grove.api.internal.net.FreePorts;
import io.grove.api.v1.AccessEdit;
import io.grove.api.v1.AccessServiceGrpc;
import io.grove.api.v1.Acl;
import io.grove.api.v1.AclEntry;
import io.grove.api.v1.AddMemberRequest;
import io.grove.api.v1.AddWatchRequest;
import io.grove.api.v1.ChangeAccessRequest;
import io.grove.api.v1.CheckRequest;
import io.grove.api.v1.CloseSessionRequest;
import io.grove.api.v1.ClusterServiceGrpc;
import io.grove.api.v1.CommitOperation;
import io.grove.api.v1.CommitRequest;
import io.grove.api.v1.ConnectRequest;
import io.grove.api.v1.Consistency;
import io.grove.api.v1.CreateMode;
import io.grove.api.v1.CreateRequest;
import io.grove.api.v1.CreateResponse;
import io.grove.api.v1.DeleteRequest;
import io.grove.api.v1.ErrorReason;
import io.grove.api.v1.ExistsRequest;
import io.grove.api.v1.GetRequest;
import io.grove.api.v1.Identity;
import io.grove.api.v1.ListMembersRequest;
import io.grove.api.v1.Member;
import io.grove.api.v1.OpenSessionRequest;
import io.grove.api.v1.Permission;
import io.grove.api.v1.PromoteMemberRequest;
import io.grove.api.v1.ReadOptions;
import io.grove.api.v1.RemoveMemberRequest;
import io.grove.api.v1.RemoveWatchRequest;
import io.grove.api.v1.Request;
import io.grove.api.v1.Requests;
import io.grove.api.v1.SessionCredential;
import io.grove.api.v1.SessionServiceGrpc;
import io.grove.api.v1.SetRequest;
import io.grove.api.v1.TreeServiceGrpc;
import io.grove.api.v1.WatchMode;
import io.grove.server.GroveServer;
import io.grove.server.ServerStartException;
import io.grove.server.testing.FirstLevel;
import io.grove.server.testing.LocalIssuer;
import io.grove.server.testing.StreamClient;
import io.grove.server.testing.TestEnsemble;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.protobuf.StatusProto;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Shows how a client of a real endpoint can trigger every error reason in the protocol. */
class EveryErrorTest {
    @TempDir
    static Path directory;

    @TempDir
    static Path isolatedDirectory;

    private static final AtomicInteger NEXT_ID = new AtomicInteger();

    private static LocalIssuer issuer;
    private static TestEnsemble ensemble;

    @BeforeAll
    static void start() throws ServerStartException {
        issuer = LocalIssuer.start();
        ensemble = TestEnsemble.start(
                directory,
                1,
                "--jwt.issuers.file=" + issuer.writeIssuersFile(isolatedDirectory),
                "--super.digest=root:J1scEM42CKaLPP5+ElgpgGsuONg=",
                "--data.bytes.max=1KiB",
                "--session.ephemerals.max=1",
                "--watches.max=1",
                "--history.states.max=1");
    }

    @AfterAll
    static void stop() {
        ensemble.close();
        issuer.close();
    }

    @EnumSource(
            value = ErrorReason.class,
            mode = EnumSource.Mode.EXCLUDE,
            names = {"ERROR_REASON_UNSPECIFIED", "UNRECOGNIZED"})
    @ParameterizedTest
    void everyErrorReasonCanBeTriggered(ErrorReason reason) throws Exception {
        assertThat(met(reason)).isEqualTo(reason);
    }

    /** Triggers a rejection with this reason. The switch does not compile until a new reason has a case. */
    private static ErrorReason met(ErrorReason wanted) throws Exception {
        String path = "/e" + NEXT_ID.incrementAndGet();
        return switch (wanted) {
            case ERROR_REASON_BAD_ARGUMENTS -> rejection(() -> create("no slash"));
            case ERROR_REASON_NO_NODE -> rejection(() -> create(path + "/child"));
            case ERROR_REASON_NODE_EXISTS -> rejection(() -> create("/zookeeper"));
            case ERROR_REASON_NOT_EMPTY -> notEmpty(path);
            case ERROR_REASON_BAD_VERSION -> rejection(() -> set("/zookeeper", 4711, ""));
            case ERROR_REASON_NO_CHILDREN_FOR_EPHEMERALS -> childOfAnEphemeral(path);
            case ERROR_REASON_RUNTIME_INCONSISTENCY -> notTried();
            case ERROR_REASON_SESSION_EXPIRED -> rejection(() -> close(credential(1_000_000)));
            case ERROR_REASON_SESSION_MOVED -> attachedElsewhere();
            case ERROR_REASON_WRONG_SECRET ->
                rejection(() -> close(session().toBuilder()
                        .setSecret(ByteString.copyFrom(new byte[32]))
                        .build()));
            case ERROR_REASON_TOO_LARGE -> rejection(() -> set("/zookeeper", 0, "x".repeat(1_025)));
            case ERROR_REASON_OVERLOADED -> tooManyWatches();
            case ERROR_REASON_NO_LEADER -> withoutLeader("300ms", EveryErrorTest::written);
            case ERROR_REASON_STALE_READ_REFUSED ->
                reason(StreamClient.attach(channel(), session(), Long.MAX_VALUE).failure());
            case ERROR_REASON_OUTCOME_UNKNOWN -> withoutLeader("1m", EveryErrorTest::stoppedMeanwhile);
            case ERROR_REASON_DUPLICATE_WRITE -> acknowledgedWrite(path);
            case ERROR_REASON_WRITE_OUT_OF_ORDER ->
                response(stream(), creation(path).setWriteNumber(2));
            case ERROR_REASON_NO_WATCH ->
                response(
                        stream(),
                        Request.newBuilder()
                                .setRemoveWatch(RemoveWatchRequest.newBuilder().setWatchId(1)));
            case ERROR_REASON_UNIMPLEMENTED -> response(stream(), operationOfANewerProtocol());
            case ERROR_REASON_INTERNAL -> bug();
            case ERROR_REASON_NO_AUTH -> notAllowed(path);
            case ERROR_REASON_INVALID_ACL ->
                rejection(() -> tree().create(CreateRequest.newBuilder()
                        .setPath(path)
                        .setAcl(Acl.getDefaultInstance())
                        .build()));
            case ERROR_REASON_AUTH_FAILED -> withAuthorization("Bearer of a token");
            case ERROR_REASON_QUOTA_EXCEEDED -> tooManyEphemerals(path);
            case ERROR_REASON_COMPACTED ->
                rejection(() -> tree().get(GetRequest.newBuilder()
                        .setPath("/")
                        .setRead(ReadOptions.newBuilder().setAtZxid(1))
                        .build()));
            case ERROR_REASON_NO_MEMBER -> rejection(() -> promote("m9"));
            case ERROR_REASON_MEMBER_EXISTS -> rejection(() -> add(ownPeerAddress()));
            case ERROR_REASON_MEMBER_NOT_READY -> rejection(() -> add("127.0.0.1:" + FreePorts.next()));
            case ERROR_REASON_QUORUM_AT_RISK ->
                rejection(() -> cluster()
                        .removeMember(
                                RemoveMemberRequest.newBuilder().setId("m1").build()));
            case ERROR_REASON_CHANGE_IN_PROGRESS -> whileAnotherIsAdded();
            case ERROR_REASON_UPGRADE_NOT_FINISHED -> atTheFirstLevel();
            case ERROR_REASON_TOKEN_EXPIRED -> withAuthorization("Bearer " + token(-1));
            case ERROR_REASON_ISSUER_UNAVAILABLE -> withAKeyThatCannotBeFetched();
            case ERROR_REASON_UNSPECIFIED, UNRECOGNIZED -> throw new IllegalArgumentException("never answered");
        };
    }

    private static Object promote(String member) {
        return cluster()
                .promoteMember(PromoteMemberRequest.newBuilder().setId(member).build());
    }

    /**
     * Returns the rejection of a membership change while another is in progress. The member being added accepts the
     * connection and never responds.
     */
    private static ErrorReason whileAnotherIsAdded() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var _ = ClusterServiceGrpc.newFutureStub(asOperator())
                    .addMember(request("127.0.0.1:" + silent.getLocalPort()));
            // The first change is in progress once the leader has connected; before that, a second change could
            // overtake it.
            silent.setSoTimeout((int) TestEnsemble.LONG.toMillis());
            try (Socket dialled = silent.accept()) {
                return rejection(() -> add("127.0.0.1:" + dialled.getLocalPort()));
            }
        }
    }

    private static String ownPeerAddress() {
        return cluster()
                .listMembers(ListMembersRequest.getDefaultInstance())
                .getMembers(0)
                .getMember()
                .getPeerAddress();
    }

    private static void add(String peerAddress) {
        var _ = cluster().addMember(request(peerAddress));
    }

    private static AddMemberRequest request(String peerAddress) {
        return AddMemberRequest.newBuilder()
                .setMember(Member.newBuilder().setPeerAddress(peerAddress))
                .build();
    }

    private static ClusterServiceGrpc.ClusterServiceBlockingStub cluster() {
        return ClusterServiceGrpc.newBlockingStub(asOperator());
    }

    /** One case sets an ACL, after which only an operator may change the members. */
    private static Channel asOperator() {
        Metadata headers = new Metadata();
        headers.put(
                Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER),
                "Basic " + Base64.getEncoder().encodeToString("root:secret".getBytes(StandardCharsets.UTF_8)));
        return ClientInterceptors.intercept(channel(), MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    private static ErrorReason notEmpty(String path) {
        create(path);
        create(path + "/child");
        return rejection(
                () -> tree().delete(DeleteRequest.newBuilder().setPath(path).build()));
    }

    private static ErrorReason childOfAnEphemeral(String path) {
        createEphemeral(path, session());
        return rejection(() -> create(path + "/child"));
    }

    private static ErrorReason tooManyEphemerals(String path) {
        SessionCredential session = session();
        createEphemeral(path, session);
        return rejection(() -> createEphemeral(path + "-2", session));
    }

    private static ErrorReason notAllowed(String path) {
        AclEntry read = AclEntry.newBuilder()
                .setIdentity(Identity.newBuilder().setScheme("world").setId("anyone"))
                .addPermissions(Permission.PERMISSION_READ)
                .build();
        var _ = tree().create(CreateRequest.newBuilder()
                .setPath(path)
                .setAcl(Acl.newBuilder().addEntries(read))
                .build());
        return rejection(() -> set(path, 0, ""));
    }

    private static Request.Builder operationOfANewerProtocol() {
        UnknownFieldSet.Field message = UnknownFieldSet.Field.newBuilder()
                .addLengthDelimited(ByteString.EMPTY)
                .build();
        return Request.newBuilder()
                .setUnknownFields(
                        UnknownFieldSet.newBuilder().addField(999, message).build());
    }

    private static ErrorReason notTried() {
        CheckRequest.Builder fails =
                CheckRequest.newBuilder().setPath("/zookeeper").setExpectedVersion(4711);
        StreamClient stream = stream();
        stream.send(Request.newBuilder()
                .setXid(1)
                .setWriteNumber(1)
                .setCommit(CommitRequest.newBuilder()
                        .addOperations(CommitOperation.newBuilder().setCheck(fails))
                        .addOperations(CommitOperation.newBuilder().setCheck(fails))));
        return stream.response(1).getError().getOperationReasons(1);
    }

    private static ErrorReason attachedElsewhere() {
        StreamClient first = stream();
        StreamClient second = StreamClient.attach(channel(), first.opened().getSession(), 0);
        second.opened();
        return reason(first.failure());
    }

    private static ErrorReason acknowledgedWrite(String path) {
        StreamClient first = stream();
        response(first, creation(path).setWriteNumber(1));
        first.send(ConnectRequest.newBuilder()
                .setRequests(Requests.newBuilder()
                        .setAcknowledgedWriteNumber(1)
                        .addRequests(creation(path + "-2").setXid(2).setWriteNumber(2)))
                .build());
        first.response(2);
        StreamClient second = StreamClient.attach(channel(), first.opened().getSession(), 0);
        second.opened();
        return response(second, creation(path).setWriteNumber(1));
    }

    private static ErrorReason tooManyWatches() {
        StreamClient stream = stream();
        AddWatchRequest.Builder watch =
                AddWatchRequest.newBuilder().setPath("/").setMode(WatchMode.WATCH_MODE_PERSISTENT);
        stream.send(
                Request.newBuilder().setXid(1).setAddWatch(watch.clone().setWatchId(1)),
                Request.newBuilder().setXid(2).setAddWatch(watch.clone().setWatchId(2)));
        return stream.response(2).getError().getReason();
    }

    private static ErrorReason atTheFirstLevel() throws Exception {
        try (TestEnsemble old = TestEnsemble.of(isolatedDirectory.resolve("first"), 1);
                GroveServer server = FirstLevel.start(old)) {
            assertThat(server.isReady()).isTrue();
            return rejection(() -> {
                var _ = AccessServiceGrpc.newBlockingStub(old.channel("m1"))
                        .changeAccess(ChangeAccessRequest.newBuilder()
                                .addEdits(AccessEdit.newBuilder().setAddUser("ann"))
                                .build());
            });
        }
    }

    private static String token(int hours) {
        return issuer.token("ann", List.of(), java.time.Duration.ofHours(hours));
    }

    private static ErrorReason withAKeyThatCannotBeFetched() {
        issuer.goDown();
        try {
            issuer.rotateKeys();
            return withAuthorization("Bearer " + token(1));
        } finally {
            issuer.comeUp();
        }
    }

    private static ErrorReason withAuthorization(String header) {
        Metadata metadata = new Metadata();
        metadata.put(Callers.AUTHORIZATION, header);
        return rejection(() -> tree().withInterceptors(MetadataUtils.newAttachHeadersInterceptor(metadata))
                .get(GetRequest.newBuilder().setPath("/").build()));
    }

    /** Makes a request that is rejected by a member isolated from the other two. */
    private interface IsolatedRequest {
        ErrorReason trigger(TestEnsemble isolated) throws Exception;
    }

    private static ErrorReason withoutLeader(String requestTimeout, IsolatedRequest client) throws Exception {
        Path own = isolatedDirectory.resolve("e" + NEXT_ID.incrementAndGet());
        try (TestEnsemble isolated = TestEnsemble.startOneOf(own, 3, "--request.timeout=" + requestTimeout)) {
            return client.trigger(isolated);
        }
    }

    private static ErrorReason written(TestEnsemble isolated) {
        return rejection(() -> {
            var _ = TreeServiceGrpc.newBlockingStub(isolated.channel("m1"))
                    .create(CreateRequest.newBuilder().setPath("/a").build());
        });
    }

    private static ErrorReason stoppedMeanwhile(TestEnsemble isolated) {
        CompletableFuture<ErrorReason> met = new CompletableFuture<>();
        TreeServiceGrpc.newStub(isolated.channel("m1"))
                .create(CreateRequest.newBuilder().setPath("/a").build(), new StreamObserver<CreateResponse>() {
                    @Override
                    public void onNext(CreateResponse response) {}

                    @Override
                    public void onError(Throwable end) {
                        met.complete(reason((StatusRuntimeException) end));
                    }

                    @Override
                    public void onCompleted() {
                        met.complete(ErrorReason.ERROR_REASON_UNSPECIFIED);
                    }
                });
        // Uses the same connection, so once this read returns, the create is waiting for a leader.
        var _ = TreeServiceGrpc.newBlockingStub(isolated.channel("m1"))
                .exists(ExistsRequest.newBuilder()
                        .setPath("/")
                        .setRead(ReadOptions.newBuilder().setConsistency(Consistency.CONSISTENCY_STALE))
                        .build());
        isolated.stopMember("m1");
        return met.join();
    }

    private static ErrorReason bug() throws Exception {
        Server server = InProcessServerBuilder.forName("defect")
                .directExecutor()
                .intercept(new CrashGuard())
                .addService(new TreeServiceGrpc.TreeServiceImplBase() {
                    @Override
                    public void create(CreateRequest request, StreamObserver<CreateResponse> observer) {
                        throw new IllegalStateException("for a test");
                    }
                })
                .build()
                .start();
        ManagedChannel channel =
                InProcessChannelBuilder.forName("defect").directExecutor().build();
        try {
            return rejection(() -> {
                var _ = TreeServiceGrpc.newBlockingStub(channel).create(CreateRequest.getDefaultInstance());
            });
        } finally {
            channel.shutdownNow();
            server.shutdownNow();
        }
    }

    private static void create(String path) {
        var _ = tree().create(CreateRequest.newBuilder().setPath(path).build());
    }

    private static void createEphemeral(String path, SessionCredential owner) {
        var _ = tree().create(CreateRequest.newBuilder()
                .setPath(path)
                .setMode(CreateMode.CREATE_MODE_EPHEMERAL)
                .setOwner(owner)
                .build());
    }

    private static void set(String path, long version, String data) {
        var _ = tree().set(SetRequest.newBuilder()
                .setPath(path)
                .setExpectedVersion(version)
                .setData(ByteString.copyFromUtf8(data))
                .build());
    }

    private static void close(SessionCredential session) {
        var _ = SessionServiceGrpc.newBlockingStub(channel())
                .closeSession(
                        CloseSessionRequest.newBuilder().setSession(session).build());
    }

    private static SessionCredential session() {
        return SessionServiceGrpc.newBlockingStub(channel())
                .openSession(OpenSessionRequest.newBuilder()
                        .setTimeout(Duration.newBuilder().setSeconds(60))
                        .build())
                .getSession();
    }

    private static SessionCredential credential(long id) {
        return SessionCredential.newBuilder()
                .setSessionId(id)
                .setSecret(ByteString.copyFrom(new byte[32]))
                .build();
    }

    private static StreamClient stream() {
        StreamClient stream = StreamClient.open(channel(), 60_000);
        stream.opened();
        return stream;
    }

    private static Request.Builder creation(String path) {
        return Request.newBuilder().setCreate(CreateRequest.newBuilder().setPath(path));
    }

    private static ErrorReason response(StreamClient stream, Request.Builder request) {
        stream.send(request.setXid(1));
        return stream.response(1).getError().getReason();
    }

    private static ErrorReason rejection(Runnable call) {
        return reason(catchThrowableOfType(StatusRuntimeException.class, call::run));
    }

    private static ErrorReason reason(StatusRuntimeException rejected) {
        assertThat(rejected).as("a refusal").isNotNull();
        com.google.rpc.Status status = StatusProto.fromThrowable(rejected);
        assertThat(status).as("%s", rejected).isNotNull();
        assertThat(rejected.getStatus().getCode()).isNotEqualTo(Status.Code.UNKNOWN);
        try {
            ErrorInfo info = status.getDetails(0).unpack(ErrorInfo.class);
            return ErrorReason.valueOf("ERROR_REASON_" + info.getReason());
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }

    private static Channel channel() {
        return ensemble.channel("m1");
    }

    private static TreeServiceGrpc.TreeServiceBlockingStub tree() {
        return TreeServiceGrpc.newBlockingStub(channel());
    }
}
