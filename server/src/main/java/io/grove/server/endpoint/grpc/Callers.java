package io.grove.server.endpoint.grpc;

import io.grove.server.pipeline.checks.Proof;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply.Rejection;
import io.grove.server.request.Request;
import io.grove.server.security.Authenticator;
import io.grove.server.security.CertificateIdentity;
import io.grove.server.shares.Owner;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Grpc;
import io.grpc.Metadata;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The caller of the current call, as {@link CredentialCalls} has determined it. */
final class Callers {
    static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    private static final Context.Key<Caller> CALLER = Context.keyWithDefault("caller", Caller.ANONYMOUS);
    private static final Context.Key<Object> CONNECTION = Context.keyWithDefault("connection", Owner.ANY_CONNECTION);
    private static final String BASIC = "basic ";

    private static final String BEARER = "bearer ";
    private static final Context.Key<Proof> PROOF = Context.keyWithDefault("proof", Proof.NONE);

    static final Rejection MALFORMED = Rejection.of(
            RejectionReason.AUTH_FAILED,
            "the authorization header must be Basic base64(user:password), or Bearer with a token");

    private Callers() {}

    static Context context(Caller caller, Proof proof, Attributes connection) {
        return Context.current()
                .withValues(CALLER, caller, PROOF, proof, CONNECTION, connection.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
    }

    /** What the authorization header of this thread's current call has proven about the caller. */
    static Proof proof() {
        return PROOF.get();
    }

    /** The caller of the current call on this thread. */
    static Caller current() {
        return CALLER.get();
    }

    /** The client to which the resources of this thread's current call are charged. */
    static Owner owner() {
        return Owner.of(current(), connection());
    }

    /** Identifies the connection of the current call on this thread. */
    static Object connection() {
        return CONNECTION.get();
    }

    /** The credential in a header; null if the header is missing or invalid. */
    static Request.@Nullable Authenticate credential(@Nullable String header) {
        if (header != null && header.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
            return new Request.Authenticate(
                    Identity.JWT, header.substring(BEARER.length()).getBytes(StandardCharsets.UTF_8));
        }
        if (header == null || !header.toLowerCase(Locale.ROOT).startsWith(BASIC)) {
            return null;
        }
        try {
            byte[] credential =
                    Base64.getDecoder().decode(header.substring(BASIC.length()).strip());
            return new String(credential, StandardCharsets.UTF_8).indexOf(':') >= 0
                    ? new Request.Authenticate(Identity.DIGEST, credential)
                    : null;
        } catch (IllegalArgumentException notBase64) {
            return null;
        }
    }

    static Caller ofConnection(Attributes connection) {
        SocketAddress remote = connection.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
        Caller caller = remote instanceof InetSocketAddress address && address.getAddress() != null
                ? Caller.ANONYMOUS.with(
                        new Identity(Identity.IP, address.getAddress().getHostAddress()))
                : Caller.ANONYMOUS;
        return CertificateIdentity.of(connection.get(Grpc.TRANSPORT_ATTR_SSL_SESSION))
                .filter(Authenticator::isGoodId)
                .map(subject -> caller.with(new Identity(Identity.X509, subject)))
                .orElse(caller);
    }
}
