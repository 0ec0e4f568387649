package io.grove.server.peer;

import io.grove.peer.v1.AskAboutLeaderRequest;
import io.grove.peer.v1.AskAboutLeaderResponse;
import io.grove.peer.v1.Hello;
import io.grove.peer.v1.PeerServiceGrpc;
import io.grove.replication.LogEnd;
import io.grove.replication.MemberId;
import io.grove.replication.Succession;
import io.grove.server.config.GroveConfig;
import io.grove.server.time.Workers;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Starts an early election when the stream to the leader breaks. The host of a killed process refuses connections
 * immediately, so there is no need to wait for the election timeout, which is for unresponsive leaders. When a majority
 * of the voters, including this member, finds that no process listens at the leader's address, only the voter with the
 * most up-to-date log becomes a candidate. Asking the others prevents a member that alone cannot reach the leader from
 * disrupting it. Thread-safe; {@link #suspect} returns immediately.
 */
final class LeaderLoss implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderLoss.class);
    private static final long RESPONSE_MS = 300;

    private final GroveConfig.Ensemble ensemble;
    private final Succession succession;
    private final PeerChannels channels;
    private final Workers thread = new Workers("grove-leader-loss", 1);
    private volatile boolean isClosed;

    LeaderLoss(GroveConfig.Ensemble ensemble, Succession succession, PeerChannels channels) {
        this.ensemble = ensemble;
        this.succession = succession;
        this.channels = channels;
    }

    /** Checks in the background whether this leader is gone, because the stream to it broke. */
    void suspect(MemberId leader) {
        thread.execute(() -> {
            try {
                takeOver(leader);
            } catch (RuntimeException e) {
                // Exceptions are expected during shutdown, when the connections are closed. After any other, the normal
                // election timeout still applies.
                if (!isClosed) {
                    throw e;
                }
            }
        });
    }

    /** Asks the other voters, waits for their responses, and becomes a candidate if this member is the best choice. */
    boolean takeOver(MemberId leader) {
        if (!succession.voters().contains(ensemble.self())) {
            return false;
        }
        // Between distant members, the checks below time out. The election that follows still profits from this.
        succession.prepareElection();
        if (!succession.isGone(leader)) {
            return false;
        }
        Map<MemberId, LogEnd> agreeing = askOthers(leader);
        int voters = succession.voters().size();
        LogEnd own = succession.logEnd();
        boolean isMajority = agreeing.size() + 1 > voters / 2;
        boolean isFirst = agreeing.entrySet().stream().allMatch(other -> comesBefore(own, other));
        boolean stands = isMajority && isFirst && succession.standAgainst(leader);
        LOG.atLevel(stands ? Level.INFO : Level.DEBUG)
                .log(
                        "event=leader_gone leader={} voters={} agreeing={} log_end={} stands={}",
                        leader,
                        voters,
                        agreeing.keySet(),
                        own,
                        stands);
        return stands;
    }

    /** Whether this member is the better candidate: its log is more up to date, or equally so and its ID is lower. */
    private boolean comesBefore(LogEnd own, Map.Entry<MemberId, LogEnd> other) {
        int order = own.compareTo(other.getValue());
        return order > 0
                || (order == 0
                        && ensemble.self().value().compareTo(other.getKey().value()) < 0);
    }

    /** The other voters that find the leader gone, with the ends of their logs. */
    private Map<MemberId, LogEnd> askOthers(MemberId leader) {
        AskAboutLeaderRequest request = AskAboutLeaderRequest.newBuilder()
                .setHello(Hello.newBuilder()
                        .setCluster(ensemble.cluster())
                        .setMember(ensemble.self().value())
                        // Members of 0.3.0 reject a request without this flag.
                        .setGreets(true))
                .setLeader(leader.value())
                .build();
        Map<MemberId, Future<AskAboutLeaderResponse>> requests = succession.voters().stream()
                .filter(member -> !member.equals(ensemble.self()) && !member.equals(leader))
                .collect(Collectors.toMap(
                        member -> member,
                        member -> PeerServiceGrpc.newFutureStub(channels.to(member))
                                .withDeadlineAfter(RESPONSE_MS, TimeUnit.MILLISECONDS)
                                .askAboutLeader(request)));
        Map<MemberId, LogEnd> agreeing = new ConcurrentHashMap<>();
        requests.forEach((member, response) -> awaitResponse(response).stream()
                .filter(AskAboutLeaderResponse::getGone)
                .forEach(reply -> agreeing.put(
                        member, new LogEnd(reply.getLastTerm(), reply.getLastIndex(), reply.getBehind()))));
        return agreeing;
    }

    private static List<AskAboutLeaderResponse> awaitResponse(Future<AskAboutLeaderResponse> response) {
        try {
            return List.of(response.get());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        } catch (ExecutionException e) {
            LOG.debug("event=leader_loss_unanswered cause=\"{}\"", String.valueOf(e.getCause()));
            return List.of();
        }
    }

    @Override
    public void close() {
        isClosed = true;
        thread.close();
    }
}
