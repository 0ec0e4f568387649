package io.grove.client;

import io.grove.api.internal.text.ZoneName;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a client. Immutable; start from {@link #of} and change what differs.
 *
 * @param members members to connect to, in any order; the client starts with a random one and tries the next when it
 *     fails. The list need not be complete, because the client learns the other members from the ensemble
 * @param sessionTimeout the requested session timeout, 100 ms to 1 day; the ensemble adjusts it to its limits
 * @param clientName a human-readable name, which the ensemble shows; at most 200 characters, without control characters
 * @param requestTimeout time limit of one operation, from the call to its completion, after which its future fails; at
 *     least 1 ms. {@link GroveException.Reason#REQUEST_TIMEOUT} says what that means
 * @param limits limits on requests without an answer
 * @param tls how to secure connections; null for plain text
 * @param identity labels, credentials, and the session to continue
 * @param tracing makes calls parts of the program's traces; null for none
 * @param learnMembers whether the client also connects to the members that the ensemble names
 * @param root the znode that clients and readers see as {@code /}; {@link GroveAdmin} uses whole paths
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

    /** A configuration without a zone. */
    public ClientConfig(
            List<MemberAddress> members,
            Duration sessionTimeout,
            String clientName,
            Duration requestTimeout,
            ClientLimits limits,
            @Nullable ClientTls tls,
            ClientIdentity identity,
            @Nullable Tracing tracing,
            boolean learnMembers,
            Root root) {
        this(
                members,
                sessionTimeout,
                clientName,
                requestTimeout,
                limits,
                tls,
                identity,
                tracing,
                learnMembers,
                root,
                "");
    }

    /** A configuration without a root. */
    public ClientConfig(
            List<MemberAddress> members,
            Duration sessionTimeout,
            String clientName,
            Duration requestTimeout,
            ClientLimits limits,
            @Nullable ClientTls tls,
            ClientIdentity identity,
            @Nullable Tracing tracing,
            boolean learnMembers) {
        this(
                members,
                sessionTimeout,
                clientName,
                requestTimeout,
                limits,
                tls,
                identity,
                tracing,
                learnMembers,
                Root.NONE);
    }

    /** A configuration that learns the members. */
    public ClientConfig(
            List<MemberAddress> members,
            Duration sessionTimeout,
            String clientName,
            Duration requestTimeout,
            ClientLimits limits,
            @Nullable ClientTls tls,
            ClientIdentity identity,
            @Nullable Tracing tracing) {
        this(members, sessionTimeout, clientName, requestTimeout, limits, tls, identity, tracing, true);
    }

    /** A configuration without tracing, which learns the members. */
    public ClientConfig(
            List<MemberAddress> members,
            Duration sessionTimeout,
            String clientName,
            Duration requestTimeout,
            ClientLimits limits,
            @Nullable ClientTls tls,
            ClientIdentity identity) {
        this(members, sessionTimeout, clientName, requestTimeout, limits, tls, identity, null);
    }

    /**
     * Session timeout 10 s, request timeout 30 s, default limits, plain text.
     *
     * @param members comma separated {@code host:port}, which a {@linkplain #withRoot root} may follow:
     *     {@code a:4101,b:4101/billing}
     */
    public static ClientConfig of(String members) {
        return of(MemberAddress.parseList(Root.withoutRoots(members)))
                .withRoot(Root.ofServers(members).path());
    }

    /** Session timeout 10 s, request timeout 30 s, default limits, plain text. */
    public static ClientConfig of(List<MemberAddress> members) {
        return new ClientConfig(
                members,
                Duration.ofSeconds(10),
                "java",
                Duration.ofSeconds(30),
                ClientLimits.DEFAULT,
                null,
                ClientIdentity.NONE);
    }

    /**
     * The same with the znode that the client sees as {@code /}, in place of the present root; {@code /} for none.
     * Paths in calls, answers, events and errors are relative to it. The client does not create it, except as a missing
     * parent. Throws {@link IllegalArgumentException} for an invalid path.
     */
    public ClientConfig withRoot(String path) {
        return changed(copy -> copy.root = new Root(path));
    }

    /** The same with other members to begin with. */
    public ClientConfig withMembers(List<MemberAddress> others) {
        return changed(copy -> copy.members = others);
    }

    /**
     * The same with or without learning the members from the ensemble, which is on by default. Switch it off if the
     * client must use the configured addresses only, such as those of a proxy.
     */
    public ClientConfig withLearnMembers(boolean learn) {
        return changed(copy -> copy.learnMembers = learn);
    }

    /**
     * The same with a preference for the members whose setting {@code zone} has this value; empty for none. The client
     * uses other members while none of these is ready, and returns by itself. A session reports that as SUSPENDED only
     * if it takes longer than a sixth of its timeout. Throws {@link IllegalArgumentException} unless the name has at
     * most 63 letters, digits, '.', '-' and '_'. Case does not matter.
     */
    public ClientConfig withZone(String name) {
        return changed(copy -> copy.zone = name);
    }

    /** The same with another requested session timeout. */
    public ClientConfig withSessionTimeout(Duration timeout) {
        return changed(copy -> copy.sessionTimeout = timeout);
    }

    /** The same with another name. */
    public ClientConfig withClientName(String name) {
        return changed(copy -> copy.clientName = name);
    }

    /** The same with another request timeout. */
    public ClientConfig withRequestTimeout(Duration timeout) {
        return changed(copy -> copy.requestTimeout = timeout);
    }

    /** The same with other limits. */
    public ClientConfig withLimits(ClientLimits other) {
        return changed(copy -> copy.limits = other);
    }

    /** The same with TLS connections. */
    public ClientConfig withTls(ClientTls how) {
        return changed(copy -> copy.tls = how);
    }

    /** The same with calls that are parts of the program's traces, in the client and in the members. */
    public ClientConfig withTracing(Tracing how) {
        return changed(copy -> copy.tracing = how);
    }

    /** The same with these human-readable facts, which the ensemble shows. */
    public ClientConfig withLabels(Map<String, String> labels) {
        return with(new ClientIdentity(labels, identity.credentials(), identity.session(), identity.token()));
    }

    /** The same with these credentials, which the client proves on every connection. */
    public ClientConfig withCredentials(List<Credential> credentials) {
        return with(new ClientIdentity(identity.labels(), credentials, identity.session(), identity.token()));
    }

    /**
     * The same with tokens from this source. If the first token has expired or is missing, the client is closed with
     * TOKEN_EXPIRED or TOKEN_UNAVAILABLE. Later, a client without a valid token is SUSPENDED until it gets one: its
     * session and lease continue, requests wait, and watches resume without a gap.
     */
    public ClientConfig withToken(TokenSource source) {
        return with(
                new ClientIdentity(identity.labels(), identity.credentials(), identity.session(), Optional.of(source)));
    }

    /** The same with the token in this file, which is read again for each use. See {@link #withToken}. */
    public ClientConfig withTokenFile(Path file) {
        return withToken(TokenSource.ofFile(file));
    }

    /**
     * The same, continuing the session that another client has {@linkplain GroveClient#leave left}. If the session has
     * expired meanwhile, every operation fails with SESSION_EXPIRED.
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

    /** The components, of which one is to be changed. */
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
