package io.grove.server.console;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.Message;
import io.grove.server.endpoint.EndpointServices;
import io.grove.server.endpoint.grpc.GrpcEndpoint;
import io.grove.server.endpoint.grpc.json.JsonCalls;
import io.grove.server.endpoint.grpc.json.MemberStream;
import io.grove.server.http.HttpExchange;
import io.grove.server.http.HttpReply;
import io.grove.server.http.HttpRequestHead;
import io.grove.server.read.Viewer;
import io.grove.server.read.Visibility;
import io.grove.server.shares.Owner;
import io.grove.tree.Caller;
import io.grove.tree.SessionId;
import io.grpc.Attributes;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Calls the client services on behalf of a console user. */
final class MemberCalls {
    private final GrpcEndpoint clients;
    private final JsonCalls calls;
    private final EndpointServices services;

    MemberCalls(GrpcEndpoint clients, EndpointServices services) {
        this.services = services;
        this.clients = clients;
        calls = clients.consoleCalls();
    }

    /** Who is making this console request, for reads that bypass the client services. */
    Viewer viewer(Visit visit) {
        return new Viewer(SessionId.NONE, caller(visit.connection(), Login.proven(visit.login())));
    }

    /** The client to which this console request's resources are charged. */
    Owner owner(Visit visit) {
        return visit.owner().in(share(viewer(visit).caller()));
    }

    /** The tenant against whose share of the slots a caller's use counts; empty for none. */
    String share(Caller caller) {
        return Visibility.shareOf(services.core().state(), caller);
    }

    /** The identities of a connection, together with those that a credential has proven. */
    Caller caller(Attributes connection, Caller proven) {
        return clients.caller(connection, null).with(proven);
    }

    /** The zxid that this member has reached. */
    long zxid() {
        return services.core().state().zxid();
    }

    /** Whether a login's token has expired, or its secret was removed. */
    boolean hasLapsed(Login login) {
        return services.core().credentials().remainingMs(login.proof()) <= 0
                || services.core().state().accessOf(login.proof().proven()).isRevoked();
    }

    /** Makes a unary JSON call. The response arrives on the event loop of the visit's connection. */
    CompletableFuture<HttpReply> call(Visit visit, String method, JsonObject request) {
        Login login = visit.login();

        CompletableFuture<HttpReply> result = new CompletableFuture<>();
        Map<String, String> headers = login == null
                ? Map.of("content-type", "application/json")
                : Map.of("content-type", "application/json", "authorization", login.authorization());
        HttpRequestHead query = new HttpRequestHead("POST", "/" + method, headers::get);
        visit.later(() -> {
            HttpExchange exchange = calls.begin(query, visit.connection(), visit.loop(), result::complete);
            CompletableFuture<Void> _ = result.thenRun(exchange::end);
            exchange.read(Unpooled.copiedBuffer(request.toString(), StandardCharsets.UTF_8));
            exchange.complete();
        });
        return result;
    }

    /** Starts a server-streaming call. */
    MemberStream<?, ?> stream(Visit visit, String method, Message request, MemberStream.Receiver receiver) {
        Login login = visit.login();
        return calls.stream(
                method,
                request,
                login == null ? null : login.authorization(),
                visit.connection(),
                visit.loop(),
                receiver);
    }

    /** Parses a response's JSON body. */
    static JsonObject content(HttpReply response) {
        return JsonParser.parseString(response.body().toStringUtf8()).getAsJsonObject();
    }
}
