package io.grove.ratis.directory;

import io.grove.ratis.directory.StartRejectedException.Reason;
import io.grove.replication.Member;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.util.ProtoUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks everything that Ratis has on disk before Ratis reads it, because Ratis trusts most of it. It repairs what a
 * crash may leave, and rejects what is damaged, missing or older than what this member knew. A damaged snapshot is only
 * set aside, because an older snapshot or the log may replace it; the member refuses to start if data is then missing.
 */
public final class StorageCheck {
    private static final Logger LOG = LoggerFactory.getLogger(StorageCheck.class);
    /**
     * How far the term is raised when the last term and vote are lost. No ensemble gets that far in a hundred years,
     * even at five elections a second.
     */
    private static final long TERMS_SKIPPED = 1L << 34;

    private final Path current;
    private final Path snapshots;
    private final MemberMemory memory;
    private final boolean repairs;

    private StorageCheck(Path groupDirectory, MemberMemory memory, boolean repairs) {
        this.current = groupDirectory.resolve("current");
        this.snapshots = groupDirectory.resolve("sm");
        this.memory = memory;
        this.repairs = repairs;
    }

    /**
     * Syncs and checks the directory of Ratis's group, which need not exist.
     *
     * @param entryBytes receives the size of each entry
     * @return index of the last entry in log and snapshot; -1 when there is none
     */
    public static long run(Path groupDirectory, MemberMemory memory, IntConsumer entryBytes)
            throws IOException, StartRejectedException {
        CachedFiles.force(groupDirectory);
        return new StorageCheck(groupDirectory, memory, true).run(entryBytes);
    }

    /** Checks the term, the vote and the member list of a running member. Changes nothing. */
    static void inspectMetadata(Path groupDirectory, MemberMemory memory) throws IOException, StartRejectedException {
        StorageCheck check = new StorageCheck(groupDirectory, memory, false);
        check.checkVote();
        check.checkConfiguration();
    }

    private long run(IntConsumer entryBytes) throws IOException, StartRejectedException {
        OptionalLong storedTerm = checkVote();
        checkConfiguration();
        discardBootstrapList();
        long snapshotIndex = SnapshotFiles.newestIntact(snapshots);
        LongSummaryStatistics terms = new LongSummaryStatistics();
        SnapshotName.list(List.of(snapshots)).stream()
                .filter(snapshot -> snapshot.index() == snapshotIndex)
                .forEach(snapshot -> terms.accept(snapshot.term()));
        long last = LogCheck.run(current, snapshotIndex, memory.committedIndex(), (index, bytes, from, length) -> {
            entryBytes.accept(length);
            terms.accept(LogRecords.termOf(bytes, from, length));
        });
        // A failed write of the term can leave it behind the log (RB-10).
        if (storedTerm.isPresent() && storedTerm.getAsLong() < terms.getMax()) {
            beginNewTerm(
                    terms.getMax(),
                    "it has term " + storedTerm.getAsLong() + ", but the log has term " + terms.getMax());
        }
        return last;
    }

    private Path voteFile() {
        return current.resolve("raft-meta");
    }

    /**
     * Rejects a term or vote file that is damaged or outdated. A member that returns to an earlier term, or changes its
     * vote within a term, can elect a second leader.
     *
     * @return the stored term; empty if the file has none, or was just repaired
     */
    private OptionalLong checkVote() throws IOException, StartRejectedException {
        Path file = voteFile();
        if (!Files.exists(file)) {
            // Whether the file may be missing depends on the state in the MemberMarker, which is checked elsewhere.
            return OptionalLong.empty();
        }
        Properties values = new Properties();
        long term;
        String votedFor;
        if (Files.size(file) == 0 && memory.term() >= 0) {
            if (repairs) {
                // Ratis closes, and so renames, a file that it could not write.
                beginNewTerm(memory.term(), "the file was empty, which a full disk can cause");
            }
            return OptionalLong.empty();
        }
        try {
            values.load(new StringReader(new String(Files.readAllBytes(file), StandardCharsets.UTF_8)));
            term = Long.parseLong(values.getProperty("term", ""));
            votedFor = values.getProperty("votedFor");
        } catch (IllegalArgumentException e) {
            throw damaged(file, "contains no term");
        }
        if (votedFor == null || term < 0) {
            throw damaged(file, "lacks the term or the vote");
        }
        boolean hasOtherVote = term == memory.term()
                && !memory.votedFor().isEmpty()
                && !memory.votedFor().equals(votedFor);
        if (term < memory.term() || hasOtherVote) {
            throw damaged(
                    file,
                    "contains term " + term + " and vote '" + votedFor + "', but this member was in term "
                            + memory.term() + " and voted for '" + memory.votedFor() + "'");
        }
        return OptionalLong.of(term);
    }

    /**
     * Writes a term far beyond the last known one, because the last term and vote are lost, and the {@link
     * MemberMemory} may be stale. No member has voted yet in a term that no ensemble can reach, so this member may vote
     * again in such a term.
     */
    private void beginNewTerm(long knownTerm, String reason) throws IOException {
        Path file = voteFile();
        long term = knownTerm + TERMS_SKIPPED;
        LOG.warn("event=term_and_vote_lost file={} new_term={}: {}", file, term, reason);
        String text = "term=" + term + "\nvotedFor=\n";
        DurableFiles.replace(file, text.getBytes(StandardCharsets.UTF_8));
    }

    private void checkConfiguration() throws IOException, StartRejectedException {
        Path file = configurationFile(current);
        if (!Files.exists(file)) {
            if (memory.configurationIndex() >= 0) {
                throw damaged(file, "is missing");
            }
            return;
        }
        byte[] bytes = Files.readAllBytes(file);
        boolean isEmptied = bytes.length == 0 && memory.configurationIndex() >= 0;
        if (!repairs && (isEmptied || isOlder(bytes))) {
            return;
        }
        if (isEmptied) {
            LOG.warn("event=member_list_restored file={}: the file was empty, which a full disk can cause", file);
            DurableFiles.replace(file, Base64.getDecoder().decode(memory.configuration()));
            return;
        }
        if (isOlder(bytes)) {
            LOG.info("event=member_list_restored file={}: the replay of the log was interrupted", file);
            DurableFiles.replace(file, Base64.getDecoder().decode(memory.configuration()));
            return;
        }
        if (!isKnown(bytes) && !isNewer(bytes)) {
            throw damaged(file, "no longer contains the member list that was written to it");
        }
    }

    /**
     * Until its first member list is applied, Ratis keeps the list that it was started with in a file, and fails with
     * an untyped error if that file is damaged or differs at the next start. The {@link StorageGuard} decides on the
     * initial members, so the file is never needed.
     */
    private void discardBootstrapList() throws IOException {
        Files.deleteIfExists(current.resolve("raft-meta.bootstrap"));
    }

    /**
     * Whether the member list file is older than the list in the {@link MemberMemory}. That happens while Ratis replays
     * its log, because it writes every member list that it passes.
     */
    private boolean isOlder(byte[] bytes) {
        OptionalLong index = configurationIndex(bytes);
        return index.isPresent() && index.getAsLong() < memory.configurationIndex();
    }

    /**
     * Whether the file has the same member list as the {@link MemberMemory}. Terms are ignored: Ratis writes a list
     * without a term when it comes with a snapshot, and with its term later.
     */
    private boolean isKnown(byte[] bytes) {
        byte[] known = Base64.getDecoder().decode(memory.configuration());
        Optional<LogEntryProto> entry = configuration(bytes);
        return memory.configurationIndex() >= 0
                && entry.isPresent()
                && configuration(known)
                        .filter(other -> other.getIndex() == entry.get().getIndex()
                                && other.getConfigurationEntry()
                                        .equals(entry.get().getConfigurationEntry()))
                        .isPresent();
    }

    /**
     * Whether the file has a later member list than the {@link MemberMemory}. Its index may be lower if the remembered
     * list was not committed, because another leader may have replaced that list.
     */
    private boolean isNewer(byte[] bytes) {
        long known = Math.min(memory.configurationIndex(), memory.committedIndex());
        OptionalLong index = configurationIndex(bytes);
        return index.isPresent() && index.getAsLong() > known && index.getAsLong() != memory.configurationIndex();
    }

    /** Whether Ratis's member list file holds a list from after this log index that includes the member. */
    static boolean isNamed(Path current, RaftPeerId member, long afterIndex) throws IOException {
        Path file = configurationFile(current);
        return Files.exists(file)
                && configuration(Files.readAllBytes(file)).stream()
                        .filter(entry -> entry.getIndex() > afterIndex)
                        .map(LogEntryProto::getConfigurationEntry)
                        .flatMap(entry ->
                                Stream.concat(entry.getPeersList().stream(), entry.getListenersList().stream()))
                        .anyMatch(peer -> member.equals(RaftPeerId.valueOf(peer.getId())));
    }

    /** The members in Ratis's member list file; empty if there are none. */
    static List<Member> members(Path current) throws IOException {
        Path file = configurationFile(current);
        return !Files.exists(file)
                ? List.of()
                : configuration(Files.readAllBytes(file)).stream()
                        .map(LogEntryProto::getConfigurationEntry)
                        .flatMap(entry ->
                                Stream.concat(entry.getPeersList().stream(), entry.getListenersList().stream()))
                        .map(ProtoUtils::toRaftPeer)
                        .map(RaftPeers::member)
                        .toList();
    }

    public static Path configurationFile(Path current) {
        return current.resolve("raft-meta.conf");
    }

    /** The log index of the member list in the file; empty if there is none. */
    public static OptionalLong configurationIndex(byte[] bytes) {
        return configuration(bytes).stream().mapToLong(LogEntryProto::getIndex).findFirst();
    }

    private static Optional<LogEntryProto> configuration(byte[] bytes) {
        try {
            return Optional.of(LogEntryProto.parseFrom(bytes))
                    .filter(entry -> entry.getConfigurationEntry().getPeersCount() > 0);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    static StartRejectedException damaged(Path file, String how) {
        return new StartRejectedException(
                Reason.META_DAMAGED, "file " + file + " " + how + ": this member has to be replaced");
    }
}
