package io.grove.server.endpoint.zookeeper;

import io.grove.server.pipeline.checks.Credentials;
import io.grove.server.pipeline.checks.PasswordRejections;
import io.grove.server.pipeline.checks.Proof;
import io.grove.server.request.Operation;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply.Rejection;
import io.grove.server.sasl.Negotiation;
import io.grove.server.security.PasswordGuard;
import io.grove.tree.Caller;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.apache.jute.InputArchive;
import org.apache.zookeeper.proto.GetSASLRequest;
import org.apache.zookeeper.proto.ReplyHeader;
import org.apache.zookeeper.proto.SetSASLResponse;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One connection's SASL negotiation. Its responses are not ordered with the other responses, as in ZooKeeper. Use only
 * on the connection's thread.
 */
final class SaslExchange {
    private static final Logger LOG = LoggerFactory.getLogger(SaslExchange.class);

    private final EndpointContext endpoint;
    private final Credentials credentials;
    private final RecordWriter writer;
    private final Executor loop;
    private @Nullable Negotiation negotiation;
    private boolean isBusy;

    /** {@code loop} runs a step on the thread of the connection, and then continues to read. */
    SaslExchange(EndpointContext endpoint, RecordWriter writer, Executor loop) {
        this.endpoint = endpoint;
        this.credentials = endpoint.services().core().credentials();
        this.writer = writer;
        this.loop = loop;
    }

    /** Whether a token is being evaluated. No other request may be read meanwhile. */
    boolean isBusy() {
        return isBusy;
    }

    /** Handles a request with a token. {@code proven} receives the identities when the last token is accepted. */
    void take(int xid, InputArchive in, PasswordGuard.Origin origin, Consumer<Caller> proven) throws IOException {
        byte[] token = Objects.requireNonNullElseGet(
                Records.read(in, new GetSASLRequest()).getToken(), () -> new byte[0]);
        Negotiation current = negotiation == null ? endpoint.sasl().negotiate() : negotiation;
        negotiation = current;
        if (current == null) {
            reject(xid, origin, failure("it requests SASL, but this member has no sasl.jaas.file"));
        } else if (token.length > Negotiation.TOKEN_BYTES_MAX) {
            reject(xid, origin, failure("its SASL token has more than " + Negotiation.TOKEN_BYTES_MAX + " bytes"));
        } else {
            evaluate(xid, current, token, origin, proven);
        }
    }

    private void evaluate(
            int xid, Negotiation current, byte[] token, PasswordGuard.Origin origin, Consumer<Caller> proven) {
        await(endpoint.sasl().evaluate(current, token), step -> {
            String user = "sasl:" + current.givenName();
            switch (step) {
                case Negotiation.Challenge challenge -> respond(xid, ErrorCodes.OK, challenge.token());
                case Negotiation.Proven done -> {
                    whenAccepted(
                            credentials.rateLimited(origin, user, "SASL", done.identities(), true),
                            xid,
                            origin,
                            proof -> {
                                respond(xid, ErrorCodes.OK, done.token());
                                proven.accept(proof.proven());
                            });
                }
                case Negotiation.Failed failed ->
                    whenAccepted(
                            credentials.rateLimited(origin, user, failed.reason(), failed.tried(), false),
                            xid,
                            origin,
                            no -> {});
            }
        });
    }

    private void whenAccepted(
            CompletableFuture<Proof> later, int xid, PasswordGuard.Origin origin, Consumer<Proof> next) {
        await(later, proof -> {
            Rejection rejection = proof.rejection();
            if (rejection == null) {
                next.accept(proof);
            } else {
                reject(xid, origin, rejection);
            }
        });
    }

    private <T> void await(CompletableFuture<T> later, Consumer<T> next) {
        isBusy = true;
        CompletableFuture<T> _ = later.whenComplete((result, failure) -> loop.execute(() -> {
            isBusy = false;
            if (failure != null) {
                end(String.valueOf(failure instanceof CompletionException ? failure.getCause() : failure));
            } else if (!writer.isClosed()) {
                next.accept(result);
            }
        }));
    }

    private static Rejection failure(String reason) {
        return Rejection.of(RejectionReason.AUTH_FAILED, reason);
    }

    /**
     * Rejects the authentication and closes the connection. AUTHFAILED is fatal for a client. For any other reason, the
     * client only loses its connection, and retries.
     */
    private void reject(int xid, PasswordGuard.Origin origin, Rejection rejection) {
        if (rejection.reason() == RejectionReason.AUTH_FAILED) {
            respond(xid, ErrorCodes.AUTH_FAILED, null);
        }
        if (rejection.equals(PasswordRejections.WRONG)) {
            writer.close(); // PasswordGuard has already recorded the wrong password.
            return;
        }
        endpoint.services().audit().rejected(origin.caller(), origin.session(), Operation.AUTHENTICATE, rejection);
        end(rejection.message());
    }

    /** Always includes the token, because clients read it even if the header has an error. */
    private void respond(int xid, int error, byte @Nullable [] token) {
        writer.write(new ReplyHeader(xid, 0, error), List.of(new SetSASLResponse(token)));
    }

    private void end(String reason) {
        LOG.info("event=zookeeper_client_cut_off client={} reason=\"{}\"", writer.client(), reason);
        writer.close();
    }
}
