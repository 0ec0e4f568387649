package io.grove.cli.context;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.grove.api.internal.text.HomeDirectory;
import io.grove.api.internal.text.NotUtf8Exception;
import io.grove.api.internal.text.SavedText;
import io.grove.cli.file.NewFile;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;

/**
 * The file with a user's contexts (named connections): properties such as {@code prod.servers=...}, and
 * {@code current=prod}.
 *
 * @param path the file's location
 */
public record ContextFile(Path path) {
    /** A change of all contexts. */
    public interface Change {
        /** Returns the changed contexts. */
        Contexts apply(Contexts before) throws ContextException;
    }

    /** The user's contexts file, in the XDG configuration directory of this environment. */
    public static ContextFile of(Map<String, String> environment) throws ContextException {
        return find(environment)
                .orElseThrow(() -> new ContextException("contexts need a directory: set HOME or XDG_CONFIG_HOME"));
    }

    /** The user's contexts file; empty for a user without a home directory. */
    static Optional<ContextFile> find(Map<String, String> environment) {
        // The XDG specification requires ignoring a relative path.
        return Optional.of(Path.of(environment.getOrDefault("XDG_CONFIG_HOME", "")))
                .filter(Path::isAbsolute)
                .or(() -> HomeDirectory.of(environment).map(home -> home.resolve(".config")))
                .map(directory -> new ContextFile(directory.resolve("grove").resolve("contexts.properties")));
    }

    /** All contexts; none when there is no file. */
    public Contexts read() throws ContextException {
        ContextLines lines = lines();
        return lines.check(lines.contexts());
    }

    private ContextLines lines() throws ContextException {
        // An inaccessible directory means no contexts, not an error: service accounts have a home such as /dev/null, or
        // inherit the home of the user who started them.
        if (!Files.exists(path.resolveSibling(".").normalize(), NOFOLLOW_LINKS)
                || Files.notExists(path, NOFOLLOW_LINKS)) {
            return new ContextLines(path, "");
        }
        try {
            return new ContextLines(path, SavedText.of(Files.readAllBytes(path)));
        } catch (NotUtf8Exception _) {
            throw new ContextException(path + " is damaged: it " + NotUtf8Exception.PROBLEM);
        } catch (NoSuchFileException e) {
            throw new ContextException("cannot read " + path + ": it is a link to a file that does not exist");
        } catch (IOException e) {
            throw new ContextException("cannot read " + path + ": " + reason(e));
        }
    }

    private static String reason(IOException e) {
        return e.getMessage() + (e instanceof AccessDeniedException ? ": permission denied" : "");
    }

    /** Changes the file under a lock, so that concurrent changes by several processes all take effect. */
    public Contexts change(Change change) throws ContextException {
        try {
            Path directory = path.resolveSibling(".").normalize();
            Files.createDirectories(directory);
            try (FileChannel lock = FileChannel.open(
                    directory.resolve("contexts.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                var _ = lock.lock();
                ContextLines lines = lines();
                Contexts after = lines.check(change.apply(lines.contexts()));
                String text = text(after);
                // Preserves a symbolic link by replacing its target.
                Path file = Files.exists(path) ? path.toRealPath() : path;
                new NewFile(file).replace(text);
                return after;
            }
        } catch (UncheckedIOException e) {
            throw new ContextException(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw new ContextException(
                    "cannot write " + path + ": " + reason(e) + "; set XDG_CONFIG_HOME to use another directory");
        }
    }

    private static String text(Contexts contexts) throws IOException {
        Properties lines = new Properties();
        lines.setProperty(ContextLines.CURRENT, contexts.current());
        lines.setProperty(ContextLines.PREVIOUS, contexts.previous());
        contexts.all()
                .forEach((name, context) ->
                        context.values().forEach((option, value) -> lines.setProperty(name + "." + option, value)));
        StringWriter text = new StringWriter();
        lines.store(text, null);
        // Removes the timestamp comment that Properties.store adds, and sorts the keys.
        return text.toString()
                .lines()
                .filter(line -> !line.startsWith("#"))
                .sorted()
                .collect(Collectors.joining("\n", "# Connections of grove; 'grove context' changes them.\n", "\n"));
    }
}
