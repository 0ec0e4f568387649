package io.grove.server.endpoint.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grove.api.v1.AccessEdit;
import io.grove.api.v1.AddSecret;
import io.grove.differential.WireConnection;
import io.grove.server.endpoint.zookeeper.SecuredClients.Client;
import io.grove.server.sasl.Negotiation;
import io.grove.server.testing.TestEnsemble;
import io.grove.server.time.SystemTicker;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.RealmCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.ExistsRequest;
import org.apache.zookeeper.proto.GetSASLRequest;
import org.apache.zookeeper.proto.SetSASLResponse;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests SASL, user secrets and closed paths on the ZooKeeper port of a member that requires authentication. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("ensemble")
final class ZooKeeperIdentityTest {
    private SecuredClients member;
    private ZooKeeper root;
    private ZooKeeper kafka;
    private ZooKeeper solr;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        member = new SecuredClients(directory, 1);
        root = member.bySasl("root").zk();
        kafka = member.bySasl("kafka").zk();
        solr = member.bySasl("solr").zk();
        root.setACL("/zookeeper", Ids.READ_ACL_UNSAFE, -1);
    }

    @AfterAll
    void stop() {
        member.close();
    }

    private static void create(ZooKeeper client, String path) throws Exception {
        client.create(path, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    private WireConnection connect() {
        return WireConnection.open(member.port(), 30_000);
    }

    @Test
    void creatorAclAdmitsOnlyTheCreatorAndTheSuperuser() throws Exception {
        kafka.create("/own", new byte[] {1}, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);

        assertThat(kafka.getACL("/own", null)).containsExactly(new ACL(Perms.ALL, new Id("sasl", "kafka")));
        assertThat(root.getData("/own", false, null)).containsExactly(1);
        assertThatThrownBy(() -> solr.getData("/own", false, null)).isInstanceOf(KeeperException.NoAuthException.class);

        kafka.setACL("/own", new ArrayList<>(List.of(new ACL(Perms.READ, new Id("sasl", "solr")))), -1);
        assertThat(solr.getData("/own", false, null)).containsExactly(1);
    }

    @ParameterizedTest
    @CsvSource({"solr, secret of kafka", "mistyped-password, secret of solr"})
    void wrongPasswordFailsTheClientAndIsAuditedWithoutThePassword(String user, String password) throws Exception {
        Client client = member.bySasl(user, password);

        long session = client.after(KeeperState.AuthFailed).getSessionId();

        assertThat(client.states()).doesNotContain(KeeperState.SaslAuthenticated);
        assertThat(member.audit())
                .filteredOn(record -> record.getOutcome().equals("AUTH_FAILED"))
                .map(Object::toString)
                .filteredOn(text -> text.contains("session_id: " + session + "\n"))
                .singleElement()
                .matches(text -> text.contains("solr") == user.equals("solr"))
                .asString()
                .doesNotContain("secret of", "mistyped");
    }

    /** The first 20 guesses are not delayed, and each further guess costs 100 ms. */
    @Test
    void guessesAreSlowedDown(@TempDir Path directory) throws Exception {
        String jaas = "--sasl.jaas.file=" + member.ensemble().directory("m1").resolveSibling("jaas.conf");
        try (TestEnsemble other = TestEnsemble.start(directory, 1, jaas)) {
            SystemTicker ticker = new SystemTicker();
            long began = ticker.nanos();
            for (int i = 0; i < 30; i++) {
                try (WireConnection guess = WireConnection.open(other.zookeeperPort("m1"), 30_000)) {
                    assertThat(digest(guess, "kafka", "guess " + i, null)).isEqualTo(Code.AUTHFAILED);
                }
            }
            assertThat(ticker.nanos() - began).isGreaterThan(950_000_000L);
        }
    }

    @Test
    void aUserCannotActAsAnother() throws Exception {
        try (WireConnection own = connect();
                WireConnection other = connect()) {
            assertThat(digest(own, "solr", "secret of solr", "solr")).isEqualTo(Code.OK);
            assertThat(digest(other, "solr", "secret of solr", "root")).isEqualTo(Code.AUTHFAILED);
            assertThat(other.receive()).isNull();
        }
    }

    @Test
    void aConnectionNegotiatesOnce() throws Exception {
        try (WireConnection client = connect()) {
            assertThat(digest(client, "solr", "secret of solr", null)).isEqualTo(Code.OK);
            assertThat(code(send(client, new byte[0]))).isEqualTo(Code.AUTHFAILED);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, Negotiation.TOKEN_BYTES_MAX + 1})
    void malformedSaslTokenIsRejected(int bytes) {
        try (WireConnection client = connect()) {
            assertThat(code(send(client, new byte[bytes]))).isEqualTo(Code.AUTHFAILED);
            assertThat(client.receive()).isNull();
        }
    }

    private static Code digest(WireConnection client, String user, String password, String actsAs) throws IOException {
        SaslClient sasl = Sasl.createSaslClient(
                new String[] {"DIGEST-MD5"},
                actsAs,
                "zookeeper",
                "zk-sasl-md5",
                null,
                new NamedHandler(user, password));
        SetSASLResponse challenge = new SetSASLResponse();
        challenge.deserialize(send(client, new byte[0]).body(), "");
        return code(send(client, sasl.evaluateChallenge(challenge.getToken())));
    }

    /** Supplies a user and a password to SASL callbacks. */
    private record NamedHandler(String user, String password) implements CallbackHandler {
        @Override
        public void handle(Callback[] callbacks) {
            for (Callback callback : callbacks) {
                if (callback instanceof NameCallback name) {
                    name.setName(user);
                } else if (callback instanceof PasswordCallback asked) {
                    asked.setPassword(password.toCharArray());
                } else if (callback instanceof RealmCallback realm) {
                    realm.setText(realm.getDefaultText());
                }
            }
        }
    }

    private static WireConnection.Reply send(WireConnection client, byte[] token) {
        client.send(OpCode.sasl, new GetSASLRequest(token));
        return client.receive();
    }

    private static Code code(WireConnection.Reply reply) {
        return Code.get(reply.header().getErr());
    }

    @Test
    void unauthenticatedClientGetsZooKeepersErrorAndIsDisconnected() throws Exception {
        for (Client client : List.of(member.stranger(), member.byDigest("any:invented"))) {
            assertThatThrownBy(() -> create(client.zk(), "/stranger"))
                    .isInstanceOf(KeeperException.SessionClosedRequireAuthException.class);
            client.after(KeeperState.Disconnected);
        }
        assertThat(root.exists("/stranger", false)).isNull();
    }

    @Test
    void incompleteSaslNegotiationDoesNotAuthenticate() {
        try (WireConnection client = connect()) {
            assertThat(code(send(client, new byte[0]))).isEqualTo(Code.OK);
            client.send(OpCode.exists, new ExistsRequest("/", false));

            assertThat(code(client.receive())).isEqualTo(Code.SESSIONCLOSEDREQUIRESASLAUTH);
            assertThat(client.receive()).isNull();
        }
    }

    @Test
    void unbindingARoleRevokesAccessButKeepsTheSession() throws Exception {
        member.closeFor("topics", "sasl", "kafka");
        Client client = member.bySasl("kafka");
        create(client.zk(), "/topics");
        client.zk().create("/broker", null, Ids.CREATOR_ALL_ACL, CreateMode.EPHEMERAL);
        assertThatThrownBy(() -> solr.exists("/topics", false)).isInstanceOf(KeeperException.NoAuthException.class);
        client.states().clear();

        member.change(AccessEdit.newBuilder().setUnbind(SecuredClients.binding("topics", "sasl", "kafka")));

        ZooKeeper again = client.after(KeeperState.SaslAuthenticated);
        assertThat(again.getChildren("/broker", false)).isEmpty();
        assertThatThrownBy(() -> again.exists("/topics", false)).isInstanceOf(KeeperException.NoAuthException.class);
        kafka = again;
    }

    @Test
    void secretWorksAsADigestPasswordUntilItsUserIsRemoved() throws Exception {
        String secret = "grove-secret-" + "a".repeat(43);
        byte[] hash = MessageDigest.getInstance("SHA-256").digest(secret.getBytes(UTF_8));
        member.change(
                AccessEdit.newBuilder().setAddUser("billing"),
                AccessEdit.newBuilder()
                        .setAddSecret(AddSecret.newBuilder().setUser("billing").setSha256(ByteString.copyFrom(hash))));
        Client billing = member.byDigest("billing:" + secret);

        billing.zk().create("/billing", null, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);

        assertThat(root.getACL("/billing", null)).containsExactly(new ACL(Perms.ALL, new Id("user", "billing")));
        member.byDigest("billing:" + secret + "b").after(KeeperState.AuthFailed);
        member.change(AccessEdit.newBuilder().setRemoveUser("billing"));
        billing.after(KeeperState.AuthFailed);
    }

    @Test
    void fourLetterWordsOmitClosedPaths() throws Exception {
        create(solr, "/index");
        for (String path : List.of("/index/hidden", "/shown")) {
            solr.create(path, null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            solr.exists(path, true);
        }
        List<String> words = List.of("dump", "wchc", "wchp");
        assertThat(words).allSatisfy(word -> assertThat(ask(word)).contains("/shown", "/index/hidden"));

        member.closeFor("index", "sasl", "solr");

        assertThat(words)
                .allSatisfy(word -> assertThat(ask(word)).contains("/shown").doesNotContain("/index"));
    }

    private String ask(String word) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), member.port())) {
            socket.setSoTimeout((int) TestEnsemble.LONG.toMillis());
            socket.getOutputStream().write(word.getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }
}
