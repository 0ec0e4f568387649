package io.grove.cli.document;

import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.MalformedJsonException;
import io.grove.cli.document.Node.Field;
import io.grove.cli.document.Node.Kind;
import io.grove.cli.document.Node.Scalar;
import java.io.EOFException;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a sequence of JSON objects (RFC 8259). Numbers keep their original text. Uses Gson's streaming reader, because
 * its tree has no line numbers, and silently drops all but the last value of a repeated name.
 */
final class JsonDocuments {
    /** Extracts Gson's line and column, which Gson exposes only in messages and {@code toString()}. */
    private static final Pattern POSITION = Pattern.compile(" at line (\\d+) column (\\d+)");

    private final JsonReader json;

    private JsonDocuments(Reader text) {
        json = new JsonReader(text);
    }

    /** Passes each document to the consumer; throws {@link DocumentException} for a malformed one. */
    static void read(Reader text, Consumer<Node> consumer) throws IOException {
        JsonDocuments documents = new JsonDocuments(text);
        try {
            while (documents.hasNext()) {
                consumer.accept(documents.value(1));
            }
        } catch (EOFException e) {
            throw new DocumentException(documents.line(), "the JSON ends before it is complete");
        } catch (MalformedJsonException e) {
            throw new DocumentException(documents.line(), problem(String.valueOf(e.getMessage())));
        }
    }

    /**
     * Whether another document follows. Peeks in lenient mode, because a strict Gson reader does not continue after the
     * first document.
     */
    private boolean hasNext() throws IOException {
        json.setStrictness(Strictness.LENIENT);
        JsonToken next = json.peek();
        json.setStrictness(Strictness.STRICT);
        if (next != JsonToken.BEGIN_OBJECT && next != JsonToken.BEGIN_ARRAY && next != JsonToken.END_DOCUMENT) {
            throw new MalformedJsonException(
                    "there is text outside the braces" + position().group());
        }
        return next != JsonToken.END_DOCUMENT;
    }

    private Node value(int depth) throws IOException {
        JsonToken next = json.peek();
        int line = line();
        return switch (next) {
            case BEGIN_OBJECT -> object(line, depth);
            case BEGIN_ARRAY -> array(line, depth);
            case NULL -> {
                json.nextNull();
                yield new Scalar(line, "null", Kind.NOTHING);
            }
            case BOOLEAN -> new Scalar(line, String.valueOf(json.nextBoolean()), Kind.TEXT);
            default -> new Scalar(line, json.nextString(), Kind.TEXT);
        };
    }

    private Node object(int line, int depth) throws IOException {
        Node.requireDepth(depth, line);
        Map<String, Field> fields = new LinkedHashMap<>();
        json.beginObject();
        while (json.hasNext()) {
            Scalar key = new Scalar(line(), json.nextName(), Kind.TEXT);
            if (fields.put(key.text(), new Field(key, value(depth + 1))) != null) {
                throw key.wrong("the name '" + key.text() + "' occurs twice in one JSON object");
            }
        }
        json.endObject();
        return new Node.Mapping(line, List.copyOf(fields.values()));
    }

    private Node array(int line, int depth) throws IOException {
        Node.requireDepth(depth, line);
        List<Node> items = new ArrayList<>();
        json.beginArray();
        while (json.hasNext()) {
            items.add(value(depth + 1));
        }
        json.endArray();
        return new Node.Sequence(line, items);
    }

    private int line() {
        return Integer.parseInt(position().group(1));
    }

    private Matcher position() {
        Matcher position = POSITION.matcher(json.toString());
        if (!position.find()) {
            throw new IllegalStateException("Gson names no position: " + json);
        }
        return position;
    }

    /** The message of Gson without its advice to programmers. */
    private static String problem(String message) {
        Matcher position = POSITION.matcher(message);
        if (!position.find()) {
            return "invalid JSON";
        }
        String what = message.substring(0, position.start()).toLowerCase(Locale.ROOT);
        if (what.contains("setstrictness")) {
            what = "JSON has no comments, and its keys and strings must be in double quotes";
        } else if (what.contains("control characters")) {
            what = "a string has no closing quote, or contains an unescaped line break or tab";
        } else if (what.contains("unpaired surrogate")) {
            what = "a string contains half of a surrogate pair";
        } else if (what.equals("unterminated object") || what.equals("unterminated array")) {
            what = "a comma or a closing bracket is missing";
        }
        return "invalid JSON near column " + position.group(2) + ": " + what;
    }
}
