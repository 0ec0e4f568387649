package io.grove.architecture;

import io.grove.api.v1.ClusterServiceGrpc;
import io.grove.api.v1.LockServiceGrpc;
import io.grove.api.v1.SessionServiceGrpc;
import io.grove.api.v1.TreeServiceGrpc;
import io.grove.api.v1.WatchServiceGrpc;
import io.grove.server.testing.TestEnsemble;
import io.grpc.MethodDescriptor;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Asks a running member which HTTP routes it serves. A route is a line such as {@code route admin GET /livez}. */
final class Routes implements AutoCloseable {
    static final String ROUTE = "route ";

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final TestEnsemble member;
    private final Map<String, Integer> ports;

    Routes(Path directory) throws Exception {
        member = TestEnsemble.start(directory, 1);
        ports = Map.of("admin", member.server("m1").adminPort(), "client", member.clientPort("m1"));
    }

    /** The candidate routes for the unary gRPC calls. A member cannot list its other routes. */
    static Stream<String> ofCalls() {
        return Stream.of(
                        TreeServiceGrpc.getServiceDescriptor(),
                        SessionServiceGrpc.getServiceDescriptor(),
                        LockServiceGrpc.getServiceDescriptor(),
                        WatchServiceGrpc.getServiceDescriptor(),
                        ClusterServiceGrpc.getServiceDescriptor())
                .flatMap(service -> service.getMethods().stream())
                .filter(method -> method.getType() == MethodDescriptor.MethodType.UNARY)
                .map(method -> ROUTE + "client POST /" + method.getFullMethodName());
    }

    /** The body of a POST is broken JSON, so that a route that exists rejects it and changes nothing. */
    boolean serves(String route) throws Exception {
        List<String> words = List.of(route.split(" ", -1));
        String port = words.get(1);
        String method = words.get(2);
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + ports.get(port) + words.get(3)))
                .method(method, method.equals("POST") ? BodyPublishers.ofString("{") : BodyPublishers.noBody())
                .header("content-type", "application/json")
                .timeout(TestEnsemble.LONG);
        int status = http.send(request.build(), BodyHandlers.discarding()).statusCode();
        return List.of(200, 204, 400).contains(status);
    }

    @Override
    public void close() {
        member.close();
    }
}
