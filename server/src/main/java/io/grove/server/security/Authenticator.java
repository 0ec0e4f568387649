package io.grove.server.security;

import io.grove.tree.Caller;
import io.grove.tree.Identity;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies credentials of the {@code digest} scheme and of this member's plug-ins. The resulting identities are logged
 * with each of the caller's commands, so their size is bounded. Thread-safe.
 */
public final class Authenticator {
    /** Largest credential, in bytes. */
    public static final int CREDENTIAL_BYTES_MAX = 16 << 10;

    /** Longest id, in UTF-16 units. */
    public static final int ID_CHARS_MAX = 1024;

    private static final Logger LOG = LoggerFactory.getLogger(Authenticator.class);
    private static final String SCHEME_FORM = Identity.EXTENSION_PREFIX + "[A-Za-z0-9_.-]{1,60}";

    private final DigestAuthentication digest;
    private final TokenVerifier tokens;
    private final OperatorSecret.Hashes operators;
    private final Map<String, AuthenticationProvider> providersByScheme;

    /**
     * Creates an authenticator.
     * @param algorithm the Java name of the hash algorithm for {@code digest} passwords
     * @param superDigest the superuser as {@code user:base64(hash(user:password))}, empty for none
     * @param providers plug-ins; rejected with {@link IllegalArgumentException} if a scheme doesn't begin with
     *     {@code x-} or occurs twice
     */
    public Authenticator(String algorithm, String superDigest, Iterable<AuthenticationProvider> providers) {
        digest = new DigestAuthentication(algorithm, superDigest);
        Map<String, AuthenticationProvider> byScheme = new TreeMap<>();
        for (AuthenticationProvider provider : providers) {
            String scheme = provider.scheme();
            if (!scheme.matches(SCHEME_FORM) || byScheme.put(scheme, provider) != null) {
                throw new IllegalArgumentException("the scheme " + scheme + " of "
                        + provider.getClass().getName() + " is taken, or does not match " + SCHEME_FORM);
            }
        }
        providersByScheme = Collections.unmodifiableMap(byScheme);
        tokens = TokenVerifier.NONE;
        operators = OperatorSecret.Hashes.NONE;
    }

    private Authenticator(Authenticator other, TokenVerifier tokens, OperatorSecret.Hashes operators) {
        this.digest = other.digest;
        this.providersByScheme = other.providersByScheme;
        this.tokens = tokens;
        this.operators = operators;
    }

    /** A copy that verifies tokens with this verifier. */
    public Authenticator withTokens(TokenVerifier verifier) {
        return new Authenticator(this, verifier, operators);
    }

    /** A copy that finds the members' operator secrets here. */
    public Authenticator withOperators(OperatorSecret.Hashes hashes) {
        return new Authenticator(this, tokens, hashes);
    }

    public OperatorSecret.Hashes operators() {
        return operators;
    }

    public TokenVerifier tokens() {
        return tokens;
    }

    /** Creates an authenticator with the providers on the class path. */
    public static Authenticator load(String algorithm, String superDigest) {
        return new Authenticator(algorithm, superDigest, ServiceLoader.load(AuthenticationProvider.class));
    }

    /** The schemes of this member's plug-ins. */
    public Set<String> extensions() {
        return providersByScheme.keySet();
    }

    /**
     * Whether this member can know that a credential is wrong. For {@code digest} that needs the superuser's name: any
     * other user and password are an identity.
     */
    boolean canBeWrong(String scheme, byte[] credential) {
        return scheme.equals(Identity.DIGEST)
                ? digest.namesSuperuser(credential)
                : providersByScheme.containsKey(scheme);
    }

    /** The identities that this credential proves; empty when it is rejected. Ports ask {@link PasswordGuard} first. */
    public Optional<Caller> authenticate(String scheme, byte[] credential) {
        if (credential.length > CREDENTIAL_BYTES_MAX) {
            return Optional.empty();
        }
        Optional<Caller> caller = scheme.equals(Identity.DIGEST)
                ? Optional.of(digest.authenticate(credential))
                : Optional.ofNullable(providersByScheme.get(scheme))
                        .flatMap(provider -> authenticate(provider, credential));
        return caller.filter(found -> found.identities().stream().allMatch(identity -> isGoodId(identity.id())));
    }

    /**
     * Whether an id may be used in a command: not empty, not too long, and encodable in UTF-8. The log uses UTF-8, so
     * otherwise the leader, which applies commands from memory, would see a different identity than the other members.
     */
    public static boolean isGoodId(String id) {
        return !id.isEmpty()
                && id.length() <= ID_CHARS_MAX
                && StandardCharsets.UTF_8.newEncoder().canEncode(id);
    }

    private static Optional<Caller> authenticate(AuthenticationProvider provider, byte[] credential) {
        try {
            return provider.authenticate(credential)
                    .map(id -> Caller.ANONYMOUS.with(new Identity(provider.scheme(), id)));
        } catch (RuntimeException e) {
            LOG.warn("event=authentication_provider_failed scheme={}", provider.scheme(), e);
            return Optional.empty();
        }
    }
}
