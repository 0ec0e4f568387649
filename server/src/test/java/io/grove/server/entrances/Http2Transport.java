package io.grove.server.entrances;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;

/** JSON over HTTP/2 without TLS, which Java's HTTP client cannot begin without an upgrade. */
final class Http2Transport implements Transport {
    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int SETTINGS = 4;
    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;

    private final Sockets sockets;
    private final User user;

    Http2Transport(int port, User user) {
        this.sockets = new Sockets(port);
        this.user = user;
    }

    @Override
    public Response call(String method, String json) {
        try (Socket socket = sockets.open()) {
            DataOutputStream out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
            out.writeBytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
            writeFrame(out, SETTINGS, 0, "");
            writeFrame(
                    out,
                    HEADERS,
                    END_HEADERS,
                    header(":method", "POST")
                            + header(":scheme", "http")
                            + header(":authority", "127.0.0.1")
                            + header(":path", "/grove.v1." + method)
                            + header("content-type", "application/json")
                            + header("authorization", user.authorization()));
            writeFrame(out, DATA, END_STREAM, json.replace('\'', '"'));
            out.flush();
            return Response.parse(readBody(new DataInputStream(socket.getInputStream())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** An HPACK literal without indexing, whose name and value are shorter than 127 bytes. */
    private static String header(String name, String value) {
        return "\0" + (char) name.length() + name + (char) value.length() + value;
    }

    private static void writeFrame(DataOutputStream out, int type, int flags, String payload) throws IOException {
        out.writeInt((payload.length() << 8) | type);
        out.writeByte(flags);
        out.writeInt(type == SETTINGS ? 0 : 1);
        out.writeBytes(payload);
    }

    private static String readBody(DataInputStream in) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        while (true) {
            int lengthAndType = in.readInt();
            int flags = in.readByte();
            in.skipNBytes(Integer.BYTES);
            byte[] payload = in.readNBytes(lengthAndType >>> 8);
            if ((lengthAndType & 0xFF) == DATA) {
                body.writeBytes(payload);
                if ((flags & END_STREAM) != 0) {
                    return body.toString(UTF_8);
                }
            }
        }
    }

    @Override
    public void leave() {
        sockets.close();
    }
}
