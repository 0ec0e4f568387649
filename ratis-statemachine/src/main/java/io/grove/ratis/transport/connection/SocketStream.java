package io.grove.ratis.transport.connection;

import io.grove.replication.MemberStream;
import java.io.Closeable;
import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A connection that carries members' own messages instead of Ratis's requests, after a request with the code
 * {@link #OPEN} was accepted.
 * @param received runs for each message
 * @param closing closes the connection
 */
public record SocketStream(EntryStream connection, Runnable received, Consumer<Closeable> closing)
        implements MemberStream {
    /** The code of the request whose body is the stream's handshake. It follows the codes of {@link RaftCall}. */
    public static final int OPEN = 6;

    private static final int MESSAGE = 7;

    /** An empty message that tests the connection, because the service at the other end responds to it. */
    public static byte[] probe() {
        return Frame.encode(MESSAGE, new byte[0]);
    }

    @Override
    public void send(byte[] message) throws IOException {
        connection.send(Frame.encode(MESSAGE, message));
    }

    @Override
    public boolean isBackedUp() {
        return connection.hasUnsent();
    }

    @Override
    public byte @Nullable [] receive(long timeoutMs) throws IOException {
        Frame frame = connection.response();
        if (frame == null) {
            connection.await(timeoutMs);
            frame = connection.response();
        }
        if (frame == null) {
            return null;
        }
        if (frame.code() != MESSAGE) {
            throw new IOException("no message of a stream has the code " + frame.code());
        }
        received.run();
        return frame.body();
    }

    @Override
    public void wake() {
        connection.wake();
    }

    @Override
    public void close() {
        closing.accept(connection);
    }
}
