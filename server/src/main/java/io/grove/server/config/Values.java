package io.grove.server.config;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The raw value and origin of each key that was set. The first value offered for a key wins. Also collects problems.
 */
final class Values {
    /**
     * Matches leading and trailing whitespace, including the Unicode spaces in text copied from web pages and
     * documents, which Java does not strip.
     */
    private static final Pattern SPACES_AROUND = Pattern.compile("^[\\s\\p{Z}\\p{Cf}]+|[\\s\\p{Z}\\p{Cf}]+$");

    /**
     * An empty value usually comes from an unset variable, and the default in its place could turn off a password, TLS
     * or backups. For these keys, the default is harmless.
     */
    private static final Set<String> MAY_BE_EMPTY =
            Set.of("zone", "console.host", "http.origins", "peer.route", "tracing.endpoint");

    private final Map<String, Given> givenByKey = new LinkedHashMap<>();
    private final List<String> problems = new ArrayList<>();

    /** A text and where it came from. */
    record Given(String text, String origin) {}

    /** Stores a value, unless a source with higher precedence has set the key. */
    void offer(String key, String text, String origin) {
        givenByKey.putIfAbsent(key, new Given(content(text), origin));
    }

    /**
     * Strips a value's trailing newline, which a file or a ConfigMap leaves, and a pair of quotes. People write quotes
     * as in a shell, but Compose lists and {@code docker --env-file} do not remove them.
     */
    static String content(String text) {
        String bare = stripped(text);
        int last = bare.length() - 1;
        boolean isQuoted = last > 0 && "\"'".indexOf(bare.charAt(0)) >= 0 && bare.charAt(0) == bare.charAt(last);
        return isQuoted ? bare.substring(1, last) : bare;
    }

    /** Strips surrounding whitespace, including invisible characters. */
    static String stripped(String text) {
        return SPACES_AROUND.matcher(text).replaceAll("");
    }

    @Nullable Given given(Setting<?> setting) {
        Given given = givenByKey.get(setting.key());
        if (given != null || setting.byDefault() == null) {
            return given;
        }
        return new Given(setting.byDefault(), "default");
    }

    /** Whether the setting was set explicitly. */
    boolean isGiven(Setting<?> setting) {
        return givenByKey.containsKey(setting.key());
    }

    /** The value, or null after noting a problem. */
    <T> @Nullable T read(Setting<T> setting) {
        Given given = given(setting);
        if (given == null) {
            problem(setting.key() + " is missing; allowed: " + setting.allowed() + "; set it with --" + setting.key()
                    + "=..., with " + setting.variable() + " or in the file");
            return null;
        }
        T value;
        try {
            value = setting.parser().apply(given.text());
        } catch (IllegalArgumentException e) {
            reject(setting, setting.allowed());
            return null;
        }
        if (isGiven(setting) && given.text().isBlank() && !MAY_BE_EMPTY.contains(setting.key())) {
            problem(setting.key() + " is empty; give it a value, or remove it to use the default; from: "
                    + given.origin());
            return null;
        }
        return value;
    }

    /** Notes that the value given for a key is not allowed. */
    void reject(Setting<?> setting, String allowed) {
        Given given = given(setting);
        String text = given == null ? "" : setting.shown(given.text());
        String origin = given == null ? "nowhere" : given.origin();
        problem(setting.key() + "=" + text + " is not allowed; allowed: " + allowed + "; from: " + origin);
    }

    void problem(String line) {
        problems.add(line);
    }

    List<String> problems() {
        return problems;
    }
}
