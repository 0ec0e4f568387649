package io.grove.deploy.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * A history, sorted by kind of entry.
 *
 * @param calls operations, in the order of their calls
 * @param notifications watch events, in order
 * @param left watches that were registered by an AddWatch request
 * @param over removed watches
 * @param lives events of sessions
 * @param installed snapshots that members have installed
 * @param trees content of the members at the end
 * @param troubles other errors
 */
record Entries(
        List<Entry.Call> calls,
        List<Entry.Told> notifications,
        List<Entry.Left> left,
        List<Entry.Over> over,
        List<Entry.Life> lives,
        List<Entry.Installed> installed,
        List<Entry.Tree> trees,
        List<Entry.Trouble> troubles) {

    static Entries of(List<Entry> history) {
        List<Entry.Call> calls = all(history, Entry.Call.class);
        calls.sort(Comparator.comparingLong(Entry.Call::called));
        return new Entries(
                calls,
                all(history, Entry.Told.class),
                all(history, Entry.Left.class),
                all(history, Entry.Over.class),
                all(history, Entry.Life.class),
                all(history, Entry.Installed.class),
                all(history, Entry.Tree.class),
                all(history, Entry.Trouble.class));
    }

    private static <T extends Entry> List<T> all(List<Entry> history, Class<T> kind) {
        List<T> found = new ArrayList<>();
        history.stream().filter(kind::isInstance).map(kind::cast).forEach(found::add);
        found.sort(Comparator.comparingLong(Entry::step));
        return found;
    }

    static <K, T> Map<K, List<T>> groups(List<T> items, Function<T, K> key) {
        Map<K, List<T>> groups = new LinkedHashMap<>();
        items.forEach(item ->
                groups.computeIfAbsent(key.apply(item), _ -> new ArrayList<>()).add(item));
        return groups;
    }
}
