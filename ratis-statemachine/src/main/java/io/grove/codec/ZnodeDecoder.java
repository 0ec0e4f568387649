package io.grove.codec;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import io.grove.log.v1.AclRecord;
import io.grove.log.v1.NodeKindRecord;
import io.grove.log.v1.SnapshotItemRecord;
import io.grove.log.v1.StatRecord;
import io.grove.log.v1.ZnodeRecord;
import io.grove.tree.Acl;
import io.grove.tree.Stat;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads the item of a znode without protobuf's builders and messages, which would take a fifth of the start of a member
 * with many znodes. It takes only what the encoder writes: fields in their order, each once and in its shortest form.
 * Everything else is left to {@link SnapshotCodec}, which also says what is wrong. One decoder serves one item.
 */
final class ZnodeDecoder {
    private final CodedInputStream in;

    /** The tag of the next field; 0 at the end of a message. */
    private int tag;

    /** Length of the fields so far, as the encoder would write them. */
    private int encodedBytes;

    private boolean isUsual = true;

    private ZnodeDecoder(byte[] bytes) {
        this.in = CodedInputStream.newInstance(bytes);
    }

    /** The znode in these bytes; null if they are anything else. */
    static SnapshotItem.@Nullable OfZnode decode(byte[] bytes) {
        ZnodeDecoder decoder = new ZnodeDecoder(bytes);
        try {
            SnapshotItem.OfZnode znode = decoder.item();
            return decoder.isUsual && decoder.encodedBytes == bytes.length ? znode : null;
        } catch (IOException malformed) {
            return null;
        }
    }

    private SnapshotItem.@Nullable OfZnode item() throws IOException {
        tag = in.readTag();
        if (!hasBytes(SnapshotItemRecord.ZNODE_FIELD_NUMBER)) {
            return null;
        }
        int outer = enter();
        int depth = smallNumber(ZnodeRecord.DEPTH_FIELD_NUMBER);
        String name = name();
        byte[] data = hasBytes(ZnodeRecord.DATA_FIELD_NUMBER) ? bytes() : null;
        Stat stat = hasBytes(ZnodeRecord.STAT_FIELD_NUMBER) ? stat() : null;
        if (stat == null) {
            return null;
        }
        long createCount = number(ZnodeRecord.CREATE_COUNT_FIELD_NUMBER);
        Acl acl = hasBytes(ZnodeRecord.ACL_FIELD_NUMBER) ? acl() : Acl.OPEN;
        leave(outer);
        isUsual &= tag == 0;
        return new SnapshotItem.OfZnode(depth, name, stat, createCount, acl, data);
    }

    private Stat stat() throws IOException {
        int outer = enter();
        Stat stat = new Stat(
                number(StatRecord.CZXID_FIELD_NUMBER),
                number(StatRecord.MZXID_FIELD_NUMBER),
                number(StatRecord.PZXID_FIELD_NUMBER),
                number(StatRecord.CTIME_MS_FIELD_NUMBER),
                number(StatRecord.MTIME_MS_FIELD_NUMBER),
                number(StatRecord.VERSION_FIELD_NUMBER),
                number(StatRecord.CVERSION_FIELD_NUMBER),
                number(StatRecord.AVERSION_FIELD_NUMBER),
                Strict.sessionId(StatRecord.getDefaultInstance(), number(StatRecord.EPHEMERAL_OWNER_FIELD_NUMBER)),
                smallNumber(StatRecord.DATA_LENGTH_FIELD_NUMBER),
                smallNumber(StatRecord.NUM_CHILDREN_FIELD_NUMBER),
                KindCodec.decode(StatRecord.getDefaultInstance(), kind()),
                number(StatRecord.TTL_MS_FIELD_NUMBER));
        leave(outer);
        return stat;
    }

    private NodeKindRecord kind() throws IOException {
        return Objects.requireNonNullElse(
                NodeKindRecord.forNumber(smallNumber(StatRecord.KIND_FIELD_NUMBER)), NodeKindRecord.UNRECOGNIZED);
    }

    private String name() throws IOException {
        if (!hasBytes(ZnodeRecord.NAME_FIELD_NUMBER)) {
            return "";
        }
        String name = in.readStringRequireUtf8();
        isUsual &= !name.isEmpty();
        passed(CodedOutputStream.computeStringSizeNoTag(name));
        return name;
    }

    private Acl acl() throws IOException {
        byte[] bytes = bytes();
        AclRecord message = AclRecord.parseFrom(bytes);
        Strict.refuseOtherLength(message, bytes.length);
        return AccessCodec.acl(true, message);
    }

    private byte[] bytes() throws IOException {
        byte[] bytes = in.readByteArray();
        passed(CodedOutputStream.computeByteArraySizeNoTag(bytes));
        return bytes;
    }

    private int smallNumber(int field) throws IOException {
        return isAt(field, WireFormat.WIRETYPE_VARINT) ? (int) taken(in.readInt32()) : 0;
    }

    private long number(int field) throws IOException {
        return isAt(field, WireFormat.WIRETYPE_VARINT) ? taken(in.readInt64()) : 0;
    }

    private long taken(long number) throws IOException {
        isUsual &= number != 0;
        passed(CodedOutputStream.computeInt64SizeNoTag(number));
        return number;
    }

    private boolean hasBytes(int field) {
        return isAt(field, WireFormat.WIRETYPE_LENGTH_DELIMITED);
    }

    private boolean isAt(int field, int wireType) {
        return WireFormat.getTagFieldNumber(tag) == field && WireFormat.getTagWireType(tag) == wireType;
    }

    /** Goes into a nested message; returns the limit of the outer one. */
    private int enter() throws IOException {
        int length = in.readRawVarint32();
        int outer = in.pushLimit(length);
        passed(CodedOutputStream.computeUInt32SizeNoTag(length));
        return outer;
    }

    private void leave(int outer) throws IOException {
        isUsual &= tag == 0;
        in.popLimit(outer);
        tag = in.readTag();
    }

    private void passed(int valueBytes) throws IOException {
        encodedBytes += CodedOutputStream.computeUInt32SizeNoTag(tag) + valueBytes;
        tag = in.readTag();
    }
}
