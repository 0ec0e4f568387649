package reproductions.support;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/** Builds the requests that a peer played by the test sends to a real server in one term. */
public record Requests(String from, String to, long term) {
    private static final ClientId CLIENT = ClientId.randomId();
    private static final AtomicLong CALL_ID = new AtomicLong();

    /** Returns an entry for {@link TextStateMachine}, whose text is {@code term-index}. */
    public static LogEntryProto entry(long term, long index) {
        return LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(index)
                .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder()
                        .setClientId(CLIENT.toByteString())
                        .setCallId(term * 1_000_000 + index)
                        .setLogData(ByteString.copyFromUtf8(term + "-" + index)))
                .build();
    }

    public static LogEntryProto configuration(long term, long index, Members members) {
        return jointConfiguration(term, index, new Members(List.of(), List.of()), members);
    }

    public static LogEntryProto jointConfiguration(long term, long index, Members before, Members after) {
        RaftConfigurationProto.Builder configuration = RaftConfigurationProto.newBuilder();
        before.voters().forEach(peer -> configuration.addOldPeers(peer.getRaftPeerProto()));
        before.listeners().forEach(peer -> configuration.addOldListeners(peer.getRaftPeerProto()));
        after.voters().forEach(peer -> configuration.addPeers(peer.getRaftPeerProto()));
        after.listeners().forEach(peer -> configuration.addListeners(peer.getRaftPeerProto()));
        return LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(index)
                .setConfigurationEntry(configuration)
                .build();
    }

    /** The request commits nothing. {@code previous} is null at the start of the log. */
    public AppendEntriesRequestProto append(TermIndex previous, LogEntryProto... entries) {
        return append(previous, -1, entries);
    }

    public AppendEntriesRequestProto append(TermIndex previous, long commitIndex, LogEntryProto... entries) {
        AppendEntriesRequestProto.Builder request = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(header())
                .setLeaderTerm(term)
                .setLeaderCommit(commitIndex)
                .addAllEntries(List.of(entries));
        if (previous != null) {
            request.setPreviousLog(previous.toProto());
        }
        return request.build();
    }

    /** {@code last} is null for a candidate with an empty log. */
    public RequestVoteRequestProto vote(TermIndex last) {
        RequestVoteRequestProto.Builder request =
                RequestVoteRequestProto.newBuilder().setServerRequest(header()).setCandidateTerm(term);
        if (last != null) {
            request.setCandidateLastEntry(last.toProto());
        }
        return request.build();
    }

    public RequestVoteRequestProto preVote(TermIndex last) {
        return vote(last).toBuilder().setPreVote(true).build();
    }

    /** Returns the chunks of one transfer of a {@link TextStateMachine} snapshot, with one text in each chunk. */
    public List<InstallSnapshotRequestProto> snapshot(TermIndex last, String... texts) {
        byte[] file = (String.join("\n", texts) + "\n").getBytes(StandardCharsets.UTF_8);
        byte[] digest = Scenario.call(() -> MessageDigest.getInstance("MD5")).digest(file);
        String name = SimpleStateMachineStorage.getSnapshotFileName(last.getTerm(), last.getIndex());
        String transfer = UUID.randomUUID().toString();
        InstallSnapshotRequestProto[] chunks = new InstallSnapshotRequestProto[texts.length];
        long offset = 0;
        for (int i = 0; i < texts.length; i++) {
            ByteString data = ByteString.copyFromUtf8(texts[i] + "\n");
            boolean isLast = i == texts.length - 1;
            chunks[i] = InstallSnapshotRequestProto.newBuilder()
                    .setServerRequest(header())
                    .setLeaderTerm(term)
                    .setSnapshotChunk(SnapshotChunkProto.newBuilder()
                            .setRequestId(transfer)
                            .setRequestIndex(i)
                            .setTermIndex(last.toProto())
                            .setTotalSize(file.length)
                            .setDone(isLast)
                            .addFileChunks(FileChunkProto.newBuilder()
                                    .setFilename("sm/" + name)
                                    .setTotalSize(file.length)
                                    .setFileDigest(ByteString.copyFrom(digest))
                                    .setChunkIndex(i)
                                    .setOffset(offset)
                                    .setData(data)
                                    .setDone(isLast)))
                    .build();
            offset += data.size();
        }
        return List.of(chunks);
    }

    public RaftRpcRequestProto header() {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(ByteString.copyFromUtf8(from))
                .setReplyId(ByteString.copyFromUtf8(to))
                .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(Cluster.GROUP_ID.toByteString()))
                .setCallId(CALL_ID.incrementAndGet())
                .build();
    }
}
