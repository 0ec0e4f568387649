package io.grove.client.spring;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grove.client.Child;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.SessionInfo;
import io.grove.client.SessionState;
import io.grove.client.Stat;
import io.grove.client.recipe.LastingClient;
import io.grove.client.recipe.LeaderElection;
import io.grove.client.recipe.LeaderElection.Leadership;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Campaigns in one election in each session, and again after each loss of leadership or failed attempt. Until the
 * election's first answer, but for at most 10 s, it does not claim that this instance is not the
 * leader. Thread-safe.
 */
final class Candidacy {
    private static final Logger LOG = LoggerFactory.getLogger(Candidacy.class);
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(10);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
    private static final int FAILURES_PER_LOG_LINE = 30;

    private final String path;
    private final ApplicationName name;

    /** Completes with the first answer, or at the time limit. */
    private final CompletableFuture<Void> waitIsOver = new CompletableFuture<>();

    /** Whether this instance has been elected, has been behind another, or has been rejected. */
    private volatile boolean isAnswered;

    private final AtomicInteger failuresInARow = new AtomicInteger();
    private volatile @Nullable Leadership leadership;

    /** The client of the last campaign; null if a test has replaced the {@link LastingClient} by a mock. */
    private volatile @Nullable GroveClient current;

    Candidacy(LastingClient client, String path, ApplicationName name) {
        this.path = path;
        this.name = name;
        Timers.unlessDone(waitIsOver, ANSWER_LIMIT, () -> waitIsOver.complete(null));
        client.onSession(this::campaign);
    }

    /** This instance's leadership, if that is certain. */
    Optional<Leadership> leadership() {
        // The answer arrives on the callback thread, so that thread cannot wait for it.
        GroveClient session = current;
        if (session != null && !session.onCallbackThread()) {
            waitIsOver.join();
        }
        return Optional.ofNullable(leadership).filter(Leadership::isCertain);
    }

    /**
     * Waits for the first answer. Throws {@link SetupException} if the client has given up, for example because of a
     * wrong credential: this instance would never lead. An ensemble that is unreachable may just be down.
     */
    void requireUsable() {
        GroveClient session = current;
        if (session == null) {
            return;
        }
        waitIsOver.join();
        boolean isClosed = session.state() == SessionState.CLOSED;
        String problem = session.connectionProblem().orElse("the member has not responded");
        if (isClosed) {
            throw new SetupException("cannot join the election " + path + ": " + problem);
        }
        if (!isAnswered) {
            LOG.error(
                    "event=election_unanswered path={} reason=\"{}\": @LeaderOnly methods are skipped until this"
                            + " instance is connected and elected",
                    path,
                    problem);
        }
    }

    private void campaign(GroveClient session) {
        current = session;
        CompletableFuture<Leadership> campaign =
                new LeaderElection(session, path, name.toString().getBytes(UTF_8)).campaign();
        var _ = campaign.whenComplete((won, failure) -> {
            if (failure == null) {
                elected(session, won);
            } else {
                failed(session, failure instanceof CompletionException ? failure.getCause() : failure);
            }
            answered();
        });
        // A session's requests take effect in order, so this read sees the candidate's znode.
        var unusedRead = name.inspect(session.patient(), path).thenAccept(candidates -> {
            if (isBehindAnother(session, candidates)) {
                joined();
                answered();
            }
        });
    }

    private void answered() {
        isAnswered = true;
        waitIsOver.complete(null);
    }

    private static boolean isBehindAnother(GroveClient session, List<Child> candidates) {
        long own = session.session().map(SessionInfo::id).orElse(0L);
        List<Long> owners = candidates.stream()
                .flatMap(candidate -> candidate.stat().stream())
                .sorted(Comparator.comparingLong(Stat::czxid))
                .map(Stat::ephemeralOwner)
                .toList();
        return owners.indexOf(own) > 0;
    }

    private void elected(GroveClient session, Leadership won) {
        joined();
        leadership = won;
        var _ = won.lost().thenCompose(lost -> won.resign()).whenComplete((done, failure) -> campaignAgain(session));
    }

    private void joined() {
        if (failuresInARow.getAndSet(0) > 0) {
            LOG.warn("event=candidate_again path={}", path);
        }
    }

    /** The client itself logs why a session has ended. */
    private void failed(GroveClient session, @Nullable Throwable failure) {
        if (!isOpen(session) || (failure instanceof GroveException known && known.reason() == Reason.CLOSED)) {
            return;
        }
        if (failuresInARow.getAndIncrement() % FAILURES_PER_LOG_LINE == 0) {
            LOG.error(
                    "event=not_a_candidate path={} reason=\"{}\": @LeaderOnly methods are skipped; trying again",
                    path,
                    failure instanceof GroveException known ? known.getMessage() : String.valueOf(failure));
        }
        Timers.run(RETRY_DELAY, () -> campaignAgain(session));
    }

    private static boolean isOpen(GroveClient session) {
        return session.state() != SessionState.EXPIRED && session.state() != SessionState.CLOSED;
    }

    private void campaignAgain(GroveClient session) {
        if (isOpen(session)) {
            campaign(session);
        }
    }
}
