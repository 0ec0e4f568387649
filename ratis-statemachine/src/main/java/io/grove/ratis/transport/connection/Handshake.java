package io.grove.ratis.transport.connection;

import io.grove.replication.Baseline;
import io.grove.replication.IdentityHandshake;
import io.grove.replication.MemberId;
import io.grove.replication.Recognition;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The identity handshake: a connection's first request and its response, each with an {@link IdentityHandshake}.
 * Thread-safe.
 */
public final class Handshake {
    /** The request code, which follows the codes of {@link SocketStream}. */
    static final int HANDSHAKE = 8;

    /** The code of a rejection, after which the connection is closed. */
    private static final int REJECTED = 9;

    /**
     * Distinguishes 0.3.0 from older releases, which do not know the request. Its body is malformed, so that the member
     * fails it without doing anything.
     */
    private static final byte[] RELEASE_CHECK = Frame.encode(RaftCall.TRIAL_VOTE.code(), new byte[1]);

    private final Recognition recognition;
    private final Baseline baseline;

    public Handshake(Recognition recognition) {
        this.recognition = recognition;
        this.baseline = recognition.baseline();
    }

    /** Performs the handshake on a new connection; throws an exception unless both sides accept each other. */
    public void initiate(Link link, MemberId member, int timeoutMs) throws IOException {
        IdentityHandshake sent = recognition.handshake(member);
        // The other member sends nothing more before the next request, so no data is left in this temporary
        // connection's buffer.
        PeerConnection connection = new PeerConnection(link, Entrance.WELCOME_BYTES_MAX);
        Frame response = connection.ask(frame(HANDSHAKE, sent), timeoutMs);
        if (response.isUnknownCode(HANDSHAKE)) {
            throw new IOException(baseline.reject(member));
        }
        String text = new String(response.body(), StandardCharsets.UTF_8);
        if (response.code() == Frame.FAILURE) {
            throw new IOException("refused: " + text);
        }
        if (response.code() == REJECTED || !recognition.recognises(sent, text)) {
            throw new IOException(recognition.callFailed(sent, host(link), text));
        }
        if (!IdentityHandshake.parse(text).statesProtocol()
                && connection.ask(RELEASE_CHECK, timeoutMs).isUnknownCode(RaftCall.TRIAL_VOTE.code())) {
            throw new IOException(baseline.reject(member));
        }
        baseline.accept(member);
    }

    /**
     * Checks a connection's first request, and responds to it.
     *
     * @return the caller's handshake
     * @throws IOException if the caller is rejected, after which the connection must be closed
     */
    public IdentityHandshake admit(Frame first, Link link) throws IOException {
        if (first.code() != HANDSHAKE) {
            throw fail(link, baseline.rejectWithoutHandshake(host(link)));
        }
        String text = new String(first.body(), StandardCharsets.UTF_8);
        Optional<String> mismatch = recognition.rejectionOfCaller(text, host(link));
        if (mismatch.isPresent()) {
            link.out().write(frame(REJECTED, recognition.handshake()));
            throw new IOException(mismatch.get());
        }
        IdentityHandshake caller = IdentityHandshake.parse(text);
        requireSupported(caller, link);
        link.out().write(frame(Frame.RESPONSE, recognition.handshake()));
        return caller;
    }

    /**
     * Rejects a request if its caller is known to be too old, which may turn out after its connection was admitted.
     *
     * @throws IOException if the caller is rejected, after which the connection must be closed
     */
    public void requireSupported(IdentityHandshake caller, Link link) throws IOException {
        Optional<String> rejection = baseline.rejectionOf(caller);
        if (rejection.isPresent()) {
            throw fail(link, rejection.get());
        }
    }

    /** Sends the reason for a rejection to the caller, and returns the exception that ends the connection. */
    private static IOException fail(Link link, String reason) throws IOException {
        link.out().write(Frame.encode(Frame.FAILURE, reason.getBytes(StandardCharsets.UTF_8)));
        return new IOException(reason);
    }

    private static String host(Link link) {
        return link.channel().socket().getInetAddress().getHostAddress();
    }

    private static byte[] frame(int code, IdentityHandshake handshake) {
        return Frame.encode(code, handshake.encode().getBytes(StandardCharsets.UTF_8));
    }
}
