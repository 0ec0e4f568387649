package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Searching for the ID of a Ratis bug leads to its row on the page, to its correction, and to its test. */
class BugIdsTest {
    private static final Path PAGE = Path.of("../docs/internals/ratis.md");
    private static final Pattern CORRECTED = Pattern.compile("(?m)^\\| (RB-\\d+) \\|");
    private static final Pattern MENTION = Pattern.compile("\\b(RB-\\d+)\\b");

    @ParameterizedTest
    @ValueSource(strings = {"src/main/java", "src/test/java"})
    void theSourcesNameEveryCorrectedBugAndNoUnknownOne(Path sources) throws IOException {
        String page = Files.readString(PAGE);
        assertThat(ids(CORRECTED, page)).isNotEmpty();

        assertThat(mentionedBelow(sources))
                .as("the IDs in %s, compared with those of %s", sources, PAGE)
                .containsAll(ids(CORRECTED, page))
                .isSubsetOf(ids(MENTION, page));
    }

    private static Set<String> mentionedBelow(Path sources) throws IOException {
        Set<String> mentioned = new TreeSet<>();
        try (Stream<Path> files = Files.walk(sources)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                mentioned.addAll(ids(MENTION, Files.readString(file)));
            }
        }
        return mentioned;
    }

    private static Set<String> ids(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(id -> id.group(1)).collect(Collectors.toCollection(TreeSet::new));
    }
}
