package io.grove.cli.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.Grove;
import io.grove.cli.ConnectionOptions;
import io.grove.cli.OutputFormat;
import io.grove.client.ClientConfig;
import io.grove.client.GroveClient;
import io.grove.client.fake.FakeEnsemble;
import io.grove.client.fake.FakeGrpcMembers;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jline.terminal.Terminal;
import org.jline.terminal.impl.DumbTerminal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import picocli.CommandLine;

/** The common behaviour of the shell's commands: one session, and the shell's own options. */
@Timeout(60)
class ShellTest {
    private final FakeEnsemble ensemble = new FakeEnsemble();
    private final FakeGrpcMembers members = new FakeGrpcMembers(ensemble, 1);
    private StringWriter out;
    private StringWriter err;
    private boolean isPosix;

    @AfterEach
    void end() {
        members.close();
    }

    /** Runs commands in one shell with this output format, and returns the exit code of the last command. */
    private int shell(OutputFormat format, String... commands) throws Exception {
        ConnectionOptions connection =
                CommandLine.populateCommand(new ConnectionOptions(), "--servers", members.addresses());
        out = new StringWriter();
        int code = 0;
        try (GroveClient client = Grove.connect(connection.clientConfig());
                Terminal terminal = new DumbTerminal(InputStream.nullInputStream(), OutputStream.nullOutputStream())) {
            CommandLine line = ShellCommand.commands(new ShellRoot(client, connection, format, terminal));
            line.setOut(new PrintWriter(out)).setErr(new PrintWriter(out));
            for (String command : commands) {
                code = line.execute(command.split(" "));
            }
        }
        return code;
    }

    @Test
    void jsonFormatAppliesToAllCommands() throws Exception {
        assertThat(shell(OutputFormat.JSON, "create /a x", "get /a", "ls /", "get /none"))
                .isEqualTo(1);

        assertThat(out.toString().lines())
                .hasSize(4)
                .allMatch(line -> line.startsWith("{") && line.endsWith("}"))
                .last()
                .asString()
                .contains("\"error\":\"NO_NODE\"");
    }

    @Test
    void anEphemeralLivesAsLongAsTheShell() throws Exception {
        assertThat(shell(OutputFormat.TEXT, "create -e /e", "stat /e")).isZero();

        assertThat(out.toString()).contains("ephemeral");
        assertThat(shell(OutputFormat.TEXT, "stat /e")).isEqualTo(1);
    }

    @Test
    void shellWideOptionIsRejectedOnACommand() throws Exception {
        assertThat(shell(OutputFormat.TEXT, "get / --timeout 1s")).isEqualTo(2);
        assertThat(out.toString()).startsWith("grove: --timeout must be given to 'grove shell'");
        assertThat(shell(OutputFormat.TEXT, "get / --json")).isZero();
        assertThat(shell(OutputFormat.TEXT, "dance")).isEqualTo(2);
        assertThat(out.toString()).startsWith("grove: there is no command 'dance' (see 'help')");
    }

    /** Covers input as written by editors, {@code printf} and pipes. */
    @Test
    void commandsOfAFileAreReadAsTheyStand() throws Exception {
        String text = "# comment\r\ncreate /s \"a\tb\"\r\n\r\nget /s";

        assertThat(script("\uFEFF".concat(text).getBytes(StandardCharsets.UTF_8)))
                .isZero();
        assertThat(out).hasToString(String.format("/s%na\tb%n"));
        assertThat(script(text.getBytes(StandardCharsets.UTF_16LE))).isEqualTo(2);
        assertThat(err.toString()).contains("save it as UTF-8");
        assertThat(script("create /latin \u00fc".getBytes(StandardCharsets.ISO_8859_1)))
                .isEqualTo(2);
        assertThat(script("exit\nls /none".getBytes(StandardCharsets.UTF_8))).isZero();
        assertThat(script("ls /none\ncreate /late x".getBytes(StandardCharsets.UTF_8)))
                .isEqualTo(1);
        assertThat(script("stat /late".getBytes(StandardCharsets.UTF_8))).isEqualTo(1);
    }

    /** Runs a script that sets a znode to the typed text, and returns the stored data. */
    private String stored(String typed) throws Exception {
        String path = "/v" + ensemble.zxid();
        String text = "create " + path + "\nset " + path + " " + typed + "\nstat " + path + "\n";
        assertThat(script(text.getBytes(StandardCharsets.UTF_8)))
                .as(typed + ": " + err)
                .isZero();
        try (GroveClient client = Grove.connect(ClientConfig.of(members.addresses()))) {
            return new String(client.blocking().get(path).data(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void scriptsForEarlierReleasesKeepTheirMeaning() throws Exception {
        for (String text : List.of("{\"b\":\"c\\n\"}", "{\"b\":\"c d\"}", "it's", "#fff", "C:\\dir\\", "\\")) {
            assertThat(stored(text)).isEqualTo(text);
        }
        assertThat(stored("[\"a\"]")).isEqualTo("[\"a\"]");
        assertThat(err).hasToString("");
        assertThat(stored("'it''s'")).isEqualTo("it's");
        assertThat(stored("\"a\\\\b\"")).isEqualTo("a\\\\b");
        assertThat(err.toString()).contains("line 2 is read literally");
    }

    @Test
    void otherLinesAreReadAsByAPosixShell() throws Exception {
        assertThat(stored("a\\ b")).isEqualTo("a b");
        assertThat(stored("\"say \\\"hi\\\"\"")).isEqualTo("say \"hi\"");
        assertThat(stored("'it'\\''s' # a comment")).isEqualTo("it's");
        assertThat(stored("key=\"a b\"")).isEqualTo("key=a b");
        assertThat(stored("'one\n# two'")).isEqualTo("one\n# two");
        assertThat(stored("\\\n  value")).isEqualTo("value");
        assertThat(script("create /a\\ b\ncreate /\"c d\"\nrm '/a b'\nrm '/c d'".getBytes(StandardCharsets.UTF_8)))
                .isZero();
        assertThat(script("\ncreate /a 'b\nls /".getBytes(StandardCharsets.UTF_8)))
                .isEqualTo(2);
        assertThat(err.toString()).contains("line 2: the quote ' is not closed");

        isPosix = true;
        assertThat(stored("'it''s'\\\\")).isEqualTo("its\\");
    }

    private int script(byte[] lines) throws Exception {
        ConnectionOptions connection =
                CommandLine.populateCommand(new ConnectionOptions(), "--servers", members.addresses());
        out = new StringWriter();
        try (GroveClient client = Grove.connect(connection.clientConfig());
                Terminal terminal = new DumbTerminal(InputStream.nullInputStream(), OutputStream.nullOutputStream())) {
            ShellRoot root = new ShellRoot(client, connection, OutputFormat.TEXT, terminal);
            err = new StringWriter();
            CommandLine commands = ShellCommand.commands(root).setOut(new PrintWriter(out));
            return new ShellScript(commands.setErr(new PrintWriter(err)), root, isPosix)
                    .run(new ByteArrayInputStream(lines));
        }
    }
}
