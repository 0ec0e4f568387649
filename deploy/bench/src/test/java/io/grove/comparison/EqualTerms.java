package io.grove.comparison;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The conditions for a fair comparison: the same number of members, and writes that are fsynced before they are
 * acknowledged. All systems fsync by default, and Grove has no setting to disable it.
 */
final class EqualTerms {
    /**
     * Matches etcd's and ZooKeeper's settings that disable fsync (as flag, variable or file line), and the library that
     * disables it for any process.
     */
    private static final Pattern NOT_DURABLE =
            Pattern.compile("(unsafe.no.fsync|forceSync\\s*=\\s*no|eatmydata)", Pattern.CASE_INSENSITIVE);

    private EqualTerms() {}

    /** Rejects a system that does not meet these conditions. */
    static void require(ComparedSystem system) throws Exception {
        int voters = system.voters();
        if (voters != system.memberIds().size()) {
            throw new IllegalStateException(system.name() + " has " + voters + " voting members");
        }
        for (String member : system.memberIds()) {
            requireDurable(
                    system.name() + " " + member,
                    settings(system.process(member).pid()));
        }
    }

    static void requireDurable(String who, String settings) {
        Matcher matcher = NOT_DURABLE.matcher(settings);
        if (matcher.find()) {
            throw new IllegalStateException(who + " does not force writes to disk: " + matcher.group());
        }
    }

    /** The settings of a process: its arguments, its environment, and the files that it was given. */
    private static String settings(long pid) throws IOException {
        Path process = Path.of("/proc", Long.toString(pid));
        String arguments = Files.readString(process.resolve("cmdline"), ISO_8859_1);
        StringBuilder all =
                new StringBuilder(arguments).append(Files.readString(process.resolve("environ"), ISO_8859_1));
        for (String argument : arguments.split("\0", -1)) {
            if (argument.endsWith(".cfg")) {
                all.append('\n').append(Files.readString(Path.of(argument), ISO_8859_1));
            }
        }
        return all.toString();
    }
}
