package io.grove.client;

import io.grove.api.internal.text.ZoneName;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a client. Immutable; start with {@link #of} and use the {@code with} methods.
 *
 * @param members members to connect to, in any order; the client starts with a random member and tries the next on
 *     failure. The list need not be complete, because the client discovers the other members from the ensemble
 * @param sessionTimeout the requested session timeout, 100 ms to 1 day; the ensemble adjusts it to its limits
 * @param clientName a human-readable name, shown in session listings; at most 200 characters, without control
 *     characters
 * @param requestTimeout the timeout of one operation, from the call to its completion, after which its future fails; at
 *     least 1 ms. See {@link GroveException.Reason#REQUEST_TIMEOUT}
 * @param limits the limits on pending requests
 * @param tls the TLS settings; null for plaintext
 * @param identity labels, credentials, and the session to resume
 * @param tracing adds calls to the application's traces; null for none
 * @param learnMembers whether the client also connects to members that it discovers from the ensemble
 * @param root the znode that clients and readers see as {@code /}; {@link GroveAdmin} uses absolute paths
 * @param zone the zone whose members the client prefers, in lower case; empty for none
 */
public record ClientConfig(
        List<MemberAddress> members,
        Duration sessionTimeout,
        String clientName,
        Duration requestTimeout,
        ClientLimits limits,
        @Nullable ClientTls tls,
        ClientIdentity identity,
        @Nullable Tracing tracing,
        boolean learnMembers,
        Root root,
        String zone) {

    private static final int CLIENT_NAME_MAX = 200;

    /** Throws {@link IllegalArgumentException} for values out of range. */
    public ClientConfig {
        members = List.copyOf(members);
        Objects.requireNonNull(limits, "limits");
        zone = ZoneName.of(zone);
        if (members.isEmpty()) {
            throw new IllegalArgumentException("no member address is given");
        }
        if (sessionTimeout.toMillis() < 100 || sessionTimeout.toDays() > 1) {
            throw new IllegalArgumentException("sessionTimeout " + sessionTimeout + " is not within 100 ms to 1 day");
        }
        if (clientName.length() > CLIENT_NAME_MAX || clientName.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException(
                    "clientName is longer than " + CLIENT_NAME_MAX + " characters or has control characters");
        }
        if (requestTimeout.toMillis() < 1) {
            throw new IllegalArgumentException("requestTimeout " + requestTimeout + " is below 1 ms");
        }
    }

    /**
     * The default configuration: a session timeout of 10 s, a request timeout of 30 s, default limits, and no TLS.
     *
     * @param members comma-separated {@code host:port} addresses, optionally followed by a {@linkplain #withRoot root}:
     *     {@code a:4101,b:4101/billing}
     */
    public static ClientConfig of(String members) {
        try {
            return of(MemberAddress.parseList(Root.withoutRoots(members)))
                    .withRoot(Root.ofServers(members).path());
        } catch (IllegalArgumentException e) {
            // A password with ',' or '/' was split, and may be quoted in part.
            MisplacedSecrets.rejectInAddress(members);
            throw e;
        }
    }

    /** The default configuration: a session timeout of 10 s, a request timeout of 30 s, default limits, and no TLS. */
    public static ClientConfig of(List<MemberAddress> members) {
        return new ClientConfig(
                members,
                Duration.ofSeconds(10),
                "java",
                Duration.ofSeconds(30),
                ClientLimits.DEFAULT,
                null,
                ClientIdentity.NONE,
                null,
                true,
                Root.NONE,
                "");
    }

    /**
     * Returns a copy with this root (chroot): the znode that the client sees as {@code /}. It replaces the current
     * root; {@code /} means no root. Paths in calls, responses, events and errors are relative to the root. The client
     * does not create the root, except as a missing parent. Throws {@link IllegalArgumentException} for an invalid
     * path.
     */
    public ClientConfig withRoot(String path) {
        return changed(copy -> copy.root = new Root(path));
    }

    /** Returns a copy with these members to connect to. */
    public ClientConfig withMembers(List<MemberAddress> others) {
        return changed(copy -> copy.members = others);
    }

    /**
     * Returns a copy with member discovery on or off; it is on by default. Turn it off if the client must use only the
     * configured addresses, such as a proxy's.
     */
    public ClientConfig withLearnMembers(boolean learn) {
        return changed(copy -> copy.learnMembers = learn);
    }

    /**
     * Returns a copy that prefers the members whose {@code zone} setting has this value; empty for no preference. The
     * client uses other members while no preferred member is ready, and switches back automatically. The session
     * reports a switch as SUSPENDED only if it takes longer than a sixth of the session timeout. Throws
     * {@link IllegalArgumentException} unless the name has at most 63 letters, digits, '.', '-' and '_'. The name is
     * case-insensitive.
     */
    public ClientConfig withZone(String name) {
        return changed(copy -> copy.zone = name);
    }

    /** Returns a copy with this requested session timeout. */
    public ClientConfig withSessionTimeout(Duration timeout) {
        return changed(copy -> copy.sessionTimeout = timeout);
    }

    /** Returns a copy with this client name. */
    public ClientConfig withClientName(String name) {
        return changed(copy -> copy.clientName = name);
    }

    /** Returns a copy with this request timeout. */
    public ClientConfig withRequestTimeout(Duration timeout) {
        return changed(copy -> copy.requestTimeout = timeout);
    }

    /** Returns a copy with these limits. */
    public ClientConfig withLimits(ClientLimits other) {
        return changed(copy -> copy.limits = other);
    }

    /** Returns a copy that connects with TLS. */
    public ClientConfig withTls(ClientTls how) {
        return changed(copy -> copy.tls = how);
    }

    /** Returns a copy that adds calls to the application's traces, both in the client and in the members. */
    public ClientConfig withTracing(Tracing how) {
        return changed(copy -> copy.tracing = how);
    }

    /** Returns a copy with these human-readable labels, which are shown in session listings. */
    public ClientConfig withLabels(Map<String, String> labels) {
        return with(new ClientIdentity(labels, identity.credentials(), identity.session(), identity.token()));
    }

    /** Returns a copy with these credentials, with which the client authenticates on every connection. */
    public ClientConfig withCredentials(List<Credential> credentials) {
        return with(new ClientIdentity(identity.labels(), credentials, identity.session(), identity.token()));
    }

    /**
     * Returns a copy that gets tokens from this source. If the first token has expired or is missing, the client is
     * closed with TOKEN_EXPIRED or TOKEN_UNAVAILABLE. Later, a client without a valid token is SUSPENDED until it gets
     * one: its session and lease continue, requests wait, and watches resume without a gap.
     */
    public ClientConfig withToken(TokenSource source) {
        return with(
                new ClientIdentity(identity.labels(), identity.credentials(), identity.session(), Optional.of(source)));
    }

    /** Returns a copy that uses the token in this file, which is reread for each use. See {@link #withToken}. */
    public ClientConfig withTokenFile(Path file) {
        return withToken(TokenSource.ofFile(file));
    }

    /**
     * Returns a copy that resumes the session that another client has {@linkplain GroveClient#leave left}. If the
     * session has expired meanwhile, every operation fails with SESSION_EXPIRED.
     */
    public ClientConfig withSession(SessionHandover session) {
        return with(
                new ClientIdentity(identity.labels(), identity.credentials(), Optional.of(session), identity.token()));
    }

    private ClientConfig with(ClientIdentity other) {
        return changed(copy -> copy.identity = other);
    }

    private ClientConfig changed(Consumer<Copy> change) {
        Copy copy = new Copy(this);
        change.accept(copy);
        return new ClientConfig(
                copy.members,
                copy.sessionTimeout,
                copy.clientName,
                copy.requestTimeout,
                copy.limits,
                copy.tls,
                copy.identity,
                copy.tracing,
                copy.learnMembers,
                copy.root,
                copy.zone);
    }

    /** A mutable copy of the components. */
    private static final class Copy {
        List<MemberAddress> members;
        Duration sessionTimeout;
        String clientName;
        Duration requestTimeout;
        ClientLimits limits;

        @Nullable ClientTls tls;

        ClientIdentity identity;

        @Nullable Tracing tracing;

        boolean learnMembers;
        Root root;
        String zone;

        Copy(ClientConfig of) {
            members = of.members;
            sessionTimeout = of.sessionTimeout;
            clientName = of.clientName;
            requestTimeout = of.requestTimeout;
            limits = of.limits;
            tls = of.tls;
            identity = of.identity;
            tracing = of.tracing;
            learnMembers = of.learnMembers;
            root = of.root;
            zone = of.zone;
        }
    }
}
