package io.grove.server.security;

import io.grove.access.Secret;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;

/**
 * The secret that a member writes into its data directory. Whoever can read it operates the ensemble, and is a
 * superuser on every member. It is new at each start, so that copies of the directory are no key to the ensemble.
 */
public final class OperatorSecret {
    /** The user name is this prefix and the member's ID. No user of the policy can have such a name. */
    static final String USER_PREFIX = "operator@";

    private final String member;
    private final String secret =
            Secret.PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(SessionSecret.create());

    /** Finds the hashes of the members' secrets. */
    public interface Hashes {
        /** Knows no member. */
        Hashes NONE = _ -> CompletableFuture.completedFuture("");

        /** The hash of a member's secret; empty if there is no such member. Fails if the member does not answer. */
        CompletableFuture<String> of(String member);
    }

    /** Creates a random secret for the member with this ID. */
    public OperatorSecret(String member) {
        this.member = member;
    }

    /** The credential, as the command line reads it from a file. */
    public String credential() {
        return Identity.DIGEST + ":" + USER_PREFIX + member + ":" + secret;
    }

    /** The hash, as in {@link ShownSecret}. */
    public String hash() {
        return Sha256.hex(secret);
    }

    /** The identities that a member's secret proves. */
    public static Caller provenBy(String member) {
        return Caller.ANONYMOUS.with(new Identity(Identity.SUPER, USER_PREFIX + member));
    }
}
