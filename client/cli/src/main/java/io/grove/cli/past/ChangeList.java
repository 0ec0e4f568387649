package io.grove.cli.past;

import io.grove.cli.state.AccessValues;
import io.grove.cli.subtree.Change;
import io.grove.cli.subtree.Change.Kind;
import io.grove.client.AuditRecord;
import io.grove.history.HistoryException;
import io.grove.history.Mark;
import io.grove.history.Moment;
import io.grove.history.Replay;
import io.grove.machine.Applied;
import io.grove.machine.MachineState;
import io.grove.server.audit.ChangeRecords;
import io.grove.tree.Caller;
import io.grove.tree.SessionId;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the changes of a subtree in a replay. Buffers them until a digest in the history has verified them. If they
 * need too much memory, lists them immediately, and reports a gap if no later digest verifies them.
 */
final class ChangeList implements Replay.Listener {
    private static final AuditRecord.Client ENSEMBLE = new AuditRecord.Client(List.of(), "", 0, "", true);
    private static final long HELD_BYTES_MAX = 4 << 20;

    /** The estimated size of an entry without its path and values. */
    private static final int ENTRY_BYTES = 500;

    private final ZnodePath top;
    private final int depth;
    private final Moment after;
    private final Moment until;
    private final Past.Timeline timeline;
    private final @Nullable Consumer<String> remarks;
    private final List<Past.Entry> unproven = new ArrayList<>();
    private long heldBytes;
    private boolean isReaderGone;

    /** The state after the last change that was listed unverified; null if there is none. */
    private @Nullable Mark listed;

    /**
     * Whether the replay has passed the {@code listed} state. After a rewind, another source must lead to the same
     * state.
     */
    private boolean hasPassedListed;

    /** The zxid of the last step of a migration from ZooKeeper among the unverified commands; 0 for none. */
    private long movedAt;

    /** Whether more changes are wanted after the last verified log position. */
    private boolean wantsMore;

    /** The last log position that a digest has verified; null before the first. */
    private @Nullable Mark proven;

    /**
     * Reports the gap before the unverified commands. It is deferred until they are verified, because another gap may
     * follow immediately.
     */
    private Runnable gap = () -> {};

    /** The sender of the next command, if the history records it. */
    private io.grove.server.audit.AuditRecord.@Nullable Client sender;

    /**
     * Creates the list. If {@code remarks} is not null, a history that begins too late is not an error: the list begins
     * where the history does, and reports that point to {@code remarks}.
     */
    ChangeList(
            ZnodePath top,
            int depth,
            Moment after,
            Moment until,
            Past.Timeline timeline,
            @Nullable Consumer<String> remarks) {
        this.remarks = remarks;
        this.top = top;
        this.depth = depth;
        this.after = after;
        this.until = until;
        this.timeline = timeline;
    }

    @Override
    public void applied(MachineState before, Applied applied) {
        MachineState next = applied.next();
        if (after.includes(next.zxid(), next.timeMs()) || !until.includes(next.zxid(), next.timeMs())) {
            return;
        }
        if (applied.isMove()) {
            movedAt = next.zxid();
        }
        if (listed != null && next.zxid() <= listed.zxid()) {
            hasPassedListed = next.zxid() == listed.zxid() && Mark.of(-1, next).equals(listed);
            return;
        }
        Set<ZnodePath> paths = new LinkedHashSet<>();
        applied.changes().forEach(change -> paths.add(change.path()));
        ZnodePath withoutEvent = applied.changedWithoutEvent();
        if (withoutEvent != null) {
            paths.add(withoutEvent);
        }
        boolean isListed = false;
        for (ZnodePath path : paths) {
            if (path.isWithin(top) && path.depth() - top.depth() <= depth) {
                var who = sender != null ? sender : ChangeRecords.client(before, applied);
                AuditRecord.Client client = who == null ? ENSEMBLE : ClientValues.client(who);
                for (Change change : changes(
                        path.value(), before.tree().find(path), next.tree().find(path))) {
                    unproven.add(new Past.Entry(next.zxid(), Instant.ofEpochMilli(next.timeMs()), client, change));
                    heldBytes += ENTRY_BYTES + path.value().length() + length(change.before()) + length(change.after());
                }
            }
            if (heldBytes > HELD_BYTES_MAX) {
                isListed = true;
                flush();
            }
        }
        // A command is listed completely or not at all, because a replay after a rewind skips it as a whole.
        if (isListed) {
            hasPassedListed |= listed == null;
            listed = Mark.of(-1, next);
            flush();
        }
    }

    private static int length(byte @Nullable [] data) {
        return data == null ? 0 : data.length;
    }

    private void flush() {
        gap.run();
        gap = () -> {};
        isReaderGone = isReaderGone || !unproven.stream().allMatch(timeline::changed);
        unproven.clear();
        heldBytes = 0;
    }

    @Override
    public void sentBy(Caller caller, SessionId session, String clientName, boolean isService) {
        sender = new io.grove.server.audit.AuditRecord.Client(caller, session, clientName, isService);
    }

    @Override
    public void moved(long zxid) {
        movedAt = zxid;
    }

    /**
     * One command's net changes to a znode. A commit may write the znode several times, but no state shows the
     * intermediate values.
     */
    private static List<Change> changes(String path, @Nullable Znode old, @Nullable Znode now) {
        List<Change> changes = new ArrayList<>();
        if (old != null && now != null && old.czxid() == now.czxid()) {
            if (old.mzxid() != now.mzxid()) {
                changes.add(new Change(Kind.SET, path, old.data(), now.data(), null, null));
            }
            if (old.aversion() != now.aversion()) {
                changes.add(new Change(
                        Kind.ACL, path, null, null, AccessValues.acl(old.acl()), AccessValues.acl(now.acl())));
            }
            return changes;
        }
        // A lower czxid is not a deletion: the root of a tenant that moves into this ensemble replaces its newer, empty
        // placeholder.
        if (old != null && (now == null || now.czxid() > old.czxid())) {
            changes.add(new Change(Kind.DELETE, path, old.data(), null, null, null));
        }
        if (now != null) {
            changes.add(new Change(
                    Kind.CREATE,
                    path,
                    null,
                    now.data(),
                    null,
                    now.acl().isOpen() ? null : AccessValues.acl(now.acl())));
        }
        return changes;
    }

    /** The next replay begins at this log position, after a gap. */
    void resumeAt(Mark next, HistoryException why) {
        rewound();
        Consumer<String> beginning = proven == null ? remarks : null;
        String missing = proven == null ? "the first changes" : "the changes after " + proven;
        gap = beginning != null
                ? () -> beginning.accept("The history begins at " + next + ".")
                : () -> timeline.gap(missing + " are missing: " + why.getMessage());
    }

    @Override
    public boolean proven(Mark mark, MachineState state) {
        if (listed != null && mark.zxid() >= listed.zxid()) {
            if (!hasPassedListed) {
                timeline.gap("the changes listed up to " + listed + " are not verified, and may be wrong");
            }
            listed = null;
        }
        flush();
        proven = mark;
        if (movedAt != 0) {
            timeline.gap("the writes of a move from ZooKeeper, up to zxid " + movedAt + ", are not listed");
        }
        rewound();
        wantsMore = !isReaderGone && mark.isWithin(until) && mark.zxid() != until.zxid();
        return wantsMore;
    }

    /** After the replay, reports a requested zxid that the history has not reached. It may be a mistyped time. */
    void requireZxids() {
        if (listed != null) {
            timeline.gap("the history ends without a digest that verifies the changes listed up to " + listed);
        }
        if (proven == null || !wantsMore) {
            return;
        }
        // The requested start may be the very next zxid after the history's end; only a later start is reported.
        boolean isAfterEnd = after.zxid() != Long.MAX_VALUE && after.zxid() > proven.zxid();
        long zxid = isAfterEnd ? after.zxid() + 1 : until.zxid();
        if (zxid != Long.MAX_VALUE) {
            timeline.gap("there is no zxid " + zxid + ": the history ends at " + proven);
        }
    }

    @Override
    public void rewound() {
        unproven.clear();
        heldBytes = 0;
        hasPassedListed = false;
        sender = null;
        movedAt = 0;
    }
}
