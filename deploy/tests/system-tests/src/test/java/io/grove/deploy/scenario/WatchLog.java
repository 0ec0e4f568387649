package io.grove.deploy.scenario;

import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import io.grove.api.v1.AddWatchRequest;
import io.grove.api.v1.EventType;
import io.grove.api.v1.WatchFilter;
import io.grove.client.GroveClient;
import io.grove.client.Stat;
import io.grove.client.Watch;
import io.grove.client.WatchEvent;
import io.grove.client.WatchMode;
import io.grove.client.WatchOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** The events of one watch. */
final class WatchLog {
    private final BlockingQueue<WatchEvent> events = new LinkedBlockingQueue<>();

    CompletableFuture<Watch> register(GroveClient client, AddWatchRequest.Builder request) {
        WatchFilter filter = request.getFilter();
        WatchOptions options = WatchOptions.all()
                .ofTypes(filter.getTypesList().stream().map(WatchLog::type).collect(Collectors.toSet()))
                .withDetail(filter.getWithData() ? WatchOptions.Detail.DATA : WatchOptions.Detail.PATH);
        WatchMode mode = WatchMode.valueOf(request.getMode().name().substring("WATCH_MODE_".length()));
        return client.addWatch(request.getPath(), mode, options, events::add);
    }

    private static WatchEvent.Type type(EventType type) {
        return WatchEvent.Type.valueOf(type.name().replace("EVENT_TYPE_", "").replace("NODE_", ""));
    }

    /** Waits for the next {@code count} events. */
    Value next(int count) throws InterruptedException {
        List<Value> next = new ArrayList<>();
        while (next.size() < count) {
            WatchEvent event = events.poll(60, TimeUnit.SECONDS);
            if (event == null) {
                throw new AssertionError("only these events: " + next);
            }
            next.add(json(event));
        }
        return Json.list(next);
    }

    private static Value json(WatchEvent event) {
        String kind = event.type() == WatchEvent.Type.RESYNC ? "" : "NODE_";
        Struct.Builder json = Struct.newBuilder()
                .putFields("type", Json.text("EVENT_TYPE_" + kind + event.type()))
                .putFields("path", Json.text(event.path()))
                .putFields("zxid", Json.text(Long.toString(event.zxid())));
        event.node().ifPresent(node -> json.putFields("node", json(node)));
        return Json.object(json.build());
    }

    private static Value json(WatchEvent.Node node) {
        Stat stat = node.stat();
        return Json.object(Struct.newBuilder()
                .putFields("data", Json.bytes(node.data()))
                .putFields(
                        "stat",
                        Json.object(Json.of(io.grove.api.v1.Stat.newBuilder()
                                .setCzxid(stat.czxid())
                                .setMzxid(stat.mzxid())
                                .setVersion(stat.version())
                                .setDataLength(stat.dataLength()))))
                .build());
    }
}
