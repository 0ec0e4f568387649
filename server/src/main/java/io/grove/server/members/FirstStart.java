package io.grove.server.members;

import io.grove.command.FeatureLevel;
import io.grove.ratis.directory.Introduction;
import io.grove.replication.Member;
import io.grove.replication.MemberId;
import io.grove.replication.Membership;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a member with an empty data directory, or an old copy of one, may do. The member cannot know whether the
 * ensemble never existed or only its own directory was lost, so it must ask the other members. Pure functions.
 * <p>Each empty directory has a random number, which is on disk before the member responds to any request. An ensemble
 * bootstraps when all members have reported twice in a row that their directories are empty, with the same numbers:
 * then there was a moment at which no member had voted in any ensemble that still has data. The first member that
 * bootstraps records all numbers. The others recognize their own number there, and so they bootstrap too, however late
 * they ask. A member that has lost its directory since has a different number, and must be readmitted.
 */
final class FirstStart {
    private FirstStart() {}

    /**
     * The member that asks.
     *
     * @param member its id and addresses
     * @param groupId id of the ensemble that it would bootstrap
     * @param directories the random number that identifies its data directory; empty if it was joining an ensemble
     *     before
     * @param isInitialMember whether the settings let it bootstrap an ensemble
     * @param isOutdated whether the directory is not empty, but an old copy
     */
    record Self(
            Member member, UUID groupId, Map<MemberId, Long> directories, boolean isInitialMember, boolean isOutdated) {
        private String directory() {
            return isOutdated ? "its data directory is an old copy" : "its data directory is empty";
        }

        boolean isIn(Map<MemberId, Long> others) {
            Long own = directories.get(member.id());
            return own != null && own.equals(others.get(member.id()));
        }
    }

    /**
     * Another member's response.
     * @param asked the member that was asked
     * @param description its description; null if it did not respond
     */
    record Response(Member asked, @Nullable Description description) {
        private String name() {
            return asked.id() + " (" + asked.peerAddress() + ")";
        }
    }

    /** What the member does next. */
    sealed interface Step {
        /**
         * Bootstraps an ensemble with these members and their data directories' random numbers, if the next poll of the
         * members leads to the same step.
         */
        record Begin(Map<MemberId, Long> directories) implements Step {}

        /** Joins the ensemble, and waits to be added. */
        record Join(Introduction introduction) implements Step {}

        /**
         * Waits, and retries.
         *
         * @param reason why, as a human-readable sentence
         * @param groupId the ensemble that must admit the member; the member's own group if none is known
         */
        record Wait(String reason, UUID groupId) implements Step {}

        /**
         * Waits until the leader has removed this member, whose directory was lost, from the member list.
         *
         * @param reason why, as a human-readable sentence
         * @param leader the leader's own description
         */
        record Return(String reason, Description leader) implements Step {}

        /** Exits, because waiting does not help. */
        record Reject(String reason) implements Step {}
    }

    static Step decide(Self self, List<Response> responses) {
        List<Description> others = responses.stream()
                .map(Response::description)
                .flatMap(Stream::ofNullable)
                .toList();
        List<Description> admitted =
                others.stream().filter(Description::isAdmitted).toList();
        if (!admitted.isEmpty()) {
            return existing(self, admitted);
        }
        List<String> missing = responses.stream()
                .map(response -> missing(self, response))
                .flatMap(Optional::stream)
                .toList();
        if (!missing.isEmpty()) {
            String what = self.isOutdated()
                    ? "its data directory is an old copy, and no member with data answers: "
                    : "its data directory is empty, and it waits for all members: ";
            return new Step.Wait(what + String.join(", ", missing), self.groupId());
        }
        if (!self.isInitialMember() || self.directories().isEmpty()) {
            return new Step.Wait("no member that answers is part of an ensemble", self.groupId());
        }
        Map<MemberId, Long> directories = new HashMap<>(self.directories());
        others.forEach(other -> directories.putAll(other.directories()));
        return new Step.Begin(directories);
    }

    /** The highest feature level that all initial members support; the baseline if one of them has not responded. */
    static int commonLevel(int own, List<Response> responses) {
        return responses.stream()
                .map(Response::description)
                .mapToInt(other -> other == null ? FeatureLevel.BASELINE : other.knownFeatureLevel())
                .reduce(own, Math::min);
    }

    /** Why an ensemble cannot bootstrap with this member; empty when it can. */
    private static Optional<String> missing(Self self, Response response) {
        Description other = response.description();
        if (other == null) {
            return Optional.of("no answer from " + response.name());
        }
        if (!other.self().id().equals(response.asked().id())) {
            return Optional.of(response.name() + " is member " + other.self().id());
        }
        if (!other.isEmpty()) {
            return Optional.of(response.name() + " waits to be added to an ensemble that exists");
        }
        return other.groupId().equals(self.groupId())
                ? Optional.empty()
                : Optional.of(response.name() + " has other members in its settings, or a different restore.file");
    }

    /** Decides for the case that some members are already part of an ensemble. */
    private static Step existing(Self self, List<Description> admitted) {
        List<UUID> groups =
                admitted.stream().map(Description::groupId).distinct().toList();
        long ids = admitted.stream()
                .flatMap(other -> other.identity().affiliation().ensemble().stream())
                .distinct()
                .count();
        if (groups.size() > 1 || ids > 1) {
            return new Step.Wait(
                    "the members that answer are part of " + Math.max(groups.size(), ids) + " ensembles: "
                            + admitted.stream()
                                    .map(other -> other.identity().toString())
                                    .collect(Collectors.joining(", ")),
                    self.groupId());
        }
        Description newest = newest(admitted.stream()).orElseThrow();
        // Require the same group id: with changed settings, such as another backup, this member would bootstrap a
        // separate ensemble.
        Optional<Description> begun = admitted.stream()
                .filter(other -> other.groupId().equals(self.groupId()) && self.isIn(other.directories()))
                .findFirst();
        // Check whether this member ever had log entries: a copy of its data directory from before the first start has
        // the recorded random number, too.
        boolean hasHadLog = admitted.stream()
                .anyMatch(other -> other.committed().getOrDefault(self.member().id(), -1L) > 0);
        if (begun.isPresent()
                && !hasHadLog
                && isStillInitialMember(self.member().id(), newest)) {
            return new Step.Begin(begun.get().directories());
        }
        return newest(admitted.stream().filter(Description::leads))
                .map(leader -> existing(self, leader))
                .orElseGet(() -> new Step.Wait(
                        self.directory() + ", and the existing ensemble has no leader now to admit it",
                        groups.getFirst()));
    }

    /**
     * The member list is empty while the first member bootstraps. Afterwards it shows whether this initial member was
     * removed since.
     */
    private static boolean isStillInitialMember(MemberId id, Description newest) {
        Membership list = newest.membership();
        return list.voters().isEmpty()
                || (list.hasVoter(id) && !newest.admissions().containsKey(id));
    }

    /** The leader's description, if one of the responding members leads. */
    static Optional<Description> leader(List<Response> responses) {
        return newest(responses.stream()
                .map(Response::description)
                .flatMap(Stream::ofNullable)
                .filter(Description::leads));
    }

    private static Optional<Description> newest(Stream<Description> descriptions) {
        return descriptions.max(
                Comparator.comparingLong(description -> description.membership().index()));
    }

    /** Decides from the leader's member list, because others may not know yet that this member was added or removed. */
    private static Step existing(Self self, Description leader) {
        Member own = self.member();
        Membership list = leader.membership();
        Optional<Member> listed = list.find(own.id());
        if (!list.isSettled()) {
            return new Step.Wait("a change of members is under way", leader.groupId());
        }
        if (listed.isEmpty() || (self.directories().isEmpty() && !list.hasVoter(own.id()))) {
            return new Step.Join(new Introduction(
                    leader.groupId(), leader.identity().affiliation().ensemble(), list));
        }
        if (!listed.get().peerAddress().equals(own.peerAddress())) {
            return new Step.Reject("the ensemble has a member '" + own.id() + "' already, at "
                    + listed.get().peerAddress() + ": remove it first, or use another id");
        }
        return new Step.Return(
                self.directory() + ", but the ensemble has data and counts on it: grove members replace " + own.id()
                        + " " + own.peerAddress(),
                leader);
    }
}
