package io.grove.server.endpoint.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.UnsafeByteOperations;
import io.grove.api.v1.ConnectRequest;
import io.grove.server.endpoint.ElementLimit;
import io.grove.server.endpoint.grpc.mapping.OversizedRequests;
import io.grove.server.endpoint.grpc.mapping.RejectedException;
import io.grove.server.endpoint.grpc.mapping.WireScan;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply.Rejection;
import io.grpc.Codec;
import io.grpc.Decompressor;
import io.grpc.DecompressorRegistry;
import io.grpc.KnownLength;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/** One raw binary message, possibly compressed, and the checks that precede parsing. */
public final class RequestBytes {
    /**
     * gRPC would inflate messages on the event loop, where 8 KB become 8 MB. With this registry it leaves them as they
     * are. They are recognized later by their first byte, with which no valid message begins.
     */
    static final DecompressorRegistry LEFT_COMPRESSED = DecompressorRegistry.emptyInstance()
            .with(Codec.Identity.NONE, false)
            .with(
                    new Decompressor() {
                        @Override
                        public String getMessageEncoding() {
                            return "gzip";
                        }

                        @Override
                        public InputStream decompress(InputStream message) {
                            return message;
                        }
                    },
                    true);

    /** A message within these limits takes an event loop about a millisecond. */
    static final int LIGHT_FIELDS_MAX = 1_000;

    private static final int LIGHT_BYTES_MAX = 128 << 10;
    private static final int LIGHT_COMPRESSED_BYTES_MAX = 16 << 10;
    private static final int BYTES_PER_FIELD = LIGHT_BYTES_MAX / LIGHT_FIELDS_MAX;
    private static final byte GZIP = 0x1f;

    private final byte[] bytes;
    private final Descriptor type;
    private final int bytesMax;

    /** A message that may be parsed. */
    public static final class Checked extends ByteArrayInputStream implements KnownLength {
        private final int work;

        private Checked(byte[] bytes, int work) {
            super(bytes);
            this.work = work;
        }

        /** The parsing cost, measured in fields. */
        int work() {
            return work;
        }

        /** Returns the whole message without a copy. */
        @Override
        public synchronized byte[] readAllBytes() {
            return buf;
        }
    }

    /** {@code bytesMax} limits the message's inflated size. */
    public RequestBytes(byte[] bytes, Descriptor type, int bytesMax) {
        this.bytes = bytes;
        this.type = type;
        this.bytesMax = bytesMax;
    }

    /** Copies a message, because gRPC closes its stream as soon as it has passed it on. */
    static byte[] copy(InputStream message) throws IOException {
        if (!(message instanceof KnownLength)) {
            return message.readAllBytes();
        }
        byte[] bytes = new byte[message.available()];
        message.readNBytes(bytes, 0, bytes.length);
        return bytes;
    }

    int size() {
        return bytes.length;
    }

    /** An upper bound of the message's inflated size. */
    int inflatedSizeMax() {
        return isCompressed() ? (int) Math.min(bytesMax, 1_000L * bytes.length) : bytes.length;
    }

    /**
     * Returns the message if it is valid and light enough for an event loop; otherwise null, and {@link #checked}
     * decides.
     */
    public @Nullable Checked ifLight() {
        int most = isCompressed() ? LIGHT_COMPRESSED_BYTES_MAX : LIGHT_BYTES_MAX;
        try {
            byte[] plain = bytes.length > most ? bytes : inflated(most);
            if (plain.length > most) {
                return null;
            }
            int fields = WireScan.fields(CodedInputStream.newInstance(plain), type, LIGHT_FIELDS_MAX);
            return fields > LIGHT_FIELDS_MAX ? null : new Checked(plain, 1 + fields + plain.length / BYTES_PER_FIELD);
        } catch (IOException | ElementLimit.ExceededException fault) {
            return null;
        }
    }

    /** Inflates and checks the message, however long that takes; throws {@link RejectedException}. */
    public Checked checked() {
        try {
            byte[] plain = inflated(bytesMax);
            if (plain.length > bytesMax) {
                throw new RejectedException(new Rejection(
                        RejectionReason.TOO_LARGE,
                        "the message has more than " + bytesMax + " bytes after decompression",
                        Map.of("actual", Integer.toString(plain.length), "limit", Integer.toString(bytesMax)),
                        -1));
            }
            return new Checked(withinLimit(plain), LIGHT_FIELDS_MAX);
        } catch (ElementLimit.ExceededException e) {
            throw new RejectedException(e.rejection());
        } catch (IOException e) {
            throw RejectedException.badArguments("the message is malformed: " + e.getMessage());
        }
    }

    private byte[] withinLimit(byte[] plain) throws IOException {
        try {
            WireScan.check(CodedInputStream.newInstance(plain), type);
            return plain;
        } catch (ElementLimit.ExceededException e) {
            if (!type.equals(ConnectRequest.getDescriptor())) {
                throw e;
            }
            ByteString frame = OversizedRequests.replaced(UnsafeByteOperations.unsafeWrap(plain));
            WireScan.check(frame.newCodedInput(), type);
            return frame.toByteArray();
        }
    }

    private boolean isCompressed() {
        return bytes.length > 0 && bytes[0] == GZIP;
    }

    /** Stops one byte beyond the limit. */
    private byte[] inflated(int most) throws IOException {
        if (!isCompressed()) {
            return bytes;
        }
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
            return in.readNBytes(most + 1);
        }
    }
}
