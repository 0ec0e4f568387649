package io.grove.ratis.transport;

import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;

/**
 * TLS on one connection: turns data into records and back. One thread may receive while others seal, one at a time. It
 * needs no thread of its own, and works with blocking connections like with others.
 */
final class TlsRecords {
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    /** More than TLS adds to a record. */
    private static final int RECORD_EXTRA_BYTES = 128;

    private final SSLEngine engine;

    /** Received bytes that are not opened yet. Only the receiving thread uses them. */
    private final ByteBuffer records;

    /** One record that is being sealed. Its size is fixed by Java, however little data there is. */
    private ByteBuffer record;

    /** Where received bytes come from. */
    interface Source {
        /** Adds bytes to the buffer: returns how many, 0 if none has arrived and it does not wait, -1 at the end. */
        int read(ByteBuffer room) throws IOException;
    }

    /**
     * Begins before the handshake.
     *
     * @param first what was already received of the connection
     */
    TlsRecords(SSLEngine engine, byte[] first) {
        this.engine = engine;
        this.record = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        this.records = ByteBuffer.allocate(engine.getSession().getPacketBufferSize())
                .put(first)
                .flip();
    }

    /** Waits until both sides have agreed, and returns what they know of each other. */
    SSLSession handshake(Source source, OutputStream out) throws IOException {
        try {
            engine.beginHandshake();
            HandshakeStatus status = engine.getHandshakeStatus();
            while (status != HandshakeStatus.NOT_HANDSHAKING) {
                switch (status) {
                    case NEED_TASK -> runTasks();
                    case NEED_WRAP -> send(new byte[0], out);
                    default -> shake(source);
                }
                status = engine.getHandshakeStatus();
            }
            return engine.getSession();
        } catch (SSLException e) {
            tellFailure(out);
            throw e;
        }
    }

    private void shake(Source source) throws IOException {
        switch (engine.unwrap(records, NOTHING).getStatus()) {
            case OK -> {}
            case BUFFER_UNDERFLOW -> {
                if (read(source) <= 0) {
                    throw new EOFException("the connection was closed");
                }
            }
            default -> throw new EOFException("the handshake was aborted");
        }
    }

    private int read(Source source) throws IOException {
        records.compact();
        try {
            return source.read(records);
        } finally {
            records.flip();
        }
    }

    /** What the engine has for the other side after a failure says why it failed. */
    private void tellFailure(OutputStream out) {
        try {
            send(new byte[0], out);
        } catch (IOException e) {
            // The other side sees the end of the connection.
        }
    }

    /** Sends this data to the other side. */
    void send(byte[] data, OutputStream out) throws IOException {
        ByteBuffer sealed = seal(data);
        out.write(sealed.array(), sealed.arrayOffset(), sealed.limit());
    }

    private void runTasks() {
        for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
            task.run();
        }
    }

    /** The records with this data. They have to be sent in the order in which they were sealed. */
    ByteBuffer seal(byte[] data) throws IOException {
        ByteBuffer rest = ByteBuffer.wrap(data);
        ByteBuffer sealed = ByteBuffer.allocate(data.length + data.length / 64 + RECORD_EXTRA_BYTES);
        do {
            Status status = engine.wrap(rest, record.clear()).getStatus();
            if (status == Status.BUFFER_OVERFLOW) {
                record = ByteBuffer.allocate(2 * record.capacity());
            } else if (status == Status.CLOSED && rest.hasRemaining()) {
                throw new IOException("the connection was closed");
            }
            runTasks();
            record.flip();
            sealed = sealed.remaining() < record.remaining() ? larger(sealed, record.remaining()) : sealed;
            sealed.put(record);
        } while (rest.hasRemaining());
        return sealed.flip();
    }

    private static ByteBuffer larger(ByteBuffer full, int moreBytes) {
        return ByteBuffer.allocate(Math.max(2 * full.capacity(), full.position() + moreBytes))
                .put(full.flip());
    }

    /**
     * Adds received data to earlier data: at least one byte, unless the source does not wait. Both buffers are ready to
     * be read; the earlier one must not be used any more.
     */
    ByteBuffer receive(Source source, ByteBuffer earlier) throws IOException {
        int before = earlier.remaining();
        ByteBuffer data = open(earlier.compact());
        while (data.position() == before) {
            int count = read(source);
            if (count < 0) {
                throw new EOFException("the connection was closed");
            }
            if (count == 0) {
                break;
            }
            data = open(data);
        }
        return data.flip();
    }

    private ByteBuffer open(ByteBuffer data) throws IOException {
        ByteBuffer room = data;
        while (records.hasRemaining()) {
            switch (engine.unwrap(records, room).getStatus()) {
                case OK -> runTasks();
                case BUFFER_UNDERFLOW -> {
                    return room;
                }
                case BUFFER_OVERFLOW -> room = larger(room, engine.getSession().getApplicationBufferSize());
                case CLOSED -> throw new EOFException("the connection was closed");
            }
        }
        return room;
    }
}
