package io.grove.server.audit;

import io.grove.collection.PersistentSortedMap;
import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.Result;
import io.grove.command.WriteOrigin;
import io.grove.machine.Applied;
import io.grove.machine.MachineState;
import io.grove.server.state.AppliedObserver;
import io.grove.server.write.WritePath;
import io.grove.session.Session;
import io.grove.tree.SessionId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Audits the applied commands that clients sent to this member, and the ensemble's own commands. A change is therefore
 * recorded even if its client disconnects before the response, and only once, however often it was sent.
 *
 * <p><b>The log names one member for each command</b>, so members need not agree on anything else. A write in a
 * client's session names it in its {@link WriteOrigin}. A member's internal sessions carry its other unary writes, and
 * the commands that open and attach client sessions. A write without an origin, as on a stream below feature level 3,
 * belongs to the member through which its session attached.
 *
 * <p><b>A restarted member continues where its audit files end</b> ({@link AuditProgress}). While it replays the log
 * and catches up, it records the writes that its previous process had proposed but not applied, or applied but not
 * stored, and nothing twice. Another member could not take over instead, because it cannot know what was stored.
 *
 * <p><b>Commands that a snapshot skips cannot be recorded.</b> If they may include this member's writes, it reports
 * lost records.
 *
 * <p>Thread-safe.
 */
public final class AuditedChanges implements AppliedObserver {
    private final String member;
    private final Set<String> internalNames;
    private final Predicate<SessionId> isOwn;
    private final AuditSink log;
    private final ChangeRecords records;
    private final ProposedWrites proposed = new ProposedWrites();

    private MachineState before = MachineState.EMPTY;
    private long auditedZxid;
    /** See {@link AuditProgress#attached}. */
    private PersistentSortedMap<SessionId, Long> attachedHere;
    /** Whether this process has applied the opening of an internal session of its own, so that it has caught up. */
    private boolean isCurrent;
    /** Whether the commands that are still to be applied may include writes of an earlier process. */
    private boolean expectsEarlierWrites;

    private boolean hasAdvanced;

    /**
     * An observer for a member that has not applied anything.
     *
     * @param member the member's id
     * @param isOwn whether a session is an internal session of this member's current process
     */
    public AuditedChanges(String member, Predicate<SessionId> isOwn, AuditSink log) {
        this.member = member;
        this.internalNames = Set.copyOf(WritePath.internalNames(member));
        this.records = new ChangeRecords(member);
        this.isOwn = isOwn;
        this.log = log;
        AuditProgress stored = log.storedProgress();
        this.auditedZxid = stored.zxid();
        this.attachedHere = stored.attached();
        this.expectsEarlierWrites = !stored.isComplete();
    }

    /** This member is proposing a write of a session. */
    public synchronized void proposed(CommandEnvelope write) {
        if (write.command() instanceof Command.Barrier) {
            return;
        }
        proposed.add(write);
        // Only a stream proposes such a write. Its attach is unknown here if a snapshot has skipped it.
        if (!isAttachedHere(write)
                && !isOwn.test(write.sessionId())
                && write.origin().route() != WriteOrigin.Route.WRITE_CALL) {
            attachedHere = attachedHere.plus(write.sessionId(), write.attachEpoch());
        }
    }

    @Override
    public synchronized void applied(Applied applied) {
        MachineState previous = before;
        before = applied.next();
        if (!isCurrent && applied.result() instanceof Result.SessionAttached opened && isOwn.test(opened.sessionId())) {
            isCurrent = true;
            expectsEarlierWrites = false;
            forgetEndedSessions();
        }
        // The stored progress is ignored from the moment that this process is current: it may be unknown, or belong to
        // an earlier ensemble with higher zxids.
        if (!isCurrent && before.zxid() <= auditedZxid) {
            return;
        }
        if (!(applied.envelope().command() instanceof Command.Barrier) && applied.isFirstExecution()) {
            boolean isOurs = isOurs(previous, applied.envelope());
            follow(applied, isOurs);
            if (isOurs) {
                records.write(previous, applied, log::add);
            }
        }
        advance();
    }

    private boolean isOurs(MachineState previous, CommandEnvelope envelope) {
        if (envelope.sessionId().isNone()) {
            return true;
        }
        Session sender = previous.sessions().find(envelope.sessionId());
        if (sender == null) {
            return false; // A command whose session does not exist was never executed.
        }
        if (sender.isInternal()) {
            return internalNames.contains(sender.clientName());
        }
        String proposer = envelope.origin().member();
        return proposer.isEmpty() ? isAttachedHere(envelope) : proposer.equals(member);
    }

    private boolean isAttachedHere(CommandEnvelope envelope) {
        Long epoch = attachedHere.get(envelope.sessionId());
        return epoch != null && epoch == envelope.attachEpoch();
    }

    private void follow(Applied applied, boolean isOurs) {
        CommandEnvelope envelope = applied.envelope();
        if (applied.result() instanceof Result.SessionAttached attached) {
            attachedHere = isOurs && !envelope.sessionId().isNone()
                    ? attachedHere.plus(attached.sessionId(), attached.attachEpoch())
                    : attachedHere.minus(attached.sessionId());
        } else if (envelope.command() instanceof Command.CloseSession close
                && applied.result() instanceof Result.Done) {
            attachedHere = attachedHere.minus(close.sessionId());
            proposed.closed(close.sessionId());
        }
    }

    private void advance() {
        hasAdvanced = true;
        auditedZxid = before.zxid();
        log.advance(new AuditProgress(auditedZxid, attachedHere, false));
    }

    @Override
    public synchronized void restored(MachineState state) {
        MachineState previous = before;
        before = state;
        if (state.zxid() <= auditedZxid) {
            return;
        }
        long missed = proposed.appliedBetweenMax(previous, state);
        if (missed > 0) {
            reportMissed(missed, "up to " + missed + " writes", "");
        } else if (expectsEarlierWrites) {
            // A skipped attach also hides to which member the later writes of its session belong.
            reportMissed(1, "the last writes before the restart", "; these writes can also have later zxids");
        }
        forgetEndedSessions();
        advance();
    }

    private void reportMissed(long count, String writes, String suffix) {
        String detail = writes + " may have no record: a snapshot skipped the zxids " + (auditedZxid + 1) + " to "
                + before.zxid() + suffix;
        log.add(new AuditRecord(
                before.timeMs(),
                before.zxid(),
                member,
                AuditRecord.Client.SERVICE,
                AuditRecord.RECORDS_LOST,
                List.of(),
                AuditRecord.OK,
                detail));
        log.countMissed(count);
    }

    private void forgetEndedSessions() {
        proposed.retain(before);
        for (Map.Entry<SessionId, Long> entry : attachedHere) {
            if (!isAttached(before.sessions().find(entry.getKey()), entry.getValue())) {
                attachedHere = attachedHere.minus(entry.getKey());
            }
        }
    }

    private static boolean isAttached(@Nullable Session session, long epoch) {
        return session != null && session.attachEpoch() == epoch;
    }

    /**
     * The member has stopped proposing. Tells the next process whether writes are in flight, so that it does not
     * suspect a loss without cause.
     */
    public synchronized void stopped() {
        if (!hasAdvanced) {
            return; // After a failed start, the stored progress may belong to another running process.
        }
        boolean isComplete = !expectsEarlierWrites && !proposed.hasPendingAt(before);
        log.advance(new AuditProgress(auditedZxid, attachedHere, isComplete));
    }
}
