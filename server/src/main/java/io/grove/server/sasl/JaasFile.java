package io.grove.server.sasl;

import java.io.IOException;
import java.io.StreamTokenizer;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads one section of a JAAS file, with the grammar of the JDK. The JDK's own reader fails at a byte order mark, and
 * its errors quote the file, which has passwords.
 */
public final class JaasFile {
    private static final Set<String> FLAGS = Set.of("required", "requisite", "sufficient", "optional");

    private final StreamTokenizer tokens;
    private final Function<String, @Nullable String> properties;

    /** One login module of a section. */
    public record Entry(String module, Map<String, String> options) {
        @Override
        public String toString() {
            return module;
        }
    }

    private JaasFile(String text, Function<String, @Nullable String> properties) {
        this.properties = properties;
        tokens = new StreamTokenizer(new StringReader(text));
        "$_-*".chars().forEach(letter -> tokens.wordChars(letter, letter));
        tokens.slashSlashComments(true);
        tokens.slashStarComments(true);
    }

    /**
     * The entries of a section.
     *
     * @param properties the values of the properties that options name
     */
    public static List<Entry> section(String text, String name, Function<String, @Nullable String> properties)
            throws SaslSetupException {
        return new JaasFile(text, properties).find(name);
    }

    private List<Entry> find(String wanted) throws SaslSetupException {
        List<Entry> found = null;
        advance();
        while (tokens.ttype != StreamTokenizer.TT_EOF) {
            boolean isWanted = text("the name of a section").equals(wanted);
            if (isWanted && found != null) {
                throw problem("the section " + wanted + " occurs twice");
            }
            expect('{');
            List<Entry> entries = new ArrayList<>();
            while (tokens.ttype != '}') {
                entries.add(entry(isWanted));
            }
            advance();
            expect(';');
            found = isWanted ? entries : found;
        }
        if (found == null) {
            throw new SaslSetupException("it has no section " + wanted + ", see sasl.jaas.section");
        }
        return found;
    }

    private Entry entry(boolean isWanted) throws SaslSetupException {
        String module = text("a login module or '}'");
        if (tokens.sval == null || !FLAGS.contains(tokens.sval.toLowerCase(Locale.ROOT))) {
            throw problem("expected 'required' after the login module");
        }
        advance();
        Map<String, String> options = new LinkedHashMap<>();
        while (tokens.ttype != ';') {
            String key = text("an option or ';'");
            expect('=');
            String value = tokens.sval;
            if (value == null) {
                throw problem("expected a value in quotes");
            }
            options.put(key, isWanted ? expanded(value) : value);
            advance();
        }
        advance();
        return new Entry(module, options);
    }

    private String expanded(String value) throws SaslSetupException {
        StringBuilder result = new StringBuilder();
        int done = 0;
        for (int open = value.indexOf("${"); open >= 0; open = value.indexOf("${", done)) {
            int close = value.indexOf('}', open);
            if (close < 0) {
                break;
            }
            String replacement = properties.apply(value.substring(open + 2, close));
            if (replacement == null) {
                throw problem("a value has ${...} with a system property that is not set");
            }
            result.append(value, done, open).append(replacement);
            done = close + 1;
        }
        return result.append(value, done, value.length()).toString();
    }

    private String text(String expected) throws SaslSetupException {
        String text = tokens.sval;
        if (text == null) {
            throw problem("expected " + expected);
        }
        advance();
        return text;
    }

    private void expect(char sign) throws SaslSetupException {
        if (tokens.ttype != sign) {
            throw problem("expected '" + sign + "'");
        }
        advance();
    }

    private void advance() {
        try {
            tokens.nextToken();
        } catch (IOException e) {
            throw new UncheckedIOException("a text in memory can't be read", e);
        }
    }

    private SaslSetupException problem(String what) {
        return new SaslSetupException("line " + tokens.lineno() + ": " + what);
    }
}
