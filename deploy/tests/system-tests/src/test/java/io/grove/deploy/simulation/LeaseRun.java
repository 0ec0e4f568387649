package io.grove.deploy.simulation;

import static org.assertj.core.api.Assertions.fail;

import io.grove.client.ClientConfig;
import io.grove.client.GroveClient;
import io.grove.client.SessionState;
import io.grove.client.internal.session.Interference;
import io.grove.client.internal.session.SimProcess;
import io.grove.server.sim.Nemesis;
import io.grove.server.sim.SimEnsemble;
import io.grove.server.sim.SimNode;
import io.grove.tree.SessionId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Real clients that only hold sessions, on members with default timing, some with clocks that run 1 % fast. After each
 * simulation step, a client that reports remaining lease time must have a live session (LEASE_WITHIN_SESSION).
 */
final class LeaseRun {
    final SimEnsemble ensemble;
    final Nemesis nemesis;
    final List<Holder> holders = new ArrayList<>();

    /** A client, and the process that it runs in. */
    static final class Holder {
        final SimProcess process;
        final GroveClient client;
        final Duration timeout;
        SessionId session = SessionId.NONE;
        Duration leastRemaining;

        private Holder(SimProcess process, Duration timeout) {
            this.process = process;
            this.client = process.start();
            this.timeout = timeout;
            this.leastRemaining = timeout;
        }
    }

    LeaseRun(long seed) {
        ensemble = SimEnsemble.withDefaultTiming(seed);
        nemesis = new Nemesis(ensemble);
        ensemble.nodes().stream()
                .filter(node -> ensemble.random.nextBoolean())
                .forEach(node -> node.clock().runFast());
        ensemble.time.afterEachStep(() -> holders.forEach(this::check));
        ensemble.time.advance(1_000);
    }

    /** Starts a client that knows these members. */
    Holder hold(String members, Duration timeout) {
        ClientConfig config = ClientConfig.of(members).withSessionTimeout(timeout);
        Holder holder = new Holder(new SimProcess(ensemble, config, step -> {}, new Interference()), timeout);
        holders.add(holder);
        return holder;
    }

    private void check(Holder holder) {
        if (holder.session.isNone()) {
            if (holder.client.state() != SessionState.CONNECTED) {
                return;
            }
            holder.session = new SessionId(holder.client.session().orElseThrow().id());
        }
        Duration remaining = holder.client.leaseRemaining();
        if (remaining.compareTo(holder.leastRemaining) < 0) {
            holder.leastRemaining = remaining;
        }
        if (remaining.compareTo(Duration.ZERO) > 0 && !isAlive(holder)) {
            fail("LEASE_WITHIN_SESSION: session %s has ended, and its client has %s left", holder.session, remaining);
        }
    }

    boolean isAlive(Holder holder) {
        return ensemble.oracle.state().sessions().find(holder.session) != null;
    }

    /**
     * Lets the clients that are connected to this member reach only that member or, with {@code reachesOthers}, only
     * the other members.
     */
    void separate(SimNode member, boolean reachesOthers) {
        Predicate<SimNode> isOwn = member::equals;
        holders.stream()
                .filter(holder -> holder.process.isAt(member))
                .forEach(holder -> holder.process.reachOnly(reachesOthers ? isOwn.negate() : isOwn));
    }
}
