package io.grove.deploy.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.Grove;
import io.grove.api.internal.net.FreePorts;
import io.grove.api.v1.PollRequest;
import io.grove.api.v1.PollResponse;
import io.grove.api.v1.WatchServiceGrpc;
import io.grove.client.ClientConfig;
import io.grove.client.GroveClient;
import io.grove.client.SessionEvent;
import io.grove.client.recipe.DistributedLock;
import io.grove.client.recipe.DistributedLock.Held;
import io.grove.ensemble.EnsembleLayout;
import io.grove.ensemble.LocalEnsemble;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs the manual's proxy configurations, with a session and JSON calls through each proxy. */
@Tag("long")
@Timeout(600)
class ProxiesIT {
    private static final Path PAGE = Path.of("../../../docs/operate/proxies.md");
    private static final Duration LONG = Duration.ofMinutes(1);

    /** Longer than the default timeouts of all three proxies. */
    private static final Duration IDLE = Duration.ofSeconds(70);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    private final List<Process> proxies = new ArrayList<>();
    private final List<GroveClient> clients = new ArrayList<>();
    private final List<ManagedChannel> channels = new ArrayList<>();
    private final List<String> jsonAddresses = new ArrayList<>();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @AfterEach
    void stop() {
        channels.forEach(ManagedChannel::shutdownNow);
        clients.forEach(GroveClient::close);
        proxies.forEach(Process::destroy);
        proxies.forEach(proxy -> assertThat(proxy.onExit()).succeedsWithin(LONG));
    }

    @Test
    void sessionsAndJsonCallsSurviveLargeWritesIdlingAndReloads() throws Exception {
        EnsembleLayout layout = EnsembleLayout.atFreePorts(directory.resolve("grove"), 3);
        try (LocalEnsemble ensemble = LocalEnsemble.at(layout, Distribution.launcher(), List.of())) {
            ensemble.startAll();
            ensemble.awaitReady(Distribution.longDeadline());
            Process nginx = startNginx(layout);
            Process haproxy = startHaproxy(layout);
            startTraefik(layout);
            List<SessionEvent> events = new CopyOnWriteArrayList<>();
            List<Held> locks = new ArrayList<>();
            for (GroveClient client : clients) {
                locks.add(new DistributedLock(client, "/lock-" + locks.size()).acquire(LONG));
                client.addSessionListener(events::add);
                client.blocking().sync();
            }
            events.clear();

            writeLargeValues();
            String longestPoll = "{\"path\": \"/quiet\", \"fromZxid\": 0, \"wait\": \"60s\"}";
            List<CompletableFuture<HttpResponse<String>>> polls = jsonAddresses.stream()
                    .map(address -> post(address, "WatchService/Poll", longestPoll))
                    .toList();
            PollRequest.Builder longest = PollRequest.newBuilder().setPath("/quiet");
            longest.getWaitBuilder().setSeconds(60);
            List<? extends Future<PollResponse>> grpcPolls = channels.stream()
                    .map(channel -> WatchServiceGrpc.newFutureStub(channel).poll(longest.build()))
                    .toList();
            await().during(IDLE)
                    .atMost(IDLE.plus(LONG))
                    .until(() -> locks.stream().allMatch(Held::isCertain));
            assertThat(events).as("reconnects").isEmpty();
            polls.forEach(poll -> assertThat(body(poll)).contains("\"events\":[]"));
            grpcPolls.forEach(poll -> assertThat(poll).succeedsWithin(LONG));

            // HAProxy's old worker would wait for an idle HTTP/2 connection until its client timeout.
            channels.forEach(ManagedChannel::shutdownNow);
            reload(nginx, "HUP");
            reload(haproxy, "USR2");
            writeLargeValues();
            assertThat(locks).allMatch(Held::isCertain);
            clients.forEach(GroveClient::close);
        }
    }

    private void writeLargeValues() throws InterruptedException {
        for (GroveClient client : clients) {
            for (int i = 0; i < 3; i++) {
                client.blocking().set("/", new byte[1 << 20]);
            }
        }
        String set = "{\"path\": \"/\", \"data\": \"%s\"}"
                .formatted(Base64.getEncoder().encodeToString(new byte[1 << 20]));
        jsonAddresses.forEach(address ->
                assertThat(body(post(address, "TreeService/Set", set))).contains("\"stat\""));
    }

    private CompletableFuture<HttpResponse<String>> post(String address, String method, String json) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + address + "/grove.v1." + method))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json))
                .build();
        return http.sendAsync(request, HttpResponse.BodyHandlers.ofString());
    }

    private static String body(CompletableFuture<HttpResponse<String>> call) {
        assertThat(call).succeedsWithin(LONG);
        return call.join().body();
    }

    /**
     * Signals the proxy to reload, and waits for its old worker processes, which exit only when their clients have
     * left.
     */
    private static void reload(Process proxy, String signal) throws Exception {
        List<ProcessHandle> workers = proxy.children().toList();
        assertThat(workers).isNotEmpty();
        assertThat(new ProcessBuilder("sh", "-c", "kill -" + signal + " " + proxy.pid())
                        .start()
                        .waitFor())
                .isZero();
        await().atMost(LONG).until(() -> workers.stream().noneMatch(ProcessHandle::isAlive));
    }

    private Process startNginx(EnsembleLayout layout) throws IOException {
        String address = freeAddress();
        // If nginx runs as root, its workers cannot write to this test's directory, so request bodies stay in memory.
        StringBuilder buffers = new StringBuilder("client_body_buffer_size 2m;");
        for (String kind : List.of("client_body", "proxy", "fastcgi", "uwsgi", "scgi")) {
            buffers.append(kind).append("_temp_path ").append(kind).append(";");
        }
        String around = "daemon off; pid nginx.pid; error_log stderr; events {} http { access_log off; " + buffers;
        String jsonAddress = freeAddress();
        jsonAddresses.add(jsonAddress);
        String servers = block("nginx", 0, address, layout) + block("nginx", 1, jsonAddress, layout);
        Path file = Files.writeString(directory.resolve("nginx.conf"), around + servers + "}");
        return start(address, "nginx", "-p", directory.toString(), "-e", "stderr", "-c", file.toString());
    }

    private Process startHaproxy(EnsembleLayout layout) throws IOException {
        String address = freeAddress();
        Files.writeString(
                directory.resolve("haproxy.cfg"), "global\n maxconn 100\n" + block("haproxy", 0, address, layout));
        jsonAddresses.add(address);
        return start(address, "haproxy", "-W", "-db", "-f", "haproxy.cfg");
    }

    private void startTraefik(EnsembleLayout layout) throws IOException {
        String address = freeAddress();
        String around = "global: {checkNewVersion: false}\nproviders: {file: {filename: dynamic.yaml}}\n";
        Files.writeString(directory.resolve("static.yaml"), around + block("yaml", 0, address, layout));
        Files.writeString(directory.resolve("dynamic.yaml"), block("yaml", 1, address, layout));
        jsonAddresses.add(address);
        start(address, "traefik", "--configFile=static.yaml");
    }

    private Process start(String address, String... command) throws IOException {
        Process proxy = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(command[0] + ".log").toFile())
                .start();
        proxies.add(proxy);
        clients.add(Grove.connect(ClientConfig.of(address).withLearnMembers(false)));
        channels.add(ManagedChannelBuilder.forTarget(address).usePlaintext().build());
        return proxy;
    }

    /** A code block of the manual's page on proxies, with this test's addresses. */
    private static String block(String language, int index, String address, EnsembleLayout layout) throws IOException {
        String text = Pattern.compile("(?s)```" + language + "\n(.*?)```")
                .matcher(Files.readString(PAGE))
                .results()
                .toList()
                .get(index)
                .group(1)
                .replaceAll("0\\.0\\.0\\.0:\\d+", address);
        List<String> members = List.of(layout.clientAddresses().split(","));
        for (int i = 0; i < members.size(); i++) {
            text = text.replace("grove-" + (i + 1) + ":4101", members.get(i));
        }
        return text;
    }

    private static String freeAddress() {
        return "127.0.0.1:" + FreePorts.next();
    }
}
