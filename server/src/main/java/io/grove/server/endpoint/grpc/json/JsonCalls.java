package io.grove.server.endpoint.grpc.json;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServerTransportFilter;
import io.grpc.Status;
import io.grpc.Status.Code;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The methods that can be called with JSON, and what all these calls have in common. Thread-safe. */
public final class JsonCalls implements HttpService {
    static final String TIMEOUT = "connect-timeout-ms";
    private static final String JSON = "application/json";

    private final Map<String, ServerMethodDefinition<?, ?>> methods = new HashMap<>();
    private final ServerTransportFilter connections;
    private final Limits limits;
    private final PageGuard guard;
    private final AtomicLong waitingBytes = new AtomicLong();

    /**
     * Limits of a call.
     *
     * @param bodyBytesMax largest body
     * @param bodiesBytesMax size of all bodies that are not complete
     * @param bodyMs how long the client may take to send it
     */
    public record Limits(int bodyBytesMax, long bodiesBytesMax, long bodyMs) {}

    /**
     * Creates it.
     *
     * @param services the services with all their interceptors
     * @param connections receives each connection, as it does from gRPC
     * @param guard decides which web pages may make calls
     */
    public JsonCalls(
            List<ServerServiceDefinition> services, ServerTransportFilter connections, Limits limits, PageGuard guard) {
        services.forEach(service -> service.getMethods()
                .forEach(method -> methods.put(method.getMethodDescriptor().getFullMethodName(), method)));
        this.connections = connections;
        this.limits = limits;
        this.guard = guard;
    }

    PageGuard guard() {
        return guard;
    }

    Limits limits() {
        return limits;
    }

    @Override
    public Attributes opened(Attributes connection) {
        return connections.transportReady(connection);
    }

    @Override
    public void closed(Attributes connection) {
        connections.transportTerminated(connection);
    }

    @Override
    public HttpExchange begin(
            HttpQuestion question, Attributes connection, EventLoop loop, Consumer<HttpAnswer> receiver) {
        return Exchange.begin(this, question, connection, loop, receiver);
    }

    /**
     * Makes a call whose answers are a stream.
     *
     * @param method service and method, as gRPC names them
     * @param authorization the credential of the client as in the header of that name; null if it has none
     * @param loop the thread of the client's connection
     */
    public MemberStream<?, ?> stream(
            String method,
            Message request,
            @Nullable String authorization,
            Attributes connection,
            EventLoop loop,
            MemberStream.Receiver receiver) {
        ServerMethodDefinition<?, ?> known = Objects.requireNonNull(methods.get(method), method);
        return MemberStream.begin(
                known, request.toByteString(), Exchange.headers(authorization), connection, loop, receiver);
    }

    /** A message as calls return it. */
    public static ByteString json(Message message) {
        return ConnectError.print(message);
    }

    /** The answer to a request whose head shows that it is no call, or empty. */
    Optional<HttpAnswer> refusal(HttpQuestion question) {
        HttpRefusal ofPage = guard.refusal(question);
        if (ofPage != null) {
            return Optional.of(foreignPage(question, ofPage));
        }
        ServerMethodDefinition<?, ?> method = methods.get(question.call());
        if (method == null) {
            String message = "there is no method '" + question.call() + "'; one is 'grove.v1.TreeService/Get'";
            return Optional.of(error(question, 404, Code.UNIMPLEMENTED, message));
        }
        if (Origins.isAsking(question)) {
            return Optional.of(answer(question, 204, ByteString.EMPTY));
        }
        if (!question.method().equals("POST")) {
            return Optional.of(error(question, 405, Code.UNIMPLEMENTED, "a call is a POST, not " + question.method()));
        }
        if (method.getMethodDescriptor().getType() != MethodType.UNARY) {
            String message = question.call() + " is a stream, which needs a client with gRPC";
            return Optional.of(error(question, 501, Code.UNIMPLEMENTED, message));
        }
        return refusalOfContent(question);
    }

    private Optional<HttpAnswer> refusalOfContent(HttpQuestion question) {
        String type = question.header("content-type");
        if (type == null
                || !type.split(";", 2)[0].strip().toLowerCase(Locale.ROOT).equals(JSON)) {
            return Optional.of(
                    error(question, 415, Code.INVALID_ARGUMENT, "the content-type is " + type + ", not " + JSON));
        }
        String encoding = question.header("content-encoding");
        if (encoding != null && !encoding.equals("identity")) {
            return Optional.of(error(question, 415, Code.UNIMPLEMENTED, "the content-encoding is " + encoding));
        }
        String timeout = question.header(TIMEOUT);
        if (timeout != null && !timeout.matches("[0-9]{1,10}")) {
            return Optional.of(error(
                    question, 400, Code.INVALID_ARGUMENT, TIMEOUT + " is '" + timeout + "', not up to 10 digits"));
        }
        return question.isLongerThan(limits.bodyBytesMax()) ? Optional.of(tooLarge(question)) : Optional.empty();
    }

    /** The method of a request that was not refused. */
    ServerMethodDefinition<?, ?> method(HttpQuestion question) {
        ServerMethodDefinition<?, ?> method = methods.get(question.call());
        if (method == null) {
            throw new IllegalStateException("no method " + question.call());
        }
        return method;
    }

    /** Whether there is space for so many more bytes of a body; they count until they are {@link #forget}. */
    boolean reserve(int bytes) {
        if (waitingBytes.addAndGet(bytes) <= limits.bodiesBytesMax()) {
            return true;
        }
        waitingBytes.addAndGet(-bytes);
        return false;
    }

    void forget(int bytes) {
        waitingBytes.addAndGet(-bytes);
    }

    HttpAnswer overloaded(HttpQuestion question) {
        return failure(
                question,
                Status.RESOURCE_EXHAUSTED.withDescription("too many bodies are not complete; try again later"),
                ConnectError.trailers(Code.RESOURCE_EXHAUSTED, "OVERLOADED"));
    }

    HttpAnswer tooLarge(HttpQuestion question) {
        return error(
                question, 413, Code.RESOURCE_EXHAUSTED, "the body has more than " + limits.bodyBytesMax() + " bytes");
    }

    @Override
    public HttpAnswer malformed(HttpQuestion question, HttpRefusal why) {
        return error(question, why.status(), Code.INVALID_ARGUMENT, why.message());
    }

    /** The answer to a request that the {@link PageGuard} refuses. */
    public HttpAnswer foreignPage(HttpQuestion question, HttpRefusal why) {
        return refused(question, why.status(), Code.PERMISSION_DENIED, "AUTH_FAILED", why.message());
    }

    HttpAnswer late(HttpQuestion question) {
        return error(
                question,
                408,
                Code.INVALID_ARGUMENT,
                "the body was not complete within " + limits.bodyMs() + " ms; nothing was done");
    }

    private HttpAnswer error(HttpQuestion question, int status, Code code, String message) {
        String reason = switch (code) {
            case UNIMPLEMENTED -> "UNIMPLEMENTED";
            case RESOURCE_EXHAUSTED -> "TOO_LARGE";
            default -> "BAD_ARGUMENTS";
        };
        HttpAnswer answer = refused(question, status, code, reason, message);
        if (status == 405) {
            answer.headers().put("allow", "POST");
        }
        return answer;
    }

    /** An error in the form of all others. */
    public HttpAnswer refused(HttpQuestion question, int status, Code code, String reason, String message) {
        Status why = code.toStatus().withDescription(message);
        return answer(question, status, ConnectError.json(why, ConnectError.trailers(code, reason)));
    }

    /** The answer to a call that has ended with this status. */
    public HttpAnswer failure(HttpQuestion question, Status status, Metadata trailers) {
        return answer(question, ConnectError.httpStatus(status.getCode()), ConnectError.json(status, trailers));
    }

    HttpAnswer answer(HttpQuestion question, int status, ByteString body) {
        Map<String, String> headers = guard.origins().headers(question);
        if (status == 401) {
            headers.put("www-authenticate", "Basic realm=\"grove\"");
        }
        if (!body.isEmpty()) {
            headers.put("content-type", JSON);
        }
        return new HttpAnswer(status, headers, body);
    }
}
