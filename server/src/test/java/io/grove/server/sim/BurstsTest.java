package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Command;
import io.grove.command.Expected;
import io.grove.server.config.Settings;
import io.grove.server.pipeline.MemberCore;
import io.grove.server.request.ClientKind;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.testing.States;
import io.grove.tree.ZnodePath;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** A burst of writes slows its writer, on whichever member that is, and disconnects no client that reads. */
@ParameterizedClass
@EnumSource(ClientKind.class)
class BurstsTest {
    private static final ZnodePath PATH = new ZnodePath("/" + "x".repeat(900));
    private static final Request SET = new Request.Write(new Command.SetData(PATH, null, Expected.ANY), null);
    private static final int OUTBOX_BYTES = 200_000;
    private static final int WINDOW = 20;

    private final SimEnsemble ensemble = SimEnsemble.withDefaultTiming(
            1,
            settings -> settings.with(Settings.OUTBOX_BYTES_MAX, OUTBOX_BYTES)
                    .with(Settings.OUTBOXES_BYTES_MAX, 2 * OUTBOX_BYTES)
                    .with(Settings.FRAME_BYTES_MEAN, 256));
    private final List<MemberCore> followers;
    private final ClientKind kind;
    private final PacedClient writer;

    BurstsTest(ClientKind kind) {
        ensemble.time.advance(1_000);
        this.followers = ensemble.nodes().stream()
                .filter(node -> !ensemble.leads(node))
                .map(SimNode::core)
                .toList();
        this.kind = kind;
        this.writer = client(followers.get(1));
        writer.send(new Request.Write(States.create(PATH.value(), null), null));
        ensemble.time.advance(100);
        assertThat(writer.replies).singleElement().isInstanceOf(Reply.Written.class);
    }

    @Test
    void anEventThatManyClientsShareIsChargedOnce() {
        List<PacedClient> watchers =
                Stream.generate(() -> watcher().freeze()).limit(40).toList();

        writer.sendAll(SET, 100, WINDOW);
        ensemble.time.advance(2_000);

        assertThat(followers.get(0).counts().outboxBytes()).isBetween(100_000L, 200_000L);
        watchers.forEach(watcher -> watcher.readPerSecond(1_000));
        ensemble.time.advance(500);
        assertThat(watchers).allMatch(watcher -> watcher.end == null && watcher.events == 100);
        assertThat(followers.get(0).counts().outboxBytes()).isLessThan(5_000);
    }

    @Test
    void aWriterIsSlowedToThePaceOfAReaderOnAnotherMember() {
        PacedClient reader = watcher().readPerSecond(500);

        writer.sendAll(SET, 2_000, WINDOW);
        ensemble.time.advance(7_000);

        assertThat(reader.end).isNull();
        assertThat(reader.events).isEqualTo(2_000);
        assertThat(writer.replies).hasSize(2_001).allMatch(Reply.Written.class::isInstance);
    }

    @Test
    void anotherWriterIsNotSlowed() {
        watcher().readPerSecond(500);
        PacedClient other = client(followers.get(1));
        Request elsewhere = new Request.Write(new Command.SetData(ZnodePath.ROOT, null, Expected.ANY), null);

        writer.sendAll(SET, 2_000, WINDOW);
        other.sendAll(elsewhere, 1_500, WINDOW);
        ensemble.time.advance(2_000);

        assertThat(other.replies).hasSize(1_500);
        assertThat(writer.replies).hasSizeLessThan(1_300);
    }

    @Test
    void aFrozenWatcherSlowsNobodyAndIsTheOnlyOneToBeDisconnected() {
        PacedClient frozen = watcher().freeze();
        PacedClient reader = watcher();
        ensemble.time.advance(600);

        writer.sendAll(SET, 1_500, WINDOW);
        ensemble.time.advance(2_000);

        assertThat(writer.replies).hasSize(1_501);
        assertThat(frozen.end.metadata()).containsEntry(Reply.Rejection.LIMITED_BY, "outbox");
        assertThat(reader.end).isNull();
        assertThat(reader.events).isEqualTo(1_500);
    }

    @Test
    void aReaderThatIsFarTooSlowIsDisconnectedInsteadOfSlowingTheWriterForever() {
        PacedClient slow = watcher().readPerSecond(100);

        writer.sendAll(SET, 2_000, WINDOW);
        ensemble.time.advance(4_000);

        assertThat(slow.end).isNotNull();
        assertThat(writer.replies).hasSize(2_001);
    }

    private PacedClient watcher() {
        return client(followers.get(0)).watch(PATH);
    }

    private PacedClient client(MemberCore member) {
        return new PacedClient(member, ensemble.time, kind);
    }
}
