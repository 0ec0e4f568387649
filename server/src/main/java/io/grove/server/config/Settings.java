package io.grove.server.config;

import static io.grove.server.config.ValueForms.bytes;
import static io.grove.server.config.ValueForms.choice;
import static io.grove.server.config.ValueForms.count;
import static io.grove.server.config.ValueForms.directory;
import static io.grove.server.config.ValueForms.duration;
import static io.grove.server.config.ValueForms.file;
import static io.grove.server.config.ValueForms.hash;
import static io.grove.server.config.ValueForms.matching;
import static io.grove.server.config.ValueForms.members;
import static io.grove.server.config.ValueForms.optionalDirectory;
import static io.grove.server.config.ValueForms.optionalIdentity;
import static io.grove.server.config.ValueForms.optionalWords;
import static io.grove.server.config.ValueForms.yesOrNo;

import io.grove.api.internal.text.ZoneName;
import io.grove.tree.Identity;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The catalog of settings: every key with its default, allowed values and meaning. The documentation is generated from
 * it. To add a setting, add a row here, and call {@link GroveConfig#get} where it is needed.
 */
public final class Settings {
    private static final SettingRows ROWS = new SettingRows();
    private static final String TWICE_ON_RECONNECT =
            " Clients that reconnect may use [twice as many](../operate/overload.md#failover-reserve). 0: unlimited.";

    public static final Setting<String> CLUSTER = ROWS.add(matching(
            "cluster", "grove", "[A-Za-z0-9_-]{1,63}", "1 to 63 letters, digits, '-' and '_'", "The ensemble's name."));
    public static final Setting<String> MEMBER = ROWS.add(matching(
            "member",
            null,
            "[A-Za-z0-9_-]{1,63}",
            "1 to 63 letters, digits, '-' and '_'",
            "This member's id, as listed in `members`."));
    public static final Setting<List<MemberAddress>> MEMBERS = ROWS.add(members(
            "members",
            "The 1, 3 or 5 initial members, including this one. A joining member lists itself and some"
                    + " existing members. Afterwards the log stores who is a member, but this member still uses"
                    + " the addresses given here for the members that are named here. See"
                    + " [membership](../operate/membership.md)."));
    public static final Setting<String> ZONE = ROWS.add(new Setting<>(
            "zone",
            "",
            ZoneName.ALLOWED + ", or empty",
            ZoneName::of,
            "This member's [zone](../operate/read-replicas.md#zones). Clients in the same zone prefer it."));
    public static final Setting<Path> DATA = ROWS.add(directory("data", "Directory for the log and snapshots."));
    public static final Setting<Boolean> BOOTSTRAP = ROWS.add(yesOrNo(
            "bootstrap",
            "false",
            "For tests: creates a new ensemble without [`grove init`](../operate/membership.md#the-first-start)"
                    + " whenever all `members` have empty data directories, even if their volumes were only lost."));
    public static final Setting<Optional<Path>> RESTORE_FILE = ROWS.add(file(
            "restore.file",
            "A [backup](../operate/backup.md) from which `grove init` creates the ensemble. Every member needs the same"
                    + " file and an empty data directory. Remove the setting once the ensemble runs."));
    public static final Setting<Boolean> JOIN = ROWS.add(yesOrNo(
            "join",
            "false",
            "A member with an empty data directory looks for an existing ensemble for up to 30 s and waits to"
                    + " be added. It exits if its directory holds a one-member ensemble."
                    + " Conflicts with `bootstrap=true`."));
    public static final Setting<Boolean> REPLACE_LOST_MEMBERS = ROWS.add(yesOrNo(
            "replace.lost.members",
            "false",
            "Lets this member rejoin automatically after [losing its data"
                    + " directory](../operate/recovery.md#a-lost-data-directory)."));
    public static final Setting<String> KUBERNETES_API = ROWS.add(matching(
            "kubernetes.api",
            "",
            "|[A-Za-z0-9.:\\[\\]-]+:\\d{1,5}",
            "host:port, or empty",
            "Kubernetes API address. If set, members [join and leave](../operate/membership.md#kubernetes) as"
                    + " their StatefulSet is scaled."));
    public static final Setting<String> KUBERNETES_LISTENERS = ROWS.add(matching(
            "kubernetes.listeners",
            "",
            "[a-z0-9-]{0,63}",
            "a StatefulSet name, or empty",
            "With `kubernetes.api`: a second StatefulSet behind the same headless service, whose pods join and leave as"
                    + " [listeners](../operate/read-replicas.md#kubernetes)."));
    public static final Setting<Optional<Path>> KUBERNETES_ACCOUNT = ROWS.add(optionalDirectory(
            "kubernetes.account.folder",
            "Directory with `token`, `ca.crt` and `namespace` for `kubernetes.api`. Empty: the pod's service"
                    + " account."));
    public static final Setting<Boolean> DEVELOPMENT = ROWS.add(yesOrNo(
            "development",
            "false",
            "Declares that this member's data is disposable, which lets it start"
                    + " [on Windows](../start/install.md#windows). It has no effect on other systems."));
    public static final Setting<LogFormat> LOG_FORMAT = ROWS.add(
            choice("log.format", LogFormat.TEXT, "Format of [the log](#the-log): text, or one JSON object per line."));

    /** Ports are bound to {@link GroveConfig#listenHost}, which also applies the default. */
    public static final Setting<String> LISTEN_HOST = ROWS.add(matching(
            "listen.host",
            "",
            "\\S*",
            "host name or address, or empty",
            "Bind address of all ports. Empty: this member's host in `members` if that is `localhost` or a loopback"
                    + " address, otherwise `0.0.0.0`."));

    public static final Setting<String> HTTP_ORIGINS = ROWS.add(matching(
            "http.origins",
            "",
            "|\\*|https?://[^\\s,/]+(,https?://[^\\s,/]+)*",
            "origins such as https://app.example.com, separated by commas, or *, or empty",
            "Origins allowed to [call this member from a browser](../develop/http-json.md) (CORS). Empty:"
                    + " none. `*`: all."));
    public static final Setting<Integer> ADMIN_PORT = ROWS.add(count(
            "admin.port",
            "9290",
            0,
            65_535,
            "HTTP port for `/metrics`, `/livez`, `/readyz` and, with a ZooKeeper port, `/commands/`. Requests"
                    + " time out after 10 s. 0: any free port."));

    public static final Setting<Boolean> ADMIN_TLS = ROWS.add(yesOrNo(
            "admin.tls",
            "false",
            "Serves the admin port over HTTPS only, with the `client.tls` certificate and without mTLS."));

    public static final Setting<String> ADMIN_PASSWORD = ROWS.add(matching(
                    "admin.password",
                    "",
                    "|[^\\p{Cntrl}]{8,200}",
                    "8 to 200 characters, or empty",
                    "HTTP basic authentication password (any user name) for the admin port, except `/livez` and"
                            + " `/readyz`. Empty: no authentication. Set it in the file or in `GROVE_ADMIN_PASSWORD`,"
                            + " because other users can see flags.")
            .secret());

    static {
        ROWS.add(ZooKeeperSettings.ROWS);
    }

    public static final Setting<Integer> CONSOLE_PORT = ROWS.add(count(
            "console.port",
            "0",
            0,
            65_535,
            "Port of the [web console](../operate/console.md): HTTPS if `client.tls.certificate.file` is set,"
                    + " otherwise HTTP. 0 disables it."));

    public static final Setting<List<String>> CONSOLE_HOST = ROWS.add(optionalWords(
            "console.host",
            "[a-z0-9._-]+",
            "host names, separated by commas, or empty",
            "Additional host names, such as a proxy's, under which browsers reach the console and the admin"
                    + " port. `localhost`, IP addresses and the hosts in `members` always work."));

    public static final Setting<Boolean> CONSOLE_READ_ONLY =
            ROWS.add(yesOrNo("console.read.only", "false", "Makes the console read-only, even for the superuser."));

    static {
        ROWS.add(TlsSettings.ROWS);
    }

    public static final Setting<Long> SESSION_TIMEOUT_MIN = ROWS.add(duration(
            "session.timeout.min",
            "2s",
            100,
            3_600_000,
            "Minimum session timeout. Lower values are raised to it. If it is not set, the ZooKeeper ports use 4 s, or"
                    + " `session.timeout.max` if that is lower."));
    public static final Setting<Long> SESSION_TIMEOUT_MAX = ROWS.add(duration(
            "session.timeout.max",
            "60s",
            100,
            86_400_000,
            "Maximum session timeout. Higher values are lowered to it."));
    public static final Setting<Long> SESSION_LINGER_MAX = ROWS.add(duration(
            "session.linger.max",
            "5m",
            0,
            86_400_000,
            "Maximum time that a session waits for a successor process. Longer requested times are lowered to it."));
    public static final Setting<Long> SESSION_OUTAGE_GRACE = ROWS.add(duration(
            "session.outage.grace",
            "0s",
            0,
            600_000,
            "How long a new leader keeps the sessions of clients that have not reconnected after [an"
                    + " outage](../operate/membership.md#members-with-changing-ip-addresses)."));
    public static final Setting<Long> SESSION_RUSH_GRACE = ROWS.add(duration(
            "session.rush.grace",
            "1m",
            0,
            600_000,
            "Maximum delay of session expiry during a [reconnect storm](../develop/sessions.md#when-a-session-ends)."));
    public static final Setting<Integer> SESSION_EPHEMERALS_MAX = ROWS.add(count(
            "session.ephemerals.max",
            "0",
            0,
            10_000_000,
            "Maximum ephemeral znodes per session. A change affects only new sessions. 0: unlimited."));
    public static final Setting<Integer> SESSIONS_MAX = ROWS.add(count(
            "sessions.max",
            "100000",
            1,
            10_000_000,
            "Maximum sessions in the ensemble. At the limit, this member rejects new sessions."));

    public static final Setting<String> DIGEST_ALGORITHM = ROWS.add(hash(
            "digest.algorithm",
            "SHA-1",
            "SHA-1, SHA-224, SHA-256, SHA-384, SHA-512, SHA3-224, SHA3-256, SHA3-384, SHA3-512",
            "Password hash of the `digest` scheme. ACLs store the hashes, so a change invalidates existing"
                    + " entries. Must be the same on all members."));
    public static final Setting<String> SUPER_DIGEST = ROWS.add(matching(
                    "super.digest",
                    "",
                    "|[^:\\s]{1,200}:[A-Za-z0-9+/]{27,86}={0,2}",
                    "`user:base64(hash(user:password))`, or empty",
                    "The `digest` identity of the superuser, who passes every access check. Empty: no superuser. Must"
                            + " be the same on all members.")
            .secret());

    public static final Setting<Optional<Identity>> FIRST_ADMINISTRATOR = ROWS.add(optionalIdentity(
            "first.administrator",
            "While no administrator is named, this identity may change the policy and the ACL of `/zookeeper`, and so"
                    + " name one. Empty: that needs the superuser or a member's `operator.auth`."));

    public static final Setting<String> BOOTSTRAP_CLOSED_PATH = ROWS.add(matching(
            "bootstrap.closed.path",
            "",
            "|/|/zookeeper",
            "`/`, `/zookeeper`, or empty",
            "A path that a new ensemble closes before it serves any client, so that only the superuser is an"
                    + " administrator. Existing and restored ensembles ignore it. Must be the same on all members."));

    public static final Setting<Boolean> AUTHENTICATION_REQUIRED = ROWS.add(yesOrNo(
            "authentication.required",
            "false",
            "Rejects [unauthenticated clients](../operate/roles.md#require-authentication)."));

    static {
        ROWS.add(TokenSettings.ROWS);
        ROWS.add(SaslSettings.ROWS);
    }

    public static final Setting<Integer> CONNECTIONS_PER_ADDRESS_MAX = ROWS.add(count(
            "connections.per.address.max",
            "10000",
            0,
            1_000_000,
            "Maximum connections per client address. Calls on further ones fail with OVERLOADED."
                    + TWICE_ON_RECONNECT));
    public static final Setting<Integer> STREAMS_PER_ADDRESS_MAX = ROWS.add(count(
            "streams.per.address.max",
            "20000",
            0,
            1_000_000,
            "Maximum streams (sessions, watches, scans, heartbeats, backups) per client address. Further"
                    + " streams fail with OVERLOADED." + TWICE_ON_RECONNECT));
    public static final Setting<Integer> CALLS_PER_CONNECTION_MAX = ROWS.add(count(
            "calls.per.connection.max",
            "10000",
            0,
            1_000_000,
            "Maximum concurrent calls per connection, including streams. Further calls fail with OVERLOADED."
                    + TWICE_ON_RECONNECT));

    public static final Setting<Long> STATE_BYTES_MAX = ROWS.add(HeapShare.STATE.largeLimit(
            "state.bytes.max",
            "The state size limit: memory for znodes and sessions. The smallest value of any member applies."
                    + " Writes beyond it fail with QUOTA_EXCEEDED."));
    public static final Setting<Integer> DATA_BYTES_MAX = ROWS.add(bytes(
            "data.bytes.max",
            "1MiB",
            1 << 10,
            RequestSizes.DATA_BYTES_MAX,
            "Maximum data size of a znode. See [large znodes](../operate/memory.md#large-znodes)."));
    public static final Setting<Integer> REQUEST_BYTES_MAX =
            ROWS.add(bytes("request.bytes.max", "4MiB", 64 << 10, 17 << 20, "Maximum size of a client request."));
    public static final Setting<Integer> REQUESTS_IN_FLIGHT_MAX = ROWS.add(count(
            "requests.in.flight.max",
            "20000",
            1,
            1_000_000,
            "Maximum requests in flight on this member. Further requests fail with OVERLOADED. Clients [share"
                    + " it fairly](../operate/overload.md), so one client cannot take all of it."));
    public static final Setting<Integer> BYTES_IN_FLIGHT_MAX = ROWS.add(HeapShare.REQUESTS.limit(
            "bytes.in.flight.max", 128 << 10, "Maximum total size of requests in flight, shared in the same way."));
    public static final Setting<Integer> WRITES_IN_FLIGHT_MAX =
            ROWS.add(count("writes.in.flight.max", "1000", 1, 100_000, "Maximum writes in flight per session."));
    public static final Setting<Integer> OUTBOX_BYTES_MAX = ROWS.add(bytes(
            "outbox.bytes.max",
            "16MiB",
            64 << 10,
            256 << 20,
            "Maximum data queued for one client; beyond it, the stream is closed. ZooKeeper clients are"
                    + " exempt, because they cannot paginate."));
    public static final Setting<Integer> OUTBOXES_BYTES_MAX = ROWS.add(HeapShare.OUTBOXES.limit(
            "outboxes.bytes.max",
            128 << 10,
            "Maximum data queued for all clients. One client can take at most half of it."));
    public static final Setting<Integer> WATCHES_MAX =
            ROWS.add(count("watches.max", "100000", 1, 10_000_000, "Maximum watches per session stream."));
    public static final Setting<Long> WATCHES_BYTES_MAX = ROWS.add(HeapShare.WATCHES.largeLimit(
            "watches.bytes.max",
            "[Memory for all watches](../operate/memory.md#watches), including the failover reserve. Further"
                    + " watches fail with OVERLOADED, or with BADARGUMENTS on the ZooKeeper port."));
    public static final Setting<Integer> READ_COST_MAX = ROWS.add(count(
            "read.cost.max",
            "100000000",
            1_000_000,
            2_000_000_000,
            "Maximum znodes that queued expensive reads may visit. Further reads fail with OVERLOADED. Shared"
                    + " like `requests.in.flight.max`."));
    public static final Setting<Integer> HISTORY_CHANGES_MAX = ROWS.add(count(
            "watch.history.changes.max",
            "100000",
            0,
            10_000_000,
            "Changes retained so that watches can resume after a reconnect."));
    public static final Setting<Integer> HISTORY_BYTES_MAX = ROWS.add(HeapShare.CHANGES.limit(
            "watch.history.bytes.max", 0, "Memory for the retained changes: their paths and ACLs, not their data."));
    public static final Setting<Integer> BATCH_COMMANDS_MAX =
            ROWS.add(count("batch.commands.max", "1000", 1, 100_000, "Maximum commands per log entry."));
    /** The default is small, because objects that live for seconds are the most expensive for the garbage collector. */
    public static final Setting<Integer> HISTORY_STATES_MAX = ROWS.add(count(
            "history.states.max",
            "1000",
            1,
            1_000_000,
            "Recent states retained in memory, one per zxid, for historical reads and pagination."));

    public static final Setting<Integer> HISTORY_STATES_BYTES_MAX = ROWS.add(HeapShare.PAST_STATES.limit(
            "history.states.bytes.max",
            0,
            "Memory for the retained states: replaced or deleted data, plus a few KiB per change."));

    public static final Setting<Long> TICK = ROWS.add(duration(
            "tick",
            "250ms",
            10,
            10_000,
            "How often members report live sessions to the leader, and the leader checks for expiry."));
    public static final Setting<Long> REQUEST_TIMEOUT = ROWS.add(duration(
            "request.timeout",
            "10s",
            100,
            600_000,
            "Timeout of a unary write, or of a read that waits for a zxid. A ZooKeeper client's read waits for its"
                    + " session timeout, if that is longer."));
    public static final Setting<Long> STALENESS_MAX = ROWS.add(duration(
            "staleness.max",
            "5s",
            100,
            600_000,
            "Maximum age of a member's state and of its last confirmation by a leader with a majority. Beyond"
                    + " it, the member is not ready and serves only STALE reads; the other reads of sessions wait."
                    + " Its clients switch members at once only if the member itself lags."));
    public static final Setting<Long> ELECTION_TIMEOUT_MIN = ROWS.add(duration(
            "election.timeout.min",
            "400ms",
            50,
            60_000,
            "Lower bound of the random election timeout: the time without a leader before an election starts."));
    public static final Setting<Long> ELECTION_TIMEOUT_MAX = ROWS.add(
            duration("election.timeout.max", "800ms", 50, 60_000, "Upper bound of the random election timeout."));
    public static final Setting<Boolean> EARLY_COMMIT = ROWS.add(yesOrNo(
            "early.commit",
            "true",
            "While this member leads two or three voters, followers [commit in one round"
                    + " trip](../internals/replication.md#early-commit) instead of two."));
    public static final Setting<String> PEER_ROUTE = ROWS.add(matching(
            "peer.route",
            "",
            "|[\\w.-]*\\*[\\w.-]*",
            "a host name with one *, such as *-peer.example.com, or empty",
            "Host name pattern for each member's [permanent"
                    + " address](../operate/membership.md#members-with-changing-ip-addresses), which other"
                    + " members try first."
                    + " `*` is the first label of the member's host name."));
    public static final Setting<Long> REJOIN_READY_DELAY = ROWS.add(duration(
            "rejoin.ready.delay",
            "0s",
            0,
            600_000,
            "How long `/readyz` fails after a member"
                    + " [rejoins](../operate/membership.md#members-with-changing-ip-addresses) a"
                    + " running ensemble. It already serves clients."));
    public static final Setting<Long> KEEP_ALIVE =
            ROWS.add(duration("keepalive", "10s", 1_000, 600_000, "Idle time after which a connection is probed."));
    public static final Setting<Long> REAP_INTERVAL = ROWS.add(duration(
            "reap.interval",
            "500ms",
            10,
            3_600_000,
            "How often the leader checks for empty containers and expired TTL znodes."));
    public static final Setting<Long> CONTAINER_EMPTY_MAX = ROWS.add(duration(
            "container.empty.max",
            "60s",
            0,
            86_400_000,
            "How long a container remains after its last child is deleted."));

    public static final Setting<Integer> SNAPSHOT_ENTRIES = ROWS.add(count(
            "snapshot.entries",
            "100000",
            10,
            100_000_000,
            "Log entries between snapshots, plus the same number per GiB of state."));
    public static final Setting<Integer> SNAPSHOT_LOG_BYTES = ROWS.add(bytes(
            "snapshot.log.bytes",
            "256MiB",
            1 << 20,
            1 << 30,
            "Log bytes between snapshots, plus the same amount per GiB of state. Either threshold triggers a"
                    + " snapshot, and so does one hour passing."));
    public static final Setting<Integer> SNAPSHOTS_KEPT =
            ROWS.add(count("snapshots.kept", "3", 2, 100, "Number of snapshots to retain."));
    public static final Setting<Integer> SNAPSHOTS_BYTES_KEPT = ROWS.add(bytes(
            "snapshots.bytes.kept",
            "1024MiB",
            0,
            1 << 30,
            "If snapshots exceed this total size, only the two newest are retained."));
    public static final Setting<Integer> LOG_ENTRIES_KEPT = ROWS.add(count(
            "log.entries.kept",
            "1000",
            0,
            100_000_000,
            "Log entries retained behind a snapshot (at most `snapshot.entries`), so that a briefly absent"
                    + " member needs no snapshot. The log is purged in 8 MiB segments."));
    public static final Setting<Integer> LOG_BYTES_KEPT = ROWS.add(bytes(
            "log.bytes.kept",
            "256MiB",
            0,
            1 << 30,
            "Log size above which fewer entries are retained; quadrupled while a member receives a snapshot."
                    + " Entries that no snapshot covers are always retained."));
    public static final Setting<Integer> DISK_FREE_MIN = ROWS.add(bytes(
            "disk.free.min",
            "64MiB",
            0,
            1 << 30,
            "Free disk space required to start. Below twice this value plus one snapshot, the member deletes"
                    + " history, retained log and old snapshots. Below this value, it warns and deletes audit"
                    + " files. Below a quarter, it exits."));
    public static final Setting<Long> DISK_STALL_MAX = ROWS.add(duration(
            "disk.stall.max",
            "10s",
            100,
            600_000,
            "Duration of a disk write after which the member reports a stall. A leader then steps down if another"
                    + " voter can take over."));

    static {
        ROWS.add(HistorySettings.ROWS);
    }

    public static final Setting<Optional<Path>> BACKUP_DIRECTORY = ROWS.add(optionalDirectory(
            "backup.folder",
            "An existing directory for [scheduled backups](../operate/backup.md#scheduled-backups), on a"
                    + " different disk from `data`. Empty: no backups."));
    public static final Setting<Long> BACKUP_INTERVAL = ROWS.add(duration(
            "backup.interval",
            "24h",
            60_000,
            2_592_000_000L,
            "The member makes a backup when the newest one in `backup.folder` is older than this."));
    public static final Setting<Integer> BACKUPS_KEPT =
            ROWS.add(count("backups.kept", "7", 1, 10_000, "Number of backups to retain."));
    public static final Setting<Optional<Path>> BACKUP_PLAN_FILE = ROWS.add(file(
            "backup.plan.file",
            "File with the interval, in seconds, of [backups by another"
                    + " program](../operate/backup.md#backups-by-an-external-job), whose age this member then"
                    + " reports. The file may be missing."));

    public static final Setting<Boolean> AUDIT_ENABLED = ROWS.add(yesOrNo(
            "audit.enabled",
            "true",
            "Enables the [audit log](../operate/audit.md) of changes, denied requests, logins and administration."));
    public static final Setting<Optional<Path>> AUDIT_DIRECTORY = ROWS.add(optionalDirectory(
            "audit.folder",
            "A dedicated directory for audit files. Its parent must exist. Empty: `audit` in the data directory."));
    public static final Setting<Integer> AUDIT_BYTES_MAX = ROWS.add(bytes(
            "audit.bytes.max",
            "128MiB",
            16 << 20,
            1 << 30,
            "Maximum total size of audit files, at about 4,000 records per MiB. The oldest are removed first."));
    public static final Setting<Long> AUDIT_AGE_MAX = ROWS.add(duration(
            "audit.age.max",
            "720h",
            3_600_000,
            315_360_000_000L,
            "Audit files are deleted this long after their last write."));

    public static final Setting<Optional<URI>> TRACING_ENDPOINT = ROWS.add(TracingEndpoint.setting(
            "tracing.endpoint",
            "OTLP/HTTP collector for [traces](../operate/tracing.md), such as `http://collector:4318`. The"
                    + " default path is `/v1/traces`. Empty: no tracing."));
    public static final Setting<Integer> TRACING_PERCENT = ROWS.add(count(
            "tracing.percent",
            "1",
            0,
            100,
            "Sampling percentage for requests without a trace context. Other requests follow the client's decision."));

    /** This setting and those below it are internal: they are undocumented, and only tests can change them. */
    public static final Setting<Integer> CHEAP_READ_MAX = count(
            "cheap.read.max",
            "200",
            0,
            Integer.MAX_VALUE,
            "Reading this number of znodes takes less time than a change of threads.");

    public static final Setting<Integer> FRAME_BYTES_MEAN = bytes(
            "frame.bytes.mean",
            "256",
            1,
            Integer.MAX_VALUE,
            "With smaller frames on average, their number fills an outbox before their size does.");
    public static final Setting<Integer> PINS_MAX =
            count("pins.max", "256", 0, Integer.MAX_VALUE, "Number of states that paged reads may pin.");
    public static final Setting<Long> PIN_TIME =
            duration("pin.time", "60s", 0, Long.MAX_VALUE, "How long a state stays pinned without being read.");

    static final List<Setting<?>> ALL = ROWS.all();

    private Settings() {}
}
