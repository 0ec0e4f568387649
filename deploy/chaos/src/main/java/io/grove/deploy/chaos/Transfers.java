package io.grove.deploy.chaos;

import io.grove.Grove;
import io.grove.client.GroveAdmin;
import io.grove.deploy.chaos.Nemesis.Harm;
import io.grove.deploy.chaos.environment.Members;
import io.grove.deploy.chaos.environment.Theme;
import io.grove.ensemble.Deadline;
import io.grove.ensemble.EnsembleException;
import java.time.Duration;
import java.util.List;
import java.util.Random;

/** Transfers leadership to a follower, which usually fails just before or during the transfer. For one thread. */
final class Transfers {
    /** The longest time from the request to the successor's failure. It includes connecting to the leader. */
    private static final int DELAY_MAX_MS = 100;

    private final Members members;
    private final Random random;

    Transfers(Members members, Random random) {
        this.members = members;
        this.random = random;
    }

    /** The transfer may fail, but writes must resume within the bound. */
    Harm begin() throws EnsembleException, InterruptedException {
        String successor = members.followers(random).stream().findFirst().orElseGet(members::leader);
        boolean failsFirst = random.nextBoolean();
        Duration delay = Duration.ofMillis(random.nextInt(DELAY_MAX_MS));
        if (!failsFirst) {
            request(successor);
            Deadline.after(delay).pause(delay);
        }
        Harm harm = fail(successor, "transfer to " + successor);
        if (failsFirst) {
            request(successor);
        }
        return harm;
    }

    private void request(String successor) {
        Thread.ofPlatform().daemon().name("transfer").start(() -> {
            try (GroveAdmin admin = Grove.admin(members.clientConfig())) {
                String _ = admin.transferLeadership(successor)
                        .exceptionally(rejection -> "")
                        .join();
            }
        });
    }

    private Harm fail(String successor, String what) throws EnsembleException, InterruptedException {
        List<String> victims = List.of(successor);
        return switch (random.nextInt(5)) {
            case 0 -> new Harm(Theme.TRANSFER, what, List.of(), () -> {});
            case 1, 2 -> {
                members.pause(successor);
                yield new Harm(Theme.TRANSFER, what + ", which is paused", victims, () -> members.resume(successor));
            }
            default -> {
                members.kill(victims);
                yield new Harm(Theme.TRANSFER, what + ", which is killed", victims, () -> members.start(victims));
            }
        };
    }
}
