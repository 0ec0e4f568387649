package io.grove.client.recipe;

import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** Classifies failures of requests. */
final class Failures {
    private Failures() {}

    /** The original exception, without the wrapper that dependent futures add. */
    static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    static boolean is(@Nullable Throwable failure, Reason reason) {
        return failure != null && cause(failure) instanceof GroveException e && e.reason() == reason;
    }

    /** Returns this value if the failure has the expected reason; rethrows any other. */
    static <T> T without(Reason expected, Throwable failure, T instead) {
        if (is(failure, expected)) {
            return instead;
        }
        throw failure instanceof CompletionException e ? e : new CompletionException(failure);
    }

    /**
     * Whether the session has ended, or its client was closed: its ephemerals are deleted, or will be without further
     * requests.
     */
    static boolean isSessionOver(Throwable failure) {
        return is(failure, Reason.SESSION_EXPIRED) || is(failure, Reason.CLOSED);
    }

    /** Why this client gets no answer, with the addresses. */
    static String whyUnanswered(GroveClient client) {
        return client.connectionProblem()
                .or(() -> client.session()
                        .map(session -> "member " + session.member() + " is connected, but has not responded"))
                .orElse("no member has responded");
    }

    /** Whether the same request can succeed later without a change by a user. */
    static boolean isTemporary(Throwable failure) {
        return cause(failure) instanceof GroveException e
                && switch (e.reason()) {
                    case OVERLOADED, REQUEST_TIMEOUT, OUTCOME_UNKNOWN, NO_LEADER, STALE_READ_REFUSED, COMPACTED -> true;
                    default -> false;
                };
    }
}
