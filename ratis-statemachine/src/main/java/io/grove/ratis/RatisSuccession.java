package io.grove.ratis;

import io.grove.ratis.transport.Standby;
import io.grove.replication.HostPort;
import io.grove.replication.LogEnd;
import io.grove.replication.Member;
import io.grove.replication.MemberId;
import io.grove.replication.PeerRoute;
import io.grove.replication.Succession;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Proxy;
import java.net.Socket;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts an election early, using Ratis's leadership transfer request: the follower that receives it stands for
 * election without a pre-vote, and the others vote although they have just had contact with a leader. Here a follower
 * sends it to itself, on behalf of the leader that is gone. A leader that cannot commit sends it to a follower that may
 * lack its last entries.
 */
final class RatisSuccession implements Succession {
    private static final Logger LOG = LoggerFactory.getLogger(RatisSuccession.class);
    private static final int CONNECT_MS = 100;
    /**
     * A member that lags by more entries than this is a poor choice as the next leader. It exceeds the number of
     * entries in flight in a busy ensemble, so that two members that query the same member get the same result.
     */
    static final long BEHIND_ENTRIES = 1_000;

    private final RaftServer server;
    private final RaftServer.Division division;
    private final RaftPeerId self;
    private final RatisMembership membership;
    private final PeerRoute route;
    private final BooleanSupplier isDiskSlow;

    RatisSuccession(
            RaftServer server,
            RaftServer.Division division,
            RatisMembership membership,
            PeerRoute route,
            BooleanSupplier isDiskSlow) {
        this.isDiskSlow = isDiskSlow;
        this.route = route;
        this.server = server;
        this.division = division;
        this.self = division.getId();
        this.membership = membership;
    }

    @Override
    public Set<MemberId> voters() {
        return membership.current().voters().stream().map(Member::id).collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public LogEnd logEnd() {
        TermIndex last = division.getRaftLog().getLastEntryTermIndex();
        if (last == null) {
            return new LogEnd(0, -1, false);
        }
        long lag = last.getIndex() - division.getInfo().getLastAppliedIndex();
        return new LogEnd(last.getTerm(), last.getIndex(), lag > BEHIND_ENTRIES || isDiskSlow.getAsBoolean());
    }

    @Override
    public boolean isGone(MemberId member) {
        return membership
                .current()
                .find(member)
                .map(Member::raftAddress)
                .filter(this::isPortClosed)
                .isPresent();
    }

    private boolean isPortClosed(String address) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(route.addresses(HostPort.parse(address)).getFirst(), CONNECT_MS);
            return false;
        } catch (ConnectException e) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void prepareElection() {
        Standby.connectToVoters(server.getServerRpc());
    }

    @Override
    public boolean standAgainst(MemberId leader) {
        RaftPeerId gone = RaftPeerId.valueOf(leader.value());
        long term = division.getInfo().getCurrentTerm();
        TermIndex last = division.getRaftLog().getLastEntryTermIndex();
        if (!gone.equals(division.getInfo().getLeaderId())
                || !division.getInfo().isFollower()
                || last == null
                || last.getTerm() != term) {
            return false;
        }
        try {
            return server.startLeaderElection(request(division, gone, self, last))
                    .getServerReply()
                    .getSuccess();
        } catch (IOException | IllegalStateException e) {
            LOG.info("event=candidacy_failed against={} reason=\"{}\"", leader, e.toString());
            return false;
        }
    }

    /**
     * Asks a voter to start an election now, if it has any entry of this term. Waits for the reply within a time limit.
     */
    void nominate(RaftPeerId voter, long term) {
        try {
            server.getServerRpc().startLeaderElection(request(division, self, voter, TermIndex.valueOf(term, 0)));
        } catch (IOException e) {
            LOG.info("event=nomination_failed to={} reason=\"{}\"", voter, e.toString());
        }
    }

    /** The request that makes a candidate start an election immediately, if its log reaches this entry. */
    static StartLeaderElectionRequestProto request(
            RaftServer.Division division, RaftPeerId leader, RaftPeerId candidate, TermIndex last) {
        return StartLeaderElectionRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(leader.toByteString())
                        .setReplyId(candidate.toByteString())
                        .setRaftGroupId(RaftGroupIdProto.newBuilder()
                                .setId(division.getGroup().getGroupId().toByteString())))
                .setLeaderLastEntry(last.toProto())
                .build();
    }
}
