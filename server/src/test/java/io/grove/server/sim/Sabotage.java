package io.grove.server.sim;

import io.grove.command.Batch;
import io.grove.machine.Applied;
import io.grove.machine.MachineState;
import io.grove.replication.MemberId;
import io.grove.server.request.Answer;
import io.grove.server.request.Request;
import io.grove.server.session.OutboundFrame;
import java.util.List;
import java.util.Optional;

/** Where members can be made to break promises, so that the checkers have something to find. Here they keep them. */
class Sabotage {
    /** Changes the effect of a command, on all members alike. */
    Applied applied(MachineState before, Applied right) {
        return right;
    }

    /** Changes a proposal of the leader. */
    Batch proposed(Batch batch, MachineState now) {
        return batch;
    }

    /** Changes what one member reads from its log. */
    Batch read(Batch batch, MemberId by) {
        return batch;
    }

    /** Changes the state that a snapshot restores. */
    MachineState restored(MachineState state) {
        return state;
    }

    /** Changes a request of a client before the member processes it. */
    Request asked(Request request) {
        return request;
    }

    /** Up to which zxid a member believes that a client has seen everything. */
    long seen(long zxid) {
        return zxid;
    }

    /** The frames that a member sends instead of this one. */
    List<OutboundFrame> sent(OutboundFrame frame) {
        return List.of(frame);
    }

    /** Whether a follower answers heartbeats by itself. */
    boolean confirmsItself() {
        return false;
    }

    /** Whether a leader takes its role for a confirmation by the majority. */
    boolean trustsItsRole() {
        return false;
    }

    /** Whether a leader forgets that followers commit before it. */
    boolean readsAtItsCommitIndex() {
        return false;
    }

    /** The answer of a member to a call without a session; empty when it is lost. */
    Optional<Answer> answered(Answer answer) {
        return Optional.of(answer);
    }
}
