package io.grove.server;

import io.grove.ratis.RatisNode;
import io.grove.ratis.folder.StartRefusedException;
import io.grove.replication.Member;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.kubernetes.KubernetesApi;
import io.grove.server.members.BelongingWatch;
import io.grove.server.members.MemberAdministration;
import io.grove.server.members.MemberCalls;
import io.grove.server.members.Newcomer;
import io.grove.server.members.Remembrance;
import io.grove.server.members.RemovalWatch;
import io.grove.server.members.ReplicasWatch;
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

/** The parts by which a member enters its ensemble, changes it, and notices that it no longer belongs to it. */
final class MembershipParts implements AutoCloseable {

    /** A silent API delays the stop of a member by twice this time. */
    private static final Duration KUBERNETES_TIMEOUT = Duration.ofSeconds(3);

    private final RatisNode log;
    private final Scheduler scheduler;
    private final long tickMs;
    private final Workers changing = new Workers("grove-members", 1);
    private final ThreadScheduler watching = new ThreadScheduler("grove-belonging");
    private final ThreadScheduler scaling = new ThreadScheduler("grove-replicas");
    private final MemberAdministration administration;
    private final Newcomer newcomer;
    private final Remembrance remembrance;
    private final RemovalWatch removal;
    private final BelongingWatch belonging;
    /** Empty in the pod of a listener, which has no part in the changes of voters. */
    private final Optional<ReplicasWatch> voters;
    /** Voters follow the listeners, too: after the last pod has gone, no listener could remove it. */
    private final Optional<ReplicasWatch> listeners;

    /**
     * Creates them; nothing runs yet.
     *
     * @param failed receives the reason why this member cannot take part
     * @param removed runs when this member was removed, after it has answered the change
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
        remembrance = new Remembrance(self, rules.named(), log, calls, CoreSettings.route(config));
        removal = new RemovalWatch(
                self, log, log, calls, ticker, silenceMsMax, () -> administration.afterChange(removed));
        belonging = new BelongingWatch(rules, administration::describe, log.folder(), log.recognition(), calls, failed);
        Path account = config.get(Settings.KUBERNETES_ACCOUNT).orElse(KubernetesApi.POD_ACCOUNT);
        Function<String, Optional<ReplicasWatch>> watchOf = set -> Optional.of(config.get(Settings.KUBERNETES_API))
                .filter(address -> !address.isEmpty())
                .map(address -> new KubernetesApi(address, account, KUBERNETES_TIMEOUT))
                .map(api -> new ReplicasWatch(
                        self,
                        set,
                        rules.named(),
                        administration::describe,
                        calls,
                        api::replicas,
                        ticker,
                        silenceMsMax));
        String listenerSet = config.get(Settings.KUBERNETES_LISTENERS);
        voters = ReplicasWatch.isPodOf(self, listenerSet) ? Optional.empty() : watchOf.apply("");
        listeners = listenerSet.isEmpty() ? Optional.empty() : watchOf.apply(listenerSet);
    }

    MemberAdministration administration() {
        return administration;
    }

    Newcomer newcomer() {
        return newcomer;
    }

    RemovalWatch removal() {
        return removal;
    }

    /** With an empty data folder, the log starts when the other members have answered. */
    void startLog() throws StartRefusedException {
        if (log.enter() && log.start(remembrance.ask())) {
            newcomer.resume();
        } else {
            newcomer.start();
        }
    }

    void startWatches() {
        scheduler.repeat(new FolderTask(removal::tick), tickMs);
        watching.repeat(new FolderTask(belonging::tick), BelongingWatch.PERIOD_MS);
        replicasWatches().forEach(watch -> scaling.repeat(watch::tick, ReplicasWatch.PERIOD_MS));
    }

    private List<ReplicasWatch> replicasWatches() {
        return Stream.concat(voters.stream(), listeners.stream()).toList();
    }

    /** See {@link ReplicasWatch#mismatchesOf}. */
    double mismatches() {
        return ReplicasWatch.mismatchesOf(replicasWatches());
    }

    /** Returns when no change of the StatefulSet's replicas needs this member any longer. */
    void linger() {
        scaling.close();
        if (voters.or(() -> listeners).map(ReplicasWatch::linger).orElse(false)) {
            // This marks the folder, so that the next pod with this number does not start on it.
            boolean unused = removal.isRemoved();
        }
    }

    /** The member neither enters an ensemble nor judges its folder from now on. */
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
