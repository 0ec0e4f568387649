package io.grove.server.endpoint.grpc;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.ChannelDuplexHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import java.util.ArrayDeque;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Lets a connection start only a few calls before its event loop serves other connections. Netty would read a megabyte
 * at a time, which holds tens of thousands of calls, and send none of their responses or rejections meanwhile. Sits
 * before the HTTP/2 decoder; use only on the connection's thread.
 */
final class FairReadHandler extends ChannelDuplexHandler {
    private static final int CALLS_PER_ROUND = 32;

    /** Bytes are passed on in small pieces while they contain many new calls, and otherwise as they were read. */
    private static final int PIECE_BYTES_MIN = 1 << 10;

    private static final int PIECE_BYTES_MAX = 1 << 20;

    private final ArrayDeque<ByteBuf> waiting = new ArrayDeque<>();
    private int pieceBytes = PIECE_BYTES_MIN;
    private int calls;
    private boolean isPaused;

    /** The decoder has found the beginning of a call. */
    void callBegan() {
        calls++;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        waiting.addLast((ByteBuf) bytes);
        if (!isPaused) {
            pass(context);
        }
    }

    private void pass(ChannelHandlerContext context) {
        while (calls < CALLS_PER_ROUND && !waiting.isEmpty()) {
            int before = calls;
            ByteBuf first = waiting.getFirst();
            context.fireChannelRead(
                    first.readableBytes() > pieceBytes ? first.readRetainedSlice(pieceBytes) : waiting.removeFirst());
            boolean isDense = calls - before >= CALLS_PER_ROUND / 2;
            pieceBytes = isDense ? PIECE_BYTES_MIN : Math.min(PIECE_BYTES_MAX, 2 * pieceBytes);
        }
        isPaused = !waiting.isEmpty();
        if (isPaused) {
            context.channel().config().setAutoRead(false);
            Future<?> _ = context.executor().schedule(() -> nextRound(context), 0, TimeUnit.NANOSECONDS);
        }
    }

    private void nextRound(ChannelHandlerContext context) {
        calls = 0;
        pass(context);
        channelReadComplete(context);
        context.channel().config().setAutoRead(!isPaused);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        calls = 0;
        context.fireChannelReadComplete();
    }

    /** The decoder requests a read whenever the channel's auto-read is off. */
    @Override
    public void read(ChannelHandlerContext context) {
        if (!isPaused) {
            context.read();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        waiting.forEach(ByteBuf::release);
        waiting.clear();
        context.fireChannelInactive();
    }
}
