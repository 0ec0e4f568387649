package io.grove.server;

import io.grove.replication.MemberId;

/**
 * Why a member cannot continue.
 *
 * @param exitCode exit code for its process
 * @param reason a human-readable line
 */
public record MemberEnd(int exitCode, String reason) {
    static MemberEnd failed(String reason) {
        return new MemberEnd(ServerMain.EXIT_FAILED, reason);
    }

    static MemberEnd removed(MemberId self) {
        return new MemberEnd(
                ServerMain.EXIT_REMOVED,
                "member " + self
                        + " was removed from the ensemble; to rejoin, it must start with an empty data directory");
    }
}
