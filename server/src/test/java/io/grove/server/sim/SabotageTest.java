package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Batch;
import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.machine.Applied;
import io.grove.machine.CoordinationMachine;
import io.grove.machine.MachineState;
import io.grove.replication.MemberId;
import io.grove.server.request.Consistency;
import io.grove.server.request.Query;
import io.grove.server.request.ReadOptions;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.request.ServerResponse;
import io.grove.server.session.OutboundFrame;
import io.grove.server.testing.FalseState;
import io.grove.server.watch.WatchEvent;
import io.grove.server.watch.WatchEventType;
import io.grove.session.Session;
import io.grove.tree.SessionId;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the simulation's checkers: each violated guarantee is detected within a few seeds and reported by name. */
class SabotageTest {
    private static final int SEEDS = 200;
    /** Only every nth opportunity is sabotaged, because most operations must succeed before a violation can show. */
    private static final int EACH = 7;

    private static final Reply REJECTION = Reply.Rejection.of(RejectionReason.NO_LEADER, "sabotaged");
    private static final Map<String, Supplier<Sabotage>> ALL = new TreeMap<>();

    static {
        ALL.put(
                "ANSWER_IS_OF_ITS_WRITE",
                () -> responses(
                        response -> response.writeZxid() > 1,
                        response -> new ServerResponse(response.zxid(), response.writeZxid() - 1, response.reply())));
        ALL.put(
                "result of",
                () -> responses(
                        response -> response.reply() instanceof Reply.Written,
                        response -> new ServerResponse(response.zxid(), response.writeZxid(), REJECTION)));
        ALL.put(
                "READ_IS_TRUE",
                () -> responses(
                        response -> response.reply() instanceof Reply.Existence existence && existence.stat() != null,
                        response -> new ServerResponse(response.zxid(), 0, new Reply.Existence(null))));
        ALL.put(
                "OUTBOX_ZXID_ORDER",
                () -> responses(
                        response -> response.zxid() > 3,
                        response -> new ServerResponse(response.zxid() - 3, response.writeZxid(), response.reply())));
        ALL.put("answered twice", () -> frames(OutboundFrame.ResponseFrame.class, frame -> List.of(frame, frame)));
        ALL.put("everything is answered", SilentEnd::new);
        ALL.put("LINEARIZABLE_READ", StaleReads::new);
        ALL.put("[LINEARIZABLE_READ", TrustedRole::new);
        ALL.put("LINEARIZABLE_READ]", LeadersCommitIndex::new);
        ALL.put("SYNC", SkippedSync::new);
        ALL.put("MONOTONIC_READS", OldHandshakes::new);
        ALL.put("NO_MISSED_EVENT", () -> frames(OutboundFrame.Events.class, frame -> List.of()));
        ALL.put("EVENT_BEFORE_VISIBLE_READ", LateEvents::new);
        ALL.put("EVENTS_ONCE_IN_ORDER", () -> frames(OutboundFrame.Events.class, frame -> List.of(frame, frame)));
        ALL.put("RESYNC_ONLY_WHEN_LOST", () -> frames(OutboundFrame.Events.class, SabotageTest::resync));
        ALL.put("NO_EARLY_EXPIRY", EarlyExpiry::new);
        ALL.put("DEAD_SESSIONS_EXPIRE", () -> without(Command.CloseSession.class));
        ALL.put("REAPED", () -> without(Command.Reap.class));
        ALL.put("EPHEMERAL_HAS_LIVE_OWNER", LeftEphemerals::new);
        ALL.put("APPLIED_ONCE: CommandEnvelope", ReappliedWrites::new);
        ALL.put(
                "APPLIED_ONCE: call",
                () -> unary(
                        response -> new ServerResponse(response.zxid(), 0, REJECTION),
                        response -> response.reply() instanceof Reply.Written));
        ALL.put("ANSWERED_IN_TIME", () -> unary(response -> null, response -> true));
        ALL.put("APPLY_IS_DETERMINISTIC", SkippedEntries::new);
        ALL.put("SNAPSHOT_EQUALS_REPLAY", PoorSnapshots::new);
    }

    static Stream<String> promises() {
        return ALL.keySet().stream();
    }

    @ParameterizedTest
    @MethodSource("promises")
    void violatedGuaranteeIsDetectedAndNamed(String promise) {
        List<String> found = new ArrayList<>();
        for (long seed = 1; seed <= SEEDS; seed++) {
            try {
                SimRun.run(seed, new SimStatistics(), ALL.get(promise).get());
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

    private interface Change<T> {
        T of(T right);
    }

    private interface Choice<T> {
        boolean has(T right);
    }

    /** A sabotage that acts only on every {@link #EACH}th opportunity. */
    private static class Intermittent extends Sabotage {
        private int count;

        boolean isTime() {
            return ++count % EACH == 0;
        }
    }

    private static <T extends OutboundFrame> Sabotage frames(Class<T> kind, Function<T, List<OutboundFrame>> instead) {
        return new Intermittent() {
            @Override
            List<OutboundFrame> sent(OutboundFrame frame) {
                return kind.isInstance(frame) && isTime() ? instead.apply(kind.cast(frame)) : List.of(frame);
            }
        };
    }

    private static Sabotage responses(Choice<ServerResponse> which, Change<ServerResponse> change) {
        return frames(
                OutboundFrame.ResponseFrame.class,
                frame -> List.of(
                        which.has(frame.response())
                                ? new OutboundFrame.ResponseFrame(frame.xid(), change.of(frame.response()))
                                : frame));
    }

    private static Sabotage unary(Change<ServerResponse> change, Choice<ServerResponse> which) {
        return new Intermittent() {
            @Override
            Optional<ServerResponse> unaryResponse(ServerResponse response) {
                return which.has(response) && isTime()
                        ? Optional.ofNullable(change.of(response))
                        : Optional.of(response);
            }
        };
    }

    private static List<OutboundFrame> resync(OutboundFrame.Events frame) {
        WatchEvent first = frame.events().get(0);
        WatchEvent resync = new WatchEvent(
                frame.zxid(),
                WatchEventType.RESYNC,
                first.path(),
                first.watchIds().subList(0, 1),
                null);
        return List.of(new OutboundFrame.Events(frame.zxid(), frame.replayed(), List.of(resync)));
    }

    /** The leader never proposes commands of this kind on the ensemble's behalf. */
    private static Sabotage without(Class<? extends Command> kind) {
        return new Sabotage() {
            @Override
            Batch proposed(Batch batch, MachineState now) {
                return new Batch(
                        batch.timeMs(),
                        batch.envelopes().stream()
                                .filter(envelope -> !kind.isInstance(envelope.command())
                                        || !envelope.sessionId().isNone())
                                .toList());
            }
        };
    }

    /** Linearizable reads do not wait for a read index round. */
    private static final class StaleReads extends Sabotage {
        @Override
        Request asked(Request request) {
            return request instanceof Request.Read read && read.options().consistency() == Consistency.LINEARIZABLE
                    ? new Request.Read(
                            read.query(),
                            new ReadOptions(Consistency.SESSION, read.options().minZxid()),
                            read.watchId())
                    : request;
        }
    }

    /** A deposed leader serves reads without a quorum. */
    private static final class TrustedRole extends Sabotage {
        @Override
        boolean trustsItsRole() {
            return true;
        }
    }

    /** Reads wait only for what the leader itself has committed. */
    private static final class LeadersCommitIndex extends Sabotage {
        @Override
        boolean readsAtItsCommitIndex() {
            return true;
        }
    }

    private static final class SkippedSync extends Sabotage {
        @Override
        Request asked(Request request) {
            return request instanceof Request.Sync
                    ? new Request.Read(new Query.Exists(ZnodePath.ROOT), new ReadOptions(Consistency.STALE, 0))
                    : request;
        }
    }

    /** An attaching client is treated as if it had seen nothing, and gets a very old zxid. */
    private static final class OldHandshakes extends Sabotage {
        @Override
        long seen(long zxid) {
            return 0;
        }

        @Override
        List<OutboundFrame> sent(OutboundFrame frame) {
            return List.of(
                    frame instanceof OutboundFrame.Opened opened && opened.secret() == null
                            ? new OutboundFrame.Opened(
                                    opened.sessionId(), null, opened.timeoutMs(), opened.ephemeralsMax(), 1)
                            : frame);
        }
    }

    /** After a fixed number of frames, writes get no response. */
    private static final class SilentEnd extends Sabotage {
        private static final int FRAMES = 600;
        private int count;

        @Override
        List<OutboundFrame> sent(OutboundFrame frame) {
            boolean isWrite = frame instanceof OutboundFrame.ResponseFrame responded
                    && responded.response().writeZxid() > 0;
            return ++count > FRAMES && isWrite ? List.of() : List.of(frame);
        }
    }

    /** Events arrive after the frame that they should precede. */
    private static final class LateEvents extends Intermittent {
        private final List<OutboundFrame> late = new ArrayList<>();

        @Override
        List<OutboundFrame> sent(OutboundFrame frame) {
            if (frame instanceof OutboundFrame.Events && late.isEmpty() && isTime()) {
                late.add(frame);
                return List.of();
            }
            List<OutboundFrame> frames = new ArrayList<>(List.of(frame));
            frames.addAll(late);
            late.clear();
            return List.copyOf(frames);
        }
    }

    /** The leader expires sessions that are still sending heartbeats. */
    private static final class EarlyExpiry extends Sabotage {
        private int count;

        @Override
        Batch proposed(Batch batch, MachineState now) {
            List<CommandEnvelope> envelopes = new ArrayList<>(batch.envelopes());
            if (++count % 100 == 0) {
                for (Session session : now.sessions()) {
                    if (!session.isInternal()) {
                        envelopes.add(CommandEnvelope.ofEnsemble(new Command.CloseSession(
                                session.id(), Command.CloseReason.EXPIRED, session.attachEpoch())));
                    }
                }
            }
            return new Batch(batch.timeMs(), envelopes);
        }
    }

    /** A closed session's ephemerals are not deleted. */
    private static final class LeftEphemerals extends Sabotage {
        @Override
        Applied applied(MachineState before, Applied right) {
            return right.envelope().command() instanceof Command.CloseSession
                    ? new Applied(
                            new MachineState(
                                    before.tree(),
                                    right.next().sessions(),
                                    before.quotas(),
                                    before.access(),
                                    right.next().zxid(),
                                    right.next().timeMs(),
                                    right.next().contentDigest(),
                                    before.featureLevel(),
                                    before.move(),
                                    MachineState.restored(
                                                    before.tree(), right.next().sessions(), before.quotas(), 0, 0)
                                            .footprint()),
                            right.envelope(),
                            right.writeZxid(),
                            right.result(),
                            List.of())
                    : right;
        }
    }

    /** A resent write is applied a second time. */
    private static final class ReappliedWrites extends Sabotage {
        @Override
        Applied applied(MachineState before, Applied right) {
            if (right.writeZxid() == right.next().zxid()) {
                return right;
            }
            CommandEnvelope envelope = right.envelope();
            CommandEnvelope repeated =
                    new CommandEnvelope(SessionId.NONE, 0, 0, 0, envelope.caller(), envelope.command());
            Applied again = CoordinationMachine.apply(before, right.next().timeMs(), repeated);
            return new Applied(again.next(), envelope, again.writeZxid(), again.result(), again.changes());
        }
    }

    /** One member does not apply some of its log. */
    private static final class SkippedEntries extends Intermittent {
        @Override
        Batch read(Batch batch, MemberId by) {
            return by.value().equals("m2") && isTime()
                    ? new Batch(
                            batch.timeMs(),
                            batch.envelopes().subList(0, batch.envelopes().size() / 2))
                    : batch;
        }
    }

    /** A snapshot differs from the state that was written. */
    private static final class PoorSnapshots extends Sabotage {
        @Override
        MachineState restored(MachineState state) {
            return state.zxid() == 0 ? state : FalseState.of(state);
        }
    }
}
