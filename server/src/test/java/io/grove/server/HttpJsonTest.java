package io.grove.server;

import static io.grove.server.testing.TestEnsemble.LONG;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.grove.api.v1.GetRequest;
import io.grove.api.v1.GetResponse;
import io.grove.api.v1.TreeServiceGrpc;
import io.grove.server.testing.TestEnsemble;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.Base64;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** JSON calls on the gRPC port. */
@Tag("ensemble")
@Timeout(120)
class HttpJsonTest {
    private static final HttpClient HTTP = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(LONG)
            .build();

    @TempDir
    static Path directory;

    private static TestEnsemble member;

    @BeforeAll
    static void start() throws ServerStartException {
        member = TestEnsemble.start(
                directory,
                1,
                "--request.timeout=3s",
                "--data.bytes.max=32KiB",
                "--request.bytes.max=64KiB",
                "--http.origins=https://app.example");
    }

    @AfterAll
    static void stop() {
        member.close();
    }

    private static HttpRequest.Builder call(String method) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + member.clientPort("m1") + "/grove.v1." + method))
                .header("Content-Type", "application/json")
                .timeout(LONG);
    }

    private static HttpResponse<String> response(String method, String json) throws Exception {
        return HTTP.send(call(method).POST(BodyPublishers.ofString(json)).build(), BodyHandlers.ofString());
    }

    @Test
    void whatIsWrittenWithJsonIsReadWithGrpc() throws Exception {
        HttpResponse<String> created = response("TreeService/Create", "{\"path\":\"/both\",\"data\":\"djE=\"}");

        assertThat(created.body()).contains("\"path\":\"/both\"", "\"dataLength\":2");
        assertThat(created.statusCode()).isEqualTo(200);
        assertThat(TreeServiceGrpc.newBlockingStub(member.channel("m1"))
                        .get(GetRequest.newBuilder().setPath("/both").build())
                        .getData()
                        .toStringUtf8())
                .isEqualTo("v1");
        assertThat(response("TreeService/Get", "{\"path\":\"/both\"}").body()).contains("\"data\":\"djE=\"");
    }

    @Test
    void theVersionOfANewZnodeCanBePassedOn() throws Exception {
        response("TreeService/Create", "{\"path\":\"/new\"}");

        assertThat(response("TreeService/Get", "{\"path\":\"/new\"}").body())
                .contains("\"version\":\"0\"", "\"aversion\":\"0\"")
                .as("no data is not empty data")
                .doesNotContain("\"data\"");
    }

    @Test
    void theLastPageHasNoToken() throws Exception {
        response("TreeService/Create", "{\"path\":\"/childless\"}");

        assertThat(response("TreeService/ListChildren", "{\"path\":\"/childless\"}")
                        .body())
                .contains("\"names\":[]")
                .doesNotContain("nextPageToken");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "TreeService/Get   | {\"path\":\"/none\"}         | 404 | not_found         | NO_NODE",
                "TreeService/Get   | {\"path\":\"none\"}          | 400 | invalid_argument  | BAD_ARGUMENTS",
                "TreeService/Get   | {\"pth\":\"/none\"}          | 400 | invalid_argument  | BAD_ARGUMENTS",
                "TreeService/Get   | {\"path                      | 400 | invalid_argument  | BAD_ARGUMENTS",
                "TreeService/Got   | {}                           | 404 | unimplemented     | UNIMPLEMENTED",
                "TreeService/Scan  | {}                           | 501 | unimplemented     | UNIMPLEMENTED",
                "WatchService/Watch | {}                          | 501 | unimplemented     | UNIMPLEMENTED",
                "TreeService/SetAcl | {\"path\":\"/\",\"acl\":{}} | 400 | invalid_argument  | INVALID_ACL"
            })
    void errorsHaveTheirReason(String method, String json, int status, String code, String reason) throws Exception {
        HttpResponse<String> rejected = response(method, json);

        assertThat(rejected.body())
                .startsWith("{\"code\":\"" + code + "\",\"message\":")
                .contains("\"reason\":\"" + reason + "\"");
        assertThat(rejected.statusCode()).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "TreeService/Get | {'path':'none'}   | path 'none' does not start with '/'",
                "TreeService/Get | {'path':'a=\\\\u003d'} | path 'a=\\\\u003d' does not start",
                "TreeService/Get | {'path            | not a valid request: Unterminated string",
                "TreeService/Get |                   | not a valid request: it is empty",
                "TreeService/Got | {}                | there is no method 'grove.v1.TreeService/Got'; an example is"
            })
    void messagesAreReadable(String method, @Nullable String json, String message) throws Exception {
        assertThat(response(method, json == null ? "" : json.replace('\'', '"')).body())
                .contains(message);
    }

    @Test
    void credentialsWorkAsInGrpc() throws Exception {
        String user = Base64.getEncoder().encodeToString("ann:secret".getBytes(US_ASCII));
        HttpRequest.Builder request = call("SessionService/WhoAmI").POST(BodyPublishers.ofString("{}"));

        assertThat(HTTP.send(request.setHeader("Authorization", "Basic " + user).build(), BodyHandlers.ofString())
                        .body())
                .contains("{\"scheme\":\"ip\",\"id\":\"127.0.0.1\"}", "{\"scheme\":\"digest\",\"id\":\"ann:");
        HttpResponse<String> rejected =
                HTTP.send(request.setHeader("Authorization", "Digest x").build(), BodyHandlers.ofString());
        assertThat(rejected.statusCode()).isEqualTo(401);
        assertThat(rejected.headers().firstValue("WWW-Authenticate"))
                .contains("Basic realm=\"grove\", Bearer realm=\"grove\"");
        assertThat(HTTP.send(request.setHeader("Authorization", "Bearer none").build(), BodyHandlers.ofString())
                        .headers()
                        .firstValue("WWW-Authenticate"))
                .contains("Bearer realm=\"grove\", error=\"invalid_token\"");
        assertThat(rejected.body()).contains("AUTH_FAILED");
    }

    @Test
    void otherHttpMethodsAndContentTypesAreRejected() throws Exception {
        HttpResponse<String> got = HTTP.send(call("TreeService/Get").GET().build(), BodyHandlers.ofString());
        assertThat(got.statusCode()).isEqualTo(405);
        assertThat(got.headers().firstValue("Allow")).contains("POST");

        HttpRequest.Builder form = call("TreeService/Get").POST(BodyPublishers.ofString("path=/"));
        assertThat(HTTP.send(form.setHeader("Content-Type", "text/plain").build(), BodyHandlers.ofString())
                        .statusCode())
                .isEqualTo(415);
    }

    @Test
    void aTimeoutThatIsNoNumberIsRejected() throws Exception {
        HttpRequest get = call("TreeService/Get")
                .header("Connect-Timeout-Ms", "5s")
                .POST(BodyPublishers.ofString("{\"path\":\"/\"}"))
                .build();

        HttpResponse<String> response = HTTP.send(get, BodyHandlers.ofString());

        assertThat(response.body()).contains("connect-timeout-ms is '5s'", "BAD_ARGUMENTS");
        assertThat(response.statusCode()).isEqualTo(400);
    }

    @Test
    void callFailsWhenItsDeadlineExpires() throws Exception {
        HttpRequest get = call("TreeService/Get")
                .header("Connect-Timeout-Ms", "50")
                .POST(BodyPublishers.ofString("{\"path\":\"/\",\"read\":{\"minZxid\":\"999999\"}}"))
                .build();

        HttpResponse<String> response = HTTP.send(get, BodyHandlers.ofString());

        assertThat(response.body()).contains("deadline_exceeded");
        assertThat(response.statusCode()).isEqualTo(504);
    }

    @Test
    void binaryRequestGetsBinaryResponseOrJsonError() throws Exception {
        response("TreeService/Create", "{\"path\":\"/binary\",\"data\":\"djE=\"}");
        HttpRequest.Builder get = call("TreeService/Get").setHeader("Content-Type", "application/proto");
        byte[] request = GetRequest.newBuilder().setPath("/binary").build().toByteArray();

        HttpResponse<byte[]> found =
                HTTP.send(get.POST(BodyPublishers.ofByteArray(request)).build(), BodyHandlers.ofByteArray());
        assertThat(found.headers().firstValue("Content-Type")).contains("application/proto");
        assertThat(GetResponse.parseFrom(found.body()).getData().toStringUtf8()).isEqualTo("v1");

        HttpResponse<String> cut =
                HTTP.send(get.POST(BodyPublishers.ofByteArray(request, 0, 4)).build(), BodyHandlers.ofString());
        assertThat(cut.headers().firstValue("Content-Type")).contains("application/json");
        assertThat(cut.body()).contains("the message is malformed", "BAD_ARGUMENTS");
    }

    @Test
    void unsupportedEncodingErrorNamesSupportedEncoding() throws Exception {
        HttpRequest.Builder who = call("SessionService/WhoAmI").POST(BodyPublishers.ofString("{}"));

        HttpResponse<String> rejected =
                HTTP.send(who.setHeader("Content-Encoding", "gzip").build(), BodyHandlers.ofString());
        assertThat(rejected.statusCode()).isEqualTo(415);
        assertThat(rejected.headers().firstValue("Accept-Encoding")).contains("identity");
        assertThat(HTTP.send(who.setHeader("Content-Encoding", "Identity").build(), BodyHandlers.ofString())
                        .statusCode())
                .isEqualTo(200);
    }

    @Test
    void longJsonIsReadAndPrintedByOtherThreads() throws Exception {
        String data = "\"data\":\"" + "A".repeat(40_000) + "\"";

        assertThat(response("TreeService/Create", "{\"path\":\"/long\"," + data + "}")
                        .statusCode())
                .isEqualTo(200);
        assertThat(response("TreeService/Get", "{\"path\":\"/long\"}").body()).contains(data);
    }

    @Test
    void aBodyThatIsTooLargeIsRejectedBeforeItIsRead() throws Exception {
        HttpResponse<String> rejected =
                response("TreeService/Set", "{\"data\":\"" + "A".repeat(120_000) + "\",\"path\":\"/\"}");
        assertThat(rejected.body()).contains("TOO_LARGE");
        assertThat(rejected.statusCode()).as("clients would repeat a 429").isEqualTo(413);
        assertThat(raw("POST /grove.v1.TreeService/Set HTTP/1.1\r\nHost: a\r\nContent-Type: application/json\r\n"
                        + "Connection: close\r\nTransfer-Encoding: chunked\r\n\r\n100000\r\n" + " ".repeat(600_000)))
                .startsWith("HTTP/1.1 413")
                .contains("TOO_LARGE");
    }

    @Test
    void incompleteBodyTimesOut() throws Exception {
        assertThat(raw("POST /grove.v1.TreeService/Get HTTP/1.1\r\nHost: a\r\nContent-Type: application/json\r\n"
                        + "Content-Length: 20\r\n\r\n{\"path\""))
                .startsWith("HTTP/1.1 408")
                .contains("nothing was done");
    }

    /** What the member sends until it closes the connection. */
    private static String raw(String request) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), member.clientPort("m1"))) {
            socket.setSoTimeout((int) LONG.toMillis());
            socket.getOutputStream().write(request.getBytes(US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), US_ASCII);
        }
    }

    @Test
    void onlyNamedWebPagesMayCall() throws Exception {
        HttpRequest.Builder asking = call("TreeService/Get")
                .method("OPTIONS", BodyPublishers.noBody())
                .header("Access-Control-Request-Method", "POST");

        HttpResponse<String> known =
                HTTP.send(asking.setHeader("Origin", "https://app.example").build(), BodyHandlers.ofString());
        assertThat(known.statusCode()).isEqualTo(204);
        assertThat(known.headers().firstValue("Access-Control-Allow-Origin")).contains("https://app.example");

        HttpResponse<String> unknown =
                HTTP.send(asking.setHeader("Origin", "https://evil.example").build(), BodyHandlers.ofString());
        assertThat(unknown.statusCode()).isEqualTo(403);
        assertThat(unknown.headers().firstValue("Access-Control-Allow-Origin")).isEmpty();
    }
}
