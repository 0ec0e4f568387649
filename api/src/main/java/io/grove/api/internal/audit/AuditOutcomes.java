package io.grove.api.internal.audit;

import io.grove.api.v1.ErrorReason;
import java.util.List;
import java.util.stream.Stream;

/** The outcomes of audit records. */
public final class AuditOutcomes {
    public static final String OK = "OK";
    public static final String WOULD_REJECT = "WOULD_REFUSE";

    private AuditOutcomes() {}

    /** The two constants, and the name of each error. */
    public static List<String> all() {
        Stream<String> errors = Stream.of(ErrorReason.values())
                .filter(reason -> reason != ErrorReason.ERROR_REASON_UNSPECIFIED && reason != ErrorReason.UNRECOGNIZED)
                .map(reason -> reason.name().replace("ERROR_REASON_", ""));
        return Stream.concat(Stream.of(OK, WOULD_REJECT), errors.sorted()).toList();
    }
}
