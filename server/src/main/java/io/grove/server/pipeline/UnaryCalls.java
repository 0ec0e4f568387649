package io.grove.server.pipeline;

import io.grove.command.Command;
import io.grove.command.FeatureLevel;
import io.grove.command.Result;
import io.grove.machine.Applied;
import io.grove.machine.Denials;
import io.grove.machine.Dispatch;
import io.grove.machine.MachineState;
import io.grove.machine.StandIn;
import io.grove.server.read.AimedRead;
import io.grove.server.read.ContactMonitor;
import io.grove.server.read.CostlyReads;
import io.grove.server.read.ReadPath;
import io.grove.server.read.Viewer;
import io.grove.server.request.Answer;
import io.grove.server.request.Consistency;
import io.grove.server.request.Credential;
import io.grove.server.request.OpenSessionParams;
import io.grove.server.request.ReadOptions;
import io.grove.server.request.RefusalReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.request.RequestWeight;
import io.grove.server.session.SecretHash;
import io.grove.server.shares.Owner;
import io.grove.server.state.LocalState;
import io.grove.server.tenant.Bill;
import io.grove.server.tenant.Billing;
import io.grove.server.tenant.Throttle;
import io.grove.server.tenant.Ticket;
import io.grove.server.time.ScheduledTask;
import io.grove.server.time.Scheduler;
import io.grove.server.write.InternalSession;
import io.grove.server.write.WritePath;
import io.grove.session.Session;
import io.grove.tree.Caller;
import io.grove.tree.SessionId;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Requests that stand alone. Their writes are writes of the member's own sessions. A caller whose time is over gets
 * NO_LEADER when its write was not proposed, OUTCOME_UNKNOWN when it was. Thread-safe.
 */
final class UnaryCalls {
    static final ReadOptions LINEARIZABLE = new ReadOptions(Consistency.LINEARIZABLE, 0);
    /** Weight of a request that carries no data. */
    private static final long SMALL_REQUEST_BYTES = 256;
    /** A heartbeat renews its session after it has waited for this member to catch up, so it must not wait long. */
    private static final long KEEP_ALIVE_WAIT_MS = 1_000;

    private final LocalState state;
    private final AdmissionController admission;
    private final WritePath writes;
    private final ReadPath reads;
    private final ClientSessions sessions;
    private final Heartbeats heartbeats;
    private final Throttle throttle;
    private final Scheduler scheduler;

    /** The sender of a request: its identities, and the owner of the room that the request takes. */
    record Client(Caller caller, Owner owner) {
        Client(Caller caller, Object connection) {
            this(caller, Owner.of(caller, connection));
        }

        Client(Caller caller) {
            this(caller, Owner.ANY_CONNECTION);
        }
    }

    UnaryCalls(
            LocalState state,
            AdmissionController admission,
            WritePath writes,
            ReadPath reads,
            ClientSessions sessions,
            Heartbeats heartbeats,
            Throttle throttle,
            Scheduler scheduler) {
        this.state = state;
        this.admission = admission;
        this.writes = writes;
        this.reads = reads;
        this.sessions = sessions;
        this.heartbeats = heartbeats;
        this.throttle = throttle;
        this.scheduler = scheduler;
    }

    CompletableFuture<Answer> submit(Request request, Client client, long timeoutMs) {
        if (request instanceof Request.Write write) {
            return write(write, client, timeoutMs);
        }
        if (request instanceof Request.Read read) {
            return read(read, client, timeoutMs);
        }
        if (request instanceof Request.WhoAmI) {
            return answered(new Reply.CallerKnown(client.caller().identities()));
        }
        return atRoot(
                LINEARIZABLE,
                ordinary(client, RequestWeight.of(request)),
                timeoutMs,
                root -> Answer.at(root.zxid(), new Reply.Synced()));
    }

    private CompletableFuture<Answer> write(Request.Write write, Client client, long timeoutMs) {
        Credential owner = write.owner();
        Reply.Refusal refusal = RequestRules.checkOwner(write.command(), owner);
        if (refusal != null) {
            return answered(refusal);
        }
        if (owner == null) {
            return proposeWrite(client, write.command(), timeoutMs);
        }
        Command owned = RequestRules.owned(write.command(), owner.sessionId());
        return verified(
                owner, ordinary(client, SMALL_REQUEST_BYTES), timeoutMs, () -> proposeWrite(client, owned, timeoutMs));
    }

    private CompletableFuture<Answer> proposeWrite(Client client, Command command, long timeoutMs) {
        return propose(writes.sessionless(), client, command, timeoutMs, Reply::of);
    }

    private CompletableFuture<Answer> read(Request.Read read, Client client, long timeoutMs) {
        Credential owner = read.owner();
        Viewer viewer = new Viewer(owner == null ? SessionId.NONE : owner.sessionId(), client.caller());
        Supplier<CompletableFuture<Answer>> answer = () -> read(read, viewer, client, timeoutMs);
        return owner == null ? answer.get() : verified(owner, ordinary(client, SMALL_REQUEST_BYTES), timeoutMs, answer);
    }

    private CompletableFuture<Answer> read(Request.Read read, Viewer viewer, Client client, long timeoutMs) {
        Room ordinary = ordinary(client, RequestWeight.of(read));
        return atRoot(read.options(), ordinary, timeoutMs, (root, room, future) -> {
            AimedRead aimed = reads.aim(root, read, viewer, client.owner());
            if (!reads.costly().isCostly(aimed)) {
                future.complete(aimed.answer());
            } else if (room.takes(future)) {
                answerInTurn(aimed, client.owner(), timeoutMs, future);
            }
        });
    }

    private void answerInTurn(AimedRead aimed, Owner owner, long timeoutMs, CompletableFuture<Answer> future) {
        Reply.Refusal refusal = reads.costly().check(owner, aimed);
        if (refusal != null) {
            refuse(future, refusal);
            return;
        }
        reads.costly().submit(new CostlyReads.Asker(owner, () -> !future.isDone(), future::complete), aimed);
        giveUpAfter(timeoutMs, future, CostlyReads::tooLate);
    }

    CompletableFuture<Answer> openSession(OpenSessionParams params, Client client, long timeoutMs) {
        Object place = new Object();
        Reply.Refusal refusal = sessions.admit(params, place, client.owner(), client.caller());
        if (refusal != null) {
            return answered(refusal);
        }
        byte[] secret = sessions.secret(params);
        Command.OpenSession opening = sessions.opening(params, secret);
        Function<Applied, Reply> reply = applied -> {
            sessions.slots().release(place);
            if (!(applied.result() instanceof Result.SessionAttached opened)) {
                return Reply.of(applied);
            }
            if (applied.next().sessions().find(opened.sessionId()) != null) {
                sessions.slots().own(opened.sessionId(), client.owner());
            }
            return new Reply.SessionOpened(opened.sessionId(), secret, opened.timeoutMs());
        };
        CompletableFuture<Answer> future = propose(writes.internal(), client, opening, timeoutMs, reply);
        CompletableFuture<Answer> unused =
                future.whenComplete((answer, failure) -> sessions.slots().release(place));
        return future;
    }

    /**
     * Processes a heartbeat. It never waits for room, so that a flood of requests expires no session; heartbeats
     * have a limit of their own.
     */
    CompletableFuture<Answer> keepAlive(Credential credential, long timeoutMs) {
        if (!heartbeats.contact().isInContact()) {
            heartbeats.received(credential);
            return answered(Reply.Refusal.of(
                    RefusalReason.NO_LEADER,
                    "this member has lost contact with the ensemble: send keep-alives to another member"));
        }
        long waitMs = Math.min(timeoutMs, KEEP_ALIVE_WAIT_MS);
        return verified(credential, future -> true, waitMs, () -> heartbeats.keepAlive(credential.sessionId()));
    }

    CompletableFuture<Answer> closeSession(Credential credential, Client client, long timeoutMs) {
        Command close = new Command.CloseSession(credential.sessionId(), Command.CloseReason.CLIENT, 0);
        return verified(
                credential,
                ordinary(client, SMALL_REQUEST_BYTES),
                timeoutMs,
                () -> propose(writes.internal(), client, close, timeoutMs, UnaryCalls::closed));
    }

    CompletableFuture<Answer> killSession(SessionId sessionId, Client client, long timeoutMs) {
        // Members of earlier versions cannot read such an id in the log.
        if (sessionId.value() < 0 && !state.current().move().isFinished()) {
            String why = "session_id is negative; only moved sessions have such ids";
            return answered(heartbeats.contact().ifCurrent(Reply.Refusal.badArguments(why)));
        }
        Command kill = new Command.CloseSession(sessionId, Command.CloseReason.KILLED, 0);
        return propose(writes.internal(), client, kill, timeoutMs, UnaryCalls::closed);
    }

    CompletableFuture<Answer> raiseFeatureLevel(int level, Client client, long timeoutMs) {
        return propose(
                writes.internal(),
                client,
                new Command.RaiseFeatureLevel(level),
                timeoutMs,
                applied -> applied.result() instanceof Result.Done ? new Reply.Synced() : Reply.of(applied));
    }

    CompletableFuture<Answer> markTime(long timeoutMs) {
        return propose(writes.internal(), new Client(Caller.ENSEMBLE), new Command.Barrier(), timeoutMs, Reply::of);
    }

    /** Members of earlier versions cannot read these commands, so they must not reach the log before their level. */
    CompletableFuture<Answer> atFeatureLevel(Command change, String what, Client client, long timeoutMs) {
        int level = Dispatch.feature(change).level();
        return afterCheck(
                ordinary(client, change.encodedBytesMax()),
                timeoutMs,
                root -> root.featureLevel() >= level
                        ? null
                        : Reply.Refusal.belowLevel(
                                root.zxid(), RefusalReason.UPGRADE_NOT_FINISHED, FeatureLevel.notReached(what, level)),
                () -> propose(writes.internal(), client, change, timeoutMs, Reply::of));
    }

    private static Reply closed(Applied applied) {
        return applied.result() instanceof Result.Done ? new Reply.SessionClosed() : Reply.of(applied);
    }

    /**
     * Continues if the credential is right. A session that is not known here may be too new: checks again with
     * a linearizable read.
     */
    private CompletableFuture<Answer> verified(
            Credential credential, Room room, long timeoutMs, Supplier<CompletableFuture<Answer>> then) {
        Session session = state.current().sessions().find(credential.sessionId());
        if (session != null) {
            Reply.Refusal refusal = check(session, credential);
            return refusal == null ? then.get() : answered(refusal);
        }
        return afterCheck(
                room, timeoutMs, root -> check(root.sessions().find(credential.sessionId()), credential), then);
    }

    private static Reply.@Nullable Refusal check(@Nullable Session session, Credential credential) {
        if (session == null) {
            return KeepAliveCall.expired(credential.sessionId());
        }
        return SecretHash.matches(session.secretHash(), credential.secret())
                ? null
                : Reply.Refusal.of(
                        RefusalReason.WRONG_SECRET, "the secret does not belong to session " + credential.sessionId());
    }

    /** Continues when the rate limits of a bill allow it. The request takes room meanwhile. */
    CompletableFuture<Answer> inTurn(Bill bill, Client client, long bytes, Supplier<CompletableFuture<Answer>> then) {
        Reply.Refusal noRoom = admission.admit(client.owner(), bytes);
        if (noRoom != null) {
            return answered(noRoom);
        }
        CompletableFuture<Reply.@Nullable Refusal> turn = new CompletableFuture<>();
        Consumer<Reply.@Nullable Refusal> end = refusal -> {
            admission.release(client.owner(), bytes);
            turn.complete(refusal);
        };
        state.locked(() -> {
            Ticket ticket = throttle.pass(bill, client.owner(), false);
            if (ticket == null) {
                end.accept(null);
            } else {
                ticket.then(end);
            }
        });
        return turn.thenCompose(late -> late == null ? then.get() : answered(late));
    }

    /** Proposes a command of a client in one of the member's sessions, or a stand-in if a trial shows it is denied. */
    private CompletableFuture<Answer> propose(
            InternalSession session, Client client, Command command, long timeoutMs, Function<Applied, Reply> replyTo) {
        Caller caller = state.current().access().withoutUnnamedGroups(client.caller());
        if (!caller.equals(client.caller()) && !heartbeats.contact().isInContact()) {
            // A newer policy may name the omitted groups, and the log would reject the write for good.
            return answered(ContactMonitor.BEHIND);
        }
        if (!Denials.isLikely(state.current(), client.caller(), command)) {
            return send(session, client, command, timeoutMs, replyTo);
        }
        Supplier<CompletableFuture<Answer>> tried = () -> {
            Applied trial = Denials.failedTrial(state.current(), client.caller(), command);
            return trial == null
                    ? send(session, client, command, timeoutMs, replyTo)
                    : send(session, client, StandIn.after(trial), timeoutMs, applied -> Reply.of(trial));
        };
        long bytes = command.encodedBytesMax();
        Bill whole = Billing.of(state.current(), client.caller(), "", new Request.Write(command, null));
        Bill bill = whole.kind() == Bill.Kind.DENIED ? whole : Bill.NONE; // TenantCalls has charged any other.
        CompletableFuture<Answer> future =
                inTurn(bill, client, bytes, () -> afterCheck(ordinary(client, bytes), timeoutMs, root -> null, tried));
        giveUpAfter(timeoutMs, future, UnaryCalls::outcomeUnknown);
        return future;
    }

    /** Continues unless a check of a linearizable root returns a refusal. */
    private CompletableFuture<Answer> afterCheck(
            Room room,
            long timeoutMs,
            Function<MachineState, Reply.@Nullable Refusal> check,
            Supplier<CompletableFuture<Answer>> then) {
        return atRoot(LINEARIZABLE, room, timeoutMs, root -> {
                    Reply.Refusal refusal = check.apply(root);
                    return Answer.at(root.zxid(), refusal == null ? new Reply.Synced() : refusal);
                })
                .thenCompose(checked -> checked.isRefused() ? CompletableFuture.completedFuture(checked) : then.get());
    }

    private CompletableFuture<Answer> send(
            InternalSession session, Client client, Command command, long timeoutMs, Function<Applied, Reply> replyTo) {
        CompletableFuture<Answer> future = new CompletableFuture<>();
        InternalSession.Write write = new InternalSession.Write(
                client.owner(),
                state.current().access().withoutUnnamedGroups(client.caller()),
                command,
                applied ->
                        future.complete(new Answer(applied.next().zxid(), applied.writeZxid(), replyTo.apply(applied))),
                () -> refuse(future, outcomeUnknown()));
        if (ordinary(client, command.encodedBytesMax()).takes(future)) {
            state.locked(() -> session.submit(write));
            giveUpAfter(timeoutMs, future, () -> session.withdraw(write) ? noLeader() : outcomeUnknown());
        }
        return future;
    }

    /** Answers from the current root once it is fresh enough. */
    private CompletableFuture<Answer> atRoot(
            ReadOptions options, Room room, long timeoutMs, Function<MachineState, Answer> answerAt) {
        return atRoot(options, room, timeoutMs, (root, unused, future) -> future.complete(answerAt.apply(root)));
    }

    /** Continues with the current root once it is fresh enough. */
    private CompletableFuture<Answer> atRoot(ReadOptions options, Room room, long timeoutMs, Step step) {
        MachineState current = state.current();
        CompletableFuture<Answer> future = new CompletableFuture<>();
        if (reads.gate().isOpen(options, current)) {
            step.go(current, room, future);
        } else if (room.takes(future)) {
            state.locked(() -> reads.gate()
                    .pass(
                            options,
                            timeoutMs,
                            root -> step.go(root, taken -> true, future),
                            refusal -> refuse(future, refusal)));
        }
        return future;
    }

    /** Where a request waits. */
    @FunctionalInterface
    private interface Room {
        /** Takes a request in until its future is complete, or completes it with the refusal. */
        boolean takes(CompletableFuture<Answer> future);
    }

    /** What a request does with a root that is fresh enough. */
    @FunctionalInterface
    private interface Step {
        /** Completes the future, now or later; in the latter case it needs room. */
        void go(MachineState root, Room room, CompletableFuture<Answer> future);
    }

    /** The room that the requests of one owner share. */
    private Room ordinary(Client client, long bytes) {
        return future -> {
            Reply.Refusal refusal = admission.admit(client.owner(), bytes);
            if (refusal != null) {
                refuse(future, refusal);
                return false;
            }
            CompletableFuture<Answer> unused =
                    future.whenComplete((answer, failure) -> admission.release(client.owner(), bytes));
            return true;
        };
    }

    private void giveUpAfter(long timeoutMs, CompletableFuture<Answer> future, Supplier<Reply.Refusal> refusal) {
        ScheduledTask timer = scheduler.schedule(
                () -> state.locked(() -> {
                    if (!future.isDone()) {
                        refuse(future, refusal.get());
                    }
                }),
                timeoutMs);
        CompletableFuture<Answer> unused = future.whenComplete((answer, failure) -> timer.cancel());
    }

    private void refuse(CompletableFuture<Answer> future, Reply.Refusal refusal) {
        future.complete(Answer.at(state.current().zxid(), refusal));
    }

    private CompletableFuture<Answer> answered(Reply reply) {
        return CompletableFuture.completedFuture(Answer.at(state.current().zxid(), reply));
    }

    private static Reply.Refusal noLeader() {
        return Reply.Refusal.of(RefusalReason.NO_LEADER, "no leader accepted the write in time; nothing was done");
    }

    private static Reply.Refusal outcomeUnknown() {
        return Reply.Refusal.of(
                RefusalReason.OUTCOME_UNKNOWN,
                "the ensemble did not answer in time; the write may or may not be applied");
    }
}
