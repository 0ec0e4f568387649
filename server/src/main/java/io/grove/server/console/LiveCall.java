package io.grove.server.console;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grove.server.endpoint.grpc.json.JsonCalls;
import io.grove.server.endpoint.grpc.json.MemberStream;
import io.grove.server.http.HttpReply;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Forwards a call's responses to a browser while it reads them, and cancels the call when the browser disconnects. */
final class LiveCall implements MemberStream.Receiver, LiveCallSlots.Holder {
    private final JsonCalls calls;
    private final Visit visit;
    private final LiveCallSlots slots;
    private final Translation translation;
    private final EventFeed feed;
    private volatile @Nullable MemberStream<?, ?> stream;
    private volatile BooleanSupplier hasLapsed = () -> false;

    /** Converts responses to events. */
    interface Translation {
        /**
         * Whether this converter can take another response. If not, it calls {@link LiveCall#resume} when it becomes
         * ready again.
         */
        boolean isReady();

        /** Whether the browser can later resume after the last event. */
        boolean isResumable();

        void received(Message message, LiveCall call);

        /** Called after the last response. Must {@linkplain LiveCall#end end} the events, now or later. */
        void completed(LiveCall call);
    }

    /**
     * Creates the call.
     * @param calls formats rejections
     */
    LiveCall(JsonCalls calls, Visit visit, Consumer<HttpReply> receiver, LiveCallSlots slots, Translation translation) {
        this.calls = calls;
        this.visit = visit;
        this.slots = slots;
        this.translation = translation;
        feed = new EventFeed(receiver, this::resume, this::stop);
    }

    /**
     * Starts the stream if a slot is free. Call on the connection's event loop, so that the first response arrives
     * after this method returns.
     */
    void begin(MemberCalls members, String method, Message request) {
        Login login = visit.login();
        hasLapsed = () -> login != null && members.hasLapsed(login);
        if (slots.take(members.owner(visit), this)) {
            stream = members.stream(visit, method, request, this);
        }
    }

    /** Cancels the call, whose browser has closed the connection. */
    void abandon() {
        stop();
        feed.reject(new Rejections(calls).busy(visit.request(), "the connection was closed before the first event"));
    }

    /** Sends an event, see {@link EventFeed#send}. */
    void send(String name, String id, ByteString json) {
        feed.send(name, id, json);
    }

    /** Ends the event feed. */
    void end() {
        feed.end();
    }

    /** Called when the browser or the {@link Translation} can take more data. */
    void resume() {
        Objects.requireNonNull(stream).resume();
    }

    /** Cancels the call, because the browser has disconnected or has all that it needs. */
    void stop() {
        MemberStream<?, ?> begun = stream;
        if (begun != null) {
            begun.cancel();
        }
        slots.release(this);
    }

    @Override
    public boolean isResumable() {
        return translation.isResumable();
    }

    @Override
    public void evict() {
        visit.later(() -> {
            stop();
            feed.reject(new Rejections(calls)
                    .busy(
                            visit.request(),
                            "this member's console is serving " + LiveCallSlots.MAX
                                    + " live pages and searches, and this client has its share of them"));
        });
    }

    @Override
    public boolean isReady() {
        return translation.isReady() && feed.isReady();
    }

    @Override
    public void received(Message message) {
        // Checks that the login is still valid. The member closes the watch of an expired login automatically, but a
        // scan would continue for as long as the browser takes to read it.
        if (hasLapsed.getAsBoolean()) {
            stop();
            feed.reject(new Rejections(calls).notLoggedIn(visit.request(), "the login has ended"));
        } else {
            translation.received(message, this);
        }
    }

    @Override
    public void ended(Status status, Metadata trailers) {
        if (status.isOk()) {
            translation.completed(this);
            return;
        }
        slots.release(this);
        feed.reject(calls.failure(visit.request(), status, trailers));
    }
}
