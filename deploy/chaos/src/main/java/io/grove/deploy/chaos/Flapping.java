package io.grove.deploy.chaos;

import io.grove.deploy.chaos.environment.Equipment;
import io.grove.deploy.chaos.environment.Members;
import io.grove.deploy.chaos.environment.Network;
import io.grove.deploy.chaos.environment.Network.Drop;
import io.grove.deploy.chaos.environment.Theme;
import io.grove.ensemble.Deadline;
import io.grove.ensemble.EnsembleException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;

/**
 * Many short faults, one after the other, so that the members elect a leader every few seconds: members pause, and
 * links stall, if members have their own networks. TCP delivers the delayed data later. For use by one thread.
 */
final class Flapping {
    private static final int FAULTS = 8;
    private static final int PAUSE_MS_MIN = 100;
    private static final int STALL_MS_MIN = 10;
    private static final int FAULT_MS_MAX = 2_000;
    private static final int CALM_MS_MAX = 500;

    private final Members members;
    private final Equipment equipment;
    private final Random random;

    Flapping(Members members, Equipment equipment, Random random) {
        this.members = members;
        this.equipment = equipment;
        this.random = random;
    }

    /** Injects the faults, and returns when the last one is over. */
    Nemesis.Harm flap() throws EnsembleException, InterruptedException {
        List<String> done = new ArrayList<>();
        for (int i = 0; i < FAULTS; i++) {
            List<String> order = order();
            done.add(equipment.hasNetwork() && random.nextInt(3) > 0 ? stall(order) : pause(order));
            rest(0, CALM_MS_MAX);
        }
        return new Nemesis.Harm(Theme.FLAP, "flapped: " + String.join(", ", done), members.ids(), () -> {});
    }

    /** The members in random order, usually with the leader first. */
    private List<String> order() {
        List<String> ids = new ArrayList<>(members.ids());
        Collections.shuffle(ids, random);
        if (random.nextInt(4) > 0) {
            String leader = members.leader();
            ids.remove(leader);
            ids.add(0, leader);
        }
        return ids;
    }

    private String pause(List<String> order) throws EnsembleException, InterruptedException {
        String victim = order.getFirst();
        members.pause(victim);
        try {
            return victim + " paused for " + rest(PAUSE_MS_MIN, FAULT_MS_MAX) + " ms";
        } finally {
            members.resume(victim);
        }
    }

    /** Stalls links of one member: one or all, in one direction or both. */
    private String stall(List<String> order) throws EnsembleException, InterruptedException {
        List<String> one = order.subList(0, 1);
        List<String> others = order.subList(1, random.nextBoolean() ? Math.min(2, order.size()) : order.size());
        int direction = random.nextInt(3);
        List<Drop> drops = Network.between(one, others).stream()
                .filter(drop -> direction == 2 || (direction == 0) == one.contains(drop.from()))
                .toList();
        equipment.network().add(drops);
        try {
            String links =
                    drops.stream().map(drop -> drop.from() + ">" + drop.to()).collect(Collectors.joining(" "));
            return links + " stalled for " + rest(STALL_MS_MIN, FAULT_MS_MAX) + " ms";
        } finally {
            equipment.network().remove(drops);
        }
    }

    private int rest(int minMs, int maxMs) throws InterruptedException {
        int ms = minMs + random.nextInt(maxMs - minMs);
        Deadline.after(Duration.ofMinutes(1)).pause(Duration.ofMillis(ms));
        return ms;
    }
}
