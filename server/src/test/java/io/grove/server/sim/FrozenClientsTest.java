package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Command;
import io.grove.command.Expected;
import io.grove.server.config.Settings;
import io.grove.server.config.TestConfig;
import io.grove.server.request.ClientKind;
import io.grove.server.request.Consistency;
import io.grove.server.request.Query;
import io.grove.server.request.ReadOptions;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.tree.ZnodePath;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Clients that do not read delay no other client, and are disconnected only when others need what they hold. */
@ParameterizedClass
@EnumSource(ClientKind.class)
class FrozenClientsTest {
    private static final int LARGE = 500_000;
    private static final int OUTBOXES_BYTES = 32 << 20;
    private static final int REQUESTS_MAX = 4_000;
    private static final Request READ =
            new Request.Read(new Query.Get(ZnodePath.ROOT), new ReadOptions(Consistency.SESSION, 0));
    private static final Request WRITE =
            new Request.Write(new Command.SetData(ZnodePath.ROOT, new byte[LARGE], Expected.ANY), null);

    private final SimMember member = new SimMember(new TestConfig()
            .with(Settings.OUTBOXES_BYTES_MAX, OUTBOXES_BYTES)
            .with(Settings.REQUESTS_IN_FLIGHT_MAX, REQUESTS_MAX)
            .with(Settings.REQUEST_TIMEOUT, 1_000L)
            .build());
    private final ClientKind kind;
    private final PacedClient healthy;

    FrozenClientsTest(ClientKind kind) {
        this.kind = kind;
        this.healthy = client();
        healthy.send(WRITE);
        member.time().advance(50);
        healthy.replies.clear();
    }

    @Test
    void aLargeReadDoesNotWaitForFrozenReaders() {
        List<PacedClient> frozen = frozenWithReads(50, 10);

        healthy.send(READ);
        member.time().advance(1);

        assertThat(healthy.replies).singleElement().isInstanceOf(Reply.Node.class);
        assertThat(member.core().counts().outboxBytes()).isLessThan(OUTBOXES_BYTES / 2);
        assertThat(frozen).allMatch(client -> client.end == null);
    }

    @Test
    void aClientThatPausesForLongGetsAllResponsesIfNobodyNeedsItsMemory() {
        PacedClient paused = frozenWithReads(1, 60).get(0);
        member.time().advance(5_000);

        paused.readPerSecond(100);
        member.time().advance(2_000);

        assertThat(paused.end).isNull();
        assertThat(paused.replies).hasSize(60).allMatch(Reply.Node.class::isInstance);
    }

    @Test
    void frozenReadersGiveUpTheCapacityForRequests() {
        List<PacedClient> frozen = frozenWithReads(12, 400);
        assertThat(member.core().counts().requestsInFlight()).isGreaterThan(REQUESTS_MAX / 2);

        member.time().advance(700);

        assertThat(member.core().counts().requestsInFlight()).isLessThanOrEqualTo(REQUESTS_MAX / 4);
        assertThat(frozen).anyMatch(client -> client.end == null);
        for (int i = 0; i < 200; i++) {
            healthy.send(new Request.Sync());
        }
        member.time().advance(500);
        assertThat(healthy.replies).hasSize(200).noneMatch(Reply.Rejection.class::isInstance);
    }

    @Test
    void slowReadersKeepTheirWaitingRequests() {
        List<PacedClient> slow = Stream.generate(this::client).limit(4).toList();
        for (PacedClient client : slow) {
            client.readPerSecond(100);
            for (int i = 0; i < 400; i++) {
                client.send(READ);
            }
        }

        member.time().advance(6_000);

        assertThat(slow).allMatch(client -> client.end == null && client.replies.size() == 400);
    }

    private PacedClient client() {
        return new PacedClient(member.core(), member.time(), kind);
    }

    private List<PacedClient> frozenWithReads(int clients, int reads) {
        List<PacedClient> frozen = Stream.generate(this::client).limit(clients).toList();
        for (PacedClient client : frozen) {
            client.freeze();
            int sent = 0;
            while (sent < reads && client.offer(READ)) {
                sent++;
            }
        }
        return frozen;
    }
}
