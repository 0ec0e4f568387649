package io.grove.ratis.transport;

import java.io.IOException;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet.Field;
import org.jspecify.annotations.Nullable;

/**
 * Distinguishes successive members with the same id. Each added member gets an admission number, larger than all
 * earlier ones, in the member list and in its data directory; initial members have 0. A request carries its receiver's
 * number, and a vote request also its sender's. So if a replaced member's directory is put back, that member gives no
 * vote, acknowledges nothing, and is not elected.
 */
public final class Incarnations {
    /** The admission number is not known yet, because the member was added just now, or by an older version. */
    public static final long UNKNOWN = -1;

    /** Replaces the admission number while the member is being added, and has no vote. */
    public static final long JOINING = -2;

    /**
     * The protobuf field number for the receiver's admission number in Ratis's request header. Ratis's own fields end
     * at 15.
     */
    private static final int RECEIVER = 1_000;

    private static final int SENDER = 1_001;

    /** Compiled once, because the numbers are read at every append request. */
    private static final Pattern NUMBER = Pattern.compile("\\d{1,18}");

    private final LongSupplier own;

    /** The supplier returns this member's admission number from its data directory. */
    Incarnations(LongSupplier own) {
        this.own = own;
    }

    /**
     * A member's admission number in a member list. It is stored in the data stream address, which Ratis does not
     * otherwise use here.
     */
    public static long of(@Nullable RaftPeer peer) {
        String text = peer == null ? null : peer.getDataStreamAddress();
        return text == null || !NUMBER.matcher(text).matches() ? 0 : Long.parseLong(text);
    }

    /** Stores an admission number in a member list entry. */
    public static void set(RaftPeer.Builder peer, long admission) {
        if (admission > 0) {
            peer.setDataStreamAddress(Long.toString(admission));
        }
    }

    /** Adds the receiver's admission number to a header; unchanged if the receiver is an initial member. */
    static RaftRpcRequestProto addressed(RaftServer.Division division, RaftRpcRequestProto head) {
        long receiver = listed(division, RaftPeerId.valueOf(head.getReplyId()));
        return receiver == 0 ? head : with(head, RECEIVER, receiver);
    }

    /** Also adds the sender's admission number, for requests that only a current member may send. */
    RaftRpcRequestProto signed(RaftServer.Division division, RaftRpcRequestProto head) {
        long sender = own.getAsLong();
        RaftRpcRequestProto addressed = addressed(division, head);
        return sender < 0 ? addressed : with(addressed, SENDER, sender);
    }

    private static RaftRpcRequestProto with(RaftRpcRequestProto head, int number, long admission) {
        return head.toBuilder()
                .mergeUnknownFields(UnknownFieldSet.newBuilder()
                        .addField(
                                number, Field.newBuilder().addVarint(admission).build())
                        .build())
                .build();
    }

    boolean isJoining() {
        return own.getAsLong() == JOINING;
    }

    /**
     * Keeps a member that is being added from voting. While it receives the log, it passes through member lists in
     * which an earlier member with its id had a vote, and Ratis would let it vote with a partial log (RB-31).
     */
    void requireVoter(RaftServer.Division division) throws IOException {
        if (isJoining()) {
            throw new IOException("member " + division.getId() + " is being added, and has no vote");
        }
    }

    /**
     * Rejects a request that is for another member, or from a member that was replaced. The {@code Handshake} does not
     * suffice: a connection may outlast a member list.
     */
    void check(RaftServer.Division division, RaftRpcRequestProto head) throws IOException {
        if (!head.getReplyId().equals(division.getId().toByteString())) {
            throw new IOException("this is member " + division.getId() + ", not "
                    + head.getReplyId().toStringUtf8());
        }
        UnknownFieldSet fields = head.getUnknownFields();
        long self = own.getAsLong();
        if (fields.hasField(RECEIVER) && self >= 0 && number(fields, RECEIVER) != self) {
            throw new IOException("this is not the member that was added as " + division.getId()
                    + ": its data directory belongs to another member with the same id");
        }
        if (fields.hasField(SENDER)) {
            RaftPeerId sender = RaftPeerId.valueOf(head.getRequestorId());
            // An admission number larger than the one in the member list is accepted: that member was added after the
            // last entry that this member has received.
            if (number(fields, SENDER) < listed(division, sender)) {
                throw new IOException("member " + sender + " was replaced by another member with the same id");
            }
        }
    }

    private static long number(UnknownFieldSet fields, int number) {
        return fields.getField(number).getVarintList().stream().findFirst().orElse(0L);
    }

    private static long listed(RaftServer.Division division, RaftPeerId id) {
        return of(division.getRaftConf().getPeer(id, RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER));
    }
}
