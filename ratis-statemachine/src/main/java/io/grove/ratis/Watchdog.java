package io.grove.ratis;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.Timestamp;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects failures that Ratis does not report: that it has closed, or its log has, while the process continues; and
 * that a connection to another member is dead although TCP has not noticed. One thread calls {@link #tick}, several
 * times a second; any thread may call the rest.
 */
final class Watchdog {
    private static final Logger LOG = LoggerFactory.getLogger(Watchdog.class);

    private final RaftServer server;
    private final RaftServer.Division division;
    private final long peerSilenceMs;
    private final LeaderContact contact;
    private final FailStop failStop;
    private final Map<RaftPeerId, Timestamp> resets = new HashMap<>();
    private final Timestamp begun = Timestamp.currentTime();
    private final AtomicLong resetCount = new AtomicLong();

    Watchdog(
            RaftServer server,
            RaftServer.Division division,
            long peerSilenceMs,
            LeaderContact contact,
            FailStop failStop) {
        this.server = server;
        this.division = division;
        this.peerSilenceMs = peerSilenceMs;
        this.contact = contact;
        this.failStop = failStop;
    }

    void tick() {
        checkLife();
        checkPeers();
    }

    private void checkLife() {
        LifeCycle.State state = division.getInfo().getLifeCycleState();
        if (state.isClosingOrClosed() || state == LifeCycle.State.EXCEPTION) {
            failStop.stop("Ratis is unexpectedly " + state + ": its log or state machine has failed", null);
        } else if (server.getLifeCycleState().isClosingOrClosed()) {
            failStop.stop("the Ratis server is unexpectedly " + server.getLifeCycleState(), null);
        } else if (division.getStateMachine().getLifeCycleState() == LifeCycle.State.EXCEPTION) {
            failStop.stop("the state machine has failed", null);
        } else if (!division.getRaftLog().isOpened()) {
            failStop.stop("the log was closed unexpectedly", null);
        }
    }

    /** TCP would keep a connection that was cut during large writes for minutes. */
    private void checkPeers() {
        long silentMs = contact.silentMs();
        RoleInfoProto role = division.getInfo().getRoleInfoProto();
        if (role.hasLeaderInfo()) {
            for (ServerRpcProto follower : role.getLeaderInfo().getFollowerInfoList()) {
                if (follower.getLastRpcElapsedTimeMs() > peerSilenceMs) {
                    reset(RaftPeerId.valueOf(follower.getId().getId()));
                }
            }
        } else if (silentMs > peerSilenceMs || silentMs < 0) {
            division.getRaftConf().getAllPeers().stream()
                    .map(RaftPeer::getId)
                    .filter(peer -> !peer.equals(division.getId()))
                    .forEach(this::reset);
        }
    }

    private void reset(RaftPeerId peer) {
        Timestamp last = resets.getOrDefault(peer, begun);
        if (last.elapsedTimeMs() < peerSilenceMs) {
            return;
        }
        resets.put(peer, Timestamp.currentTime());
        resetCount.incrementAndGet();
        LOG.warn("event=peer_unresponsive peer={} silent_ms={}: reconnecting", peer, peerSilenceMs);
        server.getServerRpc().handleException(peer, new IOException("no answer for " + peerSilenceMs + " ms"), true);
    }

    long resetCount() {
        return resetCount.get();
    }
}
