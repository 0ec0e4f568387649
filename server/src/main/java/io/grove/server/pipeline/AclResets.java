package io.grove.server.pipeline;

import io.grove.access.Administrators;
import io.grove.access.Denial;
import io.grove.machine.MachineState;
import io.grove.server.pipeline.unary.UnaryRequests;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.request.ServerResponse;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import io.grove.tree.Permission;
import io.grove.tree.SystemPaths;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Lets an administrator replace any ACL. The member that receives the request catches up with the leader, checks the
 * caller, and proposes an ordinary write with the identity {@link Caller#ACL_RESET}. Members of every version apply
 * that write alike, so it needs no feature level.
 */
public record AclResets(MemberCore core) {
    /** Submits the write that sets an ACL. Completes like {@link UnaryRequests#submitUnary}. */
    public CompletableFuture<ServerResponse> submit(Request.Write setAcl, Caller caller, long timeoutMs) {
        // Do not add the privileged identity for /zookeeper: it would bypass the check that keeps administrators from
        // locking themselves out.
        Caller writer = setAcl.target().equals(SystemPaths.ZOOKEEPER.value()) ? caller : caller.with(Caller.ACL_RESET);
        return core.pipeline()
                .unary()
                .submitUnary(new Request.Sync(), caller, timeoutMs)
                .thenCompose(synced -> {
                    if (synced.isRejected()) {
                        return CompletableFuture.completedFuture(synced);
                    }
                    MachineState state = core.state();
                    Reply.Rejection rejection = rejection(state, caller);
                    return rejection == null
                            ? core.pipeline().unary().submitUnary(setAcl, writer, timeoutMs)
                            : CompletableFuture.completedFuture(ServerResponse.at(state.zxid(), rejection));
                });
    }

    private static Reply.@Nullable Rejection rejection(MachineState state, Caller caller) {
        if (!state.accessOf(caller).isAdministrator(state.tree())) {
            return state.hasAdministrators()
                    ? noAuth("only an administrator can reset an ACL, and the caller lacks ADMIN on /zookeeper")
                    : Reply.Rejection.of(Administrators.operatorNeeded("resetting an ACL"), SystemPaths.ZOOKEEPER);
        }
        Caller withoutCredentials = new Caller(caller.identities().stream()
                .filter(identity -> identity.scheme().equals(Identity.IP))
                .toList());
        return !caller.isSuper() && state.accessOf(withoutCredentials).isAdministrator(state.tree())
                ? noAuth("an address is not enough to reset an ACL, and a client without credentials at the caller's"
                        + " address has ADMIN on /zookeeper")
                : null;
    }

    private static Reply.Rejection noAuth(String why) {
        return Reply.Rejection.of(
                new Denial(why, Permission.ADMIN, true, SystemPaths.ZOOKEEPER), SystemPaths.ZOOKEEPER);
    }
}
