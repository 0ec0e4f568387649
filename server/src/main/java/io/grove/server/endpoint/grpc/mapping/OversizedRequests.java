package io.grove.server.endpoint.grpc.mapping;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.WireFormat;
import io.grove.api.v1.ConnectRequest;
import io.grove.api.v1.Error;
import io.grove.api.v1.Request;
import io.grove.api.v1.Requests;
import io.grove.server.endpoint.ElementLimit;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply.Rejection;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the requests of a session stream that exceed the {@link ElementLimit}, before their frame is parsed. Such a
 * request must not end the stream, because its client would reattach and resend it forever. The replacement has the
 * same xid and write number, and carries the rejection instead of an operation.
 */
public final class OversizedRequests {
    /**
     * The field that carries the rejection in a replaced request. It has the highest possible number, which the
     * protocol will never use.
     */
    private static final int REJECTION_FIELD = (1 << 29) - 1;

    /** A shorter request cannot have too many elements. */
    private static final int BYTES_MIN = ElementLimit.LIST_ENTRIES_MAX;

    private OversizedRequests() {}

    @FunctionalInterface
    private interface Replacement {
        ByteString of(ByteString value) throws IOException;
    }

    /** Returns the frame with its oversized requests replaced. */
    public static ByteString replaced(ByteString frame) throws IOException {
        return replaced(
                frame,
                ConnectRequest.REQUESTS_FIELD_NUMBER,
                requests -> replaced(requests, Requests.REQUESTS_FIELD_NUMBER, OversizedRequests::checked));
    }

    /** The rejection that {@link #replaced} has stored in an oversized request; null for any other request. */
    static @Nullable Rejection rejection(Request request) {
        List<ByteString> values =
                request.getUnknownFields().getField(REJECTION_FIELD).getLengthDelimitedList();
        try {
            Error error = values.isEmpty()
                    ? null
                    : Error.parseFrom(values.getFirst().substring(0, length(values.getFirst())));
            return error == null
                    ? null
                    : new Rejection(RejectionReason.TOO_LARGE, error.getMessage(), error.getMetadataMap(), -1);
        } catch (InvalidProtocolBufferException ofTheClient) {
            return null;
        }
    }

    /**
     * How many bytes of the rejection field to parse. Limited because a client can also send this field, and its
     * content was not checked against the {@link ElementLimit}.
     */
    private static int length(ByteString error) {
        return Math.min(error.size(), 1_000);
    }

    private static ByteString replaced(ByteString message, int number, Replacement replacement) throws IOException {
        CodedInputStream in = message.newCodedInput();
        ByteString.Output result = ByteString.newOutput();
        CodedOutputStream out = CodedOutputStream.newInstance(result);
        int copied = 0;
        while (!in.isAtEnd()) {
            int start = in.getTotalBytesRead();
            int tag = in.readTag();
            if (tag != tag(number, WireFormat.WIRETYPE_LENGTH_DELIMITED)) {
                in.skipField(tag);
                continue;
            }
            int length = in.readRawVarint32();
            in.skipRawBytes(length);
            if (length >= BYTES_MIN) {
                int end = in.getTotalBytesRead();
                out.writeRawBytes(message.substring(copied, start));
                out.writeBytes(number, replacement.of(message.substring(end - length, end)));
                copied = end;
            }
        }
        out.writeRawBytes(message.substring(copied));
        out.flush();
        return result.toByteString();
    }

    private static int tag(int number, int wireType) {
        return number << 3 | wireType;
    }

    private static ByteString checked(ByteString request) throws IOException {
        try {
            WireScan.check(request.newCodedInput(), Request.getDescriptor());
            return request;
        } catch (ElementLimit.ExceededException e) {
            UnknownFieldSet.Field rejection = UnknownFieldSet.Field.newBuilder()
                    .addLengthDelimited(ErrorMapping.toError(e.rejection()).toByteString())
                    .build();
            return numbers(request.newCodedInput())
                    .setUnknownFields(UnknownFieldSet.newBuilder()
                            .addField(REJECTION_FIELD, rejection)
                            .build())
                    .build()
                    .toByteString();
        }
    }

    private static Request.Builder numbers(CodedInputStream in) throws IOException {
        Request.Builder request = Request.newBuilder();
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            if (tag == tag(Request.XID_FIELD_NUMBER, WireFormat.WIRETYPE_VARINT)) {
                request.setXid(in.readInt64());
            } else if (tag == tag(Request.WRITE_NUMBER_FIELD_NUMBER, WireFormat.WIRETYPE_VARINT)) {
                request.setWriteNumber(in.readInt64());
            } else {
                in.skipField(tag);
            }
        }
        return request;
    }
}
