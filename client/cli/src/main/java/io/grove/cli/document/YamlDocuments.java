package io.grove.cli.document;

import io.grove.api.internal.text.NotUtf8Exception;
import java.io.IOException;
import java.io.Reader;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.snakeyaml.engine.v2.api.ConstructNode;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.resolver.ScalarResolver;
import org.snakeyaml.engine.v2.scanner.StreamReader;
import org.snakeyaml.engine.v2.schema.Schema;

/** Reads the documents of a YAML stream, with aliases, merge keys and the standard tags. */
final class YamlDocuments {
    /**
     * The size of the YAML scanner's buffer. The scanner copies an unfinished scalar at each read, so a small buffer
     * makes long scalars slow.
     */
    private static final int BUFFER_CHARS = 256 << 10;

    /** Aliases are not limited here: they share nodes, and the readers of a document limit what they expand. */
    private static final LoadSettings SETTINGS = LoadSettings.builder()
            .setSchema(new TextSchema())
            .setBufferSize(BUFFER_CHARS)
            .setCodePointLimit(Integer.MAX_VALUE)
            .setMaxAliasesForCollections(Integer.MAX_VALUE)
            .setAllowNonScalarKeys(true)
            .build();

    private YamlDocuments() {}

    /** Treats every scalar without a tag as a string, except null and the merge key. */
    private static final class TextSchema implements Schema {
        @Override
        public ScalarResolver getScalarResolver() {
            return (text, isPlain) -> {
                if (isPlain && YamlComposer.NULLS.contains(text)) {
                    return Tag.NULL;
                }
                return isPlain && text.equals("<<") ? Tag.MERGE : Tag.STR;
            };
        }

        @Override
        public Map<Tag, ConstructNode> getSchemaTagConstructors() {
            return Map.of();
        }
    }

    /** Passes each document that is not empty to the consumer; throws {@link DocumentException} for a malformed one. */
    static void read(Reader text, Consumer<Node> consumer) throws IOException {
        StreamReader input = new StreamReader(SETTINGS, new FullReader(text));
        try {
            YamlComposer composer = new YamlComposer(SETTINGS, new ParserImpl(SETTINGS, input));
            while (composer.hasNext()) {
                Node document = composer.nextDocument();
                if (!(document instanceof Node.Scalar scalar && scalar.kind() == Node.Kind.NOTHING)) {
                    consumer.accept(document);
                }
            }
        } catch (MarkedYamlEngineException e) {
            String context = e.getContext() == null || e.getContextMark().isEmpty()
                    ? ""
                    : " (" + e.getContext() + " from line " + YamlComposer.line(e.getContextMark()) + ")";
            throw new DocumentException(
                    YamlComposer.line(e.getProblemMark()),
                    "invalid YAML: " + e.getProblem() + context + invisibleCause(e));
        } catch (ReaderException e) {
            throw new DocumentException(input.getLine() + 1, "at or after this line, " + problem(e));
        } catch (YamlEngineException | NumberFormatException e) {
            if (e.getCause() instanceof IOException cause) {
                throw cause;
            }
            throw new DocumentException(input.getLine() + 1, "invalid YAML: " + e.getMessage());
        }
    }

    /** Text copied from web pages may contain no-break spaces, which look like normal spaces. */
    private static String invisibleCause(MarkedYamlEngineException e) {
        boolean hasOne = e.getProblemMark().stream()
                .flatMapToInt(mark -> IntStream.of(mark.getBuffer()))
                .anyMatch(character -> character == '\u00A0');
        return hasOne ? "; the file has a no-break space (U+00A0), which YAML does not treat as a space" : "";
    }

    private static String problem(ReaderException e) {
        return e.getCodePoint() == 0
                ? "the file " + NotUtf8Exception.PROBLEM
                : "character %d of the file is U+%04X, which YAML allows only as an escape in double quotes"
                        .formatted(e.getPosition() + 1, e.getCodePoint());
    }
}
