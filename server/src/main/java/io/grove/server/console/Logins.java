package io.grove.server.console;

import io.grove.server.security.SessionSecret;
import io.grove.server.time.Ticker;
import java.util.Base64;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The users that are logged in at this member, in memory only. The least recently used login ends when there are too
 * many. Thread-safe.
 */
final class Logins {
    static final int MAX = 1_000;
    static final long IDLE_NANOS = TimeUnit.HOURS.toNanos(12);

    private final Ticker ticker;

    /** The token of all users that are not logged in. Other pages can't read it. */
    private final String anonymousToken = secret();

    /** Least recently used first. Guarded by this object. */
    private final Map<String, Used> byId = new LinkedHashMap<>(16, 0.75f, true);

    private record Used(Login login, long nanos) {}

    Logins(Ticker ticker) {
        this.ticker = ticker;
    }

    private static String secret() {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(SessionSecret.create());
    }

    synchronized Login begin(String user, String authorization, boolean isSuper) {
        Login login = new Login(secret(), user, authorization, isSuper, secret());
        byId.put(login.id(), new Used(login, ticker.nanos()));
        if (byId.size() > MAX) {
            Iterator<String> ids = byId.keySet().iterator();
            ids.next();
            ids.remove();
        }
        return login;
    }

    /** The login with this id and token; null if there is none, or if it was not used for a long time. */
    synchronized @Nullable Login find(String id, String token) {
        Used used = byId.get(id);
        if (used == null || !used.login().hasToken(token)) {
            return null;
        }
        long now = ticker.nanos();
        if (now - used.nanos() > IDLE_NANOS) {
            byId.remove(used.login().id());
            return null;
        }
        byId.put(used.login().id(), new Used(used.login(), now));
        return used.login();
    }

    synchronized void end(Login login) {
        byId.remove(login.id());
    }

    /** What a POST has to send in its header. */
    String token(@Nullable Login login) {
        return login == null ? anonymousToken : login.token();
    }
}
