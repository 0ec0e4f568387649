package io.grove.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.client.ClientConfig;
import io.grove.client.ClientTls;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Credentials reach only the ensemble that they belong to. */
class CredentialScopeTest {
    private final Map<String, String> environment = new HashMap<>();
    private final StringWriter err = new StringWriter();
    private Path credentials;

    /** A command that connects to nothing. */
    @Command
    private static final class Connected {
        @Mixin
        private final ConnectionOptions options;

        @Mixin
        @SuppressWarnings("UnusedVariable") // ConnectionOptions looks up this mixin.
        private final OutputOptions output = new OutputOptions();

        private Connected(Map<String, String> environment) {
            options = new ConnectionOptions(environment);
        }
    }

    @BeforeEach
    void saveContexts(@TempDir Path directory) throws IOException {
        credentials = Files.writeString(directory.resolve("auth"), "digest:ann:pw");
        Properties contexts = new Properties();
        contexts.putAll(Map.of("open.servers", "o1:1,o2:1", "other.servers", "x:1"));
        contexts.putAll(Map.of("password.servers", "p1:1,p2:1", "password.auth-file", credentials.toString()));
        contexts.putAll(Map.of("token.servers", "p1:1,p2:1", "token.token-command", "echo token"));
        contexts.putAll(
                Map.of("key.servers", "p1:1,p2:1", "key.tls-ca", "ca", "key.tls-cert", "c", "key.tls-key", "k"));
        try (var out = Files.newBufferedWriter(
                Files.createDirectory(directory.resolve("grove")).resolve("contexts.properties"))) {
            contexts.store(out, null);
        }
        environment.put("XDG_CONFIG_HOME", directory.toString());
    }

    private ConnectionOptions options(String... flags) {
        Connected command = new Connected(environment);
        new CommandLine(command).setErr(new PrintWriter(err)).parseArgs(flags);
        return command.options;
    }

    private static boolean authenticates(ConnectionOptions options) {
        ClientConfig config = options.clientConfig();
        return !config.identity().credentials().isEmpty()
                || config.identity().token().isPresent()
                || (config.tls() != null && config.tls().key() != null);
    }

    @ParameterizedTest
    @ValueSource(strings = {"GROVE_AUTH", "GROVE_AUTH_FILE", "GROVE_TOKEN_FILE", "GROVE_TOKEN_COMMAND"})
    void aVariableDoesNotFollowTheCommandToAnotherContext(String variable) {
        environment.put(variable, variable.equals("GROVE_AUTH") ? "digest:ann:pw" : credentials.toString());
        environment.put("GROVE_SERVERS", "o1:1,o2:1");

        assertThat(authenticates(options("--context=open"))).isTrue();
        assertThat(err.toString()).isEmpty();
        assertThat(authenticates(options("--context=other"))).isFalse();
        assertThat(err.toString()).contains(variable + " is for another ensemble");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            GROVE_ZONE    | a           | --context=open                | true  | false
            GROVE_CONTEXT | open        | --timeout=1s                  | true  | false
            GROVE_CONTEXT | open        | --context=open --servers=o2:1 | true  | false
            GROVE_CONTEXT | open        | --context=open --servers=y:1  | false | false
            GROVE_CONTEXT | other       | --context=open                | false | true
            GROVE_SERVERS | o1:1        | --timeout=1s                  | true  | false
            GROVE_SERVERS | x:1/app     | --context=open                | false | true
            GROVE_SERVERS | not a list  | --context=open                | false | false
            """)
    void aCommandWithTwoEnsemblesSendsAVariableToAtMostOne(
            String variable, String value, String flags, boolean reachesFirst, boolean reachesSecond) {
        environment.put("GROVE_AUTH", "digest:ann:pw");
        environment.put(variable, value);
        ConnectionOptions first = options(flags.split(" "));

        assertThat(authenticates(first)).isEqualTo(reachesFirst);
        assertThat(authenticates(first.ofContext("other"))).isEqualTo(reachesSecond);
    }

    @ParameterizedTest
    @ValueSource(strings = {"password", "token", "key"})
    void aContextsCredentialsGoOnlyToItsServers(String context) {
        assertThat(authenticates(options("--context", context, "--servers=p2:1")))
                .isTrue();
        assertThat(authenticates(options("--context=open").ofContext(context))).isTrue();
        assertThat(err.toString()).isEmpty();

        assertThat(authenticates(options("--context", context, "--servers=p2:1,x:1")))
                .isFalse();
        assertThat(err.toString()).contains("the credentials of the context " + context + " are not sent");
    }

    @Test
    void otherServersStillGetTlsAndTheCredentialsInOptions() {
        ClientConfig config = options("--context=key", "--servers=x:1", "--auth=digest:bob:pw")
                .clientConfig();

        assertThat(config.tls()).isEqualTo(ClientTls.trusting(Path.of("ca")));
        assertThat(config.identity().credentials()).hasSize(1);
        assertThat(err.toString()).isEmpty();
    }
}
