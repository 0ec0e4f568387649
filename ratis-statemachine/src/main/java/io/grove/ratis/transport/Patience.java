package io.grove.ratis.transport;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet.Field;

/**
 * A mark on the answer of a follower without clients: the commit index may come with the next entry. A message of its
 * own would wake the follower just when the leader answers its client. Leaders of older versions ignore the mark.
 */
final class Patience {
    /** Grove's field in Ratis's answer, whose own field numbers end below 16. */
    private static final int FIELD = 1_000;

    private static final UnknownFieldSet MARK = UnknownFieldSet.newBuilder()
            .addField(FIELD, Field.newBuilder().addVarint(1).build())
            .build();

    private Patience() {}

    static AppendEntriesReplyProto marked(AppendEntriesReplyProto answer) {
        return answer.toBuilder().setUnknownFields(MARK).build();
    }

    static boolean isMarked(AppendEntriesReplyProto answer) {
        return answer.getUnknownFields().hasField(FIELD);
    }
}
