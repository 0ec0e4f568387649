package io.grove.deploy.chaos;

import io.grove.deploy.chaos.Nemesis.Harm;
import io.grove.deploy.chaos.environment.Equipment;
import io.grove.deploy.chaos.environment.Members;
import io.grove.deploy.chaos.environment.SlowSyncs;
import io.grove.deploy.chaos.environment.Theme;
import java.time.Duration;
import java.util.List;
import java.util.Random;

/** Slows the syncs of the leader, a follower or all members. Only {@link #syncTime} is thread-safe. */
final class SlowDisks {
    private static final int SYNC_MS_MIN = 10;
    private static final int SYNC_MS_MAX = 1_000;
    /** An occasional sync time that spans several election timeouts. */
    private static final int LONG_SYNC_MS = 2_200;

    private final Members members;
    private final Equipment equipment;
    private final Random random;
    private volatile Duration syncTime = Duration.ZERO;

    SlowDisks(Members members, Equipment equipment, Random random) {
        this.members = members;
        this.equipment = equipment;
        this.random = random;
    }

    /** No member is impaired, because each can still sync. The allowed write outage grows instead. */
    Harm begin() {
        Duration each = Duration.ofMillis(
                random.nextInt(8) == 0 ? LONG_SYNC_MS : SYNC_MS_MIN + random.nextInt(SYNC_MS_MAX - SYNC_MS_MIN + 1));
        List<String> victims = switch (random.nextInt(4)) {
            case 0 -> List.of(members.leader());
            case 1 ->
                members.followers(random).stream().findFirst().map(List::of).orElseGet(members::ids);
            default -> members.ids();
        };
        SlowSyncs syncs = equipment.slowSyncs();
        syncTime = each;
        victims.forEach(id -> syncs.slow(id, each));
        String what = "syncs of %,d ms at %s".formatted(each.toMillis(), victims);
        return new Harm(Theme.SLOW_DISK, what, List.of(), Duration.ZERO, each, () -> {
            victims.forEach(syncs::restore);
            syncTime = Duration.ZERO;
        });
    }

    /** How long the slowest disk's syncs are delayed now. */
    Duration syncTime() {
        return syncTime;
    }
}
