package io.grove.client;

import java.time.Duration;
import java.util.Map;

/**
 * A session, for administrators.
 *
 * @param id its id
 * @param clientName the client's human-readable name
 * @param labels human-readable facts about the client
 * @param timeout its timeout
 * @param ephemerals number of its ephemerals
 * @param attachEpoch how often a client attached to it, the opening included
 * @param isConnectedHere whether its stream is at the member that answered
 * @param tenant the tenant that it belongs to; empty if there is none
 * @param address the client's network address; empty unless it is connected to the member that answered
 * @param user the identities that it has proven to that member, separated by spaces; a long list is cut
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
    /** A session without address and user. */
    public SessionDescription(
            long id,
            String clientName,
            Map<String, String> labels,
            Duration timeout,
            long ephemerals,
            long attachEpoch,
            boolean isConnectedHere,
            String tenant) {
        this(id, clientName, labels, timeout, ephemerals, attachEpoch, isConnectedHere, tenant, "", "");
    }

    /** A session of no tenant. */
    public SessionDescription(
            long id,
            String clientName,
            Map<String, String> labels,
            Duration timeout,
            long ephemerals,
            long attachEpoch,
            boolean isConnectedHere) {
        this(id, clientName, labels, timeout, ephemerals, attachEpoch, isConnectedHere, "");
    }

    /** Copies the map. */
    public SessionDescription {
        labels = Map.copyOf(labels);
    }
}
