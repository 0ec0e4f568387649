package io.grove.deploy.chaos.locks;

import io.grove.deploy.chaos.environment.Network;
import io.grove.deploy.chaos.locks.HolderProcess.Contender;
import io.grove.ensemble.Deadline;
import io.grove.ensemble.EnsembleException;
import io.grove.ensemble.EnsembleLayout;
import io.grove.ensemble.LocalEnsemble;
import io.grove.ensemble.MemberPorts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeoutException;

/**
 * An ensemble whose first host also runs the lock holders, and gets cut off from the network.
 *
 * @param network the hosts
 * @param ensemble its members
 * @param holders a holder process of each kind on the first host
 * @param waiters waiter processes on the campaign's own host, which is never cut off
 */
record LockSite(
        Network network,
        LocalEnsemble ensemble,
        Map<HolderKind, HolderProcess> holders,
        Map<HolderKind, HolderProcess> waiters) {
    /** How long members may take to be ready, after their start or a network failure. */
    static final Duration READY_TIMEOUT = Duration.ofMinutes(3);

    private MemberPorts victim() {
        return ensemble.layout().members().getFirst();
    }

    private List<MemberPorts> others() {
        return ensemble.layout().members().stream().skip(1).toList();
    }

    /** The sessions that are attached at the members on other hosts. */
    List<Long> attachedElsewhere() {
        List<Long> sessions = new ArrayList<>();
        for (MemberPorts member : others()) {
            try (MemberInspector inspector = new MemberInspector(ensemble, member.id())) {
                sessions.addAll(inspector.attached());
            }
        }
        return sessions;
    }

    /** Kills sessions through a member on another host. */
    void kill(Collection<Long> sessions) {
        try (MemberInspector inspector =
                new MemberInspector(ensemble, others().getFirst().id())) {
            inspector.kill(sessions);
        }
    }

    /** Connects to the member on the holders' host. The caller has to close the result. */
    MemberInspector inspector() {
        return new MemberInspector(ensemble, victim().id());
    }

    /** Starts a holder that knows all members. */
    Contender hold(HolderKind kind, String path, Duration timeout) throws EnsembleException {
        return Objects.requireNonNull(holders.get(kind)).contend(servers(kind, ensemble.layout()), path, timeout);
    }

    /**
     * Starts the client that waits for the lock of a holder of this kind. It connects only to the members on other
     * hosts.
     */
    Contender queue(HolderKind kind, String path, Duration timeout) throws EnsembleException {
        EnsembleLayout all = ensemble.layout();
        EnsembleLayout others = new EnsembleLayout(all.cluster(), all.directory(), others());
        return Objects.requireNonNull(waiters.get(kind.waiter())).contend(servers(kind, others), path, timeout);
    }

    private static String servers(HolderKind kind, EnsembleLayout layout) {
        return kind == HolderKind.KAZOO ? layout.zookeeperAddresses() : layout.clientAddresses();
    }

    /** Makes the lock holders connect only to the member on their host, until the next network failure is injected. */
    void steer() throws EnsembleException {
        network.filter(victim().id(), "", Cut.steering(victim()));
    }

    void cut(Cut cut) throws EnsembleException {
        cut.apply(network, victim());
    }

    /** Ends the network failure, and waits until all members are ready. */
    void heal() throws EnsembleException, InterruptedException, TimeoutException {
        network.filter(victim().id(), "", "");
        ensemble.awaitReady(Deadline.after(READY_TIMEOUT));
    }

    /** Throws an exception if a holder process has exited or written invalid output. */
    void requireSound() throws EnsembleException {
        for (HolderProcess process : holders.values()) {
            process.requireSound();
        }
        for (HolderProcess process : waiters.values()) {
            process.requireSound();
        }
    }
}
