package io.grove.migration.config;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The system properties with which ZooKeeper's scripts start a server. The shell scripts are read, never run.
 *
 * @param properties by name
 * @param names the names of all flags, such as {@code -javaagent} or {@code -Dfile.encoding}, even if only a shell
 *     could compute their values
 * @param origins where they were read
 * @param doubts one sentence for each thing that only a shell could compute
 */
public record JvmFlags(Map<String, String> properties, Set<String> names, List<String> origins, List<String> doubts) {
    /** The flag that opens a port for JMX. */
    public static final String JMX_PORT = "-Dcom.sun.management.jmxremote.port";

    /** The scripts that may set JVM flags, in the order in which {@code zkEnv.sh} reads them. */
    private static final List<String> FILES = List.of("zookeeper-env.sh", "java.env");

    private static final List<String> VARIABLES = List.of("SERVER_JVMFLAGS", "JVMFLAGS");
    private static final List<String> KEYWORDS = List.of("if", "case", "for", "while", "source", ".", "eval");
    private static final int BYTES_MAX = 1 << 20;
    private static final Pattern ASSIGNMENT = Pattern.compile("([A-Za-z_]\\w*+)(\\+?)=");
    private static final Pattern REFERENCE = Pattern.compile("\\$(?:(\\w++)|\\{(\\w++)(?::?-([^{}$`\\n]*+))?})");

    /** Represents text that only a shell could compute. */
    private static final char UNKNOWN = '\0';

    /** Reads the scripts next to a config file, if they exist. */
    public static JvmFlags beside(Path config) throws IOException {
        Shell shell = new Shell();
        Path directory = config.toAbsolutePath().resolveSibling("");
        VARIABLES.forEach(name -> shell.variables.put(name, ""));
        shell.variables.put("ZOOCFGDIR", directory.toString());
        List<String> origins = new ArrayList<>();
        List<String> doubts = new ArrayList<>();
        for (String name : FILES) {
            Path file = config.resolveSibling(name);
            if (Files.isRegularFile(file)) {
                origins.add(file.toString());
                if (!shell.read(text(file))) {
                    doubts.add(file
                            + " has conditionals, includes or unclosed quotes, which this check does not evaluate");
                }
            }
        }
        StringBuilder flags = new StringBuilder();
        VARIABLES.forEach(name -> flags.append(shell.variables.get(name)).append(' '));
        // zkServer.sh turns this variable into the flag.
        if (!shell.variables.getOrDefault("JMXPORT", "").isEmpty()) {
            flags.append(JMX_PORT);
        }
        return of(flags.toString(), origins, doubts);
    }

    private static String text(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(BYTES_MAX + 1);
            if (bytes.length > BYTES_MAX) {
                throw new IOException(file + " has more than " + BYTES_MAX + " bytes");
            }
            // As in a shell, a comment in another encoding is no error.
            return new String(bytes, StandardCharsets.UTF_8).replace("\r\n", "\n");
        }
    }

    /** Parses space-separated flags, as shown in a process list. */
    public static JvmFlags of(String flags, String origin) {
        return of(flags, List.of(origin), new ArrayList<>());
    }

    private static JvmFlags of(String flags, List<String> origins, List<String> doubts) {
        Map<String, String> properties = new TreeMap<>();
        Set<String> names = new TreeSet<>();
        for (String flag : flags.split("\\s+", -1)) {
            names.add(flag.split("[=:]", 2)[0]);
            String[] parts = flag.split("=", 2);
            if (parts[0].indexOf(UNKNOWN) >= 0 && (parts[0].startsWith("-D") || !parts[0].startsWith("-"))) {
                doubts.add("some flags come from a variable or a command that this check cannot compute");
            } else if (flag.startsWith("-D") && flag.indexOf(UNKNOWN) >= 0) {
                if (ZooSettings.isRelevant(parts[0].substring(2))) {
                    doubts.add(parts[0] + " has a value that only a shell can compute");
                }
            } else if (flag.startsWith("-D")) {
                properties.put(parts[0].substring(2), parts.length > 1 ? parts[1] : "");
            }
        }
        return new JvmFlags(
                properties, names, origins, doubts.stream().distinct().toList());
    }

    /** Evaluates a script's assignments, including quotes, comments and variables. */
    private static final class Shell {
        private final Map<String, String> variables = new HashMap<>();
        private String text = "";
        private int at;
        private boolean isSimple;

        /**
         * The remaining budget for variable expansion, so that a few lines cannot fill the memory by repeatedly
         * doubling a variable.
         */
        private int charsLeft = 16 * BYTES_MAX;

        /**
         * Evaluates the script's assignments. Returns false if the script may also change variables in ways that are
         * not evaluated here.
         */
        boolean read(String script) {
            text = script;
            at = 0;
            isSimple = true;
            boolean isFirst = true;
            while (at < text.length()) {
                char c = text.charAt(at);
                if (c == '#') {
                    int end = text.indexOf('\n', at);
                    at = end < 0 ? text.length() : end;
                } else if (isSeparator(c)) {
                    isFirst |= c == '\n' || c == ';' || c == '&' || c == '|';
                    isSimple &= c != '&' && c != '|';
                    at++;
                } else {
                    readWord(isFirst);
                    isFirst = false;
                }
            }
            return isSimple;
        }

        private void readWord(boolean isFirst) {
            Matcher assignment = ASSIGNMENT.matcher(text).region(at, text.length());
            if (assignment.lookingAt()) {
                at = assignment.end();
                String before =
                        assignment.group(2).isEmpty() ? "" : spent(variables.getOrDefault(assignment.group(1), ""));
                variables.put(assignment.group(1), before + word());
            } else if (KEYWORDS.contains(word()) && isFirst) {
                isSimple = false;
            }
        }

        private static boolean isSeparator(char c) {
            return Character.isWhitespace(c) || c == ';' || c == '&' || c == '|';
        }

        private String word() {
            StringBuilder word = new StringBuilder();
            char quote = ' ';
            while (at < text.length() && (quote != ' ' || !isSeparator(text.charAt(at)))) {
                char c = text.charAt(at++);
                if ((c == '"' || c == '\'') && (quote == ' ' || quote == c)) {
                    quote = quote == c ? ' ' : c;
                } else if (quote != '\'' && c == '\\' && at < text.length()) {
                    char next = text.charAt(at++);
                    boolean isKept = quote == '"' && "$`\"\\\n".indexOf(next) < 0;
                    word.append(isKept ? "\\" : "").append(next == '\n' ? "" : String.valueOf(next));
                } else if (quote != '\'' && (c == '$' || c == '`')) {
                    word.append(expanded());
                } else {
                    word.append(c);
                }
            }
            isSimple &= quote == ' ';
            return word.toString();
        }

        private String expanded() {
            Matcher reference = REFERENCE.matcher(text).region(at - 1, text.length());
            if (!reference.lookingAt()) {
                return String.valueOf(UNKNOWN);
            }
            at = reference.end();
            return spent(valueOf(reference));
        }

        private String valueOf(MatchResult reference) {
            String value = variables.get(reference.group(reference.group(1) == null ? 2 : 1));
            if (value == null) {
                return String.valueOf(UNKNOWN);
            }
            return value.isEmpty() && reference.group(3) != null ? reference.group(3) : value;
        }

        private String spent(String value) {
            if (value.length() > charsLeft) {
                return String.valueOf(UNKNOWN);
            }
            charsLeft -= value.length();
            return value;
        }
    }
}
