package io.grove.deploy.chaos;

import io.grove.Grove;
import io.grove.client.CreateOptions;
import io.grove.client.GroveClient;
import io.grove.deploy.chaos.environment.Members;
import io.grove.ensemble.MemberPorts;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A thread that keeps sending a small write to every member, and records the acknowledgements. It uses JSON calls,
 * which have no session, so neither a reconnect delay nor an earlier write in the session can extend an outage. Its
 * writes are not part of the checked history.
 */
final class WriteProber implements AutoCloseable {
    /** The timeout of each write while the disks are fast. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    /** Slow disks extend the timeout by this many syncs, because a write that times out would count as an outage. */
    private static final int TIMEOUT_SYNCS = 5;
    /** The writes to each member per timeout. This limits the writes in flight, each of which needs a connection. */
    private static final int WRITES_PER_TIMEOUT = 30;

    private static final int OK = 200;
    private static final HttpClient HTTP = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();

    private final Members members;
    private final String path;
    private final Acknowledgements acknowledgements;
    private final Supplier<Duration> syncTime;
    private final Thread thread = new Thread(this::run, "write-prober");

    WriteProber(Members members, String path, Acknowledgements acknowledgements, Supplier<Duration> syncTime) {
        this.members = members;
        this.path = path;
        this.acknowledgements = acknowledgements;
        this.syncTime = syncTime;
        thread.setDaemon(true);
    }

    /** Creates the znode, and starts writing to it. */
    void start() throws InterruptedException {
        try (GroveClient client = Grove.connect(members.clientConfig())) {
            client.blocking().create(path, null, CreateOptions.persistent());
        }
        thread.start();
    }

    private void run() {
        try {
            while (true) {
                Duration timeout = TIMEOUT.plus(syncTime.get().multipliedBy(TIMEOUT_SYNCS));
                members.ensemble().layout().members().forEach(member -> write(member, timeout));
                TimeUnit.MILLISECONDS.sleep(timeout.toMillis() / WRITES_PER_TIMEOUT);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void write(MemberPorts member, Duration timeout) {
        URI uri = URI.create("http://%s:%d/grove.v1.TreeService/Set".formatted(member.host(), member.client()));
        HttpRequest request = HttpRequest.newBuilder(uri)
                .header("Content-Type", "application/json")
                .timeout(timeout)
                .POST(HttpRequest.BodyPublishers.ofString("{\"path\":\"" + path + "\"}"))
                .build();
        CompletableFuture<Void> _ = HTTP.sendAsync(request, HttpResponse.BodyHandlers.discarding())
                .thenAccept(response -> {
                    if (response.statusCode() == OK) {
                        acknowledgements.add(member.id(), System.nanoTime());
                    }
                });
    }

    /** Stops writing. May be called repeatedly. */
    @Override
    public void close() {
        thread.interrupt();
    }
}
