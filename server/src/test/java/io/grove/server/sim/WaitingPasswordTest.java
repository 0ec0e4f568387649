package io.grove.server.sim;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Command;
import io.grove.command.Expected;
import io.grove.server.config.Settings;
import io.grove.server.config.TestConfig;
import io.grove.server.pipeline.checks.PasswordRejections;
import io.grove.server.pipeline.stream.SessionStream;
import io.grove.server.request.OpenSessionParams;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.session.OutboundFrame;
import io.grove.server.session.ResponseEncoder;
import io.grove.testing.States;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests a stream whose password check is delayed by earlier wrong passwords: no request overtakes the check, and
 * nothing reveals its result early.
 */
class WaitingPasswordTest {
    private static final Caller CLIENT = Caller.ANONYMOUS.with(new Identity(Identity.IP, "10.0.0.1"));
    private static final long WAIT_MS = 1_100;

    private final SimMember member = new SimMember(new TestConfig()
            .with(Settings.SUPER_DIGEST, "super:xQJmxLMiHGwaqBvst5y6rkB6HQs=")
            .build());

    @Test
    void requestsBehindTheRightPasswordRunInOrderAfterTheDelay() {
        SessionStream stream = opened(
                member.core().pipeline().streams().connect(CLIENT, member.time(), () -> {}, ResponseEncoder.NONE));

        stream.submit(1, 0, password("super:admin"));
        stream.submit(2, 0, new Request.WhoAmI());
        stream.submit(3, 1, new Request.Write(States.create("/a", null), null));

        assertThat(after(WAIT_MS - 1, stream)).isEmpty();
        List<Object> replies = after(100, stream);
        assertThat(replies)
                .hasExactlyElementsOfTypes(Reply.Authenticated.class, Reply.CallerKnown.class, Reply.Written.class);
        assertThat(new Caller(((Reply.CallerKnown) replies.get(1)).identities()).isSuper())
                .isTrue();
        assertThat(member.core().counts().requestsInFlight()).isZero();
    }

    @Test
    void largeAndOversizedRequestsBehindAPasswordGetTheirResponses() {
        SessionStream stream = opened(
                member.core().pipeline().streams().connect(CLIENT, member.time(), () -> {}, ResponseEncoder.NONE));

        stream.submit(1, 0, password("super:admin"));
        stream.submit(
                2, 1, new Request.Write(new Command.SetData(ZnodePath.ROOT, new byte[4 << 20], Expected.ANY), null));
        stream.submit(
                3, 2, new Request.Write(new Command.SetData(ZnodePath.ROOT, new byte[1 << 20], Expected.ANY), null));

        assertThat(after(WAIT_MS + 100, stream))
                .hasExactlyElementsOfTypes(Reply.Authenticated.class, Reply.Rejection.class, Reply.Written.class);
    }

    @Test
    void aWrongPasswordEndsTheStreamAtTheSameTimeAndNothingBehindItIsDone() {
        SessionStream stream = opened(
                member.core().pipeline().streams().connect(CLIENT, member.time(), () -> {}, ResponseEncoder.NONE));

        stream.submit(1, 0, password("super:guess"));
        stream.submit(2, 1, new Request.Write(States.create("/a", null), null));

        assertThat(after(WAIT_MS - 1, stream)).isEmpty();
        assertThat(after(100, stream)).containsExactly(PasswordRejections.WRONG);
        assertThat(member.core().state().tree().find(new ZnodePath("/a"))).isNull();
        assertThat(member.core().counts().requestsInFlight()).isZero();
    }

    @Test
    void zooKeeperClientIsThrottledDuringTheDelay() {
        SessionStream stream = opened(member.core()
                .pipeline()
                .streams()
                .connectUnnumbered(CLIENT, member.time(), () -> {}, ResponseEncoder.NONE));

        assertThat(stream.submit(1, 0, password("super:admin"))).isNull();
        assertThat(stream.submit(2, 0, new Request.WhoAmI())).isNotNull();

        assertThat(after(WAIT_MS + 1, stream)).hasExactlyElementsOfTypes(Reply.Authenticated.class);
        assertThat(stream.submit(2, 0, new Request.WhoAmI())).isNull();
    }

    @Test
    void heartbeatsDuringTheDelayGetResponsesWithoutAZxid() {
        SessionStream stream = opened(
                member.core().pipeline().streams().connect(CLIENT, member.time(), () -> {}, ResponseEncoder.NONE));
        slowDown(65);
        stream.submit(1, 0, password("super:admin"));

        for (int second = 0; second < 7; second++) {
            stream.heartbeat();
            member.time().advance(1_000);
            assertThat(stream.outbox().poll()).isEqualTo(new OutboundFrame.Progress(0));
        }

        assertThat(after(1_000, stream)).hasExactlyElementsOfTypes(Reply.Authenticated.class);
        stream.heartbeat();
        member.time().advance(1_000);
        assertThat(stream.outbox().poll())
                .isEqualTo(new OutboundFrame.Progress(member.core().state().zxid()));
    }

    @Test
    void theSessionOfAThrottledClientOutlivesTheWait() {
        SessionStream stream = opened(member.core()
                .pipeline()
                .streams()
                .connectUnnumbered(CLIENT, member.time(), () -> {}, ResponseEncoder.NONE));
        slowDown(65);
        stream.submit(1, 0, password("super:admin"));

        for (int second = 0; second < 7; second++) {
            assertThat(stream.submit(2, 0, new Request.WhoAmI())).isNotNull();
            assertThat(after(1_000, stream)).isEmpty();
        }

        assertThat(after(1_000, stream)).hasExactlyElementsOfTypes(Reply.Authenticated.class);
    }

    private static Request password(String credential) {
        return new Request.Authenticate(Identity.DIGEST, credential.getBytes(UTF_8));
    }

    /** Opens a session, then tries 30 wrong passwords from the same address at another port. */
    private SessionStream opened(SessionStream stream) {
        stream.open(new OpenSessionParams(4_000, "test", Map.of()));
        member.time().advance(50);
        assertThat(stream.outbox().poll()).isInstanceOf(OutboundFrame.Opened.class);
        slowDown(30);
        return stream;
    }

    private void slowDown(int wrongPasswords) {
        for (int i = 0; i < wrongPasswords; i++) {
            member.core().passwords().admit("10.0.0.1", "admin.password", false);
        }
    }

    private List<Object> after(long ms, SessionStream stream) {
        member.time().advance(ms);
        List<Object> replies = new ArrayList<>();
        for (OutboundFrame frame = stream.outbox().poll();
                frame != null;
                frame = stream.outbox().poll()) {
            if (frame instanceof OutboundFrame.ResponseFrame responded) {
                replies.add(responded.response().reply());
            } else if (frame instanceof OutboundFrame.Ended ended) {
                replies.add(ended.rejection());
            }
        }
        return replies;
    }
}
