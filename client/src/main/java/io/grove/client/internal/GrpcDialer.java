package io.grove.client.internal;

import io.grove.api.v1.CloseSessionRequest;
import io.grove.api.v1.ConnectRequest;
import io.grove.api.v1.ConnectResponse;
import io.grove.api.v1.SessionCredential;
import io.grove.api.v1.SessionServiceGrpc;
import io.grove.client.MemberAddress;
import io.grove.client.internal.transport.Channels;
import io.grove.client.internal.transport.Dialer;
import io.grove.client.internal.transport.SharedThreads;
import io.grove.client.internal.transport.StreamEnd;
import io.grove.client.internal.transport.ThreadLoop;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Opens gRPC streams, each on its own connection, which is closed with the stream. */
final class GrpcDialer implements Dialer {
    private final ThreadLoop loop;
    private final Channels channels;

    GrpcDialer(ThreadLoop loop, Channels channels) {
        this.loop = loop;
        this.channels = channels;
    }

    @Override
    public MemberStream dial(MemberAddress member, Listener listener, int frames) {
        ManagedChannel channel = channels.forStreamTo(member, loop, listener::bytesArrived);
        GrpcStream stream = new GrpcStream(channel, listener, frames);
        // The event loop is the executor, so that arriving messages need no further thread handoff.
        var _ = SessionServiceGrpc.newStub(channel).withExecutor(loop).connect(stream);
        return stream;
    }

    @Override
    public Permit permit(long mostMs, Runnable begin) {
        return SharedThreads.OF_PROCESS.dialLimiter().take(loop, mostMs, begin);
    }

    @Override
    public void closeSession(MemberAddress member, SessionCredential session, long limitMs, Runnable done) {
        ManagedChannel channel = channels.forStreamTo(member, loop, bytes -> {});
        Runnable end = () -> {
            channel.shutdownNow();
            done.run();
        };
        UnaryCall.stub(SessionServiceGrpc.newStub(channel), loop, TimeUnit.MILLISECONDS.toNanos(limitMs))
                .closeSession(
                        CloseSessionRequest.newBuilder().setSession(session).build(),
                        UnaryCall.observer(closed -> end.run(), failure -> end.run()));
    }

    private final class GrpcStream implements MemberStream, ClientResponseObserver<ConnectRequest, ConnectResponse> {
        private final ManagedChannel channel;
        private final Listener listener;
        private final int frames;
        private @Nullable ClientCallStreamObserver<ConnectRequest> call;
        private SessionCredential session = SessionCredential.getDefaultInstance();
        private boolean isOpened;
        private boolean ended;

        GrpcStream(ManagedChannel channel, Listener listener, int frames) {
            this.channel = channel;
            this.listener = listener;
            this.frames = frames;
        }

        @Override
        public void beforeStart(ClientCallStreamObserver<ConnectRequest> requestStream) {
            call = requestStream;
            requestStream.disableAutoRequestWithInitial(frames);
            requestStream.setOnReadyHandler(listener::ready);
        }

        @Override
        public boolean isReady() {
            return !ended && call != null && call.isReady();
        }

        @Override
        public void send(ConnectRequest frame) {
            if (frame.hasAttach()) {
                session = frame.getAttach().getSession();
            }
            if (!ended && call != null) {
                call.onNext(frame);
            }
        }

        @Override
        public void takeMore() {
            if (call != null) {
                call.request(1);
            }
        }

        @Override
        public void probe(Consumer<Optional<Boolean>> callback) {
            if (!ended) {
                ContactProbe.ask(channel, session, loop, callback);
            }
        }

        @Override
        public void cancel() {
            ended = true;
            if (call != null) {
                call.cancel("cancelled by the client", null);
            }
            channel.shutdownNow();
        }

        @Override
        public void onNext(ConnectResponse frame) {
            if (!isOpened) {
                session = session.getSecret().isEmpty() ? frame.getOpened().getSession() : session;
                channel.notifyWhenStateChanged(ConnectivityState.READY, listener::connectionEnding);
            }
            isOpened = true;
            listener.frame(frame);
        }

        @Override
        public void onError(Throwable failure) {
            StreamEnd end = StreamEnd.of(failure);
            if (!isOpened && end.deniesSession()) {
                ended = true;
                ClusterName.ask(channel, loop, name -> end(new StreamEnd(end.error(), name, false)));
            } else {
                end(end);
            }
        }

        @Override
        public void onCompleted() {
            end(StreamEnd.ofNetwork("closed the stream"));
        }

        private void end(StreamEnd end) {
            ended = true;
            channel.shutdownNow();
            listener.ended(end);
        }
    }
}
