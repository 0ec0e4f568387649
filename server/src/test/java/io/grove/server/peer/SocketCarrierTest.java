package io.grove.server.peer;

import static io.grove.server.peer.PeerStreamTest.envelope;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grove.peer.v1.ForwardRequest;
import io.grove.replication.Leadership;
import io.grove.replication.MemberStream;
import io.grove.server.session.Confirmation;
import io.grove.server.sim.SimTime;
import io.grove.server.testing.SilentLog;
import io.grove.server.write.ReadIndexResponse;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** Both ends of a stream at the Raft port, on a connection that follows a script. */
class SocketCarrierTest {
    private static final byte[] EMPTY = new byte[0];

    private final SimTime time = new SimTime();
    private final Scripted socket = new Scripted();
    private final List<Throwable> breaks = new ArrayList<>();
    private final PeerStream stream = new PeerStream(PeerStreamTest.LEADER, new PeerStream.Listener() {
        @Override
        public void responseReceived(Confirmation response) {}

        @Override
        public void responseReceived(ReadIndexResponse response) {}

        @Override
        public void lost(PeerStream from) {}

        @Override
        public void broken(PeerStream from, Throwable cause) {
            breaks.add(cause);
        }
    });

    private void carry() {
        new SocketCarrier(stream, socket, time).run();
    }

    private void offer(long number) {
        assertThat(stream.offerCommands(List.of(envelope(number)))).isTrue();
    }

    private List<Integer> commandsByFrame() throws IOException {
        List<Integer> counts = new ArrayList<>();
        for (byte[] frame : socket.sent) {
            counts.add(ForwardRequest.parseFrom(frame).getCommands().getEnvelopesCount());
        }
        return counts;
    }

    @Test
    void sequentialCommandWakesNoThread() throws Exception {
        socket.during(() -> {
            socket.wakes = 0;
            offer(1);
            time.advance(1);
            offer(2);
        });

        carry();

        assertThat(commandsByFrame()).containsExactly(1, 1);
        assertThat(socket.wakes).isZero();
    }

    @Test
    void commandsUnderLoadShareFrames() throws Exception {
        socket.during(() -> List.of(1, 2, 3, 4).forEach(this::offer));
        socket.during(() -> {
            time.advance(1);
            List.of(5, 6, 7, 8).forEach(this::offer);
        });

        carry();

        assertThat(commandsByFrame()).containsExactly(1, 3, 4);
    }

    @Test
    void nothingIsSentWhileTheConnectionIsBackedUp() throws Exception {
        socket.during(() -> {
            socket.isBackedUp = true;
            offer(1);
        });
        socket.during(() -> offer(2));
        socket.during(() -> socket.isBackedUp = false);

        carry();

        assertThat(commandsByFrame()).containsExactly(2);
    }

    @Test
    void theEndOfTheConnectionBreaksTheStream() {
        socket.arrives(EMPTY);

        carry();

        assertThat(breaks).singleElement().isInstanceOf(EOFException.class);
        assertThat(socket.isClosed).isTrue();
    }

    @Test
    void leaderRespondsToProbesWithoutAccumulatingResponses() {
        socket.arrives(EMPTY);
        socket.during(() -> socket.isBackedUp = true);
        socket.arrives(EMPTY);
        socket.arrives(EMPTY);
        socket.during(() -> socket.isBackedUp = false);
        ForwardedFrames leader = new ForwardedFrames(new PeerStreamTest.Inbox(), new SilentLog(Leadership.UNKNOWN));

        assertThatThrownBy(() -> leader.serve("m1", socket)).isInstanceOf(EOFException.class);

        assertThat(socket.sent).containsExactly(EMPTY, EMPTY);
    }

    /** Each receive runs the next step; after the last step the connection closes. */
    private static final class Scripted implements MemberStream {
        private record Step(Runnable action, byte[] message) {}

        private final Queue<Step> steps = new ArrayDeque<>();
        private final List<byte[]> sent = new ArrayList<>();
        private int wakes;
        private boolean isBackedUp;
        private boolean isClosed;

        void during(Runnable action) {
            steps.add(new Step(action, null));
        }

        void arrives(byte[] message) {
            steps.add(new Step(() -> {}, message));
        }

        @Override
        public byte[] receive(long timeoutMs) throws EOFException {
            Step next = steps.poll();
            if (next == null) {
                throw new EOFException();
            }
            next.action().run();
            return next.message();
        }

        @Override
        public void send(byte[] message) {
            sent.add(message);
        }

        @Override
        public boolean isBackedUp() {
            return isBackedUp;
        }

        @Override
        public void wake() {
            wakes++;
        }

        @Override
        public void close() {
            isClosed = true;
        }
    }
}
