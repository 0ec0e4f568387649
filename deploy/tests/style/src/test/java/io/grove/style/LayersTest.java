package io.grove.style;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each test class is in one test layer, and {@code mvn verify} stays quick but still tests each guarantee. */
class LayersTest {
    /**
     * Matches fixture calls that start several members. The member count follows the directory argument; anything but a
     * literal 1 counts as several.
     */
    private static final Pattern STARTS_SEVERAL =
            Pattern.compile("(TestEnsemble\\.(start|of)|new TestGroup)\\((\\([^()]*\\)|[^(),])+,(?!\\s*1\\s*[,)])"
                    + "|\\.joinMember(Of)?\\(|@GroveTest\\(members = [^1]");

    private static final Pattern STARTS_PROCESSES = Pattern.compile("\\bDistribution\\.");
    private static final Pattern CLASS_TAG = Pattern.compile("(?m)^@Tag\\(\"(\\w+)\"\\)");
    private static final Pattern NAMED_TEST = Pattern.compile("`(\\w+(Test|IT))`");
    private static final Pattern TEST_CLASS = Pattern.compile("(?<![*\\w])[A-Z][a-z]\\w*(Test|IT)\\b");

    private static final List<Source> SOURCES = Repository.FILES.stream()
            .filter(file -> file.toString().matches(".*/src/test/java/.*\\.java"))
            .map(Source::of)
            .toList();

    /** A file of test code, and the tags of its class. */
    private record Source(Path file, String name, List<String> tags, String code) {
        static Source of(Path file) {
            String text = Repository.read(file);
            return new Source(
                    file,
                    file.getFileName().toString().replace(".java", ""),
                    CLASS_TAG.matcher(text).results().map(tag -> tag.group(1)).toList(),
                    SourceText.codeOnly(text));
        }

        boolean isRunBySurefire() {
            return name.endsWith("Test") && !name.endsWith("FuzzTest");
        }

        boolean isRunByVerify() {
            return (isRunBySurefire() && tags.isEmpty()) || name.equals("DemoIT");
        }

        boolean uses(Source other) {
            return Pattern.compile("\\b" + other.name + "\\b").matcher(code).find();
        }

        @Override
        public String toString() {
            return Repository.ROOT.relativize(file).toString();
        }
    }

    @Test
    void eachClassIsInOneLayer() {
        assertThat(SOURCES)
                .filteredOn(source -> source.code().contains("@Tag("))
                .isNotEmpty()
                .allSatisfy(source -> {
                    assertThat(source.code()).as("tag the class, not a method").containsOnlyOnce("@Tag(");
                    assertThat(source.name()).matches(name -> source.isRunBySurefire() || name.endsWith("IT"));
                    assertThat(source.tags()).containsExactly(source.isRunBySurefire() ? "ensemble" : "long");
                });
    }

    /** The build runs only the fuzz methods of a fuzz test class. */
    @Test
    void fuzzClassesHaveNoOtherTests() {
        assertThat(SOURCES)
                .filteredOn(source -> source.name().endsWith("FuzzTest"))
                .isNotEmpty()
                .noneMatch(source -> source.code().matches("(?s).*@(Parameterized)?Test\\b.*"));
    }

    @Test
    void onlyTaggedTestsStartSeveralMembers() {
        assertThat(testsThatCall(STARTS_SEVERAL))
                .isNotEmpty()
                .filteredOn(Source::isRunByVerify)
                .as("give the class @Tag(\"ensemble\"), or use one member")
                .isEmpty();
    }

    @Test
    void onlyProcessTestsStartTheDistribution() {
        assertThat(testsThatCall(STARTS_PROCESSES))
                .isNotEmpty()
                .filteredOn(Source::isRunBySurefire)
                .as("name the class *IT")
                .isEmpty();
    }

    @Test
    void mavenVerifyTestsEachGuarantee() {
        Set<String> quick =
                SOURCES.stream().filter(Source::isRunByVerify).map(Source::name).collect(toSet());
        assertThat(promises())
                .hasSizeGreaterThan(20)
                .filteredOn(promise -> testsIn(promise).noneMatch(quick::contains))
                .as("name a test that `mvn verify` runs")
                .isEmpty();
    }

    @Test
    void testsNamedByGuaranteesExist() {
        assertThat(promises().flatMap(LayersTest::testsIn))
                .isSubsetOf(SOURCES.stream().map(Source::name).toList());
    }

    @Test
    void ciStagesRunEachLongTestAndNameOnlyExistingTests() {
        List<String> named = Repository.FILES.stream()
                .filter(file -> file.startsWith(Repository.ROOT.resolve(".ci/stages")))
                .flatMap(file -> TEST_CLASS.matcher(Repository.read(file)).results())
                .map(MatchResult::group)
                .toList();
        assertThat(named).isSubsetOf(SOURCES.stream().map(Source::name).toList());
        assertThat(SOURCES)
                .filteredOn(source -> source.tags().contains("long"))
                .extracting(Source::name)
                .isNotEmpty()
                .isSubsetOf(named);
    }

    /** Finds the test classes that match {@code call}, directly or through a helper in their package. */
    private static Stream<Source> testsThatCall(Pattern call) {
        List<Source> callers = SOURCES.stream()
                .filter(source -> !source.name().equals("TestEnsemble"))
                .filter(source -> call.matcher(source.code()).find())
                .toList();
        return SOURCES.stream()
                .filter(source -> source.name().matches(".*(Test|IT)"))
                .filter(test -> callers.stream()
                        .filter(caller ->
                                caller.file().getParent().equals(test.file().getParent()))
                        .anyMatch(test::uses));
    }

    /** The rows of the first table on the guarantees page. */
    private static Stream<String> promises() {
        return Repository.read(Repository.ROOT.resolve("docs/reference/guarantees.md"))
                .lines()
                .dropWhile(line -> !line.startsWith("|---"))
                .skip(1)
                .takeWhile(line -> line.startsWith("|"));
    }

    private static Stream<String> testsIn(String promise) {
        return NAMED_TEST.matcher(promise).results().map(test -> test.group(1));
    }
}
