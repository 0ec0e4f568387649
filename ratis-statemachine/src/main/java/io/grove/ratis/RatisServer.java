package io.grove.ratis;

import io.grove.file.PrivateFiles;
import io.grove.ratis.directory.LongSyncMark;
import io.grove.ratis.directory.RaftPeers;
import io.grove.ratis.directory.RatisSettings;
import io.grove.ratis.directory.StorageGuard;
import io.grove.ratis.inside.DirectWrites;
import io.grove.ratis.inside.ElectionTimer;
import io.grove.ratis.inside.LogWriterEnd;
import io.grove.ratis.transport.TransportSettings;
import io.grove.replication.Membership;
import io.grove.thread.Daemons;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.util.Timestamp;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds, starts and closes the Ratis server that holds this member's only Raft group. */
final class RatisServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RatisServer.class);
    private static final long ADMIN_TIMEOUT_MS = 60_000;
    private static final long CLOSE_MS = 10_000;
    /**
     * While closing, the interval between attempts to interrupt Ratis's log writer. It is long enough for disk writes
     * in progress to finish.
     */
    private static final long CLOSE_STEP_MS = 20;

    private final RaftPeerId self;
    private final RaftGroupId groupId;
    private final String memberInGroup;
    private final List<RaftPeer> named;
    private final RaftServer server;
    private final RaftServer.Division division;
    private final ClientId adminId = ClientId.randomId();
    private final AtomicLong adminCallId = new AtomicLong();

    /** Builds the server; nothing runs before {@link #start}. */
    RatisServer(
            RatisSettings settings,
            StorageGuard guard,
            RpcType rpc,
            TransportSettings transport,
            RatisStateMachine machine,
            MeterRegistry meters)
            throws IOException {
        RatisExit.disable();
        self = RaftPeerId.valueOf(settings.self().value());
        groupId = RaftGroupId.valueOf(guard.standing().groupId());
        memberInGroup = RaftGroupMemberId.valueOf(self, groupId).toString();
        named = RaftPeers.of(new Membership(-1, false, settings.others(), List.of()));
        // Ratis creates its files with default permissions, so this directory's permissions must protect them.
        PrivateFiles.ensureDirectory(guard.raftDirectory());
        LongSyncMark mark = new LongSyncMark(
                guard.groupDirectory().resolve("current"),
                () -> division().getRaftLog().getFlushIndex());
        RatisMeters.bind(memberInGroup, new RatisMeters.Member(meters, mark::beforeEntry, () -> {
            transport.syncedLog().synced();
            mark.afterSync();
        }));
        RaftProperties properties = RatisProperties.of(settings, guard.raftDirectory(), rpc);
        try {
            server = RaftServer.newBuilder()
                    .setServerId(self)
                    .setGroup(RaftGroup.valueOf(groupId, RaftPeers.of(guard.initial())))
                    .setOption(RaftStorage.StartupOption.RECOVER)
                    .setProperties(properties)
                    .setParameters(transport.toParameters())
                    .setStateMachineRegistry(group -> {
                        // Ratis asks for the state machine just before it creates the division.
                        RatisProperties.adaptForDivision(properties);
                        return machine;
                    })
                    .build();
        } catch (IOException | RuntimeException e) {
            unbindMeters();
            throw e;
        }
        division = server.getDivision(groupId);
        ElectionTimer.install(division);
        machine.beforeFlush(new DirectWrites(division)::beforeFlush);
    }

    RaftServer.Division division() {
        return division;
    }

    void start() throws IOException {
        // Ratis keeps the first address that it gets for a member, so the configured addresses are added before it
        // reads its files.
        server.getServerRpc().addRaftPeers(named);
        server.start();
    }

    void unbindMeters() {
        RatisMeters.unbind(memberInGroup);
    }

    CompletableFuture<?> askForSnapshot() {
        SnapshotManagementRequest request = SnapshotManagementRequest.newCreate(
                adminId, self, groupId, adminCallId.incrementAndGet(), ADMIN_TIMEOUT_MS, 1);
        return server.snapshotManagementAsync(request).thenCompose(RatisServer::orFailed);
    }

    private static CompletableFuture<RaftClientReply> orFailed(RaftClientReply reply) {
        return reply.isSuccess()
                ? CompletableFuture.completedFuture(reply)
                : CompletableFuture.failedFuture(
                        reply.getException() == null ? new IOException("no reason given") : reply.getException());
    }

    @Override
    public void close() {
        close(CLOSE_MS);
    }

    /**
     * Closes with a time limit, because Ratis waits up to a day for a thread that may have failed, and can wait forever
     * for its apply thread or its cache eviction (RB-54).
     */
    void close(long limitMs) {
        Thread closing = Daemons.create("grove-raft-close-" + self, () -> {
            try {
                server.close();
                // This returns immediately if the server is already closing after a failure.
                server.getServerRpc().close();
            } catch (IOException | RuntimeException e) {
                LOG.warn("event=ratis_close_failed reason=\"{}\"", e.toString());
            }
        });
        closing.start();
        LogWriterEnd writer = new LogWriterEnd(division);
        Timestamp begun = Timestamp.currentTime();
        boolean isHastened = false;
        while (!Daemons.join(closing, CLOSE_STEP_MS)
                && begun.elapsedTimeMs() < limitMs
                && !Thread.currentThread().isInterrupted()) {
            isHastened = isHastened || writer.interruptIfClosed();
        }
        if (closing.isAlive()) {
            LOG.warn("event=ratis_close_abandoned after_ms={}", limitMs);
        }
    }
}
