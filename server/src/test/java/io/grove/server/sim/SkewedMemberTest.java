package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.server.pipeline.checks.Credentials;
import io.grove.server.pipeline.checks.Proof;
import io.grove.server.pipeline.stream.SessionStream;
import io.grove.server.request.OpenSessionParams;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.security.TokenVerdict;
import io.grove.server.security.TokenVerifier;
import io.grove.server.session.OutboundFrame;
import io.grove.server.session.ResponseEncoder;
import io.grove.server.shares.Owner;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Session streams at a member whose clock is an hour behind the majority's. */
class SkewedMemberTest implements TokenVerifier {
    private static final long BEHIND_MS = 3_600_000;

    private final SimMember member = SimMember.withTokens(SimEnsemble.config(SimBounds.WIDE), this);

    private long knownBehindMs = BEHIND_MS;

    @Override
    public CompletableFuture<TokenVerdict> verify(Owner owner, String token) {
        return CompletableFuture.completedFuture(TokenVerdict.rejected(TokenVerdict.Outcome.CLOCK_SKEWED, "skewed"));
    }

    @Override
    public long expiryTimeMs(long wallMs) {
        return wallMs + knownBehindMs;
    }

    @Test
    void theFirstRedirectedTokenEndsTheStream() {
        SessionStream stream = opened(Proof.NONE);

        stream.submit(1, 0, new Request.Authenticate(Identity.JWT, "token".getBytes(StandardCharsets.UTF_8)));
        member.time().advance(100);

        assertThat(stream.outbox().poll())
                .isEqualTo(new OutboundFrame.Ended(Reply.Rejection.of(RejectionReason.NO_LEADER, "skewed")));
    }

    @Test
    void aTokenExpiresByTheTimeOfTheMajority() {
        long expiresAtMs = member.time().wallMillis() + BEHIND_MS + 600;
        SessionStream stream = opened(new Proof(Caller.ANONYMOUS, expiresAtMs, null, false));

        member.time().advance(400);
        assertThat(stream.outbox().poll()).isNull();
        member.time().advance(200);
        assertThat(stream.outbox().poll()).isEqualTo(new OutboundFrame.Ended(Credentials.EXPIRED));
    }

    @Test
    void aTokenThatWasAcceptedBeforeTheSkewWasKnownExpiresSoon() {
        knownBehindMs = 0;
        SessionStream stream = opened(new Proof(Caller.ANONYMOUS, member.time().wallMillis() + 60_000, null, false));

        knownBehindMs = BEHIND_MS;
        member.time().advance(10_000);

        assertThat(stream.outbox().poll()).isEqualTo(new OutboundFrame.Ended(Credentials.EXPIRED));
    }

    private SessionStream opened(Proof proof) {
        SessionStream stream = member.core()
                .pipeline()
                .streams()
                .connect(Caller.ANONYMOUS, member.time(), () -> {}, ResponseEncoder.NONE);
        stream.expireWith(proof);
        stream.open(new OpenSessionParams(30_000, "client", Map.of()));
        member.time().advance(100);
        assertThat(stream.outbox().poll()).isInstanceOf(OutboundFrame.Opened.class);
        return stream;
    }
}
