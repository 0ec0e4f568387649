package io.grove.server.pipeline.stream;

import io.grove.access.Access;
import io.grove.access.Denial;
import io.grove.command.Result;
import io.grove.machine.MachineState;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.pipeline.sessions.FailedRestores;
import io.grove.server.read.ReadPath;
import io.grove.server.request.Query;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.request.ServerResponse;
import io.grove.server.session.OutboundFrame;
import io.grove.server.session.SessionConnection;
import io.grove.server.state.LocalState;
import io.grove.server.time.Ticker;
import io.grove.server.watch.QueueHead;
import io.grove.server.watch.Replay;
import io.grove.server.watch.ReplayBudget;
import io.grove.server.watch.Watch;
import io.grove.server.watch.WatchEvent;
import io.grove.server.watch.WatchEventType;
import io.grove.server.watch.WatchSelection;
import io.grove.tree.Permission;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The watches of one session stream. Reading a znode and registering a watch is one step, so no change is missed in
 * between (NO_MISSED_EVENT). Guarded by the state lock.
 */
final class StreamWatches {
    /** A watch that has missed more events gets RESYNC, because reading the state again is then cheaper. */
    static final int REPLAYED_EVENTS_MAX = 1_000;

    /** The zxid of an event that is derived from a znode's state, not from a change. */
    private static final long UNKNOWN_ZXID = -1;

    private final LocalState state;
    private final SessionConnection connection;
    private final boolean clientNumbers;
    private final WatchLimits watchLimits;
    private final FailedRestores failedRestores;
    private final Ticker ticker;
    private final long attachedNanos;
    private final int outboxBytesMax;
    private final StreamReplay replay;
    private @Nullable ReplayBudget budget;
    /**
     * Number of watches that this client was granted: its current ones, and one-shot watches that have fired. Clients
     * routinely replace fired watches, so replacements do not count as new demand.
     */
    private int granted;

    StreamWatches(
            LocalState state,
            StreamReplay replay,
            WatchLimits watchLimits,
            FailedRestores failedRestores,
            Ticker ticker,
            GroveConfig config,
            SessionConnection connection) {
        this.state = state;
        this.connection = connection;
        this.clientNumbers = connection.kind().numbersWatches();
        this.failedRestores = failedRestores;
        this.ticker = ticker;
        this.attachedNanos = ticker.nanos();
        this.watchLimits = watchLimits;
        this.outboxBytesMax = config.get(Settings.OUTBOX_BYTES_MAX);
        this.replay = replay;
    }

    /** Registers the watch of a read that has just succeeded; returns the read's response, or the rejection. */
    ServerResponse registerAfter(ServerResponse response, Request.Read read) {
        Reply.Rejection rejection = response.isRejected() ? null : registerFor(read);
        return rejection == null ? response : ServerResponse.at(response.zxid(), rejection);
    }

    /** Registers the watch that a read requests, if it does; returns null, or the rejection. */
    Reply.@Nullable Rejection registerFor(Request.Read read) {
        Watch asked = requestedBy(read);
        return asked == null ? null : register(asked);
    }

    /** Why the watch that a read requests cannot be registered; null if it can, or if there is none. */
    Reply.@Nullable Rejection rejectionOf(Request.Read read) {
        Watch asked = requestedBy(read);
        return asked == null || isRegistered(asked)
                ? null
                : checkCapacity(asked, isNewDemand() && !mayBeRestoredByRead());
    }

    /** Why a request with a new watch should wait, if its client would not repeat it after a rejection; or null. */
    Reply.@Nullable Rejection delayOf(Request request) {
        Watch asked = switch (request) {
            case Request.Read read -> requestedBy(read);
            case Request.AddWatch add -> add.watch();
            case Request.Write _, Request.Sync _, Request.RemoveWatch _, Request.RearmWatches _ -> null;
            case Request.FindWatch _, Request.Elsewhere _, Request.WhoAmI _, Request.Authenticate _ -> null;
            case Request.Identified _, Request.Malformed _ -> null;
        };
        return asked == null || connection.kind().repeatsRequests() || !isNewDemand()
                ? null
                : watchLimits.delayOf(connection, asked);
    }

    /** Removes the watch of a read that was then rejected, because its client does not expect one. */
    void unregisterFor(Request.Read read) {
        if (requestedBy(read) != null && clientNumbers) {
            granted -= state.watches()
                    .remove(connection, new WatchSelection.ById(read.watchId()))
                    .size();
        }
    }

    private static @Nullable Watch requestedBy(Request.Read read) {
        boolean isFirst = read.options().atZxid().isEmpty();
        return read.watchId() != 0 && isFirst && read.query() instanceof Query.OfPath query
                ? new Watch(read.watchId(), query.path(), ReadPath.watchMode(query))
                : null;
    }

    /** Registers a watch that has missed nothing; returns null, or the rejection. */
    private Reply.@Nullable Rejection register(Watch watch) {
        if (isRegistered(watch)) {
            return null;
        }
        boolean isNew = isNewDemand();
        boolean isRestored = isNew && mayBeRestoredByRead();
        Reply.Rejection rejection = checkCapacity(watch, isNew && !isRestored);
        if (rejection != null) {
            return rejection;
        }
        long bytesBefore = state.watches().bytes();
        state.watches().add(connection, watch);
        granted += isNew ? 1 : 0;
        if (isRestored) {
            watchLimits.memory().restored(state.watches().bytes() - bytesBefore);
        }
        return null;
    }

    /**
     * Whether a read's watch may be one that the client had before it reconnected. Some ZooKeeper clients, such as
     * kazoo, restore their watches by reading again soon after a reconnect.
     */
    private boolean mayBeRestoredByRead() {
        return !clientNumbers
                && connection.attachEpoch() > 1
                && TimeUnit.NANOSECONDS.toMillis(ticker.nanos() - attachedNanos) < connection.timeoutMs();
    }

    /** Whether the watch is already registered. Without watch IDs, two equal watches are the same watch. */
    private boolean isRegistered(Watch watch) {
        return !clientNumbers && state.watches().has(connection, watch);
    }

    private boolean isNewDemand() {
        return state.watches().count(connection) >= granted;
    }

    /**
     * Registers the requested lock queue watch for a contender that was just created, if any. A repeated request gets
     * the result of the first, so the znode may have been deleted since.
     */
    ServerResponse await(Request.@Nullable TurnWatch asked, MachineState current, ServerResponse response) {
        if (asked == null
                || !(response.reply() instanceof Reply.Written written)
                || !(written.result() instanceof Result.Created created)) {
            return response;
        }
        ZnodePath path = new ZnodePath(created.path());
        QueueHead head = asked.head();
        if (!isReadable(current, path, response.writeZxid()) || !head.includes(path, current)) {
            return response;
        }
        boolean isAtHead = head.isOf(path, current);
        Watch watch = isAtHead ? Watch.ofDeletion(asked.id(), path) : Watch.ofQueueHead(asked.id(), path, head);
        return register(watch) == null
                ? new ServerResponse(response.zxid(), response.writeZxid(), new Reply.Written(created, isAtHead))
                : response;
    }

    /** Whether the caller may read the znode that was created at this zxid, and its siblings. */
    private boolean isReadable(MachineState current, ZnodePath path, long czxid) {
        Znode znode = current.tree().find(path);
        Znode parent = current.tree().find(path.parent());
        Access access = current.accessOf(connection.caller());
        return znode != null
                && parent != null
                && znode.czxid() == czxid
                && access.may(Permission.READ, path, znode.acl())
                && access.may(Permission.READ, path.parent(), parent.acl());
    }

    /**
     * Registers a watch; the events that it has missed are added to the outbox before the response.
     *
     * @param isResumed whether the session had the watch on its previous stream, so that it is not new demand
     */
    ServerResponse add(MachineState current, Request.AddWatch add, boolean isResumed) {
        Denial denial = add.watch().denial(current.accessOf(connection.caller()));
        if (denial != null) {
            return ServerResponse.at(
                    current.zxid(), Reply.Rejection.of(denial, add.watch().path()));
        }
        Reply.Rejection rejection;
        if (add.fromZxid().isEmpty()) {
            replay.watchAdded();
            rejection = register(add.watch());
        } else if (isResumed) {
            rejection = restore(() -> resume(add.watch(), add.fromZxid().getAsLong(), true));
        } else {
            rejection = resume(add.watch(), add.fromZxid().getAsLong(), false);
        }
        return ServerResponse.at(current.zxid(), rejection == null ? new Reply.WatchAdded() : rejection);
    }

    /**
     * Re-registers a ZooKeeper client's watches. Missed events are added to the outbox before the response. For
     * one-shot watches they are derived from the znodes' state; for the others, see {@link StreamReplay}.
     *
     * @return null, or the rejection
     */
    Reply.@Nullable Rejection rearm(MachineState current, Request.RearmWatches rearm) {
        return restore(() -> rearmAll(current, rearm));
    }

    /** Runs a step that restores watches of an earlier stream; returns null, or the rejection. */
    private Reply.@Nullable Rejection restore(Supplier<Reply.@Nullable Rejection> step) {
        long bytesBefore = state.watches().bytes();
        boolean wasEnded = connection.outbox().isEnded();
        Reply.Rejection rejection = step.get();
        watchLimits.memory().restored(state.watches().bytes() - bytesBefore);
        boolean hasOverflowed = !wasEnded && connection.outbox().isEnded();
        if (hasOverflowed || (rejection != null && rejection.reason() == RejectionReason.OVERLOADED)) {
            restoreFailed();
        }
        return rejection;
    }

    private void restoreFailed() {
        failedRestores.failed(connection.sessionId(), connection.attachEpoch(), connection.timeoutMs());
    }

    private Reply.@Nullable Rejection rearmAll(MachineState current, Request.RearmWatches rearm) {
        List<WatchEvent> fired = new ArrayList<>();
        List<Watch> added = new ArrayList<>();
        Access access = current.accessOf(connection.caller());
        for (Watch asked : rearm.watches()) {
            boolean isRegistered = isRegistered(asked);
            granted += isRegistered ? 0 : 1;
            WatchEventType type =
                    asked.mode().isOneShot() ? asked.missed(current.tree(), access, rearm.seenZxid()) : null;
            if (type != null) {
                fired.add(new WatchEvent(UNKNOWN_ZXID, type, asked.path(), List.of(), null));
            } else if (!isRegistered) {
                Reply.Rejection rejection = checkCapacity(asked, false);
                if (rejection != null) {
                    return rejection;
                }
                state.watches().add(connection, asked);
                added.add(asked);
            }
        }
        replay.send(current, rearm.seenZxid(), added, fired, budget(), this::restoreFailed);
        return null;
    }

    /** Returns whether any of the selected watches exists. */
    ServerResponse find(MachineState current, Request.FindWatch find) {
        boolean isThere = state.watches().has(connection, find.which());
        return ServerResponse.at(current.zxid(), isThere ? new Reply.WatchFound() : noWatch(find.which()));
    }

    private Reply.@Nullable Rejection resume(Watch watch, long fromZxid, boolean isRestored) {
        boolean isNew = !isRestored && isNewDemand();
        Reply.Rejection rejection = checkCapacity(watch, isNew);
        if (rejection == null) {
            granted += isRestored || isNew ? 1 : 0;
            // Replay no missed events to a slow client whose outbox is already half full; it gets RESYNC instead.
            boolean isHalfFull = connection.outbox().bytes() > outboxBytesMax / 2;
            replay(missed(watch, fromZxid, isHalfFull ? 0 : REPLAYED_EVENTS_MAX));
        }
        return rejection;
    }

    private List<WatchEvent> missed(Watch watch, long fromZxid, int eventsMax) {
        Replay missed = budget().take(connection.owner(), fromZxid, watch)
                ? state.resume(connection, watch, fromZxid, eventsMax)
                : state.resync(connection, watch);
        return missed.events();
    }

    private void replay(List<WatchEvent> missed) {
        if (!missed.isEmpty()) {
            long zxid = missed.getLast().zxid();
            connection.outbox().offer(new OutboundFrame.Events(zxid, true, missed));
        }
    }

    private ReplayBudget budget() {
        ReplayBudget known = budget;
        if (known == null) {
            known = state.replayBudget();
            budget = known;
        }
        return known;
    }

    ServerResponse remove(MachineState current, Request.RemoveWatch remove) {
        List<Long> removed = state.watches().remove(connection, remove.which());
        granted -= removed.size();
        Reply reply = removed.isEmpty() && !(remove.which() instanceof WatchSelection.All)
                ? noWatch(remove.which())
                : new Reply.WatchesRemoved(removed);
        return ServerResponse.at(current.zxid(), reply);
    }

    private static Reply.Rejection noWatch(WatchSelection which) {
        return Reply.Rejection.of(RejectionReason.NO_WATCH, "there is no such watch: " + which);
    }

    private Reply.@Nullable Rejection checkCapacity(Watch watch, boolean isNew) {
        return clientNumbers && state.watches().has(connection, watch)
                ? Reply.Rejection.badArguments("watch_id " + watch.id() + " is in use")
                : watchLimits.check(connection, watch, isNew);
    }
}
