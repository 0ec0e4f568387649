package io.grove.ratis.transport;

import io.grove.ratis.transport.connection.Frame;
import io.grove.ratis.transport.connection.RaftCall;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;
import org.apache.ratis.server.protocol.RaftServerProtocol;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;

/**
 * Handles the Raft requests of other members. Thread-safe: requests that change the log are handled one at a time, even
 * from different members, because Ratis checks the leader's term first and appends later. Heartbeats never wait.
 */
final class RaftRequestHandler implements CallServer.RequestHandler {
    private final RaftServerProtocol server;
    private final RaftServerAsynchronousProtocol asynchronous;
    private final Runnable appendReceived;
    private final Confirmation confirmation;

    /** Completes normally when all earlier appends have ended, even if they failed. */
    private CompletableFuture<?> appended = CompletableFuture.completedFuture(null);

    private final SnapshotChunks chunks = new SnapshotChunks();

    /** Rechecks the reply to an append before it is sent. */
    interface Confirmation {
        /** Returns the reply, or a new one if conditions have changed since Ratis created it. */
        AppendEntriesReplyProto confirm(AppendEntriesRequestProto request, AppendEntriesReplyProto reply);

        /** Completes when the confirmed reply may be sent. */
        default CompletableFuture<AppendEntriesReplyProto> whenSendable(
                AppendEntriesRequestProto request, AppendEntriesReplyProto reply) {
            return CompletableFuture.completedFuture(reply);
        }
    }

    RaftRequestHandler(
            RaftServerProtocol server,
            RaftServerAsynchronousProtocol asynchronous,
            Runnable appendReceived,
            Confirmation confirmation) {
        this.server = server;
        this.asynchronous = asynchronous;
        this.appendReceived = appendReceived;
        this.confirmation = confirmation;
    }

    @Override
    public CompletableFuture<? extends MessageLite> reply(Frame request) throws IOException {
        if (request.code() == RaftCall.APPEND_ENTRIES.code() || request.code() == RaftCall.TELL_COMMIT.code()) {
            AppendEntriesRequestProto append =
                    RaftCall.APPEND_ENTRIES.requests().parseFrom(request.body());
            appendReceived.run();
            CompletableFuture<AppendEntriesReplyProto> response =
                    append.getEntriesCount() == 0 ? asynchronous.appendEntriesAsync(append) : append(append);
            return response.thenCompose(
                    reply -> confirmation.whenSendable(append, confirmation.confirm(append, reply)));
        } else if (request.code() == RaftCall.REQUEST_VOTE.code()) {
            return done(server.requestVote(RaftCall.REQUEST_VOTE.requests().parseFrom(request.body())));
        } else if (request.code() == RaftCall.INSTALL_SNAPSHOT.code()) {
            return done(install(RaftCall.INSTALL_SNAPSHOT.requests().parseFrom(request.body())));
        } else if (request.code() == RaftCall.START_ELECTION.code()) {
            return done(server.startLeaderElection(
                    RaftCall.START_ELECTION.requests().parseFrom(request.body())));
        }
        throw new IOException("no request has the code " + request.code());
    }

    private static <A extends MessageLite> CompletableFuture<A> done(A response) {
        return CompletableFuture.completedFuture(response);
    }

    /**
     * Appends entries. When a leader resends entries that Ratis already has in memory, Ratis acknowledges them
     * immediately, although they may not be synced yet (RB-03). So each reply waits for all earlier appends.
     *
     * <p>A failed append does not fail later ones, because Ratis can fail a reply although its log is intact (RB-53).
     * If the log has failed, the {@link Confirmation} finds that the entries are not synced.
     */
    private synchronized CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto request)
            throws IOException {
        CompletableFuture<AppendEntriesReplyProto> own = asynchronous.appendEntriesAsync(request);
        CompletableFuture<AppendEntriesReplyProto> response = own.thenCombine(appended, (reply, before) -> reply);
        appended = response.exceptionally(_ -> null);
        return response;
    }

    private synchronized InstallSnapshotReplyProto install(InstallSnapshotRequestProto request) throws IOException {
        InstallSnapshotReplyProto repeated = chunks.admit(request);
        if (repeated != null) {
            return repeated;
        }
        InstallSnapshotReplyProto reply = server.installSnapshot(request);
        chunks.installed(reply);
        return reply;
    }
}
