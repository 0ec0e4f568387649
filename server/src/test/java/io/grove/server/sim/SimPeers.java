package io.grove.server.sim;

import io.grove.command.CommandEnvelope;
import io.grove.replication.MemberId;
import io.grove.server.pipeline.MemberCore;
import io.grove.server.session.ActivityReport;
import io.grove.server.session.Confirmation;
import io.grove.server.write.PeerInbox;
import io.grove.server.write.PeerLink;
import io.grove.server.write.ReadIndexRequest;
import io.grove.server.write.ReadIndexResponse;
import io.grove.server.write.UnverifiedHeartbeat;
import io.grove.server.write.WritePause;
import io.grove.tree.SessionId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The simulated network between members. Each stream is ordered, delayed and temporarily lossy; a message from an older
 * stream may be redelivered after messages from its successor. Streams to the leader may fail in one direction, or only
 * when being opened, while log replication is unaffected.
 */
final class SimPeers {
    private static final int LATE_MS = 400;

    private final SimTime time;
    private final Random random;
    private final SimulatedLog log;
    private final Map<MemberId, MemberProcess> processes = new HashMap<>();
    private final Set<MemberId> mute = new HashSet<>();
    private final Set<MemberId> deaf = new HashSet<>();
    private final Set<MemberId> undialable = new HashSet<>();
    private final Set<MemberId> unsendable = new HashSet<>();
    private double lossProbability;
    private BiConsumer<SessionId, MemberId> heartbeatListener = (session, member) -> {};

    private record MemberProcess(MemberCore core, SimClock clock) {}

    SimPeers(SimTime time, Random random, SimulatedLog log) {
        this.time = time;
        this.random = random;
        this.log = log;
    }

    void lossProbability(double probability) {
        lossProbability = probability;
    }

    /** The members whose frames do not reach the leader. */
    Set<MemberId> mute() {
        return mute;
    }

    /** The members that the leader's responses do not reach. */
    Set<MemberId> deaf() {
        return deaf;
    }

    /** The members to which no new stream can be opened. */
    Set<MemberId> undialable() {
        return undialable;
    }

    /** The members whose attempts to send activity reports fail immediately, because they have no stream. */
    Set<MemberId> unsendable() {
        return unsendable;
    }

    void heal() {
        List.of(mute, deaf, undialable, unsendable).forEach(Set::clear);
    }

    /** Passes every heartbeat that arrives to this listener, with the member. */
    void onHeartbeat(BiConsumer<SessionId, MemberId> listener) {
        heartbeatListener = listener;
    }

    void add(MemberId id, MemberCore core, SimClock clock) {
        processes.put(id, new MemberProcess(core, clock));
    }

    private boolean isLost() {
        return random.nextDouble() < lossProbability;
    }

    PeerLink linkFrom(MemberId from) {
        return new Link(from);
    }

    private final class Link implements PeerLink {
        private final MemberId from;
        private final Wire wire = new Wire(time, random, 5);
        private final Wire back = new Wire(time, random, 5);
        private @Nullable MemberId connectedTo;

        Link(MemberId from) {
            this.from = from;
        }

        @Override
        public boolean sendCommands(MemberId leader, List<CommandEnvelope> commands) {
            if (isLost()) {
                return false;
            }
            boolean isLost = isLost();
            // Now and then no member notices that something was lost.
            boolean isNoticed = random.nextInt(4) > 0;
            wire.send(() -> arrive(leader, commands, isLost, isNoticed));
            if (isLost()) {
                time.schedule(() -> arrive(leader, commands, false, isNoticed), random.nextInt(LATE_MS));
            }
            return true;
        }

        private void arrive(MemberId leader, List<CommandEnvelope> commands, boolean isLost, boolean isNoticed) {
            if (isLost || !reaches(leader)) {
                if (isNoticed) {
                    nack();
                }
                return;
            }
            MemberProcess to = processes.get(leader);
            to.clock().execute(() -> {
                commands.forEach(command -> heartbeatListener.accept(command.sessionId(), leader));
                to.core().peerInbox().commandsReceived(commands, this::nack);
            });
        }

        private boolean reaches(MemberId leader) {
            if (!leader.equals(connectedTo)) {
                connectedTo = undialable.contains(leader) ? null : leader;
            }
            return connectedTo != null && !mute.contains(from) && !log.isCut(from) && !log.isCut(leader);
        }

        private void nack() {
            connectedTo = null;
            MemberProcess sender = processes.get(from);
            time.schedule(
                    () -> sender.clock().execute(() -> sender.core().peerInbox().commandsLost()),
                    1 + random.nextInt(5));
        }

        @Override
        public boolean sendReadIndexRequest(MemberId leader, ReadIndexRequest request) {
            MemberProcess sender = processes.get(from);
            Consumer<ReadIndexResponse> onResponse = response ->
                    sender.clock().execute(() -> sender.core().peerInbox().readIndexResponseReceived(response));
            return sendHeartbeats(leader, to -> {
                request.readers().forEach(session -> heartbeatListener.accept(session, leader));
                to.readIndexRequestReceived(request, response -> {
                    sendBack(leader, () -> onResponse.accept(response));
                    if (isLost()) {
                        time.schedule(() -> onResponse.accept(response), random.nextInt(LATE_MS));
                    }
                });
            });
        }

        private void sendBack(MemberId leader, Runnable arrival) {
            back.send(() -> {
                if (!deaf.contains(from) && !log.isCut(from) && !log.isCut(leader)) {
                    arrival.run();
                }
            });
        }

        @Override
        public boolean sendReport(MemberId leader, ActivityReport report) {
            MemberProcess sender = processes.get(from);
            Consumer<Confirmation> onResponse = response ->
                    sender.clock().execute(() -> sender.core().peerInbox().confirmationReceived(response));
            if (log.sabotage().confirmsItself()) {
                onResponse.accept(new Confirmation.Granted(report.stamp(), Set.of()));
            }
            return sendHeartbeats(leader, to -> {
                report.alive().forEach(session -> heartbeatListener.accept(session, leader));
                to.reportReceived(report, response -> sendBack(leader, () -> onResponse.accept(response)));
            });
        }

        @Override
        public boolean sendUnverified(MemberId leader, UnverifiedHeartbeat heartbeat) {
            return sendHeartbeats(leader, to -> to.unverifiedReceived(heartbeat));
        }

        @Override
        public boolean sendPause(MemberId leader, WritePause pause) {
            return sendHeartbeats(leader, to -> to.pauseReceived(pause));
        }

        private boolean sendHeartbeats(MemberId leader, Consumer<PeerInbox> arrival) {
            if (isLost() || unsendable.contains(from)) {
                return false;
            }
            boolean isLost = isLost();
            MemberProcess sender = processes.get(from);
            wire.send(() -> {
                if (!isLost && reaches(leader)) {
                    MemberProcess to = processes.get(leader);
                    to.clock().execute(() -> arrival.accept(to.core().peerInbox()));
                } else if (isLost || !log.isCut(from)) {
                    // A stream has no gaps: the sender learns of the loss before a new stream carries anything.
                    connectedTo = null;
                    sender.clock().execute(() -> sender.core().peerInbox().commandsLost());
                }
            });
            return true;
        }
    }
}
