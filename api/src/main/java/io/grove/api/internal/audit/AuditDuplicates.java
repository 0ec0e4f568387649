package io.grove.api.internal.audit;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds the duplicates in one merge of audit records: every member records what the ensemble does by itself. */
public final class AuditDuplicates {
    /** The operation of a record which says that its member has lost records. It is never a duplicate. */
    public static final String RECORDS_LOST = "records_lost";

    private final Set<List<Object>> seen = new HashSet<>();

    /** Whether to keep the next record. Not thread-safe. */
    public boolean keeps(boolean isByService, long zxid, String operation, List<String> paths) {
        return !isByService || operation.equals(RECORDS_LOST) || seen.add(List.of(zxid, operation, paths));
    }
}
