package io.grove.machine;

import io.grove.access.Access;
import io.grove.access.Denial;
import io.grove.command.Command;
import io.grove.tree.Permission;
import io.grove.tree.ZnodePath;
import org.jspecify.annotations.Nullable;

/**
 * The grant that a write needs at its own path. It is checked before the handler looks at the tree, so that no error
 * tells which znodes exist (CLOSED_IS_CLOSED).
 */
public final class GrantCheck {
    private GrantCheck() {}

    /** Why the policy refuses a command, or the first operation of a multi that it refuses; null if it does not. */
    public static @Nullable Denial denial(Access access, Command command) {
        if (command instanceof Command.SetData set) {
            return access.ungranted(Permission.WRITE, set.path());
        }
        if (command instanceof Command.Add add) {
            Denial ofReading = access.ungranted(Permission.READ, add.path());
            return ofReading != null ? ofReading : access.ungranted(Permission.WRITE, add.path());
        }
        if (command instanceof Command.Create create) {
            return ofCreate(access, create);
        }
        if (command instanceof Command.Delete delete) {
            return access.ungranted(Permission.DELETE, delete.path());
        }
        if (command instanceof Command.DeleteTree delete) {
            return access.ungrantedInTree(Permission.DELETE, delete.path());
        }
        if (command instanceof Command.SetAcl set) {
            return access.ungranted(Permission.ADMIN, set.path());
        }
        if (command instanceof Command.Multi multi) {
            return ofMulti(access, multi);
        }
        if (!(command instanceof Command.Operation && command instanceof Command.OfPath read)) {
            return null;
        }
        return command instanceof Command.ReadData || command instanceof Command.ReadChildren
                ? access.ungranted(Permission.READ, read.path())
                : access.unprobed(read.path());
    }

    private static @Nullable Denial ofMulti(Access access, Command.Multi multi) {
        for (Command.Operation operation : multi.operations()) {
            Denial denial = denial(access, operation);
            if (denial != null) {
                return denial;
            }
        }
        return null;
    }

    /** A name that is malformed, or still lacks its number, needs the grant at its parent. */
    private static @Nullable Denial ofCreate(Access access, Command.Create create) {
        if (!access.canRefuse()) {
            return null;
        }
        ZnodePath path = create.mode().isSequential() ? null : CreateHandler.validOrNull(create.path());
        int slash = create.path().lastIndexOf('/');
        if (path == null && slash >= 0) {
            path = slash == 0
                    ? ZnodePath.ROOT
                    : CreateHandler.validOrNull(create.path().substring(0, slash));
        }
        if (path == null) {
            return null;
        }
        Denial denial = access.ungranted(Permission.CREATE, path);
        if (denial != null) {
            return denial;
        }
        return switch (create.ifExists()) {
            case FAIL -> null;
            case KEEP -> access.unprobed(path);
            case SET_DATA -> access.ungranted(Permission.WRITE, path);
        };
    }
}
