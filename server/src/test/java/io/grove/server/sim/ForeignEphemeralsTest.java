package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Command;
import io.grove.command.Result;
import io.grove.server.request.Credential;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.ServerResponse;
import io.grove.tree.CreateMode;
import io.grove.tree.ZnodePath;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@AtBothLevels
class ForeignEphemeralsTest {
    private final UnaryScene scene;
    private final Credential old;
    private final Credential restarted;

    ForeignEphemeralsTest(int featureLevel) {
        scene = new UnaryScene(featureLevel);
        old = scene.open();
        restarted = scene.open();
    }

    @ParameterizedTest
    @EnumSource(names = {"KEEP", "SET_DATA"})
    void theZnodeOfAnotherSessionIsNeitherAcceptedNorChanged(Command.IfExists ifExists) {
        Command.Create register = UnaryScene.create("/a", CreateMode.EPHEMERAL).withIfExists(ifExists);
        Command commit = new Command.Multi(List.of(UnaryScene.create("/b", CreateMode.PERSISTENT), register));
        scene.write(old, register);

        assertThat(scene.rejection(scene.at(1).write(restarted, 0, register)).reason())
                .isEqualTo(RejectionReason.NODE_EXISTS);
        assertThat(scene.rejection(scene.at(2).write(restarted, 1, commit)).failedOperation())
                .isEqualTo(1);

        assertThat(scene.children("/")).doesNotContain("b");
        assertThat(scene.ensemble
                        .oracle
                        .state()
                        .tree()
                        .find(new ZnodePath("/a"))
                        .version())
                .isZero();
        assertThat(((Result.Created) scene.write(old, register)).outcome()).isNotEqualTo(Result.CreateOutcome.CREATED);
    }

    @Test
    void ofTwoConcurrentRegistrationsOneSucceeds() {
        Command register = UnaryScene.create("/a", CreateMode.EPHEMERAL).withIfExists(Command.IfExists.KEEP);
        List<CompletableFuture<ServerResponse>> calls =
                List.of(scene.at(1).write(old, 0, register), scene.at(2).write(restarted, 0, register));

        assertThat(calls.stream().map(scene::done).map(ServerResponse::isRejected))
                .containsExactlyInAnyOrder(true, false);
    }
}
