package io.grove.server.config;

import static java.util.Map.entry;

import java.util.Map;
import java.util.stream.Collectors;

/** Writes the tables of docs/reference/configuration.md from the catalogue of settings. */
final class SettingTables {
    /** The headings of the documentation, each with the first setting below it. */
    private static final Map<Setting<?>, String> HEADINGS = Map.ofEntries(
            entry(Settings.CLUSTER, "The ensemble and its data"),
            entry(Settings.LISTEN_HOST, "Ports"),
            entry(TlsSettings.CLIENT_TLS_CERTIFICATE_FILE, "TLS for clients"),
            entry(TlsSettings.PEER_TLS_MODE, "TLS between members"),
            entry(Settings.SESSION_TIMEOUT_MIN, "Sessions and passwords"),
            entry(TokenSettings.ISSUERS_FILE, "Tokens"),
            entry(SaslSettings.JAAS_FILE, "SASL"),
            entry(Settings.CONNECTIONS_PER_ADDRESS_MAX, "Limits for clients"),
            entry(Settings.HISTORY_CHANGES_MAX, "Watches and past states"),
            entry(Settings.TICK, "Timing"),
            entry(Settings.SNAPSHOT_ENTRIES, "Log, snapshots and disk"),
            entry(Settings.BACKUP_FOLDER, "Backups by schedule"),
            entry(Settings.AUDIT_ENABLED, "Who did what"),
            entry(Settings.TRACING_ENDPOINT, "Traces"));

    private SettingTables() {}

    static String markdown() {
        return Settings.ALL.stream().map(SettingTables::row).collect(Collectors.joining());
    }

    private static String row(Setting<?> setting) {
        String heading = HEADINGS.get(setting);
        String head = heading == null
                ? ""
                : "\n### " + heading + "\n\n| key | default | allowed | meaning |\n|---|---|---|---|\n";
        return head + "| `" + setting.key() + "` | " + byDefault(setting) + " | " + setting.allowed() + " | "
                + setting.meaning() + " |\n";
    }

    private static String byDefault(Setting<?> setting) {
        String value = setting.byDefault();
        if (value == null) {
            return "required";
        }
        return value.isEmpty() ? "nothing" : "`" + value + "`";
    }
}
