package io.grove.server.endpoint.zookeeper;

import static java.util.Map.entry;

import io.grove.api.internal.text.Escapes;
import io.grove.server.config.ZooKeeperSettings;
import io.grove.server.endpoint.EndpointServices;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The questions of monitoring: a client connects, sends a word of four letters and nothing else, and is answered with
 * text. What they answer is described in ZooKeeper's administrator's guide. Thread-safe; some answers look at
 * everything that there is.
 */
final class FourLetterWords {
    private static final String ALL = "*";
    private static final String NOT_SERVING = "This ZooKeeper instance is not currently serving requests\n";

    /** Clients and scripts of ZooKeeper ask these themselves, so no list leaves them out there either. */
    private static final Set<String> ALWAYS = Set.of("srvr", "isro");

    /** Probes, whose answers take no time: they must not wait behind those that do. */
    private static final Set<String> PROBES = Set.of("ruok", "isro");

    private final Map<String, Supplier<String>> answers;
    private final Set<String> allowed;

    FourLetterWords(EndpointServices services, Connections connections) {
        ServerReport server = new ServerReport(services, connections);
        SessionReport sessions = new SessionReport(services.core(), connections);
        Supplier<Boolean> isServing = services.core()::isInContact;
        allowed = Set.copyOf(services.config().get(ZooKeeperSettings.WORDS));
        answers = Map.ofEntries(
                entry("ruok", () -> "imok"),
                entry("envi", server::environment),
                entry("isro", () -> isServing.get() ? "rw" : "ro"),
                entry("srvr", whenServing(isServing, server::summary)),
                entry("stat", whenServing(isServing, () -> server.summaryWith(sessions.connections(true)))),
                entry("mntr", whenServing(isServing, server::metrics)),
                entry("conf", whenServing(isServing, server::configuration)),
                entry("dirs", whenServing(isServing, server::folderSizes)),
                entry("cons", whenServing(isServing, () -> sessions.connections(false))),
                entry("dump", whenServing(isServing, sessions::all)),
                entry("wchs", whenServing(isServing, sessions::watchSummary)),
                entry("wchc", whenServing(isServing, sessions::watchesBySession)),
                entry("wchp", whenServing(isServing, sessions::watchesByPath)),
                entry("crst", whenServing(isServing, sessions::resetConnections)),
                entry("srst", whenServing(isServing, server::reset)));
    }

    private static Supplier<String> whenServing(Supplier<Boolean> isServing, Supplier<String> answer) {
        return () -> isServing.get() ? answer.get() : NOT_SERVING;
    }

    /** The word that the first bytes of a connection spell; null if they say how long a frame is. */
    @Nullable String word(int firstBytes) {
        String word =
                new String(ByteBuffer.allocate(Integer.BYTES).putInt(firstBytes).array(), StandardCharsets.US_ASCII);
        return answers.containsKey(word) ? word : null;
    }

    /** Whether a word asks only if the member is well, which may be answered on any thread. */
    boolean isProbe(String word) {
        return PROBES.contains(word);
    }

    /** The answer to a word. Paths in it can contain no line feed or tab, but other characters that mislead. */
    String answer(String word) {
        return allowed.contains(ALL) || allowed.contains(word) || ALWAYS.contains(word)
                ? Escapes.LOG.lines(answers.getOrDefault(word, () -> "").get())
                : word + " is not executed because it is not in the whitelist.\n";
    }
}
