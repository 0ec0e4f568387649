package io.grove.style;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * The index lists every page, and the pages and classes that texts mention exist. {@link TidyTest} checks the links in
 * pages.
 */
class DocsTest {

    private static final Path DOCS = Repository.ROOT.resolve("docs");
    private static final Path INDEX = DOCS.resolve("README.md");

    /** A page reference in a comment, message or alert: a path from the repository root, with an optional anchor. */
    private static final Pattern MENTION = Pattern.compile("\\bdocs/[\\w./-]+\\.md(#[\\w-]+)?");
    /** Python and TypeScript tools generate these directories, which may hold text from older commits. */
    private static final Pattern GENERATED = Pattern.compile("(^|/)(__pycache__|\\.\\w+_cache|\\.venv|dist)/");
    /** A name of several capitalized words that is neither a flag nor part of a pattern such as {@code *GoldenTest}. */
    private static final Pattern CLASS_NAME = Pattern.compile("(?<![\\w*-])(?:[A-Z][a-z0-9]+){2,}(?:IT)?(?![\\w*])");

    @Test
    void indexLinksToEveryPage() {
        List<Path> linked =
                new Markdown(INDEX).links().stream().map(DOCS::resolve).toList();
        assertThat(pagesBelow(DOCS))
                .isNotEmpty()
                .filteredOn(page -> !page.equals(INDEX) && !linked.contains(page))
                .as("add the page to %s", INDEX)
                .isEmpty();
    }

    @Test
    void mentionedPagesExist() throws IOException {
        List<String> dead = new ArrayList<>();
        for (Path file : Repository.FILES) {
            String path = Repository.ROOT.relativize(file).toString();
            if (Files.isRegularFile(file) && !GENERATED.matcher(path).find()) {
                MENTION.matcher(Files.readString(file, ISO_8859_1))
                        .results()
                        .map(MatchResult::group)
                        .filter(mention -> Markdown.isDead(DOCS, mention))
                        .forEach(mention -> dead.add(path + ": " + mention));
            }
        }
        assertThat(dead).as("name a page and a heading that exist").isEmpty();
    }

    /** The page about Ratis is left out, because it names the classes of Ratis. */
    @Test
    void classesThatInternalPagesNameExist() {
        Set<String> known = new HashSet<>();
        for (Path file : Repository.FILES) {
            if (file.toString().endsWith(".java")) {
                String code = SourceText.codeOnly(Repository.read(file));
                CLASS_NAME.matcher(code).results().map(MatchResult::group).forEach(known::add);
            }
        }
        List<Path> pages = new ArrayList<>(pagesBelow(DOCS.resolve("internals")));
        pages.remove(DOCS.resolve("internals/ratis.md"));
        pages.add(Repository.ROOT.resolve("CONTRIBUTING.md"));
        List<String> unknown = new ArrayList<>();
        for (Path page : pages) {
            new Markdown(page)
                    .code().stream()
                            .flatMap(code -> CLASS_NAME.matcher(code).results())
                            .map(MatchResult::group)
                            .filter(name -> !known.contains(name))
                            .forEach(name -> unknown.add(page.getFileName() + ": " + name));
        }
        assertThat(unknown).as("name a class that exists").isEmpty();
    }

    @Test
    void filesThatContributingNamesAreInTheirPackages() {
        assertThat(new Markdown(Repository.ROOT.resolve("CONTRIBUTING.md")).code())
                .filteredOn(code -> code.matches("`([a-z]+/)+[A-Z]\\w+`"))
                .isNotEmpty()
                .map(code -> code.replace("`", "") + ".java")
                .filteredOn(name -> Repository.FILES.stream().noneMatch(file -> file.endsWith(name)))
                .as("name the package in which the class is now")
                .isEmpty();
    }

    private static List<Path> pagesBelow(Path directory) {
        return Repository.FILES.stream()
                .filter(file -> file.startsWith(directory) && file.toString().endsWith(".md"))
                .toList();
    }
}
