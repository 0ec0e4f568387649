package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Command;
import io.grove.command.Expected;
import io.grove.machine.HeapBytes;
import io.grove.server.request.ClientKind;
import io.grove.server.request.Credential;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.tree.Acl;
import io.grove.tree.AclEntry;
import io.grove.tree.Caller;
import io.grove.tree.CreateMode;
import io.grove.tree.Identity;
import io.grove.tree.Permission;
import io.grove.tree.ZnodePath;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** At feature level 3, the state alone decides the response to a write whose number is used. */
class ResentWritesTest {
    private static final ZnodePath A = new ZnodePath("/a");
    private static final ZnodePath B = new ZnodePath("/b");
    private static final ZnodePath CLOSED = new ZnodePath("/closed");

    private final UnaryScene scene = new UnaryScene();
    private final SimEnsemble ensemble = scene.ensemble;

    ResentWritesTest() {
        for (ZnodePath path : List.of(A, B, CLOSED)) {
            scene.write(null, UnaryScene.create(path.value(), CreateMode.PERSISTENT));
        }
        scene.write(null, new Command.SetAcl(CLOSED, Acl.WORLD_READ, OptionalLong.empty()));
    }

    private static Command.SetData set(ZnodePath path, int bytes) {
        return new Command.SetData(path, new byte[bytes], Expected.ANY);
    }

    static List<Command> rejectedWrites() {
        return List.of(
                set(A, SimEnsemble.DATA_BYTES_MAX + 1),
                set(CLOSED, 1),
                new Command.Multi(List.of(set(A, 1), set(CLOSED, 1))),
                new Command.SetData(A, null, Expected.version(OptionalLong.of(7))));
    }

    @ParameterizedTest
    @MethodSource("rejectedWrites")
    void aRejectedWriteGetsItsFirstErrorAfterARestartFromASnapshot(Command write) {
        ScriptedClient first = stream(0, ClientKind.GROVE, null).send(new Request.Write(write, null));
        ensemble.time.advance(UnaryScene.STEP_MS);
        Reply.Rejection error = (Reply.Rejection) first.replies.getFirst();
        // The reason for the first error is gone, as far as the state can change it.
        scene.write(null, new Command.Delete(CLOSED, Expected.ANY));
        scene.write(null, new Command.Delete(A, Expected.ANY));
        restartFromSnapshot(1);

        ScriptedClient again = stream(1, ClientKind.GROVE, first.credential).send(new Request.Write(write, null));
        ensemble.time.advance(UnaryScene.STEP_MS);

        assertThat(error.metadata()).isNotEmpty();
        assertThat(again.replies).containsExactly(error);
    }

    @Test
    void anotherCallWithAUsedNumberFailsAfterARestartFromASnapshot() {
        Credential session = scene.open();
        Reply first = scene.reply(scene.at(0).write(session, 1, set(A, 1)));
        restartFromSnapshot(1);

        assertThat(scene.rejection(scene.at(1).write(session, 1, set(B, 1))).reason())
                .isEqualTo(RejectionReason.DUPLICATE_WRITE);
        assertThat(scene.reply(scene.at(1).write(session, 1, set(A, 1)))).isEqualTo(first);
    }

    @Test
    void anotherWriteWithAUsedNumberFailsOnAStream() {
        ScriptedClient first = stream(0, ClientKind.GROVE, null);
        first.send(new Request.Write(set(A, 1), null)).send(new Request.Write(set(A, 2), null));
        ensemble.time.advance(UnaryScene.STEP_MS);

        ScriptedClient again = stream(1, ClientKind.GROVE, first.credential);
        again.send(new Request.Write(set(A, 1), null)).send(new Request.Write(set(B, 2), null));
        ensemble.time.advance(UnaryScene.STEP_MS);

        assertThat(again.replies.getFirst()).isEqualTo(first.replies.getFirst());
        assertThat(((Reply.Rejection) again.replies.getLast()).reason()).isEqualTo(RejectionReason.DUPLICATE_WRITE);
    }

    @Test
    void aMalformedRequestWithAUsedNumberFails() {
        ScriptedClient first = stream(0, ClientKind.GROVE, null).send(new Request.Write(set(A, 1), null));
        ensemble.time.advance(UnaryScene.STEP_MS);

        ScriptedClient again = stream(1, ClientKind.GROVE, first.credential);
        assertThat(again.stream.submit(1, 1, new Request.Malformed(Reply.Rejection.badArguments("no path"))))
                .isNull();
        ensemble.time.advance(UnaryScene.STEP_MS);

        assertThat(((Reply.Rejection) again.replies.getFirst()).reason()).isEqualTo(RejectionReason.DUPLICATE_WRITE);
    }

    @Test
    void anInvalidAclIsExplainedWithoutItsIdentities() {
        Acl acl = new Acl(List.of(new AclEntry(new Identity(Identity.DIGEST, "hash-without-a-user"), Permission.ALL)));
        Command write = new Command.SetAcl(A, acl, OptionalLong.empty());

        Reply.Rejection error = scene.rejection(scene.at(0).write(scene.open(), 1, write));

        assertThat(error.message()).contains("entry 1", "digest").doesNotContain("hash-without-a-user");
    }

    @Test
    void theSessionOfAZooKeeperClientKeepsNoResults() {
        ScriptedClient client = stream(1, ClientKind.ZOOKEEPER, null);
        client.send(new Request.Write(set(A, 1), null)).send(new Request.Write(set(CLOSED, 1), null));
        ensemble.time.advance(UnaryScene.STEP_MS);

        assertThat(client.replies).hasExactlyElementsOfTypes(Reply.Written.class, Reply.Rejection.class);
        assertThat(HeapBytes.ofResults(ensemble.oracle.state().sessions().find(client.session)))
                .isZero();
    }

    @Test
    void aZooKeeperClientIsDisconnectedIfASnapshotSkipsItsWrite() {
        ScriptedClient client = stream(1, ClientKind.ZOOKEEPER, null);
        ScriptedClient idle = stream(1, ClientKind.ZOOKEEPER, null);
        ensemble.log.stall(scene.id(1));
        client.send(new Request.Write(set(A, 1), null));
        ensemble.time.advance(UnaryScene.STEP_MS);

        ensemble.log.replica(scene.id(1)).installSnapshot();
        ensemble.time.advance(UnaryScene.STEP_MS);

        assertThat(ensemble.oracle.state().tree().find(A).version()).isOne();
        assertThat(client.replies).isEmpty();
        assertThat(client.end.reason()).isEqualTo(RejectionReason.OUTCOME_UNKNOWN);
        assertThat(idle.end).isNull();
    }

    private ScriptedClient stream(int member, ClientKind kind, Credential resumed) {
        int index = ensemble.nodes().indexOf(scene.at(member).node());
        return new ScriptedClient(ensemble, index, Caller.ANONYMOUS, kind, resumed);
    }

    private void restartFromSnapshot(int member) {
        SimNode node = scene.at(member).node();
        node.crash();
        scene.write(null, UnaryScene.create("/meanwhile", CreateMode.PERSISTENT));
        node.restart();
        ensemble.log.replica(node.id()).installSnapshot();
        ensemble.time.advance(1_000);
    }
}
