package io.grove.ratis.transport;

import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.jspecify.annotations.Nullable;

/**
 * Lets only the next chunk of a snapshot transfer reach Ratis. Ratis rejects any other chunk after it has counted the
 * request as in progress, and never counts it as complete, which disables the follower's election timer (RB-23). Not
 * thread-safe.
 */
final class SnapshotChunks {
    private String transferId = "";
    private int nextIndex;

    /** The reply to the last chunk of the transfer; null if that chunk has failed, which ends the transfer. */
    private @Nullable InstallSnapshotReplyProto accepted;

    /**
     * Checks a chunk before it is installed. A leader repeats unacknowledged chunks after it has replaced the
     * connection.
     *
     * @return the reply if the chunk was installed before; null if it has to be installed now
     * @throws IOException if the chunk does not continue the current transfer
     */
    @Nullable InstallSnapshotReplyProto admit(InstallSnapshotRequestProto request) throws IOException {
        SnapshotChunkProto chunk = request.getSnapshotChunk();
        InstallSnapshotReplyProto previous = chunk.getRequestId().equals(transferId) ? accepted : null;
        int expected = previous == null ? 0 : nextIndex;
        if (previous != null && chunk.getRequestIndex() < expected) {
            return previous.toBuilder().setRequestIndex(chunk.getRequestIndex()).build();
        }
        if (chunk.getRequestIndex() != expected) {
            throw new IOException(
                    "snapshot chunk " + chunk.getRequestIndex() + " arrived without the chunks before it");
        }
        transferId = chunk.getRequestId();
        nextIndex = expected + 1;
        accepted = null;
        return null;
    }

    /** Records Ratis's reply to the chunk that was admitted last. */
    void installed(InstallSnapshotReplyProto reply) {
        accepted = reply.getResult() == InstallSnapshotResult.SUCCESS ? reply : null;
    }
}
