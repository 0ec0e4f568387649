package io.grove.server.audit;

import io.grove.collection.PersistentSortedMap;
import io.grove.tree.SessionId;

/**
 * How far a member has audited the log, and what its next process needs to continue from there.
 *
 * @param zxid the commands up to this zxid are audited
 * @param attached the attach epoch (a counter that each attach increments) of each client session that attached through
 *     this member
 * @param isComplete whether the process has stopped without any write in flight, so that no later command is its own
 */
public record AuditProgress(long zxid, PersistentSortedMap<SessionId, Long> attached, boolean isComplete) {
    /** No progress was stored. All commands of earlier processes are then treated as audited. */
    public static final AuditProgress UNKNOWN = new AuditProgress(Long.MAX_VALUE, PersistentSortedMap.empty(), true);
}
