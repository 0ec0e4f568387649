package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Result;
import io.grove.machine.Applied;
import io.grove.machine.MachineState;
import io.grove.tree.SessionId;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Locks and exactly-once writes under all simulated faults, with lost responses, and duplicated and late requests. */
class UnaryClientSimulationTest {
    private static final int SEEDS = Integer.getInteger("unary.seeds", 25);
    private static final int CLIENTS = 5;
    private static final int RUN_MS = 8_000;
    private static final int FAULT_PERIOD_MS = 900;
    private static final int SETTLE_MS = 30_000;

    @Test
    void contendersAndWritesAreNotDuplicatedAndMutualExclusionHolds() {
        int writes = 0;
        for (long seed = 1; seed <= SEEDS; seed++) {
            try {
                writes += run(seed);
            } catch (AssertionError violation) {
                throw new AssertionError("seed " + seed, violation);
            }
        }
        assertThat(writes).isGreaterThan(10 * SEEDS);
    }

    private static int run(long seed) {
        SimEnsemble ensemble = new SimEnsemble(seed, SimBounds.WIDE);
        Nemesis nemesis = new Nemesis(ensemble);
        List<SimUnaryClient> clients = IntStream.range(0, CLIENTS)
                .mapToObj(i -> new SimUnaryClient(ensemble, "c" + i))
                .toList();
        nemesis.begin(FAULT_PERIOD_MS);
        ensemble.time.advance(RUN_MS);
        nemesis.quiet();
        clients.forEach(SimUnaryClient::quiet);
        ensemble.time.advance(SETTLE_MS);

        Map<String, Long> tokens = new HashMap<>();
        for (long zxid = 1; zxid <= ensemble.oracle.zxid(); zxid++) {
            checkQueue(ensemble.oracle.at(zxid), tokens);
        }
        assertThat(clients).as("LIVENESS").allMatch(SimUnaryClient::isFinished);
        ensemble.cores.forEach(core -> {
            assertThat(core.counts().requestsInFlight()).as("NOTHING_LEAKS").isZero();
            assertThat(core.counts().watches()).as("NOTHING_LEAKS").isZero();
        });
        ensemble.audit.check(ensemble.oracle);
        return checkWrites(ensemble.oracle.state(), clients);
    }

    /** Checks the queue after one command, and adds the token of each acquisition to those seen before. */
    private static void checkQueue(Applied applied, Map<String, Long> tokens) {
        Znode queue = applied.next().tree().find(new ZnodePath(SimUnaryClient.QUEUE));
        if (queue == null || applied.changes().isEmpty()) {
            return;
        }
        List<SessionId> owners = new ArrayList<>();
        queue.children().forEach((name, contender) -> {
            owners.add(contender.owner());
            String acquisition = new String(contender.data(), StandardCharsets.UTF_8);
            assertThat(tokens.computeIfAbsent(acquisition, first -> contender.czxid()))
                    .as("ONE_CONTENDER_PER_ACQUISITION")
                    .isEqualTo(contender.czxid());
        });
        assertThat(owners).as("ONE_CONTENDER_PER_SESSION").doesNotHaveDuplicates();
        if (applied.result() instanceof Result.Committed) {
            assertThat(owners.indexOf(applied.envelope().sessionId()))
                    .as("MUTUAL_EXCLUSION")
                    .isBetween(0, SimUnaryClient.PERMITS - 1);
        }
    }

    private static int checkWrites(MachineState state, List<SimUnaryClient> clients) {
        Map<String, String> ids = new HashMap<>();
        state.tree().root().children().forEach((name, znode) -> {
            if (name.startsWith("w-")) {
                ids.put(name, new String(znode.data(), StandardCharsets.UTF_8));
            }
        });
        List<String> acknowledged =
                clients.stream().flatMap(client -> client.written.stream()).toList();
        assertThat(ids.values()).as("APPLIED_ONCE").doesNotHaveDuplicates();
        assertThat(acknowledged)
                .as("ACKNOWLEDGED_SURVIVES")
                .doesNotHaveDuplicates()
                .isSubsetOf(ids.keySet());
        return acknowledged.size();
    }
}
