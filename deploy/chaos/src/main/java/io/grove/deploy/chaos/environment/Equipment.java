package io.grove.deploy.chaos.environment;

import io.grove.ensemble.EnsembleException;
import io.grove.ensemble.EnsembleLayout;
import io.grove.ensemble.MemberEnvironment;
import io.grove.ensemble.MemberPorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The network namespaces, disks and clocks that are set up on this machine for injecting faults. Closing removes them
 * all, and may be repeated.
 */
public final class Equipment implements AutoCloseable {
    private static final int BASE_PORT = 4100;
    private static final Set<Theme> ON_DISKS = EnumSet.of(Theme.DISK, Theme.STALL, Theme.LEADER_STALL, Theme.POWER);
    private static final Set<Theme> ON_NETWORKS = EnumSet.of(
            Theme.PARTITION,
            Theme.LOSS,
            Theme.CONNECTIONS,
            Theme.MTU,
            Theme.BANDWIDTH,
            Theme.LINK,
            Theme.CATCH_UP,
            Theme.FLAP);

    /** Number of members that can replace others. */
    private static final int SPARES = 2;

    private final EnsembleLayout layout;
    private final int initialMembers;
    private final @Nullable Network network;
    private final @Nullable Clocks clocks;
    private final @Nullable SlowSyncs slowSyncs;
    private final Delays delays = new Delays();
    private @Nullable Disks disks;
    private Duration roundTripMax = Duration.ZERO;

    private Equipment(
            EnsembleLayout layout,
            int initialMembers,
            @Nullable Network network,
            @Nullable Clocks clocks,
            @Nullable SlowSyncs slowSyncs) {
        this.layout = layout;
        this.initialMembers = initialMembers;
        this.network = network;
        this.clocks = clocks;
        this.slowSyncs = slowSyncs;
    }

    /** The requested faults that are impossible on this machine. */
    public static Set<Theme> missing(Set<Theme> wanted, boolean mayHaveNetwork) {
        Set<Theme> missing = EnumSet.noneOf(Theme.class);
        if (!mayHaveNetwork) {
            missing.addAll(ON_NETWORKS);
            // The flapping fault also works without network namespaces: it then only pauses processes.
            missing.remove(Theme.FLAP);
        }
        if (!Disks.arePossible()) {
            missing.addAll(ON_DISKS);
        }
        if (Clocks.in(Path.of("/")).isEmpty()) {
            missing.add(Theme.CLOCK);
        }
        if (!SlowSyncs.arePossible()) {
            missing.add(Theme.SLOW_DISK);
        }
        missing.retainAll(wanted);
        return missing;
    }

    /** A human-readable description of what a fault needs. */
    public static String need(Theme theme) {
        return switch (theme) {
            case PARTITION, LOSS, CONNECTIONS, MTU, BANDWIDTH, LINK, CATCH_UP ->
                "root, ip and tc of iproute2, and nft of nftables";
            case DISK, STALL, LEADER_STALL, POWER ->
                "root, loop devices, mount, mkfs.ext4, fsfreeze, fallocate and perl";
            case SLOW_DISK -> "a C compiler, cc";
            case CLOCK -> "libfaketime";
            case KILL, CRASH, PAUSE, TRANSFER, RESTART, FLAP, SESSION, MEMBERS, MIXED -> "nothing";
        };
    }

    /** Whether these faults give each member its own network namespace. */
    public static boolean isNetwork(Collection<Theme> themes, boolean mayHaveNetwork) {
        return mayHaveNetwork && themes.stream().anyMatch(ON_NETWORKS::contains);
    }

    /** Prepares what these faults need. */
    public static Equipment of(Path directory, int members, Set<Theme> themes, boolean mayHaveNetwork)
            throws EnsembleException {
        int all = members + (themes.contains(Theme.MEMBERS) ? SPARES : 0);
        List<String> ids = IntStream.rangeClosed(1, all).mapToObj(i -> "m" + i).toList();
        // This comes before the network, which a failed compilation would leave behind.
        SlowSyncs slowSyncs = themes.contains(Theme.SLOW_DISK) ? SlowSyncs.in(directory.resolve("syncs")) : null;
        Network network = isNetwork(themes, mayHaveNetwork) ? Network.create(ids) : null;
        EnsembleLayout layout = network == null
                ? EnsembleLayout.atFreePorts(directory, all)
                : EnsembleLayout.atHosts(directory, BASE_PORT, network.hosts());
        Clocks clocks = themes.contains(Theme.CLOCK)
                ? Clocks.in(directory.resolve("clocks")).orElse(null)
                : null;
        return new Equipment(layout, members, network, clocks, slowSyncs);
    }

    /** Gives each member its own disk if these faults need it, before its first start. */
    public void mountDisks(List<Theme> themes) throws EnsembleException {
        if (themes.stream().anyMatch(ON_DISKS::contains)) {
            disks = Disks.mount(layout);
        }
    }

    /** Delays all packets between members from now on. */
    public void delayPackets(int roundTripMs) throws EnsembleException {
        if (roundTripMs > 0) {
            delays.start(network(), roundTripMs, layout.directory());
            roundTripMax = Duration.ofMillis(2L * roundTripMs);
        }
    }

    /** The longest round trip between members. Jitter adds up to as much again as the configured time. */
    public Duration roundTripMax() {
        return roundTripMax;
    }

    /** The initial members. */
    public EnsembleLayout initialMembers() {
        return layout.first(initialMembers);
    }

    /** All members that can ever be part of the ensemble. */
    public List<MemberPorts> everybody() {
        return layout.members();
    }

    /** The environment of the members. */
    public MemberEnvironment environment() {
        return (id, member) -> {
            // The clocks replace LD_PRELOAD, and the slow syncs add to it. The network's wrapper command passes it on.
            ProcessBuilder timed = clocks == null ? member : clocks.around(id, member);
            ProcessBuilder slowed = slowSyncs == null ? timed : slowSyncs.around(id, timed);
            return network == null ? slowed : network.around(id, slowed);
        };
    }

    /** Whether each member has its own network namespace. */
    public boolean hasNetwork() {
        return network != null;
    }

    public Network network() {
        return Objects.requireNonNull(network, "no fault of the network was announced");
    }

    public Clocks clocks() {
        return Objects.requireNonNull(clocks, "no fault of the clock was announced");
    }

    public SlowSyncs slowSyncs() {
        return Objects.requireNonNull(slowSyncs, "no slow disk was announced");
    }

    /** Whether each member has a disk of its own. */
    public boolean hasDisks() {
        return disks != null;
    }

    public Disks disks() {
        return Objects.requireNonNull(disks, "no fault of the disk was announced");
    }

    /** Unblocks writes to all disks, so that every member can be stopped. */
    public void thaw() {
        if (disks != null) {
            disks.thawAll();
        }
    }

    /** Copies the content of disks that are about to be removed. */
    public void keepFiles() {
        if (disks != null) {
            disks.keepFiles();
        }
    }

    @Override
    public void close() {
        if (disks != null) {
            disks.close();
        }
        delays.close();
        if (network != null) {
            network.close();
        }
    }
}
