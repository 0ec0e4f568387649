package io.grove.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.grove.access.Tenant;
import io.grove.command.Command;
import io.grove.command.MoveEdit;
import io.grove.command.MoveProgress;
import io.grove.command.TenantStep;
import io.grove.log.v1.MoveEditEntry;
import io.grove.log.v1.MoveEntry;
import io.grove.log.v1.MoveRecord;
import io.grove.log.v1.MoveTenantEntry;
import io.grove.log.v1.MovedSessionEntry;
import io.grove.log.v1.MovedZnodeEntry;
import io.grove.log.v1.SetQuotaEntry;
import io.grove.tree.NodeKind;
import io.grove.tree.SessionId;
import io.grove.tree.Stat;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** Converts the steps of a move, and its progress, to messages and back. */
public final class MoveCodec {
    private MoveCodec() {}

    /** Encodes a step of a move from ZooKeeper, in the form that a member accepts. */
    public static ByteString bytes(Command.Move move) {
        return encode(move).toByteString();
    }

    /** Reads a step. Throws only {@link FormatException}, whatever the bytes are. */
    public static Command.Move decode(ByteString bytes) throws FormatException {
        try {
            return decode(MoveEntry.parseFrom(bytes));
        } catch (InvalidProtocolBufferException e) {
            throw new FormatException("malformed step of " + bytes.size() + " bytes: " + e.getMessage(), e);
        }
    }

    /** Encodes a step of a tenant move. */
    public static ByteString bytes(Command.MoveTenant move) {
        return encode(move).toByteString();
    }

    /** Reads a step of a tenant move. Throws only {@link FormatException}, whatever the bytes are. */
    public static Command.MoveTenant decodeOfTenant(ByteString bytes) throws FormatException {
        try {
            return decode(MoveTenantEntry.parseFrom(bytes));
        } catch (InvalidProtocolBufferException e) {
            throw new FormatException("malformed step of " + bytes.size() + " bytes: " + e.getMessage(), e);
        }
    }

    static MoveTenantEntry encode(Command.MoveTenant move) {
        MoveTenantEntry.Builder entry = MoveTenantEntry.newBuilder()
                .setStep(move.step().name())
                .setTenant(move.tenant())
                .setMark(move.mark())
                .setNumber(move.number())
                .setDestination(move.destination());
        move.policy().forEach(edit -> entry.addPolicy(PolicyCodec.encode(edit)));
        move.edits().forEach(edit -> entry.addEdits(encode(edit)));
        return entry.build();
    }

    static Command.MoveTenant decode(MoveTenantEntry entry) throws FormatException {
        Strict.rejectUnknownFields(entry);
        List<MoveEdit> edits = new ArrayList<>(entry.getEditsCount());
        for (MoveEditEntry edit : entry.getEditsList()) {
            edits.add(edit(edit));
        }
        try {
            Tenant.checkName(entry.getTenant());
            return new Command.MoveTenant(
                    TenantStep.valueOf(entry.getStep()),
                    entry.getTenant(),
                    Strict.notNegative(entry, "mark", entry.getMark()),
                    Strict.notNegative(entry, "number", entry.getNumber()),
                    entry.getDestination(),
                    PolicyCodec.edits(entry.getPolicyList()),
                    edits);
        } catch (IllegalArgumentException e) {
            throw new FormatException("bad step of a move: " + e.getMessage(), e);
        }
    }

    static MoveEntry encode(Command.Move move) {
        MoveEntry.Builder entry = MoveEntry.newBuilder()
                .setRun(move.to().run())
                .setStep(move.to().step())
                .setSourceZxid(move.to().sourceZxid())
                .setLast(move.to().isFinished());
        move.edits().forEach(edit -> entry.addEdits(encode(edit)));
        move.digest().ifPresent(entry::setDigest);
        return entry.build();
    }

    private static MoveEditEntry encode(MoveEdit edit) {
        MoveEditEntry.Builder entry = MoveEditEntry.newBuilder();
        switch (edit) {
            case MoveEdit.PutZnode put -> entry.setPutZnode(znode(put));
            case MoveEdit.RemoveZnode remove ->
                entry.setRemoveZnode(remove.path().value());
            case MoveEdit.PutSession put ->
                entry.setPutSession(MovedSessionEntry.newBuilder()
                        .setSessionId(put.id().value())
                        .setTimeoutMs(put.timeoutMs())
                        .setSecretHash(Strict.bytes(put.secretHash())));
            case MoveEdit.RemoveSession remove ->
                entry.setRemoveSession(remove.id().value());
            case MoveEdit.PutQuota put ->
                entry.setSetQuota(SetQuotaEntry.newBuilder()
                        .setPath(put.path().value())
                        .setQuota(AccessCodec.encode(put.quota())));
        }
        return entry.build();
    }

    static MoveRecord encode(MoveProgress progress) {
        return MoveRecord.newBuilder()
                .setRun(progress.run())
                .setStep(progress.step())
                .setSourceZxid(progress.sourceZxid())
                .setFinished(progress.isFinished())
                .build();
    }

    private static MovedZnodeEntry.Builder znode(MoveEdit.PutZnode put) {
        Stat stat = put.stat();
        MovedZnodeEntry.Builder entry = MovedZnodeEntry.newBuilder()
                .setPath(put.path().value())
                .setCzxid(stat.czxid())
                .setMzxid(stat.mzxid())
                .setPzxid(stat.pzxid())
                .setCtimeMs(stat.ctimeMs())
                .setMtimeMs(stat.mtimeMs())
                .setVersion(stat.version())
                .setAversion(stat.aversion())
                .setCreateCount(put.createCount())
                .setOwner(stat.ephemeralOwner().value())
                .setTtlMs(stat.ttlMs())
                .setContainer(stat.kind() == NodeKind.CONTAINER);
        byte[] data = put.data();
        if (data != null) {
            entry.setData(Strict.bytes(data));
        }
        return AccessCodec.hasMessage(put.acl()) ? entry.setAcl(AccessCodec.encode(put.acl())) : entry;
    }

    static Command.Move decode(MoveEntry entry) throws FormatException {
        Strict.rejectUnknownFields(entry);
        List<MoveEdit> edits = new ArrayList<>(entry.getEditsCount());
        for (MoveEditEntry edit : entry.getEditsList()) {
            edits.add(edit(edit));
        }
        MoveProgress to = new MoveProgress(
                entry.getRun(),
                Strict.positive(entry, "step", entry.getStep()),
                Strict.notNegative(entry, "source_zxid", entry.getSourceZxid()),
                entry.getLast());
        return new Command.Move(
                to, edits, entry.hasDigest() ? OptionalLong.of(entry.getDigest()) : OptionalLong.empty());
    }

    static MoveProgress decode(MoveRecord message) throws FormatException {
        Strict.rejectUnknownFields(message);
        return new MoveProgress(
                message.getRun(),
                Strict.positive(message, "step", message.getStep()),
                message.getSourceZxid(),
                message.getFinished());
    }

    private static MoveEdit edit(MoveEditEntry entry) throws FormatException {
        Strict.rejectUnknownFields(entry);
        return switch (entry.getEditCase()) {
            case PUT_ZNODE -> znode(entry.getPutZnode());
            case REMOVE_ZNODE -> new MoveEdit.RemoveZnode(Strict.path(entry, entry.getRemoveZnode()));
            case PUT_SESSION -> session(entry.getPutSession());
            case REMOVE_SESSION -> new MoveEdit.RemoveSession(SessionId.of(entry.getRemoveSession()));
            case SET_QUOTA -> {
                Command.SetQuota set = CommandCodec.setQuota(entry.getSetQuota());
                yield new MoveEdit.PutQuota(set.path(), set.quota());
            }
            case EDIT_NOT_SET -> throw Strict.missing(entry, "edit");
        };
    }

    private static MoveEdit session(MovedSessionEntry entry) throws FormatException {
        Strict.rejectUnknownFields(entry);
        return new MoveEdit.PutSession(
                SessionId.of(entry.getSessionId()),
                entry.getTimeoutMs(),
                entry.getSecretHash().toByteArray());
    }

    private static MoveEdit znode(MovedZnodeEntry entry) throws FormatException {
        Strict.rejectUnknownFields(entry);
        SessionId owner = SessionId.of(entry.getOwner());
        int kinds = (owner.isNone() ? 0 : 1) + (entry.getTtlMs() == 0 ? 0 : 1) + (entry.getContainer() ? 1 : 0);
        if (kinds > 1 || entry.getCreateCount() < 0 || entry.getCreateCount() > Long.MAX_VALUE / 4) {
            throw new FormatException("the kind or the create count of a moved znode is impossible");
        }
        Stat stat = new Stat(
                entry.getCzxid(),
                entry.getMzxid(),
                entry.getPzxid(),
                entry.getCtimeMs(),
                entry.getMtimeMs(),
                entry.getVersion(),
                2 * entry.getCreateCount(),
                entry.getAversion(),
                owner,
                entry.getData().size(),
                0,
                MoveEdit.PutZnode.kind(owner, entry.getTtlMs(), entry.getContainer()),
                entry.getTtlMs());
        return new MoveEdit.PutZnode(
                Strict.path(entry, entry.getPath()),
                stat,
                AccessCodec.acl(entry.hasAcl(), entry.getAcl()),
                Strict.bytesIf(entry.hasData(), entry.getData()));
    }
}
