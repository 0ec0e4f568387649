package io.grove.server;

import static io.grove.server.testing.TestEnsemble.LONG;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.api.internal.net.FreePorts;
import io.grove.server.testing.TestEnsemble;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** HTTP/1.1 conformance and the cross-origin protection, on each port. A ~ stands for CRLF. */
@Tag("ensemble")
@Timeout(120)
class HttpPortsTest {
    private static final int CONSOLE_PORT = FreePorts.next();
    private static final int ADMIN_PORT = FreePorts.next();
    private static final String HOST = "Host: localhost~";

    @TempDir
    static Path directory;

    private static TestEnsemble member;

    /** Each port with a request that it serves. */
    enum Port {
        CLIENT("POST", "/grove.v1.SessionService/WhoAmI"),
        CONSOLE("GET", "/api/self"),
        ADMIN("GET", "/livez");

        private final String method;
        private final String path;

        Port(String method, String path) {
            this.method = method;
            this.path = path;
        }

        String head(String version, String headers) {
            return method + " " + path + " " + version + "~Content-Type: application/json~" + headers + "~";
        }

        String request(String version, String headers) {
            return head(version, headers + "Content-Length: 2~") + "{}";
        }

        String request(String headers) {
            return request("HTTP/1.1", headers);
        }

        Socket open(String text) throws IOException {
            int number = switch (this) {
                case CLIENT -> member.clientPort("m1");
                case CONSOLE -> CONSOLE_PORT;
                case ADMIN -> ADMIN_PORT;
            };
            Socket socket = new Socket(InetAddress.getLoopbackAddress(), number);
            socket.setSoTimeout((int) LONG.toMillis());
            socket.getOutputStream().write(text.replace("~", "\r\n").getBytes(ISO_8859_1));
            return socket;
        }

        /** Sends the text, half-closes the connection, and returns what the member sends until the member closes it. */
        String send(String text) throws IOException {
            try (Socket socket = open(text)) {
                socket.shutdownOutput();
                return new String(socket.getInputStream().readAllBytes(), ISO_8859_1).replace("\r\n", "~");
            }
        }

        int status(String text) throws IOException {
            return Integer.parseInt(send(text).split(" ", 3)[1]);
        }
    }

    @BeforeAll
    static void start() throws ServerStartException {
        member = TestEnsemble.start(
                directory,
                1,
                "--console.port=" + CONSOLE_PORT,
                "--admin.port=" + ADMIN_PORT,
                "--console.host=grove.example",
                "--http.origins=https://app.example");
    }

    @AfterAll
    static void stop() {
        member.close();
    }

    @ParameterizedTest
    @EnumSource
    void halfClosedClientGetsResponseWithDateHeader(Port port) throws IOException {
        assertThat(port.send(port.request(HOST)))
                .startsWith("HTTP/1.1 200 ")
                .containsPattern("~date: \\w{3}, \\d\\d \\w{3} \\d{4} \\d\\d:\\d\\d:\\d\\d GMT~");
    }

    @ParameterizedTest
    @EnumSource
    void requestLineAndHeadersAreValidated(Port port) throws IOException {
        assertThat(port.status("hello~~")).isEqualTo(400);
        assertThat(port.status(port.request(""))).isEqualTo(400);
        assertThat(port.status(port.request(HOST + HOST))).isEqualTo(400);
        assertThat(port.status(port.request("Host: a b~"))).isEqualTo(400);
        assertThat(port.status(port.request("HTTP/9.9", HOST))).isEqualTo(505);
        assertThat(port.status(port.request(HOST + "Expect: more~"))).isEqualTo(417);
        assertThat(port.status(port.request(HOST + "Content-Length: 3~"))).isEqualTo(400);
        assertThat(port.status(port.request(HOST + "Transfer-Encoding: gzip~"))).isEqualTo(400);
        assertThat(port.status(port.head("HTTP/1.1", HOST + "Transfer-Encoding: gzip, chunked~") + "0~~"))
                .isEqualTo(501);
        assertThat(port.status(port.request(HOST + "X: " + "a".repeat(40_000) + "~")))
                .isEqualTo(431);
        assertThat(port.status(port.request(HOST + "X: a~".repeat(300)))).isEqualTo(431);
        assertThat(port.status("GET /" + "a".repeat(40_000) + " HTTP/1.1~~")).isEqualTo(414);
        assertThat(port.status(port.request("Host: other~").replaceFirst(" /", " http://localhost/")))
                .isEqualTo(200);
    }

    @ParameterizedTest
    @EnumSource
    void chunksHaveToBeWhole(Port port) throws IOException {
        String head = port.head("HTTP/1.1", HOST + "Transfer-Encoding: chunked~");

        assertThat(port.status(head + "1~{~1~}~0~~")).isEqualTo(200);
        assertThat(port.status(head + "2~{}~ZZ~")).isEqualTo(400);
        assertThat(port.status(head + "2~{}~")).isEqualTo(400);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ZZ~", "", "0~no trailer~~", "1~ab~0~~"})
    void aWriteWithABrokenEndIsNotCarriedOut(String end) throws IOException {
        assertThat(Port.CLIENT.send(call("Create", "Transfer-Encoding: chunked~") + "f~{\"path\":\"/cut\"}~" + end))
                .startsWith("HTTP/1.1 400 ")
                .contains("nothing was done");

        assertThat(Port.CLIENT.status(call("Get", "Content-Length: 15~") + "{\"path\":\"/cut\"}"))
                .isEqualTo(404);
    }

    private static String call(String method, String headers) {
        return "POST /grove.v1.TreeService/" + method + " HTTP/1.1~Content-Type: application/json~" + HOST + headers
                + "~";
    }

    @ParameterizedTest
    @EnumSource(names = {"CLIENT", "CONSOLE"})
    void connectionServesPipelinedRequestsInOrder(Port port) throws IOException {
        String responses = port.send(port.request(HOST).repeat(20)
                + port.request("HTTP/1.0", HOST + "Connection: keep-alive~")
                + port.request("HTTP/1.0", HOST));

        assertThat(Pattern.compile("HTTP/1.1 200 ").matcher(responses).results())
                .as(responses)
                .hasSize(22);
        assertThat(responses).containsSubsequence("~connection: keep-alive~", "~connection: close~");
    }

    @ParameterizedTest
    @EnumSource(names = {"CLIENT", "CONSOLE"})
    void theConnectionContinuesAfterAnOversizedBody(Port port) throws IOException {
        String body = " ".repeat(9 << 20);
        String withLength = port.head("HTTP/1.1", HOST + "Content-Length: " + body.length() + "~") + body;
        String chunked = port.head("HTTP/1.1", HOST + "Transfer-Encoding: chunked~") + "900000~" + body + "~0~~";

        assertThat(port.send(withLength + chunked + port.request(HOST)))
                .containsSubsequence("HTTP/1.1 413 ", "HTTP/1.1 413 ", "HTTP/1.1 200 ")
                .doesNotContain("connection: close");
    }

    @ParameterizedTest
    @EnumSource(names = {"CLIENT", "CONSOLE"})
    void oversizedBodyGetsNo100Continue(Port port) throws IOException {
        String expecting = HOST + "Expect: 100-continue~";

        assertThat(port.status(port.head("HTTP/1.1", expecting + "Content-Length: 1000000000~")))
                .isEqualTo(413);
        assertThat(port.send(port.request(expecting))).startsWith("HTTP/1.1 100 Continue~~HTTP/1.1 200 ");
    }

    @ParameterizedTest
    @CsvSource({
        "CLIENT, /grove.v1.TreeService/Get, 405",
        "CONSOLE, /, 200",
        "CONSOLE, /api/watch, 200",
        "ADMIN, /livez, 200"
    })
    void headGetsNoBody(Port port, String path, int status) throws IOException {
        assertThat(port.send("HEAD " + path + " HTTP/1.1~" + HOST + "~"))
                .startsWith("HTTP/1.1 " + status + " ")
                .endsWith("~~");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # headers                                                                   | client | console | admin
            Host: any.name~                                                             | 200    | 421     | 200
            Host: any.name~Accept-Language: *~Sec-Fetch-Mode: cors~                     | 200    | 421     | 200
            Host: any.name~User-Agent: Mozilla/5.0 PowerShell/7~                        | 200    | 421     | 200
            Host: page.test~Origin: http://page.test~                                   | 403    | 421     | 403
            Host: page.test~Accept-Language: en~                                        | 200    | 421     | 421
            Host: page.test~Sec-Fetch-Site: same-origin~Sec-Fetch-Mode: cors~           | 200    | 421     | 421
            Host: grove.example~Accept-Language: en~                                    | 200    | 200     | 200
            Host: localhost~Origin: null~                                               | 403    | 403     | 403
            Host: localhost~Origin: http://localhost:8080~                              | 403    | 403     | 403
            Host: localhost~Origin: https://app.example~                                | 200    | 403     | 200
            Host: localhost~Origin: https://proxy.example~Grove-Console-Token: any~     | 403    | 200     | 403
            Host: localhost~Sec-Fetch-Site: same-site~Sec-Fetch-Mode: no-cors~          | 200    | 403     | 403
            Host: localhost~Sec-Fetch-Site: cross-site~Sec-Fetch-Mode: navigate~        | 200    | 403     | 200
            """)
    void applicationsAreServedAndCrossOriginPagesAreNot(String headers, int client, int console, int admin)
            throws IOException {
        assertThat(Port.CLIENT.status(Port.CLIENT.request(headers))).isEqualTo(client);
        assertThat(Port.CONSOLE.status(Port.CONSOLE.request(headers))).isEqualTo(console);
        assertThat(Port.ADMIN.status(Port.ADMIN.request(headers))).isEqualTo(admin);
    }

    @Test
    void bodiesShareMemoryBudgetAndSmallBodiesStillPass() throws IOException {
        String large = call("Set", "Expect: 100-continue~Content-Length: 8000000~");
        List<Socket> uploads = new ArrayList<>();
        try {
            String status;
            do {
                assertThat(uploads).as("bodies that were invited").hasSizeLessThan(40);
                Socket upload = Port.CLIENT.open(large);
                uploads.add(upload);
                status = new String(upload.getInputStream().readNBytes(12), ISO_8859_1);
            } while (status.endsWith("100"));

            // A later upload might be invited, because the member disconnects stalled uploads to make room.
            Socket rejected = uploads.get(uploads.size() - 1);
            rejected.shutdownOutput();
            assertThat(status + new String(rejected.getInputStream().readAllBytes(), ISO_8859_1))
                    .startsWith("HTTP/1.1 429 ")
                    .contains("\r\nretry-after: 1\r\n", "OVERLOADED");
            assertThat(Port.CLIENT.status(Port.CLIENT.request(HOST))).isEqualTo(200);
        } finally {
            for (Socket upload : uploads) {
                upload.close();
            }
        }
        await().atMost(LONG).until(() -> Port.CLIENT.status(large) == 100);
    }

    @Test
    void aProbeOfALoadBalancerNeedsNoHost() throws IOException {
        assertThat(Port.ADMIN.status("GET /livez HTTP/1.0~~")).isEqualTo(200);
    }
}
