package io.grove.machine;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.grove.command.ErrorCode;
import io.grove.command.Feature;
import io.grove.command.FeatureLevel;
import io.grove.tree.NodeKind;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Rejects a contender of Curator or kazoo that would take a lock beside an earlier contender, because its library does
 * not recognize the earlier one's name. Grove's libraries recognize all names, so their contenders need no check.
 *
 * <p>Only names exactly as the three libraries generate them count. Any other sequential znode may be no lock, or follow
 * unknown rules. The names decide the results of logged commands, so changing them needs a feature level.
 */
final class ContenderCheck {
    private static final Feature CHECK = new Feature("the check of a lock's contenders", FeatureLevel.ONE_HOLDER);

    private static final Pattern FOREIGN = Pattern.compile("(?:[0-9a-f]{32}__r?lock__"
            + "|_c_[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}-(?:lock-|latch-|__READ__|__WRIT__))[0-9]{10,}");

    private static final List<String> GROVE_PREFIXES =
            List.of("lock-", "candidate-", "latch-", "grove__lock__", "grove__rlock__", "__READ__", "__WRIT__");

    /** How the names of contenders begin. Each start is searched separately, so that no queue hides another. */
    private static final List<String> STARTS = Stream.of(
                    GROVE_PREFIXES, List.of("_c_"), List.of("0123456789abcdef".split("")))
            .flatMap(List::stream)
            .toList();

    /** Limits the work for each start, because all other writes wait for it. */
    private static final int SEARCHED_MAX = 1_000;

    private static final String SHARED = "shared ";

    /** A recipe of another library, with the markers before the sequence number by which it recognizes contenders. */
    private enum Recipe {
        KAZOO("kazoo's lock", List.of("__lock__", "__rlock__")),
        MUTEX("Curator's mutex", List.of("lock-")),
        LATCH("Curator's leader latch", List.of("latch-")),
        READ_WRITE("Curator's read-write lock", List.of("__READ__", "__WRIT__"));

        private final String title;

        @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
        private final List<String> markers;

        Recipe(String title, List<String> markers) {
            this.title = title;
            this.markers = markers;
        }

        boolean recognizes(String prefix) {
            return markers.stream().anyMatch(prefix::endsWith);
        }
    }

    private ContenderCheck() {}

    /** The reason why this new sequential znode may not join its siblings; null if it may. */
    static @Nullable Rejection rejection(Draft draft, ZnodePath path, Znode parent) {
        if (!draft.has(CHECK) || !FOREIGN.matcher(path.name()).matches()) {
            return null;
        }
        String prefix = prefix(path.name());
        for (Recipe recipe : Recipe.values()) {
            if (recipe.recognizes(prefix) && overlooksAny(recipe, isReader(prefix), parent)) {
                return Rejection.of(
                        ErrorCode.BAD_ARGUMENTS,
                        recipe.title + " would overlook an earlier contender for " + path.parent()
                                + ", and both would hold it: use one recipe and one naming for a path");
            }
        }
        return null;
    }

    private static boolean overlooksAny(Recipe recipe, boolean isReader, Znode parent) {
        for (String start : STARTS) {
            int searched = 0;
            for (Map.Entry<String, Znode> child : parent.children().entriesFrom(start)) {
                if (!child.getKey().startsWith(start) || searched++ == SEARCHED_MAX) {
                    break;
                }
                if (overlooks(recipe, isReader, child.getKey(), child.getValue())) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean overlooks(Recipe recipe, boolean isReader, String name, Znode earlier) {
        if (earlier.kind() != NodeKind.EPHEMERAL) {
            return false;
        }
        String prefix = prefix(name);
        if (recipe.recognizes(prefix) || (isReader && (isReader(prefix) || isGroveReader(prefix, earlier.data())))) {
            return false;
        }
        return GROVE_PREFIXES.contains(prefix)
                ? name.length() - prefix.length() >= CreateHandler.NUMBER_DIGITS_MIN
                : FOREIGN.matcher(name).matches();
    }

    private static boolean isReader(String prefix) {
        return prefix.endsWith("__rlock__") || prefix.endsWith("__READ__");
    }

    /** With Grove's naming, the first word of a contender's data shows that it is a reader. */
    private static boolean isGroveReader(String prefix, byte @Nullable [] data) {
        return prefix.equals("lock-")
                && data != null
                && (new String(data, 0, Math.min(data.length, SHARED.length()), US_ASCII) + " ").startsWith(SHARED);
    }

    /** The name without the digits at its end. */
    private static String prefix(String name) {
        int end = name.length();
        while (end > 0 && name.charAt(end - 1) >= '0' && name.charAt(end - 1) <= '9') {
            end--;
        }
        return name.substring(0, end);
    }
}
