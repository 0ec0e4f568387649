package io.grove.cli.subtree;

import io.grove.api.internal.undelete.UndeleteRules;
import io.grove.client.BlockingGrove;
import io.grove.client.BlockingReader;
import io.grove.client.CreateOptions;
import io.grove.client.DeleteOptions;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Facts;
import io.grove.client.GroveException.Reason;
import io.grove.client.Operation;
import io.grove.client.Permission;
import io.grove.client.ReadOptions;
import io.grove.client.Stat;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Advances the counters that number a parent's sequential children. A counter is the number of children ever created,
 * and can be set only by its create. Otherwise a number is skipped by creating and deleting a child in one commit.
 *
 * @param skips for each parent, how many numbers it skips
 */
record Counters(Map<String, Long> skips) {
    /** The name of the temporary child that is created and deleted to skip a sequence number. */
    static final String CHILD = "/.grove-skip";

    /** The highest initial version and sequence number of a znode. */
    static final long FIRST_NUMBER_MAX = 999_999_999_999_999L;

    /**
     * Matches the ten-digit sequence number at the end of a name. Requires leading zeros, which timestamps in seconds
     * and long IDs do not have.
     */
    private static final Pattern NUMBERED = Pattern.compile("(?:(?<![0-9])0[0-9]{9}|0000[0-9]{6})$");

    private static final int SKIPS_AT_ONCE = 500;
    private static final int PATH_CHARACTERS_AT_ONCE = 50_000;
    private static final long SKIPS_PER_REMARK = 100_000;

    /** A parent's next sequence number, derived from its cversion, which counts both creations and deletions. */
    static long of(Stat parent) {
        return (parent.cversion() + parent.numChildren()) / 2;
    }

    /** For each parent of new znodes whose names end with a sequence number, the number after the highest. */
    static Map<String, Long> afterNames(List<Operation> operations) {
        Map<String, Long> counters = new LinkedHashMap<>();
        for (Operation operation : operations) {
            Matcher number = NUMBERED.matcher(operation.path());
            if (operation instanceof Operation.Create && number.find()) {
                counters.merge(Subtree.parent(operation.path()), Long.parseLong(number.group()) + 1, Math::max);
            }
        }
        return counters;
    }

    /**
     * Gives each new parent an initial sequence number, so that it reaches the wanted counter once its children are
     * created. If initial numbers are not allowed, all znodes start at 0.
     */
    static List<Operation> withFirstNumbers(List<Operation> operations, Map<String, Long> wanted, boolean isAllowed) {
        Map<String, Long> children = newChildren(operations);
        List<Operation> all = new ArrayList<>(operations);
        all.replaceAll(operation -> {
            if (!(operation instanceof Operation.Create create)) {
                return operation;
            }
            long first = UndeleteRules.firstSequence(
                    wanted.getOrDefault(create.path(), 0L), children.getOrDefault(create.path(), 0L));
            CreateOptions options = isAllowed
                    ? create.options().continuing(create.options().firstVersion(), Math.min(first, FIRST_NUMBER_MAX))
                    : create.options().continuing(0, 0);
            return options.equals(create.options()) ? create : Operation.create(create.path(), create.data(), options);
        });
        return all;
    }

    /** For each parent, how many children the operations create. */
    static Map<String, Long> newChildren(List<Operation> operations) {
        Map<String, Long> children = new HashMap<>();
        operations.stream()
                .filter(Operation.Create.class::isInstance)
                .forEach(create -> children.merge(Subtree.parent(create.path()), 1L, Long::sum));
        return children;
    }

    /** The numbers to skip in addition to the operations, so that the parents reach at least these counters. */
    static Counters toReach(Map<String, Long> wanted, List<Operation> operations, BlockingReader reader)
            throws InterruptedException {
        Map<String, Long> created = new HashMap<>();
        Map<String, Long> children = newChildren(operations);
        for (Operation operation : operations) {
            if (operation instanceof Operation.Create create) {
                created.put(create.path(), create.options().firstSequence());
            }
        }
        Map<String, Long> skips = new LinkedHashMap<>();
        for (Map.Entry<String, Long> counter : wanted.entrySet()) {
            String parent = counter.getKey();
            long missing = counter.getValue() - children.getOrDefault(parent, 0L) - created.getOrDefault(parent, 0L);
            if (missing > 0 && !created.containsKey(parent)) {
                missing -= reader.exists(parent, ReadOptions.linearizable())
                        .stat()
                        .map(Counters::of)
                        .orElse(0L);
            }
            if (missing > 0) {
                skips.put(parent, missing);
            }
        }
        return new Counters(skips);
    }

    /** Drops and reports the existing parents in which the caller may not delete a child. */
    Counters permitted(Caller caller, BlockingReader reader, Consumer<String> incomplete) throws InterruptedException {
        Map<String, Long> permitted = new LinkedHashMap<>(skips);
        for (String parent : skips.keySet()) {
            if (SubtreeAcls.of(reader, parent)
                    .filter(list -> !caller.may(Set.of(Permission.DELETE), list))
                    .isPresent()) {
                permitted.remove(parent);
                incomplete.accept(
                        "without DELETE on " + parent + ", its sequence counter stays lower than the new names");
            }
        }
        return new Counters(permitted);
    }

    /**
     * Keeps the counters that fit within the limit on skipped sequence numbers, those with the fewest skips first. The
     * others cause a failure or, if the user lets their numbering restart, are only reported.
     */
    Counters within(Writing.Limits limits, Consumer<String> incomplete) {
        Map<String, Long> allowed = new LinkedHashMap<>();
        long left = limits.skipsMax();
        for (Map.Entry<String, Long> skip :
                skips.entrySet().stream().sorted(Map.Entry.comparingByValue()).toList()) {
            if (skip.getValue() <= left) {
                left -= skip.getValue();
                allowed.put(skip.getKey(), skip.getValue());
            } else if (limits.mayRestart()) {
                incomplete.accept("the sequence numbers below " + skip.getKey() + " restart. If it is a queue, new"
                        + " children can sort before older ones, or fail with NODE_EXISTS; a new copy with --skip-max "
                        + total() + " continues them");
            } else {
                throw new GroveException(
                        Reason.TOO_LARGE,
                        "to continue its sequence numbers, " + skip.getKey() + " has to skip " + skip.getValue()
                                + " of them, each with a write to the log; nothing was changed. --skip-max " + total()
                                + " allows that; --restart-numbers is for a parent whose numbers do not matter",
                        Facts.ofPath(skip.getKey()));
            }
        }
        return new Counters(allowed);
    }

    long total() {
        return skips.values().stream().mapToLong(Long::longValue).sum();
    }

    /**
     * Inserts at most this many skips (a create and a delete of a temporary child) per parent into the operations; a
     * new parent's skips precede its children.
     */
    List<Operation> among(List<Operation> operations, long skipsMax) {
        Map<String, Long> left = new LinkedHashMap<>(skips);
        List<Operation> all = new ArrayList<>();
        for (Operation operation : operations) {
            all.add(operation);
            Long count = operation instanceof Operation.Create ? left.remove(operation.path()) : null;
            if (count != null) {
                all.addAll(skipping(operation.path(), Math.min(count, skipsMax)));
            }
        }
        left.forEach((parent, count) -> all.addAll(skipping(parent, Math.min(count, skipsMax))));
        return all;
    }

    /** Skips the numbers in separate commits. The parents must exist. */
    void advance(BlockingGrove grove, Consumer<String> progress) throws InterruptedException {
        long total = total();
        long done = 0;
        for (Map.Entry<String, Long> skip : skips.entrySet()) {
            int pathLength = skip.getKey().length() + CHILD.length();
            long atOnce = Math.max(1, Math.min(SKIPS_AT_ONCE, PATH_CHARACTERS_AT_ONCE / pathLength));
            for (long left = skip.getValue(); left > 0; left -= atOnce) {
                long count = Math.min(left, atOnce);
                grove.commit(skipping(skip.getKey(), count));
                if ((done + count) / SKIPS_PER_REMARK > done / SKIPS_PER_REMARK) {
                    progress.accept("skipped " + (done + count) + " of " + total + " sequence numbers");
                }
                done += count;
            }
        }
    }

    private static List<Operation> skipping(String parent, long count) {
        String child = Subtree.join(parent, CHILD);
        List<Operation> pair = List.of(
                Operation.create(child, null, CreateOptions.persistent()),
                Operation.delete(child, DeleteOptions.any()));
        List<Operation> operations = new ArrayList<>();
        for (long i = 0; i < count; i++) {
            operations.addAll(pair);
        }
        return operations;
    }
}
