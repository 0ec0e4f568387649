package io.grove.deploy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.api.v1.ConnectRequest;
import io.grove.api.v1.ConnectResponse;
import io.grove.api.v1.Consistency;
import io.grove.api.v1.Error;
import io.grove.api.v1.ErrorReason;
import io.grove.api.v1.ExistsResponse;
import io.grove.api.v1.HeartbeatAck;
import io.grove.api.v1.Item;
import io.grove.api.v1.Items;
import io.grove.api.v1.ReadOptions;
import io.grove.api.v1.Request;
import io.grove.api.v1.Response;
import io.grove.client.internal.session.Interference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests the client simulation's checks: each injected fault is detected within a few seeds, and is reported under the
 * right name.
 */
class ClientSabotageTest {
    /**
     * Most faults are detected by the first few seeds, but a stale read in place of a linearizable read needs hundreds.
     */
    private static final int SEEDS = 1_000;
    /**
     * Only every nth eligible message is sabotaged, because most operations must succeed before a violation can show.
     */
    private static final int EACH = 7;

    private static final Error REJECTION =
            Error.newBuilder().setReason(ErrorReason.ERROR_REASON_NO_NODE).build();
    private static final Map<String, Supplier<Interference>> ALL = new TreeMap<>();

    static {
        ALL.put("APPLIED_ONCE", () -> requests(ClientSabotageTest::sentTwice));
        ALL.put(
                "was refused",
                () -> responses(
                        response -> response.hasSet() || response.hasCreate(),
                        response -> response.toBuilder().setError(REJECTION).build()));
        ALL.put("SESSION_FIFO", () -> requests(ClientSabotageTest::exchanged));
        ALL.put(
                "READ_IS_TRUE",
                () -> responses(
                        response -> response.getExists().hasStat(),
                        response -> response.toBuilder()
                                .setExists(ExistsResponse.getDefaultInstance())
                                .build()));
        ALL.put("LINEARIZABLE_READ", () -> reads(Consistency.CONSISTENCY_SESSION));
        ALL.put("READ_YOUR_WRITES", () -> reads(Consistency.CONSISTENCY_STALE));
        ALL.put("MONOTONIC_READS", () -> new Overtaking(ClientSabotageTest::isRead));
        ALL.put("EVENT_BEFORE_VISIBLE_READ", () -> new Overtaking(Item::hasEvent));
        ALL.put("NO_MISSED_EVENT", () -> events(0));
        ALL.put("EVENTS_ONCE_IN_ORDER", () -> events(2));
        ALL.put("LIVENESS: connected", NoSession::new);
        ALL.put("LIVENESS: everything answered", LostCallbacks::new);
        ALL.put("LIVENESS: session open", ForgedHeartbeatAcks::new);
    }

    static Stream<String> promises() {
        return ALL.keySet().stream();
    }

    @ParameterizedTest
    @MethodSource("promises")
    void violatedInvariantIsDetectedAndNamed(String promise) {
        List<String> found = new ArrayList<>();
        for (long seed = 1; seed <= SEEDS; seed++) {
            try {
                var _ = new SimRun(seed, new TreeSet<>(), ALL.get(promise));
            } catch (AssertionError | RuntimeException violation) {
                String message = String.valueOf(violation.getMessage());
                if (message.contains(promise)) {
                    return;
                }
                found.add(message.lines().findFirst().orElse("") + " " + violation.getClass());
            }
        }
        assertThat(found).as("%s was not found, but this", promise).isNull();
    }

    private static Interference requests(UnaryOperator<List<Request>> change) {
        return new Interference() {
            @Override
            public List<ConnectRequest> sent(ConnectRequest frame) {
                if (!frame.hasRequests()) {
                    return List.of(frame);
                }
                ConnectRequest.Builder changed = frame.toBuilder();
                changed.getRequestsBuilder()
                        .clearRequests()
                        .addAllRequests(change.apply(frame.getRequests().getRequestsList()));
                return List.of(changed.build());
            }
        };
    }

    private static Interference items(UnaryOperator<List<Item>> change) {
        return new Interference() {
            @Override
            public List<ConnectResponse> received(ConnectResponse frame) {
                if (!frame.hasItems()) {
                    return List.of(frame);
                }
                Items items = Items.newBuilder()
                        .addAllItems(change.apply(frame.getItems().getItemsList()))
                        .build();
                return List.of(ConnectResponse.newBuilder().setItems(items).build());
            }
        };
    }

    private static Interference responses(Predicate<Response> which, UnaryOperator<Response> change) {
        Predicate<Response> chosen = someOf(which);
        return items(items -> items.stream()
                .map(item -> item.hasResponse() && chosen.test(item.getResponse())
                        ? Item.newBuilder()
                                .setResponse(change.apply(item.getResponse()))
                                .build()
                        : item)
                .toList());
    }

    /** Delivers some events this many times instead of once. */
    private static Interference events(int times) {
        Predicate<Item> chosen = someOf(Item::hasEvent);
        return items(items -> items.stream()
                .flatMap(item -> Stream.generate(() -> item).limit(chosen.test(item) ? times : 1))
                .toList());
    }

    private static <T> Predicate<T> someOf(Predicate<T> which) {
        int[] count = {0};
        return candidate -> which.test(candidate) && ++count[0] % EACH == 0;
    }

    /** Forces this consistency on all reads. */
    private static Interference reads(Consistency consistency) {
        ReadOptions how = ReadOptions.newBuilder().setConsistency(consistency).build();
        return requests(requests -> requests.stream()
                .map(request -> {
                    Request.Builder changed = request.toBuilder();
                    if (request.hasGet()) {
                        changed.getGetBuilder().setRead(how);
                    } else if (request.hasExists()) {
                        changed.getExistsBuilder().setRead(how);
                    }
                    return changed.build();
                })
                .toList());
    }

    private static boolean isRead(Item item) {
        return item.getResponse().hasGet() || item.getResponse().hasExists();
    }

    /** Resends some writes under a new write number, like a client that forgot that it had sent them. */
    private static List<Request> sentTwice(List<Request> requests) {
        List<Request> sent = new ArrayList<>();
        for (Request request : requests) {
            long number = request.getWriteNumber();
            if (number == 0) {
                sent.add(request);
                continue;
            }
            long shifted = number + (number - 1) / EACH;
            sent.add(request.toBuilder().setWriteNumber(shifted).build());
            if (number % EACH == 0) {
                sent.add(request.toBuilder().setWriteNumber(shifted + 1).build());
            }
        }
        return sent;
    }

    /** Swaps pairs of writes that are sent in the same frame. */
    private static List<Request> exchanged(List<Request> requests) {
        List<Request> sent = new ArrayList<>(requests);
        for (int i = 1; i < sent.size(); i += 2) {
            Request first = sent.get(i - 1);
            Request second = sent.get(i);
            if (first.getWriteNumber() > 0 && second.getWriteNumber() > 0) {
                sent.set(
                        i - 1,
                        second.toBuilder()
                                .setWriteNumber(first.getWriteNumber())
                                .build());
                sent.set(
                        i,
                        first.toBuilder()
                                .setWriteNumber(second.getWriteNumber())
                                .build());
            }
        }
        return sent;
    }

    /** Delays a response frame until after the next frame, if all its items match a predicate. */
    private static final class Overtaking extends Interference {
        private final Predicate<Item> which;
        private final List<ConnectResponse> late = new ArrayList<>();

        Overtaking(Predicate<Item> which) {
            this.which = which;
        }

        @Override
        public List<ConnectResponse> received(ConnectResponse frame) {
            boolean isSuch =
                    frame.hasItems() && frame.getItems().getItemsList().stream().allMatch(which);
            if (isSuch && late.isEmpty()) {
                late.add(frame);
                return List.of();
            }
            List<ConnectResponse> frames = new ArrayList<>(List.of(frame));
            frames.addAll(late);
            late.clear();
            return List.copyOf(frames);
        }
    }

    /** No client learns that its session is open. */
    private static final class NoSession extends Interference {
        @Override
        public List<ConnectResponse> received(ConnectResponse frame) {
            return frame.hasOpened() ? List.of() : List.of(frame);
        }
    }

    /** Some application callbacks never run. */
    private static final class LostCallbacks extends Interference {
        private int count;

        @Override
        public boolean isCalledBack() {
            return ++count % EACH != 0;
        }
    }

    /** An intermediary acknowledges heartbeats that the member never receives, and hides the end of the session. */
    private static final class ForgedHeartbeatAcks extends Interference {
        @Override
        public Optional<ConnectResponse> forged(ConnectRequest frame) {
            return frame.hasHeartbeat()
                    ? Optional.of(ConnectResponse.newBuilder()
                            .setHeartbeatAck(HeartbeatAck.getDefaultInstance())
                            .build())
                    : Optional.empty();
        }

        @Override
        public boolean isEndDelivered() {
            return false;
        }
    }
}
