package io.grove.cli.past;

import io.grove.cli.state.AccessValues;
import io.grove.cli.subtree.Recovery;
import io.grove.cli.subtree.Subtree;
import io.grove.client.Acl;
import io.grove.client.ScannedZnode;
import io.grove.codec.FormatException;
import io.grove.codec.NewerVersionException;
import io.grove.history.History;
import io.grove.history.HistoryException;
import io.grove.history.Mark;
import io.grove.history.Moment;
import io.grove.history.Replay;
import io.grove.history.StateAt;
import io.grove.machine.MachineState;
import io.grove.server.collection.Timeline;
import io.grove.tree.TreeWalk;
import io.grove.tree.ZnodePath;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Serves the commands' queries by replaying a history.
 *
 * @param closer releases the history
 */
public record ReplayedHistoryView(History history, Runnable closer, Consumer<String> remarks) implements Past {
    /** Converts a point in history to the state machine's type. */
    public static Moment moment(PastPoint point) {
        return new Moment(point.zxid(), point.timeMs());
    }

    /** The failure of a replay, as commands report it. */
    public static PastException failure(IOException cause) {
        String reason = cause instanceof HistoryException
                ? "NO_HISTORY"
                : cause instanceof NewerVersionException
                        ? "NEWER_VERSION"
                        : cause instanceof FormatException ? "DAMAGED" : "UNREADABLE";
        return new PastException(reason, String.valueOf(cause.getMessage()));
    }

    @Override
    public Then subtree(String path, int depth, PastPoint at) {
        try (ReplayProgress progress = new ReplayProgress(remarks)) {
            ZnodePath top = new ZnodePath(path);
            StateAt.Found found = history.about(List.of(top), true).stateAt(moment(at), progress);
            return then(Resolver.resolve(history, moment(at), found), top, depth);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    static Then then(MachineState state, ZnodePath top, int depth) {
        List<ScannedZnode> znodes = new ArrayList<>();
        Map<String, Acl> acls = new HashMap<>();
        Map<io.grove.tree.Acl, Acl> translated = new HashMap<>();
        if (state.tree().find(top) != null) {
            for (TreeWalk walk = state.tree().walk(top); walk.advance(); ) {
                znodes.add(ClientValues.znode(walk.path(), walk.znode()));
                acls.put(
                        walk.path().value(),
                        translated.computeIfAbsent(walk.znode().acl(), AccessValues::acl));
                if (walk.path().depth() - top.depth() >= depth) {
                    walk.skipDescendants();
                }
            }
        }
        List<String> quotas = state.quotas().paths().stream()
                .filter(limited -> limited.isWithin(top))
                .map(ZnodePath::value)
                .toList();
        return new Then(
                state.zxid(),
                Instant.ofEpochMilli(state.timeMs()),
                Subtree.of(top.value(), znodes),
                acls,
                quotas,
                AccessValues.policy(state.access()));
    }

    @Override
    public Recovery recovery(String path, String to, PastPoint at) {
        try (ReplayProgress progress = new ReplayProgress(remarks)) {
            return new RecoverySearch(new ZnodePath(path), new ZnodePath(to), moment(at))
                    .in(history.about(List.of(new ZnodePath(path), new ZnodePath(to)), false), progress);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    @Override
    public void changes(String path, int depth, @Nullable PastPoint after, PastPoint until, Timeline timeline) {
        Moment from = after == null ? Moment.ofZxid(0) : moment(after);
        ChangeList list = new ChangeList(
                new ZnodePath(path), depth, from, moment(until), timeline, after == null ? remarks : null);
        try (ReplayProgress progress = new ReplayProgress(remarks)) {
            Replay replay;
            while (true) {
                replay = new Replay(list, progress);
                try {
                    history.about(List.of(new ZnodePath(path)), false).read(from, replay);
                    break;
                } catch (HistoryException gap) {
                    Moment failed = from;
                    Mark next = gap.resumesAt()
                            .filter(mark -> !mark.isWithin(failed) && mark.isWithin(moment(until)))
                            .orElseThrow(() -> gap);
                    list.resumeAt(next, gap);
                    from = Moment.ofZxid(next.zxid());
                }
            }
            list.requireZxids();
            Mark end = replay.proven().orElse(Mark.of(-1, MachineState.EMPTY));
            for (PastPoint point : after == null ? List.of(until) : List.of(after, until)) {
                Resolver.requireReliable(history, moment(point), end);
            }
        } catch (IOException e) {
            throw failure(e);
        }
    }

    @Override
    public void close() {
        closer.run();
    }
}
