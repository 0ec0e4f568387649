package io.grove.client;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The status that a member reports.
 *
 * @param cluster the name of its ensemble
 * @param group the ID of its Raft group, which is equal in ensembles that started with equal settings; empty from old
 *     versions
 * @param id the member's ID
 * @param version the member's software version
 * @param raft its Raft state
 * @param state its copy of the replicated state
 * @param usage the resources that its process uses
 * @param notReady why clients should not be sent to the member now; empty if it is ready
 * @param openPorts its ports that need no authentication
 * @param health the health problems that the member has detected
 * @param ensemble the random ID of its ensemble; empty while the member does not know it
 * @param commit the commit from which its software was built, or {@code unknown}
 * @param history how far back its history reaches; empty if the member does not report it
 * @param capacities the resources for which it reserves headroom for a failover
 */
public record MemberStatus(
        String cluster,
        String group,
        String id,
        String version,
        Raft raft,
        State state,
        Usage usage,
        String notReady,
        List<OpenPort> openPorts,
        Health health,
        String ensemble,
        String commit,
        Optional<History> history,
        List<Capacity> capacities) {
    /** Copies the lists. */
    public MemberStatus {
        openPorts = List.copyOf(openPorts);
        capacities = List.copyOf(capacities);
    }

    /**
     * A port that anyone who can reach it can use without authentication.
     *
     * @param name the port's purpose, such as {@code client} or {@code peer}
     * @param port the port number
     * @param protection the protection that the port still has: {@code none}, {@code encryption}, {@code read-only} or
     *     {@code loopback}
     */
    public record OpenPort(String name, int port, String protection) {}

    /**
     * A member's Raft state.
     *
     * @param role its role
     * @param leader id of the leader, empty when unknown
     * @param term the term
     * @param committedIndex index up to which the log is committed, as far as it knows
     * @param appliedIndex index up to which it has applied the log
     * @param members client addresses of all members by id
     * @param voters ids of the voters
     */
    public record Raft(
            MemberRole role,
            String leader,
            long term,
            long committedIndex,
            long appliedIndex,
            Map<String, String> members,
            Set<String> voters) {
        /** Copies the members and the voters, in their order. */
        public Raft {
            members = Collections.unmodifiableMap(new LinkedHashMap<>(members));
            voters = Collections.unmodifiableSet(new LinkedHashSet<>(voters));
        }
    }

    /**
     * A member's copy of the replicated state.
     *
     * @param zxid the last zxid that it has applied
     * @param digest digest of the replicated state at that zxid; equal on all members with the same zxid
     * @param znodes number of znodes
     * @param sessions number of client sessions in the ensemble
     * @param connections number of session streams at this member
     * @param watches number of watches at this member
     * @param featureLevel feature level of the ensemble
     * @param knownFeatureLevel the highest feature level that the member supports
     * @param bytes memory that the state needs, computed from the state's content
     * @param bytesMax the smallest {@code state.bytes.max} of any member
     */
    public record State(
            long zxid,
            String digest,
            long znodes,
            long sessions,
            long connections,
            long watches,
            int featureLevel,
            int knownFeatureLevel,
            long bytes,
            long bytesMax) {}

    /**
     * The resource usage of the member's process.
     * @param cpuTime the CPU time that the process has used
     * @param uptime how long the process has run
     */
    public record Usage(Duration cpuTime, Duration uptime) {}

    /**
     * The health problems that a member has detected.
     *
     * @param period the time over which the events are counted: at most 15 minutes
     * @param events the events in that period
     * @param diskStalled how long a write to the data directory has been pending, if it is considered stalled
     * @param diskFreeBytes the free space in the data directory; empty if unknown
     * @param certificateRemaining the time until the first of its certificates expires; empty without TLS
     * @param sessionsMax the session count at which it opens no more sessions; 0 if unknown
     * @param backups its scheduled backups; empty if none are scheduled, or none is known yet
     */
    public record Health(
            Duration period,
            Events events,
            Duration diskStalled,
            OptionalLong diskFreeBytes,
            Optional<Duration> certificateRemaining,
            long sessionsMax,
            Optional<Backups> backups) {}

    /**
     * Scheduled backups.
     *
     * @param age the age of the latest backup; the member's uptime if there is no backup yet
     * @param interval the scheduled time between backups
     */
    public record Backups(Duration age, Duration interval) {}

    /**
     * Recent events at a member.
     *
     * @param elections the number of minutes in which an election was held
     * @param logSyncs the number of log fsyncs
     * @param slowLogSyncs the number of log fsyncs that took longer than 0.1 s
     * @param failedSnapshots snapshots that could not be written
     * @param refused requests that were rejected with OVERLOADED, by the limit that was reached
     */
    public record Events(
            int elections, long logSyncs, long slowLogSyncs, long failedSnapshots, Map<String, Long> refused) {
        /** Copies the map. */
        public Events {
            refused = Map.copyOf(refused);
        }
    }

    /**
     * The oldest state from which a member's history is complete.
     *
     * @param zxid the zxid of that state
     * @param time the time of that state; the time of the first write if the history reaches back to the beginning
     * @param bytes the size of the files that the member keeps only for its history
     */
    public record History(long zxid, Instant time, long bytes) {}

    /**
     * The usage and limits of a resource on one member.
     *
     * @param resource such as {@code connections} or {@code watches_bytes}; later versions may add
     *     values
     * @param used the current usage
     * @param limit the limit for clients that reconnect
     * @param admissionLimit the limit for new demand, which depends on the load of all members and may be below the
     *     current usage
     */
    public record Capacity(String resource, long used, long limit, long admissionLimit) {}
}
