package io.grove.server.token;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests parsing of realistic issuers files. No URL in them is contacted. */
class IssuersFileTest {
    @TempDir
    Path directory;

    @Test
    void rejectsUtf16() throws Exception {
        Path file = Files.writeString(directory.resolve("issuers"), "sso.audience=grove", StandardCharsets.UTF_16LE);

        assertThatThrownBy(() -> IssuersFile.read(file)).hasMessageContaining(file + " is not UTF-8 text");
    }

    @Test
    void readsAByteOrderMarkAndCrlf() throws Exception {
        String text = "\uFEFF# People\r\n\r\nsso.eu.issuer = https\\://sso.invalid/ \r\nsso.eu.audience: grove\r\n"
                + "sso.eu.groups.claim=roles";
        Path file = Files.writeString(directory.resolve("issuers"), text);

        assertThat(IssuersFile.read(file)).singleElement().satisfies(issuer -> {
            assertThat(List.of(issuer.name(), issuer.audience(), issuer.subjectClaim(), issuer.groupsClaim()))
                    .containsExactly("sso.eu", "grove", "sub", "roles");
            assertThat(issuer.source().origin()).contains(" https://sso.invalid/.well-known/openid-configuration");
        });
    }

    @Test
    void directoryOrMissingFileIsRejected() {
        assertThatThrownBy(() -> IssuersFile.read(directory)).hasMessageContaining("not a regular file");
        assertThatThrownBy(() -> IssuersFile.read(directory.resolve("none"))).hasMessageContaining("does not exist");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ;                                                    | it must name 1 to 32 issuers
            a.issuer=https://a                                   | a.audience is missing
            a.audience=g                                         | a.issuer is missing
            ;a.isuer=https://a                                   | line 2: the key must be
            a/b.issuer=https://a                                 | line 1: an issuer name
            a.issuer=                                            | line 1: a.issuer has no value
            a.audience="g"                                       | line 1: a.audience must have a value without
            a.audience=g # ours                                  | line 1: a.audience must have a value without
            a.audience=g;a.audience=h                            | line 2: a.audience is already on line 1
            a.keys=c:\\users                                     | line 1: a backslash
            a.audience=g;a.issuer=http://a                       | line 2: a.issuer must be a URL
            a.audience=g;a.issuer=http://127.0.0.1.invalid       | line 2: a.issuer must be a URL
            a.audience=g;a.issuer=i;a.keys=https://u:hidden@a    | line 3: a.keys must be a URL
            a.audience=g;a.issuer=i;a.keys=k;a.trust.file=t      | line 4: a.trust.file has no effect
            a.audience=g;a.issuer=i;a.keys=k;b.audience=g;b.issuer=i | line 5: b has the same issuer and audience
            """)
    void errorMessageNamesTheMistake(String lines, String message) {
        assertThatThrownBy(() -> IssuersFile.parse(directory.resolve("issuers"), lines.replace(';', '\n')))
                .isInstanceOf(IssuersException.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("hidden");
    }
}
