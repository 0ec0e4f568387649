package io.grove.testing;

import io.grove.command.Command;
import java.util.HashMap;
import java.util.Map;

/** A session of the {@link ReferenceModel}. */
final class OpenedSession {
    final Command.OpenSession terms;
    long epoch = 1;
    long lingerMs;
    boolean isRevoked;
    long lastNumber;
    final Map<Long, ReferenceModel.Outcome> outcomes = new HashMap<>();

    /** The last change of its contenders in each queue that it has entered by a unary call, and in any other. */
    private final Map<String, Long> queues = new HashMap<>();

    private long otherQueues;

    OpenedSession(Command.OpenSession terms) {
        this.terms = terms;
    }

    long lastChange(String queue) {
        return queues.getOrDefault(queue, otherQueues);
    }

    void contenderChanged(String queue, long zxid, boolean isCreated, boolean isUnary) {
        if (isCreated ? isUnary : queues.containsKey(queue)) {
            queues.put(queue, zxid);
        } else if (!isCreated) {
            otherQueues = zxid;
        }
    }

    void forgetQueues(long zxid) {
        queues.clear();
        otherQueues = zxid;
    }
}
