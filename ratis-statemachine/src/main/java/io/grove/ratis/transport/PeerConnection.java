package io.grove.ratis.transport;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;

/**
 * A connection for one request at a time to another member. For use by one thread, which an interrupt unblocks; any
 * thread may call {@link #close}, which does so, too.
 */
final class PeerConnection implements Closeable {
    private static final int BUFFER_BYTES = 16 << 10;

    private final Link link;
    private final DataInputStream in;
    private final int answerBytesMax;

    /** Uses an open connection, and closes it in the end. */
    PeerConnection(Link link, int answerBytesMax) {
        this.link = link;
        this.in = new DataInputStream(new BufferedInputStream(link.in(), BUFFER_BYTES));
        this.answerBytesMax = answerBytesMax;
    }

    /** Sends a request and waits for the answer; throws an exception if the answer reports a failure. */
    <Q extends MessageLite, A extends MessageLite> A ask(RaftCall<Q, A> call, Q request, int timeoutMs)
            throws IOException {
        return call.answer(ask(Frame.encode(call.code(), request), timeoutMs));
    }

    /** Sends an encoded request and waits for the answer, which may report a failure. */
    Frame ask(byte[] request, int timeoutMs) throws IOException {
        link.out().write(request);
        link.channel().socket().setSoTimeout(timeoutMs);
        return Frame.read(in, answerBytesMax);
    }

    /** The connection, for another use after the last answer. */
    Link link() {
        return link;
    }

    @Override
    public void close() throws IOException {
        link.close();
    }
}
