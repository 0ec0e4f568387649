package io.grove.server.token;

import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Where the keys of an issuer are published. One thread at a time uses it. */
interface KeySource {
    /** Largest document, in bytes. */
    int BYTES_MAX = 1 << 20;

    /** The limit of each request. */
    Duration TIMEOUT = Duration.ofSeconds(5);

    /** The path of the discovery document of OpenID Connect. */
    String DISCOVERY = "/.well-known/openid-configuration";

    /** The value of {@code iss} in its tokens; null if only a fetch tells it. */
    @Nullable String issuer();

    /** Identifies the source. Keys that were kept under another origin are not used. */
    String origin();

    /**
     * Reads what is needed from this machine's files at the start.
     *
     * @return the keys, if they are among it
     */
    @Nullable KeySet open() throws IOException;

    /** Reads the keys. It blocks for a limited time. */
    KeySet fetch() throws IOException;
}
