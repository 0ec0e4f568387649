package io.grove.ratis;

import io.grove.ratis.directory.RatisSettings;
import io.grove.ratis.directory.StartRejectedException;
import io.grove.replication.Leadership;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.rpc.RpcType;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/** A group whose links stall, so that it elects leaders under write load. */
final class Elections implements AutoCloseable {
    /** The number of elections after which stalls pause until all members have the same state. */
    private static final int PHASE = 100;

    private static final String SLOW = "n1";
    private static final RatisSettings.Timing TIMING = new RatisSettings.Timing(200, 400, 2_000, 10_000, 1_500);
    private static final RatisSettings.Timing SLOW_TIMING = new RatisSettings.Timing(200, 4_000, 2_000, 10_000, 1_500);

    private final StallingLinks links = new StallingLinks();
    private final NumberedWrites writes = new NumberedWrites();
    private final TestGroup group;
    private final ElectionStalls stalls;
    private final List<String> lost = new ArrayList<>();

    Elections(Path directory, int members, long seed, RpcType transport) throws StartRejectedException {
        group = new TestGroup(directory, members);
        group.view = links::seenBy;
        group.stateObserver = writes::observe;
        group.recordsPaths = false;
        group.transport = transport;
        group.timing = SLOW_TIMING;
        group.start(SLOW);
        group.timing = TIMING;
        for (int i = 2; i <= members; i++) {
            group.start("n" + i);
        }
        stalls = new ElectionStalls(group, links, writes, seed);
        writes.start(group);
    }

    /** Runs this number of elections, or until a guarantee is violated; returns the violations. */
    List<String> run(int elections) {
        for (long checked = 0; violations().isEmpty() && count() < elections; ) {
            stalls.next(SLOW);
            links.resumeAll();
            await("a leader", () -> group.members().stream().anyMatch(TestMember::leads));
            if (count() >= Math.min(elections, checked + PHASE) && violations().isEmpty()) {
                settle();
                checked = count();
            }
        }
        return violations();
    }

    /** Waits for a condition that must hold soon once no link is stalled. */
    private void await(String what, Callable<Boolean> condition) {
        try {
            Awaitility.await().atMost(TestGroup.LIMIT).until(condition);
        } catch (ConditionTimeoutException e) {
            throw new AssertionError(what + " did not come: " + writes.pending() + "\n" + group.describe(), e);
        }
    }

    /** Returns the number of terms that had a leader. */
    long count() {
        return group.members().stream()
                .flatMap(member -> member.leaderships.stream())
                .filter(leadership -> leadership.leader().isPresent())
                .mapToLong(Leadership::term)
                .distinct()
                .count();
    }

    int acknowledged() {
        return writes.acknowledged();
    }

    /** Waits until all members have the same state, and checks that nothing is missing. */
    private void settle() {
        writes.pause();
        await("the outcome of each write", () -> writes.pending().isEmpty());
        String last = "/last-of-" + count();
        Awaitility.await()
                .atMost(TestGroup.LIMIT)
                .ignoreExceptions()
                .until(() -> group.awaitLeader().create(last).get(5, TimeUnit.SECONDS) == null);
        TestMember leader = group.awaitLeader();
        group.awaitEqual(leader.state.zxid());
        writes.missingIn(leader.state).forEach(path -> lost.add("acknowledged, but not there: " + path));
        writes.resume();
    }

    private List<String> violations() {
        List<String> violations = new ArrayList<>(lost);
        writes.differences().forEach(zxid -> violations.add("members differ at zxid " + zxid));
        group.members().forEach(member -> violations.addAll(member.failures));
        return violations;
    }

    @Override
    public void close() throws IOException {
        writes.close();
        group.close();
        links.close();
    }
}
