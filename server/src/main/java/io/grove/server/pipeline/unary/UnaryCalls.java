package io.grove.server.pipeline.unary;

import io.grove.command.Command;
import io.grove.command.FeatureLevel;
import io.grove.command.Result;
import io.grove.command.WriteOrigin;
import io.grove.machine.Applied;
import io.grove.machine.Dispatch;
import io.grove.server.pipeline.checks.OperatorGate;
import io.grove.server.pipeline.checks.RequestRules;
import io.grove.server.pipeline.sessions.ClientSessions;
import io.grove.server.pipeline.sessions.Heartbeats;
import io.grove.server.read.AimedRead;
import io.grove.server.read.CostlyReads;
import io.grove.server.read.ReadPath;
import io.grove.server.read.Viewer;
import io.grove.server.request.Credential;
import io.grove.server.request.OpenSessionParams;
import io.grove.server.request.ReadOptions;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.request.RequestWeight;
import io.grove.server.request.ServerResponse;
import io.grove.server.shares.Owner;
import io.grove.server.state.LocalState;
import io.grove.server.write.ClientWrite;
import io.grove.server.write.WritePath;
import io.grove.tree.Caller;
import io.grove.tree.SessionId;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** Serves the requests that arrive outside of session streams. Thread-safe. */
final class UnaryCalls {
    /** The estimated memory size of a request that carries no data. */
    private static final long SMALL_REQUEST_BYTES = 256;
    /**
     * How long a heartbeat may wait for this member to catch up. It is short, because the session is renewed only
     * afterwards.
     */
    private static final long KEEP_ALIVE_WAIT_MS = 1_000;

    private final LocalState state;
    private final UnarySteps steps;
    private final UnaryWrites proposals;
    private final WritePath writes;
    private final ReadPath reads;
    private final ClientSessions sessions;
    private final Heartbeats heartbeats;

    UnaryCalls(
            LocalState state,
            UnarySteps steps,
            WritePath writes,
            ReadPath reads,
            ClientSessions sessions,
            Heartbeats heartbeats,
            OperatorGate gate) {
        this.state = state;
        this.steps = steps;
        this.proposals = new UnaryWrites(state, steps, writes, heartbeats.contact(), gate);
        this.writes = writes;
        this.reads = reads;
        this.sessions = sessions;
        this.heartbeats = heartbeats;
    }

    CompletableFuture<ServerResponse> submit(Request request, UnaryClient client, long timeoutMs) {
        return switch (request) {
            case Request.Write write -> write(write, client, timeoutMs);
            case Request.Read read -> read(read, client, timeoutMs);
            case Request.WhoAmI _ ->
                steps.completedWith(new Reply.CallerKnown(client.caller().identities()));
            case Request.Sync _ ->
                steps.atRoot(
                        ReadOptions.LINEARIZABLE,
                        steps.ordinary(client, RequestWeight.of(request)),
                        timeoutMs,
                        root -> ServerResponse.at(root.zxid(), new Reply.Synced()));
            case Request.AddWatch _,
                    Request.RemoveWatch _,
                    Request.RearmWatches _,
                    Request.FindWatch _,
                    Request.Elsewhere _,
                    Request.Authenticate _,
                    Request.Identified _,
                    Request.Malformed _ ->
                throw new IllegalStateException("RequestRules rejects a unary " + request.getClass());
        };
    }

    private CompletableFuture<ServerResponse> write(Request.Write write, UnaryClient client, long timeoutMs) {
        Credential owner = write.owner();
        Reply.Rejection rejection = RequestRules.checkOwner(write.command(), owner);
        if (rejection != null) {
            return steps.completedWith(rejection);
        }
        if (owner == null) {
            return proposeWrite(client, write.command(), timeoutMs);
        }
        Command owned = RequestRules.owned(write.command(), owner.sessionId());
        Supplier<CompletableFuture<ServerResponse>> proposal = write.number() == 0
                ? () -> proposeWrite(client, owned, timeoutMs)
                : () -> proposals.proposeNumbered(
                        client, new Request.Write(owned, owner, null, write.number()), timeoutMs);
        return steps.verified(owner, steps.ordinary(client, SMALL_REQUEST_BYTES), timeoutMs, proposal);
    }

    /** The outcome of a numbered write that its session, whose secret is verified, has already applied. */
    CompletableFuture<ServerResponse> firstResult(
            Request.Write write, SessionId session, UnaryClient client, long timeoutMs) {
        Command owned = RequestRules.owned(write.command(), session);
        WriteOrigin origin = writes.origin(WriteOrigin.Route.WRITE_CALL);
        ClientWrite repeated = new ClientWrite(state.current(), client.caller(), origin, owned);
        return proposals.sendNumbered(client, session, write.number(), repeated, timeoutMs);
    }

    private CompletableFuture<ServerResponse> proposeWrite(UnaryClient client, Command command, long timeoutMs) {
        return proposals.propose(writes.sessionless(), client, command, timeoutMs, Reply::of);
    }

    private CompletableFuture<ServerResponse> read(Request.Read read, UnaryClient client, long timeoutMs) {
        Credential owner = read.owner();
        Viewer viewer = new Viewer(owner == null ? SessionId.NONE : owner.sessionId(), client.caller());
        Supplier<CompletableFuture<ServerResponse>> response = () -> read(read, viewer, client, timeoutMs);
        return owner == null
                ? response.get()
                : steps.verified(owner, steps.ordinary(client, SMALL_REQUEST_BYTES), timeoutMs, response);
    }

    private CompletableFuture<ServerResponse> read(
            Request.Read read, Viewer viewer, UnaryClient client, long timeoutMs) {
        return steps.atRoot(read.options(), steps.ofRead(client, read), timeoutMs, (root, capacity, future) -> {
            AimedRead aimed = reads.aim(root, read, viewer, client.owner());
            if (!reads.costly().isCostly(aimed)) {
                future.complete(aimed.response());
            } else if (capacity.admits(future)) {
                submitCostly(aimed, client.owner(), timeoutMs, future);
            }
        });
    }

    private void submitCostly(AimedRead aimed, Owner owner, long timeoutMs, CompletableFuture<ServerResponse> future) {
        Reply.Rejection rejection = reads.costly().check(owner, aimed);
        if (rejection != null) {
            steps.reject(future, rejection);
            return;
        }
        reads.costly().submit(new CostlyReads.Requester(owner, () -> !future.isDone(), future::complete), aimed);
        steps.giveUpAfter(timeoutMs, future, CostlyReads::tooLate);
    }

    CompletableFuture<ServerResponse> openSession(OpenSessionParams params, UnaryClient client, long timeoutMs) {
        Object slotKey = new Object();
        Reply.Rejection rejection = sessions.admit(params, slotKey, client.owner(), client.caller());
        if (rejection != null) {
            return steps.completedWith(rejection);
        }
        byte[] secret = sessions.secret(params);
        Command.OpenSession opening = sessions.opening(params, secret);
        Function<Applied, Reply> reply = applied -> {
            sessions.slots().release(slotKey);
            Result.SessionAttached opened = (Result.SessionAttached) applied.result();
            if (applied.next().sessions().find(opened.sessionId()) != null) {
                sessions.slots().own(opened.sessionId(), client.owner());
            }
            return new Reply.SessionOpened(opened.sessionId(), secret, opened.timeoutMs());
        };
        CompletableFuture<ServerResponse> future =
                proposals.propose(writes.internal(), client, opening, timeoutMs, reply);
        CompletableFuture<ServerResponse> _ =
                future.whenComplete((response, failure) -> sessions.slots().release(slotKey));
        return future;
    }

    /**
     * Processes a heartbeat. It never waits for admission, so that a flood of requests expires no session; heartbeats
     * have a limit of their own.
     */
    CompletableFuture<ServerResponse> keepAlive(Credential credential, long timeoutMs) {
        if (!heartbeats.contact().isInContact()) {
            heartbeats.received(credential);
            return steps.completedWith(Reply.Rejection.of(
                    RejectionReason.NO_LEADER,
                    "this member has lost contact with the ensemble: send keep-alives to another member"));
        }
        long waitMs = Math.min(timeoutMs, KEEP_ALIVE_WAIT_MS);
        return steps.verified(credential, future -> true, waitMs, () -> heartbeats.keepAlive(credential.sessionId()));
    }

    CompletableFuture<ServerResponse> closeSession(Credential credential, UnaryClient client, long timeoutMs) {
        Command close = new Command.CloseSession(credential.sessionId(), Command.CloseReason.CLIENT, 0);
        return steps.verifiedEvenIfRevoked(
                credential,
                steps.ordinary(client, SMALL_REQUEST_BYTES),
                timeoutMs,
                () -> proposals.propose(writes.internal(), client, close, timeoutMs, UnaryCalls::closed));
    }

    CompletableFuture<ServerResponse> killSession(
            SessionId sessionId, boolean isNow, UnaryClient client, long timeoutMs) {
        // Only sessions that were migrated from ZooKeeper have a negative id.
        if (sessionId.value() < 0 && !state.current().move().isFinished()) {
            String why = "session_id is negative; only moved sessions have such ids";
            return steps.completedWith(heartbeats.contact().ifCurrent(Reply.Rejection.badArguments(why)));
        }
        if (isNow) {
            Command kill = new Command.CloseSession(sessionId, Command.CloseReason.KILLED, 0);
            return proposals.propose(writes.internal(), client, kill, timeoutMs, UnaryCalls::closed);
        }
        Command revoke = new Command.CloseSession(sessionId, Command.CloseReason.REVOKED, 0);
        return atFeatureLevel(revoke, "killing a session without `--now`", client, timeoutMs, UnaryCalls::closed);
    }

    CompletableFuture<ServerResponse> raiseFeatureLevel(int level, UnaryClient client, long timeoutMs) {
        return proposals.propose(
                writes.internal(), client, new Command.RaiseFeatureLevel(level), timeoutMs, _ -> new Reply.Synced());
    }

    CompletableFuture<ServerResponse> markTime(long timeoutMs) {
        return proposals.propose(
                writes.internal(), new UnaryClient(Caller.ENSEMBLE), new Command.Barrier(), timeoutMs, Reply::of);
    }

    /**
     * Proposes a command only if the ensemble has reached its feature level, because members of earlier versions could
     * not read it in the log.
     */
    CompletableFuture<ServerResponse> atFeatureLevel(Command change, String what, UnaryClient client, long timeoutMs) {
        return atFeatureLevel(change, what, client, timeoutMs, Reply::of);
    }

    private CompletableFuture<ServerResponse> atFeatureLevel(
            Command change, String what, UnaryClient client, long timeoutMs, Function<Applied, Reply> replyTo) {
        int level = Dispatch.feature(change).level();
        return steps.afterCheck(
                steps.ordinary(client, change.encodedBytesMax()),
                timeoutMs,
                root -> root.featureLevel() >= level
                        ? null
                        : Reply.Rejection.belowLevel(
                                root.zxid(),
                                RejectionReason.UPGRADE_NOT_FINISHED,
                                FeatureLevel.notReached(what, level)),
                () -> proposals.propose(writes.internal(), client, change, timeoutMs, replyTo));
    }

    private static Reply closed(Applied applied) {
        return new Reply.SessionClosed();
    }
}
