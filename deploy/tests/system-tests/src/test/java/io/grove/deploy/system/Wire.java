package io.grove.deploy.system;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.zip.GZIPOutputStream;

/** Builds raw messages, including messages that no library would send. */
final class Wire {
    static final int HTTP2_DATA = 0;
    static final int HTTP2_HEADERS = 1;
    static final int HTTP2_SETTINGS = 4;

    private Wire() {}

    static ByteString times(int count, ByteString part) {
        byte[] one = part.toByteArray();
        ByteBuffer all = ByteBuffer.allocate(count * one.length);
        Collections.nCopies(count, one).forEach(all::put);
        return ByteString.copyFrom(all.array());
    }

    /** Encodes a length-delimited protobuf field. */
    static ByteString field(int number, ByteString value) {
        UnknownFieldSet.Field field =
                UnknownFieldSet.Field.newBuilder().addLengthDelimited(value).build();
        return UnknownFieldSet.newBuilder().addField(number, field).build().toByteString();
    }

    /** Encodes numbers, booleans and strings as the ZooKeeper protocol does. Bytes are copied unchanged. */
    static ByteString jute(Object... values) {
        ByteString all = ByteString.EMPTY;
        for (Object value : values) {
            all = all.concat(jute(value));
        }
        return all;
    }

    private static ByteString jute(Object value) {
        if (value instanceof Integer number) {
            return ByteString.copyFrom(
                    ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
        }
        if (value instanceof Long number) {
            return ByteString.copyFrom(
                    ByteBuffer.allocate(Long.BYTES).putLong(number).array());
        }
        if (value instanceof Boolean flag) {
            return ByteString.copyFrom(new byte[] {(byte) (flag ? 1 : 0)});
        }
        return value instanceof String text ? sized(ByteString.copyFromUtf8(text)) : (ByteString) value;
    }

    /** Prefixes the bytes with their length. */
    static ByteString sized(ByteString bytes) {
        return jute(bytes.size(), bytes);
    }

    static ByteString gzip(ByteString plain) throws IOException {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(compressed)) {
            plain.writeTo(out);
        }
        return ByteString.copyFrom(compressed.toByteArray());
    }

    static ByteString http2(int type, int flags, int stream, ByteString payload) {
        return jute(
                payload.size() << Byte.SIZE | type, ByteString.copyFrom(new byte[] {(byte) flags}), stream, payload);
    }

    /** Encodes HTTP/2 headers without compression. Names and values must be shorter than 127 bytes. */
    static ByteString headers(String... namesAndValues) {
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        for (int i = 0; i < namesAndValues.length; i++) {
            if (i % 2 == 0) {
                block.write(0);
            }
            block.write(namesAndValues[i].length());
            block.writeBytes(namesAndValues[i].getBytes(StandardCharsets.US_ASCII));
        }
        return ByteString.copyFrom(block.toByteArray());
    }
}
