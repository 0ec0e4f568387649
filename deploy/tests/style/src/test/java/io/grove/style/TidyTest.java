package io.grove.style;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks every file in the repository against style rules that no compiler enforces. */
class TidyTest {

    private static final int TEST_FILE_LINES_MAX = 600;
    private static final int FUNCTION_LINES_MAX = 60;
    private static final int COLUMNS_MAX = 120;

    private static final String NOWHERE = "";
    private static final String MEASURING =
            "|deploy/bench/(Handover|History|Policy).java|deploy/helm/tests/runner/Witness.java|deploy/tests/site/.*";
    private static final String OWN_CLOCK =
            ".*/io/grove/(server/time|client|cli|ensemble|migration|tools|deploy|bench)/.*" + MEASURING;
    /** These tests sleep only to give a simulated network its latency. */
    private static final String SIMULATING_LATENCY = "|ratis-statemachine/reproductions/.*/Rb(19|21)\\w+.java";

    private static final String MAY_SLEEP =
            ".*/src/main/.*/io/grove/(cli|ensemble|migration|tools|deploy|bench)/.*" + MEASURING + SIMULATING_LATENCY;

    /**
     * Matches paths outside the client library. The library must not use the JDK's shared timer thread, because the
     * application can block it.
     */
    private static final String OUTSIDE_LIBRARY = "(?!client/(spring/)?src/main/).*";

    /** A pattern that may occur in the code of the allowed paths only, and what to write instead. */
    private record Ban(String pattern, String allowedPaths, String instead) {}

    private static final List<Ban> BANS = List.of(
            new Ban("\\bThread\\.sleep\\b", MAY_SLEEP, "await a condition (tests), or io.grove.server.time"),
            new Ban("\\bTimeUnit\\.\\w+\\.sleep\\b", MAY_SLEEP, "await a condition"),
            new Ban("\\bSystem\\.(currentTimeMillis|nanoTime)\\b", OWN_CLOCK, "io.grove.server.time.Ticker"),
            new Ban("\\b(Instant\\.now|Clock\\.system\\w+)\\(", OWN_CLOCK, "io.grove.server.time.Ticker"),
            new Ban("\\bnew (Timer|Date)\\(", NOWHERE, "io.grove.server.time.Scheduler, java.time"),
            new Ban("\\b(delayedExecutor|orTimeout|completeOnTimeout)\\(", OUTSIDE_LIBRARY, "a private timer"),
            new Ban("\\bnew Socket\\(\\)", "(?!.*/src/main/).*", "new Socket(Proxy.NO_PROXY)"),
            new Ban("\\.printStackTrace\\(", NOWHERE, "log the exception as SLF4J's last argument"),
            new Ban("@[\\w.]*Disabled\\b", NOWHERE, "fix the test or delete it"),
            new Ban("\\borg\\.junit\\.jupiter\\.api\\.Assertions\\b", NOWHERE, "AssertJ"));

    private static final Pattern LEFTOVER = Pattern.compile("\\b(TO" + "DO|FIX" + "ME|XX" + "X)\\b");
    /** Matches a forbidden reference to a numbered row, such as A12, of a document that is not in the repository. */
    private static final Pattern CITATION =
            Pattern.compile("\\b[Ss]pecification,? (section )?[A-J]\\b|(\\(|/\\*\\* )[A-J]\\.?\\d{1,2}\\b");

    private static final Pattern PUBLIC_TYPE =
            Pattern.compile("(?m)^public\\s+(?:[a-z-]+\\s+)*(?:class|interface|record|enum|@interface)\\s+(\\w+)");

    /**
     * Only test files have a length limit. Main code has a limit on parameters instead, in {@code ArchitectureTest}.
     */
    @Test
    void testFilesAreShort() {
        report(
                "split the class",
                problems -> forEach(".java", (path, text) -> {
                    long lines = text.lines().count();
                    if (path.contains("/src/test/") && lines > TEST_FILE_LINES_MAX) {
                        problems.add("%s: %d lines, at most %d".formatted(path, lines, TEST_FILE_LINES_MAX));
                    }
                }));
    }

    @Test
    void functionsAreShort() {
        report(
                "split the function",
                problems -> forEach(".java", (path, text) -> {
                    for (SourceText.Function function : SourceText.functions(text)) {
                        if (function.lines() > FUNCTION_LINES_MAX) {
                            problems.add("%s:%d: %s has %d lines, at most %d"
                                    .formatted(
                                            path,
                                            function.firstLine(),
                                            function.name(),
                                            function.lines(),
                                            FUNCTION_LINES_MAX));
                        }
                    }
                }));
    }

    @Test
    void bannedCallsAreNotMade() {
        report(
                "use what is named instead",
                problems -> forEach(".java", (path, text) -> {
                    String code = SourceText.codeOnly(text);
                    for (Ban ban : BANS) {
                        Matcher matcher = Pattern.compile(ban.pattern()).matcher(code);
                        while (!path.matches(ban.allowedPaths()) && matcher.find()) {
                            problems.add("%s:%d: %s -> %s"
                                    .formatted(path, lineAt(code, matcher.start()), matcher.group(), ban.instead()));
                        }
                    }
                }));
    }

    @Test
    void noTodoMarkersRemain() {
        report(
                "do it, or file an issue",
                problems -> forEach(".java .proto .xml .yaml .yml .sh", (path, text) -> {
                    Matcher matcher = LEFTOVER.matcher(text);
                    while (matcher.find()) {
                        problems.add("%s:%d: %s".formatted(path, lineAt(text, matcher.start()), matcher.group()));
                    }
                }));
    }

    @Test
    void commentsCiteNoExternalSpecification() {
        report(
                "state the rule itself",
                problems -> forEach(".java .proto .txt .md .sh", (path, text) -> {
                    Matcher matcher = CITATION.matcher(text);
                    while (matcher.find()) {
                        problems.add("%s:%d: %s".formatted(path, lineAt(text, matcher.start()), matcher.group()));
                    }
                }));
    }

    @Test
    void linesAreNarrowAndWithoutTabs() {
        report(
                "reformat",
                problems -> forEach(".java .proto .xml .yaml .yml .sh .md", (path, text) -> {
                    boolean narrow = path.matches(".*\\.(java|proto|sh)");
                    String[] lines = text.split("\n", -1);
                    for (int i = 0; i < lines.length; i++) {
                        if (lines[i].indexOf('\t') >= 0) {
                            problems.add("%s:%d: a tab".formatted(path, i + 1));
                        }
                        if (narrow && lines[i].length() > COLUMNS_MAX && !lines[i].startsWith("import ")) {
                            problems.add("%s:%d: %d columns, at most %d"
                                    .formatted(path, i + 1, lines[i].length(), COLUMNS_MAX));
                        }
                    }
                }));
    }

    @Test
    void publicTypesHaveJavadoc() {
        report(
                "say what it is responsible for",
                problems -> forEach(".java", (path, text) -> {
                    String code = SourceText.codeOnly(text);
                    Matcher matcher = PUBLIC_TYPE.matcher(code);
                    while (matcher.find()) {
                        int afterImports = code.lastIndexOf(';', matcher.start()) + 1;
                        if (!text.substring(afterImports, matcher.start()).contains("/**")) {
                            problems.add("%s: public type %s has no Javadoc".formatted(path, matcher.group(1)));
                        }
                    }
                }));
    }

    @Test
    void testClassesHaveNamesThatAreRun() {
        report(
                "name it *Test or *IT (or *Tck when others inherit it)",
                problems -> forEach(".java", (path, text) -> {
                    boolean hasTests = Pattern.compile("@(Test|TestFactory|ParameterizedTest|RepeatedTest)\\b")
                            .matcher(SourceText.codeOnly(text))
                            .find();
                    if (hasTests && !path.matches(".*(Test|IT|Tck)\\.java")) {
                        problems.add(path + ": holds tests that no plugin runs");
                    }
                }));
    }

    @Test
    void protosAreKnownToBuf() {
        String config = Repository.read(Repository.ROOT.resolve("buf.yaml"));
        report(
                "add its directory to modules in buf.yaml",
                problems -> forEach(".proto", (path, text) -> {
                    String module = path.replaceFirst("/src/main/proto/.*", "/src/main/proto");
                    if (path.contains("/src/main/proto/") && !config.contains("- path: " + module + "\n")) {
                        problems.add(path + ": not linted");
                    }
                }));
    }

    /** Surefire's forks race to create a missing working directory, and all but the first can fail. */
    @Test
    void forksWorkInDirectoriesThatExist() {
        report(
                "use ${project.build.directory} itself",
                problems -> forEach("pom.xml", (path, text) -> {
                    if (text.contains("<workingDirectory>${project.build.directory}/")) {
                        problems.add(path + ": names a working directory that a clean build does not have");
                    }
                }));
    }

    @Test
    void markdownHasOneTitleAndNoDeadLinks() {
        report(
                "repair the page",
                problems -> forEach(".md", (path, text) -> {
                    Markdown page = new Markdown(Repository.ROOT.resolve(path));
                    if (page.titles() != 1) {
                        problems.add("%s: %d titles (#), must be 1".formatted(path, page.titles()));
                    }
                    page.deadLinks().forEach(link -> problems.add("%s: dead link %s".formatted(path, link)));
                }));
    }

    @Test
    void theseChecksSeeTheRepository() {
        assertThat(Repository.FILES).hasSizeGreaterThan(30);
    }

    // ---- Plumbing ----

    private interface FileCheck {
        void look(String path, String text);
    }

    private interface Check {
        void run(List<String> problems);
    }

    private static void report(String remedy, Check check) {
        List<String> problems = new ArrayList<>();
        check.run(problems);
        assertThat(problems).as(remedy).isEmpty();
    }

    private static void forEach(String suffixes, FileCheck check) {
        for (Path file : Repository.FILES) {
            String path = Repository.ROOT.relativize(file).toString();
            if (Stream.of(suffixes.split(" ")).anyMatch(path::endsWith)) {
                check.look(path, Repository.read(file));
            }
        }
    }

    private static int lineAt(String text, int offset) {
        return (int) text.substring(0, offset).chars().filter(c -> c == '\n').count() + 1;
    }
}
