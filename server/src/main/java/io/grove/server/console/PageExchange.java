package io.grove.server.console;

import com.google.protobuf.ByteString;
import io.grove.server.http.HttpExchange;
import io.grove.server.http.HttpReply;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A request for a {@link Page}. Its body is small, and has to arrive in time. */
final class PageExchange implements HttpExchange {
    private static final Logger LOG = LoggerFactory.getLogger(PageExchange.class);
    private static final int BODY_BYTES_MAX = 64 << 10;
    private static final long BODY_MS = 10_000;

    private final Page page;
    private final Visit visit;
    private final Rejections rejections;
    private final Consumer<HttpReply> receiver;
    private final Future<?> limit;
    private ByteString body = ByteString.EMPTY;
    private boolean hasResponded;

    PageExchange(Page page, Visit visit, Rejections rejections, Consumer<HttpReply> receiver) {
        this.page = page;
        this.visit = visit;
        this.rejections = rejections;
        this.receiver = receiver;
        limit = visit.loop().schedule(() -> respond(rejections.late(visit.request())), BODY_MS, TimeUnit.MILLISECONDS);
        if (visit.request().length() > BODY_BYTES_MAX) {
            respond(rejections.tooLarge(visit.request(), BODY_BYTES_MAX));
        }
    }

    @Override
    public boolean isAwaited() {
        return !hasResponded;
    }

    @Override
    public void read(ByteBuf part) {
        if (body.size() + part.readableBytes() > BODY_BYTES_MAX) {
            respond(rejections.tooLarge(visit.request(), BODY_BYTES_MAX));
        } else if (!hasResponded && part.isReadable()) {
            body = body.concat(ByteString.copyFrom(part.nioBuffer()));
        }
    }

    @Override
    public void complete() {
        if (hasResponded) {
            return;
        }
        limit.cancel(false);
        try {
            page.respond(visit.with(body.toStringUtf8()), response -> visit.later(() -> respond(response)));
        } catch (RuntimeException bug) {
            LOG.error("event=defect what=console_page page={}", visit.request().call(), bug);
            respond(rejections.bug(visit.request()));
        }
    }

    private void respond(HttpReply response) {
        if (!hasResponded) {
            hasResponded = true;
            limit.cancel(false);
            receiver.accept(response);
        } else if (response.rest() != null) {
            response.rest().accept(GoneClient.STREAM);
        }
    }

    @Override
    public void stopWaiting() {
        visit.departure().complete(null);
    }

    @Override
    public void end() {
        hasResponded = true;
        visit.departure().complete(null);
        limit.cancel(false);
    }
}
