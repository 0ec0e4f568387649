package io.grove.server.console;

import io.grove.server.pipeline.checks.Proof;
import io.grove.server.security.SessionSecret;
import io.grove.server.shares.Owner;
import io.grove.server.shares.Shares;
import io.grove.server.time.Ticker;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The users that are logged in at this member, in memory only. When there are too many, a login of the client with the
 * most logins is evicted. Thread-safe.
 */
final class Logins {
    static final int MAX = 1_000;
    static final long IDLE_NANOS = TimeUnit.HOURS.toNanos(12);

    private final Ticker ticker;

    /** The CSRF token of all users that are not logged in. Pages of other web sites can't read it. */
    private final String anonymousToken = secret();

    // Guarded by this object.
    private final Map<String, Used> byId = new HashMap<>();
    private final Shares<String> slots = new Shares<>(MAX, this::isUnused);
    private String newestId = "";

    private record Used(Login login, long nanos, boolean wasFound) {}

    Logins(Ticker ticker) {
        this.ticker = ticker;
    }

    private static String secret() {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(SessionSecret.create());
    }

    /** Logs in a user who comes from an address. The tenant is empty for a user who has none. */
    synchronized Login begin(String tenant, String address, String user, String authorization, Proof proof) {
        Login login = new Login(secret(), user, authorization, proof, secret());
        byId.put(login.id(), new Used(login, ticker.nanos(), false));
        newestId = login.id();
        // Counts logins separately by kind, so that logins with unverified user names cannot evict verified users at
        // the same address.
        String kind = proof.proven().isSuper() ? "superuser at " : Login.isVerified(proof.proven()) ? "user at " : "";
        Owner owner = new Owner(kind + address, user, Owner.ANY_CONNECTION).in(tenant);
        String loser = slots.add(owner, login.id());
        if (loser != null) {
            byId.remove(loser);
        }
        return login;
    }

    /** Whether an earlier login was never used, or has expired. The newest login always gets a slot. */
    private boolean isUnused(String id) {
        Used used = byId.get(id);
        return used != null && !id.equals(newestId) && (!used.wasFound() || ticker.nanos() - used.nanos() > IDLE_NANOS);
    }

    /** The login with this id and token; null if there is none, or if it was not used for a long time. */
    synchronized @Nullable Login find(String id, String token) {
        Used used = byId.get(id);
        if (used == null || !used.login().hasToken(token)) {
            return null;
        }
        long now = ticker.nanos();
        if (now - used.nanos() > IDLE_NANOS) {
            end(used.login());
            return null;
        }
        byId.put(used.login().id(), new Used(used.login(), now, true));
        slots.use(used.login().id());
        return used.login();
    }

    synchronized void end(Login login) {
        byId.remove(login.id());
        slots.remove(login.id());
    }

    /** The CSRF token that a POST must send in its header. */
    String token(@Nullable Login login) {
        return login == null ? anonymousToken : login.token();
    }
}
