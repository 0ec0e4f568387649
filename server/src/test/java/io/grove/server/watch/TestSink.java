package io.grove.server.watch;

import io.grove.access.Access;
import io.grove.access.AccessTable;
import io.grove.tree.Caller;
import java.util.ArrayList;
import java.util.List;

/** Keeps the delivered events. */
public final class TestSink implements WatchSink {
    /** The received events, in order. */
    public final List<WatchEvent> delivered = new ArrayList<>();

    /** The watcher's identity. Tests change it to simulate a later authentication. */
    public Caller caller;

    long eventBytesMax = 1_000_000;

    boolean numbersWatches = true;

    public TestSink(Caller caller) {
        this.caller = caller;
    }

    TestSink() {
        this(Caller.ANONYMOUS);
    }

    /** A sink like that of a ZooKeeper client. */
    static TestSink withoutIds() {
        TestSink sink = new TestSink();
        sink.numbersWatches = false;
        return sink;
    }

    @Override
    public boolean numbersWatches() {
        return numbersWatches;
    }

    @Override
    public Caller caller() {
        return caller;
    }

    @Override
    public long eventBytesMax() {
        return eventBytesMax;
    }

    @Override
    public void deliver(EventBatch batch) {
        delivered.addAll(batch.events());
    }

    /** The caller's access rights under an empty policy. */
    Access access() {
        return Access.of(AccessTable.EMPTY, caller);
    }

    List<String> texts() {
        return WatchMatrixTest.texts(delivered);
    }
}
