package io.grove.server.admin;

import com.google.protobuf.ByteString;
import io.grove.server.endpoint.grpc.json.HttpAnswer;
import io.grove.server.endpoint.grpc.json.HttpExchange;
import io.grove.server.endpoint.grpc.json.HttpQuestion;
import io.grove.server.endpoint.grpc.json.HttpRefusal;
import io.grove.server.endpoint.grpc.json.HttpService;
import io.grpc.Attributes;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the one request of a connection, which is closed after the answer. Used by the connection's thread. */
final class AdminRequest implements HttpService {
    private static final Logger LOG = LoggerFactory.getLogger(AdminRequest.class);

    private final Function<String, @Nullable Page> pages;
    private final AdminGuard guard;
    private final Channel channel;

    AdminRequest(Function<String, @Nullable Page> pages, AdminGuard guard, Channel channel) {
        this.pages = pages;
        this.guard = guard;
        this.channel = channel;
    }

    @Override
    public HttpAnswer malformed(HttpQuestion question, HttpRefusal why) {
        return http(Answer.line(why.status(), why.message()));
    }

    @Override
    public HttpExchange begin(
            HttpQuestion question, Attributes connection, EventLoop loop, Consumer<HttpAnswer> receiver) {
        return new HttpExchange() {
            /** The limits of the port close a connection at once, also one that waits for its page. */
            @Override
            public boolean isAwaited() {
                return false;
            }

            @Override
            public void read(ByteBuf part) {
                // No page takes a body.
            }

            @Override
            public void complete() {
                answer(question, receiver);
            }

            @Override
            public void end() {
                // A page that is made later finds the connection closed.
            }
        };
    }

    private void answer(HttpQuestion question, Consumer<HttpAnswer> receiver) {
        String path = "/" + question.call();
        AdminGuard.Decision decision = guard.check(channel.pipeline(), question, path);
        Runnable answer = () -> answer(question, path, decision.refusal(), receiver);
        if (decision.waitMs() == 0) {
            answer.run();
        } else {
            Future<?> unused = channel.eventLoop().schedule(answer, decision.waitMs(), TimeUnit.MILLISECONDS);
        }
    }

    private void answer(HttpQuestion question, String path, @Nullable Answer refusal, Consumer<HttpAnswer> receiver) {
        Page page = pages.apply(path);
        if (refusal != null) {
            receiver.accept(http(refusal));
        } else if (!question.isGet()) {
            receiver.accept(http(Answer.line(Answer.METHOD_NOT_ALLOWED, "only GET and HEAD")));
        } else if (page == null) {
            receiver.accept(http(Answer.line(
                    Answer.NOT_FOUND, "there are /metrics, /livez, /readyz, and /commands/ for those of ZooKeeper")));
        } else {
            page.executor().execute(() -> make(page, receiver));
        }
    }

    /** On the thread of the page. */
    private void make(Page page, Consumer<HttpAnswer> receiver) {
        if (!channel.isActive()) {
            return;
        }
        HttpAnswer answer = http(made(page));
        try {
            channel.eventLoop().execute(() -> receiver.accept(answer));
        } catch (RejectedExecutionException ended) {
            // The member stops, and the connection is gone, too.
        }
    }

    private static Answer made(Page page) {
        try {
            return page.answer().get();
        } catch (RuntimeException | Error defect) {
            LOG.error("event=defect what=admin_page", defect);
            return Answer.line(Answer.FAILED, "a defect of the member");
        }
    }

    private static HttpAnswer http(Answer answer) {
        Map<String, String> headers = new HashMap<>(Map.of("content-type", answer.type(), "connection", "close"));
        if (answer.status() == Answer.METHOD_NOT_ALLOWED) {
            headers.put("allow", "GET, HEAD");
        }
        if (answer.status() == Answer.TOO_MANY_REQUESTS) {
            headers.put("retry-after", "1");
        }
        if (answer.status() == Answer.UNAUTHORIZED) {
            headers.put("www-authenticate", "Basic realm=\"grove\"");
        }
        return new HttpAnswer(answer.status(), headers, ByteString.copyFromUtf8(answer.text()));
    }
}
