package io.grove.testing;

import io.grove.command.ErrorCode;
import io.grove.command.Expected;
import io.grove.tree.Stat;

/** The failure of an operation in the {@link ReferenceModel}. */
final class ReferenceFailure extends Exception {
    private static final long serialVersionUID = 1L;
    final transient ErrorCode code;
    final String path;

    ReferenceFailure(ErrorCode code, String path) {
        this.code = code;
        this.path = path;
    }

    static void require(boolean holds, ErrorCode otherwise, String path) throws ReferenceFailure {
        if (!holds) {
            throw new ReferenceFailure(otherwise, path);
        }
    }

    static void requireMet(ReferenceModel.Node node, Expected expected, String path) throws ReferenceFailure {
        Stat stat = node.stat();
        require(expected.version().orElse(stat.version()) == stat.version(), ErrorCode.BAD_VERSION, path);
        require(expected.mzxid().orElse(stat.mzxid()) == stat.mzxid(), ErrorCode.BAD_VERSION, path);
    }
}
