package io.grove.migration.check;

import io.grove.migration.config.ZooSettings;
import io.grove.server.config.Setting;
import io.grove.server.config.Settings;
import io.grove.server.config.ZooKeeperSettings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Translates ZooKeeper's limits and switches, and names the settings that have no translation. */
public final class Translation {
    private static final int TICK_MS = 3_000;
    private static final int TICKS_MIN = 2;
    private static final int TICKS_MAX = 20;
    private static final int TICKS_IN_TIMEOUT = 4;
    private static final Set<String> UNKNOWN_WORDS = Set.of("gtmk", "stmk", "hash");
    private static final String OFF = "(?i)|false|no|0|-1";

    /** Settings that change what clients or operators can rely on, unless they are off, and what Grove does instead. */
    private static final List<Map.Entry<String, String>> WITHOUT_EQUIVALENT = List.of(
            Map.entry("skipACL", "members always check ACLs, so correct the ACLs before the move"),
            Map.entry("(client\\.|admin\\.)?portUnification", "a port uses either TLS or plaintext"),
            Map.entry("ssl\\.(quorum\\.)?(crl|ocsp)", "members do not check revocation; use short-lived certificates"),
            Map.entry(
                    "ssl\\.(quorum\\.)?(ciphersuites|enabledProtocols|context\\.supplier\\.class)",
                    "members choose protocols and ciphers themselves"),
            Map.entry("(weight|group)\\.\\d+", "each voter has one vote, and a majority decides"),
            Map.entry(
                    "localSessions(Upgrading)?Enabled",
                    "all sessions are replicated; local sessions are not moved, so their clients open new ones"),
            Map.entry("X509AuthenticationProvider\\.superUser", "use super.digest, or give the certificate a role"),
            Map.entry("allowSaslFailedClients", "a client whose SASL fails is disconnected"),
            Map.entry("letAnySaslUserDoX", "only ACLs and roles grant permissions"),
            Map.entry("ensembleAuthName", "clients that send the scheme ensemble get AUTHFAILED"),
            Map.entry("emulate353TTLNodes", "TTLs in the 3.5.3 format are not recognized"),
            Map.entry("admin\\.needClientAuth", "the admin port requests no client certificate; use admin.password"),
            Map.entry("maxCnxns", "members limit connections per address, and sessions with sessions.max"),
            Map.entry("znode\\.container\\.maxNeverUsedIntervalMs", "a container that never had a child stays"));

    /** The ZooKeeper settings that need no translation: they tune its internals, or enable what Grove always does. */
    private static final String NOT_NEEDED = String.join(
            "|",
            "dataDir|dataLogDir|initLimit|syncLimit|electionAlg|peerType|standaloneEnabled"
                    + "|reconfigEnabled|extendedTypesEnabled",
            "quorumListenOnAllIPs|quorumCnxnTimeoutMs|cnxTimeout|electionPortBindRetry"
                    + "|connectToLearnerMasterLimit|syncEnabled",
            "forceSync|forceSnapshotSync|preAllocSize|snapSizeLimitInKb|txnLogSizeLimitInKb"
                    + "|snapshotSizeFactor|commitLogCount",
            "flushDelay|maxBatchSize|maxWriteQueuePollTime|globalOutstandingLimit"
                    + "|clientPortListenBacklog|serverCnxnFactory",
            "(clientT|t)cpKeepAlive|max(GetChildren)?ResponseCacheSize|intBufferStartingSizeBytes|bitHashCacheSize",
            "maxInProcessingDeadWatchers|enableEagerACLCheck|throttled_op_wait_time|jaasLoginRenew"
                    + "|fips-mode|clientCnxnSocket",
            "requireClientAuthScheme|autopurge\\.purgeInterval|znode\\.container\\.maxPerMinute"
                    + "|jute\\.maxbuffer\\.extrasize",
            "(leader|learner|follower|observer|fastleader|watch|largeRequest|connection_throttle|request_).*",
            "(admin|audit|closeSessionTxn|commitProcessor|datadir|db|digest|fsync|jmx|log|root"
                    + "|messageTracker|metricsProvider"
                    + "|multiAddress|netty|nio|pathStats|serializeLastProcessedZxid|snapshot|tracelog)\\..+",
            "quorum\\.(auth|cnxn)\\..+|client\\.certReload|sslQuorumReloadCertFiles",
            "ssl\\.(quorum\\.)?(protocol|(clientH|h)ostnameVerification|allowReverseDnsLookup"
                    + "|clientAuth|handshakeDetectionTimeoutMillis|(key|trust)Store\\..+)");

    private final ZooSettings zoo;
    private final MoveAdvice advice;

    public Translation(ZooSettings zoo, MoveAdvice advice) {
        this.zoo = zoo;
        this.advice = advice;
    }

    public void limits() {
        timeouts();
        same("maxClientCnxns", Settings.CONNECTIONS_PER_ADDRESS_MAX);
        same("snapCount", Settings.SNAPSHOT_ENTRIES);
        // ZooKeeper raises a lower number to 3.
        number("autopurge.snapRetainCount")
                .ifPresent(kept -> advice.set(Settings.SNAPSHOTS_KEPT, Math.max(3, kept), "autopurge.snapRetainCount"));
        number("znode.container.checkIntervalMs")
                .ifPresent(
                        ms -> advice.set(Settings.CONTAINER_EMPTY_MAX, ms + "ms", "znode.container.checkIntervalMs"));
        zoo.take("4lw.commands.whitelist").ifPresent(this::words);
        advice.set(ZooKeeperSettings.QUOTA_ENFORCED, zoo.takeSwitch("enforceQuota"), "enforceQuota");
        advice.set(ZooKeeperSettings.READ_ONLY, zoo.takeSwitch("readonlymode.enabled"), "readonlymode.enabled");
        advice.set(ZooKeeperSettings.WATCH_REPLAY, false, "ZooKeeper replays no events to persistent watches");
        if (zoo.take("metricsProvider.className").isPresent()) {
            advice.step("metricsProvider.className: have Prometheus scrape /metrics on admin.port; the metric names"
                    + " differ");
        }
    }

    private void same(String name, Setting<?> setting) {
        zoo.take(name).ifPresent(value -> advice.set(setting, value, name));
    }

    /** A number, which may be hexadecimal as in {@code 0xfffff}. */
    public Optional<Integer> number(String name) {
        try {
            return zoo.take(name).map(text -> text.matches("\\d+") ? Integer.valueOf(text) : Integer.decode(text));
        } catch (NumberFormatException e) {
            advice.decide(name + " is not a number, and is left out");
            return Optional.empty();
        }
    }

    private void timeouts() {
        long tickMs = number("tickTime").orElse(TICK_MS);
        long minMs = number("minSessionTimeout")
                .filter(ms -> ms != -1)
                .map(Integer::longValue)
                .orElse(TICKS_MIN * tickMs);
        long maxMs = number("maxSessionTimeout")
                .filter(ms -> ms != -1)
                .map(Integer::longValue)
                .orElse(TICKS_MAX * tickMs);
        advice.set(Settings.SESSION_TIMEOUT_MIN, minMs + "ms", "minSessionTimeout, or 2 times tickTime");
        if (minMs / TICKS_IN_TIMEOUT < Settings.TICK.defaultValue()) {
            advice.set(Settings.TICK, minMs / TICKS_IN_TIMEOUT + "ms", "minSessionTimeout, or 2 times tickTime");
        }
        advice.set(Settings.SESSION_TIMEOUT_MAX, maxMs + "ms", "maxSessionTimeout, or 20 times tickTime");
    }

    private void words(String list) {
        List<String> words = new ArrayList<>(Arrays.asList(list.strip().split("\\s*,\\s*", -1)));
        words.removeIf(String::isEmpty);
        if (words.removeIf(word -> !word.matches("\\*|[a-z]{4}"))) {
            advice.remark(
                    "4lw.commands.whitelist: entries that are not four-letter words are ignored, as in ZooKeeper");
        }
        if (words.removeAll(UNKNOWN_WORDS)) {
            advice.remark("4lw.commands.whitelist: members do not answer gtmk, stmk and hash");
        }
        advice.set(
                ZooKeeperSettings.WORDS,
                words.contains("*") ? "*" : words.isEmpty() ? "srvr" : String.join(",", words),
                "4lw.commands.whitelist");
    }

    /** Reports all settings that no translation has consumed. No value is shown, as it may be a password. */
    public void rest() {
        List<String> unneeded = new ArrayList<>();
        for (Map.Entry<String, String> kind : WITHOUT_EQUIVALENT) {
            zoo.takeAll(kind.getKey()).forEach((name, value) -> {
                if (value.matches(OFF) && !name.startsWith("weight.")) {
                    unneeded.add(name);
                } else {
                    advice.decide(name + " has no equivalent: " + kind.getValue());
                }
            });
        }
        unneeded.addAll(zoo.takeAll(NOT_NEEDED).keySet());
        unneeded.removeAll(List.of("dataDir", "dataLogDir"));
        if (!unneeded.isEmpty()) {
            advice.remark("members need no equivalent of " + String.join(", ", unneeded));
        }
        zoo.ignored()
                .forEach(key -> advice.remark(
                        key + " is left out: it is a JVM flag, which ZooKeeper ignores in its configuration file"));
        zoo.takeAll("(?s).*")
                .keySet()
                .forEach(name -> advice.decide(name + " is not known to this check, and is left out"));
    }
}
