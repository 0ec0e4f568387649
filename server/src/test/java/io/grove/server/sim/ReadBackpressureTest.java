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
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Large reads wait for their client instead of overflowing its outbox, and stay in order with the client's writes. */
@ParameterizedClass
@EnumSource(ClientKind.class)
class ReadBackpressureTest {
    private static final int READS = 60;
    private static final int LARGE = 500_000;
    private static final Request READ =
            new Request.Read(new Query.Get(ZnodePath.ROOT), new ReadOptions(Consistency.SESSION, 0));

    private final SimMember member = new SimMember(
            new TestConfig().with(Settings.OUTBOXES_BYTES_MAX, 32 << 20).build());
    private final ClientKind kind;
    private final PlainStream client;

    ReadBackpressureTest(ClientKind kind) {
        this.kind = kind;
        this.client = PlainStream.open(member, kind);
    }

    @Test
    void readsBetweenTwoWritesSeeOnlyTheFirst() {
        client.submit(write(LARGE));
        submitReads(client, READ);
        client.submit(write(1));
        client.submit(READ);

        List<Reply> replies = drain(List.of(client));

        assertThat(replies).hasSize(READS + 3);
        assertThat(replies.subList(1, READS + 1)).allMatch(reply -> length(reply) == LARGE);
        assertThat(length(replies.get(READS + 2))).isEqualTo(1);
        assertThat(member.core().counts().requestsInFlight()).isZero();
    }

    @Test
    void readsBehindASyncSucceed() {
        client.call(write(LARGE));
        client.submit(new Request.Sync());
        submitReads(client, READ);

        assertThat(drain(List.of(client))).hasSize(READS + 1).noneMatch(Reply.Rejection.class::isInstance);
    }

    @Test
    void largeBatchReadsSucceed() {
        client.submit(write(LARGE));
        Query batch = new Query.Batch(List.of(new Query.Get(ZnodePath.ROOT), new Query.Get(ZnodePath.ROOT)));
        submitReads(client, new Request.Read(batch, new ReadOptions(Consistency.SESSION, 0)));

        assertThat(drain(List.of(client))).hasSize(READS + 1).noneMatch(Reply.Rejection.class::isInstance);
    }

    @Test
    void manyClientsTogetherDoNotOverflowAllOutboxes() {
        client.call(write(LARGE));
        List<PlainStream> herd =
                Stream.generate(() -> PlainStream.open(member, kind)).limit(20).toList();
        for (PlainStream each : herd) {
            each.submit(new Request.Sync());
            submitReads(each, READ);
        }

        assertThat(drain(herd)).hasSize(herd.size() * (READS + 1)).noneMatch(Reply.Rejection.class::isInstance);
    }

    @Test
    void smallReadsDoNotDelayTheWritesBehindThem() {
        for (int i = 0; i < 100; i++) {
            client.submit(write(1));
            client.submit(READ);
        }

        assertThat(member.core().counts().batcherQueue()
                        + member.core().counts().batchesInFlight())
                .isGreaterThan(50);
    }

    @Test
    void aStaleReadDoesNotWaitBehindAWriteWithoutALeader() {
        client.call(write(LARGE));
        member.stepDown();
        member.time().advance(10);
        client.submit(write(1));
        for (int i = 0; i < 10; i++) {
            client.submit(new Request.Read(new Query.Get(ZnodePath.ROOT), new ReadOptions(Consistency.STALE, 0)));
        }

        assertThat(client.replies()).hasSize(10).allMatch(reply -> length(reply) == LARGE);
    }

    private static void submitReads(PlainStream to, Request read) {
        for (int i = 0; i < READS; i++) {
            to.submit(read);
        }
    }

    private List<Reply> drain(List<PlainStream> clients) {
        List<Reply> replies = new ArrayList<>();
        for (int round = 0; round < 200; round++) {
            member.time().advance(10);
            clients.forEach(each -> replies.addAll(each.replies()));
        }
        return replies;
    }

    private static Request write(int bytes) {
        return new Request.Write(new Command.SetData(ZnodePath.ROOT, new byte[bytes], Expected.ANY), null);
    }

    private static int length(Reply reply) {
        return reply instanceof Reply.Node node ? node.data().length : -1;
    }
}
