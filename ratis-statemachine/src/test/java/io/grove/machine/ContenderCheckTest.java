package io.grove.machine;

import static io.grove.machine.MachineRun.assertRejected;
import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Command;
import io.grove.command.ErrorCode;
import io.grove.command.FeatureLevel;
import io.grove.command.Result;
import io.grove.tree.Acl;
import io.grove.tree.CreateMode;
import io.grove.tree.FirstNumbers;
import io.grove.tree.SessionId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In the names, K stands for the random start of kazoo's names, C for Curator's, and Z for go-zookeeper's. */
class ContenderCheckTest {
    private final MachineRun run = new MachineRun();
    private final SessionId session = run.open();

    @ParameterizedTest
    @CsvSource({
        "lock-, '', K__lock__",
        "lock-, shared, K__lock__",
        "lock-, sharedx, K__rlock__",
        "candidate-, '', K__lock__",
        "candidate-, '', Clatch-",
        "candidate-, '', Clock-",
        "lock-, '', C__READ__",
        "lock-, shared, C__WRIT__",
        "grove__lock__, '', Clock-",
        "K__lock__, '', Clock-",
        "Clock-, '', K__lock__",
        "Clock-, '', C__WRIT__"
    })
    void aContenderThatWouldOverlookAnEarlierOneIsRejected(String earlier, String data, String later) {
        queue(FeatureLevel.ONE_HOLDER, contender(earlier, data));

        assertRejected(run.resultOf(contender(later, "")), ErrorCode.BAD_ARGUMENTS, path(later));
    }

    @ParameterizedTest
    @CsvSource({
        "grove__lock__, '', K__lock__",
        "grove__rlock__, '', K__lock__",
        "K__lock__, '', K__rlock__",
        "lock-, '', Clock-",
        "latch-, '', Clatch-",
        "__WRIT__, '', C__READ__",
        "lock-, shared, K__rlock__",
        "lock-, shared by me, C__READ__",
        "K__rlock__, '', C__READ__",
        "K__lock__, '', lock-",
        "Clatch-, '', candidate-",
        "Zlock-, '', K__lock__",
        "K__lock__, '', Zlock-",
        "block-, '', K__lock__",
        "lock-holder-, '', K__lock__",
        "lock-, '', job__lock__",
        "lock-, '', Clease-"
    })
    void contendersThatExcludeEachOtherAndOtherZnodesShareAPath(String earlier, String data, String later) {
        queue(FeatureLevel.ONE_HOLDER, contender(earlier, data));

        assertThat(run.resultOf(contender(later, ""))).isInstanceOf(Result.Created.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"lock-", "K__lock__", "Clock-"})
    void curatorsSemaphoreAndALockTakeTurns(String other) {
        String lease = "leases/Clease-";
        queue(FeatureLevel.ONE_HOLDER, MachineRun.created("/l/leases"));
        Result.Created lock = (Result.Created) run.resultOf(contender(other, ""));

        assertRejected(run.resultOf(contender(lease, "")), ErrorCode.BAD_ARGUMENTS, path(lease));

        run.apply(MachineRun.deleted(lock.path()));
        assertThat(run.resultOf(contender(lease, ""))).isInstanceOf(Result.Created.class);
        assertThat(run.resultOf(contender(lease, ""))).as("a second permit").isInstanceOf(Result.Created.class);
        assertThat(run.resultOf(contender("job-", ""))).as("no contender").isInstanceOf(Result.Created.class);
        assertRejected(run.resultOf(contender(other, "")), ErrorCode.BAD_ARGUMENTS, path(other));
    }

    @Test
    void aLongQueueHidesNoContenderOfAnotherLibrary() {
        queue(FeatureLevel.ONE_HOLDER, contender("K__lock__", ""));
        for (int i = 0; i < 1_001; i++) {
            run.create(path("K__lock__"), CreateMode.PERSISTENT_SEQUENTIAL, SessionId.NONE);
        }
        run.apply(contender("lock-", ""));

        assertRejected(run.resultOf(contender("K__lock__", "")), ErrorCode.BAD_ARGUMENTS, path("K__lock__"));
    }

    @Test
    void aMultiSeesItsOwnContenders() {
        queue(FeatureLevel.ONE_HOLDER, MachineRun.created("/l/lock-0000000099"));

        assertThat(run.resultOf(MachineRun.multi(contender("K__lock__", ""), contender("Clock-", ""))))
                .isEqualTo(new Result.Failure(ErrorCode.BAD_ARGUMENTS, path("Clock-"), 1));
    }

    @Test
    void earlierFeatureLevelsKeepTheirResults() {
        queue(FeatureLevel.ACCESS, contender("lock-", ""));

        assertThat(run.resultOf(contender("K__lock__", ""))).isInstanceOf(Result.Created.class);
    }

    private void queue(int level, Command first) {
        run.apply(new Command.RaiseFeatureLevel(level));
        run.create("/l");
        assertThat(run.resultOf(first)).isInstanceOf(Result.Created.class);
    }

    private Command.Create contender(String name, String data) {
        return new Command.Create(
                path(name),
                MachineRun.bytes(data),
                CreateMode.EPHEMERAL_SEQUENTIAL,
                session,
                0,
                Acl.OPEN,
                Command.IfExists.FAIL,
                Command.CreateParents.NO,
                FirstNumbers.NONE);
    }

    private static String path(String name) {
        return "/l/"
                + name.replaceFirst("^K", "9f0c2b7e5d4a4c1b8e3f6a7d2c5b1e90")
                        .replaceFirst("\\bC", "_c_9f0c2b7e-5d4a-4c1b-8e3f-6a7d2c5b1e90-")
                        .replaceFirst("^Z", "_c_9f0c2b7e5d4a4c1b8e3f6a7d2c5b1e90-");
    }
}
