package io.grove.server.admin;

import com.google.protobuf.ByteString;
import io.grove.api.internal.text.Escapes;
import io.grove.server.http.HttpReply;
import java.util.Map;

/** Builds the admin port's responses. Each response closes its connection. */
final class Responses {
    private Responses() {}

    static HttpReply of(int status, String type, String text) {
        return closing(new HttpReply(status, Map.of("content-type", type), ByteString.copyFromUtf8(text)));
    }

    static HttpReply closing(HttpReply response) {
        return response.with("connection", "close");
    }

    /** A human-readable line, which may repeat parts of the request. */
    static HttpReply line(int status, String line) {
        return of(status, "text/plain; charset=utf-8", Escapes.LOG.line(line) + "\n");
    }

    /** The result of a probe. */
    static HttpReply of(Probe.Finding finding) {
        return line(finding.isGood() ? 200 : 503, finding.reason());
    }
}
