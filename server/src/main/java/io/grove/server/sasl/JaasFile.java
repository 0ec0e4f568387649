package io.grove.server.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.security.URIParameter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;

/**
 * Reads one section of a JAAS file with the JDK's reader, as ZooKeeper does. The JDK's errors quote the file, which has
 * passwords, so neither their text nor the exceptions themselves are passed on.
 */
public final class JaasFile {
    private static final int BYTES_MAX = 4 << 20;

    /** What the JDK's reader puts in place of bytes that are not UTF-8. */
    private static final String REPLACEMENT = "\uFFFD";

    /** The part of a JDK syntax error that comes before any text from the file. */
    private static final Pattern EXPECTED =
            Pattern.compile("Configuration Error:\\s+(?:Line ([\\d,]+): )?expected \\[([^\\]]+)]");

    private JaasFile() {}

    /** One login module of a section. */
    public record Entry(String module, Map<String, String> options) {
        @Override
        public String toString() {
            return module;
        }
    }

    /** The entries of a section; never empty. */
    public static List<Entry> section(Path file, String name) throws SaslSetupException {
        requireReadable(file);
        AppConfigurationEntry[] modules = parse(file).getAppConfigurationEntry(name);
        if (modules == null) {
            throw new SaslSetupException("it has no section " + name + " with a login module, see sasl.jaas.section");
        }
        List<Entry> entries = new ArrayList<>();
        for (AppConfigurationEntry module : modules) {
            Map<String, String> options = new TreeMap<>();
            module.getOptions().forEach((key, value) -> options.put(key, String.valueOf(value)));
            if (options.toString().contains(REPLACEMENT)) {
                throw new SaslSetupException("an option is not UTF-8 text; save the file as UTF-8");
            }
            entries.add(new Entry(module.getLoginModuleName(), options));
        }
        return entries;
    }

    /** Rejects a file that is too large, or whose encoding the JDK's reader would report as a syntax error. */
    private static void requireReadable(Path file) throws SaslSetupException {
        try (InputStream in = Files.newInputStream(file)) {
            if (Files.size(file) > BYTES_MAX) {
                throw new SaslSetupException("it has more than " + BYTES_MAX + " bytes");
            }
            String start = new String(in.readNBytes(2), UTF_8);
            if (start.contains(REPLACEMENT) || start.contains("\0")) {
                throw new SaslSetupException(
                        "it has a byte order mark or is not UTF-8 text; save it as UTF-8 without a byte order mark");
            }
        } catch (IOException e) {
            throw new SaslSetupException(String.valueOf(e.getMessage()));
        }
    }

    private static Configuration parse(Path file) throws SaslSetupException {
        try {
            return Configuration.getInstance("JavaLoginConfig", new URIParameter(file.toUri()));
        } catch (NoSuchAlgorithmException e) {
            throw new SaslSetupException(problem(
                    e.getCause() == null ? "" : String.valueOf(e.getCause().getMessage())));
        } catch (IllegalArgumentException _) {
            throw new SaslSetupException("a value has ${} without the name of a system property");
        }
    }

    private static String problem(String message) {
        Matcher expected = EXPECTED.matcher(message);
        if (expected.lookingAt()) {
            String where = expected.group(1) == null ? "at its end" : "line " + expected.group(1);
            return where + ": expected [" + expected.group(2) + "]";
        } else if (message.contains("expand")) {
            return "a value has ${...} with a system property that is empty or not set";
        } else if (message.contains("control flag")) {
            return "expected 'required' after a login module";
        } else if (message.contains("multiple entries")) {
            return "a section occurs twice";
        }
        return "it is not in JAAS syntax";
    }
}
