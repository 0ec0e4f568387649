package io.grove.cli.context;

import io.grove.api.internal.text.SavedText;
import io.grove.client.ClientConfig;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The lines of a contexts file. Any error rejects the whole file: a misspelled line may be meant for any context, and
 * ignoring it could connect a command to the wrong servers, or without TLS.
 */
final class ContextLines {
    static final String CURRENT = "current";
    static final String PREVIOUS = "previous";

    private record Line(int number, String value) {}

    private final Path file;
    private final Map<String, Line> lines = new HashMap<>();

    /** Rejects what {@link Contexts} cannot represent: a duplicate key, or a key that belongs to no context. */
    ContextLines(Path file, String text) throws ContextException {
        this.file = file;
        List<String> all = text.lines().toList();
        int next = 0;
        while (next < all.size()) {
            int first = next++;
            while (next < all.size() && isContinued(all.get(first), all.get(next - 1))) {
                next++;
            }
            add(first + 1, String.join("\n", all.subList(first, next)));
        }
    }

    /** A backslash at the end continues a line, unless it is escaped or in a comment. */
    private static boolean isContinued(String first, String last) {
        int end = last.length();
        while (end > 0 && last.charAt(end - 1) == '\\') {
            end--;
        }
        return (last.length() - end) % 2 == 1
                && !first.stripLeading().startsWith("#")
                && !first.stripLeading().startsWith("!");
    }

    private void add(int number, String text) throws ContextException {
        Properties one = new Properties();
        try {
            one.load(new StringReader(text));
        } catch (IOException | IllegalArgumentException e) {
            throw mistake(number, "the line is damaged: write a backslash as two backslashes");
        }
        for (String key : one.stringPropertyNames()) {
            if (key.lastIndexOf('.') <= 0 && !key.equals(CURRENT) && !key.equals(PREVIOUS)) {
                throw mistake(number, "'" + key + "' is not a valid key; use current, previous or NAME.OPTION");
            }
            if (text.strip().equals(key)) {
                throw mistake(number, "'" + key + "' has no '='");
            }
            Line earlier = lines.put(key, new Line(number, one.getProperty(key)));
            if (earlier != null) {
                throw mistake(number, "'" + key + "' is already in line " + earlier.number());
            }
        }
    }

    /** The parsed contexts, not yet validated by {@link #check}, so that a change can still repair them. */
    Contexts contexts() {
        SortedMap<String, Map<String, String>> values = new TreeMap<>();
        lines.forEach((key, line) -> {
            int dot = key.lastIndexOf('.');
            if (dot > 0) {
                values.computeIfAbsent(key.substring(0, dot), name -> new HashMap<>())
                        .put(key.substring(dot + 1), line.value());
            }
        });
        SortedMap<String, Context> all = new TreeMap<>();
        values.forEach((name, of) -> all.put(name, new Context(name, of)));
        return new Contexts(all, name(CURRENT), name(PREVIOUS));
    }

    private String name(String key) {
        return lines.getOrDefault(key, new Line(0, "")).value().strip();
    }

    /** Validates and returns these contexts, which were parsed from the lines and may have been changed since. */
    Contexts check(Contexts contexts) throws ContextException {
        for (Context context : contexts.all().values()) {
            for (String option : new TreeSet<>(context.values().keySet())) {
                checkValue(context.name() + "." + option, option, context.value(option));
            }
        }
        for (Context context : contexts.all().values()) {
            if (context.value(Context.SERVERS).isEmpty()) {
                Optional<String> twin = contexts.twinOf(context.name());
                throw mistake(
                        context.name() + "." + new TreeSet<>(context.values().keySet()).first(),
                        "the context '" + context.name() + "' has no servers"
                                + twin.map(name -> "; its name differs from '" + name + "' only in case")
                                        .orElse(""));
            }
        }
        if (!contexts.current().isEmpty() && !contexts.all().containsKey(contexts.current())) {
            String key = contexts.current().equals(name(CURRENT)) ? CURRENT : PREVIOUS;
            throw mistake(key, contexts.missing(contexts.current()));
        }
        return contexts;
    }

    private void checkValue(String key, String option, String text) throws ContextException {
        if (!Context.OPTIONS.contains(option)) {
            throw mistake(key, "'" + key + "' is not a valid key; a context has " + String.join(", ", Context.OPTIONS));
        }
        String value = SavedText.withoutQuotes(text);
        if (value.isBlank()) {
            throw mistake(key, "'" + key + "' is empty: give it a value, or delete the line");
        }
        if (option.equals(Context.SERVERS)) {
            try {
                ClientConfig.of(value);
            } catch (IllegalArgumentException e) {
                throw mistake(key, String.valueOf(e.getMessage()));
            }
        }
    }

    private ContextException mistake(String key, String what) {
        Line line = lines.get(key);
        return line == null ? new ContextException(what) : mistake(line.number(), what);
    }

    private ContextException mistake(int number, String what) {
        return new ContextException(file + ", line " + number + ": " + what);
    }
}
