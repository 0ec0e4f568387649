package io.grove.server.metrics;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The catalogue of this program's meters. The documentation is made from it, and a test holds it against a live scrape.
 * The meters of the JVM and the process come from Micrometer's binders and keep their names.
 */
public enum ServerMeter {
    /** Requests of clients. */
    REQUESTS(
            "grove.requests",
            Kind.TIMER,
            "seconds",
            "`operation`, `result`",
            "Client requests from arrival to answer, by operation and by `ok` or the error reason."),
    /** Refusals for overload. */
    OVERLOADED(
            "grove.overloaded",
            Kind.COUNTER,
            "",
            "`limit`",
            "Requests refused and streams ended with OVERLOADED, by the limit that was reached."),
    /** Requests that wait. */
    REQUESTS_IN_FLIGHT("grove.requests.in.flight", "", "Requests that wait for the log or for a zxid."),
    /** Their size. */
    BYTES_IN_FLIGHT("grove.requests.in.flight.bytes", "bytes", "Total size of these requests."),
    /** Writes without an answer. */
    WRITES_PENDING("grove.writes.pending", "", "Writes that this member received and has not applied yet."),
    /** What costly reads may look at. */
    READ_COST_WAITING("grove.reads.waiting.znodes", "", "Znodes that the waiting costly reads may look at."),
    /** Commands before the batcher. */
    BATCHER_QUEUE("grove.batcher.queue", "", "Commands that wait for the leader's next batch."),
    /** Batches in the log. */
    BATCHES_IN_FLIGHT("grove.batches.in.flight", "", "Log entries proposed by this member and not applied yet."),
    /** What waits for clients. */
    OUTBOX_BYTES("grove.outbox.bytes", "bytes", "Estimated size of data that waits to be sent to clients."),
    /** Streams of sessions. */
    SESSION_STREAMS("grove.session.streams", "", "Session streams at this member."),
    /** Streams of watches. */
    WATCH_STREAMS("grove.watch.streams", "", "Watch streams (without a session) at this member."),
    /** Watches. */
    WATCHES("grove.watches", "", "Watches at this member."),
    /** What they take. */
    WATCHES_BYTES("grove.watches.bytes", "bytes", "Estimated memory for these watches."),
    /** Changes for resuming. */
    HISTORY_CHANGES("grove.watch.history.changes", "", "Changes kept so that watches can resume."),
    /** What they take. */
    HISTORY_BYTES("grove.watch.history.bytes", "bytes", "Estimated memory for these changes."),
    /** Past states. */
    HISTORY_STATES("grove.history.states", "", "States kept for reads of the past, including the current one."),
    /** What is kept for them. */
    HISTORY_STATES_BYTES("grove.history.states.bytes", "bytes", "Estimated memory for these states."),
    /** Pinned states. */
    PINNED_STATES("grove.history.states.pinned", "", "States kept because clients read pages from them."),
    /** Sessions in the state. */
    SESSIONS("grove.sessions", "", "Client sessions of the ensemble, in this member's state."),
    /** How many sessions there may be. */
    SESSIONS_LIMIT("grove.sessions.limit", "", "The setting `sessions.max`."),
    /** Znodes in the state. */
    ZNODES("grove.znodes", "", "Znodes in this member's state."),
    /** The footprint of the state. */
    STATE_BYTES("grove.state.bytes", "bytes", "Memory for znodes and sessions, computed from the state."),
    /** How far it may grow. */
    STATE_LIMIT("grove.state.limit", "bytes", "The smallest `state.bytes.max` of any member."),
    /** Soft quotas. */
    SOFT_QUOTAS_EXCEEDED(
            "grove.quota.soft.exceeded",
            "",
            "Soft quotas that are exceeded; the log has `event=soft_quota_exceeded` for each."),
    /** Jumps of the machine's clock. */
    CLOCK_JUMPS(
            "grove.clock.jumps",
            Kind.COUNTER,
            "",
            "",
            "Jumps of this machine's clock by a second or more, also after it was suspended; the log has"
                    + " `event=clock_jumped`."),
    /** The log's clock. */
    LOG_CLOCK_AHEAD(
            "grove.log.clock.ahead",
            "seconds",
            "Difference between the log's clock and this machine's; 0 while they agree, negative when the log's is"
                    + " behind."),
    /** Zxid of the state. */
    ZXID("grove.zxid", "", "Last zxid that this member has applied."),
    /** Agreement. */
    DIGEST_AGREED_ZXID(
            "grove.digest.agreed.zxid", "", "Highest zxid at which this member had the same state as another one."),
    /** Divergence. */
    MEMBERS_DIFFERING(
            "grove.digest.members.differing",
            "",
            "Members whose state differed from this one's at the last comparison. Alarm above 0; the log has"
                    + " `event=divergence`."),
    /** Feature level. */
    FEATURE_LEVEL("grove.feature.level", "", "The feature level, which rises when an upgrade is finished."),
    /** Role. */
    ROLE("grove.member.role", Kind.GAUGE, "", "`role`", "1 for this member's role, 0 for the others."),
    /** Contact. */
    IN_CONTACT(
            "grove.member.in.contact",
            "",
            "1 while a leader with a majority confirms this member, and it is not behind; 0 otherwise."),
    /** Staleness. */
    LEADER_SILENCE(
            "grove.member.leader.silence",
            "seconds",
            "Time since this member heard from a leader; 0 on the leader, -1 if it never has."),
    /** Connections to or from a wrong member. */
    MISMATCHES(
            "grove.member.mismatches",
            Kind.COUNTER,
            "",
            "",
            "Connections and calls between members that were refused, because the other side is not the member that it"
                    + " should be. The log has `event=member_mismatch`."),
    /** Apply lag. */
    APPLY_LAG("grove.member.apply.lag.entries", "", "Committed log entries that this member has not applied yet."),
    /** Certificates. */
    CERTIFICATE_REMAINING(
            "grove.certificate.remaining",
            "seconds",
            "Time until the first of this member's certificates ends, negative afterwards; `+Inf` without TLS."
                    + " In the last 30 days the log has `event=certificate_ends_soon`."),
    /** The keys of issuers. */
    ISSUER_KEYS_AGE(
            "grove.issuer.keys.age",
            Kind.GAUGE,
            "seconds",
            "`issuer`",
            "Time since this member fetched the keys of an issuer of tokens; `+Inf` while it has none, `NaN` without"
                    + " issuers. The log has `event=issuer_unavailable`."),
    /** Scheduled backups. */
    BACKUP_AGE(
            "grove.backup.age",
            "seconds",
            "Age of the newest backup by schedule; `NaN` without a schedule, `+Inf` until a job reports one."),
    /** Their time. */
    BACKUP_INTERVAL("grove.backup.interval", "seconds", "The planned time between these backups, or `NaN`."),
    /** Records of who did what. */
    AUDIT_LOST(
            "grove.audit.lost", Kind.COUNTER, "", "", "Records of [who did what](../operate/audit.md) that were lost."),
    /** Wrong passwords. */
    WRONG_PASSWORDS(
            "grove.wrong.passwords",
            Kind.COUNTER,
            "",
            "",
            "[Wrong passwords](../operate/security.md#wrong-passwords) at all ports."),
    /** What tenants use. */
    TENANT_USE(
            "grove.tenant.use",
            Kind.GAUGE,
            "",
            "`tenant`, `resource`",
            "What a tenant uses: `bytes`, `znodes` and `sessions` of the ensemble; `watches`, and `requests` in the"
                    + " last second, at this member."),
    /** What they may use. */
    TENANT_LIMIT("grove.tenant.limit", Kind.GAUGE, "", "`tenant`, `resource`", "Its limit on that, if it has one."),
    /** Their requests. */
    TENANT_REQUESTS(
            "grove.tenant.requests",
            Kind.COUNTER,
            "",
            "`tenant`",
            "Its requests at this member; large ones count as several."),
    /** Those that waited. */
    TENANT_DELAYED("grove.tenant.delayed", Kind.COUNTER, "", "`tenant`", "Its requests that waited for their turn."),
    /** Those that were refused. */
    TENANT_REFUSED(
            "grove.tenant.refused",
            Kind.COUNTER,
            "",
            "`tenant`",
            "Its requests that were refused for its limits on requests, sessions and watches."),
    /** Spans. */
    SPANS("grove.spans", Kind.COUNTER, "", "", "Spans of [traces](../operate/tracing.md) that have ended here."),
    /** Spans that were exported. */
    SPANS_EXPORTED("grove.spans.exported", Kind.COUNTER, "", "", "Those that the collector has accepted."),
    /** Readiness. */
    READY("grove.member.ready", "", "1 when `/readyz` says so, 0 otherwise."),
    /** Voters. */
    VOTERS("grove.voters", "", "Members with a vote."),
    /** How many of them may fail. */
    VOTERS_SPARE(
            "grove.voters.spare", "", "Voters that may still fail before writes stop, by the leader; `NaN` on others."),
    /** How the members differ from the pods of their StatefulSet. */
    REPLICAS_MISMATCHED(
            "grove.replicas.mismatched",
            "",
            "Members beyond the `replicas` of their StatefulSet, pods of voters without a vote, and pods of listeners"
                    + " that are no members; `NaN` without an answer from `kubernetes.api`."),
    /** The program. */
    BUILD("grove.build.info", Kind.GAUGE, "", "`version`, `commit`, `java`", "Always 1.");

    private final String meterName;
    private final Kind kind;
    private final String unit;
    private final String labels;
    private final String meaning;

    ServerMeter(String meterName, String unit, String meaning) {
        this(meterName, Kind.GAUGE, unit, "", meaning);
    }

    ServerMeter(String meterName, Kind kind, String unit, String labels, String meaning) {
        this.meterName = meterName;
        this.kind = kind;
        this.unit = unit;
        this.labels = labels;
        this.meaning = meaning;
    }

    /** What kind of meter it is. */
    public enum Kind {
        /** A value of the moment. */
        GAUGE,
        /** A number that only grows. */
        COUNTER,
        /** Count, sum and distribution of durations. */
        TIMER
    }

    /** Its name in Micrometer's dotted form. */
    public String meterName() {
        return meterName;
    }

    /** Its kind. */
    public Kind kind() {
        return kind;
    }

    /** Its unit; empty when it has none. */
    public String unit() {
        return unit;
    }

    /** What it means. */
    public String meaning() {
        return meaning;
    }

    /** Its name as Prometheus shows it; a timer has the suffixes {@code _count}, {@code _sum} and {@code _bucket}. */
    public String prometheusName() {
        String name = meterName.replace('.', '_') + (kind == Kind.COUNTER ? "_total" : "");
        return unit.isEmpty() || name.endsWith("_" + unit) ? name : name + "_" + unit;
    }

    /** The table of docs/reference/metrics.md. */
    public static String documentation() {
        String head = "| metric | kind | labels | meaning |\n|---|---|---|---|\n";
        return Arrays.stream(values()).map(ServerMeter::row).collect(Collectors.joining("", head, ""));
    }

    private String row() {
        return "| `" + prometheusName() + "` | " + kind.name().toLowerCase(Locale.ROOT) + " | " + labels + " | "
                + meaning + " |\n";
    }
}
