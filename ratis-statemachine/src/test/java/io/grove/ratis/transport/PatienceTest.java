package io.grove.ratis.transport;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.junit.jupiter.api.Test;

class PatienceTest {
    private final AppendEntriesReplyProto plain =
            AppendEntriesReplyProto.newBuilder().setTerm(3).setMatchIndex(7).build();

    @Test
    void theMarkArrivesAndChangesNothingElse() throws Exception {
        AppendEntriesReplyProto received =
                AppendEntriesReplyProto.parseFrom(Patience.marked(plain).toByteString());

        assertThat(Patience.isMarked(received)).isTrue();
        assertThat(received.getAllFields()).isEqualTo(plain.getAllFields());
    }

    @Test
    void aFollowerOfAnOlderVersionIsNeverKeptWaiting() {
        assertThat(Patience.isMarked(plain)).isFalse();
    }
}
