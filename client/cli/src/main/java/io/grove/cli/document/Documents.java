package io.grove.cli.document;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;

/** Reads documents in JSON or YAML, and recognizes the format by the content. */
public final class Documents {
    private static final Pattern LIKE_JSON = Pattern.compile("\\s*+(\\[\\s*+)?\\{\\s*+(\"|}|//|/\\*)");

    /** Matches the start of a JavaScript-style comment, which cannot be confused with a znode path. */
    private static final Pattern COMMENT = Pattern.compile("\\s*+(//|/\\*++\\s)");

    private Documents() {}

    /** Decodes a file as YAML specifies: UTF-8, or the Unicode encoding that its byte order mark indicates. */
    public static Reader decoded(InputStream in) {
        return new YamlUnicodeReader(in);
    }

    /**
     * Parses text that may be hand-written. Text that begins like JSON must be JSON, unless the file name indicates
     * YAML, because YAML would misread a JSON comment or an unclosed string as data.
     *
     * @param isNamedYaml whether the file name indicates YAML
     * @throws DocumentException if it is malformed
     */
    public static List<Node> parse(String text, boolean isNamedYaml) {
        if (COMMENT.matcher(text).lookingAt()) {
            throw new DocumentException(1, "JSON has no comments, and YAML comments begin with #");
        }
        List<Node> documents = new ArrayList<>();
        try {
            if (!isNamedYaml && LIKE_JSON.matcher(text).lookingAt()) {
                JsonDocuments.read(new StringReader(text), documents::add);
            } else {
                // After `cat` of several files, each part can begin with a byte order mark.
                YamlDocuments.read(new StringReader(text.replace("\n\uFEFF", "\n")), documents::add);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return documents;
    }

    /** Reads machine-generated text, one document at a time; throws {@link DocumentException} if it is malformed. */
    public static void read(InputStream in, Consumer<Node> consumer) throws IOException {
        BufferedReader text = new BufferedReader(decoded(in));
        text.mark(1);
        boolean isJson = text.read() == '{';
        text.reset();
        if (isJson) {
            JsonDocuments.read(text, consumer);
        } else {
            YamlDocuments.read(text, consumer);
        }
    }
}
