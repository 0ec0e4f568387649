package io.grove.bench;

import io.grove.machine.MachineState;
import io.grove.server.history.KeptState;
import io.grove.server.read.QueryReader;
import io.grove.server.read.Viewer;
import io.grove.server.request.Page;
import io.grove.server.request.Query;
import io.grove.server.request.Reply;
import io.grove.tree.Caller;
import io.grove.tree.ChildFilter;
import io.grove.tree.ChildOrder;
import io.grove.tree.SessionId;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** A page of a hundred names from the middle of the children of one parent. */
@State(Scope.Benchmark)
public class ListBenchmark extends CoreBenchmark {
    private static final Viewer ANYBODY = new Viewer(SessionId.NONE, Caller.ANONYMOUS);

    /** How many children the parent has. */
    @Param({"1000", "1000000"})
    public int children;

    private MachineState state;
    private Query query;

    /** Grows the tree. */
    @Setup
    public void grow() {
        state = new SampleTree(children, 0).state;
        Query.ChildSelection middle = new Query.ChildSelection(ChildFilter.ALL, ChildOrder.ASCENDING, "c5", "");
        query = new Query.ListChildren(SampleTree.PARENT, middle, Query.Detail.NAME, new Page(100, null));
    }

    /** One page. */
    @Benchmark
    public Reply page() {
        return QueryReader.read(KeptState.present(state), query, ANYBODY);
    }
}
