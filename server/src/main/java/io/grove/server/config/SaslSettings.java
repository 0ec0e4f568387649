package io.grove.server.config;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The SASL settings. */
public final class SaslSettings {
    static final SettingRows ROWS = new SettingRows();

    public static final Setting<Optional<Path>> JAAS_FILE = ROWS.add(ValueForms.file(
            "sasl.jaas.file",
            "JAAS file with the users and the keytab for [SASL](../operate/sasl.md) on the ZooKeeper ports."
                    + " Empty: SASL is rejected."));
    public static final Setting<String> JAAS_SECTION = ROWS.add(ValueForms.matching(
            "sasl.jaas.section", "Server", "\\S+", "text without spaces", "The JAAS section to use."));
    public static final Setting<List<String>> SUPERUSERS = ROWS.add(new Setting<>(
            "sasl.superusers",
            "",
            "names without `sasl:`, separated by commas, or empty",
            SaslSettings::names,
            "SASL identities that pass every access check."));
    public static final Setting<Boolean> REMOVE_HOST = ROWS.add(
            ValueForms.yesOrNo("sasl.kerberos.remove.host", "false", "Removes the host from principal names."));
    public static final Setting<Boolean> REMOVE_REALM = ROWS.add(
            ValueForms.yesOrNo("sasl.kerberos.remove.realm", "false", "Removes the realm from principal names."));
    public static final Setting<String> RULES = ROWS.add(ValueForms.matching(
            "sasl.kerberos.rules",
            "DEFAULT",
            "(?s).+",
            "rules, separated by spaces",
            "[Rules](../operate/sasl.md#principal-names) that map principals to short names, as in"
                    + " `auth_to_local`."));

    private SaslSettings() {}

    private static List<String> names(String text) {
        List<String> names = text.isEmpty()
                ? List.of()
                : Arrays.stream(text.split(",", -1)).map(String::strip).toList();
        if (names.stream().anyMatch(name -> name.isEmpty() || name.startsWith("sasl:"))) {
            throw new IllegalArgumentException(text);
        }
        return names;
    }
}
