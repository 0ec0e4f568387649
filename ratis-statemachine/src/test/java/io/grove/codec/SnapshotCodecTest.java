package io.grove.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grove.command.MoveProgress;
import io.grove.log.v1.SessionRecord;
import io.grove.log.v1.SnapshotItemRecord;
import io.grove.testing.Samples;
import io.grove.tree.Quota;
import io.grove.tree.ZnodePath;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests individual snapshot items. Whole snapshots are tested in the snapshot reader's package. */
final class SnapshotCodecTest {
    private static final SnapshotItem FOOTER = new SnapshotItem.Footer(1, 2, 3, 4);

    @Test
    void itemsRoundTrip() throws FormatException {
        assertRoundTrips(new SnapshotItem.Header(1, 2, -3, 1, MoveProgress.NONE, Optional.empty()));
        assertRoundTrips(FOOTER);
        for (Quota quota : Samples.quotas()) {
            assertRoundTrips(new SnapshotItem.OfQuota(new ZnodePath("/a"), quota));
        }
    }

    private static void assertRoundTrips(SnapshotItem item) throws FormatException {
        assertThat(SnapshotCodec.decode(SnapshotCodec.encode(item))).isEqualTo(item);
    }

    /** Protobuf alone would parse concatenated items as one item: the last, or a merge of them. */
    @Test
    void concatenatedItemsAreRejected() {
        byte[] footer = SnapshotCodec.encode(FOOTER);
        byte[] header = SnapshotCodec.encode(new SnapshotItem.Header(1, 2, 3, 1, MoveProgress.NONE, Optional.empty()));
        for (List<byte[]> several : List.of(List.of(footer, footer), List.of(header, footer))) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            several.forEach(bytes::writeBytes);

            assertThatThrownBy(() -> SnapshotCodec.decode(bytes.toByteArray()))
                    .isInstanceOf(FormatException.class)
                    .hasMessageContaining("bytes of content");
        }
    }

    @Test
    void limitsOfASessionAreNotNegative() {
        SessionRecord.Builder session = SessionRecord.newBuilder().setSessionId(1);

        assertRejected(session.clone().setEphemeralsMax(-1), "ephemerals_max -1 in SessionRecord is negative");
        assertRejected(session.clone().setLingerMs(-1), "linger_ms -1 in SessionRecord is negative");
    }

    private static void assertRejected(SessionRecord.Builder session, String why) {
        SnapshotItemRecord item =
                SnapshotItemRecord.newBuilder().setSession(session).build();

        assertThatThrownBy(() -> SnapshotCodec.decode(item.toByteArray()))
                .isInstanceOf(FormatException.class)
                .hasMessage(why);
    }
}
