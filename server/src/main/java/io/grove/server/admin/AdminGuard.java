package io.grove.server.admin;

import io.grove.server.endpoint.EndpointTls;
import io.grove.server.endpoint.grpc.json.HttpQuestion;
import io.grove.server.endpoint.grpc.json.HttpRefusal;
import io.grove.server.endpoint.grpc.json.PageGuard;
import io.grpc.netty.shaded.io.netty.channel.ChannelPipeline;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.OptionalSslHandler;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** TLS and the password of the HTTP port. Probes need no password: what calls them can often send none. */
public final class AdminGuard {
    /** Everybody may see everything, in plain text. */
    static final AdminGuard OPEN = new AdminGuard(null, new PageGuard(List.of(), ""), "", (client, page) -> {});

    private static final Set<String> PROBES = Set.of("/livez", "/readyz");
    private static final String SCHEME = "Basic ";

    private final @Nullable SslContext tls;
    private final PageGuard pages;
    private final byte[] password;
    private final BiConsumer<String, String> onWrongPassword;

    /**
     * Creates it.
     *
     * @param tls the certificate; null for plain text
     * @param pages refuses foreign web pages
     * @param password empty for none
     * @param onWrongPassword receives the address of a client without the password, and the page that it requested
     */
    public AdminGuard(
            @Nullable EndpointTls tls, PageGuard pages, String password, BiConsumer<String, String> onWrongPassword) {
        this.pages = pages;
        this.onWrongPassword = onWrongPassword;
        this.tls = tls == null ? null : context(tls);
        this.password = password.getBytes(StandardCharsets.UTF_8);
    }

    private static SslContext context(EndpointTls tls) {
        try {
            return tls.context().clientAuth(ClientAuth.NONE).build();
        } catch (SSLException e) {
            throw new IllegalStateException("this Java has no TLS", e);
        }
    }

    /** Secures a connection. One in plain text is served so far that it gets an answer which says what is wrong. */
    void secure(ChannelPipeline connection) {
        if (tls != null) {
            connection.addLast(new OptionalSslHandler(tls));
        }
    }

    /** Why a request is not answered; null if it is. */
    @Nullable
    Answer refusal(ChannelPipeline connection, HttpQuestion request, String path) {
        if (tls != null && connection.get(SslHandler.class) == null) {
            return Answer.line(Answer.BAD_REQUEST, "this port speaks TLS only: use https://");
        }
        HttpRefusal ofPage = pages.refusal(request);
        if (ofPage != null) {
            return Answer.line(ofPage.status(), ofPage.message());
        }
        if (password.length == 0 || PROBES.contains(path) || isRight(request.header("authorization"))) {
            return null;
        }
        if (connection.channel().remoteAddress() instanceof InetSocketAddress client) {
            onWrongPassword.accept(client.getAddress().getHostAddress(), path);
        }
        return Answer.line(
                Answer.UNAUTHORIZED, "this page needs the password in admin.password, with HTTP basic authentication");
    }

    /** The user's name does not matter. */
    private boolean isRight(@Nullable String authorization) {
        if (authorization == null || !authorization.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
            return false;
        }
        try {
            String given = new String(
                    Base64.getDecoder()
                            .decode(authorization.substring(SCHEME.length()).strip()),
                    StandardCharsets.UTF_8);
            return MessageDigest.isEqual(
                    given.substring(given.indexOf(':') + 1).getBytes(StandardCharsets.UTF_8), password);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
