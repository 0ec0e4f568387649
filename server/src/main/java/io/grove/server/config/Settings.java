package io.grove.server.config;

import static io.grove.server.config.ValueForms.bytes;
import static io.grove.server.config.ValueForms.choice;
import static io.grove.server.config.ValueForms.count;
import static io.grove.server.config.ValueForms.duration;
import static io.grove.server.config.ValueForms.file;
import static io.grove.server.config.ValueForms.folder;
import static io.grove.server.config.ValueForms.hash;
import static io.grove.server.config.ValueForms.matching;
import static io.grove.server.config.ValueForms.members;
import static io.grove.server.config.ValueForms.optionalFolder;
import static io.grove.server.config.ValueForms.optionalWords;
import static io.grove.server.config.ValueForms.yesOrNo;

import io.grove.api.internal.text.ZoneName;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The catalogue of settings: every key with its default, what it allows and what it means. The documentation is made
 * from it. A new setting is a row here, and {@link GroveConfig#get} where it is needed.
 */
public final class Settings {
    private static final SettingRows ROWS = new SettingRows();

    public static final Setting<String> CLUSTER = ROWS.add(matching(
            "cluster",
            "grove",
            "[A-Za-z0-9_-]{1,63}",
            "1 to 63 letters, digits, '-' and '_'",
            "Name of the ensemble."));
    public static final Setting<String> MEMBER = ROWS.add(matching(
            "member",
            null,
            "[A-Za-z0-9_-]{1,63}",
            "1 to 63 letters, digits, '-' and '_'",
            "Id of this member: one of those in `members`."));
    public static final Setting<List<MemberAddress>> MEMBERS = ROWS.add(members(
            "members",
            "All members with which the ensemble begins, this one included: 1, 3 or 5. For a member that is added"
                    + " later: this member and some that are already in the ensemble. Afterwards the member list is in"
                    + " the log, and only this member's own ports are read from here. See"
                    + " [membership.md](../operate/membership.md)."));
    public static final Setting<String> ZONE = ROWS.add(new Setting<>(
            "zone",
            "",
            ZoneName.ALLOWED + ", or nothing",
            ZoneName::of,
            "Where this member runs. Clients with the same zone prefer it. See"
                    + " [read-replicas.md](../operate/read-replicas.md#zones)."));
    public static final Setting<Path> DATA = ROWS.add(folder("data", "Folder for log and snapshots."));
    public static final Setting<Boolean> BOOTSTRAP = ROWS.add(yesOrNo(
            "bootstrap",
            "true",
            "Whether this member may begin an ensemble. It does so only when all `members` answer and the data"
                    + " folders of all are empty, so the setting may stay `true`. `false`: it ends instead, for example"
                    + " because its volume is not mounted."));
    public static final Setting<Optional<Path>> RESTORE_FILE = ROWS.add(file(
            "restore.file",
            "A backup with which a new ensemble begins, with empty data folders and the same file for every member."
                    + " Remove it once the ensemble runs. See [backup.md](../operate/backup.md)."));
    public static final Setting<Boolean> JOIN = ROWS.add(yesOrNo(
            "join",
            "false",
            "Whether this member never begins an ensemble: with an empty data folder it looks for an existing one, for"
                    + " at most 30 s, and waits to be added. Not together with `bootstrap=true`."));
    public static final Setting<Boolean> REPLACE_LOST_MEMBERS = ROWS.add(yesOrNo(
            "replace.lost.members",
            "false",
            "Whether this member, when its data folder was lost, is let in again without a command. See"
                    + " [recovery.md](../operate/recovery.md#a-lost-data-folder)."));
    public static final Setting<String> KUBERNETES_API = ROWS.add(matching(
            "kubernetes.api",
            "",
            "|[A-Za-z0-9.:\\[\\]-]+:\\d{1,5}",
            "host:port, or nothing",
            "The API of Kubernetes. With it, members join and leave as the `replicas` of their StatefulSet change. See"
                    + " [membership.md](../operate/membership.md#kubernetes)."));
    public static final Setting<String> KUBERNETES_LISTENERS = ROWS.add(matching(
            "kubernetes.listeners",
            "",
            "[a-z0-9-]{0,63}",
            "the name of a StatefulSet, or nothing",
            "With `kubernetes.api`: a second StatefulSet behind the same headless service, whose pods join and leave as"
                    + " [listeners](../operate/read-replicas.md#kubernetes)."));
    public static final Setting<Optional<Path>> KUBERNETES_ACCOUNT = ROWS.add(optionalFolder(
            "kubernetes.account.folder",
            "The folder with `token`, `ca.crt` and `namespace` for `kubernetes.api`. Nothing: the one in which"
                    + " Kubernetes mounts a service account."));
    public static final Setting<LogFormat> LOG_FORMAT = ROWS.add(choice(
            "log.format",
            LogFormat.TEXT,
            "How this member writes [its log](#the-log): lines of text, or a JSON object in each line."));
    public static final Setting<String> LISTEN_HOST = ROWS.add(
            matching("listen.host", "0.0.0.0", "\\S+", "host name or address", "Address that all ports are bound to."));
    public static final Setting<String> HTTP_ORIGINS = ROWS.add(matching(
            "http.origins",
            "",
            "|\\*|https?://[^\\s,/]+(,https?://[^\\s,/]+)*",
            "origins such as https://app.example.com, separated by commas, or *, or nothing",
            "Web pages that may call this member from a browser ([http-json.md](../develop/http-json.md))."
                    + " Nothing: none. `*`: all."));
    public static final Setting<Integer> ADMIN_PORT = ROWS.add(count(
            "admin.port",
            "9290",
            0,
            65_535,
            "HTTP port of `/metrics`, `/livez`, `/readyz`, and ZooKeeper's `/commands/` if its clients are served; a"
                    + " request may take 10 s. 0: the system chooses one."));

    public static final Setting<Boolean> ADMIN_TLS = ROWS.add(yesOrNo(
            "admin.tls",
            "false",
            "Whether that port speaks HTTPS only, with the certificate of `client.tls`. It asks for no certificate."));

    public static final Setting<String> ADMIN_PASSWORD = ROWS.add(matching(
                    "admin.password",
                    "",
                    "|[^\\p{Cntrl}]{8,200}",
                    "8 to 200 characters, or nothing",
                    "Password for everything on that port except `/livez` and `/readyz`, with HTTP basic authentication"
                            + " and any user name. Nothing: everybody may see it. Give it in `GROVE_ADMIN_PASSWORD` or"
                            + " in the file: others can see the flags of a process.")
            .secret());

    static {
        ROWS.add(ZooKeeperSettings.ROWS);
    }

    public static final Setting<Integer> CONSOLE_PORT = ROWS.add(count(
            "console.port",
            "0",
            0,
            65_535,
            "Port of the [web console](../operate/console.md). It speaks HTTPS if `client.tls.certificate.file`"
                    + " is given, HTTP otherwise. 0: none."));

    public static final Setting<List<String>> CONSOLE_HOST = ROWS.add(optionalWords(
            "console.host",
            "[a-z0-9._-]+",
            "host names, separated by commas, or nothing",
            "Names under which browsers reach the console and the admin port besides `localhost`, addresses, and the"
                    + " names in `members`: that of a proxy, for example."));

    public static final Setting<Boolean> CONSOLE_READ_ONLY = ROWS.add(yesOrNo(
            "console.read.only", "false", "Whether the console refuses to change anything, even for the superuser."));

    static {
        ROWS.add(TlsSettings.ROWS);
    }

    public static final Setting<Long> SESSION_TIMEOUT_MIN = ROWS.add(duration(
            "session.timeout.min", "2s", 100, 3_600_000, "Smallest session timeout. Lower requests are raised to it."));
    public static final Setting<Long> SESSION_TIMEOUT_MAX = ROWS.add(duration(
            "session.timeout.max",
            "60s",
            100,
            86_400_000,
            "Largest session timeout. Higher requests are lowered to it."));
    public static final Setting<Long> SESSION_LINGER_MAX = ROWS.add(duration(
            "session.linger.max",
            "5m",
            0,
            86_400_000,
            "Longest time for which a session waits for a successor. Longer requests are lowered to it."));
    public static final Setting<Long> SESSION_OUTAGE_GRACE = ROWS.add(duration(
            "session.outage.grace",
            "0s",
            0,
            600_000,
            "Time from its start for which a leader keeps the sessions of clients that have not returned after"
                    + " [an outage](../operate/membership.md#members-that-move)."));
    public static final Setting<Long> SESSION_RUSH_GRACE = ROWS.add(duration(
            "session.rush.grace",
            "1m",
            0,
            600_000,
            "Longest time for which the leader keeps silent sessions beyond their timeout while"
                    + " [many clients attach at once](../develop/sessions.md#when-a-session-ends)."));
    public static final Setting<Integer> SESSION_EPHEMERALS_MAX = ROWS.add(count(
            "session.ephemerals.max",
            "0",
            0,
            10_000_000,
            "Ephemerals of one session. Open sessions keep their limit. 0: any number."));
    public static final Setting<Integer> SESSIONS_MAX = ROWS.add(count(
            "sessions.max",
            "100000",
            1,
            10_000_000,
            "Sessions of the ensemble; at this number the member opens no more."));

    public static final Setting<String> DIGEST_ALGORITHM = ROWS.add(hash(
            "digest.algorithm",
            "SHA-1",
            "SHA-1, SHA-224, SHA-256, SHA-384, SHA-512, SHA3-224, SHA3-256, SHA3-384, SHA3-512",
            "Hash of passwords in the scheme `digest`. Access control lists store the hashes, so a change"
                    + " invalidates existing entries. Must be the same on all members."));
    public static final Setting<String> SUPER_DIGEST = ROWS.add(matching(
                    "super.digest",
                    "",
                    "|[^:\\s]{1,200}:[A-Za-z0-9+/]{27,86}={0,2}",
                    "`user:base64(hash(user:password))`, or nothing",
                    "The superuser, who passes every access check by proving this `digest`. Nothing: there is none."
                            + " Must be the same on all members.")
            .secret());

    public static final Setting<String> BOOTSTRAP_CLOSED_PATH = ROWS.add(matching(
            "bootstrap.closed.path",
            "",
            "|/|/zookeeper",
            "`/`, `/zookeeper`, or nothing",
            "A path that a new ensemble closes before it serves any client, so that only the superuser is an"
                    + " administrator. Existing and restored ensembles ignore it. Must be the same on all members."));

    public static final Setting<Boolean> AUTHENTICATION_REQUIRED = ROWS.add(yesOrNo(
            "authentication.required",
            "false",
            "Whether clients that have [not authenticated](../operate/access.md#require-authentication) are refused."));

    static {
        ROWS.add(TokenSettings.ROWS);
        ROWS.add(SaslSettings.ROWS);
    }

    public static final Setting<Integer> CONNECTIONS_PER_ADDRESS_MAX = ROWS.add(count(
            "connections.per.address.max",
            "10000",
            0,
            1_000_000,
            "Connections from one client address; calls on more are refused with OVERLOADED. 0: any number."));
    public static final Setting<Integer> STREAMS_PER_ADDRESS_MAX = ROWS.add(count(
            "streams.per.address.max",
            "20000",
            0,
            1_000_000,
            "Streams to one client address: sessions, watches, scans, heartbeats and backups; more are"
                    + " refused with OVERLOADED. 0: any number."));
    public static final Setting<Integer> CALLS_PER_CONNECTION_MAX = ROWS.add(count(
            "calls.per.connection.max",
            "10000",
            0,
            1_000_000,
            "Concurrent calls on one connection, streams included; more are refused with OVERLOADED. 0: any"
                    + " number."));

    public static final Setting<Long> STATE_BYTES_MAX = ROWS.add(HeapShare.STATE.largeLimit(
            "state.bytes.max",
            "Memory for znodes and sessions. Writes that grow them beyond the smallest value of any member are refused"
                    + " with QUOTA_EXCEEDED."));
    public static final Setting<Integer> DATA_BYTES_MAX = ROWS.add(bytes(
            "data.bytes.max",
            "1MiB",
            1 << 10,
            RequestSizes.DATA_BYTES_MAX,
            "Largest data of a znode. See [large znodes](../operate/memory.md#large-znodes)."));
    public static final Setting<Integer> REQUEST_BYTES_MAX =
            ROWS.add(bytes("request.bytes.max", "4MiB", 64 << 10, 17 << 20, "Largest request of a client."));
    public static final Setting<Integer> REQUESTS_IN_FLIGHT_MAX = ROWS.add(count(
            "requests.in.flight.max",
            "20000",
            1,
            1_000_000,
            "Requests of all clients in flight at this member; more are refused with OVERLOADED. One client"
                    + " may use no more than is free ([overload](../operate/overload.md))."));
    public static final Setting<Integer> BYTES_IN_FLIGHT_MAX = ROWS.add(HeapShare.REQUESTS.limit(
            "bytes.in.flight.max", 128 << 10, "Total size of these requests, shared in the same way."));
    public static final Setting<Integer> WRITES_IN_FLIGHT_MAX =
            ROWS.add(count("writes.in.flight.max", "1000", 1, 100_000, "Unanswered writes of one session."));
    public static final Setting<Integer> OUTBOX_BYTES_MAX = ROWS.add(bytes(
            "outbox.bytes.max",
            "16MiB",
            64 << 10,
            256 << 20,
            "Data that may wait to be sent to one client; beyond it the stream ends. Not for clients of ZooKeeper,"
                    + " which cannot read a long list in pages."));
    public static final Setting<Integer> OUTBOXES_BYTES_MAX = ROWS.add(HeapShare.OUTBOXES.limit(
            "outboxes.bytes.max",
            128 << 10,
            "Data that may wait to be sent to all clients. One client may use no more than is free."));
    public static final Setting<Integer> WATCHES_MAX =
            ROWS.add(count("watches.max", "100000", 1, 10_000_000, "Watches of one session stream."));
    public static final Setting<Integer> WATCHES_BYTES_MAX = ROWS.add(HeapShare.WATCHES.limit(
            "watches.bytes.max",
            64 << 10,
            "Estimated memory for the watches of all clients, about 300 bytes and the path for each; more are"
                    + " refused with OVERLOADED. One client may use four fifths."));
    public static final Setting<Integer> READ_COST_MAX = ROWS.add(count(
            "read.cost.max",
            "100000000",
            1_000_000,
            2_000_000_000,
            "Znodes that the waiting costly reads may look at; more reads are refused with OVERLOADED. Shared"
                    + " like `requests.in.flight.max`."));
    public static final Setting<Integer> HISTORY_CHANGES_MAX = ROWS.add(count(
            "watch.history.changes.max",
            "100000",
            0,
            10_000_000,
            "Changes kept so that watches can resume after a reconnect."));
    public static final Setting<Integer> HISTORY_BYTES_MAX = ROWS.add(HeapShare.CHANGES.limit(
            "watch.history.bytes.max",
            0,
            "Estimated memory for these changes: their paths and access control lists, not the data."));
    public static final Setting<Integer> BATCH_COMMANDS_MAX =
            ROWS.add(count("batch.commands.max", "1000", 1, 100_000, "Commands in one log entry."));
    /** Few, because objects that live for seconds cost the garbage collector the most. */
    public static final Setting<Integer> HISTORY_STATES_MAX = ROWS.add(count(
            "history.states.max",
            "1000",
            1,
            1_000_000,
            "Recent states kept, one for each zxid, for reads of the past and for further pages."));

    public static final Setting<Integer> HISTORY_STATES_BYTES_MAX = ROWS.add(HeapShare.PAST_STATES.limit(
            "history.states.bytes.max",
            0,
            "Estimated memory for these states: the data that was replaced or deleted since, and some KiB for"
                    + " each change."));

    public static final Setting<Long> TICK = ROWS.add(duration(
            "tick",
            "250ms",
            10,
            10_000,
            "How often members report live sessions to the leader, and the leader checks for expired ones."));
    public static final Setting<Long> REQUEST_TIMEOUT = ROWS.add(duration(
            "request.timeout",
            "10s",
            100,
            600_000,
            "How long a unary write, or a read that requests a zxid, may take."));
    public static final Setting<Long> STALENESS_MAX = ROWS.add(duration(
            "staleness.max",
            "5s",
            100,
            600_000,
            "How old a member's state, and its last confirmation by a leader with a majority, may be. An older member"
                    + " is not ready, answers only STALE reads, and its clients go to another one."));
    public static final Setting<Long> ELECTION_TIMEOUT_MIN = ROWS.add(duration(
            "election.timeout.min",
            "400ms",
            50,
            60_000,
            "Shortest time without a leader before a member starts an election."));
    public static final Setting<Long> ELECTION_TIMEOUT_MAX = ROWS.add(
            duration("election.timeout.max", "800ms", 50, 60_000, "Longest such time; more than the shortest."));
    public static final Setting<String> PEER_ROUTE = ROWS.add(matching(
            "peer.route",
            "",
            "|[\\w.-]*\\*[\\w.-]*",
            "a host name with one *, such as *-peer.example.com, or nothing",
            "A name with a [permanent address](../operate/membership.md#members-that-move) for each member, which"
                    + " the others try first. `*` is the first label of the member's host."));
    public static final Setting<Long> REJOIN_READY_DELAY = ROWS.add(duration(
            "rejoin.ready.delay",
            "0s",
            0,
            600_000,
            "Time from its start for which `/readyz` fails on a member that [returns to a running ensemble]"
                    + "(../operate/membership.md#members-that-move). It serves clients meanwhile."));
    public static final Setting<Long> KEEP_ALIVE =
            ROWS.add(duration("keepalive", "10s", 1_000, 600_000, "Silence on a connection after which it is probed."));
    public static final Setting<Long> REAP_INTERVAL = ROWS.add(duration(
            "reap.interval",
            "500ms",
            10,
            3_600_000,
            "How often the leader looks for empty containers and for znodes whose time to live is over."));
    public static final Setting<Long> CONTAINER_EMPTY_MAX = ROWS.add(duration(
            "container.empty.max",
            "60s",
            0,
            86_400_000,
            "How long a container stays after its last child is deleted."));

    public static final Setting<Integer> SNAPSHOT_ENTRIES = ROWS.add(count(
            "snapshot.entries",
            "100000",
            10,
            100_000_000,
            "Log entries after which a snapshot is written; as many again for each GiB of the state."));
    public static final Setting<Integer> SNAPSHOT_LOG_BYTES = ROWS.add(bytes(
            "snapshot.log.bytes",
            "256MiB",
            1 << 20,
            1 << 30,
            "Bytes of log after which a snapshot is written, if that comes first; as many again for each GiB of"
                    + " the state. It is written after an hour in any case."));
    public static final Setting<Integer> SNAPSHOTS_KEPT =
            ROWS.add(count("snapshots.kept", "3", 2, 100, "Snapshots that are kept."));
    public static final Setting<Integer> SNAPSHOTS_BYTES_KEPT = ROWS.add(bytes(
            "snapshots.bytes.kept",
            "1024MiB",
            0,
            1 << 30,
            "Total size of snapshots above which only the two newest are kept."));
    public static final Setting<Integer> LOG_ENTRIES_KEPT = ROWS.add(count(
            "log.entries.kept",
            "1000",
            0,
            100_000_000,
            "Log entries kept that a snapshot already covers, at most `snapshot.entries`, so that a member"
                    + " that was away briefly needs no snapshot. The log is purged by whole files of 8 MiB."));
    public static final Setting<Integer> LOG_BYTES_KEPT = ROWS.add(bytes(
            "log.bytes.kept",
            "256MiB",
            0,
            1 << 30,
            "Size of the log above which fewer entries are kept; four times that size while a member receives"
                    + " a snapshot. Entries that no snapshot covers are always kept."));
    public static final Setting<Integer> DISK_FREE_MIN = ROWS.add(bytes(
            "disk.free.min",
            "64MiB",
            0,
            1 << 30,
            "Free space of the data folder that a member needs to start. Below twice this value plus one snapshot, it"
                    + " releases history, retained log and old snapshots; below this value, it warns and deletes audit"
                    + " files; below a quarter of it, the member exits."));
    public static final Setting<Long> DISK_STALL_MAX = ROWS.add(duration(
            "disk.stall.max",
            "10s",
            100,
            600_000,
            "How long a write to the data folder may take. After that, a leader hands over to another member,"
                    + " and ends after twice the time if it could not; a follower only reports it."));

    static {
        ROWS.add(HistorySettings.ROWS);
    }

    public static final Setting<Optional<Path>> BACKUP_FOLDER = ROWS.add(optionalFolder(
            "backup.folder",
            "An existing folder for backups by schedule, on another disk than `data`. Nothing: none are made. See"
                    + " [backup.md](../operate/backup.md#backups-by-schedule)."));
    public static final Setting<Long> BACKUP_INTERVAL = ROWS.add(duration(
            "backup.interval",
            "24h",
            60_000,
            2_592_000_000L,
            "This member makes a backup when the newest one in that folder is older."));
    public static final Setting<Integer> BACKUPS_KEPT = ROWS.add(
            count("backups.kept", "7", 1, 10_000, "Backups that stay in that folder; older ones are deleted."));
    public static final Setting<Optional<Path>> BACKUP_PLAN_FILE = ROWS.add(file(
            "backup.plan.file",
            "Holds the seconds between the backups of another program, whose age this member then reports. It may be"
                    + " missing. See [backup.md](../operate/backup.md#backups-by-another-program)."));

    public static final Setting<Boolean> AUDIT_ENABLED = ROWS.add(yesOrNo(
            "audit.enabled",
            "true",
            "Whether this member records who changed what, was refused, logged in or administered. See"
                    + " [audit.md](../operate/audit.md)."));
    public static final Setting<Optional<Path>> AUDIT_FOLDER = ROWS.add(optionalFolder(
            "audit.folder",
            "A folder for these files alone; the one that contains it must exist. Nothing: `audit` in the data"
                    + " folder."));
    public static final Setting<Integer> AUDIT_BYTES_MAX = ROWS.add(bytes(
            "audit.bytes.max",
            "128MiB",
            16 << 20,
            1 << 30,
            "Size of all these files together, about 4,000 records for each MiB; the oldest are deleted."));
    public static final Setting<Long> AUDIT_AGE_MAX = ROWS.add(duration(
            "audit.age.max",
            "720h",
            3_600_000,
            315_360_000_000L,
            "Files that were not written to for this time are deleted."));

    public static final Setting<Optional<URI>> TRACING_ENDPOINT = ROWS.add(TracingEndpoint.setting(
            "tracing.endpoint",
            "A collector that takes spans by OTLP over HTTP, such as `http://collector:4318`; without a path,"
                    + " `/v1/traces`. Nothing: no [traces](../operate/tracing.md)."));
    public static final Setting<Integer> TRACING_PERCENT = ROWS.add(count(
            "tracing.percent",
            "1",
            0,
            100,
            "Share of the requests without a trace that begin one. For all others the client has decided."));

    /** Constants that only tests change: no row of the documentation, and no key that users could set. */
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
