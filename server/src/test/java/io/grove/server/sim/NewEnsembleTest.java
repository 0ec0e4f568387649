package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.access.AccessEdit;
import io.grove.command.Command;
import io.grove.command.FeatureLevel;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.ServerResponse;
import io.grove.tree.Caller;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Requests that wait for an ensemble's first leader. */
class NewEnsembleTest {
    @Test
    void earlyPolicyChangeGetsNoLeaderInsteadOfUpgradeNotFinished() {
        Command.ChangeAccess change =
                new Command.ChangeAccess(List.of(new AccessEdit.AddUser("ann")), OptionalLong.empty());
        List<CompletableFuture<ServerResponse>> responses = new ArrayList<>();
        for (long seed = 0; seed < 20; seed++) {
            SimEnsemble ensemble = new SimEnsemble(seed, SimBounds.of(seed), FeatureLevel.FIRST);
            ensemble.featureLevel = FeatureLevel.ACCESS;
            for (SimNode node : ensemble.nodes()) {
                responses.add(node.core().pipeline().unary().changeAccess(change, Caller.ENSEMBLE, 500));
            }
            ensemble.time.advance(1_000);
        }

        assertThat(responses).allMatch(CompletableFuture::isDone);
        assertThat(responses.stream()
                        .map(response -> response.join().reply())
                        .filter(Reply.Rejection.class::isInstance))
                .extracting(reply -> ((Reply.Rejection) reply).reason())
                .contains(RejectionReason.NO_LEADER)
                .doesNotContain(RejectionReason.UPGRADE_NOT_FINISHED);
    }
}
