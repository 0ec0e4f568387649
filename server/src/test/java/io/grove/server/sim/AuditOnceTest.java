package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Command;
import io.grove.command.Expected;
import io.grove.replication.MemberId;
import io.grove.server.audit.AuditRecord;
import io.grove.server.request.ClientKind;
import io.grove.server.request.Credential;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Request;
import io.grove.server.request.ServerResponse;
import io.grove.tree.Acl;
import io.grove.tree.Caller;
import io.grove.tree.CreateMode;
import io.grove.tree.ZnodePath;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Which member audits a write, and when it reports a loss. The simulations check the same under random faults. */
@AtBothLevels
class AuditOnceTest {
    private static final Command ITEM = UnaryScene.create("/item", CreateMode.PERSISTENT);
    private static final int RECEIVER = 1;

    private final UnaryScene scene;
    private final SimEnsemble ensemble;
    private final SimNode receiver;
    private final MemberId id;
    private final Credential session;

    AuditOnceTest(int featureLevel) {
        scene = new UnaryScene(featureLevel);
        ensemble = scene.ensemble;
        receiver = scene.at(RECEIVER).node();
        id = receiver.id();
        session = scene.open();
    }

    enum Entrance {
        NUMBERED,
        SESSIONLESS,
        STREAM,
        ZOOKEEPER
    }

    @Test
    void copiesAtAllMembersAreRecordedOnceWhileTheOpenerIsDown() {
        SimNode opener = scene.at(0).node();
        opener.crash();
        ensemble.log.elect();
        ensemble.time.advance(1_000);

        CompletableFuture<ServerResponse> copy = scene.at(1).write(session, 1, ITEM);
        scene.done(scene.at(2).write(session, 1, ITEM));
        scene.done(copy);
        assertThat(recordsOfItem()).hasSize(1);
        opener.restart();
        ensemble.time.advance(1_000);
        scene.done(scene.at(0).write(session, 1, ITEM));

        assertThat(recordsOfItem()).singleElement().satisfies(record -> {
            assertThat(record.client().session()).isEqualTo(session.sessionId());
            assertThat(record.client().users()).isEmpty();
        });
    }

    @Test
    void aDeniedWriteIsRecordedOnceByItsReceiver() {
        scene.write(null, ITEM);
        scene.write(null, new Command.SetAcl(new ZnodePath("/item"), Acl.WORLD_READ, OptionalLong.empty()));
        Command denied = new Command.SetData(new ZnodePath("/item"), null, Expected.ANY);

        for (int member : List.of(RECEIVER, 2, 0)) {
            assertThat(scene.rejection(scene.at(member).write(session, 1, denied))
                            .reason())
                    .isEqualTo(RejectionReason.NO_AUTH);
        }

        assertThat(recordsOfItem())
                .filteredOn(record -> record.outcome().equals("NO_AUTH"))
                .extracting(AuditRecord::member)
                .containsExactly(id.value());
    }

    @Test
    void theOpenerRecordsAWriteThatAnEarlierVersionHasProposed() {
        scene.proposeWithoutOrigin(session, 1, ITEM);

        assertThat(recordsOfItem())
                .extracting(AuditRecord::member)
                .containsExactly(scene.id(0).value());
    }

    @ParameterizedTest
    @EnumSource
    void aMemberThatIsKilledBeforeItAppliesAWriteRecordsItAfterItsRestart(Entrance entrance) {
        Runnable write = connect(entrance);
        ensemble.log.replica(id).takeSnapshot(); // The replay then does not show where the session has attached.
        commitWithoutReceiver(write);
        receiver.crash();
        assertThat(recordsOfItem()).isEmpty();

        for (int restarts = 0; restarts < 2; restarts++) {
            receiver.restart();
            ensemble.time.advance(1_000);
            assertThat(recordsOfItem()).extracting(AuditRecord::member).containsExactly(id.value());
            receiver.crash();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aWriteThatASnapshotSkipsIsReportedAsLost(Entrance entrance) {
        commitWithoutReceiver(connect(entrance));
        ensemble.time.advance(2_000); // The call times out, so the member no longer waits for the write.

        ensemble.log.replica(id).installSnapshot();

        assertThat(recordsOfItem()).isEmpty();
        assertThat(ensemble.audit.losses())
                .singleElement()
                .satisfies(loss -> assertThat(loss.detail()).startsWith("up to 1 writes"));
    }

    @Test
    void aSnapshotAfterAGracefulStopWithAWriteInFlightIsReportedAsALoss() {
        commitWithoutReceiver(connect(Entrance.NUMBERED));

        restartFromLeadersSnapshot();

        assertThat(ensemble.audit.losses()).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource
    void aSnapshotThatSkipsOnlyOtherMembersWritesIsNoLoss(Entrance entrance) {
        connect(entrance).run();
        ensemble.time.advance(UnaryScene.STEP_MS);
        ensemble.log.stall(id);
        scene.done(scene.at(2).write(session, 2, ITEM));
        ensemble.log.replica(id).installSnapshot();

        restartFromLeadersSnapshot();

        assertThat(ensemble.audit.losses()).isEmpty();
    }

    @Test
    void aStreamIsAuditedEvenIfASnapshotHasSkippedItsAttach() {
        ensemble.log.stall(id);
        ScriptedClient client = stream(ClientKind.GROVE);
        ensemble.log.replica(id).installSnapshot();
        ensemble.log.heal(id);
        ensemble.time.advance(UnaryScene.STEP_MS);

        client.send(new Request.Write(ITEM, null));
        ensemble.time.advance(UnaryScene.STEP_MS);

        assertThat(recordsOfItem()).hasSize(1);
    }

    /** Connects a client to the receiver, and returns the action that sends its write. */
    private Runnable connect(Entrance entrance) {
        Runnable write = switch (entrance) {
            case NUMBERED -> unary(session, 1);
            case SESSIONLESS -> unary(null, 0);
            case STREAM, ZOOKEEPER -> {
                ScriptedClient client = stream(entrance == Entrance.STREAM ? ClientKind.GROVE : ClientKind.ZOOKEEPER);
                yield () -> client.send(new Request.Write(ITEM, null));
            }
        };
        ensemble.time.advance(UnaryScene.STEP_MS);
        scene.write(null, UnaryScene.create("/other", CreateMode.PERSISTENT));
        return write;
    }

    private Runnable unary(Credential owner, long number) {
        return () -> assertThat(scene.at(RECEIVER).write(owner, number, ITEM)).isNotDone();
    }

    private ScriptedClient stream(ClientKind kind) {
        return new ScriptedClient(ensemble, ensemble.nodes().indexOf(receiver), Caller.ANONYMOUS, kind);
    }

    private void commitWithoutReceiver(Runnable write) {
        ensemble.log.stall(id);
        write.run();
        ensemble.time.advance(UnaryScene.STEP_MS);
        assertThat(scene.children("/")).contains("item");
    }

    private void restartFromLeadersSnapshot() {
        ensemble.audit.close(id.value());
        receiver.crash();
        scene.write(null, UnaryScene.create("/meanwhile", CreateMode.PERSISTENT));
        receiver.restart();
        ensemble.log.replica(id).installSnapshot();
        ensemble.time.advance(1_000);
    }

    private List<AuditRecord> recordsOfItem() {
        return ensemble.audit.records().stream()
                .filter(record -> record.paths().contains("/item"))
                .toList();
    }
}
