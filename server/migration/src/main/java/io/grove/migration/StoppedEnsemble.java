package io.grove.migration;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grove.cli.DataFolders.RefusedException;
import io.grove.machine.MachineState;
import io.grove.ratis.StoppedMember;
import io.grove.ratis.directory.DirectoryRejectedException;
import io.grove.ratis.directory.MemberMemory;
import io.grove.replication.EnsembleId;
import io.grove.server.members.ConfigText;
import io.grove.tree.SystemPaths;
import io.grove.tree.Znode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * The final state of an ensemble, from the data directories of a majority of its voters. No single directory is enough,
 * because any member may have lagged. Every acknowledged write is in a majority of the logs, so it is in the most
 * recent log of any majority, although possibly not marked as committed there.
 *
 * @param newest the member with the most recent log
 * @param voters the voters whose directories were compared
 */
record StoppedEnsemble(StoppedMember newest, List<String> voters) {
    /** The term comes first, because a deposed leader can have a longer log, whose end was never committed. */
    static final Comparator<StoppedMember> BY_RECENCY = Comparator.comparingLong(StoppedMember::term)
            .thenComparingLong(member -> member.state().zxid());

    /** Reads at least one directory. Only two states are in memory at a time. */
    static StoppedEnsemble read(List<Path> directories) throws IOException, RefusedException {
        StoppedMember newest = null;
        Set<String> members = new HashSet<>();
        Set<EnsembleId> ensembles = new HashSet<>();
        for (Path directory : directories) {
            StoppedMember member = readIntact(directory);
            members.add(member.member());
            member.ensemble().ifPresent(ensembles::add);
            if (newest == null || BY_RECENCY.compare(member, newest) > 0) {
                newest = member;
            }
        }
        if (ensembles.size() > 1) {
            throw new RefusedException("REFUSED", "the data directories belong to different ensembles");
        }
        MachineState state = Objects.requireNonNull(newest).state();
        // The majority comes first, because a minority may have missed the end of the move.
        List<String> voters = requireMajority(members, state);
        if (state.move().isRunning()) {
            throw new RefusedException(
                    "REFUSED",
                    "the move from ZooKeeper has not finished, so this data is incomplete: start ZooKeeper with its"
                            + " own data");
        }
        if (!state.move().isFinished()
                && state.tree().znodeCount() == SystemPaths.all().size()) {
            throw new RefusedException(
                    "REFUSED",
                    "these members have no znodes, and no move has reached them: start ZooKeeper with its own data");
        }
        return new StoppedEnsemble(newest, voters);
    }

    /** Rejects a directory that may lack writes which its member has acknowledged. */
    private static StoppedMember readIntact(Path directory) throws IOException, RefusedException {
        StoppedMember member;
        try {
            member = StoppedMember.read(directory);
        } catch (DirectoryRejectedException e) {
            throw new RefusedException(e.reason().name(), String.valueOf(e.getMessage()));
        }
        List<String> faults = new ArrayList<>(member.remarks());
        member.damage().ifPresent(faults::add);
        // Without these files, a log whose end was not copied looks complete.
        if (member.member().isEmpty() || MemberMemory.read(directory).term() < 0) {
            faults.add("grove.member or grove.memory is missing or damaged");
        }
        if (!faults.isEmpty()) {
            throw new RefusedException(
                    "DAMAGED", directory + ": " + String.join("; ", faults) + ". Copy it again, or leave it out");
        }
        return member;
    }

    /** Returns the voters among these members. */
    private static List<String> requireMajority(Set<String> members, MachineState state) throws RefusedException {
        Znode config = Objects.requireNonNull(state.tree().find(SystemPaths.CONFIG));
        List<String> all = ConfigText.voters(new String(config.data(), UTF_8));
        List<String> given = all.stream().filter(members::contains).toList();
        if (2 * given.size() <= all.size()) {
            throw new RefusedException(
                    "REFUSED",
                    "acknowledged writes may be missing, because the directories of " + given
                            + " are not a majority of the voters " + all + ". Pass the other directories, too. If they"
                            + " are lost, export a backup from 'grove backup FILE --data DIR'");
        }
        return given;
    }
}
