package io.grove.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.client.fake.FakeEnsemble;
import io.grove.client.fake.FakeGrpcMembers;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import picocli.CommandLine;

/** The output formats, and how each represents user-supplied text. */
@Timeout(60)
class OutputTest {
    private static final List<String> TEXTS = List.of(
            "",
            "no",
            "007",
            "12:30:45",
            "~",
            "- a",
            "a: b # c",
            "'\"\\",
            " blanks ",
            "two\nlines",
            "two\nlines\n",
            "  indented\nthen not",
            "empty last\n\n",
            "\n",
            "tab\tand\r\nreturn",
            "한국어 ไทย עברית 🌳",
            "\u2028\ufeff\u0085",
            "%TAG\n---\n...\nx",
            "a \nb ");

    private final FakeEnsemble ensemble = new FakeEnsemble();
    private final FakeGrpcMembers members = new FakeGrpcMembers(ensemble, 1);
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @AfterEach
    void end() {
        members.close();
    }

    /** Runs a command, always against this test's members. */
    private int run(String... arguments) {
        String[] all = Stream.concat(
                        Arrays.stream(arguments), Stream.of("--timeout=1m", "--servers=" + members.addresses()))
                .toArray(String[]::new);
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);
        CommandLine line = GroveCli.commandLine();
        line.setOut(new PrintWriter(out)).setErr(new PrintWriter(err));
        return line.execute(all);
    }

    private static Object parsed(String document) {
        return new Load(LoadSettings.builder().build()).loadFromString(document);
    }

    @Test
    void userTextStaysAStringInYaml() {
        for (String text : TEXTS) {
            JsonLine fields = new JsonLine().put(text, text).put("in", new JsonLine().put("a", List.of(fields(text))));

            assertThat(parsed(YamlText.of(fields.fields())))
                    .as(text)
                    .isEqualTo(Map.of(text, text, "in", Map.of("a", List.of(Map.of("text", text)))));
            // The JSON output must also parse as YAML.
            assertThat(parsed(fields(text).toString().replace("\\ud83c\\udf33", "🌳")))
                    .isEqualTo(Map.of("text", text));
        }
    }

    private static JsonLine fields(String text) {
        return new JsonLine().put("text", text);
    }

    @Test
    void yamlIsHumanReadable() {
        JsonLine fields = new JsonLine()
                .put("path", "/a")
                .put("data", "x = 1\ny = no\n")
                .put("zxid", 7)
                .put("ok", true)
                .put("none", (String) null);

        assertThat(YamlText.of(fields.fields())).isEqualTo("""
            ---
            path: "/a"
            data: |
              x = 1
              y = no
            zxid: 7
            ok: true
            none: null
            """);
    }

    @Test
    void outputOptionSelectsTheFormat() {
        assertThat(run("create", "/a", "x")).isZero();

        assertThat(run("set", "/a", "y", "-o", "value")).isZero();
        assertThat(out.toString()).isEqualToIgnoringNewLines("1");
        assertThat(run("ls", "/", "--output=YAML")).isZero();
        assertThat(out.toString()).isEqualTo("---\nname: \"a\"\npath: \"/a\"\n");
        assertThat(run("ls", "/", "-l", "-o", "value")).isZero();
        assertThat(out.toString()).isEqualToIgnoringNewLines("a");
        assertThat(run("get", "/none", "-o", "yaml")).isEqualTo(1);
        assertThat(err.toString()).startsWith("---\nerror: \"NO_NODE\"\n");
        assertThat(run("rm", "/a", "-o", "value")).isZero();
        assertThat(out.toString()).isEmpty();

        assertThat(run("ls", "/", "--json", "-o", "yaml")).isEqualTo(2);
        assertThat(err.toString()).contains("--output=FORMAT, --json are mutually exclusive");
        assertThat(run("ls", "/", "-o", "xml")).isEqualTo(2);
        assertThat(err.toString()).hasLineCount(1).contains("xml");
    }

    @Test
    void valueIsTheExactData() throws Exception {
        String text = "no line end; 🌳";
        assertThat(run("create", "/a", text)).isZero();
        PrintStream before = System.out;
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            System.setOut(new PrintStream(bytes, true, StandardCharsets.UTF_8));
            assertThat(run("get", "/a", "-o", "value")).isZero();
        } finally {
            System.setOut(before);
        }
        assertThat(bytes.toString(StandardCharsets.UTF_8)).isEqualTo(text);
        assertThat(run("get", "/a", "-o", "value", "--stat")).isEqualTo(2);
    }

    @Test
    void textTableEscapesNewlinesAndControlCharacters() {
        assertThat(new TextTable("A", "B").row("x\ny", "\u001b[2J").lines())
                .containsExactly("A     B", "x\\ny  \\u001b[2J");
    }
}
