package io.grove.ratis.transport;

import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * What a state machine has to do for the transfer of snapshots between members, beyond what Ratis requires.
 * Thread-safe.
 */
public interface SnapshotPartner {
    /**
     * Keeps the member list of a snapshot that is about to be installed, and stores it only if the installation
     * succeeds. Called with Ratis's server lock.
     */
    void keepList(LogEntryProto list) throws IOException;

    /**
     * Continues with the current state when a snapshot could not be installed; does nothing if the machine is not
     * paused. Called with Ratis's server lock.
     */
    void resume() throws IOException;

    /** Keeps the log after an index for a follower that receives the snapshot up to there. */
    void keepLogFor(RaftPeerId follower, long index);

    /** Releases the log kept for a follower that has caught up, or to which this member no longer sends. */
    void releaseLogOf(RaftPeerId follower);
}
