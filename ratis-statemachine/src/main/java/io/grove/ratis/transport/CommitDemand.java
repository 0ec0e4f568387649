package io.grove.ratis.transport;

/** What a state machine may tell the transport about its readers. Thread-safe, and quick: each append asks. */
public interface CommitDemand {
    /** Whether anything at this member may notice how soon an entry is applied. */
    boolean isCommitAwaited();
}
