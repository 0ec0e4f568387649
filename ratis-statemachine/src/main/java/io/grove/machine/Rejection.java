package io.grove.machine;

import io.grove.access.Denial;
import io.grove.command.ErrorCode;
import io.grove.command.Expected;
import io.grove.command.Explanation;
import io.grove.command.FeatureLevel;
import io.grove.command.Result;
import io.grove.tree.Acl;
import io.grove.tree.AclEntry;
import io.grove.tree.AclSchemes;
import io.grove.tree.Caller;
import io.grove.tree.Permission;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import java.util.List;

/**
 * Why an operation is rejected.
 *
 * @param code the reason, on which all members agree
 * @param explanation the details
 */
record Rejection(ErrorCode code, Explanation explanation) {

    /** A rejection without an explanation. */
    static Rejection of(ErrorCode code) {
        return new Rejection(code, Explanation.NONE);
    }

    /** A rejection with an explanatory sentence. */
    static Rejection of(ErrorCode code, String text) {
        return new Rejection(code, Explanation.of(text));
    }

    /** Records the explanation in the draft, and returns the failure for this path. */
    Result.Failure at(Draft draft, String path) {
        draft.explain(explanation);
        return Result.Failure.of(code, path);
    }

    /** Records the explanation in the draft, and returns the failure for this path. */
    Result.Failure at(Draft draft, ZnodePath path) {
        return at(draft, path.value());
    }

    static Rejection noNode(ZnodePath missing) {
        return new Rejection(
                ErrorCode.NO_NODE,
                Explanation.of("there is no znode " + missing).with("missing", missing));
    }

    /** The rejection for a permission that this znode's ACL does not give. */
    static Rejection noAuth(Permission permission, ZnodePath aclPath) {
        return of(Denial.byAcl(permission, aclPath));
    }

    static Rejection of(Denial denial) {
        return new Rejection(
                ErrorCode.NO_AUTH,
                Explanation.of(denial.text())
                        .with("permission", denial.permission())
                        .with(denial.pathFact(), denial.path()));
    }

    static Rejection invalidAcl(Acl acl, Draft draft) {
        Caller caller = draft.access().caller();
        int size = acl.entries().size();
        int sizeMax = AclSchemes.entriesMax(draft.hasAccessLevel());
        if (size == 0 || size > sizeMax) {
            return of(ErrorCode.INVALID_ACL, "the ACL has " + size + " entries; it must have 1 to " + sizeMax);
        }
        for (int i = 0; i < size; i++) {
            AclEntry entry = acl.entries().get(i);
            Acl single = new Acl(List.of(entry));
            if (AclSchemes.stored(single, caller, draft.hasAccessLevel()) == null) {
                if (AclSchemes.stored(single, caller, true) != null) {
                    return of(
                            ErrorCode.INVALID_ACL,
                            FeatureLevel.notReached(
                                    "the scheme " + entry.identity().scheme(), FeatureLevel.ACCESS));
                }
                // The id may be a password hash, and explanations are logged, stored and audited.
                return of(
                        ErrorCode.INVALID_ACL,
                        "entry " + (i + 1) + " of the ACL, with the scheme '"
                                + entry.identity().scheme()
                                + "', has an invalid scheme or id, or needs an authenticated caller");
            }
        }
        return of(ErrorCode.INVALID_ACL);
    }

    static Rejection badVersion(ZnodePath path, Znode znode, Expected expected) {
        long version = expected.version().orElse(znode.version());
        return version == znode.version()
                ? badVersion("mzxid", path, znode.mzxid(), expected.mzxid().orElse(znode.mzxid()))
                : badVersion("version", path, znode.version(), version);
    }

    /** The rejection for a znode whose version, mzxid or aversion is not the expected value. */
    static Rejection badVersion(String which, ZnodePath path, long actual, long expected) {
        return new Rejection(
                ErrorCode.BAD_VERSION,
                Explanation.of("the " + which + " of " + path + " is " + actual + ", not " + expected)
                        .with("actual", actual)
                        .with("expected", expected));
    }

    /** The rejection for an exceeded limit. */
    static Rejection limited(ErrorCode code, String text, long actual, long limit) {
        return new Rejection(code, Explanation.of(text).with("actual", actual).with("limit", limit));
    }
}
