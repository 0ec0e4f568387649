package io.grove.server.watch;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The watches of one sink that match an event, and the znode content that any of them requests.
 *
 * @param watches in the order in which the event names them
 * @param ids their ids, in the same order
 * @param withStat whether one of them requests the znode's metadata, alone or with the data
 * @param withData whether one of them requests the znode's data
 */
record FiredWatches(List<Watch> watches, List<Long> ids, boolean withStat, boolean withData) {
    /** One or more watches without ids. */
    static final FiredWatches UNNUMBERED = of(List.of());

    /** Takes ownership of the list, which must not change afterwards. */
    static FiredWatches of(List<Watch> watches) {
        Long[] ids = new Long[watches.size()];
        boolean withStat = false;
        boolean withData = false;
        for (int i = 0; i < ids.length; i++) {
            Watch watch = watches.get(i);
            ids[i] = watch.id();
            withStat |= watch.filter().withStat();
            withData |= watch.filter().withData();
        }
        return new FiredWatches(watches, List.of(ids), withStat || withData, withData);
    }

    /** Merges the fired watches of several paths by sink, in path order. */
    static Map<WatchSink, FiredWatches> joined(List<Map<WatchSink, FiredWatches>> ofPaths) {
        if (ofPaths.size() <= 1) {
            return ofPaths.isEmpty() ? Map.of() : ofPaths.getFirst();
        }
        Map<WatchSink, List<Watch>> bySink = new LinkedHashMap<>();
        for (Map<WatchSink, FiredWatches> ofPath : ofPaths) {
            ofPath.forEach((sink, fired) ->
                    bySink.computeIfAbsent(sink, s -> new ArrayList<>()).addAll(fired.watches));
        }
        return of(bySink);
    }

    /** Takes ownership of the lists; the result is mutable. */
    static Map<WatchSink, FiredWatches> of(Map<WatchSink, List<Watch>> bySink) {
        Map<WatchSink, FiredWatches> fired = new LinkedHashMap<>();
        bySink.forEach((sink, watches) -> fired.put(sink, of(watches)));
        return fired;
    }
}
