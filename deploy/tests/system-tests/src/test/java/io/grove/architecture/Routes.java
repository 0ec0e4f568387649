package io.grove.architecture;

import io.grove.api.internal.net.FreePorts;
import io.grove.api.v1.ClusterServiceGrpc;
import io.grove.api.v1.LockServiceGrpc;
import io.grove.api.v1.SessionServiceGrpc;
import io.grove.api.v1.TreeServiceGrpc;
import io.grove.api.v1.WatchServiceGrpc;
import io.grove.server.testing.Browser;
import io.grove.server.testing.TestEnsemble;
import io.grpc.MethodDescriptor;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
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
    private final String token;

    Routes(Path directory) throws Exception {
        int console = FreePorts.next();
        member = TestEnsemble.start(directory, 1, "--console.port=" + console);
        ports = Map.of("admin", member.server("m1").adminPort(), "client", member.clientPort("m1"), "console", console);
        token = new Browser(console).load().get("token").getAsString();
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
                .map(MethodDescriptor::getFullMethodName)
                .flatMap(call -> Stream.of(ROUTE + "client POST /" + call, ROUTE + "console POST /api/call/" + call));
    }

    /** The body of a POST is broken JSON, so that a route that exists rejects it and changes nothing. */
    boolean serves(String route) throws Exception {
        List<String> words = List.of(route.split(" ", -1));
        String port = words.get(1);
        String method = words.get(2);
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + ports.get(port) + words.get(3)))
                .method(method, method.equals("POST") ? BodyPublishers.ofString("{") : BodyPublishers.noBody())
                .headers("content-type", "application/json", Browser.TOKEN, token)
                .timeout(TestEnsemble.LONG);
        HttpResponse<InputStream> response = http.send(request.build(), BodyHandlers.ofInputStream());
        response.body().close(); // The body of a console watch never ends.
        return List.of(200, 204, 400).contains(response.statusCode());
    }

    @Override
    public void close() {
        member.close();
    }
}
