package io.grove.ratis.transport;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

/**
 * Appends a leader's entries to this follower's log, and truncates conflicting entries safely.
 *
 * <p>Until the disk has removed the end of the log, Ratis treats the removed entries as synced, and would count them
 * toward a commit if this member became leader (RB-04). This class therefore returns, and the caller releases the
 * division's lock, only when a truncation is complete. A {@link LogCut} records the truncation for the next start.
 */
final class FollowerLog {
    private static final long ALIVE_CHECK_MS = 100;

    private final TruncationFailure truncationFailure;

    /**
     * Whether a truncation is complete but its {@link LogCut} marker file still exists. Guarded by the division's lock.
     */
    private boolean isCutNoted;

    FollowerLog(TruncationFailure truncationFailure) {
        this.truncationFailure = truncationFailure;
    }

    /**
     * Appends the request's entries, first truncating any that conflict. Must be called with the division's lock, while
     * the member is a follower.
     */
    CompletableFuture<AppendEntriesReplyProto> append(RaftServer.Division division, AppendEntriesRequestProto request)
            throws IOException {
        truncationFailure.requireNone();
        if (isCutNoted) {
            LogCut.end(LogCut.directoryOf(division));
            isCutNoted = false;
        }
        RaftServerAsynchronousProtocol ratis = (RaftServerAsynchronousProtocol) division;
        // The entries of a deposed leader may contradict committed ones. Ratis rejects them, so they truncate nothing.
        boolean isDeposed = request.getLeaderTerm() < division.getInfo().getCurrentTerm();
        long cut = isDeposed ? RaftLog.INVALID_LOG_INDEX : cutBy(division.getRaftLog(), request);
        if (cut != RaftLog.INVALID_LOG_INDEX) {
            return appendWithCut(division, request, cut);
        }
        return isBeforeList(division, request) ? acknowledge(ratis, request) : ratis.appendEntriesAsync(request);
    }

    private CompletableFuture<AppendEntriesReplyProto> appendWithCut(
            RaftServer.Division division, AppendEntriesRequestProto request, long cut) throws IOException {
        RaftServerAsynchronousProtocol ratis = (RaftServerAsynchronousProtocol) division;
        Path logDirectory = LogCut.directoryOf(division);
        RaftLog log = division.getRaftLog();
        TermIndex firstRemoved = log.getTermIndex(cut);
        LogCut.begin(logDirectory, cut);
        CompletableFuture<AppendEntriesReplyProto> reply;
        try {
            reply = ratis.appendEntriesAsync(request.toBuilder()
                    .setLeaderCommit(RaftLog.INVALID_LOG_INDEX)
                    .build());
        } catch (IOException e) {
            if (!isIntact(log, firstRemoved)) {
                throw truncationFailure.report(division, cut, e);
            }
            // A rejected request has truncated nothing, so the truncation marker is removed: the member keeps its
            // entries.
            LogCut.end(logDirectory);
            throw e;
        }
        Throwable failure = failureOf(reply, division, cut);
        if (failure != null && !isIntact(log, firstRemoved)) {
            // The truncation may be partial, so its marker file stays.
            throw truncationFailure.report(division, cut, failure);
        }
        isCutNoted = true;
        // The request is repeated only if it was accepted. Otherwise the shortened request could be accepted, and would
        // truncate the log without these precautions.
        if (failure == null && reply.join().getResult() == AppendResult.SUCCESS) {
            // Truncation also makes Ratis forget any member lists in the request (RB-39), so the new entries are
            // appended again. This time nothing is truncated.
            reply = ratis.appendEntriesAsync(from(cut, request));
        }
        LogCut.end(logDirectory);
        isCutNoted = false;
        return reply;
    }

    private static boolean isIntact(RaftLog log, TermIndex firstRemoved) {
        return log.isOpened() && log.contains(firstRemoved);
    }

    /**
     * Waits for the reply, and returns its exception, if any. After a failed truncation, Ratis may close the division
     * instead of replying (RB-48).
     */
    private @Nullable Throwable failureOf(CompletableFuture<?> reply, RaftServer.Division division, long cut)
            throws IOException {
        while (!reply.isDone()) {
            if (!division.getInfo().isAlive()) {
                throw truncationFailure.report(division, cut, null);
            }
            reply.handle((done, failure) -> true)
                    .completeOnTimeout(false, ALIVE_CHECK_MS, TimeUnit.MILLISECONDS)
                    .join();
        }
        return reply.handle((done, failure) -> failure).join();
    }

    /** The request without its entries before an index, which may have been committed meanwhile. */
    private static AppendEntriesRequestProto from(long index, AppendEntriesRequestProto request) {
        int first = (int) (index - request.getEntries(0).getIndex());
        if (first == 0) {
            return request;
        }
        return request.toBuilder()
                .setPreviousLog(TermIndex.valueOf(request.getEntries(first - 1)).toProto())
                .clearEntries()
                .addAllEntries(request.getEntriesList().subList(first, request.getEntriesCount()))
                .build();
    }

    /**
     * Whether the log already has all these entries, and a later member list, which Ratis would forget if it appended
     * them again (RB-40).
     */
    private static boolean isBeforeList(RaftServer.Division division, AppendEntriesRequestProto request) {
        TermIndex last = lastOf(request);
        return last.getIndex() < division.getRaftConf().getLogEntryIndex()
                && division.getRaftLog().contains(last);
    }

    private static TermIndex lastOf(AppendEntriesRequestProto request) {
        return TermIndex.valueOf(request.getEntries(request.getEntriesCount() - 1));
    }

    /** Acknowledges entries that the log already has; Ratis gets only a heartbeat. */
    private static CompletableFuture<AppendEntriesReplyProto> acknowledge(
            RaftServerAsynchronousProtocol ratis, AppendEntriesRequestProto request) throws IOException {
        TermIndex last = lastOf(request);
        AppendEntriesRequestProto heartbeat = request.toBuilder()
                .clearEntries()
                .setPreviousLog(last.toProto())
                .build();
        return ratis.appendEntriesAsync(heartbeat)
                .thenApply(reply -> reply.getResult() != AppendResult.SUCCESS
                        ? reply
                        : reply.toBuilder()
                                .setIsHearbeat(false)
                                .setMatchIndex(last.getIndex())
                                .setNextIndex(last.getIndex() + 1)
                                .build());
    }

    /** Index of the first log entry that one of these entries replaces; INVALID_LOG_INDEX when there is none. */
    private static long cutBy(RaftLog log, AppendEntriesRequestProto request) {
        long nextIndex = log.getNextIndex();
        for (LogEntryProto entry : request.getEntriesList()) {
            if (entry.getIndex() >= nextIndex) {
                return RaftLog.INVALID_LOG_INDEX;
            }
            TermIndex here = log.getTermIndex(entry.getIndex());
            if (here != null && here.getTerm() != entry.getTerm()) {
                return entry.getIndex();
            }
        }
        return RaftLog.INVALID_LOG_INDEX;
    }
}
