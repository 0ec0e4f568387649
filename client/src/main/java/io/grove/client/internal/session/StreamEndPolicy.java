package io.grove.client.internal.session;

import io.grove.client.internal.session.SessionLifecycle.Event;
import io.grove.client.internal.transport.Moment;
import io.grove.client.internal.transport.StreamEnd;

/** Decides what the end of a stream means for the session. Used on the loop. */
final class StreamEndPolicy {

    private final MemberSearch search;
    private final SessionHandshake handshake;
    private final Closing closing;

    StreamEndPolicy(MemberSearch search, SessionHandshake handshake, Closing closing) {
        this.search = search;
        this.handshake = handshake;
        this.closing = closing;
    }

    /**
     * Maps a stream end to a session event. The {@link MemberSearch} must already have been notified of the end.
     *
     * @param wasServed whether the member had opened or attached the session
     */
    Event meaning(StreamEnd end, boolean wasServed, Moment now) {
        return switch (end.error().reason()) {
            case SESSION_EXPIRED, WRONG_SECRET -> wasServed ? Event.GONE : attachDenied(now);
            case BAD_ARGUMENTS -> rejected();
            case TLS_FAILED, UNIMPLEMENTED -> search.isHopeless() ? rejected() : Event.BROKEN;
            default -> Event.BROKEN;
        };
    }

    private Event attachDenied(Moment now) {
        if (!handshake.hasSession() || !search.isSessionGone(now)) {
            return Event.BROKEN;
        }
        return closing.wasSent() ? Event.CLOSE_ASKED : Event.GONE;
    }

    /** A rejection is final only without a session; an existing session may still continue at another member. */
    private Event rejected() {
        return handshake.hasSession() ? Event.BROKEN : Event.REFUSED;
    }
}
