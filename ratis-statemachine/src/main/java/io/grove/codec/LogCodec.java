package io.grove.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import io.grove.command.Batch;
import io.grove.command.Command;
import io.grove.command.Command.SetData;
import io.grove.command.CommandEnvelope;
import io.grove.command.WriteOrigin;
import io.grove.log.v1.BatchEntry;
import io.grove.log.v1.EnvelopeEntry;
import io.grove.tree.Caller;
import io.grove.tree.SessionId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Converts batches and envelopes to bytes and back: the format of the Raft log and of the stream to the leader.
 * Stateless. Decoding throws only {@link FormatException}, whatever the bytes are.
 */
public final class LogCodec {
    /** The version of the log format that is written, and the only one that is read. */
    public static final int FORMAT_VERSION = 1;

    private static final int VERSION_TAG = BatchEntry.FORMAT_VERSION_FIELD_NUMBER << 3 | WireFormat.WIRETYPE_VARINT;
    private static final int TIME_TAG = BatchEntry.TIME_MS_FIELD_NUMBER << 3 | WireFormat.WIRETYPE_VARINT;
    private static final int ENVELOPE_TAG =
            BatchEntry.ENVELOPES_FIELD_NUMBER << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;

    private LogCodec() {}

    /** The bytes of one log entry. */
    public static byte[] encode(Batch batch) {
        List<CommandEnvelope> envelopes = batch.envelopes();
        BatchEntry head = head(batch.timeMs());
        @Nullable EnvelopeEntry[] messages = new EnvelopeEntry[envelopes.size()];
        int size = head.getSerializedSize();
        for (int i = 0; i < messages.length; i++) {
            messages[i] = messageUnlessSet(envelopes.get(i));
            size += SetWriter.nested(BatchEntry.ENVELOPES_FIELD_NUMBER, size(envelopes.get(i), messages[i]));
        }
        return bytes(size, out -> {
            head.writeTo(out);
            for (int i = 0; i < messages.length; i++) {
                SetWriter.begin(out, BatchEntry.ENVELOPES_FIELD_NUMBER, size(envelopes.get(i), messages[i]));
                write(out, envelopes.get(i), messages[i]);
            }
        });
    }

    /**
     * The checksum of a command, which is the same in all releases. It only has to detect mistakes: a client that
     * forges a collision deceives only itself.
     */
    public static int checksum(Command command) {
        CRC32C crc = new CRC32C();
        crc.update(encode(new Batch(0, List.of(CommandEnvelope.ofEnsemble(Caller.ANONYMOUS, command)))));
        return (int) crc.getValue();
    }

    private static BatchEntry head(long timeMs) {
        return BatchEntry.newBuilder()
                .setFormatVersion(FORMAT_VERSION)
                .setTimeMs(timeMs)
                .build();
    }

    private static @Nullable EnvelopeEntry messageUnlessSet(CommandEnvelope envelope) {
        return envelope.command() instanceof SetData ? null : entry(envelope);
    }

    private static int size(CommandEnvelope envelope, @Nullable EnvelopeEntry message) {
        return message == null ? SetWriter.size(envelope, (SetData) envelope.command()) : message.getSerializedSize();
    }

    private static void write(CodedOutputStream out, CommandEnvelope envelope, @Nullable EnvelopeEntry message)
            throws IOException {
        if (message == null) {
            SetWriter.write(out, envelope, (SetData) envelope.command());
        } else {
            message.writeTo(out);
        }
    }

    private interface Content {
        void writeTo(CodedOutputStream out) throws IOException;
    }

    private static byte[] bytes(int size, Content content) {
        byte[] bytes = new byte[size];
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        try {
            content.writeTo(out);
        } catch (IOException e) {
            throw new IllegalStateException("a message is larger than its computed size", e);
        }
        out.checkNoSpaceLeft();
        return bytes;
    }

    /** Reads one log entry. */
    public static Batch decode(byte[] bytes) throws FormatException {
        Batch usual = decodeInOrder(bytes);
        return usual == null ? decodeAsMessage(bytes) : usual;
    }

    /** Reads one log entry from the remaining bytes of the buffer, without moving its position. */
    public static Batch decode(ByteBuffer bytes) throws FormatException {
        byte[] entry = new byte[bytes.remaining()];
        bytes.duplicate().get(entry);
        return decode(entry);
    }

    /** Reads an entry as {@link #encode} writes it, one envelope after the other; null if it has another form. */
    private static @Nullable Batch decodeInOrder(byte[] bytes) {
        CodedInputStream in = CodedInputStream.newInstance(bytes);
        try {
            if (in.readTag() != VERSION_TAG || in.readInt32() != FORMAT_VERSION || in.readTag() != TIME_TAG) {
                return null;
            }
            long timeMs = in.readInt64();
            int size = head(timeMs).getSerializedSize();
            SetReader sets = new SetReader();
            List<CommandEnvelope> envelopes = new ArrayList<>();
            while (in.readTag() == ENVELOPE_TAG) {
                int length = in.readRawVarint32();
                int from = in.getTotalBytesRead();
                in.skipRawBytes(length);
                envelopes.add(envelope(sets, bytes, from, length));
                size += SetWriter.nested(BatchEntry.ENVELOPES_FIELD_NUMBER, length);
            }
            return size == bytes.length ? new Batch(timeMs, envelopes) : null;
        } catch (IOException malformed) {
            return null;
        }
    }

    /** Reads an entry with its fields in any order, or reports what is wrong with it. */
    static Batch decodeAsMessage(byte[] bytes) throws FormatException {
        BatchEntry entry;
        try {
            entry = BatchEntry.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new FormatException("malformed log entry of " + bytes.length + " bytes: " + e.getMessage(), e);
        }
        if (entry.getFormatVersion() != FORMAT_VERSION) {
            throw new FormatException(
                    "unknown log format version " + entry.getFormatVersion() + ", this member knows " + FORMAT_VERSION);
        }
        Strict.rejectUnknownFields(entry);
        List<CommandEnvelope> envelopes = new ArrayList<>(entry.getEnvelopesCount());
        for (EnvelopeEntry envelope : entry.getEnvelopesList()) {
            envelopes.add(envelope(envelope));
        }
        Strict.rejectOtherLength(entry, bytes.length);
        return new Batch(entry.getTimeMs(), envelopes);
    }

    /** The bytes of one envelope, for the stream to the leader. */
    public static ByteString encodeEnvelope(CommandEnvelope envelope) {
        EnvelopeEntry message = messageUnlessSet(envelope);
        return Strict.bytes(bytes(size(envelope, message), out -> write(out, envelope, message)));
    }

    /** Reads envelopes. */
    public static List<CommandEnvelope> decodeEnvelopes(List<ByteString> encoded) throws FormatException {
        List<CommandEnvelope> envelopes = new ArrayList<>(encoded.size());
        SetReader sets = new SetReader();
        byte[] buffer = {};
        for (ByteString bytes : encoded) {
            buffer = buffer.length < bytes.size() ? new byte[bytes.size()] : buffer;
            bytes.copyTo(buffer, 0);
            envelopes.add(envelope(sets, buffer, 0, bytes.size()));
        }
        return envelopes;
    }

    private static CommandEnvelope envelope(SetReader sets, byte[] bytes, int from, int length) throws FormatException {
        CommandEnvelope set = sets.read(bytes, from, length);
        if (set != null) {
            return set;
        }
        EnvelopeEntry entry;
        try {
            entry = EnvelopeEntry.parser().parseFrom(bytes, from, length);
        } catch (InvalidProtocolBufferException e) {
            throw new FormatException("malformed envelope of " + length + " bytes: " + e.getMessage(), e);
        }
        CommandEnvelope envelope = envelope(entry);
        Strict.rejectOtherLength(entry, length);
        return envelope;
    }

    static EnvelopeEntry entry(CommandEnvelope envelope) {
        EnvelopeEntry.Builder entry = EnvelopeEntry.newBuilder()
                .setSessionId(envelope.sessionId().value())
                .setAttachEpoch(envelope.attachEpoch())
                .setWriteNumber(envelope.writeNumber())
                .setAcknowledged(envelope.acknowledged())
                .addAllCaller(AccessCodec.encode(envelope.caller()))
                .setRoute(OriginCodec.encode(envelope.origin().route()))
                .setMember(envelope.origin().member())
                .setChecksum(envelope.origin().checksum());
        CommandCodec.encode(envelope.command(), entry);
        return entry.build();
    }

    private static CommandEnvelope envelope(EnvelopeEntry entry) throws FormatException {
        Strict.rejectUnknownFields(entry);
        SessionId session = SessionId.of(entry.getSessionId());
        WriteOrigin origin = OriginCodec.decode(entry.getRouteValue(), entry.getMember(), entry.getChecksum());
        if (origin == null) {
            throw Strict.missing(entry, "route");
        }
        return new CommandEnvelope(
                session,
                entry.getAttachEpoch(),
                entry.getWriteNumber(),
                entry.getAcknowledged(),
                AccessCodec.caller(entry.getCallerList()),
                CommandCodec.decode(entry),
                origin);
    }
}
