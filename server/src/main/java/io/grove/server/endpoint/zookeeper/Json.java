package io.grove.server.endpoint.zookeeper;

import io.grove.server.text.Escapes;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Maps, lists, texts, numbers, booleans and null as JSON, laid out as ZooKeeper does it. */
final class Json {
    private final StringBuilder text = new StringBuilder();

    private Json() {}

    static String of(Map<String, ?> object) {
        Json json = new Json();
        json.object(object, "\n");
        return json.text.toString();
    }

    private void value(@Nullable Object value, String line) {
        if (value instanceof Map<?, ?> object) {
            object(object, line);
        } else if (value instanceof List<?> list) {
            list(list, line);
        } else if (value == null || value instanceof Number || value instanceof Boolean) {
            text.append(value);
        } else {
            text.append(Escapes.quoted(value.toString()));
        }
    }

    /** Each line begins with what {@code line} says: a line break and the indentation. */
    private void object(Map<?, ?> object, String line) {
        String separator = "{";
        for (Map.Entry<?, ?> entry : object.entrySet()) {
            text.append(separator).append(line).append("  ");
            text.append(Escapes.quoted(entry.getKey().toString()));
            text.append(" : ");
            value(entry.getValue(), line + "  ");
            separator = ",";
        }
        text.append(object.isEmpty() ? "{ }" : line + "}");
    }

    private void list(List<?> list, String line) {
        text.append("[ ");
        for (Iterator<?> values = list.iterator(); values.hasNext(); ) {
            value(values.next(), line);
            text.append(values.hasNext() ? ", " : " ");
        }
        text.append(']');
    }
}
