package io.grove.api.internal.health;

import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The kinds of connection failures that need different next steps. Java, Netty and gRPC distinguish most of them only
 * by message, so the message is matched. An unknown message is {@link #OTHER}, and is quoted in full.
 */
enum ConnectionFault {
    /** The host does not respond. Matched before TLS, because a handshake timeout is not a certificate problem. */
    TIMEOUT("timed out|in time|no route to host|network is unreachable"),
    DISTANT("a round trip takes"),
    WRONG_MEMBER("identities do not match|another member answers|another ensemble"),
    TLS("\\btls\\b|certificate|plaintext"),
    REFUSED("connection refused"),
    UNKNOWN_HOST("resolve|name or service not known|name resolution|nodename nor servname"),
    OTHER("");

    private final Pattern words;

    ConnectionFault(String words) {
        this.words = Pattern.compile(words);
    }

    static ConnectionFault of(String message) {
        // Removes addresses, so that a host name such as tls.example does not match.
        String text = message.toLowerCase(Locale.ROOT).replaceAll("\\S+:\\d+", "");
        return Stream.of(values())
                .filter(fault -> fault.words.matcher(text).find())
                .findFirst()
                .orElse(OTHER);
    }
}
