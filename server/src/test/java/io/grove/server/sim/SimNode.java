package io.grove.server.sim;

import io.grove.replication.MemberId;
import io.grove.replication.ReplicatedLog;
import io.grove.server.config.GroveConfig;
import io.grove.server.pipeline.MemberCore;
import io.grove.server.pipeline.checks.CorePorts;
import io.grove.server.security.Authenticator;
import java.util.ArrayList;
import java.util.List;

/** A simulated member whose process may crash and restart from its disk. */
public final class SimNode {
    private final SimEnsemble ensemble;
    private final MemberId id;
    private final GroveConfig config;
    private final List<Runnable> crashListeners = new ArrayList<>();
    private SimClock clock;
    private MemberCore core;
    private boolean isUp;
    private long disturbedAtMs;

    SimNode(SimEnsemble ensemble, MemberId id, GroveConfig config) {
        this.ensemble = ensemble;
        this.id = id;
        this.config = config;
        clock = new SimClock(ensemble.time, 0);
        core = start();
    }

    private MemberCore start() {
        CorePorts ports = new CorePorts(
                clock,
                clock,
                clock,
                clock,
                clock,
                ensemble.peers.linkFrom(id),
                SimEnsemble.secrets(ensemble.random),
                new Authenticator("SHA-1", "", List.of()));
        MemberCore started = new MemberCore(id, () -> SimEnsemble.MEMBERS, config, ports);
        started.beginAt(() -> ensemble.featureLevel);
        ensemble.peers.add(id, started, clock);
        ensemble.digests.begin(id, started, clock);
        ensemble.audit.observe(id.value(), started);
        started.start(ensemble.log.join(id, started.appliedListener(), started.leadershipListener()));
        isUp = true;
        return started;
    }

    public MemberId id() {
        return id;
    }

    /** The core of the current process, or of the last process if the member is down. */
    public MemberCore core() {
        return core;
    }

    /** The log as the current process sees it. */
    public ReplicatedLog log() {
        return ensemble.log.replica(id);
    }

    /** The clock, timers and threads of the current process, or of the last process if the member is down. */
    public SimClock clock() {
        return clock;
    }

    /** Whether the member's process is running. */
    public boolean isUp() {
        return isUp;
    }

    /** Whether the process has run without interruption since {@code ms}. */
    boolean isUndisturbedSince(long ms) {
        return isUp && !clock.isHeld() && disturbedAtMs < ms;
    }

    /** Runs the listener once, when the current process crashes. */
    public void whenCrashed(Runnable listener) {
        crashListeners.add(listener);
    }

    /**
     * Like kill -9: everything that is not in the log is lost, there are no notifications, and the transports break.
     */
    public void crash() {
        if (!isUp) {
            return;
        }
        isUp = false;
        clock.end();
        ensemble.log.crash(id);
        List<Runnable> listeners = List.copyOf(crashListeners);
        crashListeners.clear();
        listeners.forEach(Runnable::run);
    }

    /** Restarts the member from its snapshot and the subsequent log entries. */
    public void restart() {
        if (isUp) {
            return;
        }
        disturbedAtMs = ensemble.time.nowMs();
        clock = clock.next();
        core = start();
        ensemble.restarted(this);
    }

    /** Like SIGSTOP: pauses the process. */
    public void stop() {
        if (isUp && !clock.isHeld()) {
            clock.hold();
            ensemble.log.stop(id);
        }
    }

    /** Like SIGCONT: at first the member continues as if nothing had happened. */
    public void resume() {
        if (isUp && clock.isHeld()) {
            disturbedAtMs = ensemble.time.nowMs();
            clock.release();
            ensemble.time.schedule(() -> ensemble.log.resume(id), 1 + ensemble.random.nextInt(20));
        }
    }
}
