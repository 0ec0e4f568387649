package io.grove.client.internal.session;

import io.grove.api.v1.ConnectRequest;
import io.grove.api.v1.ConnectResponse;
import io.grove.client.internal.transport.Dialer;
import io.grove.client.internal.transport.StreamEnd;
import io.grove.server.endpoint.grpc.SimSessionEndpoint;
import io.grove.server.sim.SimClock;
import io.grove.server.sim.SimEnsemble;
import io.grove.server.sim.SimNode;
import io.grove.server.sim.Wire;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A session stream between the real client and a member's real service, over two simulated wires. Models gRPC flow
 * control: the client requests one message at a time, and a side is not ready while too many of its frames are queued.
 */
final class SimStream implements Dialer.MemberStream {
    private static final int DELAY_MAX_MS = 3;
    private static final int FRAMES_WAITING_MAX = 3;

    private final SimEnsemble ensemble;
    private final SimNode node;
    private final SimClock member;
    private final SimClock client;
    private final Dialer.Listener listener;
    private final Interference interference;
    private final Wire up;
    private final Wire down;
    private final Call call;
    private boolean isConnected;
    private boolean isOver;
    private int framesUnderWay;

    /** The member's observer of incoming requests. */
    private @Nullable StreamObserver<ConnectRequest> requests;

    SimStream(
            SimEnsemble ensemble,
            SimNode node,
            SimClock client,
            Dialer.Listener listener,
            int frames,
            Interference interference) {
        this.ensemble = ensemble;
        this.node = node;
        this.member = node.clock();
        this.client = client;
        this.listener = listener;
        this.interference = interference;
        this.call = new Call(frames);
        this.up = new Wire(ensemble.time, ensemble.random, DELAY_MAX_MS);
        this.down = new Wire(ensemble.time, ensemble.random, DELAY_MAX_MS);
        atMember(this::accept);
        if (node.isUp()) {
            node.whenCrashed(() -> atClient(() -> end("was killed")));
        } else {
            atClient(() -> end("refuses connections"));
        }
    }

    private void atMember(Runnable step) {
        up.send(() -> member.execute(step));
    }

    private void atClient(Runnable step) {
        down.send(() -> client.execute(() -> {
            if (!isOver) {
                step.run();
            }
        }));
    }

    private void accept() {
        requests = new SimSessionEndpoint(node).connect(call);
        atClient(() -> {
            isConnected = true;
            listener.ready();
        });
    }

    private void end(String what) {
        end(StreamEnd.ofNetwork(what));
    }

    private void end(StreamEnd end) {
        isOver = true;
        listener.ended(end);
    }

    @Override
    public boolean isReady() {
        return isConnected && !isOver && framesUnderWay < FRAMES_WAITING_MAX;
    }

    @Override
    public void send(ConnectRequest frame) {
        if (isOver) {
            return;
        }
        Optional<ConnectResponse> forged = interference.forged(frame);
        if (forged.isPresent()) {
            atClient(() -> listener.frame(forged.get()));
            return;
        }
        framesUnderWay++;
        List<ConnectRequest> arriving = interference.sent(frame);
        atMember(() -> {
            arriving.forEach(this::arrive);
            atClient(() -> {
                framesUnderWay--;
                listener.ready();
            });
        });
    }

    private void arrive(ConnectRequest frame) {
        if (requests != null && !call.isDone) {
            requests.onNext(frame);
        }
    }

    @Override
    public void takeMore() {
        atMember(call::allowOne);
    }

    @Override
    public void probe(Consumer<Optional<Boolean>> responded) {
        atMember(() -> atClient(() -> responded.accept(Optional.empty())));
    }

    @Override
    public void cancel() {
        isOver = true;
        down.cut();
        memberSeesTheEnd();
    }

    /** Breaks the connection. Client and member notice at different times. */
    void breakDown() {
        if (!isOver) {
            down.cut();
            client.execute(() -> {
                if (!isOver) {
                    end("has broken");
                }
            });
            memberSeesTheEnd();
        }
    }

    /** From now on, silently drops all traffic. */
    void loseEverything() {
        up.cut();
        down.cut();
    }

    private void memberSeesTheEnd() {
        Random random = ensemble.random;
        if (random.nextBoolean()) {
            up.cut();
        }
        int noticedMs = random.nextInt(4) == 0 ? random.nextInt(3_000) : random.nextInt(20);
        member.schedule(
                () -> {
                    up.cut();
                    call.cancelled();
                },
                noticedMs);
    }

    /** The member's side of the stream. Runs at the member. */
    private final class Call extends ServerCallStreamObserver<ConnectResponse> {
        private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
        private int allowed;
        private Runnable onReady = () -> {};
        private Runnable onCancel = () -> {};
        private boolean isDone;

        Call(int allowed) {
            this.allowed = allowed;
        }

        void allowOne() {
            allowed++;
            flush();
            if (isReady()) {
                onReady.run();
            }
        }

        void cancelled() {
            if (!isDone) {
                isDone = true;
                onCancel.run();
            }
        }

        private void flush() {
            while (allowed > 0 && !waiting.isEmpty()) {
                allowed--;
                waiting.removeFirst().run();
            }
        }

        @Override
        public void onNext(ConnectResponse frame) {
            waiting.addLast(() -> atClient(() -> interference.received(frame).forEach(listener::frame)));
            flush();
        }

        @Override
        public void onError(Throwable failure) {
            last(() -> end(StreamEnd.of(failure)));
        }

        @Override
        public void onCompleted() {
            last(() -> end("has ended the stream"));
        }

        private void last(Runnable end) {
            isDone = true;
            if (interference.isEndDelivered()) {
                waiting.addLast(() -> atClient(end));
            }
            allowed++;
            flush();
        }

        @Override
        public boolean isReady() {
            return !isDone && waiting.size() < FRAMES_WAITING_MAX;
        }

        @Override
        public boolean isCancelled() {
            return isDone;
        }

        @Override
        public void setOnReadyHandler(Runnable handler) {
            onReady = handler;
        }

        @Override
        public void setOnCancelHandler(Runnable handler) {
            onCancel = handler;
        }

        @Override
        public void setOnCloseHandler(Runnable handler) {}

        @Override
        public void setCompression(String compression) {}

        @Override
        public void disableAutoInboundFlowControl() {}

        @Override
        public void request(int count) {}

        @Override
        public void setMessageCompression(boolean enable) {}
    }
}
