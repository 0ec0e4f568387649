package io.grove.style;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parses the headings, anchors and links of a Markdown page. */
public final class Markdown {

    private static final Pattern FENCED = Pattern.compile("(?ms)^ *(```|~~~).*?^ *\\1 *$");
    private static final Pattern INLINE_CODE = Pattern.compile("`[^`\\n]*`");
    private static final Pattern HEADING = Pattern.compile("(?m)^(#{1,6}) +(.+?) *#* *$");
    private static final Pattern ANCHOR = Pattern.compile("<a (?:id|name)=\"([^\"]+)\"");
    private static final Pattern LINK =
            Pattern.compile("\\]\\(<?([^)\\s>]+)>?(?:\\s+\"[^\"]*\")?\\)|(?m:^ {0,3}\\[[^\\]]+\\]: +(\\S+))");
    private static final Pattern ELSEWHERE = Pattern.compile("[a-zA-Z][a-zA-Z+.-]*:.*|//.*");

    private final Path file;
    private final String unfenced;

    /** Reads a page. */
    public Markdown(Path file) {
        this.file = file;
        this.unfenced = FENCED.matcher(Repository.read(file)).replaceAll("");
    }

    int titles() {
        return (int) HEADING.matcher(unfenced)
                .results()
                .filter(heading -> heading.group(1).length() == 1)
                .count();
    }

    /** The page's code blocks and inline code spans. */
    List<String> code() {
        return Stream.of(FENCED.matcher(Repository.read(file)), INLINE_CODE.matcher(unfenced))
                .flatMap(Matcher::results)
                .map(MatchResult::group)
                .toList();
    }

    /** The links that lead to no file or heading. */
    public List<String> deadLinks() {
        return links().stream().filter(link -> isDead(file, link)).toList();
    }

    /** The links into the repository, as they are written. */
    List<String> links() {
        List<String> links = new ArrayList<>();
        Matcher matcher = LINK.matcher(INLINE_CODE.matcher(unfenced).replaceAll(""));
        while (matcher.find()) {
            String link = matcher.group(1) != null ? matcher.group(1) : matcher.group(2);
            if (!ELSEWHERE.matcher(link).matches()) {
                links.add(link);
            }
        }
        return links;
    }

    /** Whether a link, written in the given file, leads to no file or to no heading. */
    static boolean isDead(Path file, String link) {
        int hash = link.indexOf('#');
        String path = hash < 0 ? link : link.substring(0, hash);
        String anchor = hash < 0 ? "" : link.substring(hash + 1);
        Path target = path.isEmpty() ? file : file.resolveSibling(path);
        if (!Files.exists(target)) {
            return true;
        }
        boolean isPage = target.toString().endsWith(".md");
        return isPage && !anchor.isEmpty() && !new Markdown(target).anchors().contains(anchor);
    }

    /**
     * The page's anchors. Headings are converted as on common Git hosts: lower case, dashes, numbered when repeated.
     */
    private Set<String> anchors() {
        Set<String> anchors = new HashSet<>();
        Map<String, Integer> seen = new HashMap<>();
        HEADING.matcher(unfenced).results().forEach(heading -> {
            String slug = heading.group(2)
                    .replaceAll("\\]\\([^)]*\\)", "")
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("[^\\p{L}\\p{N}\\s_-]", "")
                    .replaceAll("\\s", "-");
            int times = seen.merge(slug, 1, Integer::sum);
            anchors.add(times == 1 ? slug : slug + "-" + (times - 1));
        });
        ANCHOR.matcher(unfenced).results().forEach(anchor -> anchors.add(anchor.group(1)));
        return anchors;
    }
}
