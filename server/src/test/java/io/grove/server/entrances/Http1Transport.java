package io.grove.server.entrances;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grove.server.testing.Browser;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** JSON over HTTP/1.1, on plain sockets, because the test decides how they are closed. */
final class Http1Transport implements Transport {
    private final Sockets sockets;
    private final boolean isConsole;
    private String headers = "";

    private Http1Transport(int port, boolean isConsole) {
        this.sockets = new Sockets(port);
        this.isConsole = isConsole;
    }

    static Http1Transport atClientPort(int port, User user) {
        Http1Transport transport = new Http1Transport(port, false);
        transport.headers = "Authorization: " + user.authorization() + "\r\n";
        return transport;
    }

    static Http1Transport atConsole(int port, User user) {
        Http1Transport transport = new Http1Transport(port, true);
        transport.headers = transport.tokenHeader();
        String login = transport.exchange(
                "POST /api/login", "{'user':'" + user.name() + "','password':'" + user.secret() + "'}");
        String cookie = "Cookie: " + header(login, "set-cookie").split(";", 2)[0] + "\r\n";
        transport.headers = cookie + Browser.TOKEN + ": " + header(login, Browser.TOKEN) + "\r\n";
        return transport;
    }

    /** Reads a page of the admin port. */
    static String get(int port, String path) {
        return body(new Http1Transport(port, false).exchange("GET " + path, ""));
    }

    private String tokenHeader() {
        String token = Response.parse(body(exchange("GET /api/self", "")))
                .body()
                .get("token")
                .getAsString();
        return Browser.TOKEN + ": " + token + "\r\n";
    }

    @Override
    public Response call(String method, String json) {
        return Response.parse(body(exchange("POST " + (isConsole ? "/api/call" : "") + "/grove.v1." + method, json)));
    }

    @Override
    public String watch(String path) {
        if (!isConsole) {
            return poll(path);
        }
        try {
            InputStream events = send("GET /api/watch?path=" + path, "").getInputStream();
            return new String(events.readNBytes("HTTP/1.1 200".length()), UTF_8).endsWith("200")
                    ? Client.OK
                    : Response.parse(body(new String(events.readAllBytes(), UTF_8)))
                            .result();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String exchange(String target, String json) {
        try (Socket socket = send(target, json)) {
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Socket send(String target, String json) throws IOException {
        Socket socket = sockets.open();
        String request = target + " HTTP/1.1\r\nHost: 127.0.0.1\r\nConnection: close\r\n" + headers
                + "Content-Type: application/json\r\nContent-Length: " + json.length() + "\r\n\r\n"
                + json.replace('\'', '"');
        socket.getOutputStream().write(request.getBytes(UTF_8));
        return socket;
    }

    private static String header(String response, String name) {
        Matcher header = Pattern.compile("(?im)^" + name + ": (.*)").matcher(response);
        assertThat(header.find()).as(response).isTrue();
        return header.group(1);
    }

    private static String body(String response) {
        return response.split("\r\n\r\n", 2)[1];
    }

    @Override
    public void halfClose() {
        sockets.halfClose();
    }

    @Override
    public void leave() {
        sockets.close();
    }
}
