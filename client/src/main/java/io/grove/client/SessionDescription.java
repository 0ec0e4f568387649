package io.grove.client;

import java.time.Duration;
import java.util.Map;

/**
 * A session, for administrators.
 *
 * @param id its id
 * @param clientName the client's human-readable name
 * @param labels the client's human-readable labels
 * @param timeout its timeout
 * @param ephemerals number of its ephemerals
 * @param attachEpoch how many times a client has connected to it, including when it was opened
 * @param isConnectedHere whether it is connected to the responding member
 * @param tenant the tenant that it belongs to; empty if there is none
 * @param address the client's network address; empty unless it is connected to the responding member
 * @param user the identities that the client has authenticated with that member, separated by spaces; a long list is
 *     truncated
 */
public record SessionDescription(
        long id,
        String clientName,
        Map<String, String> labels,
        Duration timeout,
        long ephemerals,
        long attachEpoch,
        boolean isConnectedHere,
        String tenant,
        String address,
        String user) {

    /** Copies the map. */
    public SessionDescription {
        labels = Map.copyOf(labels);
    }
}
