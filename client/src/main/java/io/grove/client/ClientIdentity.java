package io.grove.client;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The identity of a client.
 *
 * @param labels human-readable labels, shown in session listings; at most 16 of at most 200 characters each
 * @param credentials the credentials, sent on every connection. If one is rejected, the client is closed with
 *     AUTH_FAILED
 * @param session the session to resume; absent means a new session
 * @param token supplies the tokens; absent means none. If a token is rejected as invalid, the client is closed with
 *     AUTH_FAILED
 */
public record ClientIdentity(
        Map<String, String> labels,
        List<Credential> credentials,
        Optional<SessionHandover> session,
        Optional<TokenSource> token) {
    /** No labels, no credentials, and a new session. */
    public static final ClientIdentity NONE =
            new ClientIdentity(Map.of(), List.of(), Optional.empty(), Optional.empty());

    private static final int LABELS_MAX = 16;
    private static final int CHARACTERS_MAX = 200;

    /**
     * Copies the map and the list. Throws {@link IllegalArgumentException} for too many or too long labels, and for a
     * token among the credentials.
     */
    public ClientIdentity {
        labels = Map.copyOf(labels);
        credentials = List.copyOf(credentials);
        if (credentials.stream().anyMatch(credential -> credential.scheme().equals("jwt"))) {
            throw new IllegalArgumentException("set a token with ClientConfig.withToken");
        }
        if (labels.size() > LABELS_MAX) {
            throw new IllegalArgumentException(labels.size() + " labels, at most " + LABELS_MAX + " are allowed");
        }
        labels.forEach((name, value) -> {
            if (name.length() > CHARACTERS_MAX || value.length() > CHARACTERS_MAX) {
                throw new IllegalArgumentException("a label is longer than " + CHARACTERS_MAX + " characters");
            }
        });
    }
}
