package io.grove.server.history.replay;

import io.grove.codec.LogCodec;
import io.grove.command.CommandEnvelope;
import io.grove.history.HistoryException;
import io.grove.history.HistorySink;
import io.grove.history.KeptHistory;
import io.grove.history.Mark;
import io.grove.history.Moment;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/** Reads the commands of a member's history without applying them, and continues after each gap. */
interface HistoryScan extends HistorySink {
    /** Receives a command, whether or not it has succeeded. */
    void command(CommandEnvelope envelope);

    /** Ignores the snapshots with which the history begins, and resumes after a gap. */
    @Override
    default void begin(Mark base, InputStream snapshot) throws IOException {}

    @Override
    default void entry(long index, ByteBuffer batch) throws IOException {
        LogCodec.decode(batch).envelopes().forEach(this::command);
    }

    @Override
    default boolean mark(Mark mark) {
        return true;
    }

    /** Reads from the last snapshot before a moment, or from the oldest one. */
    default void scan(KeptHistory history, Moment from) throws IOException {
        long resumedAt = -1;
        while (true) {
            try {
                history.read(resumedAt < 0 ? from : Moment.ofZxid(resumedAt), this);
                return;
            } catch (HistoryException gap) {
                long next = gap.resumesAt().orElseThrow(() -> gap).zxid();
                if (next <= resumedAt) {
                    throw gap;
                }
                resumedAt = next;
            }
        }
    }
}
