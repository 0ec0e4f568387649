package io.grove.server.config;

import io.grove.api.internal.text.SavedText;
import io.grove.api.internal.text.Spelling;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the three sources into {@link Values}, in order of precedence: flags, environment, file. */
final class Sources {
    private static final String FILE_KEY = "config";
    private static final String FILE_VARIABLE = "GROVE_CONFIG";

    private static final Pattern COMMENT = Pattern.compile("\\s#|^#\\s");

    private final Values values;
    private @Nullable String file;

    Sources(Values values) {
        this.values = values;
    }

    void readFlags(List<String> arguments) {
        Map<String, String> seen = new HashMap<>();
        for (int i = 0; i < arguments.size(); i++) {
            String argument = arguments.get(i);
            int equals = argument.indexOf('=');
            if (!argument.startsWith("--") || equals < 3) {
                // Anything but a flag's name may be the value of the flag before it, such as a password.
                String which = argument.matches("--[\\w.-]*") ? "'" + argument + "'" : String.valueOf(i + 1);
                values.problem("argument " + which + " is not allowed; allowed: --key=value; from: flag");
                continue;
            }
            String key = key(argument.substring(2, equals));
            String text = argument.substring(equals + 1);
            if (seen.put(key, text) != null) {
                values.problem(shown(key, text) + " is not allowed; allowed: each key once; from: flag --" + name(key));
            } else if (key.equals(FILE_KEY)) {
                file = Values.content(text);
            } else {
                take(key, text, "flag --" + name(key));
            }
        }
    }

    /**
     * An unknown variable is rejected only if it looks like a misspelled Grove variable, because the environment is
     * shared: Kubernetes, for example, sets variables named after services.
     */
    void readEnvironment(Map<String, String> environment) {
        for (Map.Entry<String, String> entry : new TreeMap<>(environment).entrySet()) {
            String name = entry.getKey();
            if (!name.startsWith("GROVE_")) {
                continue;
            }
            String origin = "environment " + name;
            if (name.equals(FILE_VARIABLE)) {
                file = file == null ? Values.content(entry.getValue()) : file;
                continue;
            }
            Setting<?> setting = byVariable(name);
            if (setting != null) {
                values.offer(setting.key(), entry.getValue(), origin);
                continue;
            }
            // GROVE_ZONE is never suggested, because unrelated variables such as GROVE_HOME and GROVE_NODE would look
            // like misspellings of it.
            List<String> known = Settings.ALL.stream()
                    .map(Setting::variable)
                    .filter(variable -> !variable.equals(Settings.ZONE.variable()))
                    .toList();
            String near = Spelling.nearest(name, known, 2);
            if (near != null) {
                values.problem(name + " is not a known variable; did you mean " + near + "? from: " + origin);
            }
        }
    }

    /** Whether the settings come from a pipe or a device, which cannot be read a second time. */
    boolean isFileReadOnce() {
        return file != null && Files.exists(Path.of(file)) && !Files.isRegularFile(Path.of(file));
    }

    /** Returns false, after noting the problem, when there is a file that can't be read. */
    boolean readFile() {
        if (file == null) {
            return true;
        }
        try {
            List<String> lines =
                    SavedText.of(Files.readAllBytes(Path.of(file))).lines().toList();
            Map<String, Integer> seen = new HashMap<>();
            int next = 0;
            while (next < lines.size()) {
                int number = next + 1;
                StringBuilder line = new StringBuilder(Values.stripped(lines.get(next++)));
                while (next < lines.size() && isContinued(line)) {
                    line.setLength(line.length() - 1);
                    line.append(Values.stripped(lines.get(next++)));
                }
                readLine(line.toString(), "file " + file + " line " + number, number, seen);
            }
            return true;
        } catch (NoSuchFileException e) {
            values.problem("config=" + file + " is not allowed; allowed: a file that exists; from: --config or "
                    + FILE_VARIABLE);
        } catch (IOException e) {
            values.problem("config=" + file + " can't be read: " + e.getMessage());
        }
        return false;
    }

    /** As in the configuration of ZooKeeper, a backslash at the end continues a line, but not a comment. */
    private static boolean isContinued(CharSequence line) {
        int last = line.length() - 1;
        return last >= 0 && line.charAt(last) == '\\' && line.charAt(0) != '#';
    }

    /** Keys are case-insensitive, and are normalized to lower case. */
    private static String key(String text) {
        return Values.stripped(text).toLowerCase(Locale.ROOT);
    }

    private void readLine(String line, String origin, int number, Map<String, Integer> seen) {
        if (line.isEmpty() || line.startsWith("#")) {
            return;
        }
        int equals = line.indexOf('=');
        if (equals < 1) {
            values.problem("a line is not allowed; allowed: key=value, or # and a comment; from: " + origin);
            return;
        }
        String key = key(line.substring(0, equals));
        String text = line.substring(equals + 1).strip();
        Integer before = seen.put(key, number);
        if (before != null) {
            values.problem(shown(key, text) + " is not allowed; allowed: each key once, but it is already on line "
                    + before + "; from: " + origin);
        } else {
            take(key, withoutComment(key, text, origin), origin);
        }
    }

    /**
     * Reports and removes a comment after a value. It would otherwise become part of the value, such as the data
     * directory's name.
     */
    private String withoutComment(String key, String text, String origin) {
        Matcher comment = COMMENT.matcher(text);
        boolean isQuoted = !Values.content(text).equals(text);
        if (isQuoted || !comment.find()) {
            return text;
        }
        values.problem(name(key)
                + " has a comment after its value; allowed: a comment on a separate line, or quotes around a value"
                + " with ' #'; from: "
                + origin);
        return text.substring(0, comment.start());
    }

    private void take(String key, String text, String origin) {
        List<String> keys = Settings.ALL.stream().map(Setting::key).toList();
        if (keys.contains(key)) {
            values.offer(key, text, origin);
            return;
        }
        String near = Spelling.nearest(key, keys, 4);
        String hint =
                near == null ? "see docs/reference/configuration.md for the valid keys;" : "did you mean " + near + "?";
        values.problem(name(key) + " is not a known key; " + hint + " from: " + origin);
    }

    /** Formats a key and value for display. The value of an unknown key is left out, because it may be a secret. */
    private static String shown(String key, String text) {
        return Settings.ALL.stream()
                .filter(setting -> setting.key().equals(key))
                .findFirst()
                .map(setting -> key + "=" + setting.shown(text))
                .orElse(name(key));
    }

    /** A key for display. After a wrong separator, such as ':', the rest is the beginning of a value that has a '='. */
    private static String name(String key) {
        return key.replaceFirst("(?s)[\\s:].*", " ...");
    }

    private static @Nullable Setting<?> byVariable(String name) {
        return Settings.ALL.stream()
                .filter(setting -> setting.variable().equals(name))
                .findFirst()
                .orElse(null);
    }
}
