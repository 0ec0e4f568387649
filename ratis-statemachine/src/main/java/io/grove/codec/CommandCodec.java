package io.grove.codec;

import io.grove.command.Command;
import io.grove.command.Command.AttachSession;
import io.grove.command.Command.Barrier;
import io.grove.command.Command.CloseSession;
import io.grove.command.Command.Linger;
import io.grove.command.Command.Multi;
import io.grove.command.Command.OpenSession;
import io.grove.command.Command.Operation;
import io.grove.command.Command.PublishConfig;
import io.grove.command.Command.RaiseFeatureLevel;
import io.grove.command.Command.Reap;
import io.grove.command.Command.SetAcl;
import io.grove.command.Command.SetQuota;
import io.grove.log.v1.BarrierEntry;
import io.grove.log.v1.EnvelopeEntry;
import io.grove.log.v1.MultiEntry;
import io.grove.log.v1.OperationEntry;
import io.grove.log.v1.PublishConfigEntry;
import io.grove.log.v1.RaiseFeatureLevelEntry;
import io.grove.log.v1.ReapEntry;
import io.grove.log.v1.SetAclEntry;
import io.grove.log.v1.SetQuotaEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** Converts commands to log messages and back. */
final class CommandCodec {
    private CommandCodec() {}

    static EnvelopeEntry.Builder encode(Command command, EnvelopeEntry.Builder entry) {
        return switch (command) {
            case Operation operation -> entry.setOperation(OperationCodec.encode(operation));
            case Multi multi -> entry.setMulti(multi(multi));
            case OpenSession open -> entry.setOpenSession(SessionCodec.encode(open));
            case AttachSession attach -> entry.setAttachSession(SessionCodec.encode(attach));
            case Command.ReplaceSessionSecret replace -> entry.setReplaceSessionSecret(SessionCodec.encode(replace));
            case CloseSession close -> entry.setCloseSession(SessionCodec.encode(close));
            case Linger linger -> entry.setLinger(SessionCodec.encode(linger));
            case Command.JoinTenant join -> entry.setJoinTenant(SessionCodec.encode(join));
            case SetAcl set -> entry.setSetAcl(setAcl(set));
            case SetQuota set ->
                entry.setSetQuota(
                        SetQuotaEntry.newBuilder().setPath(set.target()).setQuota(AccessCodec.encode(set.quota())));
            case Reap reap ->
                entry.setReap(ReapEntry.newBuilder().setPath(reap.target()).setExpectedPzxid(reap.expectedPzxid()));
            case PublishConfig(byte[] data) ->
                entry.setPublishConfig(PublishConfigEntry.newBuilder().setData(Strict.bytes(data)));
            case RaiseFeatureLevel(int level) ->
                entry.setRaiseFeatureLevel(RaiseFeatureLevelEntry.newBuilder().setLevel(level));
            case Command.ChangeAccess change -> entry.setChangeAccess(PolicyCodec.encode(change));
            case Command.Move move -> entry.setMove(MoveCodec.encode(move));
            case Command.MoveTenant move -> entry.setMoveTenant(MoveCodec.encode(move));
            case Command.Rejected rejected -> entry.setRejected(RejectedCodec.encode(rejected));
            case Barrier _ -> entry.setBarrier(BarrierEntry.getDefaultInstance());
        };
    }

    static Command decode(EnvelopeEntry entry) throws FormatException {
        return switch (entry.getCommandCase()) {
            case OPERATION -> OperationCodec.decode(entry.getOperation());
            case MULTI -> multi(entry.getMulti());
            case OPEN_SESSION -> SessionCodec.decode(entry.getOpenSession());
            case ATTACH_SESSION -> SessionCodec.decode(entry.getAttachSession());
            case REPLACE_SESSION_SECRET -> SessionCodec.decode(entry.getReplaceSessionSecret());
            case CLOSE_SESSION -> SessionCodec.decode(entry.getCloseSession());
            case LINGER -> SessionCodec.decode(entry.getLinger());
            case JOIN_TENANT -> SessionCodec.decode(entry.getJoinTenant());
            case SET_ACL -> setAcl(entry.getSetAcl());
            case SET_QUOTA -> setQuota(entry.getSetQuota());
            case REAP -> reap(entry.getReap());
            case PUBLISH_CONFIG -> {
                Strict.rejectUnknownFields(entry.getPublishConfig());
                yield new PublishConfig(entry.getPublishConfig().getData().toByteArray());
            }
            case RAISE_FEATURE_LEVEL -> raise(entry.getRaiseFeatureLevel());
            case CHANGE_ACCESS -> PolicyCodec.decode(entry.getChangeAccess());
            case MOVE_TENANT -> MoveCodec.decode(entry.getMoveTenant());
            case MOVE -> MoveCodec.decode(entry.getMove());
            case REJECTED -> RejectedCodec.decode(entry.getRejected());
            case BARRIER -> {
                Strict.rejectUnknownFields(entry.getBarrier());
                yield new Barrier();
            }
            case COMMAND_NOT_SET -> throw Strict.missing(entry, "command");
        };
    }

    private static MultiEntry multi(Multi multi) {
        MultiEntry.Builder entry = MultiEntry.newBuilder();
        for (Operation operation : multi.operations()) {
            entry.addOperations(OperationCodec.encode(operation));
        }
        return entry.build();
    }

    private static Multi multi(MultiEntry entry) throws FormatException {
        Strict.rejectUnknownFields(entry);
        List<Operation> operations = new ArrayList<>(entry.getOperationsCount());
        for (OperationEntry operation : entry.getOperationsList()) {
            operations.add(OperationCodec.decode(operation));
        }
        return new Multi(operations);
    }

    private static SetAclEntry setAcl(SetAcl setAcl) {
        SetAclEntry.Builder entry =
                SetAclEntry.newBuilder().setPath(setAcl.path().value()).setAcl(AccessCodec.encode(setAcl.acl()));
        setAcl.expectedAversion().ifPresent(entry::setExpectedAversion);
        return entry.build();
    }

    private static SetAcl setAcl(SetAclEntry entry) throws FormatException {
        Strict.rejectUnknownFields(entry);
        Strict.require(entry, entry.hasAcl(), "acl");
        return new SetAcl(
                Strict.path(entry, entry.getPath()),
                AccessCodec.acl(entry.getAcl()),
                entry.hasExpectedAversion() ? OptionalLong.of(entry.getExpectedAversion()) : OptionalLong.empty());
    }

    static SetQuota setQuota(SetQuotaEntry entry) throws FormatException {
        Strict.rejectUnknownFields(entry);
        Strict.require(entry, entry.hasQuota(), "quota");
        return new SetQuota(Strict.path(entry, entry.getPath()), AccessCodec.quota(entry.getQuota()));
    }

    private static RaiseFeatureLevel raise(RaiseFeatureLevelEntry entry) throws FormatException {
        Strict.rejectUnknownFields(entry);
        return new RaiseFeatureLevel(Math.toIntExact(Strict.positive(entry, "level", entry.getLevel())));
    }

    private static Reap reap(ReapEntry entry) throws FormatException {
        Strict.rejectUnknownFields(entry);
        return new Reap(Strict.path(entry, entry.getPath()), entry.getExpectedPzxid());
    }
}
