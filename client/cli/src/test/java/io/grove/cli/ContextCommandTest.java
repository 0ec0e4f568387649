package io.grove.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grove.client.ClientConfig;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code grove context}, and the connections that it saves. */
class ContextCommandTest {
    @TempDir
    private Path directory;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int run(String... arguments) {
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);
        CommandLine line = GroveCli.commandLine(environment());
        line.setOut(new PrintWriter(out)).setErr(new PrintWriter(err));
        return line.execute(arguments);
    }

    private Map<String, String> environment() {
        return Map.of("XDG_CONFIG_HOME", directory.toString());
    }

    private ClientConfig config(String... flags) {
        return config(environment(), flags);
    }

    private ClientConfig config(Map<String, String> variables, String... flags) {
        Connected command = new Connected(variables);
        new CommandLine(command).setErr(new PrintWriter(err)).parseArgs(flags);
        return command.options.clientConfig();
    }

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

    @Test
    void aContextKeepsItsRoot() {
        assertThat(run("context", "add", "billing", "--servers=a:1/billing/,b:2/billing"))
                .isZero();

        assertThat(out.toString()).contains("a:1,b:2/billing");
        assertThat(config("--context=billing").root().path()).isEqualTo("/billing");
        assertThat(config("--context=billing", "--servers=c:3").root().isNone()).isTrue();
        assertThat(run("context", "add", "bad", "--servers=a:1/x,b:2/y")).isEqualTo(2);
        assertThat(err.toString()).contains("different roots");
    }

    @Test
    void anEmptyContextNameIsAUsageError() {
        assertThat(run("get", "/a", "--servers=127.0.0.1:1", "--context", "")).isEqualTo(2);

        assertThat(err.toString()).contains("--context is empty");
    }

    @ParameterizedTest
    @CsvSource({
        "GROVE_SERVERS, --servers=a:1",
        "GROVE_CONTEXT, --context=prod",
        "GROVE_AUTH, --auth=digest:a:b",
        "GROVE_TOKEN_FILE, --auth=digest:a:b",
        "GROVE_TLS_CA, --context=prod"
    })
    void anEmptyVariableIsRejectedUnlessAnOptionOverridesIt(String variable, String option) {
        assertThat(run("context", "add", "prod", "--use", "--servers=p:1")).isZero();
        Map<String, String> variables = new HashMap<>(environment());
        variables.put(variable, "");

        assertThatThrownBy(() -> config(variables)).hasMessageStartingWith(variable + " is empty");
        assertThat(config(variables, option).members()).isNotEmpty();
    }

    @Test
    void trailingSpaceInPasswordIsReportedInJsonToo() throws Exception {
        Path file = Files.writeString(directory.resolve("auth"), "digest:ann:pw \n");

        config("--json", "--auth-file", file.toString());

        assertThat(err.toString()).startsWith("{").contains("the trailing space is ignored");
    }

    @Test
    void aContextNamesTheSourceOfTokensAndFlagsReplaceIt() throws Exception {
        Path file = Files.writeString(directory.resolve("token"), "of.the.file");
        assertThat(run("context", "add", "sso", "--servers", "p:1", "--token-command", "'echo' 'of.the.command'"))
                .isZero();

        assertThat(config("--context", "sso").identity().token().orElseThrow().token())
                .isEqualTo("of.the.command");
        assertThat(config("--context", "sso", "--token-file", file.toString())
                        .identity()
                        .token()
                        .orElseThrow()
                        .token())
                .isEqualTo("of.the.file");
        assertThat(config("--context", "sso", "--auth", "digest:a:b").identity().token())
                .isEmpty();
        assertThatThrownBy(() -> config("--auth", "digest:a:b", "--token-file", "x"))
                .hasMessageContaining("are mutually exclusive");
        assertThatThrownBy(() -> config("--token-command", " ")).hasMessageContaining("--token-command is empty");
    }

    @Test
    void variablesNameOneSourceOfTokens() throws Exception {
        Path file = Files.writeString(directory.resolve("token"), "of.the.file");
        Map<String, String> variables = Map.of("GROVE_TOKEN_FILE", "\"" + file + "\"\n", "GROVE_AUTH", "");

        assertThat(new ConnectionOptions(variables)
                        .clientConfig()
                        .identity()
                        .token()
                        .orElseThrow()
                        .token())
                .isEqualTo("of.the.file");
        assertThatThrownBy(() -> new TokenOptions().source(false, Map.of("GROVE_TOKEN_FILE", "x", "GROVE_AUTH", "y")))
                .hasMessage("GROVE_TOKEN_FILE and GROVE_AUTH are mutually exclusive");
    }

    @Test
    void aSavedConnectionIsUsed() throws Exception {
        Path password = Files.writeString(directory.resolve("my password"), "'digest:me:p:w '\n\n");
        assertThat(run("context", "add", "prod", "--servers", "p1:1,p2:2", "--auth-file", password.toString()))
                .isZero();
        assertThat(run("context", "use", "prod")).isZero();

        assertThat(config().members()).hasToString("[p1:1, p2:2]");
        assertThat(config().identity().credentials())
                .singleElement()
                .satisfies(
                        credential -> assertThat(credential.proof()).asString().isEqualTo("me:p:w "));
        assertThat(config("--servers", "other:1").identity().credentials()).isEmpty();
        assertThat(config("--context", "prod", "--servers", "other:1").members())
                .hasToString("[other:1]");
        assertThat(run("context", "list", "-o", "json")).isZero();
        assertThat(out.toString())
                .contains("\"current\":true,\"servers\":\"p1:1,p2:2\"")
                .doesNotContain("p:w");
    }

    @Test
    void errorsAreReportedInOneLine() {
        assertThat(run("context", "add", "a b", "--servers", "a:1")).isEqualTo(1);
        assertThat(err.toString())
                .startsWith("grove: BAD_CONTEXT: a context name")
                .hasLineCount(1);
        assertThat(run("context", "add", "a", "--servers", "a:1", "--tls-ca", "none"))
                .isEqualTo(1);
        assertThat(err.toString()).contains("--tls-ca: there is no file none");
        assertThat(run("context", "add", "a", "--servers", "a:1")).isZero();
        assertThat(run("context", "add", "a", "--servers", "a:2")).isEqualTo(1);
        assertThat(run("context", "add", "a", "--servers", "a:2", "--replace")).isZero();
        assertThat(run("context", "use", "b")).isEqualTo(1);
        assertThat(run("context", "remove", "a")).isZero();
        assertThat(run("context", "ls")).isZero();
        assertThatThrownBy(() -> config("--auth", "digest:a:b", "--auth-file", "x"))
                .hasMessage("--auth and --auth-file are mutually exclusive");
        assertThatThrownBy(() -> config("--auth-file", directory + "/x")).hasMessageContaining("there is no such file");
    }
}
