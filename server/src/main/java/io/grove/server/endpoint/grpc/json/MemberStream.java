package io.grove.server.endpoint.grpc.json;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * A call whose answers are a stream, made by a part of this member in the name of a client. The services and
 * interceptors see it as they see those of gRPC.
 */
public final class MemberStream<T, R> extends LocalCall<T, R> {
    private final Executor loop;
    private final Receiver receiver;
    private final Context.CancellableContext context = Context.ROOT.withCancellation();

    private ServerCall.@Nullable Listener<T> listener;

    /** Used by the loop only. */
    private boolean isOver;

    /** Receives the answers, one at a time, from any thread. */
    public interface Receiver {
        /** Whether it takes more; if not, {@link MemberStream#resume} says when it does. */
        boolean isReady();

        /** An answer. May come even when it is not ready, if the service has no other way. */
        void received(Message message);

        /** There are no more. */
        void ended(Status status, Metadata trailers);
    }

    private MemberStream(MethodDescriptor<T, R> method, Attributes connection, Executor loop, Receiver receiver) {
        super(method, connection);
        this.loop = loop;
        this.receiver = receiver;
    }

    static <T, R> MemberStream<T, R> begin(
            ServerMethodDefinition<T, R> method,
            ByteString request,
            Metadata headers,
            Attributes connection,
            Executor loop,
            Receiver receiver) {
        MemberStream<T, R> call = new MemberStream<>(method.getMethodDescriptor(), connection, loop, receiver);
        call.later(() -> call.context.run(() -> {
            ServerCall.Listener<T> events = method.getServerCallHandler().startCall(call, headers);
            call.listener = events;
            events.onMessage(call.method.parseRequest(request.newInput()));
            events.onHalfClose();
        }));
        return call;
    }

    private void later(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException ended) {
            // The member stops, and the connection is gone, too.
        }
    }

    /** The receiver is ready again. From any thread. */
    public void resume() {
        later(() -> {
            if (!isOver && listener != null) {
                context.run(listener::onReady);
            }
        });
    }

    /** The receiver wants no more. From any thread, and harmless when repeated. */
    public void cancel() {
        isCancelled = true;
        later(() -> end(true));
    }

    private void end(boolean isEarly) {
        if (isOver) {
            return;
        }
        isOver = true;
        ServerCall.Listener<T> events = Objects.requireNonNull(listener);
        if (isEarly) {
            events.onCancel();
        } else {
            events.onComplete();
        }
        context.cancel(isEarly ? Status.CANCELLED.asException() : null);
    }

    @Override
    public void sendHeaders(Metadata headers) {
        // The services send none.
    }

    @Override
    public boolean isReady() {
        return !isCancelled && receiver.isReady();
    }

    @Override
    public void sendMessage(R message) {
        if (!isCancelled) {
            receiver.received((Message) message);
        }
    }

    @Override
    public void close(Status status, Metadata trailers) {
        if (!isCancelled) {
            receiver.ended(status, trailers);
        }
        later(() -> end(false));
    }
}
