package io.grove.server.shares;

import java.util.Collections;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/** The failover reserves of a member, by the name of their resource. Thread-safe. */
public final class Reserves {
    /** The memory for watches. */
    public static final String WATCHES_BYTES = "watches_bytes";
    /** The watch streams, and the waiting calls that count as such. */
    public static final String WATCH_STREAMS = "watch_streams";
    /** The connections of the client address that has the most. */
    public static final String CONNECTIONS_PER_ADDRESS = "connections_per_address";
    /** The streams of the client address that has the most. */
    public static final String STREAMS_PER_ADDRESS = "streams_per_address";

    private final Map<String, FailoverReserve> byResource = new ConcurrentSkipListMap<>();

    /** Adds a reserve. Members identify the resource by this name, so it must never change. */
    public void add(String resource, FailoverReserve reserve) {
        byResource.put(resource, reserve);
    }

    /** All reserves, sorted by name. */
    public Map<String, FailoverReserve> byResource() {
        return Collections.unmodifiableMap(byResource);
    }
}
