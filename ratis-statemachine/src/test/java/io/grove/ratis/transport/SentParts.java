package io.grove.ratis.transport;

import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.RaftServer;

/** The parts of a snapshot as a leader sends them. */
public final class SentParts {
    private SentParts() {}

    /** The log index of the member list in them. */
    public static long listIndex(RaftServer.Division leader) {
        return SnapshotList.committed(leader, InstallSnapshotRequestProto.getDefaultInstance())
                .getLastRaftConfigurationLogEntryProto()
                .getIndex();
    }
}
