package io.grove.session;

import io.grove.command.Explanation;
import io.grove.command.Result;
import io.grove.command.WriteOrigin;

/**
 * The outcome of a write when it was applied. Snapshots below feature level 3 have neither its explanation nor its
 * checksum.
 *
 * @param zxid the zxid of the write
 * @param result its result, a value or a rejection
 * @param explanation the details of a rejection
 * @param checksum identifies the request; see {@link WriteOrigin#checksum}
 */
public record RecordedWrite(long zxid, Result result, Explanation explanation, int checksum) {
    /** Without an explanation and a checksum. */
    public RecordedWrite(long zxid, Result result) {
        this(zxid, result, Explanation.NONE, 0);
    }
}
