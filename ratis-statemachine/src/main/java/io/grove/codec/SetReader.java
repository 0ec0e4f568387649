package io.grove.codec;

import com.google.protobuf.WireFormat;
import io.grove.command.Command.SetData;
import io.grove.command.CommandEnvelope;
import io.grove.command.Expected;
import io.grove.command.WriteOrigin;
import io.grove.log.v1.EnvelopeEntry;
import io.grove.log.v1.IdentityEntry;
import io.grove.log.v1.OperationEntry;
import io.grove.log.v1.SetDataEntry;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import io.grove.tree.SessionId;
import io.grove.tree.ZnodePath;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A fast path that decodes the log form of a {@code set} command exactly as {@link SetWriter} writes it, if all texts
 * are in ASCII. It rejects nothing: other bytes are left to protobuf's parser, so validity is decided in one place.
 * Consecutive envelopes with equal callers share one caller object. Not thread-safe.
 */
final class SetReader {
    private static final int TAG_BITS = 3;

    private byte[] bytes = {};
    private int at;
    private int end;

    /** Whether the bytes have turned out not to fit the fast path; any values read are then meaningless. */
    private boolean isOther;

    private byte[] callerBytes = {};
    private Caller caller = Caller.ANONYMOUS;

    /** Reads the envelope in an array range, without aliasing the array; null if the envelope has another form. */
    @Nullable CommandEnvelope read(byte[] source, int from, int length) {
        bytes = source;
        at = from;
        end = from + length;
        isOther = false;
        long session = number(EnvelopeEntry.SESSION_ID_FIELD_NUMBER);
        long epoch = number(EnvelopeEntry.ATTACH_EPOCH_FIELD_NUMBER);
        long writeNumber = number(EnvelopeEntry.WRITE_NUMBER_FIELD_NUMBER);
        long acknowledged = number(EnvelopeEntry.ACKNOWLEDGED_FIELD_NUMBER);
        SetData set = set();
        if (set == null || !readCaller()) {
            return null;
        }
        WriteOrigin origin = origin();
        if (origin == null) {
            return null;
        }
        CommandEnvelope envelope =
                new CommandEnvelope(SessionId.of(session), epoch, writeNumber, acknowledged, caller, set, origin);
        // Re-encoding must give the same size, which rules out overlong varints and explicitly written default values.
        return SetWriter.size(envelope, set) == length ? envelope : null;
    }

    private @Nullable SetData set() {
        int setEnd = endOf(EnvelopeEntry.OPERATION_FIELD_NUMBER);
        if (setEnd < 0 || endOf(OperationEntry.SET_DATA_FIELD_NUMBER) != setEnd) {
            return null;
        }
        int envelopeEnd = end;
        end = setEnd;
        String path = text(SetDataEntry.PATH_FIELD_NUMBER);
        int dataEnd = endOf(SetDataEntry.DATA_FIELD_NUMBER);
        byte[] data = dataEnd < 0 ? null : Arrays.copyOfRange(bytes, at, dataEnd);
        at = Math.max(at, dataEnd);
        boolean hasVersion = has(SetDataEntry.EXPECTED_VERSION_FIELD_NUMBER, WireFormat.WIRETYPE_VARINT);
        long version = hasVersion ? varint() : 0;
        boolean hasMzxid = has(SetDataEntry.EXPECTED_MZXID_FIELD_NUMBER, WireFormat.WIRETYPE_VARINT);
        Expected expected = OperationCodec.expected(hasVersion, version, hasMzxid, hasMzxid ? varint() : 0);
        end = envelopeEnd;
        try {
            return isOther || at != setEnd ? null : new SetData(new ZnodePath(path), data, expected);
        } catch (IllegalArgumentException badPath) {
            return null;
        }
    }

    /** Reads the origin, which is the rest of the envelope. */
    private @Nullable WriteOrigin origin() {
        long route = number(EnvelopeEntry.ROUTE_FIELD_NUMBER);
        String member = text(EnvelopeEntry.MEMBER_FIELD_NUMBER);
        long checksum = number(EnvelopeEntry.CHECKSUM_FIELD_NUMBER);
        boolean fits = !isOther && at == end && (route | checksum) >>> Integer.SIZE == 0;
        return fits ? OriginCodec.decode((int) route, member, (int) checksum) : null;
    }

    private boolean readCaller() {
        int from = at;
        for (int next = endOf(EnvelopeEntry.CALLER_FIELD_NUMBER);
                next >= 0;
                next = endOf(EnvelopeEntry.CALLER_FIELD_NUMBER)) {
            at = next;
        }
        int callerEnd = at;
        if (Arrays.equals(bytes, from, callerEnd, callerBytes, 0, callerBytes.length)) {
            return true;
        }
        at = from;
        List<Identity> identities = new ArrayList<>();
        while (at < callerEnd && !isOther) {
            int identityEnd = endOf(EnvelopeEntry.CALLER_FIELD_NUMBER);
            identities.add(new Identity(text(IdentityEntry.SCHEME_FIELD_NUMBER), text(IdentityEntry.ID_FIELD_NUMBER)));
            isOther |= at != identityEnd;
        }
        if (!isOther) {
            callerBytes = Arrays.copyOfRange(bytes, from, callerEnd);
            caller = AccessCodec.callerOf(identities);
        }
        return !isOther;
    }

    private long number(int field) {
        return has(field, WireFormat.WIRETYPE_VARINT) ? varint() : 0;
    }

    private String text(int field) {
        int textEnd = endOf(field);
        if (textEnd < 0) {
            return "";
        }
        int from = at;
        while (at < textEnd) {
            isOther |= bytes[at++] < 0;
        }
        return new String(bytes, from, textEnd - from, StandardCharsets.ISO_8859_1);
    }

    /** Enters a length-delimited field, and returns where it ends; -1 if it is not the next field. */
    private int endOf(int field) {
        if (!has(field, WireFormat.WIRETYPE_LENGTH_DELIMITED)) {
            return -1;
        }
        long length = varint();
        isOther |= length < 0 || length > end - at;
        return isOther ? -1 : at + (int) length;
    }

    /** Whether this field is next; if so, its tag is read. */
    private boolean has(int field, int wireType) {
        int before = at;
        if (at < end && varint() == ((long) field << TAG_BITS | wireType)) {
            return true;
        }
        at = before;
        return false;
    }

    private long varint() {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE && at < end; shift += 7) {
            byte next = bytes[at++];
            value |= (next & 0x7FL) << shift;
            if (next >= 0) {
                isOther |= shift == Long.SIZE - 1 && next > 1;
                return value;
            }
        }
        isOther = true;
        return 0;
    }
}
