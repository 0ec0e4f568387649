package io.grove.cli.past;

import com.sun.net.httpserver.HttpServer;
import io.grove.history.Mark;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The lag of a continuous backup, for Prometheus. Thread-safe. */
final class ContinuousBackupMetrics implements AutoCloseable {
    private final @Nullable Path copied;
    private @Nullable HttpServer server;
    private @Nullable Mark end;
    private long askedNanos;
    private long gaps;

    ContinuousBackupMetrics(@Nullable Path copied) {
        this.copied = copied;
    }

    /** Records that the files can restore everything that a member had when it was polled at this time. */
    synchronized void reached(Mark mark, long nanos) {
        end = mark;
        askedNanos = nanos;
    }

    synchronized void gap() {
        gaps++;
    }

    /** Begins to serve, and returns the port. */
    int serve(InetSocketAddress address) throws IOException {
        // Limit the request time: one thread reads all requests, and by default it waits for a silent client forever.
        System.setProperty("sun.net.httpserver.maxReqTime", "3");
        HttpServer http;
        try {
            http = HttpServer.create(address, 0);
        } catch (IOException e) {
            throw new IOException(
                    "the metrics cannot be served at port " + address.getPort() + ": " + e.getMessage(), e);
        }
        http.createContext("/metrics", exchange -> {
            try (exchange) {
                byte[] text = (text() + copyText()).getBytes(StandardCharsets.UTF_8);
                exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4; charset=utf-8");
                exchange.sendResponseHeaders(200, text.length);
                exchange.getResponseBody().write(text);
            }
        });
        http.start();
        server = http;
        return http.getAddress().getPort();
    }

    /**
     * The metrics as Prometheus text. The lag is infinite at first, so that a process that keeps restarting does not
     * look healthy.
     */
    private synchronized String text() {
        return metric("lag_seconds", "gauge", end == null ? "+Inf" : (System.nanoTime() - askedNanos) / 1e9)
                + metric("zxid", "gauge", end == null ? "NaN" : end.zxid())
                + metric("gaps_total", "counter", gaps);
    }

    private String copyText() {
        if (copied == null) {
            return "";
        }
        long timeMs = copied.toFile().lastModified();
        return metric("copy_lag_seconds", "gauge", timeMs == 0 ? "+Inf" : (System.currentTimeMillis() - timeMs) / 1e3);
    }

    private static String metric(String name, String type, Object value) {
        String whole = "grove_continuous_backup_" + name;
        return "# TYPE " + whole + " " + type + "\n" + whole + " " + value + "\n";
    }

    @Override
    public void close() {
        if (server != null) {
            server.stop(0);
        }
    }
}
