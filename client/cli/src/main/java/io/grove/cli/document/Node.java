package io.grove.cli.document;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A value in a document. YAML aliases share nodes, so a traversal can take far more steps than the text length
 * suggests.
 */
public sealed interface Node {
    /** The deepest allowed nesting, which protects the call stack of the parsers. */
    int DEPTH_MAX = 200;

    /** Rejects a collection on this line that is nested too deeply. */
    static void requireDepth(int depth, int line) {
        if (depth > DEPTH_MAX) {
            throw new DocumentException(
                    line, "there are more than " + DEPTH_MAX + " levels; join the names of znodes, as in a/b/c");
        }
    }

    /** The line on which the value begins, from 1. */
    int line();

    /** Creates an exception that reports an error at this value's line. */
    default DocumentException wrong(String what) {
        return new DocumentException(line(), what);
    }

    /** What the text of a scalar represents. */
    enum Kind {
        /** A string. Numbers and booleans are treated as strings too. */
        TEXT,
        /** Null. */
        NOTHING,
        /** Bytes, in Base64. */
        BINARY
    }

    /** A single value, with its text as it was written. */
    record Scalar(int line, String text, Kind kind) implements Node {
        private static final Pattern WHITE_SPACE = Pattern.compile("\\s");

        /** Rejects half of a surrogate pair, which an escape can express and UTF-8 cannot. */
        public Scalar {
            for (int i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
                if (Character.getType(text.codePointAt(i)) == Character.SURROGATE) {
                    throw new DocumentException(
                            line, "\\u" + Integer.toHexString(text.charAt(i)) + " is half of a surrogate pair");
                }
            }
        }

        /** The bytes that it represents; null for null. */
        public byte @Nullable [] bytes() {
            return switch (kind) {
                case NOTHING -> null;
                case BINARY -> decoded();
                case TEXT -> text.getBytes(UTF_8);
            };
        }

        /** The text, decoded as Base64. */
        public byte[] decoded() {
            try {
                return Base64.getDecoder().decode(WHITE_SPACE.matcher(text).replaceAll(""));
            } catch (IllegalArgumentException e) {
                throw wrong("this is not Base64");
            }
        }
    }

    /** A list. */
    record Sequence(int line, List<Node> items) implements Node {}

    /** A JSON object, or a YAML mapping with its merge keys resolved. In YAML a name can occur twice. */
    record Mapping(int line, List<Field> fields) implements Node {}

    /** A name and its value. */
    record Field(Scalar key, Node value) {
        /** The text of its key. */
        public String name() {
            return key.text();
        }
    }
}
