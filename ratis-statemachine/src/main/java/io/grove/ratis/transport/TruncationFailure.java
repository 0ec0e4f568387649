package io.grove.ratis.transport;

import java.io.IOException;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/**
 * Stops the member after a log truncation has failed, because Ratis would continue with files that do not match its
 * entries (RB-48). The process exits asynchronously, so the failure is also remembered, to reject the requests that
 * arrive until then. The next start completes the truncation; see {@link LogCut}. Thread-safe.
 */
final class TruncationFailure {
    private volatile @Nullable String message;

    /**
     * Stops the member, and returns the exception for the current request. Must be called with the division's lock.
     *
     * @param cause null if Ratis has not reported the error
     */
    IOException report(RaftServer.Division division, long index, @Nullable Throwable cause) {
        String text = "the log in " + LogCut.directoryOf(division) + " could not be truncated at entry " + index
                + (cause == null ? "" : ": " + cause);
        message = text;
        IOException failure = new IOException(text, cause);
        division.getStateMachine().event().notifyLogFailed(failure, null);
        return failure;
    }

    /** Throws if a truncation has failed. */
    void requireNone() throws IOException {
        String text = message;
        if (text != null) {
            throw new IOException(text);
        }
    }
}
