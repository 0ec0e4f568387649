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
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Rejects a contender of Curator or kazoo that would take a lock beside an earlier contender, because its library does
 * not recognize the earlier one's name. Grove's libraries recognize all of their siblings. Curator's semaphore, which
 * is also its non-reentrant mutex, keeps its holders one level deeper, so it and all other recipes overlook each other.
 *
 * <p>Only names exactly as the three libraries generate them count. Any other sequential znode may be no lock, or
 * follow unknown rules. The names decide the results of logged commands, so changing them needs a feature level.
 */
final class ContenderCheck {
    private static final Feature CHECK = new Feature("the check of a lock's contenders", FeatureLevel.ONE_HOLDER);

    /** How kazoo and Curator begin a name. Each x stands for a hexadecimal digit. */
    private static final String KAZOO_START = "x".repeat(32);

    private static final String CURATOR_START = "_c_xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx-";
    private static final String HEX_DIGITS = "0123456789abcdef";

    private static final List<String> GROVE_PREFIXES =
            List.of("lock-", "candidate-", "latch-", "grove__lock__", "grove__rlock__", "__READ__", "__WRIT__");

    /** How the names of contenders begin. Each start is searched separately, so that no queue hides another. */
    private static final List<String> STARTS = Stream.of(
                    GROVE_PREFIXES,
                    List.of("_c_"),
                    HEX_DIGITS.chars().mapToObj(Character::toString).toList())
            .flatMap(List::stream)
            .toList();

    /** Limits the work for each start, because all other writes wait for it. */
    private static final int SEARCHED_MAX = 1_000;

    private static final String SHARED = "shared ";

    /** The child of a path that contains the holders of Curator's semaphore. */
    private static final String LEASES = "leases";

    /** A recipe of another library. It recognizes contenders by the marker before their sequence number. */
    private enum Recipe {
        KAZOO("kazoo's lock", KAZOO_START, "__lock__", "__rlock__"),
        MUTEX("Curator's mutex", CURATOR_START, "lock-", "lock-"),
        LATCH("Curator's leader latch", CURATOR_START, "latch-", "latch-"),
        READ_WRITE("Curator's read-write lock", CURATOR_START, "__WRIT__", "__READ__");

        private final String title;
        private final String start;
        private final String marker;
        private final String otherMarker;

        Recipe(String title, String start, String marker, String otherMarker) {
            this.title = title;
            this.start = start;
            this.marker = marker;
            this.otherMarker = otherMarker;
        }

        /** The recipe that generates names with this prefix; null if there is none. */
        static @Nullable Recipe of(String prefix) {
            for (Recipe recipe : values()) {
                if (consistsOf(prefix, recipe.start, recipe.marker)
                        || consistsOf(prefix, recipe.start, recipe.otherMarker)) {
                    return recipe;
                }
            }
            return null;
        }

        boolean recognizes(String prefix) {
            return prefix.endsWith(marker) || prefix.endsWith(otherMarker);
        }
    }

    private ContenderCheck() {}

    /** The reason why this new sequential znode may not join its siblings; null if it may. */
    static @Nullable Rejection rejection(Draft draft, ZnodePath path, Znode parent) {
        if (!draft.has(CHECK)) {
            return null;
        }
        String prefix = prefix(path.name());
        if (isLease(prefix) && path.parent().name().equals(LEASES)) {
            ZnodePath lock = path.parent().parent();
            boolean isTaken = hasEphemeral(draft.existing(lock), (other, _) -> isContender(other));
            return isTaken ? overlooking("Curator's semaphore", lock) : null;
        }
        Znode leases = parent.child(LEASES);
        if (leases != null && isContender(prefix) && hasEphemeral(leases, (other, _) -> isLease(other))) {
            return overlooking("a lock or election beside Curator's semaphore", path.parent());
        }
        Recipe recipe = Recipe.of(prefix);
        return recipe != null && hasEphemeral(parent, (other, znode) -> overlooks(recipe, prefix, other, znode))
                ? overlooking(recipe.title, path.parent())
                : null;
    }

    private static Rejection overlooking(String contender, ZnodePath lock) {
        return Rejection.of(
                ErrorCode.BAD_ARGUMENTS,
                contender + " would overlook an earlier contender for " + lock
                        + ", and both would hold it: use one recipe and one naming for a path");
    }

    /** Whether an ephemeral sequential child passes a test of its name's prefix and its znode. */
    private static boolean hasEphemeral(Znode parent, BiPredicate<String, Znode> test) {
        for (String start : STARTS) {
            int searched = 0;
            for (Map.Entry<String, Znode> child : parent.children().entriesFrom(start)) {
                String name = child.getKey();
                if (!name.startsWith(start) || searched++ == SEARCHED_MAX) {
                    break;
                }
                String prefix = prefix(name);
                if (child.getValue().kind() == NodeKind.EPHEMERAL
                        && name.length() - prefix.length() >= CreateHandler.NUMBER_DIGITS_MIN
                        && test.test(prefix, child.getValue())) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean overlooks(Recipe recipe, String ownPrefix, String prefix, Znode earlier) {
        if (recipe.recognizes(prefix)) {
            return false;
        }
        boolean areReaders = isReader(ownPrefix) && (isReader(prefix) || isGroveReader(prefix, earlier.data()));
        return !areReaders && isContender(prefix);
    }

    /** Whether a znode has the name that a {@code Lock} call or one of Grove's libraries gives a contender. */
    static boolean isNamedByGrove(String name) {
        String prefix = prefix(name);
        return name.length() - prefix.length() >= CreateHandler.NUMBER_DIGITS_MIN && GROVE_PREFIXES.contains(prefix);
    }

    private static boolean isContender(String prefix) {
        return GROVE_PREFIXES.contains(prefix) || Recipe.of(prefix) != null;
    }

    private static boolean isLease(String prefix) {
        return consistsOf(prefix, CURATOR_START, "lease-");
    }

    private static boolean consistsOf(String prefix, String start, String end) {
        return prefix.length() == start.length() + end.length()
                && prefix.endsWith(end)
                && IntStream.range(0, start.length()).allMatch(i -> fits(prefix.charAt(i), start.charAt(i)));
    }

    private static boolean fits(char actual, char expected) {
        return expected == 'x' ? HEX_DIGITS.indexOf(actual) >= 0 : actual == expected;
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
