package io.grove.replication;

import java.io.IOException;

/** Streams between members on the Raft port, secured like its other connections. Thread-safe. */
public interface MemberStreams {
    /**
     * Opens a stream, which the caller has to close. Waits for the other member within a time limit, or until an
     * interrupt.
     *
     * @param handshake passed to the {@link Acceptor} of the other member
     * @throws IOException when the member is unreachable, or with its reason when it rejects the stream
     */
    MemberStream open(MemberId member, byte[] handshake) throws IOException;

    /** Sets the acceptor for streams from other members. Until then all are rejected. */
    void accept(Acceptor acceptor);

    /** Accepts or rejects streams from other members. */
    @FunctionalInterface
    interface Acceptor {
        /** Rejects every stream. */
        Acceptor NONE = handshake -> {
            throw new IOException("this member accepts no streams yet");
        };

        /**
         * The service for the stream that begins with this handshake.
         *
         * @throws IOException to reject the stream; the other member receives the reason
         */
        Service serviceFor(byte[] handshake) throws IOException;
    }

    /** Serves a stream of another member. */
    @FunctionalInterface
    interface Service {
        /**
         * Runs on a thread that belongs to the stream, and must not send before it has received a message. It must
         * respond to each empty message, which is a probe of the connection. The stream is closed when this method
         * ends.
         */
        void serve(MemberStream stream) throws IOException;
    }
}
