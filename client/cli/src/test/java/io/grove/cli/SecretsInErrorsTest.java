package io.grove.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** A password in the wrong place fails the command before it connects, and the error does not repeat it. */
class SecretsInErrorsTest {
    /** The arguments are separated by spaces, and an underscore stands for a space within an argument. */
    private static final List<String> MISTAKES = List.of(
            "get /a --servers ADDRESS,password=hunter2",
            "get /a --servers ADDRESS;password=hunter2",
            "get /a --servers ADDRESS/app?password=hunter2",
            "get /a --servers ADDRESS digest:ann:hunter2",
            "get /a --servers ADDRESS --auth digest:ann hunter2",
            "get /a --servers ADDRESS --auth ann:hunter2",
            "get /a --servers ADDRESS --auth_digest:ann:hunter2",
            "get /a --servers ADDRESS -Phunter2",
            "get /a --servers ADDRESS --timeout digest:ann:hunter2",
            "get /a --servers ADDRESS --timeout --auth=digest:ann:hunter2",
            "get /a --servers ADDRESS --output=digest:ann:hunter2",
            "get /a --servers ADDRESS --auth-file ann:hunter2",
            "get /a --servers ADDRESS --token-file digest:ann:hunter2",
            "get /a --servers ADDRESS --context digest:ann:hunter2",
            "create /a --servers ADDRESS --acl ann:hunter2",
            "create /a --servers ADDRESS --acl digest:ann:hunter2:r",
            "context add a --servers ADDRESS --auth-file digest:ann:hunter2",
            "context use eyJhbGciOiJub25lIn0.e30.hunter2",
            "--auth digest:ann hunter2 get /a --servers ADDRESS",
            "help digest:ann:hunter2");

    @Test
    void noErrorRepeatsThePassword(@TempDir Path directory) throws IOException {
        try (Socket refusing = new Socket()) {
            refusing.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0));
            assertNoErrorRepeatsThePassword(directory, "127.0.0.1:" + refusing.getLocalPort());
        }
    }

    private static void assertNoErrorRepeatsThePassword(Path directory, String address) {
        assertThat(MISTAKES).allSatisfy(mistake -> {
            StringWriter printed = new StringWriter();
            CommandLine line = GroveCli.commandLine(Map.of("XDG_CONFIG_HOME", directory.toString()));
            line.setOut(new PrintWriter(printed)).setErr(new PrintWriter(printed));

            int code =
                    line.execute(Stream.of(mistake.replace("ADDRESS", address).split(" "))
                            .map(argument -> argument.replace('_', ' '))
                            .toArray(String[]::new));

            assertThat(printed.toString()).startsWith("grove: ").doesNotContain("unter2");
            assertThat(code).as(printed.toString()).isIn(GroveCli.REFUSED, GroveCli.USAGE);
        });
    }
}
