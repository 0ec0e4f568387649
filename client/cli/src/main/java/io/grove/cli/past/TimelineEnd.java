package io.grove.cli.past;

import io.grove.command.MoveProgress;
import io.grove.history.Mark;
import io.grove.machine.MachineState;
import io.grove.server.session.MovedPassword;
import io.grove.session.Session;
import io.grove.session.SessionTable;
import io.grove.tree.TreeWalk;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;

/** The last state before a gap in a backup, without its tree, because the heap may fit only one tree. */
record TimelineEnd(Mark mark, SessionTable sessions, MoveProgress move) {
    static TimelineEnd of(Mark mark, MachineState state) {
        return new TimelineEnd(mark, state.sessions(), state.move());
    }

    /**
     * Whether a state after the gap can descend from this one. No digest links them, but an ensemble that was rolled
     * back reuses zxids: for the sessions of its restarted members, and for writes with later times.
     */
    boolean precedes(MachineState later) {
        if (later.zxid() < mark.zxid() || later.timeMs() < mark.timeMs()) {
            return false;
        }
        if (move.isRunning() || !move.equals(later.move())) {
            return true; // A migration brings ZooKeeper's zxids and sessions, so zxid reuse proves nothing.
        }
        for (Session session : later.sessions()) {
            if (session.id().value() <= mark.zxid() && !isKnown(session)) {
                return false;
            }
        }
        for (TreeWalk walk = later.tree().walk(ZnodePath.ROOT); walk.advance(); ) {
            Znode znode = walk.znode();
            if (later.access().isBeforeArrival(walk.path(), mark.zxid())) {
                walk.skipDescendants(); // A tenant that moved here has the zxids and times of another ensemble.
            } else if (isReused(znode.czxid(), znode.ctimeMs()) || isReused(znode.mzxid(), znode.mtimeMs())) {
                return false;
            }
        }
        return true;
    }

    /** Whether a member has kept its session across the gap. A rollback of volumes restarts all members. */
    boolean sharesMemberWith(MachineState later) {
        for (Session session : later.sessions()) {
            if (session.isInternal() && sessions.find(session.id()) != null) {
                return true;
            }
        }
        return false;
    }

    /** A session is recognized by its secret, which only a session from ZooKeeper can change. */
    private boolean isKnown(Session session) {
        Session known = sessions.find(session.id());
        return known != null && (known.hasSecretHash(session.secretHash()) || MovedPassword.isDerived(known));
    }

    private boolean isReused(long zxid, long timeMs) {
        return zxid <= mark.zxid() && timeMs > mark.timeMs();
    }
}
