package io.grove.client.recipe;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Judges the contenders of one queue in their order, each by the rule of the library that has named it. */
final class Standings {
    /** Where a contender stands. */
    enum Standing {
        HOLDS,
        /** See {@link Contender#mayHold()}. */
        MAY_HOLD,
        WAITS
    }

    /** Contenders that came so far. */
    private static final class Tally {
        private int count;
        private boolean hasWriter;

        void add(QueueEntry entry) {
            count++;
            hasWriter |= !entry.isReader();
        }

        boolean admits(QueueEntry entry, int slots) {
            return entry.isReader() ? !hasWriter : count < slots;
        }
    }

    private final Tally all = new Tally();
    private final Map<String, Tally> byGrovePrefix = new HashMap<>();
    private final Map<String, Tally> byFamily = new HashMap<>();
    private final Set<String> kinds = new HashSet<>();

    /** The standing of the next contender. */
    Standing next(QueueEntry entry, LockNote note) {
        Tally family = byFamily.computeIfAbsent(family(entry.marker()), key -> new Tally());
        Standing standing;
        if (entry.kind().isPresent()) {
            standing = ofGrove(entry, entry.prefix().equals(QueueEntry.LOCK) ? note.holders() : 1);
        } else {
            standing = (isNamedByGrove(entry) ? all : family).admits(entry, 1) ? Standing.HOLDS : Standing.WAITS;
        }
        all.add(entry);
        family.add(entry);
        return standing;
    }

    /** Earlier releases see only the own prefix. Only they stay in a queue behind another kind. */
    private Standing ofGrove(QueueEntry entry, int slots) {
        Tally same = byGrovePrefix.computeIfAbsent(entry.prefix(), key -> new Tally());
        kinds.add(entry.kind().orElseThrow());
        boolean isAdmitted = same.admits(entry, slots);
        boolean waitsForForeign = entry.isReader() ? all.hasWriter : all.count > same.count;
        same.add(entry);
        if (!isAdmitted) {
            return Standing.WAITS;
        }
        return waitsForForeign && kinds.size() == 1 ? Standing.MAY_HOLD : Standing.HOLDS;
    }

    /** Curator and kazoo begin their names with a random text. */
    private static boolean isNamedByGrove(QueueEntry entry) {
        return Arrays.stream(Role.values()).anyMatch(role -> role.hasPrefix(entry.prefix()));
    }

    /** A recipe of Curator or kazoo sees the markers of one family. */
    private static String family(String marker) {
        return switch (marker) {
            case "__READ__" -> "__WRIT__";
            case "__rlock__" -> "__lock__";
            default -> marker;
        };
    }
}
