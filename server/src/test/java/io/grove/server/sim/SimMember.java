package io.grove.server.sim;

import io.grove.replication.MemberId;
import io.grove.replication.ReplicatedLog;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.pipeline.MemberCore;
import io.grove.server.pipeline.checks.CorePorts;
import io.grove.server.security.Authenticator;
import io.grove.server.security.TokenVerifier;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * A single real member with a simulated log and clock. Tasks run only inside {@link SimTime#advance}, so tests are
 * deterministic.
 */
public final class SimMember {
    private final SimTime time;
    private final MemberCore core;
    private final ReplicatedLog log;
    private final SimulatedLog simulated;

    /** Creates a member that is the leader and has an empty tree. */
    public SimMember(GroveConfig config) {
        this(new SimTime(), config, null, TokenVerifier.NONE);
    }

    /** Creates a member that runs costly reads on {@code reads}. */
    public SimMember(GroveConfig config, Executor reads) {
        this(new SimTime(), config, reads, TokenVerifier.NONE);
    }

    /** A member that accepts tokens. */
    static SimMember withTokens(GroveConfig config, TokenVerifier tokens) {
        return new SimMember(new SimTime(), config, null, tokens);
    }

    private SimMember(SimTime time, GroveConfig config, @Nullable Executor reads, TokenVerifier tokens) {
        this.time = time;
        Random random = new Random(1);
        MemberId id = new MemberId("m1");
        simulated = new SimulatedLog(time, random, new Oracle(SimBounds.WIDE));
        SimPeers peers = new SimPeers(time, random, simulated);
        SimClock clock = new SimClock(time, 0);
        CorePorts ports = new CorePorts(
                time,
                time,
                time,
                time,
                reads == null ? time : reads,
                peers.linkFrom(id),
                SimEnsemble.secrets(random),
                new Authenticator("SHA-1", config.get(Settings.SUPER_DIGEST), List.of()).withTokens(tokens));
        core = new MemberCore(id, () -> "members\n", config, ports);
        peers.add(id, core, clock);
        SimulatedLog.Replica replica = simulated.join(id, core.appliedListener(), core.leadershipListener());
        log = replica;
        core.start(replica);
        simulated.elect();
        time.advance(config.get(Settings.TICK));
    }

    public SimTime time() {
        return time;
    }

    public MemberCore core() {
        return core;
    }

    /** Makes the member leaderless, as it is right after startup. */
    void stepDown() {
        simulated.dropLeader();
    }

    /** Makes the member the leader. */
    void lead() {
        simulated.elect();
    }

    public ReplicatedLog log() {
        return log;
    }
}
