package io.grove.ratis.transport;

import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;

/**
 * Limits the entries that a follower has received and not applied. Ratis keeps them all in the heap (RB-24), and a
 * leader sends them faster than they are applied, also while a snapshot is being loaded. Delaying the replies applies
 * backpressure, because the leader stops when its {@link AppendWindow} is full. Thread-safe.
 */
final class ApplyBacklog {
    private static final long BYTES_MAX = 8 << 20;

    /** Ratis's heap overhead per entry, in addition to its commands. */
    static final long ENTRY_BYTES = 500;

    private static final Executor SOON = CompletableFuture.delayedExecutor(10, TimeUnit.MILLISECONDS, Runnable::run);

    // The received requests whose entries are not applied yet. Guarded by this object.
    private final ArrayDeque<Received> waiting = new ArrayDeque<>();
    private long bytes;

    private record Received(long lastIndex, long bytes) {}

    /** Returns the reply to a request with entries, delayed until the backlog has capacity for more. */
    CompletableFuture<AppendEntriesReplyProto> response(
            RaftServer.Division division, AppendEntriesRequestProto request, AppendEntriesReplyProto reply) {
        CompletableFuture<AppendEntriesReplyProto> response = new CompletableFuture<>();
        if (reply.getResult() == AppendResult.SUCCESS) {
            add(request);
            awaitCapacity(division, response, reply);
        } else {
            response.complete(reply);
        }
        return response;
    }

    /** The heap that a follower needs for a request until it has applied the entries. */
    static long heapBytes(AppendEntriesRequestProto request) {
        return request.getSerializedSize() + ENTRY_BYTES * request.getEntriesCount();
    }

    private synchronized void add(AppendEntriesRequestProto request) {
        int count = request.getEntriesCount();
        long size = heapBytes(request);
        waiting.addLast(new Received(request.getEntries(count - 1).getIndex(), size));
        bytes += size;
    }

    /**
     * Completes the response when the backlog has capacity. Waits only while committed entries remain to be applied.
     * Uncommitted entries cannot be applied, and their commit may need this reply.
     */
    private void awaitCapacity(
            RaftServer.Division division,
            CompletableFuture<AppendEntriesReplyProto> response,
            AppendEntriesReplyProto reply) {
        long applied = division.getInfo().getLastAppliedIndex();
        if (bytesAfter(applied) > BYTES_MAX
                && applied < division.getRaftLog().getLastCommittedIndex()
                && division.getInfo().isAlive()) {
            SOON.execute(() -> awaitCapacity(division, response, reply));
        } else {
            response.complete(reply);
        }
    }

    private synchronized long bytesAfter(long applied) {
        while (!waiting.isEmpty() && waiting.getFirst().lastIndex() <= applied) {
            bytes -= waiting.removeFirst().bytes();
        }
        return bytes;
    }
}
