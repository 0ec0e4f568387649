package io.grove.server.write;

import io.grove.command.CommandEnvelope;
import io.grove.level2.LevelTwo;
import io.grove.replication.Leadership;
import io.grove.replication.MemberId;
import io.grove.server.session.ActivityReport;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/** Sends commands to the leader: to the batcher here when this member leads, otherwise to the other member. */
public final class Forwarder {
    private final MemberId self;
    private final ProposalBatcher batcher;
    private final PeerLink peers;
    private final Runnable onLost;
    private final BooleanSupplier isAlone;
    private final IntSupplier featureLevel;
    private volatile Leadership leadership = Leadership.UNKNOWN;
    private volatile Consumer<CommandEnvelope> observer = write -> {};

    /**
     * A forwarder without a known leader.
     *
     * @param onLost called when the batcher may have lost commands
     * @param isAlone whether the ensemble has no other member
     * @param featureLevel the ensemble's level, which tells what the leader can read
     */
    public Forwarder(
            MemberId self,
            ProposalBatcher batcher,
            PeerLink peers,
            Runnable onLost,
            BooleanSupplier isAlone,
            IntSupplier featureLevel) {
        this.self = self;
        this.batcher = batcher;
        this.peers = peers;
        this.onLost = onLost;
        this.isAlone = isAlone;
        this.featureLevel = featureLevel;
    }

    /** Sets the observer of the sent commands that have a session. Their senders hold the state lock. */
    public void observe(Consumer<CommandEnvelope> newObserver) {
        observer = newObserver;
    }

    public void leadershipChanged(Leadership newLeadership) {
        leadership = newLeadership;
    }

    public Leadership leadership() {
        return leadership;
    }

    /** Whether there is a leader to send to. */
    public boolean hasTarget() {
        return leadership.isReadyHere() || otherLeader().isPresent();
    }

    /**
     * Whether no other member can serve this member's clients sooner: this member was elected and is preparing to lead,
     * or it is the only member.
     */
    public boolean isNextToLead() {
        Leadership now = leadership;
        return !now.isReadyHere() && (now.leader().isPresent() ? otherLeader().isEmpty() : isAlone.getAsBoolean());
    }

    /** The leader, if it is another member. */
    private Optional<MemberId> otherLeader() {
        return leadership.leader().filter(leader -> !leader.equals(self));
    }

    /** Sends a read index request if the leader is another member. The request may be lost. */
    public void sendReadIndexRequest(ReadIndexRequest request) {
        otherLeader().ifPresent(leader -> peers.sendReadIndexRequest(leader, request));
    }

    /** Sends an activity report if the leader is another member; returns false if nothing was sent. */
    public boolean sendReport(ActivityReport report) {
        Optional<MemberId> other = otherLeader();
        return other.isPresent() && peers.sendReport(other.get(), report);
    }

    /** Forwards a heartbeat for verification if the leader is another member. */
    public void sendUnverified(UnverifiedHeartbeat heartbeat) {
        otherLeader().ifPresent(leader -> peers.sendUnverified(leader, heartbeat));
    }

    /** Asks the leader to pause a session's writes. The request may be lost. */
    void pause(WritePause pause) {
        if (leadership.isReadyHere()) {
            batcher.pause(pause);
        } else {
            otherLeader().ifPresent(leader -> peers.sendPause(leader, pause));
        }
    }

    /** Sends commands in order; returns false if nothing was sent. */
    boolean send(List<CommandEnvelope> commands) {
        boolean isSent = sendToLeader(commands);
        if (isSent) {
            for (CommandEnvelope command : commands) {
                if (!command.sessionId().isNone()) {
                    observer.accept(command);
                }
            }
        }
        return isSent;
    }

    private boolean sendToLeader(List<CommandEnvelope> commands) {
        Leadership now = leadership;
        if (now.isReadyHere()) {
            return batcher.submit(commands, onLost);
        }
        Optional<MemberId> other = otherLeader();
        List<CommandEnvelope> readable = LevelTwo.appliesAt(featureLevel.getAsInt())
                ? commands.stream().map(LevelTwo::write).toList()
                : commands;
        return other.isPresent() && peers.sendCommands(other.get(), readable);
    }
}
