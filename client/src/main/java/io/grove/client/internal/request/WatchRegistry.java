package io.grove.client.internal.request;

import io.grove.api.v1.Response;
import io.grove.api.v1.Turn;
import io.grove.client.GroveException;
import io.grove.client.WatchEvent;
import io.grove.client.WatchListener;
import io.grove.client.WatchMode;
import io.grove.client.WatchOptions;
import io.grove.client.internal.request.PendingRequest.Lifetime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * The watches of a client, one-shot and persistent, with the zxid from which each has to resume after a reconnect.
 *
 * <p>The invariant NO_MISSED_EVENT holds as follows. All events up to {@code completeZxid} have been received: a
 * response or heartbeat at zxid z comes after all events up to z, an event at z after all events before z. An event
 * does not prove more, because several events may have the same zxid and the stream may break between them. So a watch
 * resumes from there, and skips as many events of the next zxid as it has already delivered. If the new stream breaks,
 * too, before the response to a re-registered watch's AddWatch arrives, that watch resumes from its own last zxid,
 * since responses to other requests prove nothing about the watch yet.
 *
 * <p>Used on the event loop, unless a method documents otherwise.
 */
public final class WatchRegistry {
    private final Map<Long, Entry> entries = new ConcurrentHashMap<>();
    private final AtomicLong ids = new AtomicLong();
    private long completeZxid;

    public static final class Entry {
        final long id;
        public final String path;
        public final WatchMode mode;
        final WatchOptions options;
        public final WatchListener listener;

        /**
         * The client view that registered the watch. "Remove all watches" affects only the watches of the same view.
         */
        final Lifetime owner;

        /** Set from any thread; the callback thread checks it before it calls the listener. */
        public volatile boolean removed;

        /**
         * Whether this is a lock queue watch, registered by the request that creates the znode; see
         * {@link io.grove.client.TurnWatch}.
         */
        private final boolean isTurnWatch;

        private boolean isRegistered;
        private boolean beingCarriedOver;
        private long fromZxid;
        private long eventZxid;
        private int eventsAtZxid;
        private int eventsToSkip;

        /** Creates a lock queue watch, which lasts for only one stream. */
        Entry(long id, String path, WatchListener listener, Lifetime owner) {
            this(id, path, WatchMode.ONE_SHOT_DATA, WatchOptions.all(), listener, owner, true);
        }

        Entry(long id, String path, WatchMode mode, WatchOptions options, WatchListener listener, Lifetime owner) {
            this(id, path, mode, options, listener, owner, false);
        }

        private Entry(
                long id,
                String path,
                WatchMode mode,
                WatchOptions options,
                WatchListener listener,
                Lifetime owner,
                boolean isTurnWatch) {
            this.isTurnWatch = isTurnWatch;
            this.id = id;
            this.path = path;
            this.mode = mode;
            this.options = options;
            this.listener = listener;
            this.owner = owner;
        }

        /** Skips any later events up to this zxid as duplicates; the application's next read already includes them. */
        private void resyncedAt(long zxid) {
            eventZxid = zxid + 1;
            eventsAtZxid = 0;
            eventsToSkip = 0;
        }
    }

    /** Creates a watch, which is not registered at a member yet. From any thread. */
    public Entry register(String path, WatchMode mode, WatchOptions options, WatchListener listener, Lifetime owner) {
        Entry entry = new Entry(ids.incrementAndGet(), path, mode, options, listener, owner);
        entries.put(entry.id, entry);
        return entry;
    }

    /** Creates the lock queue watch for a znode that does not exist yet. From any thread. */
    public Entry registerLockWatch(String path, WatchListener listener, Lifetime owner) {
        Entry entry = new Entry(ids.incrementAndGet(), path, listener, owner);
        entries.put(entry.id, entry);
        return entry;
    }

    /** This owner's removable watches that match the predicate. From any thread. */
    public List<Entry> find(Lifetime owner, Predicate<Entry> which) {
        return entries.values().stream()
                .filter(e -> e.owner == owner && !e.removed && !e.isTurnWatch)
                .filter(which)
                .toList();
    }

    /** Whether this watch is still active. From any thread. */
    public boolean holds(Entry entry) {
        return entries.containsKey(entry.id);
    }

    /** Handles the response to the request that registers a watch, or re-registers it on a new stream. */
    public void onResponse(Entry entry, boolean success) {
        if (success) {
            entry.isRegistered = true;
            entry.beingCarriedOver = false;
        } else {
            drop(entry);
        }
    }

    /** Drops a watch that the new stream has rejected; returns the callback that notifies its listener. */
    public Runnable rejected(Entry entry, GroveException why) {
        boolean wasActive = holds(entry);
        drop(entry);
        return () -> {
            if (wasActive && !entry.removed) {
                entry.listener.ended(why);
            }
        };
    }

    /** Handles the response to a create request; returns the callbacks for the znode's lock queue watch. */
    public List<Runnable> created(Entry entry, Response response) {
        Turn turn = response.getCreate().getTurn();
        if (turn != Turn.TURN_OF_OTHERS && turn != Turn.TURN_COME) {
            drop(entry);
            return List.of();
        }
        entry.isRegistered = true;
        List<Runnable> calls = new ArrayList<>();
        calls.add(call(entry, WatchEvent.Type.CREATED, response));
        if (turn == Turn.TURN_COME) {
            calls.add(call(entry, WatchEvent.Type.TURN, response));
        }
        return Collections.unmodifiableList(calls);
    }

    private static Runnable call(Entry entry, WatchEvent.Type type, Response response) {
        WatchEvent event = new WatchEvent(type, response.getCreate().getPath(), response.getZxid(), Optional.empty());
        return () -> call(entry, event);
    }

    /** Drops the watch that a failed request would have registered. From any thread. */
    public void forget(PendingRequest<?> request) {
        if (request.watch() != null && !request.template().hasRemoveWatch()) {
            drop(request.watch());
        }
    }

    public void drop(Entry entry) {
        entries.remove(entry.id);
    }

    /** Records that all events up to this zxid have been received. */
    public void completeUpTo(long zxid) {
        completeZxid = Math.max(completeZxid, zxid);
    }

    /** The zxid up to which all events have been received. */
    public long completeZxid() {
        return completeZxid;
    }

    /** Processes an event for some watches; returns the callbacks. */
    public List<Runnable> take(WatchEvent event, List<Long> watchIds) {
        boolean isResync = event.type() == WatchEvent.Type.RESYNC;
        if (!isResync) {
            completeUpTo(event.zxid() - 1);
        }
        List<Runnable> calls = new ArrayList<>();
        for (long id : watchIds) {
            Entry entry = entries.get(id);
            if (entry != null && (isResync || !wasDelivered(entry, event.zxid()))) {
                if (isResync) {
                    entry.resyncedAt(event.zxid());
                }
                if (entry.mode.isOneShot() && event.type() != WatchEvent.Type.TURN) {
                    drop(entry);
                }
                calls.add(() -> call(entry, event));
            }
        }
        return calls;
    }

    private static boolean wasDelivered(Entry entry, long zxid) {
        if (zxid < entry.eventZxid) {
            return true; // A duplicate, because the request that registered the watch was resent.
        }
        if (entry.eventZxid == zxid && entry.eventsToSkip > 0) {
            entry.eventsToSkip--;
            return true;
        }
        if (entry.eventZxid == zxid) {
            entry.eventsAtZxid++;
        } else {
            entry.eventZxid = zxid;
            entry.eventsAtZxid = 1;
            entry.eventsToSkip = 0;
        }
        return false;
    }

    private static void call(Entry entry, WatchEvent event) {
        if (!entry.removed) {
            entry.listener.changed(event);
        }
    }

    /**
     * The watches to move to a new stream, each with the zxid from which it resumes, in the order of their
     * registration.
     */
    public List<CarryOver> carryOver() {
        return entries.values().stream()
                .filter(e -> e.isRegistered && !e.removed && !e.isTurnWatch)
                .sorted(Comparator.comparingLong(e -> e.id))
                .map(this::carryOver)
                .toList();
    }

    private CarryOver carryOver(Entry entry) {
        entry.fromZxid = entry.beingCarriedOver ? Math.max(entry.fromZxid, entry.eventZxid - 1) : completeZxid;
        entry.eventsToSkip = entry.eventZxid > entry.fromZxid ? entry.eventsAtZxid : 0;
        entry.beingCarriedOver = true;
        return new CarryOver(entry, entry.fromZxid);
    }

    /**
     * A watch and the zxid from which it resumes.
     *
     * @param entry the watch
     * @param fromZxid the watch needs the events after this zxid
     */
    public record CarryOver(Entry entry, long fromZxid) {}

    /**
     * Handles a broken stream. A watch that has a start zxid and whose request is still pending will be registered from
     * that zxid again, so the events that it has delivered must be skipped. Lock queue watches end with the stream,
     * unless the create is still pending; returns their callbacks.
     */
    public List<Runnable> broken() {
        entries.values().stream().filter(e -> !e.isRegistered).forEach(e -> e.eventsToSkip = e.eventsAtZxid);
        List<Runnable> calls = new ArrayList<>();
        for (Entry entry : entries.values()) {
            if (entry.isTurnWatch && entry.isRegistered) {
                drop(entry);
                WatchEvent event = new WatchEvent(WatchEvent.Type.RESYNC, entry.path, completeZxid, Optional.empty());
                calls.add(() -> call(entry, event));
            }
        }
        return calls;
    }

    /** The callbacks that report up to which zxid all events have arrived. */
    public List<Runnable> progress() {
        long zxid = completeZxid;
        return entries.values().stream()
                .filter(e ->
                        e.isRegistered && !e.beingCarriedOver && e.options.isReportingProgress() && !e.mode.isOneShot())
                .<Runnable>map(e -> () -> {
                    if (!e.removed) {
                        e.listener.progressed(zxid);
                    }
                })
                .toList();
    }

    /** The session has ended: removes all watches, and returns the callbacks that notify their listeners. */
    public List<Runnable> end(GroveException why) {
        List<Runnable> calls = new ArrayList<>();
        entries.values().stream().sorted(Comparator.comparingLong(e -> e.id)).forEach(entry -> {
            calls.add(() -> {
                if (!entry.removed) {
                    entry.listener.ended(why);
                }
            });
        });
        entries.clear();
        return calls;
    }
}
