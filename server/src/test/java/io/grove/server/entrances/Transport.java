package io.grove.server.entrances;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;

/** Makes unary calls. Requests are JSON with single quotes. */
interface Transport {
    /** A response, or an error in Connect's format. */
    record Response(JsonObject body) {
        static Response parse(String json) {
            return new Response(JsonParser.parseString(json).getAsJsonObject());
        }

        /** {@link Client#OK}, or the reason for the rejection. */
        String result() {
            return body.has("details")
                    ? body.getAsJsonArray("details")
                            .get(0)
                            .getAsJsonObject()
                            .getAsJsonObject("debug")
                            .get("reason")
                            .getAsString()
                    : Client.OK;
        }
    }

    /** Calls a method such as {@code TreeService/Get}. */
    Response call(String method, String json);

    /** Registers a watch without a session; by default with a long poll. */
    default String watch(String path) {
        return poll(path);
    }

    default String poll(String path) {
        return call("WatchService/Poll", "{'path':'" + path + "','wait':'60s'}").result();
    }

    /** See {@link Client#halfClose}. */
    default void halfClose() {
        throw new UnsupportedOperationException();
    }

    /** See {@link Client#leave}. */
    void leave();
}
