package io.grove.server.endpoint.zookeeper;

import io.grove.command.Command;
import java.util.List;

/**
 * What has to be known of a request to answer it.
 *
 * @param xid the number that the client gave it
 * @param opCode what was asked for
 * @param paths of a sync, which is repeated in the answer, or of the data that each read asks for or each write has;
 *     empty for all others
 * @param operations what each operation of a multi is, also of a multi of reads from ClickHouse; empty for all others
 * @param followUps writes to submit once it has succeeded, see {@link QuotaZnodes}
 * @param bytes size of the request
 * @param startNanos when it came, by the member's ticker
 */
record RequestInProgress(
        int xid,
        OpCode opCode,
        List<String> paths,
        List<OpCode> operations,
        List<Command> followUps,
        int bytes,
        long startNanos) {
    /** Copies the lists. */
    RequestInProgress {
        paths = List.copyOf(paths);
        operations = List.copyOf(operations);
        followUps = List.copyOf(followUps);
    }

    /** The first of the paths. */
    String path() {
        return paths.isEmpty() ? "" : paths.get(0);
    }

    /** Whether the client expects no answer to it. */
    boolean isOwn() {
        return opCode == OpCode.FOLLOW_UP || opCode == OpCode.SASL;
    }
}
