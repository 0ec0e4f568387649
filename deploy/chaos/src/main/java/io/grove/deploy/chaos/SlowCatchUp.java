package io.grove.deploy.chaos;

import io.grove.Grove;
import io.grove.client.CreateOptions;
import io.grove.client.DeleteTreeOptions;
import io.grove.client.GroveClient;
import io.grove.client.SetOptions;
import io.grove.deploy.chaos.Nemesis.Harm;
import io.grove.deploy.chaos.environment.Equipment;
import io.grove.deploy.chaos.environment.LinkFaults;
import io.grove.deploy.chaos.environment.Members;
import io.grove.deploy.chaos.environment.Theme;
import io.grove.ensemble.Deadline;
import io.grove.ensemble.EnsembleException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeoutException;

/**
 * A fault in which a follower misses several megabytes, and returns over a slow link while so many others are down that
 * the majority needs it. It receives the data as a log backlog, or as a snapshot. For use by one thread.
 */
final class SlowCatchUp {
    private static final String PATH = "/catch-up";
    private static final int MEGABITS_PER_SECOND = 8;
    private static final int VALUE_BYTES = 1_000_000;
    private static final int BACKLOG_VALUES = 4;
    /** This many values exceed one log segment, the unit in which the log is purged. */
    private static final int SNAPSHOT_VALUES = 9;
    /** Enough log entries to trigger a snapshot, plus the 1,000 entries that a purge retains. */
    private static final int ENTRIES_UNTIL_PURGE = Campaign.SNAPSHOT_ENTRIES + 1_200;

    private static final int WRITES_PER_POLL = 100;
    /** Bytes added to the estimated transfer for the workload's writes, the rest of the state, and packet headers. */
    private static final int OTHER_BYTES = 3_000_000;

    private static final Duration START_TIMEOUT = Duration.ofMinutes(1);

    private final Members members;
    private final Equipment equipment;
    private final Random random;

    SlowCatchUp(Members members, Equipment equipment, Random random) {
        this.members = members;
        this.equipment = equipment;
        this.random = random;
    }

    /**
     * Injects the fault, which needs a healthy ensemble. Returns when the restarted follower responds, because only
     * then is there a majority.
     */
    Harm begin() throws EnsembleException, InterruptedException, TimeoutException {
        List<String> ids = members.ids();
        List<String> followers = members.followers(random);
        if (followers.isEmpty()) {
            return new Harm(Theme.CATCH_UP, "no follower to catch up", List.of(), () -> {});
        }
        String late = followers.getFirst();
        List<String> down = followers.subList(1, 1 + (ids.size() - 1) / 2);
        boolean isSnapshot = random.nextBoolean();
        int values = isSnapshot ? SNAPSHOT_VALUES : BACKLOG_VALUES;

        members.kill(List.of(late));
        write(values, isSnapshot ? ENTRIES_UNTIL_PURGE : 0);
        members.kill(down);
        LinkFaults.Revert revert = new LinkFaults(equipment.network(), ids).limitBandwidth(late, MEGABITS_PER_SECOND);
        members.start(List.of(late));
        Deadline.after(START_TIMEOUT)
                .await(
                        "the start of " + late,
                        () -> members.ensemble().statuses().containsKey(late));

        String what = "killed %s while %s needs a %s of %d MB over %d Mbit/s"
                .formatted(down, late, isSnapshot ? "snapshot" : "backlog", values, MEGABITS_PER_SECOND);
        long bits = Byte.SIZE * ((long) values * VALUE_BYTES + OTHER_BYTES);
        Duration transfer = Duration.ofMillis(bits / (MEGABITS_PER_SECOND * 1_000L));
        return new Harm(Theme.CATCH_UP, what, down, transfer, () -> {
            revert.run();
            members.start(down);
            deleteValues();
        });
    }

    /** Stores large values, and then appends this many log entries. */
    private void write(int values, int entries) throws InterruptedException {
        // The values are filled with random data, so that they cannot be compressed.
        byte[] value = new byte[VALUE_BYTES];
        Random bytes = new Random(values);
        try (GroveClient client = Grove.connect(members.clientConfig())) {
            client.blocking().create(PATH, null, CreateOptions.persistent());
            for (int i = 0; i < values; i++) {
                bytes.nextBytes(value);
                client.blocking().create(PATH + "/" + i, value, CreateOptions.persistent());
            }
            long index = committedIndex() + entries;
            while (committedIndex() < index) {
                // The writes are sequential, because concurrent writes would share log entries.
                for (int i = 0; i < WRITES_PER_POLL; i++) {
                    client.blocking().set(PATH, null, SetOptions.any());
                }
            }
        }
    }

    private long committedIndex() {
        return members.ensemble().statuses().values().stream()
                .mapToLong(status -> status.raft().committedIndex())
                .max()
                .orElse(0);
    }

    private void deleteValues() throws InterruptedException {
        try (GroveClient client = Grove.connect(members.clientConfig())) {
            client.blocking().deleteTree(PATH, DeleteTreeOptions.any());
        }
    }
}
