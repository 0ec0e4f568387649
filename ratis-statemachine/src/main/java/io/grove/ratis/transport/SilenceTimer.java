package io.grove.ratis.transport;

import io.grove.ratis.transport.connection.EntryStream;
import io.grove.ratis.transport.connection.Frame;
import io.grove.ratis.transport.connection.Probe;
import io.grove.ratis.transport.connection.Receipt;
import io.grove.ratis.transport.connection.StreamMonitor;
import java.io.IOException;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;

/**
 * The sending end of the {@link SilenceRule}, for one connection. It sends a probe after half of the limit, and closes
 * the connection if nothing arrives in the other half. Counting from the probe excludes time in which this thread did
 * not run.
 */
final class SilenceTimer implements StreamMonitor {
    private final SilenceRule rule;
    private final byte[] probe;
    private final Consumer<Receipt> receipts;
    private final LongFunction<IOException> stalled;
    private boolean hasReceipts = true;
    private Timestamp heard = Timestamp.currentTime();
    private @Nullable Timestamp probed;

    /**
     * Starts timing a new connection.
     *
     * @param probe a frame to which members of all versions respond immediately
     * @param stalled receives the length of the silence in milliseconds, and returns the exception to throw
     */
    SilenceTimer(SilenceRule rule, byte[] probe, Consumer<Receipt> receipts, LongFunction<IOException> stalled) {
        this.rule = rule;
        this.probe = probe;
        this.receipts = receipts;
        this.stalled = stalled;
    }

    @Override
    public long beforeWait() {
        return remainingMs();
    }

    private long remainingMs() {
        long limitMs = hasReceipts ? rule.limitMs() : rule.withoutReceiptsMs();
        return limitMs / 2 - (probed == null ? heard : probed).elapsedTimeMs();
    }

    @Override
    public void afterWait(EntryStream stream, boolean hasReceived) throws IOException {
        if (hasReceived) {
            heard = Timestamp.currentTime();
            probed = null;
        } else if (remainingMs() <= 0) {
            if (probed != null) {
                throw stalled.apply(heard.elapsedTimeMs());
            }
            probed = Timestamp.currentTime();
            stream.send(probe);
        }
    }

    @Override
    public boolean consumes(Frame frame) {
        if (Probe.isRejection(frame)) {
            hasReceipts = false;
            return true;
        }
        Receipt receipt = Receipt.of(frame);
        if (receipt != null) {
            receipts.accept(receipt);
        }
        return receipt != null;
    }
}
