package io.grove.server.members;

import io.grove.ratis.directory.MemberDirectory;
import io.grove.replication.Affiliation;
import io.grove.replication.EnsembleId;
import io.grove.replication.Member;
import io.grove.replication.Membership;
import io.grove.replication.Recognition;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the {@link AffiliationRules} while a member runs, and maintains a file that lists the members that the
 * settings do not name. It queries the other members only while the ensemble has no id, and after an ensemble id
 * mismatch. Used by one thread, which may block on the network and the disk.
 */
public final class AffiliationMonitor {
    /** Time between two calls of {@link #tick}. */
    public static final long PERIOD_MS = 500;

    // The logger's name differs from the class name, because operators already know it.
    private static final Logger LOG = LoggerFactory.getLogger(AffiliationMonitor.class);

    private final Newcomer.Rules rules;
    private final MemberAdministration administration;
    private final MemberDirectory directory;
    private final Recognition recognition;
    private final MemberCalls calls;
    private final Consumer<String> rejected;
    /**
     * Whether to write the file that lists the members missing from the settings. A joining member never bootstraps an
     * ensemble, so it needs none, but still reads one left from earlier settings.
     */
    private final boolean keepsNote;

    private @Nullable List<Member> noted;

    /** The member list at the last check that left nothing to do. */
    private @Nullable Membership checked;

    private long mismatches;
    private boolean isIdLogged;
    private boolean isRejected;

    /**
     * Creates the monitor.
     *
     * @param administration describes this member
     * @param rejected called at most once, with the reason, when the data directory belongs to another ensemble
     */
    public AffiliationMonitor(
            Newcomer.Rules rules,
            MemberAdministration administration,
            MemberDirectory directory,
            Recognition recognition,
            MemberCalls calls,
            Consumer<String> rejected) {
        this.rules = rules;
        this.administration = administration;
        this.directory = directory;
        this.recognition = recognition;
        this.calls = calls;
        this.rejected = rejected;
        this.keepsNote = rules.entry() != Newcomer.Entry.JOIN
                || Files.exists(directory.note().file());
    }

    /** Runs the periodic checks. */
    public void tick() {
        if (recognition.mismatches() == mismatches
                && administration.membership().equals(checked)) {
            return;
        }
        Description self = administration.describe();
        if (isRejected || !self.isAdmitted() || self.membership().voters().isEmpty()) {
            return;
        }
        note(self);
        long before = mismatches;
        mismatches = recognition.mismatches();
        Optional<EnsembleId> id = self.identity().affiliation().ensemble();
        if (id.isPresent() && !isIdLogged) {
            isIdLogged = true;
            LOG.info("event=ensemble_id id={}", id.get());
        }
        if (id.isPresent() && mismatches == before) {
            checked = self.membership();
            return;
        }
        List<Description> responses = queryMembers(self);
        Optional<String> rejection = AffiliationRules.rejection(self, responses);
        if (rejection.isPresent()) {
            isRejected = true;
            rejected.accept(rejection.get());
        } else if (id.isEmpty()) {
            record(self, AffiliationRules.next(self, responses, EnsembleId::random));
        }
    }

    private void record(Description self, Affiliation next) {
        if (!next.equals(self.identity().affiliation())) {
            directory.affiliate(next);
        }
    }

    /**
     * Updates the file that lists the members missing from the settings. Ignores a member list without this member, and
     * the intermediate lists that a joining member replays.
     */
    private void note(Description self) {
        Membership list = self.membership();
        if (!keepsNote || !list.contains(self.self().id())) {
            return;
        }
        List<Member> unnamed = others(self, list.all())
                .filter(member ->
                        rules.named().stream().noneMatch(named -> named.id().equals(member.id())))
                .toList();
        if (!unnamed.equals(noted) && (list.isSettled() || !unnamed.isEmpty())) {
            directory.writeNote(unnamed);
            noted = unnamed;
        }
    }

    private List<Description> queryMembers(Description self) {
        List<CompletableFuture<Optional<Description>>> requests = others(
                        self,
                        Stream.of(self.membership().all(), rules.named().stream(), recognition.callers().stream())
                                .flatMap(members -> members))
                .map(Member::peerAddress)
                .distinct()
                .map(address -> calls.describe(address).thenApply(Optional::of).exceptionally(none -> Optional.empty()))
                .toList();
        return requests.stream()
                .map(CompletableFuture::join)
                .flatMap(Optional::stream)
                .toList();
    }

    private static Stream<Member> others(Description self, Stream<Member> members) {
        return members.filter(member -> !member.id().equals(self.self().id()));
    }
}
