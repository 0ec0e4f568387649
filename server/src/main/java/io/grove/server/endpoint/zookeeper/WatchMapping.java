package io.grove.server.endpoint.zookeeper;

import static io.grove.server.endpoint.zookeeper.Records.read;

import io.grove.server.request.Reply.Rejection;
import io.grove.server.request.Request;
import io.grove.server.watch.Watch;
import io.grove.server.watch.WatchEvent;
import io.grove.server.watch.WatchMode;
import io.grove.server.watch.WatchSelection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.jute.InputArchive;
import org.apache.zookeeper.proto.AddWatchRequest;
import org.apache.zookeeper.proto.CheckWatchesRequest;
import org.apache.zookeeper.proto.RemoveWatchesRequest;
import org.apache.zookeeper.proto.SetWatches;
import org.apache.zookeeper.proto.SetWatches2;
import org.apache.zookeeper.proto.WatcherEvent;
import org.jspecify.annotations.Nullable;

/** Converts ZooKeeper's watch requests to pipeline requests, and events to ZooKeeper's format. */
final class WatchMapping {
    /** {@code KeeperState.SyncConnected}, the state in every event. */
    private static final int CONNECTED = 3;

    /** A placeholder; the pipeline assigns the watch id. */
    private static final long ANY_ID = 1;

    private WatchMapping() {}

    static Request request(OpCode opCode, InputArchive in) throws IOException, RejectedException {
        return switch (opCode) {
            case ADD_WATCH -> {
                AddWatchRequest body = read(in, new AddWatchRequest());
                yield new Request.AddWatch(watch(body.getPath(), added(body.getMode())), OptionalLong.empty());
            }
            case SET_WATCHES -> {
                SetWatches body = read(in, new SetWatches());
                List<Watch> watches = new ArrayList<>();
                add(watches, body.getDataWatches(), WatchMode.ONE_SHOT_DATA);
                add(watches, body.getExistWatches(), WatchMode.ONE_SHOT_EXISTS);
                add(watches, body.getChildWatches(), WatchMode.ONE_SHOT_CHILDREN);
                yield new Request.RearmWatches(body.getRelativeZxid(), watches);
            }
            case SET_WATCHES_2 -> {
                SetWatches2 body = read(in, new SetWatches2());
                List<Watch> watches = new ArrayList<>();
                add(watches, body.getDataWatches(), WatchMode.ONE_SHOT_DATA);
                add(watches, body.getExistWatches(), WatchMode.ONE_SHOT_EXISTS);
                add(watches, body.getChildWatches(), WatchMode.ONE_SHOT_CHILDREN);
                add(watches, body.getPersistentWatches(), WatchMode.PERSISTENT);
                add(watches, body.getPersistentRecursiveWatches(), WatchMode.PERSISTENT_RECURSIVE);
                yield new Request.RearmWatches(body.getRelativeZxid(), watches);
            }
            case CHECK_WATCHES -> {
                CheckWatchesRequest body = read(in, new CheckWatchesRequest());
                yield new Request.FindWatch(selection(body.getPath(), body.getType()));
            }
            default -> {
                RemoveWatchesRequest body = read(in, new RemoveWatchesRequest());
                yield new Request.RemoveWatch(selection(body.getPath(), body.getType()));
            }
        };
    }

    /** Skips invalid paths. Clients ignore the response, so a rejection would silently drop their other watches. */
    private static void add(List<Watch> watches, @Nullable List<String> paths, WatchMode mode) {
        for (String path : paths == null ? List.<String>of() : paths) {
            try {
                watches.add(watch(path, mode));
            } catch (RejectedException invalid) {
                // No znode can have this path, so the watch would never fire.
            }
        }
    }

    private static Watch watch(@Nullable String path, WatchMode mode) throws RejectedException {
        return new Watch(ANY_ID, Texts.path(path), mode);
    }

    /** Decodes an {@code AddWatchMode}. */
    private static WatchMode added(int mode) throws RejectedException {
        return switch (mode) {
            case 0 -> WatchMode.PERSISTENT;
            case 1 -> WatchMode.PERSISTENT_RECURSIVE;
            default -> throw new RejectedException(Rejection.badArguments("unknown watch mode " + mode));
        };
    }

    private static WatchSelection selection(@Nullable String path, int type) throws RejectedException {
        return new WatchSelection.OfPath(Texts.path(path), modes(type));
    }

    /** Decodes a {@code Watcher.WatcherType}; an empty set means all modes. */
    private static Set<WatchMode> modes(int type) throws RejectedException {
        return switch (type) {
            case 1 -> Set.of(WatchMode.ONE_SHOT_CHILDREN);
            // ZooKeeper does not distinguish these two.
            case 2 -> Set.of(WatchMode.ONE_SHOT_DATA, WatchMode.ONE_SHOT_EXISTS);
            case 3 -> Set.of();
            case 4 -> Set.of(WatchMode.PERSISTENT);
            case 5 -> Set.of(WatchMode.PERSISTENT_RECURSIVE);
            default -> throw new RejectedException(Rejection.badArguments("unknown watch type " + type));
        };
    }

    /** Converts an event to ZooKeeper's format. It must not be RESYNC or NODE_TURN, which ZooKeeper does not have. */
    static WatcherEvent toJute(WatchEvent event) {
        int type = switch (event.type()) {
            case NODE_CREATED -> 1;
            case NODE_DELETED -> 2;
            case NODE_DATA_CHANGED -> 3;
            case NODE_CHILDREN_CHANGED -> 4;
            case NODE_TURN, RESYNC -> throw new IllegalArgumentException(event.type() + " is no event of ZooKeeper");
        };
        return new WatcherEvent(type, CONNECTED, event.path().value());
    }
}
