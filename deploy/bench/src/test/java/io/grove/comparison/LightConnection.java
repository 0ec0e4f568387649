package io.grove.comparison;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufOutputStream;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.handler.codec.ByteToMessageDecoder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.OutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.ClientCnxn;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.RequestHeader;

/**
 * A connection that pipelines requests in ZooKeeper's protocol, and reads only the headers of responses. ZooKeeper's
 * own client needs two threads per session, and more CPU time than the server. Thread-safe.
 */
final class LightConnection extends ByteToMessageDecoder {
    static final Duration SESSION_TIMEOUT = Duration.ofSeconds(30);

    private final CompletableFuture<LightConnection> opened = new CompletableFuture<>();
    private final Queue<Batch> batches = new ArrayDeque<>();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private final Duration timeout;
    private final Consumer<ByteBuf> onEvent;
    private volatile Session session;
    private volatile long lastZxid;
    private Channel channel;
    private volatile Future<?> pings = CompletableFuture.completedFuture(null);
    private long requests;
    private long responses;

    record Session(long id, byte[] password) {
        static final Session NEW = new Session(0, new byte[16]);
    }

    private record Batch(long lastRequest, CompletableFuture<Void> completion) {}

    /** {@code onEvent} gets a buffer that begins with the event's body, and is valid only during the call. */
    LightConnection(Session session, Duration timeout, long lastZxid, Consumer<ByteBuf> onEvent) {
        this.timeout = timeout;
        this.session = session;
        this.lastZxid = lastZxid;
        this.onEvent = onEvent;
    }

    /** An unconnected successor that resumes this connection's session. */
    LightConnection successor() {
        return new LightConnection(session, timeout, lastZxid, onEvent);
    }

    /** Completes when the server has accepted the session. */
    CompletableFuture<LightConnection> opened() {
        return opened;
    }

    /** Completes when this side has noticed the end of the connection. */
    CompletableFuture<Void> closed() {
        return closed;
    }

    /** Drops the connection, and leaves the session open. */
    void close() {
        var _ = channel.close();
    }

    /** Ends the session. The result completes when the server has closed the connection. */
    CompletableFuture<Void> closeSession() {
        channel.eventLoop().execute(() -> {
            batches.add(new Batch(++requests, new CompletableFuture<>()));
            writeAlone(new RequestHeader(Math.toIntExact(requests), OpCode.closeSession));
        });
        return closed;
    }

    /** From now on, reads from the socket at this speed, which may be zero. */
    void limitReading(int bytesPerSecond) {
        channel.pipeline().addFirst(new ReadLimit(bytesPerSecond));
    }

    void pingEvery(Duration interval) {
        stopPings();
        pings = channel.eventLoop()
                .scheduleWithFixedDelay(
                        () -> writeAlone(new RequestHeader(ClientCnxn.PING_XID, OpCode.ping)),
                        // Real clients do not all ping at the same moment.
                        1 + ThreadLocalRandom.current().nextLong(interval.toMillis()),
                        interval.toMillis(),
                        TimeUnit.MILLISECONDS);
    }

    void stopPings() {
        pings.cancel(false);
    }

    long lastZxid() {
        return lastZxid;
    }

    /** Sends all requests in one batch. The result fails on any error but NONODE, which still leaves a watch. */
    CompletableFuture<Void> send(int opCode, List<? extends Record> bodies) {
        CompletableFuture<Void> completion = new CompletableFuture<>();
        channel.eventLoop().execute(() -> write(opCode, bodies, completion));
        return completion;
    }

    private void write(int opCode, List<? extends Record> bodies, CompletableFuture<Void> completion) {
        if (!channel.isActive()) {
            completion.completeExceptionally(new KeeperException.ConnectionLossException());
            return;
        }
        ByteBuf out = channel.alloc().buffer();
        OutputArchive archive = archive(out);
        for (Record body : bodies) {
            int xid = Math.toIntExact(++requests);
            RequestHeader header =
                    new RequestHeader(opCode == OpCode.setWatches ? ClientCnxn.SET_WATCHES_XID : xid, opCode);
            addFrame(out, archive, header, body);
        }
        batches.add(new Batch(requests, completion));
        var _ = channel.writeAndFlush(out);
    }

    private void writeAlone(Record record) {
        ByteBuf out = channel.alloc().buffer();
        addFrame(out, archive(out), record);
        var _ = channel.writeAndFlush(out);
    }

    private static OutputArchive archive(ByteBuf out) {
        return BinaryOutputArchive.getArchive(new ByteBufOutputStream(out));
    }

    private static void addFrame(ByteBuf out, OutputArchive archive, Record... records) {
        int start = out.writerIndex();
        out.writeInt(0);
        try {
            for (Record record : records) {
                record.serialize(archive, "");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        out.setInt(start, out.writerIndex() - start - Integer.BYTES);
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        channel = context.channel();
        int timeoutMs = Math.toIntExact(timeout.toMillis());
        writeAlone(new ConnectRequest(0, lastZxid, timeoutMs, session.id(), session.password(), false));
        pingEvery(timeout.dividedBy(3));
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> unused) {
        while (in.readableBytes() >= Integer.BYTES
                && in.readableBytes() - Integer.BYTES >= in.getInt(in.readerIndex())) {
            int length = in.readInt();
            int end = in.readerIndex() + length;
            if (opened.isDone()) {
                readReplyHeader(in);
            } else {
                readConnectResponse(in);
            }
            in.readerIndex(end);
        }
    }

    private void readConnectResponse(ByteBuf in) {
        in.skipBytes(Integer.BYTES); // Skips the protocol version.
        int timeoutMs = in.readInt();
        long id = in.readLong();
        byte[] password = new byte[in.readInt()];
        in.readBytes(password);
        if (timeoutMs <= 0) {
            fail(new KeeperException.SessionExpiredException());
        } else {
            session = new Session(id, password);
            opened.complete(this);
        }
    }

    private void readReplyHeader(ByteBuf in) {
        int xid = in.readInt();
        long zxid = in.readLong();
        Code code = Code.get(in.readInt());
        if (xid == ClientCnxn.NOTIFICATION_XID) {
            onEvent.accept(in);
        } else if (xid != ClientCnxn.PING_XID) {
            lastZxid = Math.max(lastZxid, zxid);
            Batch batch = batches.element();
            if (code != Code.OK && code != Code.NONODE) {
                batch.completion().completeExceptionally(KeeperException.create(code));
            }
            if (++responses == batch.lastRequest()) {
                batches.remove().completion().complete(null);
            }
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        fail(cause);
        var _ = context.close();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        stopPings();
        closed.complete(null);
        fail(new KeeperException.ConnectionLossException());
    }

    private void fail(Throwable cause) {
        opened.completeExceptionally(cause);
        batches.forEach(batch -> batch.completion().completeExceptionally(cause));
    }
}
