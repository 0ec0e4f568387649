package io.grove.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.grove.client.ClientConfig;
import io.grove.client.MemberAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The forms of a server list with a root. */
class ServerListTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"a:1,b:2|/", "a:1,b:2/|/", "a:1,b:2/x/y|/x/y", "a:1/x, b:2/x/ |/x", "a:1/x,b:2|/x"})
    void takesTheFormsThatPeopleType(String servers, String root) {
        ClientConfig config = ClientConfig.of(servers).withClientName("other");

        assertThat(config.members()).isEqualTo(MemberAddress.parseList("a:1,b:2"));
        assertThat(config.root().path()).isEqualTo(root);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a:1/x,b:2/y|different roots, '/x' and '/y'",
                "a:1/x/../y|the root is invalid: path '/x/../y' has a relative name",
                "a:1//|the root is invalid",
                "a:1//x|has an empty name",
                "http://a:1|URLs are not accepted",
                "a:1,/x|the address at position 2 is not host:port",
                "a/x|is not host:port"
            })
    void namesTheCauseOfARejection(String servers, String cause) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ClientConfig.of(servers))
                .withMessageContaining(cause);
    }
}
