package io.grove.migration;

import io.grove.client.ClientConfig;
import io.grove.client.GroveException;
import io.grove.client.internal.EnsembleSurvey;
import io.grove.migration.check.CapacityCheck;
import io.grove.migration.check.ClientRoutes;
import io.grove.migration.check.MemberLimits;
import io.grove.migration.check.SourceLoad;
import io.grove.migration.config.ZooCfg;
import io.grove.migration.remote.VoterSurvey;
import io.grove.migration.stop.Fencing;
import io.grove.migration.stop.SwitchOptions;
import io.grove.migration.tree.ForeignTree;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Checks that the members can take over ZooKeeper's clients for good. An operator who stops the servers by hand can
 * weigh a warning first. A stop command leaves no time for that, so the same finding fails the move.
 */
final class MoveChecks implements Move.Precondition {
    private final ZooCfg config;
    private final VoterSurvey zookeeper;
    private final ClientConfig grove;
    private final SwitchOptions options;
    private final Fencing fencing;
    private final Consumer<String> progress;
    private boolean losesCuratorClients;

    MoveChecks(
            ZooCfg config,
            VoterSurvey zookeeper,
            ClientConfig grove,
            SwitchOptions options,
            Fencing fencing,
            Consumer<String> progress) {
        this.config = config;
        this.zookeeper = zookeeper;
        this.grove = grove;
        this.options = options;
        this.fencing = fencing;
        this.progress = progress;
    }

    @Override
    public void check(ForeignTree tree) throws IOException {
        EnsembleSurvey members = EnsembleSurvey.of(grove, true);
        SourceLoad load =
                SourceLoad.measure(config, zookeeper.voters().servers().values());
        load.gaps().forEach(progress);
        if (load.isMeasured()) {
            CapacityCheck.run(load, tree, MemberLimits.of(members), progress);
        }
        ClientRoutes routes = ClientRoutes.to(members);
        if (!routes.unfitMembers().isEmpty()) {
            report(
                    "not all members can serve ZooKeeper's clients: " + String.join("; ", routes.unfitMembers()),
                    ". Start or configure them, and repeat the command");
        }
        // A standalone server tells Curator no addresses, even if its file has a server.N line.
        boolean isStandalone = zookeeper.voters().isSingle() && !zookeeper.isConfirmed();
        Optional<String> curator = options.areAddressesIgnored() || isStandalone
                ? Optional.empty()
                : routes.curatorProblem(zookeeper.configurations());
        if (curator.isPresent()) {
            losesCuratorClients = true;
            report(curator.get(), ". If no client uses Curator, add --ignore-client-addresses");
        }
        Optional<String> unfenced = fencing.obstacle();
        if (unfenced.isPresent()) {
            report(unfenced.get(), ". Add --fence-command, or pass each server's zoo.cfg if they are on this machine");
        }
    }

    private void report(String finding, String wayOut) throws IOException {
        if (options.isAutomatic()) {
            throw new IOException(finding + wayOut);
        }
        progress.accept("warning: " + finding);
    }

    /** After the switch, warns about members that may not have opened their ZooKeeper port. */
    void confirmPorts() {
        try {
            for (String port : ClientRoutes.unconfirmedPorts(EnsembleSurvey.of(grove, true))) {
                progress.accept("warning: from this machine, Grove does not answer on " + port + ". If the member's"
                        + " log has port_not_free_after_move, stop the program that holds the port");
            }
        } catch (GroveException e) {
            progress.accept("warning: could not check the members' ZooKeeper ports: " + e.getMessage());
        }
    }

    /** Whether Curator clients were found unable to reach Grove. */
    boolean losesCuratorClients() {
        return losesCuratorClients;
    }
}
