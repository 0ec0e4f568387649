package io.grove.codec;

import com.google.protobuf.InvalidProtocolBufferException;
import io.grove.command.Command.OpenSession;
import io.grove.command.Explanation;
import io.grove.command.FeatureLevel;
import io.grove.command.MoveProgress;
import io.grove.log.v1.CachedResultRecord;
import io.grove.log.v1.ContenderChangesRecord;
import io.grove.log.v1.FooterRecord;
import io.grove.log.v1.HeaderRecord;
import io.grove.log.v1.ListedQueueRecord;
import io.grove.log.v1.PathQuotaRecord;
import io.grove.log.v1.SessionRecord;
import io.grove.log.v1.SnapshotItemRecord;
import io.grove.log.v1.ZnodeRecord;
import io.grove.session.ContenderChanges;
import io.grove.session.RecordedWrite;
import io.grove.tree.SessionId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Converts items of snapshots to bytes and back. Stateless. Decoding throws only {@link FormatException}, whatever the
 * bytes are.
 */
public final class SnapshotCodec {
    private SnapshotCodec() {}

    /** The bytes of one item. */
    public static byte[] encode(SnapshotItem item) {
        SnapshotItemRecord.Builder message = SnapshotItemRecord.newBuilder();
        switch (item) {
            case SnapshotItem.OfZnode znode -> message.setZnode(encode(znode));
            case SnapshotItem.OfSession session -> message.setSession(encode(session));
            case SnapshotItem.OfWrite write -> message.setCachedResult(encode(write));
            case SnapshotItem.Header header -> {
                message.setHeader(HeaderRecord.newBuilder()
                        .setZxid(header.zxid())
                        .setTimeMs(header.timeMs())
                        .setDigest(header.digest())
                        .setEnsemble(header.ensemble().map(UUID::toString).orElse(""))
                        .setFeatureLevel(header.featureLevel() == FeatureLevel.FIRST ? 0 : header.featureLevel()));
                if (!header.move().equals(MoveProgress.NONE)) {
                    message.getHeaderBuilder().setMove(MoveCodec.encode(header.move()));
                }
            }
            case SnapshotItem.Footer footer ->
                message.setFooter(FooterRecord.newBuilder()
                        .setSessions(footer.sessions())
                        .setCachedResults(footer.writes())
                        .setZnodes(footer.znodes())
                        .setQuotas(footer.quotas()));
            case SnapshotItem.OfAccess access -> message.setAccess(PolicyCodec.encode(access.table()));
            case SnapshotItem.OfQuota quota ->
                message.setQuota(PathQuotaRecord.newBuilder()
                        .setPath(quota.path().value())
                        .setQuota(AccessCodec.encode(quota.quota())));
        }
        return message.build().toByteArray();
    }

    /** Reads one item. */
    public static SnapshotItem decode(byte[] bytes) throws FormatException {
        SnapshotItem znode = ZnodeDecoder.decode(bytes);
        return znode == null ? parse(bytes) : znode;
    }

    /** Reads one item with protobuf's parser, without the fast path. */
    static SnapshotItem parse(byte[] bytes) throws FormatException {
        SnapshotItemRecord message;
        try {
            message = SnapshotItemRecord.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new FormatException("malformed item of " + bytes.length + " bytes: " + e.getMessage(), e);
        }
        Strict.rejectUnknownFields(message);
        SnapshotItem item = switch (message.getItemCase()) {
            case ZNODE -> znode(message.getZnode());
            case SESSION -> session(message.getSession());
            case CACHED_RESULT -> write(message.getCachedResult());
            case HEADER -> header(message.getHeader());
            case FOOTER -> footer(message.getFooter());
            case QUOTA -> quota(message.getQuota());
            case ACCESS -> new SnapshotItem.OfAccess(PolicyCodec.decode(message.getAccess()));
            case ITEM_NOT_SET -> throw Strict.missing(message, "item");
        };
        Strict.rejectOtherLength(message, bytes.length);
        return item;
    }

    private static ZnodeRecord encode(SnapshotItem.OfZnode znode) {
        ZnodeRecord.Builder message = ZnodeRecord.newBuilder()
                .setDepth(znode.depth())
                .setName(znode.name())
                .setStat(StatCodec.encode(znode.stat()))
                .setCreateCount(znode.createCount());
        byte[] data = znode.data();
        if (data != null) {
            message.setData(Strict.bytes(data));
        }
        if (AccessCodec.hasMessage(znode.acl())) {
            message.setAcl(AccessCodec.encode(znode.acl()));
        }
        return message.build();
    }

    private static SnapshotItem znode(ZnodeRecord message) throws FormatException {
        Strict.rejectUnknownFields(message);
        return new SnapshotItem.OfZnode(
                message.getDepth(),
                message.getName(),
                StatCodec.decode(message.getStat()),
                message.getCreateCount(),
                AccessCodec.acl(message.hasAcl(), message.getAcl()),
                Strict.bytesIf(message.hasData(), message.getData()));
    }

    private static SnapshotItem quota(PathQuotaRecord message) throws FormatException {
        Strict.rejectUnknownFields(message);
        Strict.require(message, message.hasQuota(), "quota");
        return new SnapshotItem.OfQuota(Strict.path(message, message.getPath()), AccessCodec.quota(message.getQuota()));
    }

    private static SessionRecord encode(SnapshotItem.OfSession session) {
        SessionRecord.Builder message = SessionRecord.newBuilder()
                .setSessionId(session.id().value())
                .setTimeoutMs(session.terms().timeoutMs())
                .setAttachEpoch(session.attachEpoch())
                .setSecretHash(Strict.bytes(session.terms().secretHash()))
                .setClientName(session.terms().clientName())
                .setInternal(session.terms().internal())
                .setLastWriteNumber(session.lastWriteNumber())
                .setLingerMs(session.lingerMs())
                .addAllLabels(SessionCodec.labels(session.terms().labels()))
                .setEphemeralsMax(session.terms().ephemeralsMax())
                .setTenant(session.tenant())
                .setRevoked(session.isRevoked());
        if (session.contenders().isReplicated()) {
            message.setContenders(encode(session.contenders()));
        }
        return message.build();
    }

    private static ContenderChangesRecord encode(ContenderChanges contenders) {
        ContenderChangesRecord.Builder message =
                ContenderChangesRecord.newBuilder().setOthersZxid(contenders.othersZxid());
        for (ContenderChanges.Listed queue : contenders.queues()) {
            message.addQueues(
                    ListedQueueRecord.newBuilder().setPathHash(queue.pathHash()).setZxid(queue.zxid()));
        }
        return message.build();
    }

    private static ContenderChanges contenders(ContenderChangesRecord message) throws FormatException {
        Strict.rejectUnknownFields(message);
        List<ContenderChanges.Listed> queues = new ArrayList<>();
        for (ListedQueueRecord queue : message.getQueuesList()) {
            Strict.rejectUnknownFields(queue);
            queues.add(new ContenderChanges.Listed(queue.getPathHash(), queue.getZxid()));
        }
        return new ContenderChanges(message.getOthersZxid(), queues, true);
    }

    private static SnapshotItem session(SessionRecord message) throws FormatException {
        Strict.rejectUnknownFields(message);
        OpenSession terms = new OpenSession(
                message.getTimeoutMs(),
                message.getSecretHash().toByteArray(),
                message.getClientName(),
                SessionCodec.labels(message.getLabelsList()),
                Strict.notNegative(message, "ephemerals_max", message.getEphemeralsMax()),
                message.getInternal());
        return new SnapshotItem.OfSession(
                SessionId.of(message.getSessionId()),
                terms,
                message.getAttachEpoch(),
                Strict.notNegative(message, "linger_ms", message.getLingerMs()),
                message.getLastWriteNumber(),
                message.getTenant(),
                message.getRevoked(),
                message.hasContenders() ? contenders(message.getContenders()) : ContenderChanges.NONE);
    }

    private static CachedResultRecord encode(SnapshotItem.OfWrite item) {
        RecordedWrite write = item.write();
        CachedResultRecord.Builder message = CachedResultRecord.newBuilder()
                .setWriteNumber(item.writeNumber())
                .setZxid(write.zxid())
                .setResult(ResultCodec.encode(write.result()))
                .setChecksum(write.checksum());
        if (!write.explanation().equals(Explanation.NONE)) {
            message.setExplanation(ErrorCodec.encode(write.explanation()));
        }
        return message.build();
    }

    private static SnapshotItem write(CachedResultRecord message) throws FormatException {
        Strict.rejectUnknownFields(message);
        RecordedWrite write = new RecordedWrite(
                message.getZxid(),
                ResultCodec.decode(message.getResult()),
                ErrorCodec.decode(message.getExplanation()),
                message.getChecksum());
        return new SnapshotItem.OfWrite(message.getWriteNumber(), write);
    }

    private static SnapshotItem header(HeaderRecord message) throws FormatException {
        Strict.rejectUnknownFields(message);
        int level = Math.toIntExact(Strict.notNegative(message, "feature_level", message.getFeatureLevel()));
        if (level == FeatureLevel.FIRST) {
            throw new FormatException("feature_level " + level + " in HeaderRecord is never written");
        }
        return new SnapshotItem.Header(
                message.getZxid(),
                message.getTimeMs(),
                message.getDigest(),
                Math.max(level, FeatureLevel.FIRST),
                message.hasMove() ? MoveCodec.decode(message.getMove()) : MoveProgress.NONE,
                ensemble(message));
    }

    private static Optional<UUID> ensemble(HeaderRecord message) throws FormatException {
        String id = message.getEnsemble();
        try {
            return id.isEmpty() ? Optional.empty() : Optional.of(UUID.fromString(id));
        } catch (IllegalArgumentException e) {
            throw new FormatException("ensemble in HeaderRecord is no UUID", e);
        }
    }

    private static SnapshotItem footer(FooterRecord message) throws FormatException {
        Strict.rejectUnknownFields(message);
        return new SnapshotItem.Footer(
                message.getSessions(), message.getCachedResults(), message.getZnodes(), message.getQuotas());
    }
}
