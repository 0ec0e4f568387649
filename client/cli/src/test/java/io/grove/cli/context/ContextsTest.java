package io.grove.cli.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grove.client.MemberAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which context applies to a command, and the file that stores the contexts. */
class ContextsTest {
    private static final Context PROD = new Context("prod", Map.of("servers", "p:1", "auth-file", "/secret \\ 한"));
    private static final Context TEST = new Context("test.eu", Map.of("servers", "t:1", "tls-ca", "/ca"));

    @TempDir
    private Path directory;

    private ContextFile file;
    private Map<String, String> environment;

    @BeforeEach
    void fill() throws Exception {
        environment = new HashMap<>(Map.of("XDG_CONFIG_HOME", directory.toString()));
        file = ContextFile.of(environment);
        file.change(none -> none.with(PROD).with(TEST).using("prod"));
    }

    private String chosen(String flag, boolean hasServers) throws ContextException {
        return Contexts.choose(environment, flag, hasServers ? MemberAddress.parseList("x:1") : List.of())
                .context();
    }

    @Test
    void theFileKeepsEverything() throws Exception {
        Contexts contexts = file.read();

        assertThat(contexts.all().values()).containsExactly(PROD, TEST);
        assertThat(contexts.current()).isEqualTo("prod");
        assertThat(directory.resolve("grove/contexts.properties")).content().contains("\ntest.eu.tls-ca=/ca\n");
        assertThat(file.change(all -> all.using("test.eu").using("-")).current())
                .isEqualTo("prod");
        assertThat(file.change(all -> all.without("prod")).current()).isEmpty();
        assertThatThrownBy(() -> file.change(all -> all.using("prod")))
                .isInstanceOf(ContextException.class)
                .hasMessage("there is no context 'prod'; there are test.eu");
    }

    /** Windows editors and shells begin a file with a byte order mark, which must not become part of the first key. */
    @Test
    void theFileIsReadAsEditorsWriteIt() throws Exception {
        String text = "\uFEFFcurrent=test.eu\r\ntest.eu.servers=t:1\r\n";
        Path path = Files.writeString(directory.resolve("grove/contexts.properties"), text);
        assertThat(file.read().current()).isEqualTo("test.eu");

        Files.writeString(path, text, StandardCharsets.UTF_16LE);
        assertThatThrownBy(file::read).hasMessage(path + " is damaged: it is not UTF-8 text; save it as UTF-8");
    }

    @Test
    void namedContextOverridesTheCurrentContext() throws Exception {
        assertThat(chosen(null, false)).isEqualTo("prod");
        environment.put("GROVE_CONTEXT", "test.eu");
        assertThat(chosen(null, false)).isEqualTo("test.eu");
        assertThat(chosen("prod", false)).isEqualTo("prod");
        assertThat(chosen("prod", true)).isEqualTo("prod");
        assertThatThrownBy(() -> chosen("none", false)).hasMessageContaining("there are prod, test.eu");
    }

    /** Scripts written before contexts existed still connect to the same servers. */
    @Test
    void flagsAndVariablesForServersKeepTheirMeaning() throws Exception {
        assertThat(chosen(null, true)).isEmpty();
        for (String variable : new String[] {"GROVE_SERVERS", "GROVE_TLS_CA", "GROVE_AUTH"}) {
            environment.put(variable, "x");
            assertThat(chosen(null, false)).as(variable).isEmpty();
            environment.remove(variable);
        }
        environment.put("GROVE_SERVERS", "x:1");
        environment.put("GROVE_CONTEXT", "prod");
        assertThatThrownBy(() -> chosen(null, false)).hasMessageContaining("are mutually exclusive");
        assertThat(chosen(null, true)).isEmpty();
    }

    @Test
    void noPasswordReachesAnotherEnsemble() throws Exception {
        environment.put("GROVE_AUTH", "digest:me:pw");
        environment.put("GROVE_TLS_CERT", "/mine");

        assertThat(Contexts.choose(environment, "prod", List.of()).variables())
                .hasSize(2)
                .containsEntry("GROVE_SERVERS", "p:1")
                .containsEntry("GROVE_AUTH_FILE", "/secret \\ 한");
        assertThat(Contexts.choose(environment, "test.eu", List.of()).variables())
                .containsEntry("GROVE_AUTH", "digest:me:pw")
                .doesNotContainKey("GROVE_TLS_CERT");
    }

    @Test
    void aDamagedFileIsNamed() throws Exception {
        Files.write(file.path(), new byte[] {'a', '=', (byte) 0xff});
        assertThatThrownBy(file::read).isInstanceOf(ContextException.class).hasMessageContaining("is damaged");
        Files.writeString(file.path(), "a=\\uzz");
        assertThatThrownBy(file::read).isInstanceOf(ContextException.class).hasMessageContaining("is damaged");
        Files.delete(file.path());
        assertThat(file.read().all()).isEmpty();
    }

    @Test
    void changeMayReplaceInvalidEntries() throws Exception {
        Files.writeString(file.path(), "current=gone\nprod.server=a:1\n");

        assertThatThrownBy(() -> file.change(all -> all.using(""))).hasMessageContaining("line 2");
        assertThat(file.change(all -> all.with(PROD).using("prod"))).isEqualTo(file.read());
    }

    @Test
    void aHomeThatIsNoDirectoryHasNoContextsButALostFileIsNamed() throws Exception {
        assertThat(Contexts.choose(Map.of("HOME", file.path().toString()), null, List.of())
                        .context())
                .isEmpty();

        Files.delete(file.path());
        Files.createSymbolicLink(file.path(), directory.resolve("gone"));
        assertThatThrownBy(() -> chosen(null, false)).hasMessageContaining("is a link");
    }

    @Test
    void namesAreShortWords() throws Exception {
        Context.checkName("서울-1");
        for (String name : new String[] {"", "-", "a b", "a=b", "a/b", ".a", "a\n", "x".repeat(65)}) {
            assertThatThrownBy(() -> Context.checkName(name)).as(name).isInstanceOf(ContextException.class);
        }
    }
}
