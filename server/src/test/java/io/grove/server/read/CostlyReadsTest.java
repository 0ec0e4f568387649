package io.grove.server.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.machine.MachineState;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.ServerResponse;
import io.grove.server.shares.Owner;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CostlyReadsTest {
    private final ArrayDeque<Runnable> threads = new ArrayDeque<>();
    private final CostlyReads reads = new CostlyReads(new CostlyReads.Limits(10, 1_000), threads::add);
    private final List<String> responded = new ArrayList<>();

    @Test
    void clientsAreServedRoundRobinDespiteAGreedyClient() {
        for (int i = 0; i < 4; i++) {
            submit("greedy", 50);
        }
        submit("modest", 50);
        assertThat(responded).isEmpty();

        runAll();

        assertThat(responded).containsExactly("greedy", "modest", "greedy", "greedy", "greedy");
        assertThat(reads.waitingCost()).isZero();
    }

    @Test
    void clientCannotQueueMoreCostThanRemainsFree() {
        submit("greedy", 500);

        Reply.Rejection rejection = reads.check(owner("greedy"), read(100));

        assertThat(rejection).isNotNull();
        assertThat(rejection.reason()).isEqualTo(RejectionReason.OVERLOADED);
        assertThat(rejection.metadata()).containsEntry(Reply.Rejection.LIMITED_BY, "read_cost");
        assertThat(reads.check(owner("modest"), read(100))).isNull();
        runAll();
        assertThat(reads.check(owner("greedy"), read(100))).isNull();
    }

    @Test
    void aReadThatCostsMoreThanTheLimitIsAdmittedAndLeavesHalf() {
        assertThat(reads.check(owner("large"), read(5_000))).isNull();
        submit("large", 5_000);

        assertThat(reads.check(owner("large"), read(5_000))).isNotNull();
        assertThat(reads.check(owner("modest"), read(400))).isNull();
    }

    @Test
    void abandonedReadsAreNotComputed() {
        AimedRead failing = new AimedRead(MachineState.EMPTY, false, 50, state -> {
            throw new AssertionError("computed");
        });
        reads.submit(new CostlyReads.Requester(owner("gone"), () -> false, response -> responded.add("gone")), failing);

        runAll();

        assertThat(responded).isEmpty();
        assertThat(reads.waitingCost()).isZero();
    }

    @Test
    void bugInAReadReturnsAnInternalError() {
        List<ServerResponse> responses = new ArrayList<>();
        AimedRead failing = new AimedRead(MachineState.EMPTY, false, 50, state -> {
            throw new StackOverflowError("a defect, on purpose");
        });
        reads.submit(new CostlyReads.Requester(owner("client"), () -> true, responses::add), failing);

        runAll();

        assertThat(responses)
                .singleElement()
                .satisfies(response -> assertThat(response.reply())
                        .isInstanceOfSatisfying(
                                Reply.Rejection.class,
                                rejection -> assertThat(rejection.reason()).isEqualTo(RejectionReason.INTERNAL)));
    }

    private void submit(String client, long cost) {
        reads.submit(
                new CostlyReads.Requester(owner(client), () -> true, response -> responded.add(client)), read(cost));
    }

    private static Owner owner(String address) {
        return new Owner(address, "", Owner.ANY_CONNECTION);
    }

    private static AimedRead read(long cost) {
        return new AimedRead(MachineState.EMPTY, false, cost, state -> new Reply.Synced());
    }

    private void runAll() {
        while (!threads.isEmpty()) {
            threads.removeFirst().run();
        }
    }
}
