package io.grove.ratis.transport;

import io.grove.ratis.transport.connection.Dialer;
import io.grove.ratis.transport.connection.Frame;
import io.grove.ratis.transport.connection.Handshake;
import io.grove.ratis.transport.connection.PeerConnection;
import io.grove.ratis.transport.connection.RaftCall;
import io.grove.replication.FixedSelf;
import io.grove.replication.MemberId;
import io.grove.replication.Recognition;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.Empty;

/** A connection to a member, for a test that acts as another member. */
public final class PeerLine implements AutoCloseable {
    private static final int TIMEOUT_MS = 20_000;

    private final PeerConnection connection;

    /** Connects to member n1 of an ensemble named "test", as member n2. */
    public PeerLine(int port) throws IOException {
        this(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        handshake(FixedSelf.anyOf("n2"), new MemberId("n1"));
    }

    public PeerLine(InetSocketAddress address) throws IOException {
        connection = new PeerConnection(Dialer.plain(address, TIMEOUT_MS), 64 << 20);
    }

    /** Performs the handshake as {@code sender}. */
    public void handshake(Recognition sender, MemberId receiver) throws IOException {
        new Handshake(sender).initiate(connection.link(), receiver, TIMEOUT_MS);
    }

    public AppendEntriesReplyProto append(AppendEntriesRequestProto request) throws IOException {
        return connection.ask(RaftCall.APPEND_ENTRIES, request, TIMEOUT_MS);
    }

    /** Does not wait for the reply, so the connection is unusable afterwards. */
    public void send(AppendEntriesRequestProto request) throws IOException {
        connection.link().out().write(Frame.encode(RaftCall.APPEND_ENTRIES.code(), request));
    }

    /** Returns when the member has handled the notice. */
    public void notifySynced(AppendEntriesRequestProto notice) throws IOException {
        connection.link().out().write(Frame.encode(RaftCall.TELL_SYNCED.code(), notice));
        connection.ask(RaftCall.OFFER_SYNCED, Empty.getDefaultInstance(), TIMEOUT_MS);
    }

    public RequestVoteReplyProto vote(RequestVoteRequestProto request) throws IOException {
        return connection.ask(RaftCall.REQUEST_VOTE, request, TIMEOUT_MS);
    }

    public InstallSnapshotReplyProto install(InstallSnapshotRequestProto request) throws IOException {
        return connection.ask(RaftCall.INSTALL_SNAPSHOT, request, TIMEOUT_MS);
    }

    @Override
    public void close() throws IOException {
        connection.close();
    }
}
