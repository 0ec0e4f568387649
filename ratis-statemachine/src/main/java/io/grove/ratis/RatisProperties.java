package io.grove.ratis;

import static org.apache.ratis.util.TimeDuration.ONE_MILLISECOND;

import io.grove.ratis.directory.RatisSettings;
import io.grove.ratis.inside.ElectionTimer;
import io.grove.ratis.transport.Abstention;
import io.grove.ratis.transport.Followers;
import io.grove.ratis.transport.Majority;
import io.grove.ratis.transport.SilenceRule;
import io.grove.ratis.transport.SyncedLog;
import io.grove.ratis.transport.TransportSettings;
import io.grove.replication.Recognition;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;
import org.apache.ratis.util.Timestamp;

/** Maps Grove's settings to Ratis's properties, with the reason for each value that differs from Ratis's default. */
final class RatisProperties {
    /** Space for the envelope that Ratis adds to a batch. */
    private static final int ENTRY_OVERHEAD_BYTES = 64 << 10;

    /** More entries than a leader has in flight to one follower, however small they are. */
    private static final int QUEUED_ENTRIES_MAX = 16_384;

    private static final TimeDuration NEVER = TimeDuration.valueOf(3_650, TimeUnit.DAYS);

    private RatisProperties() {}

    static RaftProperties of(RatisSettings settings, Path raftDirectory, RpcType transport) {
        RaftProperties properties = ElectionTimer.newProperties();
        RaftConfigKeys.Rpc.setType(properties, transport);
        elections(properties, settings.timing(), settings.others().isEmpty());
        storage(properties, settings, raftDirectory);
        appender(properties, settings.storage().log());
        limits(properties);
        return properties;
    }

    static TransportSettings transport(
            RatisSettings settings, Runnable appendReceived, LongSupplier admission, Recognition recognition) {
        RatisSettings.Timing timing = settings.timing();
        Abstention abstention = new Abstention(Timestamp::currentTimeNanos, timing.electionTimeoutMaxMs());
        return new TransportSettings(
                settings.listenHost(),
                settings.selfMember().raftPort(),
                timing.requestTimeoutMs(),
                new SilenceRule(timing.electionTimeoutMaxMs()),
                2 * entryBytesMax(settings.storage().log()) + (8 << 20),
                () -> {
                    appendReceived.run();
                    abstention.leaderHeard();
                },
                settings.security(),
                admission,
                recognition,
                new Majority(),
                new Followers(),
                abstention,
                new SyncedLog(timing.commitsEarly()),
                settings.route());
    }

    private static void elections(RaftProperties properties, RatisSettings.Timing timing, boolean isAlone) {
        TimeDuration min = ms(timing.electionTimeoutMinMs());
        TimeDuration max = ms(timing.electionTimeoutMaxMs());
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, min);
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, max);
        // Shortens the first election timeout: a new group has no leader to wait for, and a single member can elect
        // itself at once.
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(
                properties, isAlone ? ms(1) : ms(timing.electionTimeoutMinMs() / 2));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, isAlone ? ms(2) : max);
        RaftServerConfigKeys.Rpc.setRequestTimeout(properties, ms(timing.requestTimeoutMs()));
        RaftServerConfigKeys.Rpc.setSlownessTimeout(properties, ms(timing.peerSilenceMs()));
        RaftServerConfigKeys.Notification.setNoLeaderTimeout(properties, ms(timing.peerSilenceMs()));
        // A leader would step down after a process pause of this length, although it may have no successor (RB-18).
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, NEVER);
        RaftServerConfigKeys.LeaderElection.setPreVote(properties, true);
        // By default a follower ignores its election timeout when its sleep ended 300 ms late, as happens on a busy
        // host.
        RaftServerConfigKeys.setSleepDeviationThreshold(properties, max);
        // By default a pause of 60 s closes Ratis while the process continues. Grove's watchdog decides what stops a
        // member.
        RaftServerConfigKeys.setCloseThreshold(properties, NEVER);
        // Disables the timeout for new members to catch up: when it expires, Ratis also stops serving other members
        // that were added recently. Instead, Grove times out the membership change, and lets another leader start
        // without it.
        RaftServerConfigKeys.setStagingTimeout(properties, NEVER);
    }

    /**
     * Must be called after the server has read the properties, and before its division does. The division uses the
     * step-down wait time for something else: a former leader does not stand for election for that long, although it
     * may be the only member that can win.
     */
    static void adaptForDivision(RaftProperties properties) {
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(
                properties, RaftServerConfigKeys.Rpc.timeoutMax(properties));
    }

    private static void storage(RaftProperties properties, RatisSettings settings, Path raftDirectory) {
        RatisSettings.Log log = settings.storage().log();
        // Exactly one directory: with several, Ratis does not recover from the one that has data.
        RaftServerConfigKeys.setStorageDir(properties, List.of(raftDirectory.toFile()));
        RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf(log.segmentBytes()));
        RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf(log.preallocatedBytes()));
        RaftServerConfigKeys.Log.setSegmentCacheNumMax(properties, 2);
        RaftServerConfigKeys.Log.setSegmentCacheSizeMax(properties, SizeInBytes.valueOf(2 * log.segmentBytes()));
        RaftServerConfigKeys.Log.setWriteBufferSize(properties, SizeInBytes.valueOf(entryBytesMax(log) + 8));
        // An acknowledged write must be fsynced, here and on a majority. Unsafe or asynchronous flushing would break
        // that.
        RaftServerConfigKeys.Log.setUnsafeFlushEnabled(properties, false);
        RaftServerConfigKeys.Log.setAsyncFlushEnabled(properties, false);
        // Fails on a corrupt log, because Ratis's other corruption policy drops intact committed entries after a
        // flipped bit. LogCheck truncates what a crash may leave.
        RaftServerConfigKeys.Log.setCorruptionPolicy(properties, RaftServerConfigKeys.Log.CorruptionPolicy.EXCEPTION);
        // A sync stores all entries that wait, so that a slow disk keeps up. The leader limits their bytes.
        RaftServerConfigKeys.Log.setForceSyncNum(properties, Integer.MAX_VALUE);
        // A full queue would block a thread that holds the server lock, and so delay heartbeats.
        RaftServerConfigKeys.Log.setQueueElementLimit(properties, QUEUED_ENTRIES_MAX);
        // Log metadata would fsync one more entry for each commit; the transport notifies the followers instead.
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
        // By default a member that is down keeps the others from purging their logs, until the disks are full.
        RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
        // LogPurge decides up to which index to purge.
        RaftServerConfigKeys.Log.setPurgePreservationLogNum(properties, 0);
        RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
        // RatisSnapshots requests snapshots and writes them in the background; Ratis's automatic snapshots would block
        // applying and closing.
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, false);
        RaftServerConfigKeys.Snapshot.setTriggerWhenStopEnabled(properties, false);
        RaftServerConfigKeys.Snapshot.setCreationGap(properties, 1);
        RaftServerConfigKeys.Snapshot.setRetentionFileNum(
                properties, settings.storage().snapshots().kept());
    }

    private static void appender(RaftProperties properties, RatisSettings.Log log) {
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, SizeInBytes.valueOf(entryBytesMax(log)));
        RaftServerConfigKeys.Log.Appender.setInstallSnapshotEnabled(properties, true);
        // Small, because a failed connection loses the chunk in flight.
        RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(properties, SizeInBytes.valueOf(256L << 10));
        // By default, while a follower is still appending a request, it treats any other request with the same first
        // index as a duplicate: it drops that request's entries, yet acknowledges them all
        // (ServerImplUtils.NavigableIndices in 3.3.1). A leader that resends after an inconsistency would count entries
        // that are on no disk (RB-02).
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
        // The default waits up to 5 s between attempts, which would delay a member that comes back.
        RaftServerConfigKeys.Log.Appender.setRetryPolicy(properties, "10ms,20, 500ms,1000000");
    }

    private static void limits(RaftProperties properties) {
        // The limit on pending writes counts log entries, not commands. Grove batches commands, so few entries are in
        // flight.
        RaftServerConfigKeys.Write.setElementLimit(properties, 1_024);
        RaftServerConfigKeys.Write.setByteLimit(properties, SizeInBytes.valueOf(128L << 20));
        // The state machine guarantees exactly-once, so Ratis's cache of replies is never used. By default every member
        // would keep each reply for 60 s, and young collections would copy it.
        RaftServerConfigKeys.RetryCache.setExpiryTime(properties, ONE_MILLISECOND);
    }

    /** The maximum entry size. A leader that is given a larger entry steps down, so none may reach Ratis. */
    private static int entryBytesMax(RatisSettings.Log log) {
        return log.batchBytesMax() + ENTRY_OVERHEAD_BYTES;
    }

    private static TimeDuration ms(int value) {
        return TimeDuration.valueOf(value, TimeUnit.MILLISECONDS);
    }
}
