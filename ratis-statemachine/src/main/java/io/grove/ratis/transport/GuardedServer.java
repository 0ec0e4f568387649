package io.grove.ratis.transport;

import io.grove.ratis.transport.connection.SpareLinks;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexReplyProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;
import org.apache.ratis.server.protocol.RaftServerProtocol;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.ProtoUtils;
import org.apache.ratis.util.function.CheckedSupplier;

/**
 * Handles Raft RPCs from other members, and closes the races in which Ratis 3.3.1 has checked a condition but not yet
 * acted on it. Ratis guards its state with one lock, the division's monitor. These steps begin under that lock:
 *
 * <ul>
 *   <li><b>Append.</b> Ratis checks the leader's term under the lock, but appends after releasing it (RB-01). If a vote
 *       or a newer leader intervened, an entry of the old term would be acknowledged, or would overwrite a newer entry.
 *       This class holds the lock until the entries are in the log, and replies NOT_LEADER if the term has changed
 *       before they were on disk.
 *   <li><b>Truncation.</b> See {@link FollowerLog} and {@link TruncationFailure}.
 *   <li><b>Term and vote.</b> See {@link TermGuard}. No reply states a term or a vote that is not on disk.
 *   <li><b>Snapshot.</b> See {@link SnapshotReceiver}.
 *   <li><b>Becoming leader.</b> Ratis counts the votes without the lock, and then becomes leader under it. The state
 *       machine checks that no other term has begun.
 *   <li><b>Commit.</b> A leader counts under the lock, only for entries of its own term. A follower commits the entries
 *       that the request has proven to be equal in both logs, which no later leader can overwrite.
 *   <li><b>Membership change.</b> A member list takes effect with its entry or its snapshot, in one step with the role
 *       that it gives this member: see {@link Candidacy}, {@link Votes} and {@link SnapshotList}.
 *   <li><b>Shutdown.</b> A closed log rejects entries; earlier entries are acknowledged only when synced.
 * </ul>
 *
 * <p>This works only while Ratis appends on the calling thread, which depends on its version and on one of its
 * properties; {@code FollowerAppendTest} checks that. Thread-safe.
 */
final class GuardedServer
        implements RaftServerProtocol, RaftServerAsynchronousProtocol, RaftRequestHandler.Confirmation {
    private final RaftServer server;
    private final Incarnations admissions;
    private final Voter voter;
    private final TermGuard terms;
    private final ApplyBacklog backlog = new ApplyBacklog();
    private final TruncationFailure truncationFailure = new TruncationFailure();
    private final FollowerLog log = new FollowerLog(truncationFailure);
    private final SnapshotReceiver snapshots;

    GuardedServer(RaftServer server, TransportSettings settings) {
        this.server = server;
        this.admissions = new Incarnations(settings.admission());
        this.voter = new Voter(settings.silence().shortestLimitMs());
        this.terms = voter.terms();
        this.snapshots = new SnapshotReceiver(server, this::candidacy, truncationFailure);
    }

    /** The division that the request is for. Throws after a failed truncation, so that no entry is acknowledged. */
    RaftServer.Division division(RaftRpcRequestProto request) throws IOException {
        truncationFailure.requireNone();
        RaftGroupId group = ProtoUtils.toRaftGroupId(request.getRaftGroupId());
        return server.getDivision(group);
    }

    /** The division that the request is for, after checking the identities of the sender and of this member. */
    private RaftServer.Division asked(RaftRpcRequestProto request) throws IOException {
        RaftServer.Division division = division(request);
        admissions.check(division, request);
        return division;
    }

    /** Like {@link #asked}, but also requires that this member is a voter. */
    RaftServer.Division askedAsVoter(RaftRpcRequestProto request) throws IOException {
        RaftServer.Division division = asked(request);
        admissions.requireVoter(division);
        return division;
    }

    Voter voter() {
        return voter;
    }

    /**
     * Adds the sender's and the receiver's admission numbers (see {@link Incarnations}) to this member's own vote
     * request.
     */
    RequestVoteRequestProto own(RequestVoteRequestProto request) throws IOException {
        RaftRpcRequestProto head = request.getServerRequest();
        admissions.requireVoter(division(head));
        // Updates the role and the election timer, because this member may have written the current member list itself,
        // as a leader.
        candidacy(division(head)).update();
        return request.toBuilder()
                .setServerRequest(admissions.signed(division(head), head))
                .build();
    }

    /** Handles a leader's request after storing its term, so that the log never has a later term than the disk. */
    private <T> T fromLeader(
            RaftServer.Division division, RaftRpcRequestProto head, long term, CheckedSupplier<T, IOException> handler)
            throws IOException {
        voter.leaderHeard(division, term);
        BooleanSupplier isOutdated = () -> term < division.getInfo().getCurrentTerm();
        if (isOutdated.getAsBoolean()) {
            terms.syncTerm(division);
            return handler.get();
        }
        return terms.change(division, isOutdated, () -> {
            if (term > division.getInfo().getCurrentTerm()) {
                RoleChange.follow(division, head, term);
            }
            terms.syncTerm(division);
            return handler.get();
        });
    }

    @Override
    public CompletableFuture<AppendEntriesReplyProto> appendEntriesAsync(AppendEntriesRequestProto request)
            throws IOException {
        RaftServer.Division division = asked(request.getServerRequest());
        return fromLeader(
                division, request.getServerRequest(), request.getLeaderTerm(), () -> append(division, request));
    }

    private CompletableFuture<AppendEntriesReplyProto> append(
            RaftServer.Division division, AppendEntriesRequestProto request) throws IOException {
        if (request.getEntriesCount() == 0) {
            return ((RaftServerAsynchronousProtocol) division).appendEntriesAsync(request);
        }
        return appendAsFollower(division, request).thenCompose(reply -> backlog.response(division, request, reply));
    }

    private CompletableFuture<AppendEntriesReplyProto> appendAsFollower(
            RaftServer.Division division, AppendEntriesRequestProto request) throws IOException {
        while (true) {
            synchronized (division) {
                if (Candidacy.isFollowing(division)) {
                    snapshots.discardUnfinished(division);
                    return appendAndAdapt(division, request);
                }
            }
            AppendEntriesReplyProto reply =
                    RoleChange.follow(division, request.getServerRequest(), request.getLeaderTerm());
            if (reply.getResult() == AppendResult.NOT_LEADER) {
                return CompletableFuture.completedFuture(reply);
            }
        }
    }

    private Candidacy candidacy(RaftServer.Division division) {
        return new Candidacy(division, admissions::isJoining);
    }

    /**
     * Appends the entries, and adapts this member's role and election timer to any new member list. Must be called with
     * the division's lock.
     */
    @SuppressWarnings("ReferenceEquality") // Ratis replaces the object when the member list changes.
    private CompletableFuture<AppendEntriesReplyProto> appendAndAdapt(
            RaftServer.Division division, AppendEntriesRequestProto request) throws IOException {
        RaftConfiguration before = division.getRaftConf();
        if (division.getInfo().isListener()
                && request.getEntriesList().stream().anyMatch(LogEntryProto::hasConfigurationEntry)) {
            // Stops the election timer that Ratis gives a new listener, because a promotion to voter would wait for the
            // timer's thread (RB-32).
            candidacy(division).update();
        }
        try {
            return log.append(division, request);
        } finally {
            if (division.getRaftConf() != before) {
                candidacy(division).update();
            }
        }
    }

    @Override
    public AppendEntriesReplyProto confirm(AppendEntriesRequestProto request, AppendEntriesReplyProto reply) {
        if (reply.getResult() != AppendResult.SUCCESS) {
            return reply;
        }
        try {
            RaftServer.Division division = division(request.getServerRequest());
            long term = division.getInfo().getCurrentTerm();
            if (term != request.getLeaderTerm()) {
                return notLeader(reply, term);
            }
            // Ratis reports success for unsynced entries: for resent ones whose write has failed (RB-03), for entry 0,
            // and after a truncation for all entries up to the previous end of the log (RB-04).
            if (request.getEntriesCount() > 0 && division.getRaftLog().getFlushIndex() < reply.getMatchIndex()) {
                throw new IOException("entry " + reply.getMatchIndex() + " is not on the disk yet");
            }
            return reply;
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }

    /** A later term may have begun since the request arrived. The calling thread must not wait for the disk. */
    @Override
    public CompletableFuture<AppendEntriesReplyProto> whenSendable(
            AppendEntriesRequestProto request, AppendEntriesReplyProto reply) {
        if (terms.isSynced(reply.getTerm())) {
            return CompletableFuture.completedFuture(reply);
        }
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        terms.syncTerm(division(request.getServerRequest()));
                        return reply;
                    } catch (IOException e) {
                        throw new CompletionException(e);
                    }
                },
                SpareLinks::onNewThread);
    }

    private static AppendEntriesReplyProto notLeader(AppendEntriesReplyProto reply, long term) {
        return reply.toBuilder()
                .setServerReply(reply.getServerReply().toBuilder().setSuccess(false))
                .setResult(AppendResult.NOT_LEADER)
                .setTerm(term)
                .setMatchIndex(RaftLog.INVALID_LOG_INDEX)
                .build();
    }

    @Override
    public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
        RaftServer.Division division = askedAsVoter(request.getServerRequest());
        return voter.respond(division, candidacy(division), request);
    }

    @Override
    public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request) throws IOException {
        RaftServer.Division division = asked(request.getServerRequest());
        InstallSnapshotReplyProto reply = fromLeader(
                division,
                request.getServerRequest(),
                request.getLeaderTerm(),
                () -> snapshots.install(division, request));
        truncationFailure.requireNone();
        terms.syncTerm(division);
        return reply;
    }

    @Override
    public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request)
            throws IOException {
        RaftServer.Division division = division(request.getServerRequest());
        // A leader repeats this request, which must not end the candidacy that it has started.
        AtomicBoolean wasCandidate = new AtomicBoolean();
        BooleanSupplier isRepeated = () -> {
            wasCandidate.set(division.getInfo().isCandidate());
            return wasCandidate.get();
        };
        return terms.change(
                division,
                isRepeated,
                () -> wasCandidate.get()
                        ? StartLeaderElectionReplyProto.getDefaultInstance()
                        : server.startLeaderElection(request));
    }

    @Override
    public CompletableFuture<ReadIndexReplyProto> readIndexAsync(ReadIndexRequestProto request) throws IOException {
        return server.readIndexAsync(request);
    }

    @Override
    public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request) throws IOException {
        try {
            return appendEntriesAsync(request).join();
        } catch (CompletionException e) {
            throw new IOException(e.getCause());
        }
    }
}
