package io.grove.codec;

import io.grove.command.Command.Rejected;
import io.grove.log.v1.RejectedEntry;
import io.grove.log.v1.RejectionCauseEntry;
import io.grove.tree.SessionId;

/** Converts rejections to log messages and back. */
final class RejectedCodec {
    private RejectedCodec() {}

    static RejectedEntry encode(Rejected rejected) {
        RejectionCauseEntry cause = switch (rejected.cause()) {
            case REQUEST -> RejectionCauseEntry.REJECTION_CAUSE_ENTRY_REQUEST;
            case DENIAL -> RejectionCauseEntry.REJECTION_CAUSE_ENTRY_DENIAL;
            case STATE_SIZE -> RejectionCauseEntry.REJECTION_CAUSE_ENTRY_STATE_SIZE;
        };
        RejectedEntry.Builder entry = RejectedEntry.newBuilder()
                .setCause(cause)
                .setKind(rejected.kind())
                .setPath(rejected.path())
                .setOwner(rejected.owner().value())
                .setCode(ErrorCodec.encode(rejected.code()))
                .setExplanation(ErrorCodec.encode(rejected.explanation()));
        if (rejected.failedOperation() != -1) {
            entry.setFailedOperation(rejected.failedOperation());
        }
        return entry.build();
    }

    static Rejected decode(RejectedEntry entry) throws FormatException {
        Strict.rejectUnknownFields(entry);
        Strict.require(entry, entry.hasExplanation(), "explanation");
        Rejected.Cause cause = switch (entry.getCause()) {
            case REJECTION_CAUSE_ENTRY_REQUEST -> Rejected.Cause.REQUEST;
            case REJECTION_CAUSE_ENTRY_DENIAL -> Rejected.Cause.DENIAL;
            case REJECTION_CAUSE_ENTRY_STATE_SIZE -> Rejected.Cause.STATE_SIZE;
            case REJECTION_CAUSE_ENTRY_UNSPECIFIED, UNRECOGNIZED -> throw Strict.missing(entry, "cause");
        };
        return new Rejected(
                cause,
                entry.getKind(),
                entry.getPath(),
                SessionId.of(entry.getOwner()),
                ErrorCodec.decode(entry, entry.getCode()),
                entry.hasFailedOperation() ? entry.getFailedOperation() : -1,
                ErrorCodec.decode(entry.getExplanation()));
    }
}
