package io.grove.tree;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;

/**
 * The entries of an ACL in which {@code auth} was replaced by many identities. They are stored as runs within the
 * caller's list of identities, which all ACLs of a command share. Otherwise a commit would take memory for the product
 * of its {@code auth} entries and the caller's identities. Immutable.
 */
final class ExpandedEntries extends AbstractList<AclEntry> implements RandomAccess {
    private final List<Run> runs;

    /** The index of each run's first entry. */
    private final int[] starts;

    private final int size;

    /** Entries with the same permissions for consecutive identities, beginning at {@code from}. */
    private record Run(List<Identity> identities, int from, int permissions) {
        boolean hasAt(int offset, AclEntry entry) {
            return from + offset < identities.size() && entry(offset).equals(entry);
        }

        AclEntry entry(int offset) {
            return new AclEntry(identities.get(from + offset), permissions);
        }
    }

    /** The given entries, in their order. {@code shared} must be immutable. */
    ExpandedEntries(Collection<AclEntry> entries, List<Identity> shared) {
        List<Run> found = new ArrayList<>();
        int[] firstIndexes = new int[entries.size()];
        int index = 0;
        for (AclEntry entry : entries) {
            if (found.isEmpty() || !found.getLast().hasAt(index - firstIndexes[found.size() - 1], entry)) {
                firstIndexes[found.size()] = index;
                found.add(runFrom(entry, shared));
            }
            index++;
        }
        runs = List.copyOf(found);
        starts = Arrays.copyOf(firstIndexes, found.size());
        size = index;
    }

    private static Run runFrom(AclEntry first, List<Identity> shared) {
        int from = shared.indexOf(first.identity());
        return from < 0
                ? new Run(List.of(first.identity()), 0, first.permissions())
                : new Run(shared, from, first.permissions());
    }

    @Override
    public AclEntry get(int index) {
        int found = Arrays.binarySearch(starts, Objects.checkIndex(index, size));
        int run = found >= 0 ? found : -found - 2;
        return runs.get(run).entry(index - starts[run]);
    }

    @Override
    public int size() {
        return size;
    }
}
