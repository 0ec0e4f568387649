package io.grove.client.internal.session;

import io.grove.client.ClientConfig;
import io.grove.client.GroveClient;
import io.grove.client.MemberAddress;
import io.grove.client.internal.transport.Dialer;
import io.grove.client.internal.transport.Loop;
import io.grove.server.sim.SimClock;
import io.grove.server.sim.SimEnsemble;
import io.grove.server.sim.SimNode;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The process of one real client in a simulated ensemble. */
public final class SimProcess {
    private final SimEnsemble ensemble;
    private final SimClock clock;
    private final StreamClient client;
    private final Interference interference;
    private @Nullable SimStream stream;
    private @Nullable SimNode dialledNode;
    private Predicate<SimNode> reachable = node -> true;

    /**
     * Creates a client without starting it.
     *
     * @param config the client's configuration, which names members as the simulated ensemble does
     * @param steps receives the session's state transitions
     * @param interference injects network and thread faults into this process only
     */
    public SimProcess(SimEnsemble ensemble, ClientConfig config, Consumer<String> steps, Interference interference) {
        this.ensemble = ensemble;
        this.interference = interference;
        this.clock = new SimClock(ensemble.time, 0);
        client = new StreamClient(
                config,
                new ClientRuntime(
                        new SimLoop(),
                        this::dial,
                        this::callBack,
                        ensemble.random,
                        (state, event) -> steps.accept(state + " " + event),
                        () -> {}));
    }

    /** Starts the client. */
    public GroveClient start() {
        client.start();
        return client;
    }

    private void callBack(Runnable task) {
        if (interference.isCalledBack()) {
            clock.execute(task);
        }
    }

    private Dialer.MemberStream dial(MemberAddress member, Dialer.Listener listener, int frames) {
        SimNode node = ensemble.nodes().stream()
                .filter(n -> n.id().value().equals(member.host()))
                .findFirst()
                .orElseThrow();
        SimStream dialled = new SimStream(ensemble, node, clock, listener, frames, interference);
        stream = dialled;
        dialledNode = node;
        reachOnly(reachable);
        return dialled;
    }

    /** Whether the client's most recent dial was to this member. */
    public boolean isAt(SimNode node) {
        return node.equals(dialledNode);
    }

    /** From now on, silently drops all traffic to and from members that do not match. */
    public void reachOnly(Predicate<SimNode> members) {
        reachable = members;
        if (dialledNode != null && !members.test(dialledNode)) {
            loseEverything();
        }
    }

    /** Pauses the process, like a long garbage collection. */
    public void stall(long ms) {
        clock.hold();
        ensemble.time.schedule(clock::release, ms);
    }

    /** Breaks the client's connection. */
    public void breakStream() {
        if (stream != null) {
            stream.breakDown();
        }
    }

    /** From now on, silently drops all traffic on the current connection. */
    public void loseEverything() {
        if (stream != null) {
            stream.loseEverything();
        }
    }

    /** Kills the process, like kill -9. */
    public void kill() {
        breakStream();
        clock.end();
    }

    private final class SimLoop implements Loop {
        @Override
        public long nowNanos() {
            return clock.nanos();
        }

        @Override
        public long wallMillis() {
            return TimeUnit.NANOSECONDS.toMillis(clock.nanos());
        }

        @Override
        public void execute(Runnable task) {
            clock.execute(task);
        }

        @Override
        public Timer after(long delayMs, Runnable task) {
            return clock.schedule(task, delayMs)::cancel;
        }

        @Override
        public void stop() {}
    }
}
