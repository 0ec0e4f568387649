package io.grove.ratis.transport;

import io.grove.ratis.inside.ElectionState;
import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.RaftServerProtocol;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.FileUtils;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.TimeDuration;

/**
 * Receives the leader's snapshot in chunks, and installs it in one step under the division's lock. A snapshot whose
 * last entry is already in this member's log is not installed: Ratis would forget later entries that are not on disk
 * yet (RB-05). If the installation fails, the state machine resumes (RB-12). Thread-safe.
 */
final class SnapshotReceiver {
    /** Prefix of the directories in which Ratis collects the chunks. */
    private static final String PART = "snapshot-";

    /** Ratis does not signal that its log writer is idle, so a wait checks for that at this interval. */
    private static final TimeDuration POLL = TimeDuration.valueOf(10, TimeUnit.MILLISECONDS);

    private final RaftServer server;
    private final Function<RaftServer.Division, Candidacy> candidacies;
    private final TruncationFailure truncationFailure;

    /** Whether the last requests were snapshot chunks, not entries. */
    private volatile boolean isReceiving;

    SnapshotReceiver(
            RaftServer server,
            Function<RaftServer.Division, Candidacy> candidacies,
            TruncationFailure truncationFailure) {
        this.server = server;
        this.candidacies = candidacies;
        this.truncationFailure = truncationFailure;
    }

    /** Handles one chunk. Must be called without the division's lock. */
    InstallSnapshotReplyProto install(RaftServer.Division division, InstallSnapshotRequestProto request)
            throws IOException {
        TermIndex last = TermIndex.valueOf(request.getSnapshotChunk().getTermIndex());
        requireNotLoading(division);
        if (last.equals(division.getRaftLog().getTermIndex(last.getIndex()))) {
            commit(division, last, request);
        }
        SnapshotChunkProto part = request.getSnapshotChunk();
        if (part.getRequestIndex() == 0) {
            removeParts(division, part.getRequestId());
        }
        isReceiving = true;
        return part.getDone() ? complete(division, request) : server.installSnapshot(SnapshotList.without(request));
    }

    private static void requireNotLoading(RaftServer.Division division) throws IOException {
        if (division.getStateMachine().getLifeCycleState() == LifeCycle.State.PAUSED) {
            throw new IOException("the previous snapshot is still being loaded");
        }
    }

    /** Call when entries arrive: the leader has then given up any snapshot that it was sending. */
    void discardUnfinished(RaftServer.Division division) throws IOException {
        if (isReceiving) {
            isReceiving = false;
            removeParts(division, "");
        }
    }

    /** Installs the last chunk of a snapshot, and with it the member list. */
    private InstallSnapshotReplyProto complete(RaftServer.Division division, InstallSnapshotRequestProto request)
            throws IOException {
        while (true) {
            synchronized (division) {
                if (Candidacy.isFollowing(division)) {
                    Candidacy candidacy = candidacies.apply(division);
                    candidacy.update();
                    InstallSnapshotReplyProto reply = installWithList(division, request);
                    candidacy.update();
                    return reply;
                }
            }
            AppendEntriesReplyProto reply =
                    RoleChange.follow(division, request.getServerRequest(), request.getLeaderTerm());
            if (reply.getResult() == AppendResult.NOT_LEADER) {
                return server.installSnapshot(SnapshotList.without(request));
            }
        }
    }

    /**
     * Ratis gets the chunk without its list, because it would write the member list file while the apply thread may be
     * writing it too (RB-45).
     */
    private InstallSnapshotReplyProto installWithList(RaftServer.Division division, InstallSnapshotRequestProto request)
            throws IOException {
        requireNotLoading(division);
        awaitLogWritten(division);
        SnapshotPartner partner = (SnapshotPartner) division.getStateMachine();
        try {
            Optional<LogEntryProto> list = SnapshotList.prepare(division, request, truncationFailure);
            if (list.isPresent()) {
                partner.keepList(list.get());
            }
            InstallSnapshotReplyProto reply = server.installSnapshot(SnapshotList.without(request));
            if (reply.getResult() == InstallSnapshotResult.SUCCESS) {
                list.map(LogProtoUtils::toRaftConfiguration).ifPresent(new ElectionState(division)::setList);
            }
            return reply;
        } catch (IOException | RuntimeException e) {
            partner.resume();
            throw e;
        }
    }

    /**
     * Waits until all entries are on disk, because an installation drops the log writer's queue, and changes its
     * position in the middle of a write (RB-52). The division's lock keeps new entries out.
     */
    private static void awaitLogWritten(RaftServer.Division division) throws IOException {
        RaftLog log = division.getRaftLog();
        TermIndex last = log.getLastEntryTermIndex();
        while (last != null && log.getFlushIndex() < last.getIndex()) {
            if (!division.getInfo().isAlive()) {
                throw new IOException("the member stopped before entry " + last.getIndex() + " was on the disk");
            }
            try {
                POLL.sleep();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("the snapshot was not installed");
            }
        }
    }

    /** Removes the remains of interrupted transfers (RB-13): all except the transfer with this ID. */
    private static void removeParts(RaftServer.Division division, String id) throws IOException {
        File[] parts = division.getRaftStorage()
                .getStorageDir()
                .getTmpDir()
                .listFiles((directory, name) -> name.startsWith(PART) && !name.equals(PART + id));
        for (File part : parts == null ? new File[0] : parts) {
            FileUtils.deleteFully(part);
        }
    }

    /**
     * The log already contains everything in the snapshot, and only has to learn that it is committed. Ratis then
     * replies that the snapshot is already installed.
     */
    private static void commit(RaftServer.Division division, TermIndex last, InstallSnapshotRequestProto request)
            throws IOException {
        ((RaftServerProtocol) division)
                .appendEntries(AppendEntriesRequestProto.newBuilder()
                        .setServerRequest(request.getServerRequest())
                        .setLeaderTerm(request.getLeaderTerm())
                        .setPreviousLog(last.toProto())
                        .setLeaderCommit(last.getIndex())
                        .build());
        if (request.getLeaderTerm() == division.getInfo().getCurrentTerm()
                && division.getRaftLog().getLastCommittedIndex() < last.getIndex()) {
            throw new IOException("entry " + last.getIndex() + " is not on the disk yet");
        }
    }
}
