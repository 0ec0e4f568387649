package io.grove.server.endpoint.grpc;

import io.grove.api.v1.WatchResponse;
import io.grove.server.endpoint.Overloads;
import io.grove.server.endpoint.grpc.mapping.ErrorMapping;
import io.grove.server.endpoint.grpc.mapping.Headers;
import io.grove.server.endpoint.grpc.mapping.WatchMapping;
import io.grove.server.metrics.ServerMeters;
import io.grove.server.pipeline.stream.WatchStream;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply.Rejection;
import io.grove.server.session.OutboundFrame;
import io.grove.server.session.SessionOutbox;
import io.grove.server.time.ScheduledTask;
import io.grove.server.watch.WatchEvent;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the events of one watch stream as long as the client takes them. {@link #drain} is run by one thread at a time.
 */
final class WatchDrain {
    private static final Logger LOG = LoggerFactory.getLogger(WatchDrain.class);

    private final Headers headers;
    private final ServerMeters meters;
    private final ServerCallStreamObserver<WatchResponse> call;
    private final Consumer<String> onFirstFrame;
    private @Nullable WatchStream stream;
    private @Nullable ScheduledTask marks;
    private boolean isStopped;
    private boolean hasSentFrame;

    /** The frame whose events are being sent, one message each, and how many of them are sent. */
    private OutboundFrame.@Nullable Events sending;

    private int sent;

    /** {@code onFirstFrame} receives the result of registering the watch, as a metric label. */
    WatchDrain(
            Headers headers,
            ServerMeters meters,
            ServerCallStreamObserver<WatchResponse> call,
            Consumer<String> onFirstFrame) {
        this.headers = headers;
        this.meters = meters;
        this.call = call;
        this.onFirstFrame = onFirstFrame;
    }

    /**
     * Starts draining the stream.
     * @param repeat schedules a repeating task that adds a progress event, so that a quiet watch also resumes from a
     *     recent zxid
     */
    void start(WatchStream source, Function<Runnable, ScheduledTask> repeat) {
        ScheduledTask task = repeat.apply(source::progress);
        boolean isTooLate;
        synchronized (this) {
            stream = source;
            marks = task;
            isTooLate = isStopped;
        }
        if (isTooLate) {
            task.cancel();
            source.close();
        }
    }

    /** Called when the client has disconnected, or has all that it waits for. Idempotent. */
    void stop() {
        WatchStream source;
        synchronized (this) {
            if (isStopped) {
                return;
            }
            isStopped = true;
            source = stream;
            if (marks != null) {
                marks.cancel();
            }
        }
        if (source != null) {
            source.close();
        }
    }

    void drain() {
        try {
            sendAll();
        } catch (RuntimeException | Error bug) {
            // The events already taken from the queue are lost, so the stream ends, and the client resumes from the
            // last zxid it has seen.
            LOG.error("event=defect what=watch_drain", bug);
            stop();
            call.onError(ErrorMapping.toException(Rejection.of(RejectionReason.INTERNAL, "internal member error")));
        }
    }

    private void sendAll() {
        for (WatchStream source = current(); source != null; source = current()) {
            SessionOutbox outbox = source.outbox();
            boolean isReady = call.isReady();
            if (!isReady && !outbox.isAtEnd()) {
                outbox.transportFull();
                return;
            }
            // A client that is not reading needs only the error, since it resumes from the last event that it got.
            if (sending != null && (isReady || outbox.last() instanceof OutboundFrame.Closed)) {
                outbox.transportProgressed();
                sendNextEvent(sending);
                continue;
            }
            OutboundFrame frame = outbox.poll();
            if (frame == null) {
                source.nextPage();
                return;
            }
            send(frame);
        }
    }

    private synchronized @Nullable WatchStream current() {
        return isStopped ? null : stream;
    }

    private void send(OutboundFrame frame) {
        if (!hasSentFrame) {
            hasSentFrame = true;
            onFirstFrame.accept(
                    frame instanceof OutboundFrame.Ended ended
                            ? ended.rejection().reason().label()
                            : ServerMeters.OK);
        }
        switch (frame) {
            case OutboundFrame.Progress progress ->
                call.onNext(WatchResponse.newBuilder()
                        .setHeader(headers.at(progress.zxid()))
                        .build());
            case OutboundFrame.Events events -> {
                sending = events.events().isEmpty() ? null : events;
                sent = 0;
            }
            case OutboundFrame.Closed _ -> {
                stop();
                call.onCompleted();
            }
            case OutboundFrame.Ended ended -> {
                stop();
                Overloads.count(meters, ended.rejection());
                call.onError(ErrorMapping.toException(ended.rejection()));
            }
            case OutboundFrame.Opened _, OutboundFrame.ResponseFrame _, OutboundFrame.Encoded _ ->
                throw new IllegalStateException("not a frame of a watch stream: " + frame.getClass());
        }
    }

    /**
     * The header holds the zxid up to which all events have been delivered: the next event's zxid minus 1, if there is
     * a next event. So a client that resumes in the middle of a command gets the whole command again, and one that
     * resumes in the middle of its missed events gets the rest of them.
     */
    private void sendNextEvent(OutboundFrame.Events events) {
        List<WatchEvent> all = events.events();
        WatchEvent event = all.get(sent++);
        boolean isLast = sent == all.size();
        sending = isLast ? null : events;
        long delivered = isLast ? events.zxid() : all.get(sent).zxid() - 1;
        call.onNext(
                WatchMapping.toResponse(event).setHeader(headers.at(delivered)).build());
    }
}
