package io.grove.server.endpoint.grpc.json;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grove.server.session.RefusalReason;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.protobuf.ProtoMethodDescriptorSupplier;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A unary call as gRPC's services and interceptors see it. Its body follows later, so that limits and credentials are
 * checked before it is read. Used by the loop of its connection, except for the answer, which may come from any thread.
 */
final class JsonCall<T, R> extends ServerCall<T, R> {
    private static final Logger LOG = LoggerFactory.getLogger(JsonCall.class);

    private final MethodDescriptor<T, R> method;
    private final Attributes connection;
    private final Executor loop;
    private final Consumer<Outcome> receiver;

    private ServerCall.@Nullable Listener<T> listener;
    private volatile @Nullable Message answer;
    private volatile boolean isCancelled;
    private boolean isOver;

    /** How the call has ended, with the answer if that is OK. */
    record Outcome(Status status, Metadata trailers, ByteString body) {}

    private JsonCall(MethodDescriptor<T, R> method, Attributes connection, Executor loop, Consumer<Outcome> receiver) {
        this.method = method;
        this.connection = connection;
        this.loop = loop;
        this.receiver = receiver;
    }

    static <T, R> JsonCall<T, R> begin(
            ServerMethodDefinition<T, R> method,
            Metadata headers,
            Attributes connection,
            Executor loop,
            Consumer<Outcome> receiver) {
        JsonCall<T, R> call = new JsonCall<>(method.getMethodDescriptor(), connection, loop, receiver);
        call.listener = method.getServerCallHandler().startCall(call, headers);
        return call;
    }

    /** The whole body has arrived. */
    void complete(ByteString json) {
        if (isOver) {
            return;
        }
        ByteString request;
        try {
            request = parse(json);
        } catch (JsonRequest.InvalidException e) {
            RefusalReason reason = e.refusal().reason();
            Status status = reason == RefusalReason.TOO_LARGE ? Status.RESOURCE_EXHAUSTED : Status.INVALID_ARGUMENT;
            end(status.withDescription(e.getMessage()), reason.name());
            return;
        }
        ServerCall.Listener<T> events = Objects.requireNonNull(listener);
        try {
            events.onMessage(method.parseRequest(request.newInput()));
            events.onHalfClose();
        } catch (RuntimeException defect) {
            LOG.error("event=defect call={}", method.getFullMethodName(), defect);
            end(Status.INTERNAL.withDescription("a defect of the member"), "INTERNAL");
        }
    }

    private ByteString parse(ByteString json) throws JsonRequest.InvalidException {
        ProtoMethodDescriptorSupplier schema =
                (ProtoMethodDescriptorSupplier) Objects.requireNonNull(method.getSchemaDescriptor());
        return JsonRequest.toBinary(json, schema.getMethodDescriptor().getInputType());
    }

    private void end(Status status, String reason) {
        isOver = true;
        receiver.accept(new Outcome(status, ConnectError.trailers(status.getCode(), reason), ByteString.EMPTY));
        Objects.requireNonNull(listener).onCancel();
    }

    /** The client has gone, or was answered without the call. */
    void cancel() {
        if (!isOver) {
            isOver = true;
            isCancelled = true;
            Objects.requireNonNull(listener).onCancel();
        }
    }

    @Override
    public void request(int messages) {
        // There is one, and it follows by itself.
    }

    @Override
    public void sendHeaders(Metadata headers) {
        // The services send none.
    }

    @Override
    public void sendMessage(R message) {
        answer = (Message) message;
    }

    @Override
    public void close(Status status, Metadata trailers) {
        Message message = answer;
        ByteString body = status.isOk() && message != null ? ConnectError.print(message) : ByteString.EMPTY;
        loop.execute(() -> {
            if (!isOver) {
                isOver = true;
                receiver.accept(new Outcome(status, trailers, body));
                Objects.requireNonNull(listener).onComplete();
            }
        });
    }

    @Override
    public boolean isCancelled() {
        return isCancelled;
    }

    @Override
    public Attributes getAttributes() {
        return connection;
    }

    @Override
    public MethodDescriptor<T, R> getMethodDescriptor() {
        return method;
    }
}
