package io.grove.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.grove.api.v1.AccessEdit;
import io.grove.api.v1.AccessServiceGrpc;
import io.grove.api.v1.Acl;
import io.grove.api.v1.AclEntry;
import io.grove.api.v1.AuthenticateRequest;
import io.grove.api.v1.Binding;
import io.grove.api.v1.ChangeAccessRequest;
import io.grove.api.v1.ClosedPath;
import io.grove.api.v1.CreateMode;
import io.grove.api.v1.CreateRequest;
import io.grove.api.v1.ErrorReason;
import io.grove.api.v1.ExistsRequest;
import io.grove.api.v1.GetRequest;
import io.grove.api.v1.Grant;
import io.grove.api.v1.Identity;
import io.grove.api.v1.PathMode;
import io.grove.api.v1.Permission;
import io.grove.api.v1.Request;
import io.grove.api.v1.Response;
import io.grove.api.v1.SessionCredential;
import io.grove.api.v1.SetAclRequest;
import io.grove.api.v1.SetGrant;
import io.grove.api.v1.TreeServiceGrpc;
import io.grove.api.v1.WatchMode;
import io.grove.api.v1.WatchRequest;
import io.grove.api.v1.WatchResponse;
import io.grove.api.v1.WatchServiceGrpc;
import io.grove.server.testing.Failures;
import io.grove.server.testing.LocalIssuer;
import io.grove.server.testing.StreamClient;
import io.grove.server.testing.TestEnsemble;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** JWT authentication over gRPC and JSON, at a real member that requires authentication. */
@Tag("ensemble")
@Timeout(120)
class TokenAccessTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration BRIEFLY = Duration.ofSeconds(3);

    /** The superuser {@code super} with the password {@code test}. */
    private static final String SUPER_DIGEST = "--super.digest=super:D/InIHSb7yEEbrWz8b9l71RjZJU=";

    private static final ErrorReason ISSUER_UNAVAILABLE = ErrorReason.ERROR_REASON_ISSUER_UNAVAILABLE;

    private static LocalIssuer issuer;
    private static TestEnsemble ensemble;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        issuer = LocalIssuer.start();
        ensemble = TestEnsemble.start(
                directory,
                1,
                "--jwt.issuers.file=" + issuer.writeIssuersFile(directory),
                "--authentication.required=true",
                SUPER_DIGEST);
    }

    @AfterAll
    static void stop() {
        ensemble.close();
        issuer.close();
    }

    private static Channel with(String authorization) {
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER), authorization);
        return ClientInterceptors.intercept(ensemble.channel("m1"), MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    private static String token(Duration lifetime, String... groups) {
        return issuer.token("ann", List.of(groups), lifetime);
    }

    private static Response show(StreamClient stream, long xid, String token) {
        send(stream, xid, token);
        return stream.response(xid);
    }

    private static void send(StreamClient stream, long xid, String token) {
        stream.send(Request.newBuilder()
                .setXid(xid)
                .setAuthenticate(AuthenticateRequest.newBuilder()
                        .setScheme("jwt")
                        .setCredential(ByteString.copyFromUtf8(token))));
    }

    private static ErrorReason rejection(StreamClient stream, long xid, String token) {
        return show(stream, xid, token).getError().getReason();
    }

    private static Response exists(StreamClient stream, long xid, String path) {
        stream.send(Request.newBuilder()
                .setXid(xid)
                .setExists(ExistsRequest.newBuilder().setPath(path)));
        return stream.response(xid);
    }

    private static HttpResponse<String> post(String method, String token, String body) throws Exception {
        URI url = URI.create("http://127.0.0.1:" + ensemble.clientPort("m1") + "/grove.v1." + method);
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .build()
                .send(
                        HttpRequest.newBuilder(url)
                                .header("Content-Type", "application/json")
                                .header("Authorization", "Bearer " + token)
                                .POST(HttpRequest.BodyPublishers.ofString(body))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void jsonCallsAcceptBearerToken() throws Exception {
        Map<String, Object> claims = issuer.claims("ann", List.of(), HOUR);
        claims.put("aud", "other");
        HttpResponse<String> wrong = post("SessionService/WhoAmI", issuer.sign(claims), "{}");

        assertThat(post("SessionService/WhoAmI", token(HOUR), "{}").body()).contains("local/ann");
        assertThat(wrong.statusCode()).isEqualTo(401);
        assertThat(wrong.body()).contains("AUTH_FAILED", "not for the audience grove");
        assertThat(post("TreeService/Get", token(HOUR.negated()), "{\"path\":\"/\"}")
                        .body())
                .contains("TOKEN_EXPIRED");
    }

    @Test
    void aGroupGetsTheGrantsOfItsRole() {
        Channel root =
                with("Basic " + Base64.getEncoder().encodeToString("super:test".getBytes(StandardCharsets.UTF_8)));
        Identity group =
                Identity.newBuilder().setScheme("group").setId("local/billing").build();
        Acl onlyAdmins = Acl.newBuilder()
                .addEntries(AclEntry.newBuilder()
                        .setIdentity(Identity.newBuilder().setScheme("jwt").setId("local/root"))
                        .addPermissions(Permission.PERMISSION_ADMIN))
                .build();
        TreeServiceGrpc.newBlockingStub(root)
                .create(CreateRequest.newBuilder().setPath("/billing").build());
        TreeServiceGrpc.newBlockingStub(root)
                .setAcl(SetAclRequest.newBuilder()
                        .setPath("/zookeeper")
                        .setAcl(onlyAdmins)
                        .build());
        AccessServiceGrpc.newBlockingStub(with("Bearer " + issuer.token("root", List.of(), HOUR)))
                .changeAccess(ChangeAccessRequest.newBuilder()
                        .addEdits(AccessEdit.newBuilder().setAddRole("team"))
                        .addEdits(AccessEdit.newBuilder()
                                .setBind(Binding.newBuilder().setRole("team").setMember(group)))
                        .addEdits(AccessEdit.newBuilder()
                                .setSetGrant(SetGrant.newBuilder()
                                        .setRole("team")
                                        .setGrant(Grant.newBuilder()
                                                .setPath("/billing")
                                                .addPermissions(Permission.PERMISSION_READ))))
                        .addEdits(AccessEdit.newBuilder()
                                .setSetMode(ClosedPath.newBuilder()
                                        .setPath("/billing")
                                        .setMode(PathMode.PATH_MODE_CLOSED)))
                        .build());
        GetRequest get = GetRequest.newBuilder().setPath("/billing").build();

        assertThat(TreeServiceGrpc.newBlockingStub(with("Bearer " + token(HOUR, "x", "billing")))
                        .get(get)
                        .hasStat())
                .isTrue();
        assertThat(Failures.reasonOf(() -> TreeServiceGrpc.newBlockingStub(with("Bearer " + token(HOUR, "x")))
                        .get(get)))
                .contains("NO_AUTH");
        assertThat(Failures.reasonOf(() ->
                        TreeServiceGrpc.newBlockingStub(ensemble.channel("m1")).get(get)))
                .contains("AUTH_FAILED");
    }

    @Test
    void streamsEndWithTheirTokenUnlessItIsRenewedAndTheSessionContinues() {
        StreamClient renewed = StreamClient.open(ensemble.channel("m1"), 30_000);
        StreamClient lapsed = StreamClient.open(ensemble.channel("m1"), 30_000);
        assertThat(renewed.isOpened()).isTrue();
        SessionCredential session = lapsed.opened().getSession();
        assertThat(show(lapsed, 1, token(HOUR)).hasAuthenticate()).isTrue();
        lapsed.send(Request.newBuilder()
                .setXid(2)
                .setWriteNumber(1)
                .setCreate(CreateRequest.newBuilder().setPath("/held").setMode(CreateMode.CREATE_MODE_EPHEMERAL)));
        assertThat(lapsed.response(2).hasCreate()).isTrue();
        String next = token(HOUR);
        String brief = token(BRIEFLY);

        assertThat(show(renewed, 1, brief).hasAuthenticate()).isTrue();
        assertThat(show(renewed, 2, next).hasAuthenticate()).isTrue();
        assertThat(show(lapsed, 3, brief).hasAuthenticate()).isTrue();
        Iterator<WatchResponse> watch = WatchServiceGrpc.newBlockingStub(with("Bearer " + brief))
                .watch(WatchRequest.newBuilder()
                        .setPath("/held")
                        .setMode(WatchMode.WATCH_MODE_PERSISTENT)
                        .build());
        assertThat(watch.next().hasHeader()).isTrue();

        assertThat(Failures.reason(lapsed.failure())).contains("TOKEN_EXPIRED");
        assertThat(Failures.reasonOf(() -> watch.forEachRemaining(event -> {}))).contains("TOKEN_EXPIRED");
        assertThat(exists(renewed, 3, "/held").getExists().hasStat()).isTrue();
        StreamClient again = StreamClient.attach(ensemble.channel("m1"), session, 0);
        assertThat(again.isOpened()).isTrue();
        assertThat(show(again, 1, brief).getError().getReason()).isEqualTo(ErrorReason.ERROR_REASON_TOKEN_EXPIRED);
        assertThat(show(again, 2, next).hasAuthenticate()).isTrue();
        assertThat(exists(again, 3, "/held").getExists().getStat().getEphemeralOwner())
                .isEqualTo(session.getSessionId());
    }

    @Test
    void aStreamThatWaitsForTheIssuerKeepsItsSessionBeyondTheTimeout() {
        issuer.goDown();
        try {
            issuer.rotateKeys();
            String token = token(HOUR);
            StreamClient stream = StreamClient.open(ensemble.channel("m1"), 2_000);
            assertThat(stream.isOpened()).isTrue();
            assertThat(rejection(stream, 1, token)).isEqualTo(ISSUER_UNAVAILABLE);

            await().during(Duration.ofSeconds(3)).atMost(TestEnsemble.LONG).untilAsserted(stream::heartbeat);
            issuer.comeUp();
            stream.heartbeat();

            assertThat(show(stream, 2, token).hasAuthenticate()).isTrue();
            assertThat(exists(stream, 3, "/").hasExists()).isTrue();
        } finally {
            issuer.comeUp();
        }
    }

    @Test
    void theLargestTokenFitsIntoTheHeaderOfACall() {
        String token = token(
                HOUR,
                Stream.generate(() -> "team/" + UUID.randomUUID()).limit(256).toArray(String[]::new));

        assertThat(token.length()).isGreaterThan(15_000);
        assertThat(TreeServiceGrpc.newBlockingStub(with("Bearer " + token))
                        .get(GetRequest.newBuilder().setPath("/").build())
                        .hasStat())
                .isTrue();
    }

    @Test
    void possiblyNotYetValidTokenClosesNoAuthenticatedOrReattachedStream() {
        Map<String, Object> claims = issuer.claims("ann", List.of(), HOUR);
        String unpublished;
        try (LocalIssuer next = LocalIssuer.start()) {
            unpublished = next.sign(claims);
        }
        claims.put("nbf", claims.get("exp"));

        for (String early : List.of(unpublished, issuer.sign(claims))) {
            assertThat(Failures.reasonOf(() -> TreeServiceGrpc.newBlockingStub(with("Bearer " + early))
                            .get(GetRequest.newBuilder().setPath("/").build())))
                    .contains("AUTH_FAILED");
            StreamClient fresh = StreamClient.open(ensemble.channel("m1"), 30_000);
            assertThat(fresh.isOpened()).isTrue();
            send(fresh, 1, early);
            assertThat(Failures.reason(fresh.failure())).contains("AUTH_FAILED");

            StreamClient stream = StreamClient.open(ensemble.channel("m1"), 30_000);
            SessionCredential session = stream.opened().getSession();
            assertThat(show(stream, 1, token(HOUR)).hasAuthenticate()).isTrue();
            assertThat(rejection(stream, 2, early)).isEqualTo(ISSUER_UNAVAILABLE);
            assertThat(exists(stream, 3, "/").hasExists()).isTrue();

            StreamClient again = StreamClient.attach(ensemble.channel("m1"), session, 0);
            assertThat(again.isOpened()).isTrue();
            assertThat(rejection(again, 1, early)).isEqualTo(ISSUER_UNAVAILABLE);
            assertThat(show(again, 2, token(HOUR)).hasAuthenticate()).isTrue();
        }
    }

    @Test
    void streamClosesAfterRepeatedTokenFailuresSoClientTriesAnotherMember() {
        StreamClient stream = StreamClient.open(ensemble.channel("m1"), 30_000);
        assertThat(stream.isOpened()).isTrue();
        String expired = token(HOUR.negated());

        for (int xid = 1; xid <= 12; xid++) {
            assertThat(show(stream, xid, expired).getError().getMessage()).contains("this member's clock shows");
        }

        assertThat(Failures.reason(stream.failure())).contains("TOKEN_EXPIRED");

        Map<String, Object> early = issuer.claims("ann", List.of(), HOUR);
        early.put("nbf", early.get("exp"));
        StreamClient again =
                StreamClient.attach(ensemble.channel("m1"), stream.opened().getSession(), 0);
        assertThat(again.isOpened()).isTrue();
        for (int xid = 1; xid <= 3; xid++) {
            assertThat(rejection(again, xid, issuer.sign(early))).isEqualTo(ISSUER_UNAVAILABLE);
        }
        assertThat(Failures.reason(again.failure())).contains("ISSUER_UNAVAILABLE");
    }

    @Test
    void aMemberRestartsDuringAnOutageButNotWithAMistakeInItsFile(@TempDir Path directory) throws Exception {
        try (LocalIssuer own = LocalIssuer.start();
                TestEnsemble alone =
                        TestEnsemble.start(directory, 1, "--jwt.issuers.file=" + own.writeIssuersFile(directory))) {
            await().atMost(TestEnsemble.LONG)
                    .until(() -> Files.exists(alone.directory("m1").resolve("issuers/local.json")));
            alone.stopMember("m1");
            own.goDown();
            Files.writeString(own.writeIssuersFile(directory), "\nlocal.isuer=x");
            assertThatThrownBy(() -> alone.startMember("m1"))
                    .isInstanceOf(ServerStartException.class)
                    .hasMessageContaining("line 2");

            own.writeIssuersFile(directory);
            alone.startMember("m1");
            alone.awaitReady();

            StreamClient stream = StreamClient.open(alone.channel("m1"), 30_000);
            assertThat(stream.isOpened()).isTrue();
            assertThat(show(stream, 1, own.token("ann", List.of(), HOUR)).hasAuthenticate())
                    .isTrue();
        }
    }
}
