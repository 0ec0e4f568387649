package io.grove.ratis.directory;

import io.grove.replication.Member;
import io.grove.replication.MemberId;
import io.grove.replication.PeerRoute;
import io.grove.replication.PeerTls;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The settings of one member of a Raft group. Immutable and checked: an impossible value is rejected here, with a
 * one-line message, instead of by Ratis an hour later.
 *
 * @param cluster name of the ensemble; the group's id is derived from it and from the initial members, so that members
 *     of two ensembles never mix
 * @param self this member, one of {@code members}
 * @param members the initial members, at bootstrap. Later the log contains the member list, and only this member's own
 *     entry is used, for the port that it binds
 * @param listenHost the address to bind, such as {@code 0.0.0.0}
 * @param storage where the log and the snapshots are, and how much is kept
 * @param timing timeouts between members
 * @param security how connections between members are secured
 * @param route additional names by which the other members are reached
 */
public record RatisSettings(
        String cluster,
        MemberId self,
        List<Member> members,
        String listenHost,
        Storage storage,
        Timing timing,
        PeerTls security,
        PeerRoute route) {

    /** Checks that the settings are consistent. */
    public RatisSettings {
        members = List.copyOf(members);
        require(
                cluster.matches("[A-Za-z0-9_-]{1,63}"),
                "cluster name '" + cluster + "' is not 1 to 63 letters, digits, '-' and '_'");
        require(!listenHost.isBlank(), "listen host is empty");
        Set<MemberId> ids = new HashSet<>();
        Set<String> addresses = new HashSet<>();
        for (Member member : members) {
            require(ids.add(member.id()), "member '" + member.id() + "' is listed twice");
            require(addresses.add(member.raftAddress()), "raft address '" + member.raftAddress() + "' is listed twice");
        }
        require(ids.contains(self), "member '" + self + "' is not in the list of members");
    }

    /** A copy whose log can read and send an entry of this size, which may have been written under a higher limit. */
    public RatisSettings withCapacityFor(int entryBytes) {
        Log log = storage.log()
                .withBatchBytesMax(Math.max(storage.log().batchBytesMax(), Math.min(entryBytes, Log.BATCH_BYTES_MAX)));
        Storage enlarged = new Storage(
                storage.directory(),
                storage.disk(),
                log,
                storage.snapshots(),
                storage.restoreFrom(),
                storage.startMs(),
                storage.history());
        return new RatisSettings(cluster, self, members, listenHost, enlarged, timing, security, route);
    }

    /** This member's entry in the list. */
    public Member selfMember() {
        return members.stream()
                .filter(member -> member.id().equals(self))
                .findFirst()
                .orElseThrow();
    }

    /** The other members' entries. */
    public List<Member> others() {
        return members.stream().filter(member -> !member.id().equals(self)).toList();
    }

    private static void require(boolean isFine, String problem) {
        if (!isFine) {
            throw new IllegalArgumentException(problem);
        }
    }

    /**
     * The data directory and its use.
     *
     * @param directory the directory; used by one member of one ensemble only
     * @param disk requirements on the disk
     * @param log the log
     * @param snapshots the snapshots
     * @param restoreFrom a backup that seeds the ensemble when the directory is initialised; null for none
     * @param startMs the time of this start, in milliseconds since 1970. Used as the time of a new directory and of a
     *     restore
     * @param history how much of the purged log and snapshots is kept
     */
    public record Storage(
            Path directory,
            Disk disk,
            Log log,
            Snapshots snapshots,
            @Nullable Path restoreFrom,
            long startMs,
            History history) {}

    /**
     * How much history a member keeps.
     *
     * @param ageMs older states are deleted; 0 keeps nothing
     * @param bytesMax limit of the files that are kept only for the history
     * @param clock gives the time, in milliseconds since 1970
     */
    public record History(long ageMs, long bytesMax, LongSupplier clock) {
        /** Nothing is kept. */
        public static final History OFF = new History(0, 0, () -> 0);

        boolean isOff() {
            return ageMs == 0 || bytesMax == 0;
        }
    }

    /** Optional files on the data volume, other than history, log and snapshots, that may be deleted to free space. */
    public interface Reserve {
        /**
         * Deletes files to free up to the wanted size, but deletes none if together they are smaller than the needed
         * size.
         */
        void release(long neededBytes, long wantedBytes);
    }

    /**
     * Requirements on the disk.
     *
     * @param freeBytesMin the member does not start with less free space, and warns while it runs; below a quarter of
     *     it, the member stops
     * @param stallMaxMs how long, in milliseconds, a write may take before a leader transfers leadership; after twice
     *     that time the member stops
     * @param lastReserve optional files that are deleted when deleting history, log and snapshots does not free enough
     *     space
     */
    public record Disk(long freeBytesMin, long stallMaxMs, Reserve lastReserve) {
        /** 64 MiB, 10 seconds. */
        public static final Disk DEFAULT = new Disk(64L << 20, 10_000);

        /** Checks the bounds. */
        public Disk {
            require(freeBytesMin >= 0, "freeBytesMin " + freeBytesMin + " is negative");
            require(stallMaxMs >= 100, "stallMaxMs " + stallMaxMs + " is less than 100");
        }

        /** Creates the requirements without any optional files that could be deleted to free space. */
        public Disk(long freeBytesMin, long stallMaxMs) {
            this(freeBytesMin, stallMaxMs, (neededBytes, wantedBytes) -> {});
        }
    }

    /**
     * The log.
     *
     * @param batchBytesMax largest encoded batch in bytes, 64 KiB to 18 MiB
     * @param segmentBytes size of one log file in bytes, 1 MiB to 1 GiB
     * @param preallocatedBytes how far ahead a log file is filled with zeros, so that an fsync has no metadata to
     *     write; at most {@code segmentBytes}
     * @param entriesKept number of entries before the end of a snapshot that are kept, so that a member that was away
     *     briefly needs no snapshot
     * @param bytesKept total size of the log files in bytes above which fewer entries are kept; four times as much
     *     while a follower receives a snapshot. Entries that are in no snapshot yet are always kept
     */
    public record Log(int batchBytesMax, long segmentBytes, long preallocatedBytes, long entriesKept, long bytesKept) {
        private static final int BATCH_BYTES_MAX = 18 << 20;

        /**
         * The write that reaches the end of the zeros waits until the next ones are on disk, on all members at once.
         * This many take little longer than an fsync.
         */
        private static final long PREALLOCATED_BYTES = 512L << 10;

        /** 4 MiB batches, 8 MiB files, 1,000 entries kept unless they are more than 256 MiB. */
        public static final Log DEFAULT = new Log(4 << 20, 8L << 20, PREALLOCATED_BYTES, 1_000, 256L << 20);

        /** Checks the sizes. */
        public Log {
            require(
                    batchBytesMax >= 64 << 10 && batchBytesMax <= BATCH_BYTES_MAX,
                    "batchBytesMax " + batchBytesMax + " is not within 64 KiB and 18 MiB");
            require(
                    segmentBytes >= 1 << 20 && segmentBytes <= 1 << 30,
                    "segmentBytes " + segmentBytes + " is not within 1 MiB and 1 GiB");
            require(
                    preallocatedBytes > 0 && preallocatedBytes <= segmentBytes,
                    "preallocatedBytes " + preallocatedBytes + " is not within 1 and segmentBytes");
            require(entriesKept >= 0, "entriesKept " + entriesKept + " is negative");
            require(bytesKept >= 0, "bytesKept " + bytesKept + " is negative");
        }

        /** A copy with another maximum batch size. */
        public Log withBatchBytesMax(int bytes) {
            return new Log(bytes, segmentBytes, preallocatedBytes, entriesKept, bytesKept);
        }

        /** A copy that retains this much of the log. */
        public Log keeping(long entries, long bytes) {
            return new Log(batchBytesMax, segmentBytes, preallocatedBytes, entries, bytes);
        }
    }

    /**
     * When a snapshot is taken: at the first of these limits, if at least one entry was applied.
     *
     * @param everyEntries after this number of log entries
     * @param everyBytes after this number of bytes of log
     * @param everyMs after this time in milliseconds
     * @param kept number of snapshot files to keep, at least 2: the older one may be in transfer to another member
     * @param bytesKept total size in bytes above which only 2 files are kept
     */
    public record Snapshots(long everyEntries, long everyBytes, long everyMs, int kept, long bytesKept) {
        /** Every 100,000 entries, 256 MiB or hour; 3 are kept unless they are more than 1 GiB. */
        public static final Snapshots DEFAULT = new Snapshots(100_000, 256L << 20, 3_600_000, 3, 1L << 30);

        /** Checks the thresholds. */
        public Snapshots {
            require(everyEntries > 0, "snapshot everyEntries " + everyEntries + " is not positive");
            require(everyBytes > 0, "snapshot everyBytes " + everyBytes + " is not positive");
            require(everyMs > 0, "snapshot everyMs " + everyMs + " is not positive");
            require(kept >= 2, "snapshot kept " + kept + " is less than 2");
            require(bytesKept >= 0, "snapshot bytesKept " + bytesKept + " is negative");
        }

        /** A copy that takes a snapshot after this much log. */
        public Snapshots every(long entries, long bytes) {
            return new Snapshots(entries, bytes, everyMs, kept, bytesKept);
        }

        /** A copy that keeps this many files. */
        public Snapshots keeping(int files, long bytes) {
            return new Snapshots(everyEntries, everyBytes, everyMs, files, bytes);
        }
    }

    /**
     * Timeouts between members, in milliseconds.
     *
     * @param electionTimeoutMinMs a follower without contact to a leader for a random time between this and {@code
     *     electionTimeoutMaxMs} stands for election; the leader's heartbeat interval is half of this
     * @param electionTimeoutMaxMs see {@code electionTimeoutMinMs}; also how long a leader without a majority continues
     *     to lead, and the silence after which a connection is replaced
     * @param requestTimeoutMs how long each step of connecting, or a small RPC, may take
     * @param peerSilenceMs after this silence, Ratis reports a follower as slow, or the ensemble as without a leader
     * @param transferMs time limit for a closing leader to transfer leadership
     * @param commitsEarly whether this member, as leader, lets followers commit without waiting for its commit index
     */
    public record Timing(
            int electionTimeoutMinMs,
            int electionTimeoutMaxMs,
            int requestTimeoutMs,
            int peerSilenceMs,
            int transferMs,
            boolean commitsEarly) {
        /** Fails over in well under a second on an idle network, and tolerates a pause of a third of a second. */
        public static final Timing DEFAULT = new Timing(350, 700, 2_000, 10_000, 1_500);

        /** Checks the timeouts and how they relate. */
        public Timing {
            require(electionTimeoutMinMs >= 50, "electionTimeoutMinMs " + electionTimeoutMinMs + " is less than 50");
            require(
                    electionTimeoutMaxMs > electionTimeoutMinMs,
                    "electionTimeoutMaxMs " + electionTimeoutMaxMs + " is not above electionTimeoutMinMs");
            require(requestTimeoutMs >= 100, "requestTimeoutMs " + requestTimeoutMs + " is less than 100");
            require(
                    peerSilenceMs >= 2 * electionTimeoutMaxMs,
                    "peerSilenceMs " + peerSilenceMs + " is less than twice electionTimeoutMaxMs");
            require(transferMs >= 0, "transferMs " + transferMs + " is negative");
        }

        /** With early commits. */
        public Timing(int minMs, int maxMs, int requestTimeoutMs, int peerSilenceMs, int transferMs) {
            this(minMs, maxMs, requestTimeoutMs, peerSilenceMs, transferMs, true);
        }

        /** A copy with early commits on or off. */
        public Timing committingEarly(boolean isEarly) {
            return new Timing(
                    electionTimeoutMinMs, electionTimeoutMaxMs, requestTimeoutMs, peerSilenceMs, transferMs, isEarly);
        }

        /** The defaults with these election timeouts, and the other timeouts raised to match. */
        public static Timing ofElections(int minMs, int maxMs) {
            return new Timing(
                    minMs,
                    maxMs,
                    Math.max(DEFAULT.requestTimeoutMs, maxMs),
                    Math.max(DEFAULT.peerSilenceMs, 2 * maxMs),
                    DEFAULT.transferMs);
        }
    }
}
