package io.grove.server.accidents;

import java.util.List;
import java.util.Set;

/** A fix in the product without which the campaign must fail, and the source edits that disable the fix. */
@SuppressWarnings("ImmutableEnumChecker") // The collections cannot be changed.
enum Repair {
    /** Incarnations of an ensemble with the same name and ids are distinguished. */
    ENSEMBLE_ID(
            List.of(Accident.FOLDER_OF_NAMESAKE),
            Set.of(Promise.ONE_ENSEMBLE_SERVES, Promise.NO_WRITE_IS_LOST, Promise.SOUND_MEMBERS_SERVE),
            core("replication/Identity", "if (own.isEmpty()) {", "if (true) {")),
    /** A member exits when a majority reports that its directory belongs to another ensemble. */
    FOREIGN_FOLDER_REFUSED(
            List.of(Accident.FOLDER_OF_NAMESAKE),
            Set.of(Promise.WRONG_FOLDERS_ARE_NOTICED),
            server("members/AffiliationRules", "if (!countsOnSelf || ", "if (true || ")),
    /**
     * A response counts only for the member that sent it, not for another member expected at that address. The
     * connection handshake and the request's receiver each check this.
     */
    RIGHT_MEMBER_ANSWERS(
            List.of(Accident.ADDRESS_REUSED),
            Set.of(Promise.NO_WRITE_IS_LOST),
            core("replication/Recognition", "wanted -> wanted.is(found)", "wanted -> true"),
            core(
                    "ratis/transport/Incarnations",
                    "!head.getReplyId().equals(division.getId().toByteString())",
                    "false")),
    /** A host name is re-resolved even if something accepts connections at the old address. */
    NAME_LOOKED_UP_AGAIN(
            List.of(Accident.STRANGER),
            Set.of(Promise.SOUND_MEMBERS_SERVE, Promise.A_MAJORITY_ELECTS),
            core("ratis/transport/connection/PeerAddress", "InetSocketAddress address = resolver.resolve(name);", """
                    InetSocketAddress address = known;
                    try (java.net.Socket socket = new java.net.Socket()) {
                        socket.connect(address);
                    } catch (IOException | IllegalArgumentException e) {
                        address = resolver.resolve(name);
                    }
                    """)),
    /**
     * A single initial member that has lost its data directory first queries the members listed in a file beside it, in
     * case its ensemble has grown.
     */
    FOUNDER_HAS_NOTE(
            List.of(Accident.FOUNDER_EMPTIED),
            Set.of(Promise.ONE_ENSEMBLE_SERVES, Promise.NO_WRITE_IS_LOST),
            server("members/MemberPoll", "restores ? List.of() : log.directory().note().read()", "List.of()")),
    /** A member votes for a candidate that its old member list does not have. */
    VOTE_BEYOND_LIST(
            List.of(Accident.REPLACE, Accident.OTHER_MAJORITY),
            Set.of(Promise.A_MAJORITY_ELECTS),
            core("ratis/transport/Votes", "if (!areVoters && ", "if (false && ")),
    /** A voter of only one half of a joint list takes part in elections after a restart. */
    JOINT_LIST_ELECTS(
            List.of(Accident.ADD, Accident.REMOVE),
            Set.of(Promise.A_MAJORITY_ELECTS),
            core("ratis/transport/Candidacy", "if (isUpToDate()) {", "if (true) {")),
    /** A dead member that was added as a listener does not block the next addition. */
    LISTENERS_CATCH_UP(
            List.of(Accident.ADD, Accident.REPLACE, Accident.OTHER_MAJORITY),
            Set.of(Promise.CHANGES_ARE_MADE),
            core("ratis/inside/CaughtUpMarks", "if (!unmarked(division).isEmpty()) {", "if (false) {")),
    /** A rejected snapshot chunk leaves the member list unchanged. */
    LATE_PART_KEEPS_LIST(
            List.of(Accident.REPLACE, Accident.LATE_SNAPSHOT),
            Set.of(Promise.SOUND_MEMBERS_SERVE),
            core(
                    "ratis/transport/SnapshotList",
                    "part.toBuilder().clearLastRaftConfigurationLogEntryProto().build()",
                    "part"));

    private final List<Accident> accidents;
    private final Set<Promise> promises;
    private final List<Edit> edits;

    /**
     * Replaces the only occurrence of a text in a source file.
     * @param file relative to the repository root
     */
    record Edit(String file, String from, String to) {}

    Repair(List<Accident> accidents, Set<Promise> promises, Edit... edits) {
        this.accidents = accidents;
        this.promises = promises;
        this.edits = List.of(edits);
    }

    private static Edit core(String type, String from, String to) {
        return new Edit("ratis-statemachine/src/main/java/io/grove/" + type + ".java", from, to);
    }

    private static Edit server(String type, String from, String to) {
        return new Edit("server/src/main/java/io/grove/server/" + type + ".java", from, to);
    }

    /** The accidents that expose the bug. */
    List<Accident> accidents() {
        return accidents;
    }

    /** Whether a line of campaign output reports that one of these accidents broke a promise that this fix protects. */
    boolean isShownBy(String line) {
        return promises.stream()
                .anyMatch(promise -> accidents.stream().anyMatch(one -> line.contains(one + ": " + promise + ":")));
    }

    List<Edit> edits() {
        return edits;
    }
}
