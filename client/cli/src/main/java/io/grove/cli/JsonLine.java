package io.grove.cli;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The named fields of one result, written as one JSON object on one line. Not thread-safe. */
public final class JsonLine {
    private final Map<String, @Nullable Object> fields = new LinkedHashMap<>();

    /** A text, or null. */
    public JsonLine put(String name, @Nullable String value) {
        fields.put(name, value);
        return this;
    }

    /** A whole number. */
    public JsonLine put(String name, long value) {
        fields.put(name, value);
        return this;
    }

    /** A floating-point number; one that is not finite becomes null. */
    public JsonLine put(String name, double value) {
        fields.put(name, Double.isFinite(value) ? value : null);
        return this;
    }

    /** A boolean. */
    public JsonLine put(String name, boolean value) {
        fields.put(name, value);
        return this;
    }

    /** An object. */
    public JsonLine put(String name, JsonLine value) {
        fields.put(name, value);
        return this;
    }

    /** A list of objects. */
    public JsonLine put(String name, List<JsonLine> values) {
        fields.put(name, List.copyOf(values));
        return this;
    }

    /** A list of texts. */
    public JsonLine texts(String name, List<String> values) {
        fields.put(name, List.copyOf(values));
        return this;
    }

    /** The fields in their order: texts, numbers, booleans, null, other objects, and lists of them. */
    Map<String, @Nullable Object> fields() {
        return Collections.unmodifiableMap(fields);
    }

    private static void write(@Nullable Object value, StringBuilder to) {
        if (value instanceof String text) {
            quote(text, to);
        } else if (value instanceof JsonLine object) {
            object.write(to);
        } else if (value instanceof List<?> list) {
            String separator = "[";
            for (Object element : list) {
                to.append(separator);
                write(element, to);
                separator = ", ";
            }
            to.append(list.isEmpty() ? "[]" : "]");
        } else {
            to.append(value);
        }
    }

    private void write(StringBuilder to) {
        String separator = "";
        to.append('{');
        for (Map.Entry<String, @Nullable Object> field : fields.entrySet()) {
            to.append(separator);
            quote(field.getKey(), to);
            to.append(':');
            write(field.getValue(), to);
            separator = ",";
        }
        to.append('}');
    }

    private static void quote(String value, StringBuilder to) {
        to.append('"');
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            switch (c) {
                case '"' -> to.append("\\\"");
                case '\\' -> to.append("\\\\");
                // UTF-8 cannot represent lone surrogates, so all surrogates are escaped.
                default -> {
                    if (SafeText.isUnsafe(c) || Character.isSurrogate(c)) {
                        to.append(SafeText.escape(c));
                    } else {
                        to.append(c);
                    }
                }
            }
        }
        to.append('"');
    }

    /** A text in quotes, on one line. */
    static String quoted(String text) {
        StringBuilder quoted = new StringBuilder();
        quote(text, quoted);
        return quoted.toString();
    }

    /** The line, without a line end. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        write(text);
        return text.toString();
    }
}
