package io.grove.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grove.client.internal.transport.TokenText;
import org.junit.jupiter.api.Test;

/** The expiry that a client reads from the claims of a token. */
class TokenExpiryTest {
    @Test
    void theEarliestExpiryCounts() {
        assertThat(TokenText.expiryMs(
                        TokenTextFuzzTest.withClaims("{\"a\":{\"exp\":99},\"exp\" : 17.5}".getBytes(UTF_8))))
                .hasValue(17_000);
        assertThat(TokenText.expiryMs(TokenTextFuzzTest.withClaims("{\"exp\":1.7e9}".getBytes(UTF_8))))
                .isEmpty();
    }
}
