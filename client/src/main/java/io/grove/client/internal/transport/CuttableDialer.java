package io.grove.client.internal.transport;

import io.grove.api.v1.ConnectRequest;
import io.grove.api.v1.SessionCredential;
import io.grove.client.MemberAddress;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The dialer of one client, which a test can cut off from all members: its streams end, and no new stream opens until
 * {@link #restore} is called. Requests after a call of {@link #cut} do not reach the ensemble. Thread-safe.
 */
public final class CuttableDialer implements Dialer {
    private final Loop loop;
    private final Dialer dialer;

    // Reports the most recent stream as broken. That is enough, because a client has one stream at a time and ignores
    // the end of a stream that it has dropped. Used on the event loop.
    private Runnable breakLastStream = () -> {};
    private boolean isCut;

    public CuttableDialer(Loop loop, Dialer dialer) {
        this.loop = loop;
        this.dialer = dialer;
    }

    /** Cuts the client off; harmless when repeated. */
    public void cut() {
        loop.execute(() -> {
            isCut = true;
            breakLastStream.run();
        });
    }

    /** Lets the client connect again. */
    public void restore() {
        loop.execute(() -> isCut = false);
    }

    @Override
    public MemberStream dial(MemberAddress member, Listener listener, int frames) {
        MemberStream stream = isCut ? NONE : dialer.dial(member, listener, frames);
        breakLastStream = () -> listener.ended(StreamEnd.ofNetwork("is unreachable: a test has cut the connection"));
        if (isCut) {
            loop.execute(breakLastStream);
        }
        return stream;
    }

    @Override
    public void closeSession(MemberAddress member, SessionCredential session, long limitMs, Runnable done) {
        if (isCut) {
            done.run();
        } else {
            dialer.closeSession(member, session, limitMs, done);
        }
    }

    private static final MemberStream NONE = new MemberStream() {
        @Override
        public boolean isReady() {
            return false;
        }

        @Override
        public void send(ConnectRequest frame) {}

        @Override
        public void takeMore() {}

        @Override
        public void probe(Consumer<Optional<Boolean>> responded) {}

        @Override
        public void cancel() {}
    };
}
