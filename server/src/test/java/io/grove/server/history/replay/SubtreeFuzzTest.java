package io.grove.server.history.replay;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.grove.access.Tenant;
import io.grove.codec.FormatException;
import io.grove.history.HistoryException;
import io.grove.history.Mark;
import io.grove.history.Moment;
import io.grove.history.Replay;
import io.grove.machine.MachineState;
import io.grove.testing.States;
import io.grove.tree.Caller;
import io.grove.tree.ZnodePath;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.params.provider.MethodSource;

/** Reads arbitrary bytes as a subtree history. */
class SubtreeFuzzTest {
    static List<byte[]> seeds() throws IOException {
        MachineState state = States.after(MachineState.EMPTY, States.create("/a", null), States.create("/a/b", null));
        ZnodePath root = new ZnodePath("/a");
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Tenant tenant = new Tenant("a", root, Tenant.Limits.NONE, false);
        SubtreeReplay.Query query =
                new SubtreeReplay.Query(Caller.ANONYMOUS, tenant, List.of(root), Moment.LATEST, false);
        SubtreeWriter writer = new SubtreeWriter(out, query, (_, _, _) -> {});
        writer.whole(state, true);
        writer.whole(state, false);
        writer.mark(Mark.of(3, state));
        writer.end();
        return List.of(out.toByteArray());
    }

    @MethodSource("seeds")
    @FuzzTest
    void areReadOrRejected(byte[] bytes) throws IOException {
        try {
            SubtreeReader.read(
                    new ByteArrayInputStream(bytes), new Replay((mark, state) -> true, Replay.Progress.NONE));
        } catch (FormatException | HistoryException rejected) {
            assertThat(Arrays.equals(bytes, seeds().get(0))).isFalse();
        }
    }
}
