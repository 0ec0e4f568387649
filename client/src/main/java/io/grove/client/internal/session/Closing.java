package io.grove.client.internal.session;

import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;

/**
 * How a client ends after the program has closed it. Earlier requests are still completed and the session is closed,
 * even if there is no connection at the moment, as long as a member can be reached: until a time limit, or until every
 * address has failed. A session with ephemerals or waiting requests also keeps trying while its lease lasts, so that a
 * proxy's restart does not strand its locks. Used on the loop.
 */
final class Closing {
    private boolean isAsked;
    private boolean wasSent;
    private boolean isSentOnStream;
    private int triedInVain;

    /** The program has closed the client; returns whether this is the first time. */
    boolean ask() {
        boolean isFirst = !isAsked;
        isAsked = true;
        return isFirst;
    }

    boolean isAsked() {
        return isAsked;
    }

    /** Close was sent to a member. */
    void sent() {
        wasSent = true;
        isSentOnStream = true;
    }

    /** The next stream has to carry Close again. */
    void streamEnded() {
        isSentOnStream = false;
    }

    boolean isSentOnStream() {
        return isSentOnStream;
    }

    /** Whether this client itself may have ended the session. */
    boolean wasSent() {
        return wasSent;
    }

    /** A connection to a member failed, or the member ended the stream before it served the session. */
    void failed(GroveException problem) {
        boolean isReachable = problem.reason() != Reason.REQUEST_TIMEOUT && problem.reason() != Reason.TLS_FAILED;
        triedInVain = !isAsked || isReachable ? 0 : triedInVain + 1;
    }

    /** Whether a member may still be reachable, if this number of attempts tries all addresses. */
    boolean isWorthTrying(int round) {
        return triedInVain < round;
    }
}
