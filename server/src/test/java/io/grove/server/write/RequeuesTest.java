package io.grove.server.write;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Command;
import io.grove.command.Expected;
import io.grove.machine.MachineState;
import io.grove.server.sim.SimTime;
import io.grove.testing.States;
import io.grove.tree.CreateMode;
import io.grove.tree.SessionId;
import io.grove.tree.ZnodePath;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequeuesTest {
    private static final SessionId HOLDER = new SessionId(1);
    private static final SessionId OTHER = new SessionId(2);

    private final SimTime time = new SimTime();
    private final Requeues requeues = new Requeues(time);
    private MachineState state = States.after(
            MachineState.EMPTY,
            new Command.OpenSession(10_000, new byte[0], "holder", false),
            new Command.OpenSession(10_000, new byte[0], "other", false),
            States.create("/q", new byte[0]),
            States.create("/elsewhere", new byte[0]));

    @ParameterizedTest
    @CsvSource({
        "lock-, '', true",
        "_c_5f3a-lock-, 10.0.0.7, true",
        "9b1c__lock__, '', true",
        "__WRIT__, '', true",
        "__READ__, '', false",
        "lock-, shared, false",
        "lock-, slots=3, false",
        "block-, '', false",
        "member-, '', false"
    })
    void onlyTheContenderOfAnExclusiveLockIsARequeue(String prefix, String data, boolean isRequeue) {
        apply(HOLDER, join(HOLDER, "/q/" + prefix, data));
        apply(OTHER, join(OTHER, "/q/" + prefix, data));
        apply(HOLDER, delete("/q/" + prefix + "0000000000"));

        assertThat(isRequeue(join(HOLDER, "/q/" + prefix, data), 0)).isEqualTo(isRequeue);
    }

    @Test
    void otherSessionsQueuesAndCommandsAreNoRequeues() {
        apply(OTHER, join(OTHER, "/elsewhere/lock-", ""));
        handOver();

        assertThat(isRequeue(join(OTHER, "/q/lock-", ""), 0)).isFalse();
        assertThat(isRequeue(join(HOLDER, "/elsewhere/lock-", ""), 0)).isFalse();
        assertThat(isRequeue(new Command.Create("/q/lock-", null, CreateMode.EPHEMERAL, HOLDER), 0))
                .isFalse();
        assertThat(isRequeue(delete("/q/lock-0000000001"), 0)).isFalse();
        assertThat(isRequeue(join(HOLDER, "lock-", ""), 0)).isFalse();
    }

    @Test
    void contenderThatMayGetTheLockAtOnceIsNoRequeue() {
        handOver();
        apply(OTHER, States.create("/q/config", new byte[0]));
        Command again = join(HOLDER, "/q/lock-", "");
        assertThat(isRequeue(again, 0)).isTrue();
        assertThat(isRequeue(again, 1)).isFalse();

        apply(OTHER, delete("/q/lock-0000000001"));
        assertThat(isRequeue(again, 0)).isFalse();
    }

    @Test
    void repeatedAttemptOnATakenLockIsNoRequeue() {
        apply(HOLDER, join(HOLDER, "/q/lock-", ""));
        apply(OTHER, join(OTHER, "/q/lock-", ""));
        apply(HOLDER, join(HOLDER, "/q/lock-", ""));
        apply(OTHER, delete("/q/lock-0000000001"));

        assertThat(isRequeue(join(OTHER, "/q/lock-", ""), 0)).isFalse();
    }

    @Test
    void onlyTheFirstAttemptAfterAReleaseIsARequeue() {
        handOver();
        apply(HOLDER, join(HOLDER, "/q/lock-", ""));
        apply(HOLDER, delete("/q/lock-0000000002"));

        assertThat(isRequeue(join(HOLDER, "/q/lock-", ""), 0)).isFalse();
    }

    @Test
    void releaseWithoutAWaiterIsNoHandover() {
        apply(HOLDER, join(HOLDER, "/q/lock-", ""));
        apply(HOLDER, delete("/q/lock-0000000000"));
        apply(OTHER, join(OTHER, "/q/lock-", ""));

        assertThat(isRequeue(join(HOLDER, "/q/lock-", ""), 0)).isFalse();
    }

    @Test
    void remembersOnlyTheLatestReleases() {
        handOver();
        for (int i = 0; i < 3; i++) {
            apply(OTHER, join(OTHER, "/elsewhere/lock-", ""));
        }
        apply(OTHER, delete("/elsewhere/lock-0000000000"));
        apply(OTHER, delete("/elsewhere/lock-0000000001"));

        assertThat(isRequeue(join(HOLDER, "/q/lock-", ""), 0)).isFalse();
    }

    @Test
    void laterAttemptIsNoRequeue() {
        handOver();

        time.advance(Requeues.HANDOVER_MS);

        assertThat(isRequeue(join(HOLDER, "/q/lock-", ""), 0)).isFalse();
    }

    /** A member sends the commands of unary calls in a session of its own. */
    @Test
    void releaseBelongsToTheOwnerOfTheZnodeWhoeverDeletesIt() {
        apply(HOLDER, join(HOLDER, "/q/lock-", ""));
        apply(OTHER, join(OTHER, "/q/lock-", ""));
        apply(OTHER, delete("/q/lock-0000000000"));

        assertThat(isRequeue(join(HOLDER, "/q/lock-", ""), 0)).isTrue();
        assertThat(isRequeue(join(OTHER, "/q/lock-", ""), 0)).isFalse();
    }

    @Test
    void requeueMayArriveAfterTheNextRelease() {
        handOver();
        apply(OTHER, join(OTHER, "/q/lock-", ""));
        apply(OTHER, delete("/q/lock-0000000001"));

        assertThat(isRequeue(join(HOLDER, "/q/lock-", ""), 0)).isTrue();
    }

    private void handOver() {
        apply(HOLDER, join(HOLDER, "/q/lock-", ""));
        apply(OTHER, join(OTHER, "/q/lock-", ""));
        apply(HOLDER, delete("/q/lock-0000000000"));
    }

    private void apply(SessionId session, Command command) {
        requeues.record(command, state.tree());
        state = States.write(state, session, command).next();
    }

    private boolean isRequeue(Command command, int commandsInFlight) {
        return requeues.isRequeue(command, state.tree(), commandsInFlight);
    }

    private static Command join(SessionId session, String prefix, String data) {
        return new Command.Create(prefix, data.getBytes(UTF_8), CreateMode.EPHEMERAL_SEQUENTIAL, session);
    }

    private static Command delete(String path) {
        return new Command.Delete(new ZnodePath(path), Expected.ANY);
    }
}
