package io.grove.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Duration;
import io.grove.api.v1.Acl;
import io.grove.api.v1.AclEntry;
import io.grove.api.v1.CloseSessionRequest;
import io.grove.api.v1.CreateRequest;
import io.grove.api.v1.GetHoldersRequest;
import io.grove.api.v1.GetRequest;
import io.grove.api.v1.GetResponse;
import io.grove.api.v1.HeartbeatRequest;
import io.grove.api.v1.Identity;
import io.grove.api.v1.ListEphemeralsRequest;
import io.grove.api.v1.LockHolder;
import io.grove.api.v1.LockRecipe;
import io.grove.api.v1.LockRequest;
import io.grove.api.v1.LockResponse;
import io.grove.api.v1.LockServiceGrpc;
import io.grove.api.v1.NodeKind;
import io.grove.api.v1.OpenSessionRequest;
import io.grove.api.v1.OpenSessionResponse;
import io.grove.api.v1.Permission;
import io.grove.api.v1.PollRequest;
import io.grove.api.v1.PollResponse;
import io.grove.api.v1.SessionCredential;
import io.grove.api.v1.SessionServiceGrpc;
import io.grove.api.v1.TreeServiceGrpc;
import io.grove.api.v1.UnlockRequest;
import io.grove.api.v1.WatchEvent;
import io.grove.api.v1.WatchFilter;
import io.grove.api.v1.WatchMode;
import io.grove.api.v1.WatchRequest;
import io.grove.api.v1.WatchResponse;
import io.grove.api.v1.WatchServiceGrpc;
import io.grove.api.v1.WriteRequest;
import io.grove.api.v1.WriteResponse;
import io.grove.server.request.Operation;
import io.grove.server.testing.TestEnsemble;
import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The calls for clients without a stream, at one real member, through raw gRPC stubs. */
@Timeout(120)
class UnaryClientApiTest {
    private static final Duration LONG_WAIT =
            Duration.newBuilder().setSeconds(60).build();
    private static final Metadata.Key<String> REASON =
            Metadata.Key.of("grove-reason", Metadata.ASCII_STRING_MARSHALLER);
    private static final int STREAMS_MAX = 4;

    @TempDir
    static Path directory;

    private static TestEnsemble ensemble;

    private final SessionCredential session = open();

    @BeforeAll
    static void start() throws ServerStartException {
        ensemble = TestEnsemble.start(
                directory, 1, "--streams.per.address.max=" + STREAMS_MAX, "--session.timeout.max=60s");
    }

    @AfterAll
    static void stop() {
        ensemble.close();
    }

    @Test
    void aHeartbeatReturnsTheLeaseUntilTheSessionEnds() {
        HeartbeatRequest heartbeat =
                HeartbeatRequest.newBuilder().setSession(session).build();
        assertThat(sessions().heartbeat(heartbeat).getLeaseMs()).isEqualTo(58_800);
        assertThat(opened().getLeaseMs()).isEqualTo(58_800);

        sessions()
                .closeSession(
                        CloseSessionRequest.newBuilder().setSession(session).build());

        assertThat(reason(() -> sessions().heartbeat(heartbeat))).isEqualTo("SESSION_EXPIRED");
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "UNRECOGNIZED")
    void otherClientsCanReadLockHolderAndValue(LockRecipe recipe) {
        String path = "/value/" + recipe;
        assertThat(holders(path)).isEmpty();
        LockResponse held = locks().lock(lock(path)
                .setRecipe(recipe)
                .setValue("slots=2 h\u00f6st")
                .build());
        LockResponse waiting =
                locks().lock(lock(path).setRecipe(recipe).setSession(open()).build());

        assertThat(waiting.hasFencingToken()).isFalse();
        assertThat(holders(path))
                .containsExactly(LockHolder.newBuilder()
                        .setZnode(held.getZnode())
                        .setFencingToken(held.getFencingToken())
                        .setSessionId(session.getSessionId())
                        .setValue("slots=2 h\u00f6st")
                        .build());

        locks().unlock(unlock(path).setToken(held.getFencingToken()).build());
        assertThat(holders(path)).extracting(LockHolder::getFencingToken).containsExactly(waiting.getWaitingToken());
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "UNRECOGNIZED")
    void aSharedQueueLooksAsCuratorAndKazooExpect(LockRecipe recipe) {
        String path = "/shared/" + recipe;
        String znode = locks().lock(
                        lock(path).setRecipe(recipe).setValue("host:80").build())
                .getZnode();

        assertThat(get(znode).getData().toStringUtf8()).isEqualTo("host:80");
        assertThat(get(path).getStat().getKind())
                .isEqualTo(
                        recipe == LockRecipe.LOCK_RECIPE_KAZOO
                                ? NodeKind.NODE_KIND_PERSISTENT
                                : NodeKind.NODE_KIND_CONTAINER);
    }

    @Test
    void aLateCopyOfLockFailsOnlyIfItHasAfterZxid() {
        LockRequest.Builder request = lock("/late").setAfterZxid(create("/before-late"));
        long token = locks().lock(request.build()).getFencingToken();
        locks().unlock(unlock("/late").setToken(token).build());

        assertThat(reason(() -> locks().lock(request.build()))).isEqualTo("NO_NODE");
        assertThat(locks().lock(request.clearAfterZxid().build()).getFencingToken())
                .isGreaterThan(token);
    }

    @Test
    void missedWritesKeepTheirDataThoughTogetherItExceedsAMessage() {
        long start = create("/large");
        List<String> paths = IntStream.range(0, 7).mapToObj(i -> "/large/" + i).toList();
        ByteString data = ByteString.copyFrom(new byte[400_000]);
        paths.forEach(path -> tree().create(
                        CreateRequest.newBuilder().setPath(path).setData(data).build()));
        WatchFilter withData = WatchFilter.newBuilder().setWithData(true).build();

        List<WatchEvent> polled = new ArrayList<>();
        PollRequest.Builder poll = PollRequest.newBuilder()
                .setPath("/large")
                .setRecursive(true)
                .setFilter(withData)
                .setFromZxid(start);
        for (int polls = 0; polls < paths.size(); polls++) {
            PollResponse response = watchService().poll(poll.build());
            polled.addAll(response.getEventsList());
            poll.setFromZxid(response.getHeader().getZxid());
        }
        assertThat(polled).extracting(WatchEvent::getPath).isEqualTo(paths);
        assertThat(polled).extracting(event -> event.getNode().getData().size()).containsOnly(data.size());

        WatchRequest watch = WatchRequest.newBuilder()
                .setPath("/large")
                .setMode(WatchMode.WATCH_MODE_PERSISTENT_RECURSIVE)
                .setFilter(withData)
                .setFromZxid(start)
                .build();
        try (Context.CancellableContext call = Context.current().withCancellation()) {
            call.run(() -> {
                Iterator<WatchResponse> watched = watchService().watch(watch);
                for (String path : paths) {
                    WatchResponse event = nextEvent(watched);
                    assertThat(event.getPath()).isEqualTo(path);
                    assertThat(event.getNode().getData().size()).isEqualTo(data.size());
                }
                create("/large/live");
                assertThat(nextEvent(watched).getPath()).isEqualTo("/large/live");
            });
        }
        await().until(() -> watches() == 0);
    }

    private static WatchResponse nextEvent(Iterator<WatchResponse> responses) {
        return Stream.generate(responses::next)
                .filter(response -> response.getZxid() != 0)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void invalidLockRequestsCreateNothing() {
        for (LockRequest.Builder request : List.of(
                lock("/"),
                lock("invalid"),
                lock("/invalid").clearSession(),
                lock("/invalid").setAfterZxid(-1),
                lock("/invalid").setAfterZxid(Long.MAX_VALUE),
                lock("/invalid").setPermits(-1),
                lock("/invalid").setPermits(1_001),
                lock("/invalid").setPermits(2).setRecipe(LockRecipe.LOCK_RECIPE_ELECTION),
                lock("/invalid").setRecipeValue(99),
                lock("/invalid").setWait(Duration.newBuilder().setSeconds(-1)))) {
            assertThat(reason(() -> locks().lock(request.build())))
                    .as("%s", request)
                    .isEqualTo("BAD_ARGUMENTS");
        }
        assertThat(reason(() -> locks().lock(
                                lock("/invalid").setValue("x".repeat(1_001)).build())))
                .isEqualTo("TOO_LARGE");
        assertThat(reason(() -> locks().unlock(unlock("/invalid").build()))).isEqualTo("BAD_ARGUMENTS");
        assertThat(holders("/invalid")).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"PERMISSION_READ", "PERMISSION_CREATE"})
    void aLockNeedsBothReadAndCreate(Permission only) {
        String path = "/only-" + only;
        Acl acl = Acl.newBuilder().addEntries(anyone(only)).build();
        tree().create(CreateRequest.newBuilder().setPath(path).setAcl(acl).build());

        assertThat(reason(() -> locks().lock(lock(path).build()))).isEqualTo("NO_AUTH");
        assertThat(tree().listEphemerals(ListEphemeralsRequest.newBuilder()
                                .setOwner(session)
                                .build())
                        .getPathsList())
                .isEmpty();
    }

    @Test
    void aWaitEndsBeforeTheDeadlineOfItsCall() {
        locks().lock(lock("/deadline").setSession(open()).build());

        LockResponse response = locks().withDeadlineAfter(2, TimeUnit.SECONDS)
                .lock(lock("/deadline").setWait(LONG_WAIT).build());

        assertThat(response.hasWaitingToken()).isTrue();
    }

    @Test
    void waitingCallsCountAsStreamsUntilTheyAreCancelled() {
        PollRequest quiet =
                PollRequest.newBuilder().setPath("/quiet").setWait(LONG_WAIT).build();
        List<Future<PollResponse>> polls = new ArrayList<>();
        for (int i = 0; i < STREAMS_MAX; i++) {
            polls.add(WatchServiceGrpc.newFutureStub(channel()).poll(quiet));
        }
        await().atMost(TestEnsemble.LONG).until(() -> watches() == STREAMS_MAX);
        assertThat(reason(() -> watchService().poll(quiet))).isEqualTo("OVERLOADED");

        // A resumed poll and a session's lock call may be failing over from another member, so they may use twice the
        // stream limit.
        PollRequest resumed =
                quiet.toBuilder().setFromZxid(create("/before-quiet")).build();
        assertThat(locks().lock(lock("/continued").build()).hasFencingToken()).isTrue();
        for (int i = 0; i < STREAMS_MAX; i++) {
            polls.add(WatchServiceGrpc.newFutureStub(channel()).poll(resumed));
        }
        await().atMost(TestEnsemble.LONG).until(() -> watches() == 2 * STREAMS_MAX);
        assertThat(reason(() -> locks().lock(lock("/limited").build()))).isEqualTo("OVERLOADED");

        polls.forEach(poll -> poll.cancel(true));

        await().atMost(20, TimeUnit.SECONDS).until(() -> watches() == 0);
        assertThat(locks().lock(lock("/limited").build()).hasFencingToken()).isTrue();
    }

    @Test
    void pollsFollowASubtreeWithoutAGap() throws Exception {
        PollRequest.Builder poll = PollRequest.newBuilder().setPath("/polled").setRecursive(true);
        long start = watchService().poll(poll.build()).getHeader().getZxid();
        Future<PollResponse> waiting = WatchServiceGrpc.newFutureStub(channel())
                .poll(poll.setFromZxid(start).setWait(LONG_WAIT).build());
        await().atMost(TestEnsemble.LONG).until(() -> watches() == 1);

        create("/polled");
        PollResponse first = waiting.get();
        create("/polled/a");
        create("/polled/a/b");
        PollResponse missed = watchService()
                .poll(poll.setFromZxid(first.getHeader().getZxid()).build());
        long elsewhere = create("/unpolled");
        PollResponse none = watchService()
                .poll(poll.setFromZxid(missed.getHeader().getZxid()).clearWait().build());

        assertThat(first.getEventsList()).extracting(WatchEvent::getPath).containsExactly("/polled");
        assertThat(missed.getEventsList()).extracting(WatchEvent::getPath).containsExactly("/polled/a", "/polled/a/b");
        assertThat(none.getEventsList()).isEmpty();
        assertThat(none.getHeader().getZxid()).isGreaterThanOrEqualTo(elsewhere);
    }

    @Test
    void repeatedWriteReturnsFirstResultUnlessOperationDiffers() {
        create("/counter");
        WriteRequest.Builder write =
                WriteRequest.newBuilder().setSession(session).setWriteNumber(1);
        write.getAddBuilder().setPath("/counter").setDelta(5);
        WriteResponse first = sessions().write(write.build());
        WriteResponse again = sessions().write(write.build());

        assertThat(first.getAdd().getValue()).isEqualTo(5);
        assertThat(again.getAdd()).isEqualTo(first.getAdd());
        assertThat(again.getHeader().getWriteZxid()).isEqualTo(first.getHeader().getWriteZxid());
        write.getDeleteBuilder().setPath("/counter");
        assertThat(reason(() -> sessions().write(write.build()))).isEqualTo("DUPLICATE_WRITE");
        assertThat(reason(() -> sessions().write(write.setWriteNumber(0).build())))
                .isEqualTo("BAD_ARGUMENTS");
        assertThat(reason(() -> sessions()
                        .write(write.setWriteNumber(2).clearOperation().build())))
                .isEqualTo("BAD_ARGUMENTS");
    }

    @Test
    void aDeniedWriteFailsWithItsOwnReason() {
        Acl readOnly =
                Acl.newBuilder().addEntries(anyone(Permission.PERMISSION_READ)).build();
        tree().create(CreateRequest.newBuilder()
                .setPath("/read-only")
                .setAcl(readOnly)
                .build());
        WriteRequest.Builder write =
                WriteRequest.newBuilder().setSession(session).setWriteNumber(1);
        write.getSetBuilder().setPath("/read-only");

        assertThat(reason(() -> sessions().write(write.build()))).isEqualTo("NO_AUTH");
        assertThat(reason(() -> sessions().write(write.build()))).as("repeated").isEqualTo("NO_AUTH");
    }

    @Test
    void writeHasEveryWriteOfTheStream() {
        List<String> writes = Arrays.stream(Operation.values())
                .filter(Operation::isWrite)
                .map(Operation::label)
                .toList();

        for (Descriptor message : List.of(WriteRequest.getDescriptor(), WriteResponse.getDescriptor())) {
            assertThat(message.getOneofs().get(0).getFields())
                    .extracting(FieldDescriptor::getName)
                    .hasSameElementsAs(writes);
        }
    }

    private static AclEntry.Builder anyone(Permission permission) {
        return AclEntry.newBuilder()
                .setIdentity(Identity.newBuilder().setScheme("world").setId("anyone"))
                .addPermissions(permission);
    }

    private LockRequest.Builder lock(String path) {
        return LockRequest.newBuilder().setSession(session).setPath(path);
    }

    private UnlockRequest.Builder unlock(String path) {
        return UnlockRequest.newBuilder().setSession(session).setPath(path);
    }

    private static List<LockHolder> holders(String path) {
        return locks().getHolders(GetHoldersRequest.newBuilder().setPath(path).build())
                .getHoldersList();
    }

    private static GetResponse get(String path) {
        return tree().get(GetRequest.newBuilder().setPath(path).build());
    }

    private static long create(String path) {
        return tree().create(CreateRequest.newBuilder().setPath(path).build())
                .getHeader()
                .getZxid();
    }

    private static SessionCredential open() {
        return opened().getSession();
    }

    private static OpenSessionResponse opened() {
        return sessions()
                .openSession(
                        OpenSessionRequest.newBuilder().setTimeout(LONG_WAIT).build());
    }

    private static long watches() {
        return ensemble.status("m1").getWatches();
    }

    private static String reason(ThrowingCallable call) {
        return catchThrowableOfType(StatusRuntimeException.class, call)
                .getTrailers()
                .get(REASON);
    }

    private static Channel channel() {
        return ensemble.channel("m1");
    }

    private static LockServiceGrpc.LockServiceBlockingStub locks() {
        return LockServiceGrpc.newBlockingStub(channel());
    }

    private static SessionServiceGrpc.SessionServiceBlockingStub sessions() {
        return SessionServiceGrpc.newBlockingStub(channel());
    }

    private static TreeServiceGrpc.TreeServiceBlockingStub tree() {
        return TreeServiceGrpc.newBlockingStub(channel());
    }

    private static WatchServiceGrpc.WatchServiceBlockingStub watchService() {
        return WatchServiceGrpc.newBlockingStub(channel());
    }
}
