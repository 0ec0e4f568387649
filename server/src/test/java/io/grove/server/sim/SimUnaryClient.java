package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.api.internal.lock.LockNote;
import io.grove.command.Command;
import io.grove.command.Expected;
import io.grove.command.Result;
import io.grove.server.longpoll.LockClaim;
import io.grove.server.longpoll.Recipe;
import io.grove.server.request.Credential;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.ServerResponse;
import io.grove.tree.Acl;
import io.grove.tree.CreateMode;
import io.grove.tree.SessionId;
import io.grove.tree.ZnodePath;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A client that acquires a semaphore, writes under it and releases it, using unary calls. It retries each call at any
 * member until it gets a response. It also loses responses, sends duplicates that are still in flight when it moves on,
 * and has copies of {@code Lock} arrive late, even after {@code Unlock}.
 */
final class SimUnaryClient {
    static final String QUEUE = "/lock";
    static final int PERMITS = 2;

    private static final long WAIT_MS = 300;
    private static final int DELAY_DOUBLINGS = 11;
    private static final Set<RejectionReason> RETRYABLE = EnumSet.of(
            RejectionReason.NO_LEADER,
            RejectionReason.OUTCOME_UNKNOWN,
            RejectionReason.STALE_READ_REFUSED,
            RejectionReason.OVERLOADED);

    /** The names of the znodes that this client's acknowledged writes created. */
    final List<String> written = new ArrayList<>();

    private final SimEnsemble ensemble;
    private final String name;
    private LockClaim claim;
    private boolean hasContender;
    private long highestZxid;
    private long acquisitions;
    private long number;
    private long calls;
    private boolean isQuiet;
    private boolean isFinished;

    SimUnaryClient(SimEnsemble ensemble, String name) {
        this.ensemble = ensemble;
        this.name = name;
        open();
    }

    void quiet() {
        isQuiet = true;
    }

    boolean isFinished() {
        return isFinished;
    }

    private void open() {
        call(SimCalls::open, reply -> {
            Reply.SessionOpened opened = (Reply.SessionOpened) reply;
            number = 0;
            acquire(new Credential(opened.sessionId(), opened.secret()));
        });
    }

    /** Each acquisition has its own value, by which the test attributes contenders to acquisitions. */
    private void acquire(Credential session) {
        LockNote note = new LockNote(PERMITS, name + " " + ++acquisitions);
        claim = new LockClaim(session, new ZnodePath(QUEUE), Recipe.LOCK, note, Acl.OPEN).after(highestZxid);
        hasContender = false;
        lock();
    }

    private void lock() {
        LockClaim own = claim;
        call(at -> at.heartbeat(own.session()), renewed -> {
            sendLate(own);
            call(at -> at.lock(own, WAIT_MS), reply -> {
                hasContender = true;
                if (((Reply.Contender) reply).isHolder()) {
                    write((Reply.Contender) reply);
                } else {
                    lock();
                }
            });
        });
    }

    /** Short delays are as likely as long ones, so copies arrive in every phase of the following calls. */
    private void sendLate(LockClaim late) {
        int delayMs = ensemble.random.nextInt(2 << ensemble.random.nextInt(DELAY_DOUBLINGS));
        ensemble.time.schedule(
                () -> {
                    SimNode node = ensemble.anyNode();
                    node.clock().execute(() -> {
                        var _ = new SimCalls(node).lock(late, WAIT_MS);
                    });
                },
                delayMs);
    }

    private void write(Reply.Contender held) {
        Credential session = claim.session();
        long own = ++number;
        byte[] id = (name + " " + session.sessionId() + " " + own).getBytes(StandardCharsets.UTF_8);
        Command fenced = new Command.Multi(List.of(
                new Command.Check(held.znode(), new Expected(OptionalLong.empty(), OptionalLong.of(held.token()))),
                new Command.Create("/w-", id, CreateMode.PERSISTENT_SEQUENTIAL, SessionId.NONE)));
        call(at -> at.write(session, own, fenced), reply -> {
            Result.Committed committed = (Result.Committed) ((Reply.Written) reply).result();
            written.add(((Result.Created) committed.results().get(1)).path().substring(1));
            unlock(held);
        });
    }

    private void unlock(Reply.Contender held) {
        LockClaim own = claim;
        call(at -> at.unlock(own, held.token()), reply -> {
            assertThat(ensemble.oracle.state().tree().find(held.znode()))
                    .as("UNLOCKED_IS_GONE")
                    .matches(znode -> znode == null || znode.czxid() != held.token());
            if (isQuiet) {
                isFinished = true;
            } else {
                acquire(own.session());
            }
        });
    }

    private void call(Function<SimCalls, CompletableFuture<ServerResponse>> request, Consumer<Reply> then) {
        attempt(++calls, request, then);
    }

    private void attempt(
            long call, Function<SimCalls, CompletableFuture<ServerResponse>> request, Consumer<Reply> then) {
        if (call != calls) {
            return;
        }
        for (int copy = ensemble.random.nextInt(3) == 0 ? 2 : 1; copy > 0; copy--) {
            SimNode node = ensemble.anyNode();
            boolean isLost = ensemble.random.nextInt(8) == 0;
            node.clock().execute(() -> {
                // An exception in a future would be lost, so the response is handled outside of it.
                CompletableFuture<?> _ = request.apply(new SimCalls(node))
                        .thenAccept(response -> ensemble.time.execute(() -> {
                            if (!isLost && call == calls) {
                                onResponse(response, then);
                            }
                        }));
            });
        }
        ensemble.time.schedule(() -> attempt(call, request, then), WAIT_MS + 100);
    }

    private void onResponse(ServerResponse response, Consumer<Reply> then) {
        if (!(response.reply() instanceof Reply.Rejection rejection)) {
            calls++;
            highestZxid = Math.max(highestZxid, response.zxid());
            then.accept(response.reply());
        } else if (!hasContender && rejection.metadata().containsKey("after_zxid")) {
            // A member that has restored a snapshot does not know the deletions before it.
            claim = claim.after(Long.parseLong(rejection.metadata().get("after_zxid")));
            lock();
        } else if (!RETRYABLE.contains(rejection.reason())) {
            assertThat(rejection.reason()).as(rejection.message()).isEqualTo(RejectionReason.SESSION_EXPIRED);
            open();
        }
    }
}
