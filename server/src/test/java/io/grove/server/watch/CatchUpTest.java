package io.grove.server.watch;

import static io.grove.testing.States.withData;
import static org.assertj.core.api.Assertions.assertThat;

import io.grove.access.AccessEdit;
import io.grove.access.AccessTable;
import io.grove.access.EditRejectedException;
import io.grove.access.PathMode;
import io.grove.command.FeatureLevel;
import io.grove.machine.MachineState;
import io.grove.session.SessionTable;
import io.grove.tree.Acl;
import io.grove.tree.Caller;
import io.grove.tree.NodeKind;
import io.grove.tree.QuotaTable;
import io.grove.tree.SessionId;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import io.grove.tree.ZnodeTree;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CatchUpTest {
    private static final int BYTES_MAX = 1 << 20;

    private final ChangeHistory history = new ChangeHistory(new ChangeHistory.Limits(100, BYTES_MAX), at -> null);
    private boolean readsAllChanges = true;
    private ZnodeTree tree = ZnodeTree.initial();
    private long zxid = 10;
    private AccessTable policy = AccessTable.EMPTY;

    private void create(String path) {
        zxid++;
        tree = tree.create(
                new ZnodePath(path),
                Znode.created(NodeKind.PERSISTENT, SessionId.NONE, 0, Acl.OPEN, null, zxid, 0),
                zxid);
        history.record(zxid, WatchMatrixTest.changes("create " + path));
    }

    private void delete(String path) {
        tree = tree.delete(new ZnodePath(path), ++zxid);
        history.record(zxid, WatchMatrixTest.changes("delete " + path));
    }

    private void set(String path) {
        tree = withData(tree, new ZnodePath(path), null, ++zxid, 0);
        history.record(zxid, WatchMatrixTest.changes("set " + path));
    }

    private List<String> missed(String path, WatchMode mode, long seenZxid) {
        MachineState state = MachineState.restored(
                tree, SessionTable.empty(), QuotaTable.EMPTY, policy, zxid, 0, FeatureLevel.ACCESS);
        List<Watch> watches = List.of(new Watch(1, new ZnodePath(path), mode));
        CatchUp catchUp = new CatchUp(state, watches, Caller.ANONYMOUS, seenZxid, BYTES_MAX);
        boolean isComplete = readsAllChanges && catchUp.extentIn(history).reachesBack();
        catchUp.search(history, !isComplete);
        catchUp.evaluate(isComplete);
        if (!isComplete) {
            catchUp.walk();
        }
        return WatchMatrixTest.texts(catchUp.events(List.of(), Set.of()));
    }

    @Test
    void keepsNoMoreEventsThanFit() {
        String top = "/" + "n".repeat(BYTES_MAX / 10);
        create(top);
        for (int child = 0; child < 100; child++) {
            create(top + "/" + child);
        }

        assertThat(missed(top, WatchMode.PERSISTENT_RECURSIVE, 0)).hasSize(9);
    }

    @Test
    void theTreeCompletesTheDeletionsOfTheHistory() {
        create("/a");
        create("/a/gone");
        long seen = zxid;
        delete("/a/gone");
        set("/a");

        readsAllChanges = false;
        assertThat(missed("/a", WatchMode.PERSISTENT_RECURSIVE, seen)).containsExactly("De /a/gone []", "Da /a []");
    }

    /** A resumed watch reveals nothing at a closed path to a caller without a grant (CLOSED_IS_CLOSED). */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void findsNothingAtAClosedPath(boolean searchesAllChanges) throws EditRejectedException {
        readsAllChanges = searchesAllChanges;
        policy = policy.with(List.of(new AccessEdit.SetMode(new ZnodePath("/a/closed"), PathMode.CLOSED)), 1);
        create("/a");
        create("/a/closed");
        create("/a/closed/gone");
        long seen = zxid;
        set("/a");
        set("/a/closed");
        create("/a/closed/new");
        delete("/a/closed/gone");

        assertThat(missed("/a", WatchMode.PERSISTENT_RECURSIVE, seen)).containsExactly("Da /a []");
        for (String path : List.of("/a/closed", "/a/closed/new", "/a/closed/gone")) {
            assertThat(missed(path, WatchMode.PERSISTENT, seen)).isEmpty();
        }
    }
}
