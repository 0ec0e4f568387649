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
        public boolean makeRoom(long bytes) {
            return true;
        }
    };

    /** Whether so much is buffered that a large response may not fit. Takes no lock. */
    boolean isCrowded();

    /** Whether this much more fits easily, if necessary after disconnecting clients that have stopped reading. */
    boolean makeRoom(long bytes);
}
