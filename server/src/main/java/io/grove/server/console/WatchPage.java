package io.grove.server.console;

import com.google.protobuf.Duration;
import com.google.protobuf.Message;
import io.grove.api.v1.WatchFilter;
import io.grove.api.v1.WatchMode;
import io.grove.api.v1.WatchRequest;
import io.grove.api.v1.WatchResponse;
import io.grove.server.endpoint.grpc.json.JsonCalls;
import io.grove.server.http.HttpReply;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * {@code api/watch}: the events of a watch. An event's id is the zxid up to which nothing is missing. Browsers send the
 * id when they reconnect, and the watch resumes there.
 */
final class WatchPage implements Page, LiveCall.Translation {
    /** The interval of progress events. After a longer silence, the page assumes that the member is down. */
    private static final int PROGRESS_SECONDS = 5;

    private final JsonCalls calls;
    private final MemberCalls members;
    private final Rejections rejections;
    private final LiveCallSlots slots;

    WatchPage(JsonCalls calls, MemberCalls members, Rejections rejections, LiveCallSlots slots) {
        this.calls = calls;
        this.members = members;
        this.rejections = rejections;
        this.slots = slots;
    }

    @Override
    public void respond(Visit visit, Consumer<HttpReply> receiver) {
        String last = visit.request().header("last-event-id");
        String after = last == null || last.isEmpty() ? visit.parameter("after", "") : last;
        if (!after.matches("[0-9]{0,18}")) {
            receiver.accept(rejections.badArguments(visit.request(), "'" + after + "' is not a zxid"));
            return;
        }
        String recursive = visit.parameter("recursive", "false");
        if (!recursive.matches("true|false")) {
            receiver.accept(rejections.badArguments(visit.request(), "recursive must be true or false"));
            return;
        }
        WatchRequest request = request(visit, after, Boolean.parseBoolean(recursive));
        LiveCall call = new LiveCall(calls, visit, receiver, slots, this);
        call.begin(members, "grove.v1.WatchService/Watch", request);
        if (request.getFromZxid() > members.zxid()) {
            // The watch waits for this member to catch up, and a feed notices a disconnect only after its first event.
            CompletableFuture<Void> _ = visit.departure().thenRun(call::abandon);
        }
    }

    private static WatchRequest request(Visit visit, String after, boolean isRecursive) {
        WatchRequest.Builder request = WatchRequest.newBuilder()
                .setPath(visit.parameter("path", "/"))
                .setMode(isRecursive ? WatchMode.WATCH_MODE_PERSISTENT_RECURSIVE : WatchMode.WATCH_MODE_PERSISTENT)
                .setProgressInterval(Duration.newBuilder().setSeconds(PROGRESS_SECONDS))
                .setFilter(WatchFilter.newBuilder().setWithStat(true));
        return after.isEmpty()
                ? request.build()
                : request.setFromZxid(Long.parseLong(after)).build();
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public boolean isResumable() {
        return true;
    }

    @Override
    public void received(Message message, LiveCall call) {
        WatchResponse event = (WatchResponse) message;
        call.send("", Long.toString(event.getHeader().getZxid()), JsonCalls.json(event));
    }

    @Override
    public void completed(LiveCall call) {
        call.end();
    }
}
