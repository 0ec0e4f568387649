package io.grove;

import io.grove.client.ClientConfig;
import io.grove.client.ClientTls;
import io.grove.client.GroveAdmin;
import io.grove.client.GroveClient;
import io.grove.client.GroveReader;
import io.grove.client.MemberAddress;
import io.grove.client.MemberClient;
import io.grove.client.internal.Connections;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Entry point: creates clients. It has its own package, so that the public types do not depend on their implementation.
 */
public final class Grove {
    private Grove() {}

    /**
     * Creates a client, which immediately begins to look for a member and to open its session. Returns without waiting.
     * The caller has to close the client. Throws TLS_FAILED when files of its {@link ClientTls} cannot be used.
     */
    public static GroveClient connect(ClientConfig config) {
        return Connections.client(config);
    }

    /**
     * Creates a reader without a session, which asks any member that answers. Returns without waiting. The caller has
     * to close the reader. It can send a token or one credential of scheme {@code digest}; throws
     * {@link IllegalArgumentException} when there are others. Throws TLS_FAILED when files of its {@link ClientTls}
     * cannot be used.
     */
    public static GroveReader reader(ClientConfig config) {
        return Connections.reader(config);
    }

    /**
     * Creates a client for the administration of sessions and members. Returns without waiting. The caller has to close
     * the client. It can send a token or one credential of scheme {@code digest}; throws
     * {@link IllegalArgumentException} when there are others.
     */
    public static GroveAdmin admin(ClientConfig config) {
        return Connections.admin(config);
    }

    /** Creates a client for requests to one member, with a time limit for each. The caller has to close the client. */
    public static MemberClient member(MemberAddress address, Duration timeout) {
        return Connections.member(address, timeout, null);
    }

    /** The same with a TLS connection; null for plain text. Throws TLS_FAILED when files cannot be used. */
    public static MemberClient member(MemberAddress address, Duration timeout, @Nullable ClientTls tls) {
        return Connections.member(address, timeout, tls);
    }
}
