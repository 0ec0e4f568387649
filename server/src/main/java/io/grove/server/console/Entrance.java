package io.grove.server.console;

import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.endpoint.EndpointServices;
import io.grove.server.http.HttpRejection;
import io.grove.server.http.HttpReply;
import io.grove.server.http.HttpRequestHead;
import io.grove.server.http.PageGuard;
import io.grove.server.pipeline.checks.Credentials;
import io.grove.server.security.CertificateIdentity;
import io.grove.server.security.ClientAuth;
import io.grove.tree.Caller;
import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.netty.shaded.io.netty.handler.codec.http.cookie.CookieHeaderNames.SameSite;
import io.grpc.netty.shaded.io.netty.handler.codec.http.cookie.DefaultCookie;
import io.grpc.netty.shaded.io.netty.handler.codec.http.cookie.ServerCookieDecoder;
import io.grpc.netty.shaded.io.netty.handler.codec.http.cookie.ServerCookieEncoder;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Decides which requests are served, before their bodies are read. */
final class Entrance {
    static final String TOKEN = "Grove-Console-Token";

    private final Logins logins;
    private final MemberCalls calls;
    private final Credentials credentials;
    private final Rejections rejections;
    private final PageGuard pages;
    private final boolean needsCertificates;

    /** Cookies apply to all ports of a host, so each member needs its own cookie name. */
    private final String cookieName;

    Entrance(EndpointServices services, Logins logins, MemberCalls calls, Rejections rejections) {
        GroveConfig config = services.config();
        credentials = services.core().credentials();
        this.calls = calls;
        this.logins = logins;
        this.rejections = rejections;
        pages = PageGuard.of(config);
        GroveConfig.Tls tls = config.clientTls();
        needsCertificates = tls != null && tls.clientAuth() == ClientAuth.REQUIRED;
        cookieName = "grove-console-" + config.get(Settings.CONSOLE_PORT);
    }

    /**
     * Returns a request's login; null if no user is logged in. Both the cookie and the token are required, because the
     * browser sends the cookie to each port of the host, and scripts of the console's origin can read the token.
     */
    @Nullable Login login(HttpRequestHead request) {
        Login login = named(request);
        if (login != null && calls.hasLapsed(login)) {
            logins.end(login);
            return null;
        }
        return login;
    }

    private @Nullable Login named(HttpRequestHead request) {
        String cookies = request.header("cookie");
        String token = token(request);
        return cookies == null || token == null
                ? null
                : ServerCookieDecoder.STRICT.decodeAll(cookies).stream()
                        .filter(cookie -> cookie.name().equals(cookieName))
                        .map(cookie -> logins.find(cookie.value(), token))
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null);
    }

    private static @Nullable String token(HttpRequestHead request) {
        return request.header(TOKEN.toLowerCase(Locale.ROOT));
    }

    /** Returns the response that rejects a request; null if the request is served. */
    @Nullable HttpReply rejection(HttpRequestHead request, @Nullable Login login) {
        String token = token(request);
        HttpRejection ofPage = pages.rejectionAtConsole(request, request.call().startsWith("api/"), token != null);
        if (ofPage != null) {
            return rejections.foreignPage(request, ofPage);
        }
        // A POST needs the current login's CSRF token, so that a browser tab whose login has ended makes no changes as
        // an anonymous user.
        return request.method().equals("POST") && !logins.token(login).equals(token)
                ? rejections.wrongToken(request)
                : null;
    }

    /**
     * Returns why a connection with these additional identities is denied all access; null if it is admitted. If
     * clients need a certificate, a verified login is accepted instead, because browsers seldom have one.
     */
    @Nullable String whyDenied(Attributes connection, Caller proven) {
        if (needsCertificates
                && !Login.isVerified(proven)
                && CertificateIdentity.of(connection.get(Grpc.TRANSPORT_ATTR_SSL_SESSION))
                        .isEmpty()) {
            return "without a client certificate, logging in needs a user's secret, a token, or the superuser's"
                    + " password";
        }
        return credentials.rejectionOfUnauthenticated(calls.caller(connection, proven)) == null
                ? null
                : "this member requires authentication: log in with a user's secret, a token, or a digest identity"
                        + " that is bound to a role";
    }

    /**
     * Returns the Set-Cookie value that stores a login, or that clears the cookie if the login is null. The cookie has
     * no path, so it applies to this request's directory, {@code api/}, even behind a proxy with a path prefix.
     */
    String cookie(@Nullable Login login, boolean isEncrypted) {
        DefaultCookie cookie = new DefaultCookie(cookieName, login == null ? "" : login.id());
        cookie.setHttpOnly(true);
        cookie.setSameSite(SameSite.Strict);
        cookie.setSecure(isEncrypted);
        if (login == null) {
            cookie.setMaxAge(0);
        }
        return ServerCookieEncoder.STRICT.encode(cookie);
    }
}
