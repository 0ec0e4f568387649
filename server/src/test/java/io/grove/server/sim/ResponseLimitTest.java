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
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.tree.ChildFilter;
import io.grove.tree.CreateMode;
import io.grove.tree.SessionId;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** Small requests with large responses never end the stream of a client that reads, whether or not they are costly. */
@ParameterizedClass
@CsvSource({"GROVE, 1000", "GROVE, 1", "ZOOKEEPER, 1000", "ZOOKEEPER, 1"})
class ResponseLimitTest {
    private static final int OUTBOX_BYTES = 200_000;
    private static final int REQUESTS_MAX = 500;
    private static final int NAME_CHARS = 3_000;
    private static final ZnodePath PARENT = new ZnodePath("/parent");
    private static final Query GET = new Query.Get(PARENT);
    private static final Query LIST = new Query.ChildNames(PARENT, ChildFilter.ALL);

    private final SimMember member;
    private final PlainStream client;

    ResponseLimitTest(ClientKind kind, int cheapReadMax) {
        member = new SimMember(new TestConfig()
                .with(Settings.OUTBOX_BYTES_MAX, OUTBOX_BYTES)
                .with(Settings.OUTBOXES_BYTES_MAX, kind == ClientKind.GROVE ? 100 * OUTBOX_BYTES : 2 * OUTBOX_BYTES)
                .with(Settings.REQUESTS_IN_FLIGHT_MAX, REQUESTS_MAX)
                .with(Settings.CHEAP_READ_MAX, cheapReadMax)
                .build());
        client = PlainStream.open(member, kind);
        create(PARENT.value(), 40_000);
    }

    @Test
    void aResponseBeyondTheLimitIsRejectedAlone() {
        createChildren(OUTBOX_BYTES / NAME_CHARS + 1);

        List<Reply> replies = replies(read(LIST), read(GET));

        assertThat(replies).hasExactlyElementsOfTypes(Reply.Rejection.class, Reply.Node.class);
        Reply.Rejection rejection = (Reply.Rejection) replies.getFirst();
        assertThat(rejection.reason()).isEqualTo(RejectionReason.TOO_LARGE);
        assertThat(rejection.metadata()).containsEntry("limit", Integer.toString(OUTBOX_BYTES));
        assertThat(client.largestEncodedBytes()).isLessThan(OUTBOX_BYTES);
        assertThat(member.core().counts().requestsInFlight()).isZero();
    }

    @Test
    void responsesJustWithinTheLimitArriveBehindOthers() {
        createChildren(OUTBOX_BYTES / NAME_CHARS - 2);

        List<Reply> replies = replies(read(GET), read(LIST), read(LIST), read(LIST), read(LIST), read(GET));

        assertThat(replies).hasSize(6).noneMatch(Reply.Rejection.class::isInstance);
        assertThat(member.core().counts().requestsInFlight()).isZero();
    }

    @Test
    void pipelinedCommitsThatReadAllSucceed() {
        List<Reply> replies =
                replies(Collections.nCopies(20, commitThatReads(1)).toArray(Request[]::new));

        assertThat(replies).hasSize(20).hasOnlyElementsOfType(Reply.Written.class);
    }

    @Test
    void theResultOfACommitArrivesEvenBeyondTheLimit() {
        assertThat(replies(commitThatReads(6), read(GET)))
                .hasExactlyElementsOfTypes(Reply.Written.class, Reply.Node.class);
    }

    @Test
    void commitsThatReadLittleStayPipelined() {
        create("/small", 10);
        for (int i = 0; i < 100; i++) {
            client.submit(
                    new Request.Write(new Command.Multi(List.of(new Command.ReadData(new ZnodePath("/small")))), null));
        }

        assertThat(member.core().counts().batcherQueue()
                        + member.core().counts().batchesInFlight())
                .isGreaterThan(50);
    }

    @Test
    void aPipelineOfCommitsKeepsMovingBeyondTheBacklogLimit() {
        create("/small", 10);
        Command.Multi commit = new Command.Multi(List.of(
                new Command.SetData(ZnodePath.ROOT, new byte[1_000], Expected.ANY),
                new Command.ReadData(new ZnodePath("/small"))));
        for (int i = 0; i < 200; i++) {
            client.submit(new Request.Write(commit, null));
        }

        int answered = 0;
        int rounds = 0;
        for (int ms = 0; ms < 5_000 && answered < 200; ms++) {
            member.time().advance(1);
            int arrived = client.replies().size();
            answered += arrived;
            rounds += Integer.signum(arrived);
        }

        assertThat(answered).isEqualTo(200);
        assertThat(rounds).isLessThan(50);
    }

    @Test
    void commitsThatWereHeldBackReleaseTheResultsThatTheClientHasReceived() {
        Collections.nCopies(20, commitThatReads(1)).forEach(client::submit);

        int written = 1;
        for (int ms = 0; ms < 1_000; ms++) {
            member.time().advance(1);
            written += client.replies().size();
            client.stream().acknowledged(written);
        }

        assertThat(written).isEqualTo(21);
        assertThat(client.session().window().recorded().size()).isLessThan(5);
    }

    @Test
    void laterRequestsCannotKeepAReadFromBeingComputedAgain() {
        createChildren(OUTBOX_BYTES / NAME_CHARS - 2);
        client.submit(read(LIST));
        client.submit(read(LIST));
        member.time().advance(5);
        List<Reply> replies = new ArrayList<>(client.replies());
        for (int i = 0; i < REQUESTS_MAX / 2 + 10; i++) {
            var _ = client.stream().submit(1, 0, read(GET));
        }

        replies.addAll(replies());

        assertThat(replies).filteredOn(Reply.Children.class::isInstance).hasSize(2);
    }

    private void createChildren(int count) {
        for (int child = 0; child < count; child++) {
            create(PARENT.value() + "/" + child + "n".repeat(NAME_CHARS), 0);
        }
    }

    private void create(String path, int bytes) {
        Command create = new Command.Create(path, new byte[bytes], CreateMode.PERSISTENT, SessionId.NONE);
        client.stream().alive();
        assertThat(client.call(new Request.Write(create, null))).isInstanceOf(Reply.Written.class);
    }

    private static Request read(Query query) {
        return new Request.Read(query, new ReadOptions(Consistency.SESSION, 0));
    }

    private static Request commitThatReads(int times) {
        return new Request.Write(new Command.Multi(Collections.nCopies(times, new Command.ReadData(PARENT))), null);
    }

    /** Sends the requests together, and reads every 10 ms. */
    private List<Reply> replies(Request... requests) {
        List.of(requests).forEach(client::submit);
        List<Reply> replies = new ArrayList<>();
        for (int round = 0; round < 100; round++) {
            member.time().advance(10);
            replies.addAll(client.replies());
        }
        return replies;
    }
}
