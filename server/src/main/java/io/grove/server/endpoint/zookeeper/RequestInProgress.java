package io.grove.server.endpoint.zookeeper;

import io.grove.command.Command;
import java.util.List;

/**
 * The information needed to respond to a request.
 * @param xid the id that the client gave it
 * @param opCode the request type
 * @param paths the path of a sync, which the response repeats, or the paths of the data reads or writes; empty for
 *     other requests
 * @param operations the type of each operation of a multi, including ClickHouse's multi of reads; empty for other
 *     requests
 * @param followUps writes to submit once it has succeeded, see {@link QuotaZnodes}
 * @param bytes size of the request
 * @param startNanos when it arrived, by the member's ticker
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
        return paths.isEmpty() ? "" : paths.getFirst();
    }

    /** Whether the endpoint made this request itself, so that the client expects no response. */
    boolean isOwn() {
        return opCode == OpCode.FOLLOW_UP || opCode == OpCode.SASL;
    }
}
