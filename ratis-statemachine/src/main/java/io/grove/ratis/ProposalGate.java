package io.grove.ratis;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;

/**
 * Passes proposals to Ratis, or rejects them while a {@link LeadershipTransfer} needs the log to stand still.
 * Thread-safe. It has no lock, because Ratis may block a proposal for as long as the disk is stalled.
 */
final class ProposalGate implements RaftClientAsynchronousProtocol {
    private final RaftClientAsynchronousProtocol ratis;
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private final AtomicInteger passing = new AtomicInteger();

    ProposalGate(RaftClientAsynchronousProtocol ratis) {
        this.ratis = ratis;
    }

    @Override
    public CompletableFuture<RaftClientReply> submitClientRequestAsync(RaftClientRequest request) throws IOException {
        // A proposal is counted before the check, so that it is either rejected or visible to isEmpty.
        passing.incrementAndGet();
        try {
            if (isClosed.get()) {
                throw new LeaderSteppingDownException("this member is transferring leadership");
            }
            return ratis.submitClientRequestAsync(request);
        } finally {
            passing.decrementAndGet();
        }
    }

    /** Returns false if the gate is closed already. Otherwise, the caller has to {@link #open} it again. */
    boolean tryClose() {
        return isClosed.compareAndSet(false, true);
    }

    /** Whether all proposals that have passed the gate are in the log. */
    boolean isEmpty() {
        return passing.get() == 0;
    }

    void open() {
        isClosed.set(false);
    }
}
