package io.grove.ratis.transport;

import io.grove.ratis.transport.connection.EntryStream;
import io.grove.ratis.transport.connection.Frame;
import io.grove.ratis.transport.connection.Receipt;
import io.grove.ratis.transport.connection.StreamMonitor;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;

/**
 * The sending end of the {@link SilenceRule}, for one connection. It sends a probe after half of the limit. If nothing
 * arrives in the other half, it opens a new connection, and closes the old one only if that is still silent when the
 * attempt ends. So a dead connection is replaced at once, while one that waits in a long queue, for a retransmission or
 * for a paused member keeps its data. Counting from the probe excludes time in which this thread did not run.
 */
final class SilenceTimer implements StreamMonitor {
    private final SilenceRule rule;
    private final byte[] probe;
    private final Consumer<Receipt> receipts;
    private final LongFunction<IOException> stalled;
    private final Supplier<CompletableFuture<?>> connectAgain;
    private Timestamp heard = Timestamp.currentTime();
    private @Nullable Timestamp probed;
    private @Nullable CompletableFuture<?> replacement;

    /**
     * Starts timing a new connection.
     *
     * @param probe a frame to which the other member responds immediately
     * @param connectAgain opens a connection for the next user, within a time limit
     * @param stalled receives the length of the silence in milliseconds, and returns the exception to throw
     */
    SilenceTimer(
            SilenceRule rule,
            byte[] probe,
            Consumer<Receipt> receipts,
            Supplier<CompletableFuture<?>> connectAgain,
            LongFunction<IOException> stalled) {
        this.connectAgain = connectAgain;
        this.rule = rule;
        this.probe = probe;
        this.receipts = receipts;
        this.stalled = stalled;
    }

    @Override
    public long beforeWait() {
        return replacement == null ? remainingMs() : Long.MAX_VALUE;
    }

    private long remainingMs() {
        return rule.limitMs() / 2 - (probed == null ? heard : probed).elapsedTimeMs();
    }

    @Override
    public void afterWait(EntryStream stream, boolean hasReceived) throws IOException {
        if (hasReceived) {
            heard = Timestamp.currentTime();
            probed = null;
            replacement = null;
        } else if (replacement != null) {
            if (replacement.isDone()) {
                throw stalled.apply(heard.elapsedTimeMs());
            }
        } else if (remainingMs() <= 0 && probed != null) {
            replacement = connectAgain.get();
            CompletableFuture<?> _ = replacement.whenComplete((connected, failure) -> stream.wake());
        } else if (remainingMs() <= 0) {
            probed = Timestamp.currentTime();
            stream.send(probe);
        }
    }

    @Override
    public boolean consumes(Frame frame) {
        Receipt receipt = Receipt.of(frame);
        if (receipt != null) {
            receipts.accept(receipt);
        }
        return receipt != null;
    }
}
