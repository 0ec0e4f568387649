package io.grove.bench;

import io.grove.command.Change;
import io.grove.machine.MachineState;
import io.grove.server.watch.TestSink;
import io.grove.server.watch.Watch;
import io.grove.server.watch.WatchEvent;
import io.grove.server.watch.WatchMatcher;
import io.grove.server.watch.WatchMode;
import io.grove.server.watch.WatchSink;
import io.grove.server.watch.WatchTable;
import io.grove.tree.Acl;
import io.grove.tree.Caller;
import io.grove.tree.ZnodePath;
import java.util.List;
import java.util.Map;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** Matching one change against the watches of many clients, each with one watch. */
@State(Scope.Benchmark)
public class WatchBenchmark extends CoreBenchmark {
    private static final List<Change> HERE = List.of(new Change.DataChanged(new ZnodePath("/app/config/w0"), Acl.OPEN));
    private static final List<Change> ELSEWHERE =
            List.of(new Change.DataChanged(new ZnodePath("/app/config/other"), Acl.OPEN));

    /** How many watches there are. */
    @Param({"1", "1000", "100000"})
    public int watches;

    /** The mode of the watches. */
    @Param({"PERSISTENT", "PERSISTENT_RECURSIVE"})
    public WatchMode mode;

    private WatchMatcher scattered;
    private WatchMatcher herd;

    /** Registers the watches. */
    @Setup
    public void watch() {
        WatchTable scatteredTable = new WatchTable();
        WatchTable herdTable = new WatchTable();
        for (int i = 0; i < watches; i++) {
            WatchSink client = new TestSink(Caller.ANONYMOUS);
            scatteredTable.add(client, new Watch(1, new ZnodePath("/app/config/w" + i), mode));
            herdTable.add(client, new Watch(1, new ZnodePath("/app/config/w0"), mode));
        }
        scattered = new WatchMatcher(scatteredTable, Long.MAX_VALUE);
        herd = new WatchMatcher(herdTable, Long.MAX_VALUE);
    }

    /** Each client watches a different znode, and no client watches the changed znode. */
    @Benchmark
    public Map<WatchSink, List<WatchEvent>> nobody() {
        return scattered.match(MachineState.EMPTY, ELSEWHERE);
    }

    /** Each client watches a different znode, and one client watches the changed znode. */
    @Benchmark
    public Map<WatchSink, List<WatchEvent>> one() {
        return scattered.match(MachineState.EMPTY, HERE);
    }

    /** All clients watch the changed znode. */
    @Benchmark
    public Map<WatchSink, List<WatchEvent>> all() {
        return herd.match(MachineState.EMPTY, HERE);
    }
}
