package io.grove.server.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;

/** Fuzzes the client's token with arbitrary bytes. */
class SaslFuzzTest {
    private static final String JAAS =
            "Server { a.B required user_a=\"b${/}\"; /**/ KRB5 keyTab=\"KEYTAB\" principal=\"*\"; };";

    private static Mechanisms mechanisms;

    @BeforeAll
    static void read(@TempDir Path directory) throws Exception {
        mechanisms = MechanismsTest.read(directory, JAAS);
    }

    static Stream<byte[]> seeds() {
        return Stream.of(
                        "username=\"a\",realm=\"zk-sasl-md5\",nonce=\"n\",nc=00000001,cnonce=\"c\",response=0,qop=auth")
                .map(text -> text.getBytes(UTF_8));
    }

    @MethodSource("seeds")
    @FuzzTest
    void areRejectedOrUsedAndProveNothing(byte[] bytes) {
        Negotiation digest = mechanisms.negotiate();
        assertThat(digest.take(new byte[0])).isInstanceOf(Negotiation.Challenge.class);
        assertThat(digest.take(bytes)).isInstanceOf(Negotiation.Failed.class);
        assertThat(mechanisms.negotiate().take(bytes)).isNotInstanceOf(Negotiation.Proven.class);
    }
}
