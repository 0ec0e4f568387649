package io.grove.server.endpoint.zookeeper;

import io.grove.server.endpoint.ElementLimit;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import org.apache.jute.BinaryInputArchive;
import org.apache.jute.Index;
import org.apache.jute.InputArchive;
import org.apache.jute.Record;
import org.jspecify.annotations.Nullable;

/** Reads jute records out of a frame. */
final class Records {
    private static final int NO_LIST = -1;

    private Records() {}

    /**
     * Opens a frame for reading. Field lengths are limited to the frame's size, so that a bad length cannot cause a
     * larger allocation. Reading too many elements throws {@link ElementLimit.ExceededException}.
     */
    static InputArchive in(byte[] frame) {
        return new Counted(frame);
    }

    /** The next record. */
    static <T extends Record> T read(InputArchive in, T record) throws IOException {
        record.deserialize(in, "");
        return record;
    }

    /** Applies the {@link ElementLimit} to the entries of lists and the operations of a multi. Records do not nest. */
    private static final class Counted extends BinaryInputArchive {
        private final ElementLimit limit = new ElementLimit();

        Counted(byte[] frame) {
            super(new DataInputStream(new ByteArrayInputStream(frame)), frame.length, 0);
        }

        @Override
        public @Nullable Index startVector(String tag) throws IOException {
            int entries = readInt(tag);
            if (entries == NO_LIST) {
                return null;
            }
            // ZooKeeper reads other negative numbers as an empty list.
            limit.count(Math.max(0, entries));
            return new Countdown(entries);
        }

        /** Counts the operations of a multi by the "done" field, which each operation's header has. */
        @Override
        public boolean readBool(String tag) throws IOException {
            limit.count(tag.equals("done") ? 1 : 0);
            return super.readBool(tag);
        }
    }

    private static final class Countdown implements Index {
        private int left;

        Countdown(int entries) {
            left = entries;
        }

        @Override
        public boolean done() {
            return left <= 0;
        }

        @Override
        public void incr() {
            left--;
        }
    }
}
