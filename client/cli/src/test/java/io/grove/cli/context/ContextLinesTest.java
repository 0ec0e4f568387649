package io.grove.cli.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Parsing of hand-edited context files. */
class ContextLinesTest {
    private static Contexts read(String text) throws ContextException {
        ContextLines lines = new ContextLines(Path.of("f"), text);
        return lines.check(lines.contexts());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            current=prod;prod.server=a:1          | 2: 'prod.server' is not a valid key
            curent=prod;prod.servers=a:1          | 1: 'curent' is not a valid key
            [prod];servers=a:1                    | 1: '[prod]' is not a valid key
            current;prod.servers=a:1              | 1: 'current' has no '='
            current=prd;prod.servers=a:1          | 1: there is no context 'prd'
            current=Prod;prod.servers=a:1         | 1: there is no context 'Prod'
            ;prod.servers=                        | 2: 'prod.servers' is empty
            prod.servers=""                       | 1: 'prod.servers' is empty
            prod.servers=a:1;prod.tls-ca=         | 2: 'prod.tls-ca' is empty
            prod.servers=a:1 # old                | 1: the address at position 1 is not host:port
            prod.servers=a:1;prd.tls-ca=/ca       | 2: the context 'prd' has no servers
            prod.tls-ca=/ca;PROD.servers=a:1      | 1: the context 'prod' has no servers; its name differs from 'PROD'
            prod.servers=a:1;#;prod.servers = b:1 | 3: 'prod.servers' is already in line 1
            p.servers=a:1;p.tls-ca=C:\\users      | 2: the line is damaged
            """)
    void aMistakeIsNamedWithItsLine(String lines, String message) {
        assertThatThrownBy(() -> read(lines.replace(';', '\n'))).hasMessageStartingWith("f, line " + message);
    }

    @Test
    void spacesCommentsAndContinuedLinesAreRead() throws Exception {
        Contexts contexts = read("# a \\\ncurrent = prod \r\n prod.servers = a:1,\\\n   b:2\nprevious=gone");

        assertThat(contexts.get(contexts.current()).value(Context.SERVERS)).isEqualTo("a:1,b:2");
    }

    @Test
    void fileWrittenByReleasedVersionsIsRead() throws Exception {
        Contexts contexts = read("""
                # Connections of grove; 'grove context' changes them.
                PROD.servers=[\\:\\:1]\\:4101
                current.servers=a\\:1
                current=
                previous=
                prod.auth-file=/a\\=b \\\\
                prod.servers=a\\:1,b\\:2
                """);

        assertThat(contexts.all()).containsOnlyKeys("PROD", "current", "prod");
        assertThat(contexts.get("prod").value(Context.AUTH_FILE)).isEqualTo("/a=b \\");
    }

    @Test
    void anyTextIsRejectedWithALineOrHasServers() {
        List<String> parts = List.of(
                "current",
                "p",
                "P",
                ".",
                ".servers=",
                "p.servers=a:1\n",
                ".tls-ca",
                "=",
                "\n",
                "\\",
                "u",
                " ",
                "#",
                "\"");
        Random random = new Random(1);
        for (int round = 0; round < 20_000; round++) {
            StringBuilder text = new StringBuilder();
            random.ints(random.nextInt(8), 0, parts.size()).forEach(part -> text.append(parts.get(part)));
            try {
                assertThat(read(text.toString()).all().values())
                        .noneMatch(context -> context.value(Context.SERVERS).isBlank());
            } catch (ContextException e) {
                assertThat(e).as("%s", text).hasMessageStartingWith("f, line ");
            }
        }
    }
}
