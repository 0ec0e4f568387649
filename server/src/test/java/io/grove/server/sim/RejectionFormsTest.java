package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Command;
import io.grove.server.config.Settings;
import io.grove.server.request.ClientKind;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.tree.Caller;
import io.grove.tree.CreateMode;
import io.grove.tree.SessionId;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What clients see of a rejection does not depend on its form in the log. */
@AtBothLevels
class RejectionFormsTest {
    private static final long REQUEST_TIMEOUT_MS = 200;
    private static final long STATE_BYTES_MAX = 1 << 20;
    private static final int SESSIONS_MAX = 5_000;
    private static final int DATA_BYTES = 50_000;

    private final SimEnsemble ensemble;

    RejectionFormsTest(int featureLevel) {
        ensemble = SimEnsemble.withDefaultTiming(
                1,
                featureLevel,
                config -> config.with(Settings.REQUEST_TIMEOUT, REQUEST_TIMEOUT_MS)
                        .with(Settings.STATE_BYTES_MAX, STATE_BYTES_MAX)
                        .with(Settings.SESSIONS_MAX, 2 * SESSIONS_MAX)
                        .with(Settings.DATA_BYTES_MAX, DATA_BYTES)
                        .with(Settings.REQUEST_BYTES_MAX, 2 * DATA_BYTES));
        ensemble.time.advance(2_000);
    }

    @Test
    void aCreateIsNoRejectionEvenIfItsDryRunTimesOut() {
        SimNode follower = ensemble.nodes().stream()
                .filter(node -> !ensemble.leads(node))
                .findFirst()
                .orElseThrow();
        ScriptedClient client = client(ensemble.nodes().indexOf(follower));
        ensemble.log.stall(follower.id());
        client((ensemble.nodes().indexOf(follower) + 1) % 3);

        client.send(create("rejected,Create,NO_NODE,-1,,forged", 0));
        ensemble.time.advance(2 * REQUEST_TIMEOUT_MS);
        ensemble.log.heal(follower.id());
        ensemble.time.advance(1_000);

        assertThat(((Reply.Rejection) client.replies.getFirst()).reason()).isEqualTo(RejectionReason.BAD_ARGUMENTS);
    }

    @Test
    void aFullStateNamesItsLimitToWritesAndToNewSessions() {
        ScriptedClient writer = client(0);
        while (writer.replies.isEmpty() || writer.replies.getLast() instanceof Reply.Written) {
            writer.stream.acknowledged(writer.writeNumber);
            writer.send(create("/n" + (writer.writeNumber + 1), DATA_BYTES));
            ensemble.time.advance(100);
        }
        ScriptedClient rejected = Stream.generate(() -> client(0))
                .limit(SESSIONS_MAX)
                .filter(client -> client.end != null)
                .findFirst()
                .orElseThrow();

        assertThat(((Reply.Rejection) writer.replies.getLast()).metadata())
                .containsEntry("setting", "state.bytes.max")
                .containsEntry("path", "/n" + writer.writeNumber);
        assertThat(rejected.end.metadata()).containsEntry("setting", "state.bytes.max");
    }

    private ScriptedClient client(int member) {
        return new ScriptedClient(ensemble, member, Caller.ANONYMOUS, ClientKind.GROVE);
    }

    private static Request create(String path, int bytes) {
        byte[] data = bytes == 0 ? null : new byte[bytes];
        return new Request.Write(new Command.Create(path, data, CreateMode.PERSISTENT, SessionId.NONE), null);
    }
}
