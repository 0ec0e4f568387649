package io.grove.migration;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grove.cli.RefusedException;
import io.grove.machine.MachineState;
import io.grove.ratis.StoppedMember;
import io.grove.ratis.directory.DirectoryRejectedException;
import io.grove.ratis.directory.MemberMemory;
import io.grove.ratis.directory.StopMark;
import io.grove.replication.EnsembleId;
import io.grove.replication.MemberId;
import io.grove.server.members.ConfigText;
import io.grove.tree.SystemPaths;
import io.grove.tree.Znode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The final state of an ensemble, from the data directories of a majority of its voters. No single directory is enough,
 * because any member may have lagged. Every acknowledged write is in a majority of the logs, so it is in the most
 * recent log of any majority, although possibly not marked as committed there.
 *
 * @param newest the member with the most recent log
 * @param voters the voters whose directories were compared
 * @param doubt why acknowledged writes may be missing; empty if a majority of the directories are final
 */
record StoppedEnsemble(StoppedMember newest, List<String> voters, Optional<String> doubt) {
    /** The term comes first, because a deposed leader can have a longer log, whose end was never committed. */
    static final Comparator<StoppedMember> BY_RECENCY = Comparator.comparingLong(StoppedMember::term)
            .thenComparingLong(member -> member.state().zxid());

    /** How far a directory reaches, and what it knows about the other members. */
    private record Ending(Path directory, String member, long index, boolean isStopped, Map<MemberId, Long> others) {
        /** Why the member may have accepted writes that this directory lacks; empty if it is the final one. */
        Optional<String> doubt(List<Ending> all) {
            if (!isStopped) {
                return Optional.of(
                        directory + " was copied while " + member + " ran, or that member did not stop" + " cleanly");
            }
            return all.stream()
                    .filter(other -> other.others.getOrDefault(new MemberId(member), -1L) > index)
                    .findFirst()
                    .map(other -> directory + " is outdated: " + other.member + " knows that " + member
                            + " ran after this copy was made");
        }
    }

    /** Reads at least one directory. Only two states are in memory at a time. */
    static StoppedEnsemble read(List<Path> directories) throws IOException, RefusedException {
        StoppedMember newest = null;
        List<Ending> endings = new ArrayList<>();
        Set<EnsembleId> ensembles = new HashSet<>();
        for (Path directory : directories) {
            StoppedMember member = readIntact(directory);
            endings.add(new Ending(
                    directory,
                    member.member(),
                    member.index(),
                    StopMark.isOn(directory),
                    MemberMemory.read(directory).others()));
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
        List<String> all = votersOf(state);
        List<String> voters = requireMajority(endings, all);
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
        return new StoppedEnsemble(newest, voters, doubt(endings, all));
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

    private static List<String> votersOf(MachineState state) {
        Znode config = Objects.requireNonNull(state.tree().find(SystemPaths.CONFIG));
        return ConfigText.voters(new String(config.data(), UTF_8));
    }

    private static List<String> among(Stream<Ending> endings, List<String> voters) {
        Set<String> members = endings.map(Ending::member).collect(Collectors.toSet());
        return voters.stream().filter(members::contains).toList();
    }

    private static boolean isMajority(List<String> some, List<String> voters) {
        return 2 * some.size() > voters.size();
    }

    /** The ensemble can commit nothing after a majority of its voters have stopped. */
    private static Optional<String> doubt(List<Ending> endings, List<String> voters) {
        Stream<Ending> last =
                endings.stream().filter(ending -> ending.doubt(endings).isEmpty());
        if (isMajority(among(last, voters), voters)) {
            return Optional.empty();
        }
        return Optional.of(endings.stream()
                .flatMap(ending -> ending.doubt(endings).stream())
                .collect(Collectors.joining("; ")));
    }

    /** Returns the voters whose directories are given. */
    private static List<String> requireMajority(List<Ending> endings, List<String> all) throws RefusedException {
        List<String> given = among(endings.stream(), all);
        if (!isMajority(given, all)) {
            throw new RefusedException(
                    "REFUSED",
                    "acknowledged writes may be missing, because the directories of " + given
                            + " are not a majority of the voters " + all + ". Pass the other directories, too. If they"
                            + " are lost, export a backup from 'grove backup FILE --data DIR' with --allow-incomplete");
        }
        return given;
    }
}
