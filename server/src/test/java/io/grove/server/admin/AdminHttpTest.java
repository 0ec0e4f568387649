package io.grove.server.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AdminHttpTest {
    private static final InetSocketAddress ANY = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    /** A timeout in seconds that only a hanging operation reaches. */
    private static final long LONG_S = 30;

    private final HttpClient client = HttpClient.newHttpClient();
    private volatile Probe.Finding ready = new Probe.Finding(false, "not ready: no leader");
    private AdminHttp admin;

    @BeforeEach
    void start() throws IOException {
        admin = AdminHttp.start(
                ANY,
                new AdminPages(
                        () -> "grove_x 1\n",
                        () -> new Probe.Finding(true, "alive"),
                        () -> ready,
                        name -> Responses.of(200, "application/json", "{\"command\" : \"" + name + "\"}")),
                AdminGuard.OPEN);
    }

    @AfterEach
    void stop() {
        admin.close();
    }

    @Test
    void servesMetricsInPrometheusForm() throws Exception {
        HttpResponse<String> response = get("/metrics");

        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.body()).isEqualTo("grove_x 1\n");
        assertThat(response.headers().firstValue("Content-Type")).contains("text/plain; version=0.0.4; charset=utf-8");
    }

    @Test
    void commandsReturnJson() throws Exception {
        HttpResponse<String> response = get("/commands/srvr");

        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.body()).isEqualTo("{\"command\" : \"srvr\"}");
        assertThat(response.headers().firstValue("Content-Type")).contains("application/json");
    }

    @Test
    void probesReportTheirFindings() throws Exception {
        assertThat(get("/livez").statusCode()).isEqualTo(200);
        assertThat(get("/readyz").statusCode()).isEqualTo(503);
        assertThat(get("/readyz").body()).isEqualTo("not ready: no leader\n");

        ready = new Probe.Finding(true, "ready");

        assertThat(get("/readyz").statusCode()).isEqualTo(200);
    }

    @Test
    void knowsNoOtherPaths() throws Exception {
        for (String path : new String[] {"/", "/metrics/x", "/readyzz", "/commands"}) {
            assertThat(get(path).statusCode()).as(path).isEqualTo(404);
        }
    }

    @Test
    void takesNoOtherMethods() throws Exception {
        HttpRequest post = HttpRequest.newBuilder(uri("/livez"))
                .POST(HttpRequest.BodyPublishers.ofString("x"))
                .build();

        assertThat(client.send(post, HttpResponse.BodyHandlers.ofString()).statusCode())
                .isEqualTo(405);
    }

    @Test
    void respondsToHeadWithoutABody() throws Exception {
        HttpRequest head = HttpRequest.newBuilder(uri("/metrics"))
                .method("HEAD", HttpRequest.BodyPublishers.noBody())
                .build();

        HttpResponse<String> response = client.send(head, HttpResponse.BodyHandlers.ofString());

        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.body()).isEmpty();
    }

    @Test
    void rejectsWhatIsNotHttp() throws Exception {
        try (Socket socket = halfSent("nonsense\r\n\r\n")) {
            assertThat(read(socket)).startsWith("HTTP/1.1 400 ");
        }
    }

    @Test
    void halfSentRequestsDelayNoOther() throws Exception {
        List<Socket> halfSent = new ArrayList<>();
        try {
            for (int i = 0; i < 8; i++) {
                halfSent.add(halfSent("GET /metrics HTTP/1.1\r\nHost: x\r\n"));
            }

            assertThat(get("/livez").statusCode()).isEqualTo(200);
            assertThat(get("/readyz").statusCode()).isEqualTo(503);
            assertThat(get("/metrics").statusCode()).isEqualTo(200);
        } finally {
            for (Socket socket : halfSent) {
                socket.close();
            }
        }
    }

    @Test
    void probesWaitForNoOtherPage() throws Exception {
        CountDownLatch over = new CountDownLatch(1);
        Supplier<String> slow = () -> {
            awaitEnd(over);
            return "late\n";
        };
        Probe stuck = () -> new Probe.Finding(true, slow.get());
        try (AdminHttp busy = AdminHttp.start(
                ANY, new AdminPages(slow, () -> new Probe.Finding(true, "alive"), stuck, null), AdminGuard.OPEN)) {
            CompletableFuture<HttpResponse<String>> metrics = ask(busy, "/metrics");
            CompletableFuture<HttpResponse<String>> readiness = ask(busy, "/readyz");

            assertThat(ask(busy, "/livez").get(LONG_S, TimeUnit.SECONDS).body()).isEqualTo("alive\n");

            over.countDown();
            assertThat(metrics.get(LONG_S, TimeUnit.SECONDS).body()).isEqualTo("late\n");
            assertThat(readiness.get(LONG_S, TimeUnit.SECONDS).statusCode()).isEqualTo(200);
        }
    }

    @Test
    void probeThatThrowsAnErrorReturns500() throws Exception {
        Probe broken = () -> {
            throw new AssertionError("a defect, on purpose");
        };
        try (AdminHttp defective =
                AdminHttp.start(ANY, new AdminPages(() -> "", () -> ready, broken, null), AdminGuard.OPEN)) {
            assertThat(ask(defective, "/readyz").get(LONG_S, TimeUnit.SECONDS).statusCode())
                    .isEqualTo(500);
        }
    }

    @Test
    void incompleteRequestTimesOut() throws Exception {
        try (AdminHttp hasty = new AdminHttp(
                        ANY, new AdminPages(() -> "", () -> ready, () -> ready, null), AdminGuard.OPEN, 50);
                Socket socket = new Socket(ANY.getAddress(), hasty.port())) {
            socket.getOutputStream().write("GET /livez HTTP/1.1\r\n".getBytes(StandardCharsets.US_ASCII));

            assertThat(read(socket)).isEmpty();
        }
    }

    private Socket halfSent(String text) throws IOException {
        Socket socket = new Socket(ANY.getAddress(), admin.port());
        socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    /** Reads until the member closes the connection. */
    private static String read(Socket socket) throws IOException {
        socket.setSoTimeout((int) TimeUnit.SECONDS.toMillis(LONG_S));
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private static void awaitEnd(CountDownLatch over) {
        try {
            assertThat(over.await(LONG_S, TimeUnit.SECONDS)).isTrue();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private CompletableFuture<HttpResponse<String>> ask(AdminHttp of, String path) {
        URI uri = URI.create("http://127.0.0.1:" + of.port() + path);
        return client.sendAsync(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void rejectsAPortThatIsTaken() {
        InetSocketAddress taken = new InetSocketAddress(InetAddress.getLoopbackAddress(), admin.port());

        assertThatThrownBy(() -> AdminHttp.start(
                        taken, new AdminPages(() -> "", () -> ready, () -> ready, null), AdminGuard.OPEN))
                .isInstanceOf(IOException.class);
    }

    private HttpResponse<String> get(String path) throws Exception {
        return client.send(HttpRequest.newBuilder(uri(path)).build(), HttpResponse.BodyHandlers.ofString());
    }

    private URI uri(String path) {
        return URI.create("http://127.0.0.1:" + admin.port() + path);
    }
}
