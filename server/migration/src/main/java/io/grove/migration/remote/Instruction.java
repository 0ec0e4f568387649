package io.grove.migration.remote;

import io.grove.migration.config.Voters;
import java.util.List;

/**
 * What has to happen to ZooKeeper next, so that a move can finish.
 *
 * @param text the instruction for the operator; empty if the operator should wait. Begins with "stop" only if stopping
 *     can finish the move
 * @param servers the running servers to stop now
 * @param spare those of them without which ZooKeeper keeps its quorum
 */
public record Instruction(String text, List<Voters.Server> servers, List<Voters.Server> spare) {
    public static final Instruction WAIT = toLeaveRunning("");

    /** Copies the lists. */
    public Instruction {
        servers = List.copyOf(servers);
        spare = List.copyOf(spare);
    }

    /** An instruction that stops no server. */
    public static Instruction toLeaveRunning(String text) {
        return new Instruction(text, List.of(), List.of());
    }

    /** Whether stopping servers can finish the move. */
    public boolean isStop() {
        return text.startsWith("stop");
    }

    /** Whether the move cannot finish as things are. */
    public boolean isObstacle() {
        return !text.isEmpty() && !isStop();
    }

    /** Whether ZooKeeper has lost its quorum although the move cannot finish, so that clients have no service. */
    public boolean isObstacleInOutage() {
        return text.startsWith("do not stop the rest");
    }
}
