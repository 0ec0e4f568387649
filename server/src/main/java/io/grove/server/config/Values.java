package io.grove.server.config;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The texts that were given for keys, and where from. A text that was put first wins. Collects problems. */
final class Values {
    /** With those that text from web pages and documents has, and that Java does not strip. */
    private static final Pattern SPACES_AROUND = Pattern.compile("^[\\s\\p{Z}\\p{Cf}]+|[\\s\\p{Z}\\p{Cf}]+$");

    private final Map<String, Given> givenByKey = new LinkedHashMap<>();
    private final List<String> problems = new ArrayList<>();

    /** A text and where it came from. */
    record Given(String text, String origin) {}

    /** Takes a text unless a stronger source has given one. */
    void offer(String key, String text, String origin) {
        givenByKey.putIfAbsent(key, new Given(content(text), origin));
    }

    /**
     * A text without what does not belong to it: the end of a line, which a file or a ConfigMap leaves, and a pair of
     * quotes. People write them as in a shell, but the lists of Compose and {@code docker --env-file} keep them.
     */
    static String content(String text) {
        String bare = stripped(text);
        int last = bare.length() - 1;
        boolean isQuoted = last > 0 && "\"'".indexOf(bare.charAt(0)) >= 0 && bare.charAt(0) == bare.charAt(last);
        return isQuoted ? bare.substring(1, last) : bare;
    }

    /** A text without the spaces around it, also invisible ones. */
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

    /** Whether a text was given, instead of the default. */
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
        try {
            return setting.parser().apply(given.text());
        } catch (IllegalArgumentException e) {
            refuse(setting, setting.allowed());
            return null;
        }
    }

    /** Notes that the value given for a key is not allowed. */
    void refuse(Setting<?> setting, String allowed) {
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
