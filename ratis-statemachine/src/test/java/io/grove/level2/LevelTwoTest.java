package io.grove.level2;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Command;
import io.grove.command.Command.CloseReason;
import io.grove.command.Command.Rejected;
import io.grove.command.CommandEnvelope;
import io.grove.command.ErrorCode;
import io.grove.command.Expected;
import io.grove.command.Explanation;
import io.grove.command.Result;
import io.grove.command.WriteOrigin;
import io.grove.command.WriteOrigin.Route;
import io.grove.testing.States;
import io.grove.tree.Caller;
import io.grove.tree.CreateMode;
import io.grove.tree.Identity;
import io.grove.tree.SessionId;
import io.grove.tree.ZnodePath;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** The forms are those that release 0.3.0 writes and reads, so none of these texts may change. */
class LevelTwoTest {
    private static final SessionId SESSION = new SessionId(7);
    private static final Command SET = new Command.SetData(new ZnodePath("/a,b"), new byte[] {1}, Expected.ANY);
    private static final Caller ANN = Caller.ANONYMOUS.with(new Identity(Identity.X509, "CN=ann"));

    @Test
    void aDenialIsACreateWhosePathHasTheError() {
        Result.Failure failure = Result.Failure.of(ErrorCode.NO_AUTH, "/a,b");
        Command denial = Rejected.of(Rejected.Cause.DENIAL, SET, failure, Explanation.of("no, never"));

        assertThat(written(denial).target()).isEqualTo("rejected,SetData,NO_AUTH,-1,\1a\2b,no\2 never");
        assertThat(LevelTwo.meaningOf(written(denial))).isEqualTo(denial);
    }

    @Test
    void aFullStateIsACreateWhosePathHasTheLimit() {
        Command full = Rejected.stateFull(SET, 1_000);

        Command.Create create = (Command.Create) written(full);

        assertThat(create.path()).isEqualTo("state.bytes.max=1000");
        assertThat(create.data()).asString(UTF_8).isEqualTo("SetData /a,b");
        assertThat(LevelTwo.meaningOf(create)).isEqualTo(full);
    }

    @Test
    void anyOtherRejectionIsABarrier() {
        Result.Failure failure = Result.Failure.of(ErrorCode.OVERLOADED, "");

        assertThat(written(Rejected.of(Rejected.Cause.REQUEST, SET, failure, Explanation.NONE)))
                .isEqualTo(new Command.Barrier());
    }

    @Test
    void anEvictionIsAKillWithAnEpoch() {
        Command eviction = new Command.CloseSession(SESSION, CloseReason.EVICTED, 0);

        assertThat(written(eviction)).isEqualTo(new Command.CloseSession(SESSION, CloseReason.KILLED, 1));
        assertThat(LevelTwo.meaningOf(written(eviction))).isEqualTo(eviction);
    }

    @Test
    void aConditionIsTheTtlOfAnEphemeral() {
        Command.Create create = new Command.Create("/l/lock-", null, CreateMode.EPHEMERAL_SEQUENTIAL, SESSION);
        Command conditional = create.withSeenZxid(OptionalLong.of(0));

        assertThat(written(conditional)).isEqualTo(create.withTtlMs(1));
        assertThat(LevelTwo.meaningOf(written(conditional))).isEqualTo(conditional);
    }

    @Test
    void theOriginOfAWriteCallIsTheLastIdentity() {
        CommandEnvelope call = envelope(new WriteOrigin(Route.WRITE_CALL, "m/1", -2));

        assertThat(LevelTwo.write(call).caller()).isEqualTo(ANN.with(new Identity("world", "via/m/1/fffffffe")));
        assertThat(LevelTwo.write(call).origin()).isEqualTo(WriteOrigin.NONE);
        assertThat(LevelTwo.read(LevelTwo.write(call))).isEqualTo(call);
    }

    @Test
    void ofOtherOriginsOnlyZooKeepersRouteRemains() {
        CommandEnvelope zooKeeper = envelope(new WriteOrigin(Route.ZOOKEEPER, "m1", 0));

        assertThat(LevelTwo.read(LevelTwo.write(zooKeeper)))
                .isEqualTo(envelope(new WriteOrigin(Route.ZOOKEEPER, "", 0)));
        assertThat(LevelTwo.write(envelope(new WriteOrigin(Route.STREAM, "m1", 5))))
                .isEqualTo(envelope(WriteOrigin.NONE));
    }

    @Test
    void ordinaryCommandsStandForThemselves() {
        assertThat(List.of(
                        SET,
                        new Command.CloseSession(SESSION, CloseReason.KILLED, 0),
                        new Command.CloseSession(SESSION, CloseReason.EXPIRED, 1),
                        States.create("/rejected,SetData,NO_AUTH,-1,a,b", null),
                        States.create("rejected,SetData,UNHEARD_OF,-1,a,b", null),
                        States.create("state.bytes.max=1000", null)))
                .allMatch(command -> LevelTwo.meaningOf(command) == null);
    }

    private static CommandEnvelope envelope(WriteOrigin origin) {
        return new CommandEnvelope(SESSION, 1, 1, 0, ANN, SET, origin);
    }

    private static Command written(Command command) {
        return LevelTwo.write(CommandEnvelope.ofEnsemble(command)).command();
    }
}
