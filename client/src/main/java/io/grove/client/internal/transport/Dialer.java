package io.grove.client.internal.transport;

import io.grove.api.v1.ConnectRequest;
import io.grove.api.v1.ConnectResponse;
import io.grove.api.v1.SessionCredential;
import io.grove.client.MemberAddress;
import java.util.Optional;
import java.util.function.Consumer;

/** Opens streams to members. All methods are called on the loop, and so are all listeners. */
public interface Dialer {
    /**
     * Opens a stream. The listener gets the outcome, never before this method has returned.
     *
     * @param frames number of frames that the member may send before {@link MemberStream#takeMore}
     */
    MemberStream dial(MemberAddress member, Listener listener, int frames);

    /**
     * Waits until a stream may be opened, because other clients may open theirs.
     *
     * @param mostMs the longest time that this stream may keep other clients waiting
     * @param begin opens the stream; may run before this method returns
     */
    default Permit permit(long mostMs, Runnable begin) {
        begin.run();
        return () -> {};
    }

    /**
     * Makes one attempt to close a session without a stream, and runs {@code done} whatever the outcome, possibly
     * before this method returns.
     */
    default void closeSession(MemberAddress member, SessionCredential session, long limitMs, Runnable done) {
        done.run();
    }

    /** Allows one stream to be opened. */
    interface Permit {
        /** Releases the permit when the stream is open or no longer wanted. Idempotent. */
        void end();
    }

    /** One stream to one member. */
    interface MemberStream {
        /** Whether a frame can be sent now without being buffered. */
        boolean isReady();

        /** Sends a frame; ignored when the stream has ended. */
        void send(ConnectRequest frame);

        /** Allows the member to send one more frame. */
        void takeMore();

        /**
         * Asks the member, outside the stream and its flow control, whether it can keep the session alive.
         * {@code onResult} may never be called; an empty result means only that the member is running.
         */
        void probe(Consumer<Optional<Boolean>> onResult);

        /** Ends the stream and frees its resources. The listener is not called. */
        void cancel();
    }

    /** Receives the events of a stream. */
    interface Listener {
        /** The stream is open, and {@link MemberStream#isReady} has become true. */
        void ready();

        /** A frame has arrived. */
        void frame(ConnectResponse frame);

        /** The connection has read this many bytes, which may be part of a frame or belong to HTTP/2 itself. */
        default void bytesArrived(int count) {}

        /**
         * The connection has received GOAWAY, or has broken; gRPC does not distinguish them. After a break,
         * {@link #ended} follows only once all earlier frames have been read.
         */
        default void connectionEnding() {}

        /** The stream has ended; this is the last call. */
        void ended(StreamEnd end);
    }
}
