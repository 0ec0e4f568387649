package io.grove.deploy.chaos;

import io.grove.Grove;
import io.grove.client.ChangeOptions;
import io.grove.client.GroveAdmin;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.MemberDescription;
import io.grove.client.NewMember;
import io.grove.deploy.chaos.environment.Equipment;
import io.grove.deploy.chaos.environment.Members;
import io.grove.deploy.chaos.environment.Recorder;
import io.grove.deploy.chaos.environment.Theme;
import io.grove.deploy.history.Invariant;
import io.grove.ensemble.Deadline;
import io.grove.ensemble.EnsembleException;
import io.grove.ensemble.MemberPorts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Changes the membership, or the leader, while clients work. A change continues while other faults are injected, which
 * may make it fail; at the end the ensemble is asked for its members. For use by one thread.
 */
final class Reshuffle {
    private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(90);
    private static final ChangeOptions OPTIONS = new ChangeOptions(Duration.ofSeconds(45), false);

    private final Members members;
    private final Random random;
    private final List<MemberPorts> everybody;
    private final int size;
    private @Nullable String listener;

    Reshuffle(Members members, Equipment equipment, Random random) {
        this.members = members;
        this.random = random;
        this.everybody = equipment.everybody();
        this.size = equipment.initialMembers().members().size();
    }

    /** Requests a change. */
    private interface Order extends Function<GroveAdmin, CompletableFuture<List<MemberDescription>>> {}

    /**
     * A change of the membership or the leader.
     *
     * @param what human-readable description
     * @param joiner the member that must be started for it
     * @param order requests it
     */
    private record Change(String what, Optional<MemberPorts> joiner, Order order) {
        Change(String what, Order order) {
            this(what, Optional.empty(), order);
        }
    }

    /** Starts a change; reverting the fault waits for the change to finish. */
    Nemesis.Harm begin(Recorder recorder) {
        Change change = choose();
        CompletableFuture<List<MemberDescription>> outcome = new CompletableFuture<>();
        Thread thread = new Thread(() -> make(change, outcome), "reshuffle");
        thread.setDaemon(true);
        thread.start();
        return new Nemesis.Harm(Theme.MEMBERS, change.what(), members.ids(), () -> settle(change, outcome, recorder));
    }

    private Change choose() {
        List<String> ids = new ArrayList<>(members.ids());
        Collections.shuffle(ids, random);
        String any = ids.getFirst();
        String without = listener;
        if (without != null) {
            // While there is a listener, no voter is removed, so that enough voters remain.
            return random.nextBoolean()
                    ? new Change("promote " + without, admin -> admin.promoteMember(without, OPTIONS))
                    : new Change("remove " + without, admin -> admin.removeMember(without, OPTIONS));
        }
        if (ids.size() > size) {
            return new Change("remove " + any, admin -> admin.removeMember(any, OPTIONS));
        }
        MemberPorts spare = everybody.stream()
                .filter(member -> !ids.contains(member.id()))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("all belong already"));
        return withSpare(any, spare);
    }

    private Change withSpare(String any, MemberPorts spare) {
        NewMember named = NewMember.at(spare.peerAddress());
        Optional<MemberPorts> joiner = Optional.of(spare);
        return switch (random.nextInt(5)) {
            case 0 -> new Change("lead " + any, admin -> lead(admin, any));
            case 1 -> new Change("listen " + spare.id(), joiner, admin -> admin.addMember(named, false, OPTIONS));
            case 2 -> new Change("add " + spare.id(), joiner, admin -> admin.addMember(named, true, OPTIONS));
            default ->
                new Change(
                        "replace " + any + " by " + spare.id(),
                        joiner,
                        admin -> admin.replaceMember(any, named, OPTIONS));
        };
    }

    private static CompletableFuture<List<MemberDescription>> lead(GroveAdmin admin, String heir) {
        return admin.transferLeadership(heir).thenCompose(leader -> admin.members());
    }

    private void make(Change change, CompletableFuture<List<MemberDescription>> outcome) {
        try (GroveAdmin admin = Grove.admin(members.clientConfig())) {
            if (change.joiner().isPresent()) {
                members.join(change.joiner().get(), Deadline.after(JOIN_TIMEOUT));
            }
            outcome.complete(change.order().apply(admin).get());
        } catch (ExecutionException e) {
            outcome.completeExceptionally(e.getCause());
        } catch (EnsembleException | TimeoutException | InterruptedException | RuntimeException e) {
            outcome.completeExceptionally(e);
        }
    }

    private void settle(Change change, CompletableFuture<List<MemberDescription>> outcome, Recorder recorder)
            throws InterruptedException {
        try {
            List<MemberDescription> now = whoBelongs(outcome);
            listener = now.stream()
                    .filter(member -> !member.isVoter())
                    .map(MemberDescription::id)
                    .findFirst()
                    .orElse(null);
            Set<String> belonging = now.stream().map(MemberDescription::id).collect(Collectors.toSet());
            members.settle(belonging, recorder);
        } catch (TimeoutException e) {
            recorder.trouble(Invariant.MEMBERS_CATCH_UP, change.what() + ": " + e.getMessage());
        }
    }

    private List<MemberDescription> whoBelongs(CompletableFuture<List<MemberDescription>> change)
            throws InterruptedException, TimeoutException {
        Duration longest = members.clientConfig().requestTimeout().plus(JOIN_TIMEOUT);
        try {
            return change.get(longest.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException rejectedOrUnknown) {
            try (GroveAdmin admin = Grove.admin(members.clientConfig())) {
                return Deadline.after(SETTLE_TIMEOUT).awaitValue("who belongs", () -> settled(admin));
            }
        }
    }

    /**
     * Probes with a leadership transfer. A change in progress blocks any other change, so a successful probe shows that
     * the previous change is over.
     */
    private static Optional<List<MemberDescription>> settled(GroveAdmin admin) {
        try {
            String _ = admin.transferLeadership("")
                    .handle(Reshuffle::requireSettled)
                    .join();
            return Optional.of(admin.members().join())
                    .filter(all -> all.stream().allMatch(member -> member.lag().isPresent()));
        } catch (CompletionException e) {
            return Optional.empty();
        }
    }

    private static String requireSettled(@Nullable String leader, @Nullable Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof GroveException rejection && rejection.reason() != Reason.MEMBER_NOT_READY) {
            throw rejection;
        }
        return leader == null ? "" : leader;
    }
}
