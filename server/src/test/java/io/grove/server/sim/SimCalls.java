package io.grove.server.sim;

import io.grove.api.internal.lock.LockNote;
import io.grove.command.Command;
import io.grove.server.longpoll.CallContext;
import io.grove.server.longpoll.LockCall;
import io.grove.server.longpoll.LockClaim;
import io.grove.server.longpoll.PollCall;
import io.grove.server.longpoll.Recipe;
import io.grove.server.longpoll.UnlockCall;
import io.grove.server.pipeline.checks.Proof;
import io.grove.server.request.Consistency;
import io.grove.server.request.Credential;
import io.grove.server.request.Departure;
import io.grove.server.request.OpenSessionParams;
import io.grove.server.request.Query;
import io.grove.server.request.ReadOptions;
import io.grove.server.request.Request;
import io.grove.server.request.ServerResponse;
import io.grove.server.watch.Watch;
import io.grove.server.watch.WatchMode;
import io.grove.tree.Acl;
import io.grove.tree.Caller;
import io.grove.tree.ZnodePath;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** The unary calls of an anonymous client at one simulated member. */
record SimCalls(SimNode node) {
    static final long TIMEOUT_MS = 1_000;

    static LockClaim claim(Credential session, String path, int permits) {
        return new LockClaim(session, new ZnodePath(path), Recipe.LOCK, new LockNote(permits, ""), Acl.OPEN);
    }

    CompletableFuture<ServerResponse> open() {
        OpenSessionParams params = new OpenSessionParams(SimEnsemble.SESSION_TIMEOUT_MS, "test", Map.of());
        return node.core().pipeline().unary().openSession(params, Caller.ANONYMOUS, TIMEOUT_MS);
    }

    CompletableFuture<ServerResponse> heartbeat(Credential session) {
        return node.core().pipeline().unary().keepAlive(session, TIMEOUT_MS);
    }

    CompletableFuture<ServerResponse> close(Credential session) {
        return node.core().pipeline().unary().closeSession(session, Caller.ANONYMOUS, TIMEOUT_MS);
    }

    CompletableFuture<ServerResponse> lock(LockClaim claim, long waitMs) {
        return new LockCall(context(), claim, node.clock()).start(waitMs);
    }

    CompletableFuture<ServerResponse> unlock(LockClaim claim, long token) {
        return new UnlockCall(context(), claim.session(), claim.queue(), token).start();
    }

    CompletableFuture<ServerResponse> holders(String path) {
        Request read = new Request.Read(
                new Query.LockHolders(new ZnodePath(path)), new ReadOptions(Consistency.LINEARIZABLE, 0));
        return node.core().pipeline().unary().submitUnary(read, Caller.ANONYMOUS, TIMEOUT_MS);
    }

    CompletableFuture<ServerResponse> poll(String path, long fromZxid, long waitMs) {
        Watch watch = new Watch(1, new ZnodePath(path), WatchMode.PERSISTENT_RECURSIVE);
        return new PollCall(context(), watch, OptionalLong.of(fromZxid)).start(waitMs);
    }

    /** Write number 0 means an ordinary, unnumbered unary write. */
    CompletableFuture<ServerResponse> write(Credential session, long number, Command command) {
        Request write = new Request.Write(command, session, null, number);
        return node.core().pipeline().unary().submitUnary(write, Caller.ANONYMOUS, TIMEOUT_MS);
    }

    CallContext context() {
        return new CallContext(
                node.core(),
                node.clock(),
                node.clock(),
                Caller.ANONYMOUS,
                Proof.NONE,
                this,
                Departure.NEVER,
                TIMEOUT_MS);
    }
}
