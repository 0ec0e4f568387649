package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Command;
import io.grove.command.Expected;
import io.grove.server.request.Credential;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.request.ServerResponse;
import io.grove.tree.Acl;
import io.grove.tree.Caller;
import io.grove.tree.ChildFilter;
import io.grove.tree.CreateMode;
import io.grove.tree.Identity;
import io.grove.tree.Quota;
import io.grove.tree.ZnodePath;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

@AtBothLevels
class NumberedWritesTest {
    private static final Command ITEM = UnaryScene.create("/items/i-", CreateMode.PERSISTENT_SEQUENTIAL);

    private static final ZnodePath A = new ZnodePath("/a");
    private static final ZnodePath B = new ZnodePath("/b");

    private final UnaryScene scene;
    private final Credential session;

    NumberedWritesTest(int featureLevel) {
        scene = new UnaryScene(featureLevel);
        session = scene.open();
    }

    @Test
    void copiesAtAllMembersAreAppliedOnceAndGetTheSameResult() {
        List<CompletableFuture<ServerResponse>> copies =
                IntStream.range(0, 6).mapToObj(i -> write(i % 3, 1)).toList();
        ServerResponse first = scene.done(copies.get(0));
        scene.done(write(0, 2));
        ServerResponse late = scene.done(write(2, 1));

        assertThat(copies).allSatisfy(copy -> assertThat(copy.join().reply()).isEqualTo(first.reply()));
        assertThat(late.reply()).isEqualTo(first.reply());
        assertThat(late.writeZxid()).isEqualTo(first.writeZxid());
        assertThat(scene.children("/items")).hasSize(2);
    }

    @Test
    void aFailureIsRepeatedEvenIfTheWriteWouldNowSucceed() {
        Command set = new Command.SetData(new ZnodePath("/a"), null, Expected.ANY);
        assertThat(scene.rejection(scene.at(0).write(session, 1, set)).reason()).isEqualTo(RejectionReason.NO_NODE);
        scene.write(null, UnaryScene.create("/a", CreateMode.PERSISTENT));

        assertThat(scene.rejection(scene.at(1).write(session, 1, set)).reason()).isEqualTo(RejectionReason.NO_NODE);
    }

    @Test
    void aMemberWithALowerLimitReturnsTheFirstResult() {
        Command large = new Command.SetData(ZnodePath.ROOT, new byte[SimEnsemble.DATA_BYTES_MAX + 1], Expected.ANY);
        scene.proposeWithoutOrigin(session, 1, large);
        scene.ensemble.time.advance(UnaryScene.STEP_MS);
        Credential stranger = new Credential(session.sessionId(), new byte[session.secret().length]);

        assertThat(scene.reply(scene.at(1).write(session, 1, large))).isInstanceOf(Reply.Written.class);
        assertThat(scene.rejection(scene.at(1).write(stranger, 1, large)).reason())
                .isEqualTo(RejectionReason.TOO_LARGE);
    }

    @Test
    void aRejectedRequestDoesNotBlockTheNextNumberAndIsNeverAppliedLater() {
        Command large = new Command.SetData(ZnodePath.ROOT, new byte[SimEnsemble.DATA_BYTES_MAX + 1], Expected.ANY);
        assertThat(scene.rejection(scene.at(0).write(session, 1, large)).reason())
                .isEqualTo(RejectionReason.TOO_LARGE);

        assertThat(scene.reply(write(1, 2))).isInstanceOf(Reply.Written.class);

        assertThat(scene.rejection(write(2, 1)).reason()).isEqualTo(RejectionReason.WRITE_OUT_OF_ORDER);
        assertThat(scene.children("/items")).hasSize(1);
    }

    @Test
    void aLargeGapIsRejectedWithTheNextNumber() {
        scene.done(write(0, 1));

        assertThat(scene.rejection(write(1, 103)).metadata()).containsEntry("next_write_number", "2");
        assertThat(scene.rejection(write(1, Long.MAX_VALUE)).reason()).isEqualTo(RejectionReason.WRITE_OUT_OF_ORDER);
        assertThat(scene.reply(write(1, 102))).isInstanceOf(Reply.Written.class);
    }

    @Test
    void onlyTheLatestResultsAreKept() {
        for (int number = 1; number <= 17; number++) {
            scene.done(write(number % 3, number));
        }

        assertThat(scene.reply(write(0, 2))).isInstanceOf(Reply.Written.class);
        assertThat(scene.rejection(write(0, 1)).reason()).isEqualTo(RejectionReason.DUPLICATE_WRITE);
        assertThat(scene.children("/items")).hasSize(17);
    }

    /** Every kind of write, in an order in which each succeeds, and then a failure and a denial. */
    private static List<Command> writesTo(ZnodePath path) {
        ZnodePath child = path.child("child");
        return List.of(
                UnaryScene.create(child.value(), CreateMode.EPHEMERAL),
                UnaryScene.create(path + "/", CreateMode.PERSISTENT_SEQUENTIAL),
                new Command.SetData(path, new byte[] {'1'}, Expected.ANY),
                new Command.Add(path, 1),
                new Command.SetQuota(path, Quota.NONE),
                new Command.Multi(List.of(
                        new Command.Check(path, Expected.ANY),
                        new Command.CheckNotExists(path.child("none")),
                        new Command.ReadStat(path),
                        new Command.ReadData(path),
                        new Command.ReadChildren(path, ChildFilter.ALL, false))),
                new Command.Delete(child, Expected.ANY),
                new Command.DeleteTree(path, Expected.ANY, 10),
                UnaryScene.create(path.value(), CreateMode.PERSISTENT),
                new Command.SetAcl(path, Acl.WORLD_READ, OptionalLong.empty()),
                new Command.Delete(child, Expected.ANY),
                new Command.SetData(path, null, Expected.ANY));
    }

    @Test
    void aDifferentRequestWithAUsedNumberIsRejectedAtEveryMember() {
        List<Command> first = writesTo(A);
        List<Command> other = writesTo(B);
        for (int i = 0; i < first.size(); i++) {
            scene.done(scene.at(0).write(session, i + 1, first.get(i)));

            assertThat(scene.rejection(scene.at(i % 3).write(session, i + 1, other.get(i)))
                            .reason())
                    .as("%s", other.get(i))
                    .isEqualTo(RejectionReason.DUPLICATE_WRITE);
        }
    }

    @Test
    void ofTwoConcurrentRequestsWithOneNumberOnlyTheAppliedOneSucceeds() {
        scene.write(null, UnaryScene.create("/a", CreateMode.PERSISTENT));
        List<CompletableFuture<ServerResponse>> calls = IntStream.range(0, 3)
                .mapToObj(i -> scene.at(i).write(session, 1, new Command.SetData(A, new byte[i], Expected.ANY)))
                .toList();
        scene.done(calls.get(0));

        int applied = scene.ensemble.oracle.state().tree().find(A).dataLength();
        assertThat(IntStream.range(0, 3).filter(i -> !calls.get(i).join().isRejected()))
                .containsExactly(applied);
    }

    @Test
    void aRepeatGetsTheFirstResultWithAnotherCredentialAndAfterASnapshot() {
        List<Command> writes = writesTo(A);
        Caller renewed = Caller.ANONYMOUS.with(new Identity(Identity.X509, "CN=renewed"));
        scene.ensemble.log.stall(scene.id(2));
        List<ServerResponse> firsts = IntStream.range(0, writes.size())
                .mapToObj(i -> scene.done(scene.at(0).write(session, i + 1, writes.get(i))))
                .toList();
        scene.ensemble.log.replica(scene.id(2)).installSnapshot();
        scene.ensemble.log.heal(scene.id(2));
        scene.ensemble.time.advance(1_000);

        assertThat(firsts).filteredOn(ServerResponse::isRejected).hasSize(2);
        for (int member = 1; member <= 2; member++) {
            for (int i = 0; i < writes.size(); i++) {
                Request repeat = new Request.Write(writes.get(i), session, null, i + 1);
                ServerResponse response = scene.done(scene.at(member)
                        .node()
                        .core()
                        .pipeline()
                        .unary()
                        .submitUnary(repeat, renewed, SimCalls.TIMEOUT_MS));
                assertThat(outcome(response)).as("%s", writes.get(i)).isEqualTo(outcome(firsts.get(i)));
            }
            scene.done(scene.at(0).heartbeat(session));
        }
    }

    private static Object outcome(ServerResponse response) {
        return response.reply() instanceof Reply.Rejection rejection ? rejection.reason() : response.writeZxid();
    }

    @Test
    void withoutAChecksumOnlyAResultThatTheRequestCannotHaveIsRejected() {
        Command.Operation check = new Command.Check(ZnodePath.ROOT, Expected.ANY);
        Command commit = new Command.Multi(List.of(check));
        scene.proposeWithoutOrigin(session, 1, commit);

        assertThat(scene.reply(scene.at(1).write(session, 1, commit))).isInstanceOf(Reply.Written.class);
        assertThat(List.of(
                        ITEM,
                        new Command.Multi(List.of(check, check)),
                        new Command.Multi(List.of(new Command.ReadStat(A)))))
                .extracting(other ->
                        scene.rejection(scene.at(1).write(session, 1, other)).reason())
                .containsOnly(RejectionReason.DUPLICATE_WRITE);
    }

    @Test
    void aWriteInAClosedSessionFails() {
        scene.done(scene.at(0).close(session));

        assertThat(scene.rejection(write(1, 1)).reason()).isEqualTo(RejectionReason.SESSION_EXPIRED);
    }

    private CompletableFuture<ServerResponse> write(int member, long number) {
        return scene.at(member).write(session, number, ITEM);
    }
}
