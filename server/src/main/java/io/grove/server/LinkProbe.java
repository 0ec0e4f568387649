package io.grove.server;

import io.grove.ratis.transport.RaftPortProbe;
import io.grove.replication.Member;
import io.grove.replication.PeerRoute;
import io.grove.replication.PeerTls;
import io.grove.replication.Recognition;
import io.grove.server.members.Description;
import io.grove.server.peer.PeerCalls;
import io.grove.server.peer.PeerDialer;
import io.grove.thread.Daemons;
import java.io.EOFException;
import java.io.IOException;
import java.net.UnknownHostException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Opens new connections to the Raft and peer ports of another member, with a given TLS configuration and route.
 * Thread-safe.
 */
final class LinkProbe {
    /**
     * The timeout of a probe. A caller may wait for two runs of the member's checks, which must fit in the 10 s default
     * timeout of CLI commands.
     */
    private static final int TIMEOUT_MS = 4_000;

    private final String cluster;
    private final RaftPortProbe raftPort;
    private final PeerDialer dialer;
    private final long electionTimeoutMaxMs;

    LinkProbe(String cluster, PeerTls tls, PeerRoute route, Recognition recognition, long electionTimeoutMaxMs) {
        this.electionTimeoutMaxMs = electionTimeoutMaxMs;
        this.cluster = cluster;
        this.raftPort = new RaftPortProbe(tls, route, recognition);
        this.dialer = new PeerDialer(tls, route, () -> recognition);
    }

    /** Completes within a few seconds with the reason why a connection has failed; empty if both ports work. */
    CompletableFuture<String> problem(Member member) {
        return ofRaftPort(member).thenCombine(ofPeerPort(member), (raft, peer) -> raft.isEmpty() ? peer : raft);
    }

    private CompletableFuture<String> ofRaftPort(Member member) {
        String where = "Raft address " + member.raftAddress() + ": ";
        CompletableFuture<String> problem = new CompletableFuture<>();
        Thread thread = Daemons.create("grove-link-probe", () -> {
            try {
                long roundTripMs = raftPort.probe(member, TIMEOUT_MS);
                // A new leader steps down if its majority has not responded within two election timeouts.
                problem.complete(
                        roundTripMs < 2 * electionTimeoutMaxMs
                                ? ""
                                : where + "a round trip takes " + roundTripMs
                                        + " ms, which exceeds twice election.timeout.max");
            } catch (IOException | RuntimeException e) {
                // Also catches the unchecked exceptions of Java's TLS: a bad response from another process must not
                // stop this member.
                problem.complete(where + reason(e));
            }
        });
        thread.start();
        return problem.completeOnTimeout(where + "timed out", TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .whenComplete((text, failure) -> thread.interrupt());
    }

    private static String reason(Exception failure) {
        if (failure instanceof UnknownHostException) {
            return "the host name cannot be resolved";
        }
        if (failure instanceof EOFException) {
            return "it closed the connection";
        }
        return failure.getMessage() == null ? failure.toString() : failure.getMessage();
    }

    private CompletableFuture<String> ofPeerPort(Member member) {
        PeerCalls calls = new PeerCalls(cluster, dialer);
        return calls.describe(member.peerAddress()).handle((response, failure) -> {
            calls.close();
            return failure == null ? identityProblem(member, response) : PeerCalls.reason(failure);
        });
    }

    private static String identityProblem(Member called, Description response) {
        return response.self().id().equals(called.id())
                ? ""
                : "peer address " + called.peerAddress() + ": member "
                        + response.self().id() + " answers there, so the identities do not match";
    }
}
