package io.grove.server.entrances;

import com.google.gson.JsonObject;
import java.util.Locale;

/** A client that makes unary calls in one {@link Style}. */
final class UnaryClient implements Client {
    private final Transport transport;
    private final Style style;
    private final JsonObject session;
    private long writeNumber;
    private String createdPath = "";
    private String token = "";

    UnaryClient(Transport transport, Style style) {
        this.transport = transport;
        this.style = style;
        this.session = style == Style.SESSIONLESS
                ? new JsonObject()
                : transport
                        .call("SessionService/OpenSession", "{'timeout':'3600s'}")
                        .body()
                        .getAsJsonObject("session");
    }

    @Override
    public long session() {
        return style == Style.SESSIONLESS ? 0 : session.get("sessionId").getAsLong();
    }

    @Override
    public String create(String path) {
        writeNumber++;
        createdPath = path;
        return retry();
    }

    @Override
    public String retry() {
        return style == Style.LOCKING ? lock(createdPath, "0s") : write("Create", createdPath);
    }

    @Override
    public String delete(String path) {
        writeNumber++;
        return style == Style.LOCKING
                ? inSession("LockService/Unlock", "'path':'" + path + "','token':'" + token + "'")
                        .result()
                : write("Delete", path);
    }

    private String write(String method, String path) {
        String request = "{'path':'" + path + "'}";
        if (style == Style.SESSIONLESS) {
            return transport.call("TreeService/" + method, request).result();
        }
        String operation = "'" + method.toLowerCase(Locale.ROOT) + "':" + request;
        return inSession("SessionService/Write", "'writeNumber':" + writeNumber + "," + operation)
                .result();
    }

    private String lock(String path, String wait) {
        Transport.Response response = inSession("LockService/Lock", "'path':'" + path + "','wait':'" + wait + "'");
        if (response.body().has("fencingToken")) {
            token = response.body().get("fencingToken").getAsString();
        }
        return response.result();
    }

    private Transport.Response inSession(String method, String fields) {
        return transport.call(method, "{'session':" + session + "," + fields + "}");
    }

    @Override
    public String read(String path) {
        String method = style == Style.LOCKING ? "LockService/GetHolders" : "TreeService/Get";
        return transport.call(method, "{'path':'" + path + "'}").result();
    }

    @Override
    public String watch(String path) {
        if (style == Style.LOCKING) {
            return lock(path, "60s");
        }
        return style == Style.SESSIONLESS ? transport.watch(path) : transport.poll(path);
    }

    @Override
    public String heartbeat() {
        return style == Style.SESSIONLESS
                ? OK
                : transport
                        .call("SessionService/Heartbeat", "{'session':" + session + "}")
                        .result();
    }

    @Override
    public void halfClose() {
        transport.halfClose();
    }

    @Override
    public void leave() {
        transport.leave();
    }
}
