package io.grove.ratis.transport.connection;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.jspecify.annotations.Nullable;

/**
 * A message on a connection: four bytes with the length of the body, one with the code, then the body. The code is that
 * of the {@link RaftCall}; in a response it is {@link #RESPONSE} or {@link #FAILURE}, whose body is a text.
 */
public record Frame(int code, byte[] body) {
    public static final int RESPONSE = 0;
    public static final int FAILURE = 255;

    /** The first bytes of a connection, which show that the peer is a member. */
    static final int MAGIC = 0x47525631;

    private static final int HEAD_BYTES = 5;

    /** The body of a response; throws an exception if the response reports a failure. */
    public byte[] response() throws IOException {
        if (code != RESPONSE) {
            throw new IOException("refused: " + new String(body, StandardCharsets.UTF_8));
        }
        return body;
    }

    /** Whether this is the response of a member that does not know requests with this code. */
    boolean isUnknownCode(int requestCode) {
        return code == FAILURE
                && new String(body, StandardCharsets.UTF_8).endsWith("no request has the code " + requestCode);
    }

    /** Encodes a message. */
    public static byte[] encode(int code, MessageLite message) {
        int length = message.getSerializedSize();
        byte[] frame = new byte[HEAD_BYTES + length];
        ByteBuffer.wrap(frame).putInt(length).put((byte) code);
        CodedOutputStream body = CodedOutputStream.newInstance(frame, HEAD_BYTES, length);
        try {
            message.writeTo(body);
        } catch (IOException e) {
            throw new AssertionError("an array takes what it has room for", e);
        }
        body.checkNoSpaceLeft();
        return frame;
    }

    /** Encodes a message with this body. */
    public static byte[] encode(int code, byte[] body) {
        return ByteBuffer.allocate(HEAD_BYTES + body.length)
                .putInt(body.length)
                .put((byte) code)
                .put(body)
                .array();
    }

    /** Waits for the next message; throws {@link EOFException} at the end of the stream. */
    public static Frame read(DataInputStream in, int bytesMax) throws IOException {
        int length = checkLength(in.readInt(), bytesMax);
        int code = in.readUnsignedByte();
        byte[] body = new byte[length];
        in.readFully(body);
        return new Frame(code, body);
    }

    /** Takes the next message from the received data; null while a part of it is missing. */
    static @Nullable Frame take(ByteBuffer in, int bytesMax) throws IOException {
        if (missingBytes(in, bytesMax) > 0) {
            return null;
        }
        byte[] body = new byte[in.getInt()];
        int code = in.get() & 0xFF;
        in.get(body);
        return new Frame(code, body);
    }

    /** Number of missing bytes, as far as it is known, before {@link #take} finds a message. */
    static int missingBytes(ByteBuffer in, int bytesMax) throws IOException {
        int frame = HEAD_BYTES;
        if (in.remaining() >= HEAD_BYTES) {
            frame += checkLength(in.getInt(in.position()), bytesMax);
        }
        return Math.max(0, frame - in.remaining());
    }

    private static int checkLength(int length, int bytesMax) throws IOException {
        if (length < 0 || length > bytesMax) {
            throw new IOException("a message has " + length + " bytes; the limit is " + bytesMax);
        }
        return length;
    }
}
