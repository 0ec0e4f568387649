package io.grove.server.history.replay;

import io.grove.access.AccessEdit;
import io.grove.access.AccessTable;
import io.grove.access.PathMode;
import io.grove.codec.SnapshotItem;
import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.MoveEdit;
import io.grove.machine.MachineState;
import io.grove.tree.Acl;
import io.grove.tree.Identity;
import io.grove.tree.SystemPaths;
import java.util.List;
import java.util.function.Function;

/** What a state or a part of the log contains that not every client may read, in ascending order. */
public enum Sensitivity {
    /** Nothing. */
    PUBLIC,
    /** Hashes of passwords, but no protected znodes. */
    PASSWORD_HASHES,
    /** Znodes that an ACL or a closed path protects. */
    PROTECTED_ZNODES;

    /** The higher of the two. */
    Sensitivity and(Sensitivity other) {
        return compareTo(other) >= 0 ? this : other;
    }

    static Sensitivity of(MachineState state) {
        return state.tree().isProtected() ? PROTECTED_ZNODES : of(state.access());
    }

    /** The sensitivity of a policy. */
    public static Sensitivity of(AccessTable policy) {
        return highest(policy.edits(), Sensitivity::of);
    }

    static Sensitivity of(SnapshotItem item) {
        return switch (item) {
            case SnapshotItem.OfAccess(AccessTable policy) -> of(policy);
            // The member list is read-only from the start. An item does not have its path, but only the system znodes
            // have no creation zxid.
            case SnapshotItem.OfZnode znode -> {
                boolean isMemberList = znode.stat().czxid() == 0
                        && znode.name().equals(SystemPaths.CONFIG.name())
                        && znode.acl().equals(Acl.WORLD_READ);
                yield isMemberList ? PUBLIC : of(znode.acl());
            }
            default -> PUBLIC;
        };
    }

    /** A command that has failed counts too, because the log has its data. */
    static Sensitivity of(CommandEnvelope envelope) {
        Sensitivity sum = of(envelope.command());
        for (Identity identity : envelope.caller().identities()) {
            sum = sum.and(of(identity));
        }
        return sum;
    }

    private static Sensitivity of(Command command) {
        return switch (command) {
            case Command.Create create -> of(create.acl());
            case Command.SetAcl set -> of(set.acl());
            case Command.Multi multi -> highest(multi.operations(), Sensitivity::of);
            case Command.ChangeAccess change -> highest(change.edits(), Sensitivity::of);
            case Command.Move move -> highest(move.edits(), Sensitivity::of);
            case Command.MoveTenant _ -> PROTECTED_ZNODES;
            default -> PUBLIC;
        };
    }

    private static Sensitivity of(AccessEdit edit) {
        return switch (edit) {
            case AccessEdit.SetMode set when set.mode() == PathMode.CLOSED -> PROTECTED_ZNODES;
            case AccessEdit.SetTenant _ -> PROTECTED_ZNODES;
            case AccessEdit.Bind bind -> of(bind.member());
            case AccessEdit.Unbind unbind -> of(unbind.member());
            default -> PUBLIC;
        };
    }

    private static Sensitivity of(MoveEdit edit) {
        return edit instanceof MoveEdit.PutZnode put ? of(put.acl()) : PUBLIC;
    }

    private static Sensitivity of(Acl acl) {
        return acl.restricts() ? PROTECTED_ZNODES : PUBLIC;
    }

    private static Sensitivity of(Identity identity) {
        return identity.scheme().equals(Identity.DIGEST) ? PASSWORD_HASHES : PUBLIC;
    }

    private static <T> Sensitivity highest(List<T> parts, Function<T, Sensitivity> ofPart) {
        return parts.stream().map(ofPart).reduce(PUBLIC, Sensitivity::and);
    }
}
