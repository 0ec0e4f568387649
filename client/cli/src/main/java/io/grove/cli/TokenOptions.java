package io.grove.cli;

import io.grove.api.internal.text.SavedText;
import io.grove.cli.file.UserPath;
import io.grove.client.TokenSource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The part of {@link ConnectionOptions} that selects the token source. */
final class TokenOptions {
    private static final String FILE = "GROVE_TOKEN_FILE";
    private static final String COMMAND = "GROVE_TOKEN_COMMAND";

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description = "A file with a token (JWT), which is read again for each use. Default: $GROVE_TOKEN_FILE")
    private @Nullable Path file;

    @Option(
            names = "--token-command",
            paramLabel = "COMMAND",
            description = "A shell command that prints your token. Default: $GROVE_TOKEN_COMMAND")
    private @Nullable String command;

    /** The token source, created once and shared by all clients of a command. */
    private @Nullable TokenSource source;

    /**
     * The token source from the flags or, if no credentials flag is given, from the environment variables.
     *
     * @param hasCredentials whether a flag names credentials
     * @throws IllegalArgumentException if mutually exclusive flags or variables are set
     */
    Optional<TokenSource> source(boolean hasCredentials, Map<String, String> variables) {
        if (source == null) {
            source = isGiven() ? ofFlags(hasCredentials) : hasCredentials ? null : ofVariables(variables);
        }
        return Optional.ofNullable(source);
    }

    /** Whether a flag names the token source. */
    boolean isGiven() {
        return file != null || command != null;
    }

    private TokenSource ofFlags(boolean hasCredentials) {
        if (hasCredentials || (file != null && command != null)) {
            throw new IllegalArgumentException(
                    "--token-file, --token-command, --auth and --auth-file are mutually exclusive");
        }
        if (file != null) {
            return ofFile(file);
        }
        if (command == null || command.isBlank()) {
            throw new IllegalArgumentException("--token-command is empty; it requires a command that prints a token");
        }
        return new TokenCommand(command);
    }

    private static @Nullable TokenSource ofVariables(Map<String, String> variables) {
        List<String> set = Stream.of(FILE, COMMAND, "GROVE_AUTH", "GROVE_AUTH_FILE")
                .filter(name -> !value(variables, name).isEmpty())
                .toList();
        if (!set.contains(FILE) && !set.contains(COMMAND)) {
            return null;
        }
        if (set.size() > 1) {
            throw new IllegalArgumentException(String.join(" and ", set) + " are mutually exclusive");
        }
        return set.contains(FILE)
                ? ofFile(UserPath.of(value(variables, FILE)))
                : new TokenCommand(value(variables, COMMAND));
    }

    /**
     * A variable's value without enclosing quotes. Quotes that belong to different words, as in {@code "a" "b"}, are
     * kept.
     */
    private static String value(Map<String, String> variables, String name) {
        String text = variables.getOrDefault(name, "").strip();
        String inner = SavedText.withoutQuotes(text);
        return inner.equals(text) || inner.indexOf(text.charAt(0)) >= 0 ? text : inner.strip();
    }

    private static TokenSource ofFile(Path file) {
        TokenSource reading = TokenSource.ofFile(file);
        return Files.exists(file) && !Files.isRegularFile(file) ? new ReadOnce(reading) : reading;
    }

    /** Caches the token from a pipe, which can be read only once. */
    private static final class ReadOnce implements TokenSource {
        private final TokenSource pipe;
        private @Nullable String token;

        ReadOnce(TokenSource pipe) {
            this.pipe = pipe;
        }

        @Override
        public synchronized String token() throws Exception {
            if (token == null) {
                token = pipe.token();
            }
            return token;
        }
    }
}
