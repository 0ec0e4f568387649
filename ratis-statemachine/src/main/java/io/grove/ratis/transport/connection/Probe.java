package io.grove.ratis.transport.connection;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A request that tests a long-lived connection. The first probe has these fields, and asks the other member to keep
 * sending receipts: empty frames that show that the connection works. Later probes are empty, and ask for one receipt.
 *
 * @param silenceMaxMs the sender replaces the connection after this time without a receipt or a reply
 * @param heartbeat an encoded Raft heartbeat, with which the receiver resets its election timer while a large message
 *     is still arriving; empty if the sender is not a leader
 */
public record Probe(int silenceMaxMs, byte[] heartbeat) {
    /** The frame code, which follows those of {@link RaftCall}. */
    public static final int CODE = 13;

    public static byte[] empty() {
        return Frame.encode(CODE, new byte[0]);
    }

    public byte[] encode() {
        ByteBuffer body = ByteBuffer.allocate(Integer.BYTES + heartbeat.length);
        return Frame.encode(CODE, body.putInt(silenceMaxMs).put(heartbeat).array());
    }

    public static Probe decode(byte[] body) throws IOException {
        int silenceMaxMs =
                body.length < Integer.BYTES ? 0 : ByteBuffer.wrap(body).getInt();
        if (silenceMaxMs <= 0) {
            throw new IOException("a probe has no silence limit");
        }
        return new Probe(silenceMaxMs, Arrays.copyOfRange(body, Integer.BYTES, body.length));
    }
}
