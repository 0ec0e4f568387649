package io.grove.server.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Checks documentation pages that are generated from code. */
public final class RepositoryFiles {
    private RepositoryFiles() {}

    /**
     * Asserts that a page contains the generated lines; {@code -Ddocs.print=true} writes them to {@code target}. A
     * failure shows only the lines that differ, because the page and the generated text have hundreds of lines.
     */
    public static void assertContains(String page, String generated) throws IOException {
        Path file = root().resolve(page);
        if (Boolean.getBoolean("docs.print")) {
            Files.writeString(Path.of("target", file.getFileName() + ".generated"), generated);
        }
        List<String> actual = Files.readAllLines(file);
        List<String> expected = generated.strip().lines().toList();
        if (Collections.indexOfSubList(actual, expected) < 0) {
            throw new AssertionError(difference(page, actual, expected));
        }
    }

    /** Describes the first place where the page departs from the generated lines, and lists those that it lacks. */
    private static String difference(String page, List<String> actual, List<String> expected) {
        int matching = 0;
        while (Collections.indexOfSubList(actual, expected.subList(0, matching + 1)) >= 0) {
            matching++;
        }
        int index = Collections.indexOfSubList(actual, expected.subList(0, matching)) + matching;
        List<String> message = new ArrayList<>();
        message.add(page + ":" + (index + 1) + " differs from the table that the code generates.");
        message.add("The code has: " + expected.get(matching));
        message.add("The page has: " + (index < actual.size() ? actual.get(index) : "no more lines"));
        expected.stream()
                .skip(matching + 1L)
                .filter(line -> !actual.contains(line))
                .forEach(line -> message.add("The page also lacks: " + line));
        message.add("With -Ddocs.print=true, the test writes the whole table to the module's target directory.");
        return String.join("\n", message);
    }

    /** The directory of the checkout. */
    public static Path root() {
        Path directory = Path.of("").toAbsolutePath();
        while (!Files.isDirectory(directory.resolve(".mvn"))) {
            directory = directory.getParent();
        }
        return directory;
    }
}
