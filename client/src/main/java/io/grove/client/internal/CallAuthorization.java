package io.grove.client.internal;

import io.grove.client.ClientConfig;
import io.grove.client.Credential;
import io.grove.client.GroveException;
import io.grove.client.internal.transport.Loop;
import io.grove.client.internal.transport.TokenFetcher;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.util.Base64;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates unary calls with the single {@code authorization} header, which can carry either a token or one user
 * and password. Several credentials, or credentials of other schemes, need a session. Use on the event loop.
 */
final class CallAuthorization {
    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    private final UnaryOperator<Channel> basic;
    private final @Nullable TokenFetcher tokens;

    /** Throws {@link IllegalArgumentException} for credentials that the header cannot carry. */
    CallAuthorization(ClientConfig config, Loop loop) {
        List<Credential> credentials = config.identity().credentials();
        if (credentials.size() > 1
                || credentials.stream().anyMatch(c -> !c.scheme().equals("digest"))) {
            throw new IllegalArgumentException(
                    "without a session there can be one credential, of scheme digest, not " + credentials);
        }
        if (!credentials.isEmpty() && config.identity().token().isPresent()) {
            throw new IllegalArgumentException("without a session there can be a token or a credential, not both");
        }
        basic = credentials.isEmpty()
                ? UnaryOperator.identity()
                : adding("Basic "
                        + Base64.getEncoder()
                                .encodeToString(credentials.getFirst().proof()));
        tokens = config.identity()
                .token()
                .map(source -> new TokenFetcher(source, loop, config.requestTimeout()))
                .orElse(null);
    }

    private static UnaryOperator<Channel> adding(String authorization) {
        Metadata headers = new Metadata();
        headers.put(AUTHORIZATION, authorization);
        return channel -> ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    /**
     * Calls {@code ready} with a function that adds the header to one call's channel; asynchronously if a token must be
     * fetched.
     */
    void prepare(Consumer<UnaryOperator<Channel>> ready, Consumer<GroveException> failed) {
        if (tokens == null) {
            ready.accept(basic);
        } else {
            tokens.fetch(token -> ready.accept(adding("Bearer " + token)), failed);
        }
    }

    void close() {
        if (tokens != null) {
            tokens.cancel();
        }
    }
}
