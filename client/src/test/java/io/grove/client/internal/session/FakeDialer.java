package io.grove.client.internal.session;

import io.grove.api.v1.ConnectRequest;
import io.grove.api.v1.ConnectResponse;
import io.grove.api.v1.ErrorReason;
import io.grove.api.v1.ZoneAdvice;
import io.grove.client.GroveException;
import io.grove.client.MemberAddress;
import io.grove.client.fake.FakeEnsemble;
import io.grove.client.fake.FakeStream;
import io.grove.client.internal.request.ErrorMapping;
import io.grove.client.internal.request.RequestMapping;
import io.grove.client.internal.transport.Dialer;
import io.grove.client.internal.transport.StreamEnd;
import io.grove.client.internal.transport.TestLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Streams to a {@link FakeEnsemble} without a network. Every frame takes a little virtual time, and may be lost at
 * random in either direction, which breaks the stream.
 */
final class FakeDialer implements Dialer {
    /** Members that can't be reached. */
    final Set<MemberAddress> down = new HashSet<>();

    /** Members whose hosts send nothing, not even a connection refusal. */
    final Set<MemberAddress> silent = new HashSet<>();

    /** Members that accept frames and never respond. */
    final Set<MemberAddress> mute = new HashSet<>();

    /** Members that report, when probed, that they have lost contact with the ensemble. */
    final Set<MemberAddress> outOfContact = new HashSet<>();

    /** Members that respond to everything except heartbeats. */
    final Set<MemberAddress> unconfirmed = new HashSet<>();

    /** Members that announce no confirmation limit, like those of release 0.1. */
    final Set<MemberAddress> old = new HashSet<>();

    /** The time limit that members announce for a leader to confirm a heartbeat. */
    Duration confirmationLimit = Duration.ofMillis(TestClient.TIMEOUT_MS);

    /** The addresses that members announce when a session is opened or attached. */
    List<String> named = List.of();

    /** The ready members in the client's zone, which every member reports to the client. */
    final Set<MemberAddress> zone = new LinkedHashSet<>();

    /** Addresses that lead to another ensemble, with that ensemble's name. */
    final Map<MemberAddress, String> foreign = new HashMap<>();

    /** All streams ever started, for tests to inspect. */
    final List<Stream> begun = new ArrayList<>();

    /** Failures for the next dials; each dial consumes one instead of starting a stream. */
    final List<StreamEnd> rejections = new ArrayList<>();

    /** A stream breaks once it has carried more bytes in one direction, as behind a proxy with a size limit. */
    int bytesMax = Integer.MAX_VALUE;

    /** Whether every connection gets GOAWAY as soon as its session is open. */
    boolean isGoingAway;

    /** The probability that a frame is lost. */
    double loss;

    /** The probability that a response is delivered twice. */
    double duplication;

    private final FakeEnsemble ensemble;
    private final TestLoop loop;
    private final Random random;

    FakeDialer(FakeEnsemble ensemble, TestLoop loop, Random random) {
        this.ensemble = ensemble;
        this.loop = loop;
        this.random = random;
    }

    @Override
    public MemberStream dial(MemberAddress member, Listener listener, int frames) {
        Stream stream = new Stream(member, listener, frames);
        begun.add(stream);
        if (down.contains(member)) {
            loop.after(1, () -> stream.end(StreamEnd.ofNetwork("refuses connections")));
        } else if (foreign.containsKey(member)) {
            GroveException unknown = new GroveException(GroveException.Reason.SESSION_EXPIRED, "knows no such session");
            loop.after(1, () -> stream.end(new StreamEnd(unknown, foreign.get(member), false)));
        } else if (!rejections.isEmpty()) {
            StreamEnd end = rejections.remove(0);
            loop.after(1, () -> stream.end(end));
        } else if (!silent.contains(member)) {
            loop.after(1, stream::ready);
        }
        return stream;
    }

    /** The stream that was begun last. */
    Stream last() {
        return begun.get(begun.size() - 1);
    }

    final class Stream implements MemberStream, FakeStream.Sink {
        final MemberAddress member;
        final long begunMs = loop.wallMillis();

        /** Frames that arrived at the member. */
        final List<ConnectRequest> arrived = new ArrayList<>();

        /** Whether the client may send. */
        boolean isReady;

        int allowed;
        private final Listener listener;
        private final FakeStream stream;
        private final List<ConnectResponse> held = new ArrayList<>();
        private boolean ended;
        private long bytesSent;
        private long bytesReceived;

        /** The reason for a disconnect that the client has not seen yet, because earlier frames are still unread. */
        private StreamEnd pendingEnd;

        Stream(MemberAddress member, Listener listener, int frames) {
            this.member = member;
            this.allowed = frames;
            this.listener = listener;
            this.stream = ensemble.connect(this);
        }

        void ready() {
            if (!ended) {
                isReady = true;
                listener.ready();
            }
        }

        /** Breaks the connection. */
        void cut() {
            end(StreamEnd.ofNetwork("has broken the connection"));
        }

        void goAway() {
            listener.connectionEnding();
        }

        /** Delivers bytes that complete no frame. */
        void trickle(int count) {
            if (!ended) {
                listener.bytesArrived(count);
            }
        }

        /** Sends a frame that the ensemble would not. */
        void inject(ConnectResponse frame) {
            loop.after(1, () -> arrive(frame));
        }

        private void end(StreamEnd end) {
            stream.cut();
            if (!held.isEmpty()) {
                pendingEnd = end;
                listener.connectionEnding();
            } else if (!ended) {
                ended = true;
                listener.ended(end);
            }
        }

        @Override
        public boolean isReady() {
            return isReady && !ended;
        }

        @Override
        public void send(ConnectRequest frame) {
            bytesSent += frame.getSerializedSize();
            boolean lost = random.nextDouble() < loss || bytesSent > bytesMax;
            loop.after(1 + latency(), () -> {
                if (ended || down.contains(member) || silent.contains(member)) {
                    return;
                }
                if (lost) {
                    cut();
                    return;
                }
                arrived.add(frame);
                if (!mute.contains(member) && !(frame.hasHeartbeat() && unconfirmed.contains(member))) {
                    stream.take(frame);
                }
            });
        }

        /** A frame's delay in milliseconds. It is constant, so that frames keep their order. */
        private long latency() {
            return 1;
        }

        @Override
        public void takeMore() {
            allowed++;
            if (!held.isEmpty()) {
                ConnectResponse next = held.remove(0);
                loop.execute(() -> arrive(next));
            } else if (pendingEnd != null) {
                loop.execute(() -> end(pendingEnd));
            }
        }

        @Override
        public void probe(Consumer<Optional<Boolean>> onResponse) {
            if (!mute.contains(member) && !silent.contains(member)) {
                loop.after(2, () -> onResponse.accept(Optional.of(!outOfContact.contains(member))));
            }
        }

        @Override
        public void cancel() {
            ended = true;
            stream.cut();
        }

        @Override
        public void frame(ConnectResponse plain) {
            ConnectResponse frame = described(plain);
            bytesReceived += frame.getSerializedSize();
            boolean lost = random.nextDouble() < loss || bytesReceived > bytesMax;
            boolean twice = random.nextDouble() < duplication
                    && frame.getItems().getItemsCount() == 1
                    && frame.getItems().getItems(0).hasResponse();
            loop.after(1 + latency(), () -> {
                if (lost) {
                    cut();
                    return;
                }
                arrive(frame);
                if (twice) {
                    arrive(frame);
                }
            });
        }

        /** Adds the member-specific fields that the fake ensemble does not know. */
        private ConnectResponse described(ConnectResponse plain) {
            ConnectResponse.Builder frame = plain.toBuilder();
            if (frame.hasOpened()) {
                frame.getOpenedBuilder()
                        .setConfirmationLimit(RequestMapping.duration(confirmationLimit))
                        .addAllMembers(named);
            }
            if (frame.hasOpened() && old.contains(member)) {
                frame.getOpenedBuilder().clearConfirmationLimit();
            }
            ZoneAdvice.Builder advice = ZoneAdvice.newBuilder().setInside(zone.contains(member));
            zone.stream().filter(other -> !other.equals(member)).forEach(other -> advice.addMembers(other.toString()));
            if (frame.hasOpened() && !zone.isEmpty()) {
                frame.getOpenedBuilder().setZoneAdvice(advice);
            } else if (frame.hasHeartbeatAck() && !zone.isEmpty()) {
                frame.getHeartbeatAckBuilder().setZoneAdvice(advice);
            }
            return frame.build();
        }

        private void arrive(ConnectResponse frame) {
            if (ended) {
                return;
            }
            if (allowed == 0) {
                held.add(frame);
                return;
            }
            allowed--;
            listener.frame(frame);
            if (isGoingAway && frame.hasOpened()) {
                goAway();
            }
        }

        @Override
        public void end(ErrorReason reason) {
            loop.after(2, () -> {
                if (!ended) {
                    ended = true;
                    listener.ended(
                            reason == null
                                    ? StreamEnd.ofNetwork("has ended the stream")
                                    : new StreamEnd(new GroveException(ErrorMapping.reason(reason), "says no")));
                }
            });
        }
    }
}
