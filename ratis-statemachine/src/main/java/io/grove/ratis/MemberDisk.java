package io.grove.ratis;

import io.grove.ratis.directory.MemberMemory;
import io.grove.ratis.directory.RaftPeers;
import io.grove.ratis.directory.RatisSettings;
import io.grove.ratis.directory.StorageCheck;
import io.grove.replication.MemberId;
import io.grove.replication.Membership;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorageMetadata;

/** How the {@link DiskMonitor} acts on a running member. */
final class MemberDisk implements DiskMonitor.Member {

    private final RaftServer.Division division;
    private final RatisMembership membership;
    private final Handover handover;
    private final RatisSnapshots snapshots;
    private final RatisSettings.Timing timing;
    private final MemberMemory before;

    /**
     * @param before the {@link MemberMemory} read at startup. It is more current than Ratis until a leader has reported
     *     the commit index and the log is replayed
     */
    MemberDisk(
            RaftServer.Division division,
            RatisMembership membership,
            Handover handover,
            RatisSnapshots snapshots,
            RatisSettings.Timing timing,
            MemberMemory before) {
        this.division = division;
        this.membership = membership;
        this.handover = handover;
        this.snapshots = snapshots;
        this.timing = timing;
        this.before = before;
    }

    RaftServer.Division division() {
        return division;
    }

    RatisMembership membership() {
        return membership;
    }

    RatisSnapshots snapshots() {
        return snapshots;
    }

    RatisSettings.Timing timing() {
        return timing;
    }

    MemberMemory before() {
        return before;
    }

    @Override
    public MemberMemory memory() throws IOException {
        RaftStorageMetadata vote = division.getRaftStorage().getMetadataFile().getMetadata();
        RaftLog log = division.getRaftLog();
        byte[] configuration = configuration(StorageCheck.configurationFile(
                division.getRaftStorage().getStorageDir().getCurrentDir().toPath()));
        long configurationIndex = StorageCheck.configurationIndex(configuration).orElse(-1);
        boolean isReplayed = configurationIndex >= before.configurationIndex();
        return new MemberMemory(
                vote.getTerm(),
                vote.getVotedFor().toString(),
                Math.max(before.committedIndex(), Math.min(log.getLastCommittedIndex(), log.getFlushIndex())),
                isReplayed ? configurationIndex : before.configurationIndex(),
                isReplayed ? Base64.getEncoder().encodeToString(configuration) : before.configuration(),
                others());
    }

    /** The log index that each other member has reported as being on its disk. */
    Map<MemberId, Long> others() {
        Map<MemberId, Long> known = new HashMap<>(before.others());
        for (CommitInfoProto other : division.getCommitInfos()) {
            RaftPeerId id = RaftPeerId.valueOf(other.getServer().getId());
            if (!id.equals(division.getId())) {
                known.merge(RaftPeers.id(id), other.getCommitIndex(), Math::max);
            }
        }
        Membership list = membership.current();
        known.keySet().removeIf(id -> !list.contains(id));
        return known;
    }

    /** The content of the member list file; empty if the file does not exist yet. */
    static byte[] configuration(Path file) throws IOException {
        byte[] content;
        try {
            content = Files.readAllBytes(file);
        } catch (NoSuchFileException notYet) {
            return new byte[0];
        }
        if (content.length == 0) {
            throw new IOException("file " + file + " was not written");
        }
        return content;
    }

    @Override
    public boolean leadsOthers() {
        return division.getInfo().isLeader()
                && division.getRaftConf().getCurrentPeers().size() > 1;
    }

    @Override
    public void handOver() {
        handover.run();
    }
}
