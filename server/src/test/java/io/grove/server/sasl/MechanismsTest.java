package io.grove.server.sasl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grove.server.ServerStartException;
import io.grove.server.config.SaslSettings;
import io.grove.server.config.TestConfig;
import io.grove.server.testing.RepositoryFiles;
import io.grove.server.testing.TestEnsemble;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.util.List;
import java.util.Optional;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.RealmCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the JAAS file and the keytab. The {@code kerberos} stage tests with real tickets. */
final class MechanismsTest {
    @TempDir
    Path directory;

    /**
     * Reads a JAAS file in which KEYTAB stands for a keytab with a key for zookeeper/h@A.TEST, and KRB5 for the
     * Kerberos login module.
     */
    static Mechanisms read(Path directory, String jaas) throws IOException, SaslSetupException {
        Path keytab = Files.write(directory.resolve("keytab"), keytab());
        Path file = Files.writeString(
                directory.resolve("jaas.conf"),
                jaas.replace("KRB5", "com.sun.security.auth.module.Krb5LoginModule required")
                        .replace("KEYTAB", keytab.toString())
                        .replace("FOLDER", directory.toString()));
        return Mechanisms.read(
                new TestConfig().with(SaslSettings.JAAS_FILE, Optional.of(file)).build());
    }

    private static byte[] keytab() throws IOException {
        ByteArrayOutputStream entry = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(entry);
        out.writeShort(2); // The number of components in the principal's name.
        for (String part : List.of("A.TEST", "zookeeper", "h")) {
            out.writeUTF(part);
        }
        out.writeInt(1); // Name type.
        out.writeInt(0); // Time.
        out.writeByte(1); // Key version.
        out.writeShort(17); // AES-128.
        out.writeUTF("k".repeat(16));
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        file.write(new byte[] {5, 2, 0, 0, 0, (byte) entry.size()});
        entry.writeTo(file);
        return file.toByteArray();
    }

    @Test
    void realisticJaasFileIsParsed() throws Exception {
        Mechanisms mechanisms = read(directory, """
                // For ZooKeeper.
                QuorumServer { a.B required user_peer="other"; };
                Server {
                  org.apache.kafka.common.security.plain.PlainLoginModule REQUIRED /* as Kafka's guides have it */
                    username="admin" user_kafka-1="pä\\"ss;//" "user_ann@home"="${/}${" user_plain=word;
                  KRB5 useKeyTab=true keyTab="KEYTAB" storeKey=true principal="zookeeper/h@A.TEST";
                };
                """.replace("\n", "\r\n"));

        assertThat(mechanisms.password("kafka-1")).isEqualTo("pä\"ss;//");
        assertThat(mechanisms.password("ann@home")).isEqualTo("/${");
        assertThat(mechanisms.password("plain")).isEqualTo("word");
        assertThat(mechanisms.password("peer")).isNull();
        assertThat(mechanisms.kerberos()).isNotNull();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Client { a.B required user_a="hidden"; };                          | no section Server
            Server { a.B required user_a="hidden" };                           | line 1: expected [option key]
            Server { a.B required user_a "hidden"; };                          | expected [=]
            Server { a.B required user_a=123hidden; };                         | expected [option value]
            Server { a.B user_a="hidden"; };                                   | expected 'required'
            Server { a.B required user_a="hidden";                             | at its end: expected [module class
            Server { a.B required user_a="${hidden}"; };                       | system property
            Server { a.B required user_a="hidden${}"; };                       | system property
            Client { a.B required user_a="${hidden}"; }; Server { };           | system property
            Server { a.B required user_a='hidden'; };                          | expected [option value]
            Server { a.B hidden; };                                            | expected 'required'
            Server { a.B required user_a=""; };                                | user_a needs a name and a password
            Server { a.B required password="hidden"; };                        | neither an option user_NAME nor
            Server { }; Server { };                                            | twice
            Server { KRB5 useTicketCache=true; };                              | needs the options keyTab and principal
            Server { KRB5 keyTab="FOLDER" principal="*"; };                    | not a file that the member can read
            Server { KRB5 keyTab="FOLDER/jaas.conf" principal="*"; };          | is not a keytab
            Server { KRB5 keyTab="KEYTAB" principal="zookeeper/x@A.TEST"; };   | has no key for zookeeper/x@A.TEST
            Server { KRB5 keyTab="KEYTAB" principal="@"; };                    | the principal @ can't be used
            """)
    void jaasErrorIsReportedWithoutRevealingPasswords(String jaas, String problem) {
        assertThatThrownBy(() -> read(directory, jaas))
                .isInstanceOf(SaslSetupException.class)
                .hasMessageStartingWith("sasl.jaas.file ")
                .hasMessageContaining(problem)
                .hasMessageNotContainingAny("hidden", "HIDDEN")
                .hasNoCause();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ISO-8859-1", "UTF-16", "UTF-16LE", "UTF-16BE"})
    void aPasswordInAnotherEncodingIsRejected(String encoding) throws Exception {
        Path file = Files.write(
                directory.resolve("jaas.conf"),
                "Server { a.B required user_a=\"grüß\"; };".getBytes(Charset.forName(encoding)));

        assertThatThrownBy(() -> JaasFile.section(file, "Server")).hasMessageContaining("not UTF-8 text; save");
    }

    @Test
    void aByteOrderMarkIsNamedAsTheCause() {
        assertThatThrownBy(() -> read(directory, "\uFEFFServer { a.B required user_a=b; };"))
                .hasMessageContaining("byte order mark");
    }

    @Test
    void aCommentMayBeInLatin1AsInZooKeeper() throws Exception {
        Path file = Files.write(
                directory.resolve("my jaas.conf"),
                "// Müller\nServer { a.B required user_a=b; };".getBytes(ISO_8859_1));

        assertThat(JaasFile.section(file, "Server").getFirst().options()).containsEntry("user_a", "b");
    }

    @Test
    void aMemberDoesNotStartWithoutItsFile() {
        assertThatThrownBy(() -> TestEnsemble.start(directory, 1, "--sasl.jaas.file=" + directory.resolve("none")))
                .isInstanceOf(ServerStartException.class)
                .hasMessageEndingWith("none can't be used: it is not a file that the member can read");
    }

    @Test
    void aMechanismThatTheFileLacksIsNamed() throws Exception {
        Mechanisms mechanisms = read(directory, "Server { KRB5 keyTab=\"KEYTAB\" principal=\"*\"; };");

        assertThat(mechanisms.negotiate().take(new byte[0]).toString())
                .contains("DIGEST-MD5: sasl.jaas.file has nothing for this mechanism");
        assertThat(mechanisms.negotiate().take("no ticket".getBytes(UTF_8)).toString())
                .contains("Kerberos: Defective token");
    }

    /**
     * If the reported user name depended on the outcome, the delay of a login attempt would reveal whether its user
     * exists, or whether its password is right.
     */
    @ParameterizedTest
    @CsvSource({"kafka, right", "kafka, wrong", "unknown, wrong"})
    void theGivenNameDoesNotDependOnTheOutcome(String user, String password) throws Exception {
        Negotiation server =
                read(directory, "Server { a.B required user_kafka=right; };").negotiate();
        SaslClient client =
                Sasl.createSaslClient(new String[] {"DIGEST-MD5"}, null, "zookeeper", "zk-sasl-md5", null, asked -> {
                    for (Callback callback : asked) {
                        if (callback instanceof NameCallback name) {
                            name.setName(user);
                        } else if (callback instanceof PasswordCallback secret) {
                            secret.setPassword(password.toCharArray());
                        } else if (callback instanceof RealmCallback realm) {
                            realm.setText(realm.getDefaultText());
                        }
                    }
                });

        Negotiation.Challenge challenge = (Negotiation.Challenge) server.take(new byte[0]);
        Negotiation.Step outcome = server.take(client.evaluateChallenge(challenge.token()));

        assertThat(outcome instanceof Negotiation.Proven).isEqualTo(password.equals("right"));
        assertThat(server.givenName()).isEqualTo(user);
    }

    /** The compiler cannot detect a missing security provider. The release's bundled Java has the same module list. */
    @ParameterizedTest
    @ValueSource(strings = {"DIGEST-MD5", "GSSAPI"})
    void theJavaOfTheImageHasTheMechanism(String mechanism) throws IOException {
        String module = Security.getProviders("SaslServerFactory." + mechanism)[0]
                .getClass()
                .getModule()
                .getName();

        assertThat(Files.readString(RepositoryFiles.root().resolve("deploy/docker/Dockerfile")))
                .containsPattern("--add-modules \\S*," + module + ",");
    }
}
