package io.grove.machine;

import io.grove.access.Access;
import io.grove.access.Administrators;
import io.grove.command.ErrorCode;
import io.grove.tree.SystemPaths;
import org.jspecify.annotations.Nullable;

/** The checks after a change of the policy, or of the ACL that names its administrators. */
final class Safeguards {
    private Safeguards() {}

    /** Why the changed draft must be discarded; null if it is safe. */
    static @Nullable Rejection rejection(Draft draft) {
        if (!Access.of(draft.policy(), draft.access().caller()).hasAdminPermission(draft.tree())) {
            return Rejection.of(
                    ErrorCode.BAD_ARGUMENTS,
                    "the caller would lose ADMIN on " + SystemPaths.ZOOKEEPER
                            + ", and could not undo this change: have another administrator make it, or use your other"
                            + " secret");
        }
        return draft.policy().hasClosedPaths() && !Administrators.areNamed(draft.policy(), draft.tree())
                ? Rejection.of(
                        ErrorCode.BAD_ARGUMENTS,
                        "a closed path protects nothing while everyone has ADMIN on " + SystemPaths.ZOOKEEPER
                                + ": restrict administration first. In the secure setup, run `grove apply -f"
                                + " policy.yaml`; otherwise, use `grove acl set " + SystemPaths.ZOOKEEPER + "`")
                : null;
    }
}
