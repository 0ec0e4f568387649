package io.grove.codec;

import static com.google.protobuf.CodedOutputStream.computeByteArraySize;
import static com.google.protobuf.CodedOutputStream.computeInt64Size;
import static com.google.protobuf.CodedOutputStream.computeStringSize;
import static com.google.protobuf.CodedOutputStream.computeTagSize;
import static com.google.protobuf.CodedOutputStream.computeUInt32SizeNoTag;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import io.grove.command.Command.SetData;
import io.grove.command.CommandEnvelope;
import io.grove.command.WriteOrigin;
import io.grove.log.v1.EnvelopeEntry;
import io.grove.log.v1.IdentityEntry;
import io.grove.log.v1.OperationEntry;
import io.grove.log.v1.SetDataEntry;
import io.grove.tree.Identity;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;

/**
 * Writes the envelope of a {@code set}, the most frequent command, without protobuf's builders and messages, which take
 * five times its size. The bytes are identical to protobuf's; DirectSetsTest compares them.
 */
final class SetWriter {
    private SetWriter() {}

    /** Size of the envelope in bytes. */
    static int size(CommandEnvelope envelope, SetData set) {
        int size = sizeOf(
                        EnvelopeEntry.SESSION_ID_FIELD_NUMBER,
                        envelope.sessionId().value())
                + sizeOf(EnvelopeEntry.ATTACH_EPOCH_FIELD_NUMBER, envelope.attachEpoch())
                + sizeOf(EnvelopeEntry.WRITE_NUMBER_FIELD_NUMBER, envelope.writeNumber())
                + sizeOf(EnvelopeEntry.ACKNOWLEDGED_FIELD_NUMBER, envelope.acknowledged())
                + nested(EnvelopeEntry.OPERATION_FIELD_NUMBER, nested(OperationEntry.SET_DATA_FIELD_NUMBER, size(set)));
        List<Identity> identities = envelope.caller().identities();
        for (int i = 0; i < identities.size(); i++) {
            size += nested(EnvelopeEntry.CALLER_FIELD_NUMBER, size(identities.get(i)));
        }
        WriteOrigin origin = envelope.origin();
        return size
                + sizeOf(
                        EnvelopeEntry.ROUTE_FIELD_NUMBER,
                        OriginCodec.encode(origin.route()).getNumber())
                + sizeOf(EnvelopeEntry.MEMBER_FIELD_NUMBER, origin.member())
                + sizeOf(EnvelopeEntry.CHECKSUM_FIELD_NUMBER, Integer.toUnsignedLong(origin.checksum()));
    }

    private static int size(SetData set) {
        byte[] data = set.data();
        return sizeOf(SetDataEntry.PATH_FIELD_NUMBER, set.path().value())
                + (data == null ? 0 : computeByteArraySize(SetDataEntry.DATA_FIELD_NUMBER, data))
                + sizeOf(
                        SetDataEntry.EXPECTED_VERSION_FIELD_NUMBER,
                        set.expected().version())
                + sizeOf(
                        SetDataEntry.EXPECTED_MZXID_FIELD_NUMBER, set.expected().mzxid());
    }

    private static int size(Identity identity) {
        return sizeOf(IdentityEntry.SCHEME_FIELD_NUMBER, identity.scheme())
                + sizeOf(IdentityEntry.ID_FIELD_NUMBER, identity.id());
    }

    private static int sizeOf(int field, long number) {
        return number == 0 ? 0 : computeInt64Size(field, number);
    }

    private static int sizeOf(int field, OptionalLong number) {
        return number.isEmpty() ? 0 : computeInt64Size(field, number.getAsLong());
    }

    private static int sizeOf(int field, String text) {
        return text.isEmpty() ? 0 : computeStringSize(field, text);
    }

    /** Size of a field that holds a message of this size. */
    static int nested(int field, int size) {
        return computeTagSize(field) + computeUInt32SizeNoTag(size) + size;
    }

    /** Begins a field that holds a message of this size. */
    static void begin(CodedOutputStream out, int field, int size) throws IOException {
        out.writeTag(field, WireFormat.WIRETYPE_LENGTH_DELIMITED);
        out.writeUInt32NoTag(size);
    }

    static void write(CodedOutputStream out, CommandEnvelope envelope, SetData set) throws IOException {
        write(out, EnvelopeEntry.SESSION_ID_FIELD_NUMBER, envelope.sessionId().value());
        write(out, EnvelopeEntry.ATTACH_EPOCH_FIELD_NUMBER, envelope.attachEpoch());
        write(out, EnvelopeEntry.WRITE_NUMBER_FIELD_NUMBER, envelope.writeNumber());
        write(out, EnvelopeEntry.ACKNOWLEDGED_FIELD_NUMBER, envelope.acknowledged());
        int size = size(set);
        begin(out, EnvelopeEntry.OPERATION_FIELD_NUMBER, nested(OperationEntry.SET_DATA_FIELD_NUMBER, size));
        begin(out, OperationEntry.SET_DATA_FIELD_NUMBER, size);
        write(out, SetDataEntry.PATH_FIELD_NUMBER, set.path().value());
        byte[] data = set.data();
        if (data != null) {
            out.writeByteArray(SetDataEntry.DATA_FIELD_NUMBER, data);
        }
        write(out, SetDataEntry.EXPECTED_VERSION_FIELD_NUMBER, set.expected().version());
        write(out, SetDataEntry.EXPECTED_MZXID_FIELD_NUMBER, set.expected().mzxid());
        List<Identity> identities = envelope.caller().identities();
        for (int i = 0; i < identities.size(); i++) {
            Identity identity = identities.get(i);
            begin(out, EnvelopeEntry.CALLER_FIELD_NUMBER, size(identity));
            write(out, IdentityEntry.SCHEME_FIELD_NUMBER, identity.scheme());
            write(out, IdentityEntry.ID_FIELD_NUMBER, identity.id());
        }
        WriteOrigin origin = envelope.origin();
        write(
                out,
                EnvelopeEntry.ROUTE_FIELD_NUMBER,
                OriginCodec.encode(origin.route()).getNumber());
        write(out, EnvelopeEntry.MEMBER_FIELD_NUMBER, origin.member());
        write(out, EnvelopeEntry.CHECKSUM_FIELD_NUMBER, Integer.toUnsignedLong(origin.checksum()));
    }

    private static void write(CodedOutputStream out, int field, long number) throws IOException {
        if (number != 0) {
            out.writeInt64(field, number);
        }
    }

    private static void write(CodedOutputStream out, int field, OptionalLong number) throws IOException {
        if (number.isPresent()) {
            out.writeInt64(field, number.getAsLong());
        }
    }

    private static void write(CodedOutputStream out, int field, String text) throws IOException {
        if (!text.isEmpty()) {
            out.writeString(field, text);
        }
    }
}
