package io.grove.server.admin;

import io.grove.server.http.Connections;
import io.grove.server.http.HeadOnly;
import io.grove.server.http.Http1Connection;
import io.grove.server.http.HttpExchange;
import io.grove.server.http.HttpListener;
import io.grove.server.http.HttpRejection;
import io.grove.server.http.HttpReply;
import io.grove.server.http.HttpRequestHead;
import io.grove.server.http.HttpService;
import io.grove.server.time.Workers;
import io.grpc.Attributes;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelPipeline;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves {@code /metrics} for Prometheus, {@code /livez} (whether the process should continue), {@code /readyz}
 * (whether the member is ready for clients) and ZooKeeper's {@code /commands/...}. All pages are read-only, because
 * probes are repeated.
 *
 * <p>No request waits for another one: a single thread reads and writes all connections without blocking, and each page
 * has a thread that creates it. A connection serves one request, within a time limit.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A connection closes whether Netty's futures succeed or fail.
public final class AdminHttp implements HttpService, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AdminHttp.class);
    private static final String PROMETHEUS = "text/plain; version=0.0.4; charset=utf-8";
    private static final String COMMANDS = "/commands/";
    private static final long REQUEST_MS = 10_000;

    private static final String NO_SNAPSHOT = "Grove does not support ZooKeeper's snapshot command; take backups with"
            + " 'grove backup FILE' or the setting backup.folder (docs/operate/backup.md)";
    private static final String NO_RESTORE = "Grove does not support ZooKeeper's restore command; restore a Grove"
            + " backup with the setting restore.file (docs/tasks/restore-a-backup.md)";

    /** What to use instead of ZooKeeper's backup commands, by path. They fail with any HTTP method. */
    private static final Map<String, String> REPLACED_COMMANDS = Map.of(
            COMMANDS + "snapshot", NO_SNAPSHOT,
            COMMANDS + "snap", NO_SNAPSHOT,
            COMMANDS + "restore", NO_RESTORE,
            COMMANDS + "rest", NO_RESTORE);

    /** A page, and the thread that builds its responses one at a time. */
    private record Page(Executor executor, Supplier<HttpReply> response) {}

    private final HttpListener listener = new HttpListener("grove-admin", 1);
    private final Workers live = new Workers("grove-livez", 1);
    private final Workers ready = new Workers("grove-readyz", 1);
    private final Workers scrapes = new Workers("grove-metrics", 1);
    private final Workers commandWorker = new Workers("grove-commands", 1);
    private final Map<String, Page> pages;
    private final @Nullable Function<String, HttpReply> commands;
    private final AdminGuard guard;
    private final long requestMs;
    private final int port;

    AdminHttp(InetSocketAddress address, AdminPages asked, AdminGuard guard, long requestMs) throws IOException {
        this.guard = guard;
        this.requestMs = requestMs;
        this.commands = asked.commands();
        this.pages = Map.of(
                "/livez", new Page(live, () -> Responses.of(asked.live().check())),
                "/readyz", new Page(ready, () -> Responses.of(asked.ready().check())),
                "/metrics",
                        new Page(
                                scrapes,
                                () -> Responses.of(
                                        200, PROMETHEUS, asked.metrics().get())));
        try {
            port = listener.bind(address, this::serve);
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /**
     * Binds the port and starts to serve.
     *
     * @param address the address to bind; with port 0 the system chooses the port
     * @throws IOException when the port cannot be bound
     */
    public static AdminHttp start(InetSocketAddress address, AdminPages pages, AdminGuard guard) throws IOException {
        return new AdminHttp(address, pages, guard, REQUEST_MS);
    }

    /** The page at a path; null if there is none. */
    private @Nullable Page page(String path) {
        Function<String, HttpReply> known = commands;
        return known != null && path.startsWith(COMMANDS)
                ? new Page(commandWorker, () -> Responses.closing(known.apply(path.substring(COMMANDS.length()))))
                : pages.get(path);
    }

    private void serve(ChannelPipeline connection) {
        Channel channel = connection.channel();
        Future<?> limit = channel.eventLoop().schedule(() -> channel.close(), requestMs, TimeUnit.MILLISECONDS);
        channel.closeFuture().addListener(closed -> limit.cancel(false));
        guard.secure(connection);
        Http1Connection.addLast(connection, this);
    }

    @Override
    public HttpReply malformed(HttpRequestHead request, HttpRejection why) {
        return Responses.line(why.status(), why.message());
    }

    @Override
    public HttpExchange begin(
            HttpRequestHead request, Attributes connection, EventLoop loop, Consumer<HttpReply> receiver) {
        Channel channel = Objects.requireNonNull(connection.get(Connections.CHANNEL));
        return new HeadOnly(() -> {
            AdminGuard.Decision decision = guard.check(channel.pipeline(), request, "/" + request.call());
            Runnable response = () -> respond(request, decision.rejection(), channel, receiver);
            if (decision.waitMs() == 0) {
                response.run();
            } else {
                loop.schedule(response, decision.waitMs(), TimeUnit.MILLISECONDS);
            }
        });
    }

    private void respond(
            HttpRequestHead request, @Nullable HttpReply rejection, Channel channel, Consumer<HttpReply> receiver) {
        String path = "/" + request.call();
        Page page = page(path);
        String replacement = REPLACED_COMMANDS.get(path);
        if (rejection != null) {
            receiver.accept(rejection);
        } else if (replacement != null) {
            receiver.accept(Responses.line(501, replacement));
        } else if (!request.isGet()) {
            receiver.accept(Responses.line(405, "only GET and HEAD are allowed").with("allow", "GET, HEAD"));
        } else if (page == null) {
            receiver.accept(Responses.line(
                    404, "the endpoints are /metrics, /livez, /readyz, and /commands/ for ZooKeeper's commands"));
        } else {
            page.executor().execute(() -> make(page, channel, receiver));
        }
    }

    /** Builds a page's response and passes it to the receiver. Runs on the page's thread. */
    private static void make(Page page, Channel channel, Consumer<HttpReply> receiver) {
        if (!channel.isActive()) {
            return;
        }
        HttpReply response = made(page);
        try {
            channel.eventLoop().execute(() -> receiver.accept(response));
        } catch (RejectedExecutionException ended) {
            // The member is stopping, so the connection is closed too.
        }
    }

    private static HttpReply made(Page page) {
        try {
            return page.response().get();
        } catch (RuntimeException | Error bug) {
            LOG.error("event=defect what=admin_page", bug);
            return Responses.line(500, "internal member error");
        }
    }

    /** The port that is bound. */
    public int port() {
        return port;
    }

    @Override
    public void close() {
        listener.close();
        live.close();
        ready.close();
        scrapes.close();
        commandWorker.close();
    }
}
