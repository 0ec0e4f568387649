package io.grove.server.accidents;

import static io.grove.server.accidents.Majorities.with;
import static io.grove.server.accidents.Majorities.without;

import io.grove.api.v1.ClusterServiceGrpc;
import io.grove.api.v1.TransferLeadershipRequest;
import io.grove.ratis.RatisNode;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Makes membership changes as the docs describe, while some members are down and others crash. Used by one thread. */
final class Operator {
    /**
     * The longest wait for a new member list to reach the members chosen to receive it before a crash. A member may
     * never get the list, for example if the list omits it.
     */
    private static final Duration RECEIVE = Duration.ofMillis(300);

    private static final Duration BEFORE_REPEAT = Duration.ofMillis(300);

    private final Ensemble ensemble;
    private final Dice dice;
    private final Tally tally;

    Operator(Ensemble ensemble, Dice dice, Tally tally) {
        this.ensemble = ensemble;
        this.dice = dice;
        this.tally = tally;
    }

    /** Makes a change while some members are down; often others crash at one of its steps. */
    void make(Change change, boolean withCrash) {
        List<Machine> all = with(ensemble.members(), change.needed());
        List<Machine> mayBeAway = without(all, change.needed());
        // Members that are down tend to stay down, so that they miss several changes.
        List<Machine> away = mayBeAway.stream()
                .filter(machine -> machine.runs() ? dice.oneIn(6) : !dice.oneIn(4))
                .toList();
        List<Machine> present = change.majorities().thinned(all, dice.shuffled(away));
        ensemble.start(without(present, change.needed()));
        ensemble.crash(without(all, present));
        startNeeded(change);
        ensemble.settle();
        ensemble.mayExit().addAll(change.leaving());
        if (withCrash) {
            crashWithin(change, all);
        }
        finish(change);
        ensemble.mayExit().clear();
        ensemble.note("made: " + Site.text(ensemble.list()));
        tally.changed();
    }

    /** Starts the members that the change needs. A member that rejected a wrong directory gets an empty directory. */
    private void startNeeded(Change change) {
        for (Machine machine : change.needed()) {
            if (!machine.runs()) {
                if (change.majorities().lost().contains(machine)
                        && !machine.lastEnd().isEmpty()) {
                    ensemble.note("empty the folder of " + machine);
                    Directories.delete(machine.directory());
                }
                nameRunningMembers(machine);
                ensemble.start(List.of(machine));
            }
        }
    }

    /**
     * Ensures that the machine's settings name a running member, because a member without data finds the ensemble only
     * through them.
     */
    void nameRunningMembers(Machine machine) {
        List<Machine> running =
                ensemble.members().stream().filter(Machine::runs).toList();
        if (without(machine.named(), List.of(machine)).stream().noneMatch(running::contains)) {
            machine.configure(ensemble.members(), true);
        }
    }

    private void crashWithin(Change change, List<Machine> all) {
        List<Machine> mayReturn = without(all, change.givenUp());
        Trap.Plan plan = plan(change, all);
        ensemble.note(plan.toString());
        Links links = ensemble.site().links();
        ensemble.awaitList();
        Trap trap = new Trap(links, plan, ensemble.list().index());
        links.set(trap);
        try {
            Future<?> response = send(change.text(), change.command());
            ensemble.await(
                    Promise.CHANGES_ARE_MADE, () -> change.text() + " hangs", () -> trap.holds() || response.isDone());
            if (trap.holds() && ensemble.within(RECEIVE, trap::isSprung)) {
                tally.crashedWithin();
            }
            trap.spring();
        } finally {
            links.remove(trap);
        }
        ensemble.crash(all.stream()
                .filter(machine -> plan.victims().contains(machine.id()))
                .toList());
        List<Machine> mayStayAway =
                dice.oneIn(3) ? all : without(all, ensemble.site().running());
        List<Machine> returning = change.majorities().thinned(mayReturn, dice.shuffled(mayStayAway));
        ensemble.crash(without(all, returning));
        ensemble.start(without(returning, change.needed()));
        if (returning.containsAll(change.needed())) {
            startNeeded(change);
        }
        ensemble.awaitWrite();
    }

    private Trap.Plan plan(Change change, List<Machine> all) {
        List<Machine> running = all.stream().filter(Machine::runs).toList();
        List<Machine> leader = ensemble.leader().stream().toList();
        boolean fills = !ensemble.members().containsAll(change.needed());
        int list = fills ? dice.below(change.lists() + 1) : 1 + dice.below(change.lists());
        List<Machine> receivers = list == 0 ? change.needed() : dice.someOf(without(running, leader), 2);
        List<Machine> victims = switch (dice.below(5)) {
            case 0 -> leader;
            case 1 -> running;
            case 2 -> with(change.needed(), change.leaving());
            case 3 -> with(leader, dice.someOf(running, 2));
            default -> dice.oneOf(running).stream().toList();
        };
        return new Trap.Plan(list, ids(all), ids(receivers), ids(victims));
    }

    private static Set<String> ids(Collection<Machine> machines) {
        return machines.stream().map(Machine::id).collect(Collectors.toSet());
    }

    /** Checks the member list and repeats the command if needed, as the docs advise for an unknown outcome. */
    private void finish(Change change) {
        ensemble.await(Promise.CHANGES_ARE_MADE, () -> change.text() + " is not made", () -> {
            startNeeded(change);
            ensemble.awaitList();
            if (change.isMade().test(ensemble.list())) {
                return true;
            }
            Future<?> response = send(change.text(), change.command());
            ensemble.await(Promise.CHANGES_ARE_MADE, () -> change.text() + " hangs", response::isDone);
            if (!succeeded(response)) {
                boolean _ = ensemble.within(BEFORE_REPEAT, () -> false);
            }
            return false;
        });
    }

    /** Makes another voter the leader, if that succeeds at the first attempt. */
    void transferLeadership() {
        Future<?> response =
                send("transfer", cluster -> cluster.transferLeadership(TransferLeadershipRequest.getDefaultInstance()));
        ensemble.await(Promise.CHANGES_ARE_MADE, () -> "transfer hangs", response::isDone);
        var _ = succeeded(response);
    }

    private Future<?> send(String text, Function<ClusterServiceGrpc.ClusterServiceFutureStub, Future<?>> command) {
        while (true) {
            Optional<Machine> asked = dice.oneOf(ensemble.members().stream()
                    .filter(machine -> machine.isReady() && !ensemble.mayExit().contains(machine))
                    .toList());
            asked = asked.or(ensemble::leader);
            if (asked.flatMap(Machine::log).filter(RatisNode::isAdmitted).isPresent()) {
                ensemble.note("members " + text + ", at " + asked.get());
                return command.apply(
                        ClusterServiceGrpc.newFutureStub(asked.get().channel().orElseThrow()));
            }
            ensemble.awaitList();
        }
    }

    private boolean succeeded(Future<?> response) {
        try {
            response.get();
            return true;
        } catch (ExecutionException e) {
            ensemble.note("refused: " + e.getCause().getMessage());
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
