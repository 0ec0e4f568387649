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
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads a sequence of JSON objects (RFC 8259). Numbers keep their original text. */
final class JsonDocuments {
    /** Extracts Gson's line and column, which Gson exposes only in messages and {@code toString()}. */
    private static final Pattern POSITION = Pattern.compile(" at line (\\d+) column (\\d+)");

    private final JsonReader json;
    private final Nesting nesting = new Nesting();

    private JsonDocuments(Reader text) {
        json = new JsonReader(text);
        json.setNestingLimit(Integer.MAX_VALUE);
    }

    /** Passes each document to the consumer; throws {@link DocumentException}, with a cause if the syntax is wrong. */
    static void read(Reader text, Consumer<Node> consumer) throws IOException {
        JsonDocuments documents = new JsonDocuments(text);
        try {
            while (documents.hasNext()) {
                consumer.accept(documents.document());
            }
        } catch (EOFException e) {
            throw new DocumentException(documents.line(), "the JSON ends before it is complete", e);
        } catch (MalformedJsonException e) {
            throw new DocumentException(documents.line(), problem(String.valueOf(e.getMessage())), e);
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

    private Node document() throws IOException {
        Node document = null;
        while (document == null) {
            document = step();
        }
        return document;
    }

    /** Reads one token; returns the document if that is complete. */
    private @Nullable Node step() throws IOException {
        JsonToken next = json.peek();
        int line = line();
        switch (next) {
            case BEGIN_OBJECT -> {
                json.beginObject();
                nesting.begin(line, parts -> object(line, Nesting.fields(parts)));
            }
            case BEGIN_ARRAY -> {
                json.beginArray();
                nesting.begin(line, items -> new Node.Sequence(line, items));
            }
            case END_OBJECT -> {
                json.endObject();
                return nesting.end();
            }
            case END_ARRAY -> {
                json.endArray();
                return nesting.end();
            }
            case NULL -> {
                json.nextNull();
                nesting.add(new Scalar(line, "null", Kind.NOTHING));
            }
            case NAME -> nesting.add(new Scalar(line, json.nextName(), Kind.TEXT));
            case BOOLEAN -> nesting.add(new Scalar(line, String.valueOf(json.nextBoolean()), Kind.TEXT));
            default -> nesting.add(new Scalar(line, json.nextString(), Kind.TEXT));
        }
        return null;
    }

    private static Node object(int line, List<Field> fields) {
        Set<String> names = new HashSet<>();
        for (Field field : fields) {
            if (!names.add(field.name())) {
                throw field.key().wrong("the name '" + field.name() + "' occurs twice in one JSON object");
            }
        }
        return new Node.Mapping(line, fields);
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
