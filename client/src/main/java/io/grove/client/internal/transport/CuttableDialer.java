package io.grove.client.internal.transport;

import io.grove.api.v1.ConnectRequest;
import io.grove.api.v1.ConnectResponse;
import io.grove.client.MemberAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The dialer of one client, which a test can cut off from all members: its streams end, and no new one opens until it
 * is mended. Requests after a call of {@link #cut} do not reach the ensemble. Thread-safe.
 */
public final class CuttableDialer implements Dialer {
    /** Used on the loop, like all below. */
    private final List<Stream> open = new ArrayList<>();

    private final Loop loop;
    private final Dialer dialer;
    private boolean isCut;

    public CuttableDialer(Loop loop, Dialer dialer) {
        this.loop = loop;
        this.dialer = dialer;
    }

    /** Cuts the client off; harmless when repeated. */
    public void cut() {
        loop.execute(() -> {
            isCut = true;
            List.copyOf(open).forEach(Stream::breakOff);
        });
    }

    /** Lets the client connect again. */
    public void mend() {
        loop.execute(() -> isCut = false);
    }

    @Override
    public MemberStream dial(MemberAddress member, Listener listener, int frames) {
        Stream stream = new Stream(listener);
        open.add(stream);
        if (isCut) {
            loop.execute(stream::breakOff);
        } else {
            stream.made = dialer.dial(member, stream, frames);
        }
        return stream;
    }

    private final class Stream implements MemberStream, Listener {
        private final Listener listener;
        private MemberStream made = NONE;

        Stream(Listener listener) {
            this.listener = listener;
        }

        private void breakOff() {
            if (open.remove(this)) {
                made.cancel();
                listener.ended(StreamEnd.ofNetwork("is unreachable: a test has cut the connection"));
            }
        }

        @Override
        public boolean isReady() {
            return made.isReady();
        }

        @Override
        public void send(ConnectRequest frame) {
            made.send(frame);
        }

        @Override
        public void takeMore() {
            made.takeMore();
        }

        @Override
        public boolean isLost() {
            return made.isLost();
        }

        @Override
        public void ask(Consumer<Optional<Boolean>> answered) {
            made.ask(answered);
        }

        @Override
        public void cancel() {
            open.remove(this);
            made.cancel();
        }

        @Override
        public void ready() {
            listener.ready();
        }

        @Override
        public void frame(ConnectResponse frame) {
            listener.frame(frame);
        }

        @Override
        public void ended(StreamEnd end) {
            if (open.remove(this)) {
                listener.ended(end);
            }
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
        public boolean isLost() {
            return true;
        }

        @Override
        public void ask(Consumer<Optional<Boolean>> answered) {}

        @Override
        public void cancel() {}
    };
}
