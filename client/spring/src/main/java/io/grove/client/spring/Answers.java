package io.grove.client.spring;

import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.recipe.DistributedLock;
import io.grove.client.recipe.DistributedLock.Held;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Limits the starter's waits for the ensemble, and explains a missing answer. */
final class Answers {
    static final Duration LIMIT = Duration.ofSeconds(10);

    private Answers() {}

    /**
     * Takes the lock if it is free, regardless of interrupts; empty if the ensemble says that it is taken. Throws
     * {@link GroveException} if the ensemble rejects the attempt, or does not answer within {@link #LIMIT}.
     */
    static Optional<Held> lockIfFree(GroveClient session, String path, ApplicationName name) {
        CompletableFuture<Optional<Held>> attempt =
                new DistributedLock(session, path).withName(name.toString()).tryAcquireAsync();
        Timers.unlessDone(
                attempt,
                LIMIT,
                () -> attempt.completeExceptionally(new GroveException(
                        Reason.REQUEST_TIMEOUT, "no answer about the lock " + path + "; " + whyMissing(session))));
        try {
            return attempt.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof GroveException cause ? cause.rethrown() : e;
        }
    }

    /** Why this client has no answer, with the addresses. */
    static String whyMissing(GroveClient session) {
        return session.connectionProblem()
                .or(() -> session.session().map(open -> "member " + open.member() + " has not responded"))
                .orElse("no member has responded");
    }
}
