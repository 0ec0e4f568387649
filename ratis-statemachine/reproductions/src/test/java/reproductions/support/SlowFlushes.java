package reproductions.support;

import java.util.concurrent.CompletableFuture;

/** Simulates a slow disk: the log worker calls this state machine before each flush, and waits at the gate. */
public final class SlowFlushes extends TextStateMachine {
    private final Gate disk;

    public SlowFlushes(Gate disk) {
        this.disk = disk;
    }

    @Override
    public CompletableFuture<Void> flush(long index) {
        disk.pass();
        return CompletableFuture.completedFuture(null);
    }
}
