package io.grove.ensemble;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Starts a command on Windows, in a JVM with the flags that {@code grove.cmd} has given to this JVM. The batch file is
 * not run again: its process would stay as the JVM's parent and be killed instead of the JVM, and it would interpret
 * characters such as {@code &} in the arguments.
 */
final class WindowsJvm {
    private static final String MAIN_CLASS = "io.grove.tools.GroveMain";

    /**
     * Environment variables with JVM flags. The child does not get them, because the flags that it inherits already
     * include their content.
     */
    private static final List<String> FLAG_VARIABLES =
            List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    private WindowsJvm() {}

    static ProcessBuilder command(Path script, List<String> arguments) {
        List<String> line = new ArrayList<>();
        line.add(Path.of(System.getProperty("java.home"), "bin", "java.exe").toString());
        line.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        if (arguments.getFirst().equals("server")) {
            line.addAll(memberFlags(script));
        }
        line.addAll(List.of("-cp", System.getProperty("java.class.path"), MAIN_CLASS));
        line.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(line);
        FLAG_VARIABLES.forEach(builder.environment()::remove);
        // This variable holds the parent's command line, which WindowsArguments would compare with the child's
        // arguments.
        builder.environment().remove("GROVE_COMMAND_LINE");
        return builder;
    }

    /** The flags that {@code grove.cmd} adds for a member. */
    private static List<String> memberFlags(Path script) {
        Path logConfig = script.resolveSibling("../conf/logback.xml").normalize();
        List<String> flags =
                new ArrayList<>(List.of("-XX:+ExitOnOutOfMemoryError", "-Dlogback.configurationFile=" + logConfig));
        String userFlags =
                System.getenv().getOrDefault("GROVE_SERVER_JAVA_OPTS", "").strip();
        if (!userFlags.isEmpty()) {
            flags.addAll(List.of(userFlags.split("\\s+", -1)));
        }
        return flags;
    }
}
