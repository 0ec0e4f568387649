package io.grove.server.testing;

import io.grove.command.Batch;
import io.grove.replication.Leadership;
import io.grove.replication.ReplicatedLog;
import io.grove.replication.ReplicationStatus;
import io.grove.replication.TermAck;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A log that reports nothing but the leader. */
public record SilentLog(Supplier<Leadership> present) implements ReplicatedLog {
    public SilentLog(Leadership lasting) {
        this(() -> lasting);
    }

    @Override
    public Leadership leadership() {
        return present.get();
    }

    @Override
    public CompletableFuture<Void> propose(Batch batch) {
        return new CompletableFuture<>();
    }

    @Override
    public void confirmLeadership(long term, @Nullable TermAck witness, long spacingMs, Runnable confirmed) {}

    @Override
    public void findReadPoint(long term, @Nullable TermAck witness, LongConsumer found) {}

    @Override
    public ReplicationStatus status() {
        return new ReplicationStatus(ReplicationStatus.Role.FOLLOWER, 0, 0, 0, 0, 0);
    }

    @Override
    public int batchBytesMax() {
        return 1 << 20;
    }

    @Override
    public void close() {}
}
