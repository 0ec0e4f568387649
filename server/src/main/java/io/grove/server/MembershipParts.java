package io.grove.server;

import io.grove.ratis.RatisNode;
import io.grove.ratis.directory.StartRejectedException;
import io.grove.replication.Member;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.kubernetes.KubernetesApi;
import io.grove.server.members.AffiliationMonitor;
import io.grove.server.members.DataDirectoryCheck;
import io.grove.server.members.MemberAdministration;
import io.grove.server.members.MemberCalls;
import io.grove.server.members.Newcomer;
import io.grove.server.members.RemovalMonitor;
import io.grove.server.members.ReplicasMonitor;
import io.grove.server.time.Scheduler;
import io.grove.server.time.ThreadScheduler;
import io.grove.server.time.Ticker;
import io.grove.server.time.Workers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** The components with which a member joins its ensemble, changes the membership, and detects its own removal. */
final class MembershipParts implements AutoCloseable {

    /** An unresponsive Kubernetes API delays a member's shutdown by twice this time. */
    private static final Duration KUBERNETES_TIMEOUT = Duration.ofSeconds(3);

    private final RatisNode log;
    private final Scheduler scheduler;
    private final long tickMs;
    private final Workers changing = new Workers("grove-members", 1);
    private final ThreadScheduler watching = new ThreadScheduler("grove-belonging");
    private final ThreadScheduler scaling = new ThreadScheduler("grove-replicas");
    private final MemberAdministration administration;
    private final Newcomer newcomer;
    private final DataDirectoryCheck directoryCheck;
    private final RemovalMonitor removal;
    private final AffiliationMonitor affiliation;
    /**
     * Monitors the replica count of the voters' StatefulSet. Empty in a listener's pod, which takes no part in voter
     * changes.
     */
    private final Optional<ReplicasMonitor> voters;
    /**
     * Voters also monitor the listeners' StatefulSet: after its last pod has gone, no listener is left to remove that
     * member.
     */
    private final Optional<ReplicasMonitor> listeners;

    /**
     * Creates the components; nothing runs yet.
     *
     * @param failed receives the reason why this member cannot take part
     * @param removed runs when this member was removed, after it has responded to the change request
     */
    MembershipParts(
            GroveConfig config,
            RatisNode log,
            MemberCalls calls,
            Ticker ticker,
            Scheduler scheduler,
            Consumer<String> failed,
            Runnable removed) {
        this.log = log;
        this.scheduler = scheduler;
        this.tickMs = config.get(Settings.TICK);
        Member self = config.ensemble().selfAddress().member();
        long silenceMsMax = CoreSettings.silenceMsMax(config);
        Newcomer.Rules rules = CoreSettings.newcomer(config);
        administration = new MemberAdministration(self, log, log, calls, ticker, scheduler, changing, silenceMsMax);
        newcomer = new Newcomer(self, rules, log, calls, ticker, failed);
        directoryCheck = new DataDirectoryCheck(self, rules.named(), log, calls, CoreSettings.route(config));
        removal = new RemovalMonitor(
                self, log, log, calls, ticker, silenceMsMax, () -> administration.afterChange(removed));
        affiliation = new AffiliationMonitor(rules, administration, log.directory(), log.recognition(), calls, failed);
        Path account = config.get(Settings.KUBERNETES_ACCOUNT).orElse(KubernetesApi.POD_ACCOUNT);
        Function<String, Optional<ReplicasMonitor>> monitorOf = set -> Optional.of(config.get(Settings.KUBERNETES_API))
                .filter(address -> !address.isEmpty())
                .map(address -> new KubernetesApi(address, account, KUBERNETES_TIMEOUT))
                .map(api -> new ReplicasMonitor(
                        self,
                        set,
                        rules.named(),
                        administration::describe,
                        calls,
                        api::replicas,
                        ticker,
                        silenceMsMax));
        String listenerSet = config.get(Settings.KUBERNETES_LISTENERS);
        voters = ReplicasMonitor.isPodOf(self, listenerSet) ? Optional.empty() : monitorOf.apply("");
        listeners = listenerSet.isEmpty() ? Optional.empty() : monitorOf.apply(listenerSet);
    }

    MemberAdministration administration() {
        return administration;
    }

    Newcomer newcomer() {
        return newcomer;
    }

    RemovalMonitor removal() {
        return removal;
    }

    /** With an empty data directory, the log starts when the other members have responded. */
    void startLog() throws StartRejectedException {
        boolean hasData = log.enter();
        if (hasData) {
            newcomer.requireJoinable();
        }
        if (hasData && log.start(directoryCheck.queryMembers())) {
            newcomer.resume();
        } else {
            newcomer.start();
        }
    }

    void startWatches() {
        scheduler.repeat(new DirectoryTask(removal::tick), tickMs);
        watching.repeat(new DirectoryTask(affiliation::tick), AffiliationMonitor.PERIOD_MS);
        replicasMonitors().forEach(monitor -> scaling.repeat(monitor::tick, ReplicasMonitor.PERIOD_MS));
    }

    private List<ReplicasMonitor> replicasMonitors() {
        return Stream.concat(voters.stream(), listeners.stream()).toList();
    }

    /** See {@link ReplicasMonitor#mismatchesOf}. */
    double mismatches() {
        return ReplicasMonitor.mismatchesOf(replicasMonitors());
    }

    /** Delays shutdown until no scaling of the Kubernetes StatefulSet needs this member any longer. */
    void linger() {
        scaling.close();
        if (voters.or(() -> listeners).map(ReplicasMonitor::linger).orElse(false)) {
            // Called for its side effect: it marks the data directory if this member was removed, so that the next pod
            // with this ordinal does not start on it.
            var _ = removal.isRemoved();
        }
    }

    /** Stops trying to join an ensemble, and stops checking which ensemble the directory belongs to. */
    void stopAsking() {
        newcomer.close();
        watching.close();
        scaling.close();
    }

    @Override
    public void close() {
        changing.close();
    }
}
