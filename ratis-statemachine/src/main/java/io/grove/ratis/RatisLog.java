package io.grove.ratis;

import io.grove.codec.LogCodec;
import io.grove.command.Batch;
import io.grove.replication.ProposalException;
import io.grove.replication.ProposalException.Reason;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.exceptions.AlreadyClosedException;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.apache.ratis.protocol.exceptions.ResourceUnavailableException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/**
 * Submits proposals to Ratis in-process. Ratis's {@code Division}, this member's part of the Raft group, implements the
 * client protocol directly, without an executor in between, so entries are logged in call order, provided that one
 * thread calls at a time. The client id is new for each start of the process and call ids only increase, because they
 * are the keys of Ratis's retry cache.
 */
final class RatisLog {
    private final RaftServer.Division division;
    private final RaftClientAsynchronousProtocol ratis;
    private final RaftGroupId groupId;
    private final int batchBytesMax;
    private final ClientId clientId = ClientId.randomId();
    /** Proposals without an outcome, by call id. */
    private final Map<Long, CompletableFuture<Void>> pending = new ConcurrentHashMap<>();
    /** The id of the latest proposal. Used only by the proposing thread. */
    private long callId;

    RatisLog(
            RaftServer.Division division,
            RaftClientAsynchronousProtocol ratis,
            RaftGroupId groupId,
            int batchBytesMax) {
        this.division = division;
        this.ratis = ratis;
        this.groupId = groupId;
        this.batchBytesMax = batchBytesMax;
    }

    int pendingCount() {
        return pending.size();
    }

    CompletableFuture<Void> propose(Batch batch) {
        byte[] encoded = LogCodec.encode(batch);
        if (encoded.length > batchBytesMax) {
            throw new IllegalArgumentException("batch of " + encoded.length + " bytes, at most " + batchBytesMax
                    + " are allowed: the leader would step down over it");
        }
        long id = ++callId;
        RaftClientRequest request = RaftClientRequest.newBuilder()
                .setClientId(clientId)
                .setServerId(division.getId())
                .setGroupId(groupId)
                .setCallId(id)
                .setMessage(new BatchMessage(batch, encoded))
                .setType(RaftClientRequest.writeRequestType())
                .build();
        CompletableFuture<Void> outcome = new CompletableFuture<>();
        pending.put(id, outcome);
        try {
            CompletableFuture<?> _ = ratis.submitClientRequestAsync(request)
                    .whenComplete((reply, failure) -> complete(outcome, reply, failure));
        } catch (IOException | RuntimeException e) {
            outcome.completeExceptionally(rejection(e));
        }
        return outcome.whenComplete((done, failure) -> pending.remove(id));
    }

    /**
     * Must be called when this member no longer leads. Ratis then replies to all pending requests, but 3.3.1 forgets
     * the entry that it is applying at that moment: its counter of pending requests is already closed (RB-16).
     */
    void rejectPending() {
        pending.forEach((id, outcome) -> outcome.completeExceptionally(
                new ProposalException(Reason.NOT_LEADER, "this member is no longer the leader")));
    }

    private void complete(
            CompletableFuture<Void> outcome, @Nullable RaftClientReply reply, @Nullable Throwable failure) {
        if (failure != null) {
            outcome.completeExceptionally(rejection(failure));
        } else if (reply == null || !reply.isSuccess()) {
            outcome.completeExceptionally(rejection(
                    reply == null || reply.getException() == null
                            ? new IOException("no reason given")
                            : reply.getException()));
        } else {
            outcome.complete(null);
        }
    }

    private ProposalException rejection(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        return new ProposalException(reason(cause), cause.toString());
    }

    private Reason reason(Throwable cause) {
        if (cause instanceof NotLeaderException
                || cause instanceof LeaderNotReadyException
                || cause instanceof LeaderSteppingDownException) {
            return Reason.NOT_LEADER;
        }
        if (cause instanceof ResourceUnavailableException) {
            return Reason.OVERLOADED;
        }
        if (cause instanceof AlreadyClosedException) {
            return Reason.CLOSED;
        }
        LifeCycle.State state = division.getInfo().getLifeCycleState();
        boolean isStarting = state == LifeCycle.State.NEW || state == LifeCycle.State.STARTING;
        return isStarting ? Reason.NOT_LEADER : Reason.CLOSED;
    }
}
