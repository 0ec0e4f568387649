package io.grove.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.grove.client.ClientConfig;
import io.grove.client.MemberAddress;
import io.grove.client.Root;
import io.grove.client.internal.request.PathRules;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Any list of servers is refused, or has a root that no path leaves. */
class ServersFuzzTest {
    static List<byte[]> seeds() {
        return List.of("a:1,[::1]:2/b/c/".getBytes(UTF_8), "a:1/b, c:2/b".getBytes(UTF_8));
    }

    @MethodSource("seeds")
    @FuzzTest
    void isRefusedOrHasAValidRoot(byte[] text) {
        Root root;
        try {
            root = ClientConfig.of(new String(text, UTF_8)).root();
        } catch (IllegalArgumentException refused) {
            return;
        }
        PathRules.check(root.whole("/x"));
        assertThat(root.relative(root.whole("/x"))).hasValue("/x");
    }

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
                "http://a:1|it is no URL",
                "/x|/x' is not host:port",
                "a/x|is not host:port"
            })
    void namesTheCauseOfARefusal(String servers, String cause) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ClientConfig.of(servers))
                .withMessageContaining(cause);
    }
}
