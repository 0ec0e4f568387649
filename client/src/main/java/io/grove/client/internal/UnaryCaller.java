package io.grove.client.internal;

import io.grove.client.ClientConfig;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.MemberAddress;
import io.grove.client.Tracing;
import io.grove.client.internal.request.Admission;
import io.grove.client.internal.request.CallTrace;
import io.grove.client.internal.request.CallbackQueue;
import io.grove.client.internal.request.ErrorMapping;
import io.grove.client.internal.request.Promise;
import io.grove.client.internal.session.ClientRuntime;
import io.grove.client.internal.transport.AddressProblems;
import io.grove.client.internal.transport.Channels;
import io.grove.client.internal.transport.Loop;
import io.grove.client.internal.transport.MemberRotation;
import io.grove.client.internal.transport.StreamEnd;
import io.grpc.Channel;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Makes unary calls to any available member. Only for calls that are safe to retry: if a member cannot respond, the
 * next member is tried, until the request timeout. Only the {@link Loop} uses the mutable state.
 *
 * <p>Each running operation is represented by a {@link Lasting}, which ends at the latest when the caller is closed.
 */
final class UnaryCaller {
    /** The minimum time that each member gets before the next member is tried. */
    private static final long ATTEMPT_MIN_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A call normally fails at its deadline with a specific reason; after this extra time it is failed regardless. */
    private static final long LATE_MS = 200;

    private static final int PAUSE_DOUBLINGS_MAX = 3;

    /**
     * The assumed upload speed, 1 Mbit/s. A large request gets extra time at this speed, because the progress of an
     * upload is not visible.
     */
    private static final int UPLOAD_BYTES_PER_SECOND = 128 << 10;

    private final ClientConfig config;
    private final Loop loop;
    private final CallbackQueue callbackQueue;
    private final MemberRotation rotation;
    private final Admission admission;
    private final Runnable release;
    private final CallAuthorization authorization;
    private final SharedChannels channels;
    private final Set<Lasting> underWay = new LinkedHashSet<>();
    private volatile boolean closed;

    /** A running operation, until it completes or is aborted. Use on the event loop. */
    interface Lasting {
        /** Aborts the operation with this error; does nothing if it has already ended. */
        void end(GroveException why);
    }

    /** A call that waits for its response. Use on the event loop. */
    interface Pending extends Lasting {
        /** A part of the response has arrived, so the current attempt may continue beyond the request timeout. */
        void advanced();
    }

    /** A call to one member. Its single outcome arrives on the event loop. */
    interface Call<A> {
        /**
         * Makes the call.
         *
         * @param channel the channel to the member
         * @param limitNanos the timeout for the response
         */
        void begin(Channel channel, long limitNanos, Consumer<A> onResponse, Consumer<StreamEnd> failed);
    }

    UnaryCaller(ClientConfig config, ClientRuntime runtime, Channels channels) {
        this.config = config;
        this.loop = runtime.loop();
        this.callbackQueue = new CallbackQueue(runtime.callbacks());
        this.rotation = new MemberRotation(config.members(), runtime.random());
        this.admission = new Admission(config.limits());
        this.release = runtime.release();
        this.authorization = new CallAuthorization(config, loop);
        this.channels = new SharedChannels(channels, loop, rotation);
        loop.onBug(bug -> endAll(ErrorMapping.bug(bug)));
    }

    Loop loop() {
        return loop;
    }

    CallbackQueue callbackQueue() {
        return callbackQueue;
    }

    @Nullable Tracing tracing() {
        return config.tracing();
    }

    /** Starts preferring the members in the client's zone. Callable from any thread. */
    void followZone() {
        loop.execute(new ZoneMonitor(config, this, rotation)::askLater);
    }

    /** Replaces the member list. Call on the event loop. */
    void membersLearned(List<MemberAddress> members) {
        channels.learned(members);
    }

    long timeoutNanos() {
        return config.requestTimeout().toNanos();
    }

    /**
     * Makes a call. Callable from any thread.
     *
     * @param bytes size of the request
     * @param onResponse converts the response to the application's result, on the callback thread
     */
    <A, T> CompletableFuture<T> ask(CallTrace trace, int bytes, Call<A> call, Function<A, T> onResponse) {
        Promise<T> promise = new Promise<>(callbackQueue, trace);
        if (!admission.tryEnter(bytes)) {
            return promise.rejected(overloaded());
        }
        RetryingCall<A> retryingCall = new RetryingCall<>(
                bytes,
                (channel, limitNanos, done, failed) -> call.begin(trace.addTo(channel), limitNanos, done, failed),
                response -> callbackQueue.post(promise.successCallback(() -> onResponse.apply(response))),
                error -> callbackQueue.post(promise.failureCallback(error)));
        execute(retryingCall::begin, promise);
        return promise.future();
    }

    /** Makes a call on behalf of another running operation. Call on the event loop, where the outcome also arrives. */
    <A> Pending ask(int bytes, Call<A> call, Consumer<A> onResponse, Consumer<GroveException> failed) {
        RetryingCall<A> retryingCall = new RetryingCall<>(bytes, call, onResponse, failed);
        if (admission.tryEnter(bytes)) {
            retryingCall.begin();
        } else {
            failed.accept(overloaded());
        }
        return retryingCall;
    }

    /** Runs a call's task on the event loop, or fails the call if the caller is closed. Callable from any thread. */
    void execute(Runnable task, Promise<?> promise) {
        loop.execute(task);
        if (closed) {
            callbackQueue.post(promise.failureCallback(closedError())); // The stopped loop may never run the task.
        }
    }

    /** Registers a started operation. Call on the event loop. */
    void begun(Lasting lasting) {
        underWay.add(lasting);
        if (closed) {
            lasting.end(closedError());
        }
    }

    /** Unregisters a finished operation, and returns whether it was still running. Call on the event loop. */
    boolean ended(Lasting lasting) {
        return underWay.remove(lasting);
    }

    void close() {
        closed = true;
        loop.execute(() -> {
            endAll(closedError());
            authorization.close();
            channels.close();
            callbackQueue.post(release);
        });
    }

    private void endAll(GroveException why) {
        List.copyOf(underWay).forEach(lasting -> lasting.end(why));
    }

    private GroveException overloaded() {
        return new GroveException(Reason.OVERLOADED, "too many calls are pending: " + config.limits());
    }

    private static GroveException closedError() {
        return new GroveException(Reason.CLOSED, "the reader is closed");
    }

    /** A call that tries the members one after another. Use on the event loop. */
    private final class RetryingCall<A> implements Pending {
        private final int bytes;
        private final Call<A> call;
        private final Consumer<A> onResponse;
        private final Consumer<GroveException> failed;
        private final long uploadNanos;
        private final long deadlineNanos;
        private Loop.Timer next = () -> {};
        private Loop.Timer late = () -> {};
        private final AddressProblems problems = new AddressProblems();
        private final Set<MemberAddress> failedMembers = new HashSet<>();
        private int tlsFailures;
        private int pauses;
        private GroveException lastProblem = new GroveException(Reason.REQUEST_TIMEOUT, "no member has answered yet");

        RetryingCall(int bytes, Call<A> call, Consumer<A> onResponse, Consumer<GroveException> failed) {
            this.bytes = bytes;
            this.call = call;
            this.onResponse = onResponse;
            this.failed = failed;
            uploadNanos = TimeUnit.SECONDS.toNanos(bytes / UPLOAD_BYTES_PER_SECOND);
            deadlineNanos = loop.nowNanos() + timeoutNanos() + uploadNanos;
        }

        void begin() {
            long leftMs = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - loop.nowNanos());
            late = loop.after(Math.max(0, leftMs) + LATE_MS, () -> end(late()));
            begun(this);
            ask();
        }

        @Override
        public void advanced() {
            if (underWay.contains(this)) {
                late.cancel();
                late = loop.after(TimeUnit.NANOSECONDS.toMillis(timeoutNanos()) + LATE_MS, () -> end(late()));
            }
        }

        private void ask() {
            if (underWay.contains(this)) {
                authorization.prepare(this::ask, this::end);
            }
        }

        private void ask(UnaryOperator<Channel> authorized) {
            if (!underWay.contains(this)) {
                return;
            }
            long left = deadlineNanos - loop.nowNanos();
            if (left <= 0) {
                end(late());
                return;
            }
            // An unresponsive host may use only its share of the timeout, so that all members can be tried.
            long share = Math.max(ATTEMPT_MIN_NANOS, timeoutNanos() / rotation.size()) + uploadNanos;
            MemberAddress member = rotation.current();
            problems.begun(member);
            SharedChannels.Connection connection = channels.to(member);
            Consumer<StreamEnd> ended = end -> tryNext(member, connection.failed(end));
            connection.use(
                    channel -> {
                        if (underWay.contains(this)) {
                            call.begin(authorized.apply(channel), Math.min(left, share), this::succeed, ended);
                        }
                    },
                    ended);
        }

        private void succeed(A response) {
            rotation.succeeded();
            if (finish()) {
                onResponse.accept(response);
            }
        }

        private void tryNext(MemberAddress member, StreamEnd end) {
            if (!underWay.contains(this)) {
                return;
            }
            lastProblem = end.at(member).error();
            // An attempt that the call's deadline has cut short says less than an earlier one.
            boolean isCutShort = lastProblem.reason() == Reason.REQUEST_TIMEOUT && loop.nowNanos() - deadlineNanos >= 0;
            if (failedMembers.add(member) || !isCutShort) {
                problems.put(member, String.valueOf(lastProblem.getMessage()));
            }
            tlsFailures = lastProblem.reason() == Reason.TLS_FAILED ? tlsFailures + 1 : 0;
            if (tlsFailures >= rotation.round()) {
                // No member offers a secure connection, so waiting would not help.
                end(new GroveException(Reason.TLS_FAILED, problems.toString()));
                return;
            }
            switch (lastProblem.reason()) {
                case REQUEST_TIMEOUT, TLS_FAILED, NO_LEADER, OVERLOADED, STALE_READ_REFUSED, ISSUER_UNAVAILABLE -> {
                    long delayMs = rotation.current().equals(member) ? rotation.failed() : 0;
                    long leftMs = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - loop.nowNanos()) + 1;
                    next = loop.after(Math.max(0, Math.min(Math.max(delayMs, pauseMs(end)), leftMs)), this::ask);
                }
                default -> end(end.isBreak() ? lastProblem : end.error());
            }
        }

        /**
         * Backs off exponentially: many calls that wait for capacity would otherwise starve the rest of their process.
         */
        private long pauseMs(StreamEnd end) {
            long pauseMs = end.retryAfterMs() << Math.min(pauses, PAUSE_DOUBLINGS_MAX);
            pauses += pauseMs > 0 ? 1 : 0;
            return pauseMs;
        }

        private GroveException late() {
            String prefix =
                    lastProblem.reason() == Reason.REQUEST_TIMEOUT ? "no answer within the request timeout; " : "";
            return new GroveException(
                    lastProblem.reason(), prefix + problems, GroveException.Facts.of(lastProblem.metadata()));
        }

        @Override
        public void end(GroveException why) {
            if (finish()) {
                failed.accept(why);
            }
        }

        /** Returns whether the call was still running. */
        private boolean finish() {
            next.cancel();
            late.cancel();
            boolean wasUnderWay = ended(this);
            if (wasUnderWay) {
                admission.leave(bytes);
            }
            return wasUnderWay;
        }
    }
}
