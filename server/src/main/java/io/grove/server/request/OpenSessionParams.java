package io.grove.server.request;

import java.util.Arrays;
import java.util.Map;

/**
 * The parameters that a client requests for a new session.
 *
 * @param timeoutMs the timeout, which is adjusted to the limits
 * @param clientName a human-readable name, without control characters
 * @param labels human-readable facts, also without control characters
 * @param secretBytesMax length of the longest secret that the client can store
 */
public record OpenSessionParams(long timeoutMs, String clientName, Map<String, String> labels, int secretBytesMax) {
    /** Largest number of labels of a session. */
    public static final int LABELS_MAX = 16;

    /** Longest name, key or value of a label, in UTF-16 units. */
    public static final int TEXT_CHARS_MAX = 200;

    /** Copies the map. */
    public OpenSessionParams {
        labels = Map.copyOf(labels);
    }

    /** For a client that can store any secret. */
    public OpenSessionParams(long timeoutMs, String clientName, Map<String, String> labels) {
        this(timeoutMs, clientName, labels, Integer.MAX_VALUE);
    }

    /** The part of a secret that the client can store. */
    public byte[] secret(byte[] secret) {
        return secret.length <= secretBytesMax ? secret : Arrays.copyOf(secret, secretBytesMax);
    }
}
