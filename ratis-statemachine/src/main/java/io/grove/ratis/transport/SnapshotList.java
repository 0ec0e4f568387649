package io.grove.ratis.transport;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorageImpl;
import org.jspecify.annotations.Nullable;

/**
 * The member list that travels with a snapshot. In Raft it is the list at the end of the snapshot, and takes effect
 * with the snapshot. A Ratis leader sends its newest list, committed or not (RB-42). The follower adopts it from every
 * chunk, even one that it rejects (RB-41); and if the list is from after the snapshot's end, the next entries remove it
 * again, so that the list from before the snapshot returns.
 *
 * <p>Ratis does not keep the list at the end of a snapshot. A later one is as safe if it is committed: a majority of
 * its voters has that entry, and does not elect a member that lacks it.
 */
final class SnapshotList {
    private SnapshotList() {}

    /** The leader's snapshot chunk, with the last member list that the leader has applied. */
    static InstallSnapshotRequestProto committed(RaftServer.Division leader, InstallSnapshotRequestProto part) {
        RaftConfiguration list = Objects.requireNonNullElseGet(lastApplied(leader), leader::getRaftConf);
        return part.toBuilder()
                .setLastRaftConfigurationLogEntryProto(
                        LogProtoUtils.toLogEntryProto(list, null, list.getLogEntryIndex()))
                .build();
    }

    private static @Nullable RaftConfiguration lastApplied(RaftServer.Division leader) {
        try {
            return ((RaftStorageImpl) leader.getRaftStorage()).readRaftConfiguration();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The chunk without a member list, which leaves the follower's list unchanged. */
    static InstallSnapshotRequestProto without(InstallSnapshotRequestProto part) {
        return part.toBuilder().clearLastRaftConfigurationLogEntryProto().build();
    }

    /**
     * Prepares a follower for the last chunk of a snapshot, and returns the list to adopt with it; empty if Ratis will
     * not install the snapshot. Must be called with the division's lock.
     */
    static Optional<LogEntryProto> prepare(
            RaftServer.Division follower, InstallSnapshotRequestProto part, TruncationFailure truncationFailure)
            throws IOException {
        truncationFailure.requireNone();
        TermIndex last = TermIndex.valueOf(part.getSnapshotChunk().getTermIndex());
        if (!part.hasLastRaftConfigurationLogEntryProto()
                || part.getLeaderTerm() < follower.getInfo().getCurrentTerm()
                || last.getIndex() <= follower.getRaftLog().getLastCommittedIndex()) {
            return Optional.empty();
        }
        LogEntryProto sent = part.getLastRaftConfigurationLogEntryProto();
        LogEntryProto list = sent.toBuilder()
                .setIndex(Math.min(sent.getIndex(), last.getIndex()))
                .build();
        removeOverruled(follower, list.getIndex(), last, truncationFailure);
        return Optional.of(list);
    }

    /**
     * Truncates entries that conflict with the snapshot. Ratis may keep them, and would treat a list among them as the
     * newest at the next start (RB-43). Every term begins with a list, so all entries from the snapshot's list to its
     * end have its term.
     */
    private static void removeOverruled(
            RaftServer.Division follower, long listIndex, TermIndex last, TruncationFailure truncationFailure)
            throws IOException {
        RaftLog log = follower.getRaftLog();
        long first = Math.max(listIndex, log.getLastCommittedIndex() + 1);
        long end = Math.min(log.getNextIndex(), last.getIndex() + 1);
        long cut = end;
        while (cut > first && isOfOtherTerm(log.getTermIndex(cut - 1), last)) {
            cut--;
        }
        if (cut < end) {
            LogCut.begin(LogCut.directoryOf(follower), cut);
            Throwable failure = log.truncate(cut).handle((index, e) -> e).join();
            // Ratis reports only some failures, but only a complete truncation lowers the flush index.
            if (failure != null || log.getFlushIndex() >= cut) {
                throw truncationFailure.report(follower, cut, failure);
            }
            LogCut.end(LogCut.directoryOf(follower));
        }
    }

    private static boolean isOfOtherTerm(@Nullable TermIndex entry, TermIndex last) {
        return entry != null && entry.getTerm() != last.getTerm();
    }
}
