package io.grove.server.session;

/** The buffers that hold the frames of all outboxes until the network has taken them. Thread-safe. */
public interface SendBuffers {
    /** Buffers that always have room. */
    SendBuffers UNLIMITED = new SendBuffers() {
        @Override
        public boolean isCrowded() {
            return false;
        }

        @Override
        public boolean makeRoom(long bytes, boolean isSlow) {
            return true;
        }
    };

    /** Whether so much is buffered that a large response may not fit. Takes no lock. */
    boolean isCrowded();

    /**
     * Whether this much more fits easily, if necessary after disconnecting clients that have stopped reading.
     *
     * @param isSlow whether it is for a client that is known to read slowly. Such clients leave room for the others
     */
    boolean makeRoom(long bytes, boolean isSlow);
}
