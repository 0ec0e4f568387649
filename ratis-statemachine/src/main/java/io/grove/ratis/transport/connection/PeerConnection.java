package io.grove.ratis.transport.connection;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.SocketTimeoutException;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;

/**
 * A connection for one request at a time to another member. For use by one thread. An interrupt unblocks that thread,
 * and so does {@link #close}, which any thread may call.
 */
public final class PeerConnection implements Closeable {
    private static final int BUFFER_BYTES = 16 << 10;
    private static final int PROBES_PER_TIMEOUT = 4;

    private final Link link;
    private final DataInputStream in;
    private final int responseBytesMax;

    /** Takes ownership of an open connection. */
    public PeerConnection(Link link, int responseBytesMax) {
        this.link = link;
        this.in = new DataInputStream(new BufferedInputStream(link.in(), BUFFER_BYTES));
        this.responseBytesMax = responseBytesMax;
    }

    /** Sends a request and waits for the response; throws an exception if the response reports a failure. */
    public <Q extends MessageLite, A extends MessageLite> A ask(RaftCall<Q, A> call, Q request, int timeoutMs)
            throws IOException {
        return call.response(ask(call.encode(request), timeoutMs));
    }

    /** Sends an encoded request and waits for the response, which may report a failure. */
    public Frame ask(byte[] request, int timeoutMs) throws IOException {
        link.out().write(request);
        link.channel().socket().setSoTimeout(timeoutMs);
        Frame frame = Frame.read(in, responseBytesMax);
        // A reused connection may still deliver the answers to an earlier request's probes.
        while (answersProbe(frame)) {
            frame = Frame.read(in, responseBytesMax);
        }
        return frame;
    }

    /**
     * Sends an encoded request that may wait for the other member's disk, and waits for the response for as long as
     * that member answers probes. A quick response needs no probe.
     *
     * @param electionTimeoutMs determines how often the other member is probed
     * @param silenceMaxMs the request fails when nothing has arrived for this time
     */
    public Frame askPatiently(byte[] request, int electionTimeoutMs, int silenceMaxMs) throws IOException {
        int intervalMs = Math.max(1, Math.min(electionTimeoutMs, silenceMaxMs) / PROBES_PER_TIMEOUT);
        byte[] probe = new Probe(electionTimeoutMs, new byte[0]).encode();
        link.out().write(request);
        // Intervals are counted instead of time, so that a pause of this process is not taken for silence.
        for (long silentMs = 0; silentMs < silenceMaxMs; ) {
            if (!awaitData(intervalMs)) {
                silentMs += intervalMs;
                link.out().write(probe);
                continue;
            }
            link.channel().socket().setSoTimeout(silenceMaxMs);
            Frame frame = Frame.read(in, responseBytesMax);
            if (!answersProbe(frame)) {
                return frame;
            }
            silentMs = 0;
        }
        throw new SocketTimeoutException("nothing has arrived for " + silenceMaxMs + " ms");
    }

    /** Whether data or the end of the stream arrives in time. Consumes nothing. */
    private boolean awaitData(int timeoutMs) throws IOException {
        link.channel().socket().setSoTimeout(timeoutMs);
        in.mark(1);
        try {
            var _ = in.read();
        } catch (SocketTimeoutException e) {
            return false;
        }
        in.reset();
        return true;
    }

    private static boolean answersProbe(Frame frame) {
        return Receipt.of(frame) != null;
    }

    /** The underlying connection, for reuse after the last response. */
    public Link link() {
        return link;
    }

    @Override
    public void close() throws IOException {
        link.close();
    }
}
