package io.grove.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.grove.Grove;
import io.grove.client.internal.CredentialLines;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** Wrong settings are rejected at once, and a secret in the wrong place is not quoted. */
class WrongSettingsTest {
    private static final String SECRET = "hunter2";

    @Test
    void aMisplacedSecretIsRejectedWithoutQuotingIt() {
        List<ThrowingCallable> mistakes = List.of(
                () -> ClientConfig.of("app:" + SECRET + "@a:4101"),
                () -> ClientConfig.of("app:" + SECRET + "/,x@a:4101"),
                () -> ClientConfig.of("grove://a:4101?token=" + SECRET),
                () -> ClientConfig.of("grove-secret-" + SECRET),
                () -> ClientConfig.of("a:4101,password=" + SECRET),
                () -> ClientConfig.of("a:4101;password=" + SECRET),
                () -> ClientConfig.of("a:4101/app?password=" + SECRET),
                () -> ClientConfig.of("a:4101/app;password=" + SECRET),
                () -> ClientConfig.of("a:4101,app:" + SECRET),
                () -> ClientConfig.of("app:1/" + SECRET + "@a:4101"),
                () -> NewMember.parse("a:4102,password=" + SECRET),
                () -> Acl.parse("app:" + SECRET),
                () -> Root.NONE.whole("digest:app:" + SECRET),
                () -> new Identity("app:" + SECRET, ""),
                () -> new Credential("digest:app:" + SECRET, new byte[0]),
                () -> CredentialLines.read(Path.of("eyJ" + SECRET + ".e30.x"), _ -> {}),
                () -> MemberAddress.parse("app:" + SECRET + "@a:4101"),
                () -> Credential.digest("grove-secret-" + SECRET, "app"),
                () -> TokenSource.ofFile(Path.of("eyJ" + SECRET + ".e30.x")),
                () -> ClientTls.trusting(Path.of("ca")).showing(Path.of("-----BEGIN PRIVATE KEY----- " + SECRET)));

        assertThat(mistakes)
                .allSatisfy(mistake -> assertThat(catchThrowable(mistake))
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageNotContaining(SECRET)
                        .hasNoCause());
    }

    @Test
    void similarSettingsThatAreCorrectAreAccepted() {
        assertThat(ClientConfig.of("grove-secret-1:4101/team@example").root().path())
                .isEqualTo("/team@example");
        assertThat(ClientConfig.of("a:4101/env=prod").root().path()).isEqualTo("/env=prod");
        assertThat(ClientConfig.of("a:4101").withRoot("/why?").root().path()).isEqualTo("/why?");
        assertThat(Credential.digest("app", "")).isEqualTo(Credential.parse("digest:app:"));
    }

    @Test
    void halfACredentialIsRejected() {
        assertThatThrownBy(() -> Credential.digest("app", null)).hasMessage("password");
    }

    @Test
    void aNegativeTimeoutIsRejected() {
        assertThatThrownBy(() -> Grove.member(MemberAddress.parse("a:1"), Duration.ofSeconds(-1))
                        .close())
                .hasMessageContaining("not positive");
    }
}
