package io.grove.ratis;

import io.grove.ratis.directory.RaftPeers;
import io.grove.ratis.directory.RatisSettings;
import io.grove.ratis.transport.Abstention;
import io.grove.ratis.transport.Standby;
import io.grove.replication.MemberId;
import io.grove.replication.Membership;
import io.grove.replication.MembershipException;
import io.grove.replication.MembershipException.Reason;
import io.grove.replication.Progress;
import io.grove.thread.Daemons;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.Timestamp;
import org.apache.ratis.util.function.CheckedConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Begins each {@link LeadershipTransfer}, to a given voter or to the best successor. The voters are queried and
 * connected beforehand, while writes continue; see {@link Standby}. Thread-safe.
 */
final class Handover {
    private static final Logger LOG = LoggerFactory.getLogger(Handover.class);

    private final LeadershipTransfer.Leader leader;
    private final RaftServer.Division division;
    private final RatisMembership membership;
    private final RatisSuccession succession;
    private final Abstention abstention;
    private final RatisSettings.Timing timing;
    private final AtomicLong transfers = new AtomicLong();

    Handover(
            LeadershipTransfer.Leader leader,
            RatisMembership membership,
            RatisSuccession succession,
            Abstention abstention,
            RatisSettings.Timing timing) {
        this.leader = leader;
        this.division = leader.division();
        this.membership = membership;
        this.succession = succession;
        this.abstention = abstention;
        this.timing = timing;
    }

    /**
     * Like {@link #run}, for a member that is about to stop and so must not become another leader's successor. If the
     * transfer fails, usually because the disks are too slow for its time limit, the leader resigns instead. It would
     * otherwise log further entries that make the successor lose, and delay the election until its process has exited.
     */
    void beforeStop() {
        standby().decline();
        long term = division.getInfo().getCurrentTerm();
        run();
        if (timing.transferMs() > 0) {
            // Waits briefly, so that the nomination is sent before the transport closes.
            chooseSuccessor()
                    .map(successor -> resign(term, RaftPeers.id(successor)))
                    .ifPresent(nomination -> Daemons.join(nomination, timing.electionTimeoutMinMs()));
        }
    }

    /**
     * Steps down, and asks a voter to stand for election at once. Unlike a transfer, this does not wait until that
     * voter has synced the whole log, which a stall may prevent. Does not block.
     *
     * @return the thread that sends the nomination
     */
    Thread resign(long term, RaftPeerId successor) {
        abstention.resigned();
        CompletableFuture<Void> _ = membership.stepDown(timing.requestTimeoutMs());
        Thread nomination = Daemons.create("grove-raft-resign", () -> succession.nominate(successor, term));
        nomination.start();
        return nomination;
    }

    /** Does nothing unless this member leads and another can take over. Waits within a time limit. */
    void run() {
        int timeoutMs = timing.transferMs();
        Optional<MemberId> successor = timeoutMs == 0 ? Optional.empty() : chooseSuccessor();
        if (successor.isEmpty()) {
            return;
        }
        try {
            start(successor.get(), timeoutMs, transfer -> {}).get(timeoutMs, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            // The transfer logs its own outcome.
        }
    }

    /** Transfers leadership to this voter. */
    CompletableFuture<Void> to(MemberId successor, long timeoutMs) {
        return start(successor, timeoutMs, transfer -> requireRunning(transfer, successor));
    }

    /** The number of successful transfers. */
    long transfers() {
        return transfers.get();
    }

    /** The transfer gets its own thread, because reading the log may block while the disk is stalled. */
    private CompletableFuture<Void> start(
            MemberId successor, long timeoutMs, CheckedConsumer<LeadershipTransfer, MembershipException> preparation) {
        LeadershipTransfer transfer = new LeadershipTransfer(leader, RaftPeers.id(successor), timeoutMs);
        CompletableFuture<Void> outcome = new CompletableFuture<>();
        Runnable work = () -> {
            try {
                requireEligible(successor);
                preparation.accept(transfer);
                Timestamp begun = Timestamp.currentTime();
                transfer.run();
                transfers.incrementAndGet();
                LOG.info("event=leadership_transferred to={} ms={}", successor, begun.elapsedTimeMs());
                outcome.complete(null);
            } catch (MembershipException | RuntimeException e) {
                LOG.info("event=leadership_not_transferred to={} reason=\"{}\"", successor, e.getMessage());
                outcome.completeExceptionally(e);
            }
        };
        Daemons.create("grove-raft-handover", work).start();
        return outcome;
    }

    private void requireEligible(MemberId successor) throws MembershipException {
        if (!division.getInfo().isLeaderReady()) {
            throw new MembershipException(Reason.NOT_LEADER, "this member is not the leader");
        }
        Membership members = membership.current();
        if (!members.isSettled()) {
            throw new MembershipException(Reason.BUSY, "a membership change is not committed yet");
        }
        if (!members.hasVoter(successor) || RaftPeers.id(successor).equals(division.getId())) {
            throw new MembershipException(Reason.FAILED, "it is not one of the other voters");
        }
    }

    private void requireRunning(LeadershipTransfer transfer, MemberId successor) throws MembershipException {
        switch (standby().ask(RaftPeers.id(successor)).join()) {
            case Standby.UNREACHABLE ->
                throw new MembershipException(Reason.FAILED, "it is not running, or the leader cannot connect to it");
            case Standby.STOPPING -> throw new MembershipException(Reason.FAILED, "it is stopping");
            case 0 -> transfer.awaitResponse();
            default -> {}
        }
    }

    /** The best successor; empty if there is none, or this member does not lead. Takes at most a second. */
    Optional<MemberId> chooseSuccessor() {
        Map<MemberId, CompletableFuture<Integer>> requests = responsiveVoters().stream()
                .map(Progress::member)
                .collect(Collectors.toMap(voter -> voter, voter -> standby().ask(RaftPeers.id(voter))));
        Map<MemberId, Integer> reached = requests.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, request -> request.getValue().join()));
        return successor(responsiveVoters(), reached);
    }

    /** Empty when this member does not lead. */
    private List<Progress> responsiveVoters() {
        Membership members = membership.current();
        return membership.progress().stream()
                .filter(follower -> follower.silenceMs() < timing.electionTimeoutMaxMs())
                .filter(follower -> members.hasVoter(follower.member()))
                .toList();
    }

    /** The best successor among these voters, by their progress and their responses to {@link Standby#ask}. */
    static Optional<MemberId> successor(List<Progress> voters, Map<MemberId, Integer> reached) {
        return voters.stream()
                .filter(voter -> reached.getOrDefault(voter.member(), 0) >= 0)
                .min(Comparator.comparing((Progress voter) -> voter.lag() > RatisSuccession.BEHIND_ENTRIES)
                        .thenComparingInt(voter -> -reached.getOrDefault(voter.member(), 0))
                        .thenComparingLong(Progress::lag)
                        .thenComparingLong(Progress::silenceMs))
                .map(Progress::member);
    }

    private Standby standby() {
        return Standby.of(division.getRaftServer().getServerRpc());
    }
}
