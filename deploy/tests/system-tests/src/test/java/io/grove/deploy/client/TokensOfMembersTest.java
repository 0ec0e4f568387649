package io.grove.deploy.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.grove.Grove;
import io.grove.api.v1.AccessEdit;
import io.grove.api.v1.AccessServiceGrpc;
import io.grove.api.v1.AddSecret;
import io.grove.api.v1.Binding;
import io.grove.api.v1.ChangeAccessRequest;
import io.grove.api.v1.ClosedPath;
import io.grove.api.v1.Grant;
import io.grove.api.v1.PathMode;
import io.grove.api.v1.SetGrant;
import io.grove.client.Acl;
import io.grove.client.AclOptions;
import io.grove.client.ClientConfig;
import io.grove.client.CreateOptions;
import io.grove.client.Credential;
import io.grove.client.GroveAdmin;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.GroveReader;
import io.grove.client.Identity;
import io.grove.client.Permission;
import io.grove.client.ReadOptions;
import io.grove.client.SessionEvent;
import io.grove.client.SessionState;
import io.grove.client.TokenSource;
import io.grove.client.WatchEvent;
import io.grove.client.WatchListener;
import io.grove.client.WatchMode;
import io.grove.client.WatchOptions;
import io.grove.client.recipe.DistributedLock;
import io.grove.client.recipe.DistributedSemaphore;
import io.grove.client.recipe.GroupMembership;
import io.grove.client.recipe.LastingClient;
import io.grove.client.recipe.LastingEphemeral;
import io.grove.client.recipe.LeaderElection;
import io.grove.client.recipe.TreeCache;
import io.grove.server.testing.LocalIssuer;
import io.grove.server.testing.TestEnsemble;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests tokens, secrets and revocations in the client library against a real member that requires authentication. */
@Tag("ensemble")
@Timeout(180)
class TokensOfMembersTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration BRIEFLY = Duration.ofSeconds(3);
    private static final byte[] NOTHING = {};

    private static LocalIssuer issuer;
    private static TestEnsemble ensemble;
    private static GroveClient root;

    private final RecordingListener listener = new RecordingListener();
    private final List<SessionEvent> events = new CopyOnWriteArrayList<>();

    /** The current token source for clients from {@link #connect}. */
    private volatile TokenSource source = () -> token(HOUR);

    /** Records what a watch listener receives. */
    private static final class RecordingListener implements WatchListener {
        final List<String> paths = new CopyOnWriteArrayList<>();
        final CompletableFuture<Reason> end = new CompletableFuture<>();
        volatile long progress;

        @Override
        public void changed(WatchEvent event) {
            paths.add(event.path());
        }

        @Override
        public void progressed(long zxid) {
            progress = zxid;
        }

        @Override
        public void ended(GroveException why) {
            end.complete(why.reason());
        }
    }

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        issuer = LocalIssuer.start();
        ensemble = TestEnsemble.start(
                directory,
                1,
                "--jwt.issuers.file=" + issuer.writeIssuersFile(directory),
                "--authentication.required=true",
                "--super.digest=super:D/InIHSb7yEEbrWz8b9l71RjZJU=");
        root = Grove.connect(asRoot());
        root.blocking().setAcl("/zookeeper", Acl.parse("world:anyone:r"), AclOptions.any());
    }

    @AfterAll
    static void stop() {
        root.close();
        ensemble.close();
        issuer.close();
    }

    private static ClientConfig config() {
        return ClientConfig.of("127.0.0.1:" + ensemble.clientPort("m1"));
    }

    private static ClientConfig asRoot() {
        return config().withCredentials(List.of(Credential.digest("super", "test")));
    }

    private GroveClient connect() {
        GroveClient client =
                Grove.connect(config().withSessionTimeout(Duration.ofSeconds(6)).withToken(() -> source.token()));
        client.addSessionListener(event -> {
            if (event != SessionEvent.CONNECTED) {
                events.add(event);
            }
        });
        return client;
    }

    private static String token(Duration lifetime) {
        return issuer.token("ann", List.of(), lifetime);
    }

    private static String fail() throws IOException {
        throw new IOException("the issuer is down");
    }

    private static long create(String path) throws InterruptedException {
        return root.blocking().create(path, NOTHING, CreateOptions.persistent()).zxid();
    }

    private static void until(Callable<Boolean> condition) {
        await().pollInterval(Duration.ofMillis(20)).atMost(TestEnsemble.LONG).until(condition);
    }

    private static GroveException failure(CompletableFuture<?> future) throws Exception {
        try {
            throw new AssertionError("no failure, but " + future.get(60, SECONDS));
        } catch (ExecutionException e) {
            return (GroveException) e.getCause();
        }
    }

    /** Waits for the response to a heartbeat sent after this call. */
    private static void awaitHeartbeat(GroveClient client) {
        AtomicReference<Duration> before = new AtomicReference<>(client.leaseRemaining());
        until(() -> {
            Duration left = client.leaseRemaining();
            return left.compareTo(before.getAndSet(left)) > 0;
        });
    }

    private static void change(AccessEdit.Builder... edits) {
        Metadata headers = new Metadata();
        headers.put(
                Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER),
                "Basic " + Base64.getEncoder().encodeToString("super:test".getBytes(UTF_8)));
        ChangeAccessRequest.Builder request = ChangeAccessRequest.newBuilder();
        List.of(edits).forEach(request::addEdits);
        AccessServiceGrpc.newBlockingStub(ensemble.channel("m1"))
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                .changeAccess(request.build());
    }

    /** Makes /name a closed path that only ann can access, and returns her role binding. */
    private static Binding closeToOthers(String name) throws InterruptedException {
        create("/" + name);
        Grant.Builder all = Grant.newBuilder().setPath("/" + name);
        for (Permission permission : Permission.values()) {
            all.addPermissions(io.grove.api.v1.Permission.valueOf("PERMISSION_" + permission));
        }
        Binding ann = Binding.newBuilder()
                .setRole(name)
                .setMember(
                        io.grove.api.v1.Identity.newBuilder().setScheme("jwt").setId("local/ann"))
                .build();
        change(
                AccessEdit.newBuilder().setAddRole(name),
                AccessEdit.newBuilder().setBind(ann),
                AccessEdit.newBuilder()
                        .setSetGrant(SetGrant.newBuilder().setRole(name).setGrant(all)),
                AccessEdit.newBuilder()
                        .setSetMode(ClosedPath.newBuilder().setPath("/" + name).setMode(PathMode.PATH_MODE_CLOSED)));
        return ann;
    }

    @Test
    void refreshedTokenIsSentOnOpenStreamEvenAfterKeyRotation() throws Exception {
        Duration lifetime = Duration.ofSeconds(5);
        source = () -> token(lifetime);
        try (GroveClient client = connect();
                GroveClient witness = Grove.connect(config().withToken(once(lifetime.plusSeconds(1))))) {
            client.connected().get();
            witness.connected().get();
            issuer.rotateKeys();
            issuer.withdrawOldKeys();

            until(() -> {
                client.blocking().sync();
                return witness.state() == SessionState.SUSPENDED;
            });

            assertThat(events).isEmpty();
            assertThat(client.blocking().whoAmI()).contains(new Identity("jwt", "local/ann"));
        }
    }

    private static TokenSource once(Duration lifetime) {
        String token = token(lifetime);
        return () -> token;
    }

    @Test
    void sessionLockAndWatchOutliveTheTokenAndAnOutageOfTheIssuer() throws Exception {
        closeToOthers("outage");
        source = () -> token(BRIEFLY);
        try (GroveClient client = connect()) {
            client.blocking().create("/outage/alive", NOTHING, CreateOptions.ephemeral());
            DistributedLock.Held held = new DistributedLock(client, "/outage/lock").acquire(TestEnsemble.LONG);
            CompletableFuture<Void> lost = held.lost();
            client.blocking()
                    .addWatch(
                            "/outage",
                            WatchMode.PERSISTENT_RECURSIVE,
                            WatchOptions.all().reportingProgress(),
                            listener);
            source = TokensOfMembersTest::fail;
            until(() -> client.state() == SessionState.SUSPENDED);
            long missed = create("/outage/1");
            CompletableFuture<?> waiting = client.patient().create("/outage/3", NOTHING, CreateOptions.persistent());
            // Waits three times, because the first lease renewal may be just the response to Attach. The later ones
            // prove that heartbeats work on a stream without a token.
            awaitHeartbeat(client);
            awaitHeartbeat(client);
            awaitHeartbeat(client);

            issuer.goDown();
            try {
                issuer.rotateKeys();
                AtomicInteger asked = new AtomicInteger();
                source = () -> {
                    asked.incrementAndGet();
                    return token(HOUR);
                };
                create("/outage/2");
                until(() -> asked.get() >= 2);
                assertThat(listener.progress).isLessThan(missed);
                assertThat(waiting).isNotDone();
            } finally {
                issuer.comeUp();
            }

            waiting.get(60, SECONDS);
            assertThat(listener.paths).containsExactly("/outage/1", "/outage/2", "/outage/3");
            assertThat(events).containsExactly(SessionEvent.SUSPENDED, SessionEvent.RECONNECTED);
            assertThat(lost).isNotDone();
            assertThat(held.isCertain()).isTrue();
            assertThat(root.blocking().exists("/outage/alive")).isTrue();
        }
    }

    @Test
    void aNewStreamUsesTheLastTokenWhileTheSourceHangs() throws Exception {
        Binding ann = closeToOthers("hanging");
        CountDownLatch interrupted = new CountDownLatch(1);
        try (GroveClient client = connect()) {
            client.connected().get();
            source = () -> {
                try {
                    return new CompletableFuture<String>().get();
                } finally {
                    interrupted.countDown();
                }
            };

            change(AccessEdit.newBuilder().setUnbind(ann));

            until(() -> events.contains(SessionEvent.RECONNECTED));
            assertThat(client.blocking().whoAmI()).contains(new Identity("jwt", "local/ann"));
            assertThat(interrupted.getCount()).isOne();
        }
        assertThat(interrupted.await(10, SECONDS)).isTrue();
    }

    @Test
    void aClientWithoutATokenClosesItsSession() throws Exception {
        source = () -> token(BRIEFLY);
        CompletableFuture<?> waiting;
        try (GroveClient client = connect()) {
            client.blocking().create("/closing", NOTHING, CreateOptions.ephemeral());
            source = once(HOUR.negated());
            until(() -> client.state() == SessionState.SUSPENDED);
            waiting = client.create("/never", NOTHING, CreateOptions.persistent());
        }

        assertThat(root.blocking()
                        .exists("/closing", ReadOptions.linearizable())
                        .exists())
                .isFalse();
        assertThat(failure(waiting).mayBeApplied()).isFalse();
    }

    @Test
    void invalidFirstTokenClosesClient(@TempDir Path directory) throws Exception {
        Map<String, Object> claims = issuer.claims("ann", List.of(), HOUR);
        claims.put("aud", "other");

        assertRejected(() -> issuer.sign(claims), Reason.AUTH_FAILED, "audience");
        assertRejected(once(HOUR.negated()), Reason.TOKEN_EXPIRED, "expired");
        assertRejected(TokenSource.ofFile(directory.resolve("none")), Reason.TOKEN_UNAVAILABLE, "no such file");
        assertRejected(() -> "two\r\nlines", Reason.TOKEN_UNAVAILABLE, "ASCII without spaces");
        assertRejected(() -> null, Reason.TOKEN_UNAVAILABLE, "empty");
        ClientConfig hanging = config().withRequestTimeout(Duration.ofMillis(300))
                .withToken(() -> new CompletableFuture<String>().get());
        try (GroveClient client = Grove.connect(hanging)) {
            assertThat(failure(client.connected())).hasMessageContaining("the token source has not answered");
        }
    }

    private static void assertRejected(TokenSource tokens, Reason reason, String text) throws Exception {
        try (GroveClient client = Grove.connect(config().withToken(tokens));
                GroveReader reader = Grove.reader(config().withToken(tokens))) {
            for (GroveException why : List.of(failure(client.connected()), failure(reader.whoAmI()))) {
                assertThat(why.reason()).isEqualTo(reason);
                assertThat(why).hasMessageContaining(text);
            }
            assertThat(client.state()).isEqualTo(SessionState.CLOSED);
        }
    }

    @Test
    void refreshedTokenWithWrongAudienceClosesClient() throws Exception {
        Map<String, Object> claims = issuer.claims("ann", List.of(), HOUR);
        claims.put("aud", "other");
        source = () -> token(BRIEFLY);
        try (GroveClient client = connect()) {
            client.blocking().addWatch("/audience", WatchMode.PERSISTENT, listener);

            source = () -> issuer.sign(claims);

            assertThat(listener.end.get(60, SECONDS)).isEqualTo(Reason.AUTH_FAILED);
            assertThat(client.state()).isEqualTo(SessionState.CLOSED);
        }
    }

    @Test
    void aReaderReadsItsFileForEachCall(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("token"), "\uFEFF" + token(HOUR) + "\r\n");
        try (GroveReader reader = Grove.reader(config().withTokenFile(file))) {
            assertThat(reader.whoAmI().get()).contains(new Identity("jwt", "local/ann"));
            Files.writeString(file, issuer.token("bob", List.of(), HOUR));
            assertThat(reader.whoAmI().get()).contains(new Identity("jwt", "local/bob"));
        }
        assertThatThrownBy(() -> Grove.reader(asRoot().withTokenFile(file))).hasMessageContaining("not both");
    }

    @Test
    void aLastingClientWaitsForATokenForItsNextSession() throws Exception {
        try (LastingClient lasting = new LastingClient(this::connect);
                GroveAdmin admin = Grove.admin(asRoot())) {
            long first = lasting.client().connected().get().id();
            source = TokensOfMembersTest::fail;
            admin.killSession(first).get();
            until(() -> events.contains(SessionEvent.CLOSED));

            source = () -> token(HOUR);

            until(() -> lasting.client().state() == SessionState.CONNECTED);
        }
    }

    @Test
    void unauthenticatedClientFails() throws Exception {
        try (GroveClient stranger = Grove.connect(config())) {
            assertThat(failure(stranger.get("/", ReadOptions.session())).reason())
                    .isEqualTo(Reason.AUTH_FAILED);
        }
    }

    @Test
    void removingAUserEndsItsClient() throws Exception {
        String secret = "grove-secret-" + "A".repeat(43);
        byte[] hash = MessageDigest.getInstance("SHA-256").digest(secret.getBytes(UTF_8));
        change(
                AccessEdit.newBuilder().setAddUser("billing"),
                AccessEdit.newBuilder()
                        .setAddSecret(AddSecret.newBuilder().setUser("billing").setSha256(ByteString.copyFrom(hash))));
        try (GroveClient client =
                Grove.connect(config().withCredentials(List.of(Credential.digest("billing", secret))))) {
            client.blocking().addWatch("/user", WatchMode.PERSISTENT, listener);

            change(AccessEdit.newBuilder().setRemoveUser("billing"));

            assertThat(listener.end.get(60, SECONDS)).isEqualTo(Reason.AUTH_FAILED);
            assertThat(client.state()).isEqualTo(SessionState.CLOSED);
        }
    }

    @Test
    void removingABindingEndsOnlyTheWatchesThatNeedIt() throws Exception {
        Binding ann = closeToOthers("unbound");
        RecordingListener elsewhere = new RecordingListener();
        RecordingListener once = new RecordingListener();
        try (GroveClient client = connect()) {
            client.blocking().addWatch("/unbound", WatchMode.PERSISTENT_RECURSIVE, listener);
            client.blocking().get("/unbound", ReadOptions.session().withWatch(once));
            client.blocking().addWatch("/elsewhere", WatchMode.PERSISTENT, elsewhere);

            change(AccessEdit.newBuilder().setUnbind(ann));
            create("/unbound/secret");
            create("/elsewhere");

            assertThat(listener.end.get(60, SECONDS)).isEqualTo(Reason.NO_AUTH);
            assertThat(once.end.get(60, SECONDS)).isEqualTo(Reason.NO_AUTH);
            client.blocking().sync();
            assertThat(listener.paths).isEmpty();
            assertThat(elsewhere.paths).containsExactly("/elsewhere");
            assertThat(events).containsExactly(SessionEvent.SUSPENDED, SessionEvent.RECONNECTED);
        }
    }

    @Test
    void waitersFailAndHoldersAreWarnedWhenTheyLoseTheirGrant() throws Exception {
        Binding other = closeToOthers("other");
        Binding ann = closeToOthers("waits");
        try (GroveClient client = connect()) {
            DistributedLock lock = new DistributedLock(client, "/waits/lock");
            DistributedLock permit = new DistributedSemaphore(client, "/waits/permits", 1).permit();
            LeaderElection election = new LeaderElection(client, "/waits/leader", NOTHING);
            CompletableFuture<Void> lost = lock.acquire(TestEnsemble.LONG).lost();
            permit.acquire(TestEnsemble.LONG);
            election.campaign().get();
            List<CompletableFuture<?>> waiters =
                    new ArrayList<>(List.of(lock.acquireAsync(), permit.acquireAsync(), election.campaign()));
            client.blocking().sync();
            // This policy change forces a reconnect. The existing waiters then fall back to watches, whereas a new
            // waiter is notified by the ensemble when it gets the lock.
            change(AccessEdit.newBuilder().setUnbind(other));
            until(() -> events.contains(SessionEvent.RECONNECTED));
            waiters.add(lock.acquireAsync());
            for (int responses = 0; responses < 5; responses++) {
                client.blocking().sync();
            }
            assertThat(lost).isNotDone();

            change(AccessEdit.newBuilder().setUnbind(ann));

            for (CompletableFuture<?> waiter : waiters) {
                assertThat(failure(waiter).reason()).isEqualTo(Reason.NO_AUTH);
            }
            lost.get(60, SECONDS);
        }
    }

    @Test
    void watchingRecipesResumeWhenGrantIsRestored() throws Exception {
        Binding ann = closeToOthers("follows");
        AtomicReference<List<String>> members = new AtomicReference<>();
        try (LastingClient lasting = new LastingClient(this::connect);
                TreeCache<Integer> cache = new TreeCache<>(lasting, "/follows", data -> 1);
                LastingEphemeral own = new LastingEphemeral(lasting, "/follows/own", NOTHING)) {
            cache.loaded().get();
            own.created().get();
            new GroupMembership(lasting.client(), "/follows/group")
                    .watch(members::set)
                    .get();
            lasting.client().blocking().addWatch("/follows", WatchMode.PERSISTENT, listener);
            change(AccessEdit.newBuilder().setUnbind(ann));
            listener.end.get(60, SECONDS);
            until(() -> !cache.isCurrent());
            create("/follows/group/a");
            root.blocking().delete("/follows/own");

            change(AccessEdit.newBuilder().setBind(ann));

            until(() ->
                    cache.get("/follows/group/a").isPresent() && List.of("a").equals(members.get()));
            until(cache::isCurrent);
            until(() -> root.blocking().exists("/follows/own"));
            create("/follows/group/b");
            until(() ->
                    cache.get("/follows/group/b").isPresent() && members.get().size() == 2);
        }
    }

    @Test
    void aCacheFollowsTheGrantsAndIdentitiesOfItsClient() throws Exception {
        Binding ann = closeToOthers("cached");
        change(AccessEdit.newBuilder().setUnbind(ann));
        try (LastingClient lasting = new LastingClient(this::connect);
                TreeCache<Integer> cache = new TreeCache<>(lasting, "/", data -> 1)) {
            assertThat(cache.get("/cached")).isEmpty();

            change(AccessEdit.newBuilder().setBind(ann));
            until(() -> cache.get("/cached").isPresent());

            change(AccessEdit.newBuilder().setUnbind(ann));
            until(() -> cache.get("/cached").isEmpty());

            lasting.client().authenticate(Credential.digest("super", "test")).get();
            until(() -> cache.get("/cached").isPresent());
        }
    }
}
