package io.grove.deploy.chaos;

import io.grove.deploy.chaos.Nemesis.Harm;
import io.grove.deploy.chaos.environment.Disks;
import io.grove.deploy.chaos.environment.Equipment;
import io.grove.deploy.chaos.environment.LinkFaults;
import io.grove.deploy.chaos.environment.Members;
import io.grove.deploy.chaos.environment.Theme;
import io.grove.ensemble.EnsembleException;
import java.util.List;
import java.util.Random;

/** Faults during which every member runs and responds, but replication may make no progress. For use by one thread. */
final class PartialFaults {
    private static final int MEGABITS_MIN = 4;
    private static final int MEGABITS_MAX = 8;

    private final Members members;
    private final Equipment equipment;
    private final Random random;

    PartialFaults(Members members, Equipment equipment, Random random) {
        this.members = members;
        this.equipment = equipment;
        this.random = random;
    }

    /** No member is impaired, because each can open new connections. */
    Harm dropConnections() throws EnsembleException {
        List<String> victims = random.nextBoolean() ? members.ids() : List.of(usuallyLeader());
        LinkFaults.Revert revert = links().dropConnections(victims);
        return new Harm(Theme.CONNECTIONS, "dropped the established connections of " + victims, List.of(), revert::run);
    }

    Harm dropLargePackets() throws EnsembleException {
        String victim = usuallyLeader();
        LinkFaults.Revert revert = links().dropLargePackets(victim);
        String what = "dropped packets above %,d bytes at %s".formatted(LinkFaults.PACKET_BYTES_MAX, victim);
        return new Harm(Theme.MTU, what, List.of(victim), revert::run);
    }

    /**
     * Limits one member's bandwidth. The workload needs only a part of what remains, so the allowed write outage
     * includes no transfer time.
     */
    Harm limitBandwidth() throws EnsembleException {
        String victim = usuallyLeader();
        int megabits = MEGABITS_MIN + random.nextInt(MEGABITS_MAX - MEGABITS_MIN + 1);
        LinkFaults.Revert revert = links().limitBandwidth(victim, megabits);
        String what = "limited the links of %s to %d Mbit/s".formatted(victim, megabits);
        return new Harm(Theme.BANDWIDTH, what, List.of(), revert::run);
    }

    /** Only one of the two followers counts as impaired: without it, the other members are still fully connected. */
    Harm cutFollowers() throws EnsembleException {
        List<String> followers = members.followers(random);
        if (followers.size() < 2) {
            return new Harm(Theme.LINK, "no two followers to disconnect", List.of(), () -> {});
        }
        LinkFaults.Revert revert = links().cut(followers.getFirst(), followers.get(1));
        String what = "cut the link between the followers " + followers.subList(0, 2);
        return new Harm(Theme.LINK, what, followers.subList(0, 1), revert::run);
    }

    Harm stallLeader() throws EnsembleException {
        String leader = members.leader();
        Disks disks = equipment.disks();
        disks.freeze(leader);
        return new Harm(
                Theme.LEADER_STALL, "stalled disk at the leader " + leader, List.of(leader), () -> disks.thaw(leader));
    }

    private String usuallyLeader() {
        List<String> ids = members.ids();
        return random.nextInt(4) > 0 ? members.leader() : ids.get(random.nextInt(ids.size()));
    }

    private LinkFaults links() {
        return new LinkFaults(equipment.network(), members.ids());
    }
}
