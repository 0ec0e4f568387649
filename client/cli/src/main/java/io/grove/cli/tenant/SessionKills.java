package io.grove.cli.tenant;

import static io.grove.cli.ConnectedCommand.await;

import io.grove.client.GroveAdmin;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Ends the sessions of a frozen tenant. The ensemble waits only for those with ephemerals outside the tenant. */
final class SessionKills {
    private static final int KILLS_AT_ONCE = 32;

    private SessionKills() {}

    /** Returns when all these sessions are closed. It kills all of them before it waits, so their leases overlap. */
    static void killAll(GroveAdmin admin, List<Long> sessions, Consumer<String> progress) {
        List<Long> pending = new ArrayList<>();
        for (int first = 0; first < sessions.size(); first += KILLS_AT_ONCE) {
            List<Long> batch = sessions.subList(first, Math.min(first + KILLS_AT_ONCE, sessions.size()));
            List<CompletableFuture<Boolean>> kills =
                    batch.stream().map(session -> begin(admin, session)).toList();
            for (int i = 0; i < batch.size(); i++) {
                if (awaitUnlessClosed(kills.get(i), false)) {
                    pending.add(batch.get(i));
                }
            }
        }
        if (!pending.isEmpty()) {
            progress.accept("Waiting for the leases of sessions that have ephemerals outside the tenant.");
            pending.forEach(session -> awaitUnlessClosed(admin.killSession(session), 0L));
        }
    }

    /** The tenant is already frozen, so the move continues even if the ensemble's feature level allows no wait. */
    private static CompletableFuture<Boolean> begin(GroveAdmin admin, long session) {
        return admin.beginKillSession(session)
                .exceptionallyCompose(
                        failure -> failure instanceof GroveException e && e.reason() == Reason.UPGRADE_NOT_FINISHED
                                ? admin.killSessionNow(session).thenApply(zxid -> false)
                                : CompletableFuture.failedFuture(failure));
    }

    private static <T> T awaitUnlessClosed(CompletableFuture<T> kill, T ifClosed) {
        try {
            return await(kill);
        } catch (GroveException e) {
            if (e.reason() != Reason.SESSION_EXPIRED) {
                throw e;
            }
            return ifClosed;
        }
    }
}
