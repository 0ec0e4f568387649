package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Command;
import io.grove.command.Result;
import io.grove.machine.Applied;
import io.grove.server.audit.AuditProgress;
import io.grove.server.audit.AuditRecord;
import io.grove.server.audit.AuditSink;
import io.grove.server.audit.AuditedChanges;
import io.grove.server.pipeline.MemberCore;
import io.grove.tree.SessionId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the audit records against the committed log: every change of a client has exactly one record, unless a member
 * has reported that a snapshot skipped it.
 */
final class AuditChecker {
    private static final Pattern SKIPPED = Pattern.compile("zxids (\\d+) to (\\d+)");
    private static final long WRITE_MS = 100;

    private final SimTime time;
    private final Map<String, MemberFiles> files = new TreeMap<>();
    private final Map<String, AuditedChanges> observers = new TreeMap<>();

    /** One member's audit files, and the queue that a crash loses. */
    private final class MemberFiles implements AuditSink {
        private final List<AuditRecord> stored = new ArrayList<>();
        private final List<AuditRecord> queued = new ArrayList<>();
        private AuditProgress storedProgress = AuditProgress.UNKNOWN;
        private AuditProgress queuedProgress = AuditProgress.UNKNOWN;
        private long nextWriteMs;

        @Override
        public void add(AuditRecord record) {
            queued.add(record);
        }

        @Override
        public AuditProgress storedProgress() {
            return storedProgress;
        }

        @Override
        public void advance(AuditProgress progress) {
            queuedProgress = progress;
            if (time.nowMs() >= nextWriteMs) {
                write();
            }
        }

        private void write() {
            nextWriteMs = time.nowMs() + WRITE_MS;
            stored.addAll(queued);
            queued.clear();
            storedProgress = queuedProgress;
        }

        private void dropQueue() {
            queued.clear();
            queuedProgress = storedProgress;
        }
    }

    AuditChecker(SimTime time) {
        this.time = time;
    }

    /** Collects the audit records of a member's new process. */
    void observe(String member, MemberCore core) {
        MemberFiles own = files.computeIfAbsent(member, first -> new MemberFiles());
        own.dropQueue();
        AuditedChanges observer = new AuditedChanges(member, core::isOwnSession, own);
        observers.put(member, observer);
        core.observe(observer);
        core.observeProposals(observer::proposed);
    }

    /** Closes a member's audit log, as a graceful stop does. */
    void close(String member) {
        observers.get(member).stopped();
        files.get(member).write();
    }

    /** The records of all members, which must all be running. */
    List<AuditRecord> records() {
        return files.values().stream()
                .flatMap(own -> Stream.concat(own.stored.stream(), own.queued.stream()))
                .toList();
    }

    /** The records that report lost records. */
    List<AuditRecord> losses() {
        return records().stream()
                .filter(record -> record.operation().equals(AuditRecord.RECORDS_LOST))
                .toList();
    }

    /** Checks the records, when all members are running and have applied the whole log. */
    void check(Oracle oracle) {
        List<AuditRecord> losses = losses();
        Map<Long, List<AuditRecord>> byZxid = records().stream()
                .filter(record -> !losses.contains(record))
                .collect(Collectors.groupingBy(AuditRecord::zxid));
        Map<SessionId, Long> attachZxids = new HashMap<>();
        for (long zxid = 1; zxid <= oracle.zxid(); zxid++) {
            Applied applied = oracle.at(zxid);
            List<AuditRecord> records = byZxid.getOrDefault(zxid, List.of());
            assertThat(records).as("RECORDED_ONCE").doesNotHaveDuplicates();
            if (!applied.envelope().sessionId().isNone()) {
                assertThat(records.stream().map(AuditRecord::member).distinct())
                        .as("RECORDED_ONCE: %s", applied.envelope())
                        .hasSizeLessThanOrEqualTo(1);
            }
            // The first member list is published before any member has an internal session, and until then a member
            // records nothing.
            boolean isChange = applied.writeZxid() == zxid
                    && !applied.changes().isEmpty()
                    && !(applied.envelope().command() instanceof Command.PublishConfig);
            if (applied.result() instanceof Result.SessionAttached attached && applied.isFirstExecution()) {
                attachZxids.put(attached.sessionId(), zxid);
            }
            long attachZxid = attachZxids.getOrDefault(applied.envelope().sessionId(), 0L);
            boolean isReportedLost = losses.stream()
                    .anyMatch(loss -> covers(loss, applied.writeZxid())
                            || (loss.detail().contains("later zxids") && covers(loss, attachZxid)));
            if (isChange && !isReportedLost) {
                assertThat(records).as("RECORDED: %s", applied.envelope()).isNotEmpty();
            }
        }
    }

    private static boolean covers(AuditRecord loss, long zxid) {
        Matcher range = SKIPPED.matcher(loss.detail());
        return range.find() && Long.parseLong(range.group(1)) <= zxid && zxid <= Long.parseLong(range.group(2));
    }
}
