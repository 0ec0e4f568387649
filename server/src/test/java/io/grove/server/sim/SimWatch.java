package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Change;
import io.grove.server.watch.Watch;
import io.grove.server.watch.WatchEvent;
import io.grove.server.watch.WatchEventType;
import io.grove.server.watch.WatchMode;
import io.grove.tree.Caller;
import io.grove.tree.Permission;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/** One watch as its client sees it. The oracle determines which events must arrive, and when. */
final class SimWatch {
    /** A watch gets RESYNC if it missed more events than this, or more than fit into a quarter of the outbox. */
    private static final int REPLAYED_EVENTS_MAX = 1_000;

    final Watch watch;
    private final Oracle oracle;
    /** All events up to this zxid have been received. */
    private long seenZxid;
    /** Whether the watch is registered on the current connection. */
    private boolean isLive;

    private boolean hasFired;
    /** Whether this one-shot watch has fired and been removed at the member, possibly without the client knowing. */
    private boolean isConsumed;

    /** The events that must arrive, and whether the watch is consumed without an event. */
    private record Outcome(List<Oracle.Expected> events, boolean isConsumed) {}

    /** A watch that is not registered yet, and resumes from a zxid. */
    SimWatch(Watch watch, long fromZxid, Oracle oracle) {
        this.watch = watch;
        this.seenZxid = fromZxid;
        this.oracle = oracle;
    }

    long seenZxid() {
        return seenZxid;
    }

    boolean hasFired() {
        return hasFired;
    }

    /** Whether the watch is still registered at the member, as far as the client can infer. */
    boolean isStanding() {
        return isLive && !isConsumed;
    }

    /** Marks the watch as registered on this connection. All missed events must have arrived before this response. */
    void registered(long zxid, Caller caller) {
        if (!hasFired) {
            progress(zxid, "answer to the watch", caller);
            isLive = true;
        }
    }

    void disconnected() {
        isLive = false;
        isConsumed = false;
    }

    boolean isLive() {
        return isLive;
    }

    /**
     * Checks that every event up to {@code zxid} has arrived, now that the client has received a frame that reflects
     * that zxid.
     */
    void progress(long zxid, Object what, Caller caller) {
        Outcome outcome = expectedUpTo(zxid, zxid, caller);
        assertThat(outcome.events())
                .as("NO_MISSED_EVENT, EVENT_BEFORE_VISIBLE_READ: %s of zxid %s came before these, %s", what, zxid, this)
                .isEmpty();
        isConsumed = outcome.isConsumed();
        seenZxid = Math.max(seenZxid, zxid);
    }

    /**
     * Checks this watch's events from one frame.
     * @param caller the receiver of the events
     * @param isLoggingIn whether the client waits for the response to a new identity
     * @param restoredZxid the zxid of the member's last restored snapshot; the member has no history before it
     * @param bytesAhead the bytes that were queued for the client ahead of this frame
     */
    void events(
            long frameZxid,
            List<WatchEvent> events,
            Caller caller,
            boolean isLoggingIn,
            long restoredZxid,
            long bytesAhead) {
        assertThat(hasFired).as("ONE_SHOT_FIRES_ONCE: %s", this).isFalse();
        hasFired = watch.mode().isOneShot();
        List<Oracle.Expected> missed =
                expectedUpTo(frameZxid, frameZxid, caller).events();
        if (events.stream().anyMatch(event -> event.type() == WatchEventType.RESYNC)) {
            assertThat(events).hasSize(1);
            boolean isForgotten = seenZxid < restoredZxid || (!isLive && oracle.isForgotten(seenZxid, frameZxid));
            boolean isForAcl = missed.stream().anyMatch(event -> event.type() == WatchEventType.RESYNC);
            boolean isForLogin = isLoggingIn && isLive && watch.mode() == WatchMode.PERSISTENT_RECURSIVE;
            assertThat(isForgotten || isForAcl || isForLogin || (!isLive && isTooMuch(missed, bytesAhead)))
                    .as("RESYNC_ONLY_WHEN_LOST: %s behind %s bytes, missed %s", this, bytesAhead, missed)
                    .isTrue();
            assertThat(frameZxid).isGreaterThanOrEqualTo(seenZxid);
        } else {
            List<Oracle.Expected> came = events.stream()
                    .map(event -> new Oracle.Expected(
                            event.zxid(), event.type(), event.path().value()))
                    .toList();
            // A replay's frame does not tell from which state it was sent, and so which later ACLs applied.
            boolean isLaterReplay = !isLive
                    && LongStream.rangeClosed(frameZxid + 1, oracle.zxid())
                            .filter(zxid -> oracle.changedAcl(zxid) != null)
                            .anyMatch(zxid -> came.equals(
                                    expectedUpTo(frameZxid, zxid, caller).events()));
            if (!isLaterReplay) {
                assertThat(came).as("EVENTS_ONCE_IN_ORDER: %s", this).isEqualTo(missed);
            }
        }
        seenZxid = frameZxid;
    }

    /** Whether the missed events are too many to replay, or the client is already too slow for any replay. */
    private boolean isTooMuch(List<Oracle.Expected> missed, long bytesAhead) {
        if (bytesAhead > oracle.bounds().outboxBytesMax() / 2) {
            return !missed.isEmpty();
        }
        long bytes = 0;
        for (Oracle.Expected event : missed) {
            bytes += new WatchEvent(event.zxid(), event.type(), new ZnodePath(event.path()), List.of(watch.id()), null)
                    .bytes();
        }
        return missed.size() > REPLAYED_EVENTS_MAX || bytes > oracle.bounds().outboxBytesMax() / 4;
    }

    /** The events up to a zxid. If the watch is not live, they are replayed from the state at {@code replayZxid}. */
    private Outcome expectedUpTo(long zxid, long replayZxid, Caller caller) {
        List<Oracle.Expected> expected = new ArrayList<>();
        if (isConsumed) {
            return new Outcome(expected, true);
        }
        for (long z = seenZxid + 1; z <= zxid; z++) {
            Change.AclChanged changed = oracle.changedAcl(z);
            if (changed != null
                    && watch.mode() == WatchMode.PERSISTENT_RECURSIVE
                    && watch.filter().withData()
                    && changed.path().isWithin(watch.path())
                    && changed.path().depth() - watch.path().depth()
                            <= watch.filter().depth().orElse(Integer.MAX_VALUE)
                    && caller.may(Permission.READ, changed.acl()) != caller.may(Permission.READ, changed.oldAcl())) {
                expected.add(new Oracle.Expected(
                        z, WatchEventType.RESYNC, watch.path().value()));
            }
            for (Oracle.WatchableChange occurrence : oracle.awaited(watch, z)) {
                if (caller.may(Permission.READ, occurrence.acl())
                        && (isLive || !isRestricted(occurrence.event(), replayZxid, caller))) {
                    expected.add(occurrence.event());
                }
                if (watch.mode().isOneShot()) {
                    return new Outcome(expected, expected.isEmpty());
                }
            }
        }
        return new Outcome(expected, false);
    }

    /** Whether the last ACL that was set at an event's path, after the event and up to a zxid, denies reading. */
    private boolean isRestricted(Oracle.Expected event, long zxid, Caller caller) {
        for (long z = zxid; z > event.zxid(); z--) {
            Change.AclChanged changed = oracle.changedAcl(z);
            if (changed != null && changed.path().value().equals(event.path())) {
                return !caller.may(Permission.READ, changed.acl());
            }
        }
        return false;
    }

    @Override
    public String toString() {
        return watch + " seen " + seenZxid;
    }
}
