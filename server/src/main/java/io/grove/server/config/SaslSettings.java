package io.grove.server.config;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The keys of SASL. */
public final class SaslSettings {
    static final SettingRows ROWS = new SettingRows();

    public static final Setting<Optional<Path>> JAAS_FILE = ROWS.add(ValueForms.file(
            "sasl.jaas.file",
            "JAAS file with the users and the keytab for [SASL](../operate/sasl.md) at ZooKeeper's ports. It is read"
                    + " at the start. Nothing: SASL is refused."));
    public static final Setting<String> JAAS_SECTION = ROWS.add(ValueForms.matching(
            "sasl.jaas.section", "Server", "\\S+", "text without spaces", "The section of that file that is used."));
    public static final Setting<List<String>> SUPERUSERS = ROWS.add(new Setting<>(
            "sasl.superusers",
            "",
            "names without `sasl:`, separated by commas, or nothing",
            SaslSettings::names,
            "Clients that prove one of these names by SASL pass every access check."));
    public static final Setting<Boolean> REMOVE_HOST = ROWS.add(ValueForms.yesOrNo(
            "sasl.kerberos.remove.host", "false", "Whether the name of a principal is used without its host."));
    public static final Setting<Boolean> REMOVE_REALM = ROWS.add(ValueForms.yesOrNo(
            "sasl.kerberos.remove.realm", "false", "Whether the name of a principal is used without its realm."));
    public static final Setting<String> RULES = ROWS.add(ValueForms.matching(
            "sasl.kerberos.rules",
            "DEFAULT",
            "(?s).+",
            "rules, separated by spaces",
            "The [rules](../operate/sasl.md#names-of-principals) that give a principal its short name, as in"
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

    /** The system property that a JAAS file names in a value; null if there is none. */
    public static @Nullable String property(String name) {
        return name.isEmpty() ? null : System.getProperty(name.equals("/") ? "file.separator" : name);
    }
}
