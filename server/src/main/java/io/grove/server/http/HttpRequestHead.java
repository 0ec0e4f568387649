package io.grove.server.http;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The head of a request.
 *
 * @param method the HTTP method
 * @param target path and query
 * @param headers maps a lower-case header name to its value, or to null if it is missing; repeated headers are joined
 *     with commas
 */
public record HttpRequestHead(String method, String target, Function<String, @Nullable String> headers) {
    /** The value of a header by its lower-case name; null if it is missing. */
    public @Nullable String header(String name) {
        return headers.apply(name);
    }

    /** Whether the method is GET, or HEAD, which gets the same response without its body. */
    public boolean isGet() {
        return method.equals("GET") || isHead();
    }

    /** Whether the response has to be sent without its body. */
    public boolean isHead() {
        return method.equals("HEAD");
    }

    /** The length of the body as the head announces it; 0 if it does not. */
    public long length() {
        String length = header("content-length");
        return length != null && length.matches("[0-9]{1,18}") ? Long.parseLong(length) : 0;
    }

    /** The path without the leading slash. For a call, this is gRPC's full method name. */
    public String call() {
        int query = target.indexOf('?');
        String path = query < 0 ? target : target.substring(0, query);
        return path.startsWith("/") ? path.substring(1) : path;
    }
}
