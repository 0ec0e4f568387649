package io.grove.server;

import io.grove.replication.Recognition;
import io.grove.replication.ReplicatedLog;
import io.grove.replication.ReplicationStatus;
import io.grove.server.admin.Probe;
import io.grove.server.digest.DigestExchange;
import io.grove.server.members.Newcomer;
import io.grove.server.pipeline.MemberCore;

/**
 * Whether this member is ready for clients: its ports are open, it has contact with a leader, and it has applied at
 * least everything that was committed at its first contact. Otherwise a restarted member that lags would show its
 * clients old data.
 */
final class Readiness implements Probe {
    private final MemberCore core;
    private final ReplicatedLog log;
    private final DigestExchange digests;
    private final Newcomer newcomer;
    private final Recognition recognition;
    private boolean isListening;
    private boolean isStopping;

    Readiness(MemberCore core, ReplicatedLog log, DigestExchange digests, Newcomer newcomer, Recognition recognition) {
        this.recognition = recognition;
        this.newcomer = newcomer;
        this.digests = digests;
        this.core = core;
        this.log = log;
    }

    /** The ports for clients are open. */
    synchronized void listening() {
        isListening = true;
    }

    /** From now on clients should connect to other members. */
    synchronized void stopping() {
        isStopping = true;
    }

    @Override
    public Finding check() {
        String why = notReadyReason();
        return why.isEmpty() ? new Finding(true, "ready") : new Finding(false, "not ready: " + why);
    }

    /**
     * The response to {@code /readyz}. It may succeed later than {@link #check} ({@code rejoin.ready.delay}), because a
     * rolling restart stops the next member as soon as it does.
     */
    Finding probe() {
        Finding finding = check();
        return finding.isGood() && core.readyInMs() > 0
                ? new Finding(false, "not ready: serving, but clients may cache its old address (rejoin.ready.delay)")
                : finding;
    }

    /** Why this member is not ready for clients; empty when it is. */
    synchronized String notReadyReason() {
        if (isStopping) {
            return "stopping";
        }
        String waitsFor = newcomer.waitsFor();
        if (!waitsFor.isEmpty()) {
            return waitsFor;
        }
        ReplicationStatus status = log.status();
        if (status.silentMs() >= 0 && !status.isCaughtUp()) {
            return "has applied the log up to " + status.appliedIndex() + ", and is still catching up with the leader"
                    + mismatch();
        }
        if (!core.isInContact()) {
            return "no contact with a leader" + mismatch();
        }
        return isListening ? digests.divergence().doubt() : "its client ports are not open yet";
    }

    /** A recent rejection of a peer, which may be why this member makes no progress; empty if there is none. */
    private String mismatch() {
        return recognition.recentMismatch().map(why -> "; " + why).orElse("");
    }
}
