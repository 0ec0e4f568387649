package io.grove.server.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.Attributes;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelOutboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ChannelPromise;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import io.grpc.netty.shaded.io.netty.channel.socket.ChannelInputShutdownEvent;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslCloseCompletionEvent;
import io.grpc.netty.shaded.io.netty.util.ReferenceCountUtil;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Requests that arrive in arbitrary fragments, from a client that reads at any speed. */
class Http1ConnectionTest {
    private static final String HEAD = "POST / HTTP/1.1\r\nHost: a\r\n";
    private static final String WITH_LENGTH = HEAD + "Content-Length: 4\r\n\r\nbody";
    private static final String WITH_CHUNKS =
            HEAD + "Transfer-Encoding: chunked\r\n\r\n1\r\nb\r\n3\r\nody\r\n0\r\n\r\n";

    /** A connection whose service responds immediately, and whose client reads responses only when the test allows. */
    private static final class Connection extends ChannelOutboundHandlerAdapter implements HttpService {
        final EmbeddedChannel channel = new EmbeddedChannel();
        final Queue<ChannelPromise> unread = new ArrayDeque<>();
        final List<String> carriedOut = new ArrayList<>();
        int openExchanges;

        /** Whether each request waits, as a long poll does, until it is told to stop. */
        boolean isLongPoll;

        Connection() {
            channel.pipeline().addLast("client", this);
            Http1Connection.addAfter(channel.pipeline(), "client", this);
        }

        void receive(String text) {
            channel.pipeline().fireChannelRead(Unpooled.copiedBuffer(text, ISO_8859_1));
        }

        void takeResponses() {
            while (!unread.isEmpty()) {
                unread.remove().trySuccess();
            }
        }

        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            ReferenceCountUtil.release(message);
            unread.add(promise);
        }

        @Override
        public HttpReply malformed(HttpRequestHead request, HttpRejection why) {
            return new HttpReply(why.status(), Map.of(), ByteString.EMPTY);
        }

        @Override
        public HttpExchange begin(
                HttpRequestHead request, Attributes connection, EventLoop loop, Consumer<HttpReply> receiver) {
            StringBuilder body = new StringBuilder();
            openExchanges++;
            return new HttpExchange() {
                private boolean hasResponded;

                @Override
                public boolean isAwaited() {
                    return false;
                }

                @Override
                public void read(ByteBuf part) {
                    body.append(part.toString(ISO_8859_1));
                }

                @Override
                public void complete() {
                    if (!isLongPoll) {
                        respond();
                    }
                }

                @Override
                public void stopWaiting() {
                    respond();
                }

                private void respond() {
                    if (!hasResponded) {
                        hasResponded = true;
                        carriedOut.add(body.toString());
                        receiver.accept(new HttpReply(200, Map.of(), ByteString.EMPTY));
                    }
                }

                @Override
                public void end() {
                    openExchanges--;
                }
            };
        }

        /** The client closes its side, and reads to the end. */
        void finish() {
            channel.pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
            takeResponses();
            channel.runPendingTasks();
            assertThat(channel.isOpen()).isFalse();
            assertThat(openExchanges).isZero();
        }
    }

    @Test
    void exactlyTheCompleteRequestsAreExecuted() {
        for (int seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            int whole = random.nextInt(5);
            StringBuilder input = new StringBuilder();
            for (int i = 0; i <= whole; i++) {
                String request = random.nextBoolean() ? WITH_LENGTH : WITH_CHUNKS;
                input.append(request, 0, i < whole ? request.length() : random.nextInt(request.length()));
            }
            Connection connection = new Connection();
            for (int at = 0; at < input.length(); ) {
                int end = Math.min(input.length(), at + 1 + random.nextInt(150));
                connection.receive(input.substring(at, end));
                at = end;
                if (random.nextBoolean()) {
                    connection.takeResponses();
                }
            }

            connection.finish();

            assertThat(connection.carriedOut).as("seed %d", seed).hasSize(whole).allMatch("body"::equals);
        }
    }

    @Test
    void clientThatDoesNotReadHasOneResponseAndABoundedQueue() {
        Connection connection = new Connection();

        connection.receive(WITH_LENGTH.repeat(3_000));

        assertThat(connection.carriedOut).hasSize(1);
        assertThat(connection.channel.config().isAutoRead()).isFalse();
        connection.finish();
        assertThat(connection.carriedOut).hasSizeBetween(1_000, 1_100);
    }

    private static Connection withLongPolls(int count) {
        Connection connection = new Connection();
        connection.isLongPoll = true;
        connection.receive(WITH_LENGTH.repeat(count));
        return connection;
    }

    @Test
    void pipelinedLongPollsWaitUntilTheInputEnds() {
        Connection connection = withLongPolls(3);
        assertThat(connection.carriedOut).isEmpty();
        assertThat(connection.channel.config().isAutoRead())
                .as("only a read reveals the end")
                .isTrue();

        connection.finish();

        assertThat(connection.carriedOut).hasSize(3);
    }

    @Test
    void longPollEndsWhenTheConnectionIsNoLongerRead() {
        Connection many = withLongPolls(20);
        Connection large = withLongPolls(1);
        large.receive(HEAD + "Content-Length: 20000\r\n\r\n" + "x".repeat(20_000));

        for (Connection connection : List.of(many, large)) {
            assertThat(connection.channel.config().isAutoRead()).isFalse();
            assertThat(connection.carriedOut).hasSize(1);
            connection.finish();
        }
    }

    @Test
    void tlsCloseNotifyEndsTheInput() {
        Connection connection = withLongPolls(1);

        connection.channel.pipeline().fireUserEventTriggered(SslCloseCompletionEvent.SUCCESS);
        connection.takeResponses();

        assertThat(connection.carriedOut).hasSize(1);
        assertThat(connection.channel.isOpen()).isFalse();
    }
}
