package io.grove.server.endpoint.grpc;

import io.grove.access.Administrators;
import io.grove.access.Duty;
import io.grove.machine.MachineState;
import io.grove.server.endpoint.grpc.mapping.RejectedException;
import io.grove.server.history.replay.HistorySensitivity;
import io.grove.server.history.replay.Sensitivity;
import io.grove.server.request.Reply.Rejection;
import io.grove.tree.Caller;
import io.grove.tree.SystemPaths;
import java.util.concurrent.CompletableFuture;

/**
 * Keeps the duty MEMBERS from returning to every client when the last protected znode is deleted. A new member would
 * get that znode with the log, and a purge would make its deletion final.
 */
record ProtectedPast(HistorySensitivity sensitivity) {
    /** Fails with a {@link RejectedException} if the action needs an operator, and the caller is none. */
    CompletableFuture<Void> allow(MachineState state, Caller caller, String action) {
        if (state.accessOf(caller).isNamedFor(Duty.MEMBERS, state.tree())) {
            return CompletableFuture.completedFuture(null);
        }
        return sensitivity.ofAll().thenAccept(level -> {
            if (level == Sensitivity.PROTECTED_ZNODES) {
                throw new RejectedException(Rejection.of(
                        Administrators.operatorNeeded("the history contains protected znodes, so " + action),
                        SystemPaths.ZOOKEEPER));
            }
        });
    }
}
