package io.grove.cli.context;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grove.api.internal.text.SavedText;
import io.grove.cli.file.NewFile;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The file with the contexts of a user: properties such as {@code prod.servers=...}, and {@code current=prod}. Values
 * that this version does not know are kept.
 *
 * @param path where it is
 */
public record ContextFile(Path path) {
    private static final String CURRENT = "current";
    private static final String PREVIOUS = "previous";

    /** A change of all contexts. */
    public interface Change {
        /** Returns the contexts after it. */
        Contexts apply(Contexts before) throws ContextException;
    }

    /** The file of the user with this environment, in the configuration folder of the XDG Base Directory rules. */
    public static ContextFile of(Map<String, String> environment) {
        String named = environment.getOrDefault("XDG_CONFIG_HOME", "");
        String home = environment.getOrDefault("HOME", "");
        // The rules say that a relative path is to be ignored.
        Path folder = named.startsWith("/")
                ? Path.of(named)
                : Path.of(home.isEmpty() ? System.getProperty("user.home", "") : home, ".config");
        return new ContextFile(folder.resolve("grove").resolve("contexts.properties"));
    }

    /** All contexts; none when there is no file. */
    public Contexts read() throws ContextException {
        Properties lines = new Properties();
        try (Reader in = SavedText.reader(Files.newInputStream(path))) {
            lines.load(in);
        } catch (NoSuchFileException e) {
            // There are no contexts yet.
        } catch (CharacterCodingException | IllegalArgumentException e) {
            throw new ContextException(path + " is damaged: correct or delete it");
        } catch (IOException e) {
            throw new ContextException("can't read " + path + ": " + e.getMessage());
        }
        SortedMap<String, Map<String, String>> values = new TreeMap<>();
        for (String key : lines.stringPropertyNames()) {
            int dot = key.lastIndexOf('.');
            if (dot > 0) {
                values.computeIfAbsent(key.substring(0, dot), name -> new HashMap<>())
                        .put(key.substring(dot + 1), lines.getProperty(key));
            }
        }
        SortedMap<String, Context> all = new TreeMap<>();
        values.forEach((name, of) -> all.put(name, new Context(name, of)));
        return new Contexts(all, lines.getProperty(CURRENT, ""), lines.getProperty(PREVIOUS, ""));
    }

    /** Changes the file; changes by several processes at once all take effect. */
    public Contexts change(Change change) throws ContextException {
        try {
            Path folder = path.resolveSibling(".").normalize();
            Files.createDirectories(folder);
            try (FileChannel lock = FileChannel.open(
                    folder.resolve("contexts.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                var unused = lock.lock();
                Contexts after = change.apply(read());
                String text = text(after);
                // A link to a file elsewhere stays one.
                Path file = Files.exists(path) ? path.toRealPath() : path;
                new NewFile(file).write(out -> {
                    out.write(text.getBytes(UTF_8));
                    return text;
                });
                return after;
            }
        } catch (UncheckedIOException e) {
            throw new ContextException(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw new ContextException("can't write " + path + ": " + e.getMessage());
        }
    }

    private static String text(Contexts contexts) throws IOException {
        Properties lines = new Properties();
        lines.setProperty(CURRENT, contexts.current());
        lines.setProperty(PREVIOUS, contexts.previous());
        contexts.all()
                .forEach((name, context) ->
                        context.values().forEach((option, value) -> lines.setProperty(name + "." + option, value)));
        StringWriter text = new StringWriter();
        lines.store(text, null);
        // Java adds the time, and has no order.
        return text.toString()
                .lines()
                .filter(line -> !line.startsWith("#"))
                .sorted()
                .collect(Collectors.joining("\n", "# Connections of grove; 'grove context' changes them.\n", "\n"));
    }
}
