package io.grove.server.metrics;

/**
 * The catalog of the server's meters. The documentation is generated from it, and a test compares it with a live
 * scrape. The JVM and process meters come from Micrometer's binders and keep their names.
 */
public enum ServerMeter {
    REQUESTS(
            "grove.requests",
            Kind.TIMER,
            "seconds",
            "`operation`, `result`",
            "Client request latency, by operation and result (`ok` or the error reason)."),
    OVERLOADED(
            "grove.overloaded",
            Kind.COUNTER,
            "",
            "`limit`",
            "Requests and streams that failed with OVERLOADED, by limit."),
    REQUESTS_IN_FLIGHT("grove.requests.in.flight", "", "Requests waiting for the log or for a zxid."),
    BYTES_IN_FLIGHT("grove.requests.in.flight.bytes", "bytes", "Total size of requests in flight."),
    WRITES_PENDING("grove.writes.pending", "", "Writes received by this member and not yet applied."),
    READ_COST_WAITING("grove.reads.waiting.znodes", "", "Znodes that queued expensive reads may visit."),
    BATCHER_QUEUE("grove.batcher.queue", "", "Commands waiting for the leader's next batch."),
    BATCHES_IN_FLIGHT("grove.batches.in.flight", "", "Log entries proposed by this member and not applied yet."),
    OUTBOX_BYTES("grove.outbox.bytes", "bytes", "Estimated size of data queued for clients."),
    SESSION_STREAMS("grove.session.streams", "", "Session streams on this member."),
    WATCH_STREAMS(
            "grove.watch.streams",
            "",
            "Watch streams (without a session), and waiting `Lock` and `Poll` calls, on this member."),
    WATCHES("grove.watches", "", "Watches on this member."),
    WATCHES_BYTES("grove.watches.bytes", "bytes", "Estimated memory used by watches."),
    HISTORY_CHANGES("grove.watch.history.changes", "", "Changes retained so that watches can resume."),
    HISTORY_BYTES("grove.watch.history.bytes", "bytes", "Estimated memory used by retained changes."),
    HISTORY_STATES("grove.history.states", "", "States retained for historical reads, including the current state."),
    HISTORY_STATES_BYTES("grove.history.states.bytes", "bytes", "Estimated memory used by retained states."),
    PINNED_STATES("grove.history.states.pinned", "", "States pinned by paginated reads."),
    SESSIONS("grove.sessions", "", "Client sessions in the ensemble, as seen by this member."),
    SESSIONS_LIMIT("grove.sessions.limit", "", "The setting `sessions.max`."),
    CAPACITY_USED(
            "grove.capacity.used",
            Kind.GAUGE,
            "",
            "`resource`",
            "This member's use of `connections`, `watches_bytes` and `watch_streams`, and its busiest address's"
                    + " `connections_per_address` and `streams_per_address`."),
    CAPACITY_ADMISSION_LIMIT(
            "grove.capacity.admission.limit",
            Kind.GAUGE,
            "",
            "`resource`",
            "The use at which this member rejects new demand, to keep its [failover"
                    + " reserve](../operate/overload.md#failover-reserve)."),
    CAPACITY_ENSEMBLE_SHARE(
            "grove.capacity.ensemble.share",
            Kind.GAUGE,
            "",
            "`resource`",
            "The fraction of its limit that this member would use if the clients of all members moved to it."),
    EXPIRY_DELAYED("grove.expiry.delayed", "", "1 on the leader while a reconnect storm delays session expiry."),
    ZNODES("grove.znodes", "", "Znodes in this member's state."),
    STATE_BYTES("grove.state.bytes", "bytes", "State size: computed memory use of znodes and sessions."),
    STATE_LIMIT("grove.state.limit", "bytes", "The smallest `state.bytes.max` of any member."),
    SOFT_QUOTAS_EXCEEDED(
            "grove.quota.soft.exceeded", "", "Exceeded soft quotas. Each is logged as `event=soft_quota_exceeded`."),
    CLOCK_JUMPS(
            "grove.clock.jumps",
            Kind.COUNTER,
            "",
            "",
            "System clock jumps of a second or more, including suspends. Logged as `event=clock_jumped`."),
    CLOCK_SKEW(
            "grove.clock.skew",
            "seconds",
            "The system clock minus the clocks of a majority of voters; 0 while they agree within 2 s. Logged as"
                    + " `event=clock_skewed`."),
    LOG_CLOCK_AHEAD(
            "grove.log.clock.ahead",
            "seconds",
            "The replicated log's clock minus the system clock; 0 while they agree."),
    ZXID("grove.zxid", "", "Last zxid that this member has applied."),
    DIGEST_AGREED_ZXID(
            "grove.digest.agreed.zxid", "", "Highest zxid at which this member's state matched another member's."),
    MEMBERS_DIFFERING(
            "grove.digest.members.differing",
            "",
            "Members whose state differed from this member's at the last comparison. Alert above 0. Logged as"
                    + " `event=divergence`."),
    FEATURE_LEVEL("grove.feature.level", "", "The feature level, which rises when an upgrade is finished."),
    ROLE("grove.member.role", Kind.GAUGE, "", "`role`", "1 for this member's role, 0 for the others."),
    IN_CONTACT(
            "grove.member.in.contact",
            "",
            "1 while this member is caught up and confirmed by a leader with a majority, otherwise 0."),
    LEADER_SILENCE(
            "grove.member.leader.silence",
            "seconds",
            "Time since this member heard from a leader; 0 on the leader, -1 if it never has."),
    MISMATCHES(
            "grove.member.mismatches",
            Kind.COUNTER,
            "",
            "",
            "Peer connections and calls rejected because the other side was not the expected member. Logged as"
                    + " `event=member_mismatch`."),
    APPLY_LAG("grove.member.apply.lag.entries", "", "Committed log entries that this member has not applied yet."),
    CERTIFICATE_REMAINING(
            "grove.certificate.remaining",
            "seconds",
            "Time until this member's earliest certificate expiry; negative afterwards, `+Inf` without TLS. Logged as"
                    + " `event=certificate_ends_soon` in the last 30 days."),
    LINKS_BROKEN(
            "grove.links.broken",
            "",
            "Members to which this member cannot open a new connection. Logged as `event=link_broken`."),
    RESTART_PROBLEMS(
            "grove.restart.problems",
            Kind.GAUGE,
            "",
            "`cause`",
            "Reasons why this member would not come back after a stop, such as rejected certificate files. Logged as"
                    + " `event=restart_would_fail`."),
    ISSUER_KEYS_AGE(
            "grove.issuer.keys.age",
            Kind.GAUGE,
            "seconds",
            "`issuer`",
            "Time since a token issuer's keys were fetched; `+Inf` without keys, `NaN` without issuers. Failures are"
                    + " logged as `event=issuer_unavailable`."),
    BACKUP_AGE(
            "grove.backup.age",
            "seconds",
            "Age of the newest scheduled backup; `NaN` without a schedule or before the first backup, `+Inf` if"
                    + " backups fail and none is known, or until a job reports one."),
    BACKUP_INTERVAL("grove.backup.interval", "seconds", "The scheduled backup interval, or `NaN`."),
    AUDIT_LOST("grove.audit.lost", Kind.COUNTER, "", "", "Lost [audit records](../operate/audit.md)."),
    WRONG_PASSWORDS(
            "grove.wrong.passwords",
            Kind.COUNTER,
            "",
            "",
            "[Wrong passwords](../operate/security.md#wrong-passwords) on all ports."),
    TENANT_USE(
            "grove.tenant.use",
            Kind.GAUGE,
            "",
            "`tenant`, `resource`",
            "A tenant's usage: `bytes`, `znodes` and `sessions` in the ensemble; `watches` and `requests` (per second)"
                    + " on this member."),
    TENANT_LIMIT("grove.tenant.limit", Kind.GAUGE, "", "`tenant`, `resource`", "A tenant's limit, if set."),
    TENANT_REQUESTS(
            "grove.tenant.requests",
            Kind.COUNTER,
            "",
            "`tenant`",
            "A tenant's requests on this member. Large requests count as several."),
    TENANT_DELAYED("grove.tenant.delayed", Kind.COUNTER, "", "`tenant`", "A tenant's throttled requests."),
    TENANT_REFUSED(
            "grove.tenant.refused",
            Kind.COUNTER,
            "",
            "`tenant`",
            "A tenant's requests rejected by its rate, session or watch limit."),
    SPANS("grove.spans", Kind.COUNTER, "", "", "[Trace](../operate/tracing.md) spans finished on this member."),
    SPANS_EXPORTED("grove.spans.exported", Kind.COUNTER, "", "", "Spans accepted by the collector."),
    READY("grove.member.ready", "", "1 while `/readyz` succeeds, otherwise 0."),
    VOTERS("grove.voters", "", "Voting members."),
    VOTERS_SPARE(
            "grove.voters.spare", "", "Voters that can still fail before writes stop; `NaN` except on the leader."),
    REPLICAS_MISMATCHED(
            "grove.replicas.mismatched",
            "",
            "Members beyond their StatefulSet's `replicas`, voter pods without a vote, and listener pods that are not"
                    + " members; `NaN` without a response from `kubernetes.api`."),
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

    /** The type of a meter. */
    public enum Kind {
        /** An instantaneous value. */
        GAUGE,
        /** A number that only grows. */
        COUNTER,
        /** Count, sum and distribution of durations. */
        TIMER
    }

    /** The name in Micrometer's dotted form. */
    public String meterName() {
        return meterName;
    }

    public Kind kind() {
        return kind;
    }

    /** The unit, or empty. */
    public String unit() {
        return unit;
    }

    /** The labels, as the manual lists them. */
    String labels() {
        return labels;
    }

    /** The meter's description. */
    public String meaning() {
        return meaning;
    }

    /** The name in Prometheus; a timer has the suffixes {@code _count}, {@code _sum} and {@code _bucket}. */
    public String prometheusName() {
        String name = meterName.replace('.', '_') + (kind == Kind.COUNTER ? "_total" : "");
        return unit.isEmpty() || name.endsWith("_" + unit) ? name : name + "_" + unit;
    }
}
