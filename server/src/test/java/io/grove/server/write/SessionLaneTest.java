package io.grove.server.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.FeatureLevel;
import io.grove.command.WriteOrigin;
import io.grove.machine.MachineState;
import io.grove.replication.Leadership;
import io.grove.replication.MemberId;
import io.grove.server.session.ActivityReport;
import io.grove.server.sim.SimTime;
import io.grove.server.time.LogClock;
import io.grove.tree.Caller;
import io.grove.tree.SessionId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests what a lane sends to the leader, and when. The simulation tests the lane's responses. */
class SessionLaneTest {
    private static final SessionId SESSION = new SessionId(1);

    private final List<List<Long>> sent = new ArrayList<>();
    private final SessionLane lane = new SessionLane(SESSION, 1, toAnotherMember(), () -> false);

    @Test
    void writesThatComeTogetherTravelTogether() {
        lane.hold();
        write(1);
        write(2);
        assertThat(sent).isEmpty();

        lane.flush();
        write(3);

        assertThat(sent).containsExactly(List.of(1L, 2L), List.of(3L));
    }

    @Test
    void waitingReadHoldsBackLaterWrites() {
        write(1);
        SessionLane.ReadStep read = lane.waitingRead(root -> {}, null);
        write(2);
        write(3);
        assertThat(sent).containsExactly(List.of(1L));

        lane.ready(read, MachineState.EMPTY);

        assertThat(sent).containsExactly(List.of(1L), List.of(2L, 3L));
    }

    @Test
    void immediatelyReadyCheckRunsBetweenAddingAndSendingItsWrite() {
        List<Integer> seen = new ArrayList<>();
        lane.ready(lane.waitingCheck(root -> seen.addAll(List.of(lane.writes(), sent.size()))), MachineState.EMPTY);

        write(1);

        assertThat(seen).containsExactly(1, 0);
        assertThat(sent).containsExactly(List.of(1L));
    }

    /**
     * If the lane were idle earlier, another thread would respond to a later request immediately, and overtake this
     * response.
     */
    @Test
    void laneIsNotIdleUntilTheLastResponseIsDelivered() {
        List<Boolean> idle = new ArrayList<>();

        lane.read(MachineState.EMPTY, root -> idle.add(lane.isIdle()), null);
        idle.add(lane.isIdle());

        assertThat(idle).containsExactly(false, true);
    }

    @Test
    void pendingWritesAreResentInOrderAfterALoss() {
        write(1);
        lane.read(MachineState.EMPTY, root -> {}, null);
        write(2);

        lane.resend();

        assertThat(sent).containsExactly(List.of(1L), List.of(2L), List.of(1L, 2L));
    }

    private void write(long number) {
        lane.write(
                MachineState.EMPTY, number, Caller.ANONYMOUS, new Command.Barrier(), WriteOrigin.NONE, applied -> {});
    }

    private Forwarder toAnotherMember() {
        SimTime time = new SimTime();
        PeerLink peers = new PeerLink() {
            @Override
            public boolean sendCommands(MemberId leader, List<CommandEnvelope> commands) {
                return sent.add(
                        commands.stream().map(CommandEnvelope::writeNumber).toList());
            }

            @Override
            public boolean sendReport(MemberId leader, ActivityReport report) {
                return true;
            }

            @Override
            public boolean sendReadIndexRequest(MemberId leader, ReadIndexRequest request) {
                return true;
            }
        };
        ProposalBatcher batcher = new ProposalBatcher(
                new LogClock(time),
                time,
                new LogEntrance(() -> MachineState.EMPTY, new StateLimit(Long.MAX_VALUE), new BootstrapPolicy("")),
                time,
                time,
                new ProposalBatcher.Limits(1, 1, Integer.MAX_VALUE));
        Forwarder forwarder =
                new Forwarder(new MemberId("m1"), batcher, peers, () -> {}, () -> false, () -> FeatureLevel.KNOWN);
        forwarder.leadershipChanged(new Leadership(1, Optional.of(new MemberId("m2")), false));
        return forwarder;
    }
}
