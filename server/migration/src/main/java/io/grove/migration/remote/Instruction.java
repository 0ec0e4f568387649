package io.grove.migration.remote;

import io.grove.migration.config.Voters;
import java.util.List;

/**
 * What has to happen to ZooKeeper next, so that a move can finish.
 *
 * @param kind what the instruction means for the move
 * @param text the instruction for the operator; empty if the operator should wait
 * @param servers the running servers to stop now
 * @param spare those of them without which ZooKeeper keeps its quorum
 */
public record Instruction(Kind kind, String text, List<Voters.Server> servers, List<Voters.Server> spare) {
    public static final Instruction WAIT = toLeaveRunning(Kind.WAIT, "");

    /** What an instruction means for the move. */
    public enum Kind {
        WAIT,
        STOP,
        OBSTACLE,
        OBSTACLE_IN_OUTAGE
    }

    /** Copies the lists. */
    public Instruction {
        servers = List.copyOf(servers);
        spare = List.copyOf(spare);
    }

    /** An instruction that stops no server. */
    public static Instruction toLeaveRunning(Kind kind, String text) {
        return new Instruction(kind, text, List.of(), List.of());
    }

    /** Whether stopping servers can finish the move. */
    public boolean isStop() {
        return kind == Kind.STOP;
    }

    /** Whether the move cannot finish as things are. */
    public boolean isObstacle() {
        return kind == Kind.OBSTACLE || isObstacleInOutage();
    }

    /** Whether ZooKeeper has lost its quorum although the move cannot finish, so that clients have no service. */
    public boolean isObstacleInOutage() {
        return kind == Kind.OBSTACLE_IN_OUTAGE;
    }
}
