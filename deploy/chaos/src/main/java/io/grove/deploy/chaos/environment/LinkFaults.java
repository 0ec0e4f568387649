package io.grove.deploy.chaos.environment;

import io.grove.deploy.chaos.environment.Network.Drop;
import io.grove.ensemble.EnsembleException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/**
 * Partial failures of the links between the members of one ensemble, made with nftables and tc. They affect every port,
 * but no client. At most one fault of each kind may be active.
 */
public final class LinkFaults {
    /** The size of the largest packet that passes an MTU black hole. */
    public static final int PACKET_BYTES_MAX = 1_400;

    private static final Duration SHORT_QUEUE = Duration.ofMillis(50);

    /** Supplies a new conntrack mark for each fault, because connections keep the marks that earlier faults set. */
    private static final AtomicInteger MARKS = new AtomicInteger();

    private final Network network;
    private final List<String> ids;

    /** For the ensemble on these hosts of the network. */
    public LinkFaults(Network network, List<String> ids) {
        this.network = network;
        this.ids = List.copyOf(ids);
    }

    /** Ends a fault. */
    @FunctionalInterface
    public interface Revert {
        /** Restores the links. */
        void run() throws EnsembleException;
    }

    /**
     * Silently drops the packets of all established connections between these members and any member, as a firewall
     * does that has lost its connection table. New connections work.
     */
    public Revert dropConnections(List<String> victims) throws EnsembleException {
        int mark = MARKS.incrementAndGet();
        for (String id : ids) {
            String senders = (victims.contains(id) ? others(id) : victims)
                    .stream().map(network::address).collect(Collectors.joining(", "));
            if (!senders.isEmpty()) {
                String rules = """
                        meta nfproto != ipv4 accept
                        ip saddr != { %1$s } accept
                        tcp flags & syn == syn ct mark set %2$d
                        ct mark %2$d accept
                        drop
                        """.formatted(senders, mark);
                network.filter(id, rules, "");
            }
        }
        return () -> {
            for (String id : ids) {
                network.filter(id, "", "");
            }
        };
    }

    /** Drops the packets above {@link #PACKET_BYTES_MAX} between this member and the others. */
    public Revert dropLargePackets(String victim) throws EnsembleException {
        return drop(Network.between(List.of(victim), others(victim)).stream()
                .map(drop -> drop.above(PACKET_BYTES_MAX))
                .toList());
    }

    /** Drops all packets between two members. */
    public Revert cut(String one, String other) throws EnsembleException {
        return drop(Network.between(List.of(one), List.of(other)));
    }

    /**
     * Drops a percentage of the packets at random.
     *
     * @param receivers the affected receivers, by sender
     */
    public Revert lose(Map<String, List<String>> receivers, int percent) throws EnsembleException {
        return drop(receivers.entrySet().stream()
                .flatMap(entry -> entry.getValue().stream().map(to -> new Drop(entry.getKey(), to, percent)))
                .toList());
    }

    private Revert drop(List<Drop> drops) throws EnsembleException {
        network.add(drops);
        return () -> network.remove(drops);
    }

    /** Limits the rate at which this member sends to all others, and at which each of them sends to this member. */
    public Revert limitBandwidth(String victim, int megabitsPerSecond) throws EnsembleException {
        Map<String, List<String>> receivers = new HashMap<>();
        ids.forEach(id -> receivers.put(id, id.equals(victim) ? others(victim) : List.of(victim)));
        return limitBandwidth(receivers, megabitsPerSecond, SHORT_QUEUE);
    }

    /**
     * Limits the total rate at which each sender reaches its receivers.
     *
     * @param receivers the affected receivers, by sender
     * @param queue the longest time for which a packet waits; further packets are dropped
     */
    public Revert limitBandwidth(Map<String, List<String>> receivers, int megabitsPerSecond, Duration queue)
            throws EnsembleException {
        List<String> senders = List.copyOf(receivers.keySet());
        for (Map.Entry<String, List<String>> entry : receivers.entrySet()) {
            network.limit(entry.getKey(), entry.getValue(), megabitsPerSecond, queue);
        }
        return () -> senders.forEach(network::removeLimit);
    }

    private List<String> others(String id) {
        return ids.stream().filter(other -> !other.equals(id)).toList();
    }
}
