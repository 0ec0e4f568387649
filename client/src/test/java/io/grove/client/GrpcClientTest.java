package io.grove.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.common.util.concurrent.Uninterruptibles;
import io.grove.Grove;
import io.grove.client.GroveException.Reason;
import io.grove.client.OperationResult.Created;
import io.grove.client.fake.FakeEnsemble;
import io.grove.client.fake.FakeGrpcMembers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The whole client over real gRPC, in real time. */
@Timeout(60)
class GrpcClientTest {
    private final FakeEnsemble ensemble = new FakeEnsemble();
    private final FakeGrpcMembers members = new FakeGrpcMembers(ensemble, 3);
    private final GroveClient client = Grove.connect(ClientConfig.of(members.addresses()));
    private final BlockingGrove grove = client.blocking();

    @AfterEach
    void end() {
        client.close();
        members.close();
    }

    @Test
    void everyOperation() throws Exception {
        Created a = grove.create("/a", "v1".getBytes(UTF_8), CreateOptions.persistent());
        assertThat(a.path()).isEqualTo("/a");
        assertThat(a.stat().czxid()).isEqualTo(a.zxid());
        assertThat(grove.create("/a/s-", null, CreateOptions.ephemeralSequential())
                        .path())
                .isEqualTo("/a/s-0000000000");
        assertThat(grove.get("/a").data()).asString(UTF_8).isEqualTo("v1");
        assertThat(grove.get("/a/s-0000000000").data()).isNull();
        assertThat(grove.get("/a/s-0000000000").stat().ephemeralOwner())
                .isEqualTo(client.session().orElseThrow().id());
        assertThat(grove.set("/a", new byte[0], SetOptions.ifVersion(0)).stat().version())
                .isEqualTo(1);
        assertThat(grove.get("/a", ReadOptions.linearizable()).data()).isEmpty();
        assertThat(grove.children("/")).containsExactly("a");
        assertThat(grove.exists("/b")).isFalse();
        Committed committed = grove.commit(List.of(
                Operation.check("/a", 1),
                Operation.create("/b", null, CreateOptions.container()),
                Operation.set("/a", null, SetOptions.any()),
                Operation.delete("/b", DeleteOptions.ifVersion(0))));
        assertThat(committed.results()).hasSize(4);
        assertThat(((Created) committed.results().get(1)).stat().kind()).isEqualTo(NodeKind.CONTAINER);
        grove.delete("/a/s-0000000000", DeleteOptions.any());
        assertThat(grove.sync()).isEqualTo(client.lastZxidSeen()).isEqualTo(ensemble.zxid());
    }

    @Test
    void failuresCarryTheReasonAndThePathOrOperation() throws Exception {
        grove.create("/a", null, CreateOptions.persistent());

        assertThatThrownBy(() -> grove.create("/a", null, CreateOptions.persistent()))
                .isInstanceOfSatisfying(GroveException.class, e -> {
                    assertThat(e.reason()).isEqualTo(Reason.NODE_EXISTS);
                    assertThat(e.path()).hasValue("/a");
                    assertThat(e.zxid()).isEqualTo(ensemble.zxid());
                });
        assertThatThrownBy(() -> grove.commit(List.of(Operation.check("/a"), Operation.check("/a", 7))))
                .isInstanceOfSatisfying(GroveException.class, e -> {
                    assertThat(e.reason()).isEqualTo(Reason.BAD_VERSION);
                    assertThat(e.failedOperation()).hasValue(1);
                });
        assertThat(client.get("/missing", ReadOptions.session()))
                .failsWithin(10, TimeUnit.SECONDS)
                .withThrowableThat()
                .withCauseInstanceOf(GroveException.class);
    }

    @Test
    void aRequestAfterTheSessionHasFailedNamesThatFailure() {
        ensemble.rejectCredentials();
        ClientConfig config =
                ClientConfig.of(members.addresses()).withCredentials(List.of(Credential.digest("ann", "wrong")));

        try (GroveClient rejected = Grove.connect(config)) {
            // The request follows the change of state as closely as possible.
            while (rejected.state() != SessionState.CLOSED && !Thread.interrupted()) {
                Thread.onSpinWait();
            }
            assertThatThrownBy(() -> rejected.blocking().get("/a"))
                    .isInstanceOfSatisfying(
                            GroveException.class,
                            e -> assertThat(e.metadata()).containsEntry("ended_by", "AUTH_FAILED"));
        }
    }

    @Test
    void listsPageByPage() throws Exception {
        for (int i = 0; i < 5; i++) {
            grove.create("/n" + i, null, CreateOptions.persistent());
        }

        Children first = grove.childrenPage("/", PageOptions.first(3));
        Children second = grove.childrenPage("/", PageOptions.first(3).after(first.nextPageToken()));

        assertThat(first.names()).containsExactly("n0", "n1", "n2");
        assertThat(second.names()).containsExactly("n3", "n4");
        assertThat(second.hasNextPage()).isFalse();
    }

    @Test
    void survivesTheLossOfMembersAndAppliesEachWriteOnce() throws Exception {
        List<SessionEvent> events = new ArrayList<>();
        client.connected().join();
        client.addSessionListener(events::add);
        grove.create("/n", null, CreateOptions.persistent());
        List<CompletableFuture<?>> writes = new ArrayList<>();
        for (int i = 0; i < 2_000; i++) {
            writes.add(client.set("/n", Integer.toString(i).getBytes(UTF_8), SetOptions.any()));
            if (i == 700 || i == 1_400) {
                int port = client.session().orElseThrow().member().port();
                members.stop(List.of(members.addresses().split(",")).indexOf("127.0.0.1:" + port));
                await().until(() -> client.state() != SessionState.CONNECTED
                        || client.session().orElseThrow().member().port() != port);
            }
        }
        writes.forEach(CompletableFuture::join);

        assertThat(grove.get("/n").stat().version()).isEqualTo(2_000);
        assertThat(grove.get("/n").data()).asString(UTF_8).isEqualTo("1999");
        assertThat(events).contains(SessionEvent.RECONNECTED).doesNotContain(SessionEvent.EXPIRED);
    }

    @Test
    void waitForASessionTimesOutAndReportsTheMembersTried() throws Exception {
        for (int i = 0; i < 3; i++) {
            members.stop(i);
        }
        ClientConfig config = ClientConfig.of(members.addresses()).withRequestTimeout(Duration.ofMillis(1_500));
        try (GroveClient early = Grove.connect(config)) {
            assertThatThrownBy(() -> early.blocking().connected())
                    .isInstanceOfSatisfying(
                            GroveException.class, e -> assertThat(e.reason()).isEqualTo(Reason.REQUEST_TIMEOUT))
                    .hasMessageContainingAll(members.addresses().split(","))
                    .hasMessageContaining("connection refused");
            assertThat(early.connected()).as("the client continues to try").isNotDone();
        }
    }

    @Test
    void blockingCallWaitsAtMostTheRequestTimeoutForACallback() throws Exception {
        CountDownLatch called = new CountDownLatch(1);
        CountDownLatch closed = new CountDownLatch(1);
        GroveClient busy =
                Grove.connect(ClientConfig.of(members.addresses()).withRequestTimeout(Duration.ofSeconds(2)));
        busy.connected().join();
        busy.blocking().addWatch("/a", WatchMode.PERSISTENT, event -> {
            called.countDown();
            Uninterruptibles.awaitUninterruptibly(closed);
        });
        grove.create("/a", null, CreateOptions.persistent());
        called.await();

        assertThatThrownBy(() -> busy.blocking().exists("/"))
                .isInstanceOfSatisfying(
                        GroveException.class, e -> assertThat(e.reason()).isEqualTo(Reason.OUTCOME_UNKNOWN));
        busy.close();

        closed.countDown();
    }

    @Test
    void aCallbackThatTakesLongDoesNotHideALostConnection() throws Exception {
        CountDownLatch done = new CountDownLatch(1);
        GroveClient busy = Grove.connect(ClientConfig.of(members.addresses()));
        busy.connected().join();
        busy.blocking().addWatch("/a", WatchMode.PERSISTENT, event -> Uninterruptibles.awaitUninterruptibly(done));
        grove.create("/a", null, CreateOptions.persistent());
        for (int i = 0; i < 100; i++) {
            grove.set("/a", new byte[1], SetOptions.any());
        }

        int port = busy.session().orElseThrow().member().port();
        members.stop(List.of(members.addresses().split(",")).indexOf("127.0.0.1:" + port));

        await().until(() -> busy.session().orElseThrow().member().port() != port);
        done.countDown();
        assertThat(busy.blocking().exists("/a")).isTrue();
        busy.close();
    }

    /** The member may have closed the stream, which the client cannot notice while it is not reading. */
    @Test
    void aClientThatDoesNotReadKeepsItsSessionAliveBesideTheStream() throws Exception {
        CountDownLatch done = new CountDownLatch(1);
        try (GroveClient busy =
                Grove.connect(ClientConfig.of(members.addresses()).withSessionTimeout(Duration.ofSeconds(1)))) {
            long session = busy.connected().join().id();
            busy.blocking().addWatch("/", WatchMode.PERSISTENT, event -> Uninterruptibles.awaitUninterruptibly(done));
            try {
                for (int i = 0; i < 20; i++) {
                    grove.create("/n" + i, null);
                }

                await().until(() -> !members.keptAlive().isEmpty());
            } finally {
                done.countDown();
            }
            assertThat(members.keptAlive().get(0).getSessionId()).isEqualTo(session);
            assertThat(members.keptAlive().get(0).getSecret()).isNotEmpty();
        }
    }

    @Test
    void clientCopiesMutableArguments() throws Exception {
        byte[] data = {1};
        grove.create("/a", null);
        Operation set = Operation.set("/a", data, SetOptions.any());
        Operation create = Operation.create("/b", data, CreateOptions.persistent());
        List<Operation> operations = new ArrayList<>(List.of(set, create));
        ensemble.hold();
        var created = client.create("/c", data);
        data[0] = 2;
        ((Operation.Set) set).data()[0] = 3;
        var committed = client.commit(operations);
        operations.clear();
        ensemble.release();
        created.join();
        committed.join();

        grove.commit(List.of(set));

        assertThat(grove.get("/a").stat().version()).isEqualTo(2);
        for (String path : List.of("/a", "/b", "/c")) {
            assertThat(grove.get(path).data()).containsExactly(1);
        }
    }

    @Test
    void blockingCallInACallbackFailsInsteadOfDeadlocking() throws Exception {
        CompletableFuture<Boolean> inCallback = client.exists("/", ReadOptions.session())
                .thenApply(existence -> {
                    try {
                        return grove.exists("/");
                    } catch (InterruptedException e) {
                        throw new CompletionException(e);
                    }
                });

        assertThat(inCallback)
                .failsWithin(10, TimeUnit.SECONDS)
                .withThrowableThat()
                .withCauseInstanceOf(IllegalStateException.class)
                .withMessageContaining("asynchronous client");
        assertThat(grove.exists("/")).isTrue();
    }

    @Test
    void closingInACallbackDoesNotWaitForItself() {
        CompletableFuture<Void> closed =
                client.exists("/", ReadOptions.session()).thenAccept(existence -> client.close());

        assertThat(closed).succeedsWithin(10, TimeUnit.SECONDS);
        assertThat(client.closeAsync()).succeedsWithin(10, TimeUnit.SECONDS);
        assertThat(ensemble.sessionIds()).isEmpty();
    }

    @Test
    void aMemberReportsItsStatus() {
        MemberAddress second = MemberAddress.parseList(members.addresses()).get(1);
        try (MemberClient member = Grove.member(second, Duration.ofSeconds(10))) {
            MemberStatus status = member.status().join();
            assertThat(status.capacities()).containsExactly(new MemberStatus.Capacity("connections", 1, 10, 6));

            assertThat(status.id()).isEqualTo("m2");
            assertThat(status.raft().role()).isEqualTo(MemberRole.FOLLOWER);
            assertThat(status.raft().members()).containsKeys("m1", "m2", "m3");
            assertThat(status.usage().cpuTime()).isEqualTo(Duration.ofSeconds(1));
        }
    }

    @Test
    void aMemberThatIsNotThereIsReportedAsSuch() {
        members.stop(0);
        MemberAddress first = MemberAddress.parseList(members.addresses()).get(0);
        try (MemberClient member = Grove.member(first, Duration.ofSeconds(10))) {
            assertThat(member.status())
                    .failsWithin(10, TimeUnit.SECONDS)
                    .withThrowableThat()
                    .havingCause()
                    .isInstanceOfSatisfying(
                            GroveException.class, e -> assertThat(e.reason()).isEqualTo(Reason.REQUEST_TIMEOUT));
        }
    }

    @Test
    void restartedMemberIsReachableImmediately() {
        MemberAddress first = MemberAddress.parseList(members.addresses()).get(0);
        members.stop(0);
        try (MemberClient member = Grove.member(first, Duration.ofSeconds(10))) {
            assertThat(member.status()).failsWithin(10, TimeUnit.SECONDS);
            members.restart(0);

            assertThat(member.status().join().id()).isEqualTo("m1");
        }
    }
}
