package io.grove.server.accidents;

import static io.grove.server.accidents.Majorities.with;
import static io.grove.server.accidents.Majorities.without;

import io.grove.ratis.RatisNode;
import io.grove.ratis.transport.PeerLine;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;

/**
 * Membership changes, and accidents with members that have missed them. The methods return whether the accident was
 * possible.
 *
 * @param ids supplies the id of a new member
 */
record MemberAccidents(Ensemble ensemble, Operator operator, Dice dice, Supplier<String> ids) {
    private static final int VOTERS_MAX = 5;
    private static final int LISTENERS_MAX = 2;
    private static final int REMOVED_KEPT = 2;

    /** Adds voters without a crash, until there are this many. */
    void growTo(int voters) {
        while (ensemble.voters().size() < voters) {
            operator.make(Change.add(ensemble, newcomer(), true), false);
        }
    }

    boolean add() {
        boolean asVoter = ensemble.voters().size() < VOTERS_MAX && dice.oneIn(2);
        if (!asVoter && ensemble.listeners().size() >= LISTENERS_MAX) {
            return false;
        }
        return make(Change.add(ensemble, newcomer(), asVoter));
    }

    boolean promote() {
        Optional<Machine> listener = dice.oneOf(ensemble.listeners());
        return ensemble.voters().size() < VOTERS_MAX
                && listener.isPresent()
                && make(Change.promote(ensemble, listener.get()));
    }

    boolean remove() {
        Optional<Machine> old = dice.oneOf(ensemble.voters().size() > 1 ? ensemble.members() : ensemble.listeners());
        return old.isPresent() && make(Change.remove(ensemble, old.get()));
    }

    boolean replace() {
        return make(Change.replace(ensemble, dice.oneOf(ensemble.members()).orElseThrow(), newcomer()));
    }

    private boolean make(Change change) {
        operator.make(change, !dice.oneIn(3));
        List<Machine> removed = removed();
        ensemble.crash(dice.someOf(removed, 2));
        removed.subList(0, Math.max(0, removed.size() - REMOVED_KEPT)).forEach(ensemble.site()::discard);
        return true;
    }

    private List<Machine> removed() {
        return without(ensemble.site().machines(), ensemble.members());
    }

    /** Returns a new machine, or a removed machine with its old id and an empty directory. */
    private Machine newcomer() {
        Machine machine = dice.oneOf(removed())
                .filter(_ -> dice.oneIn(3))
                .orElseGet(() -> ensemble.site().add(ids.get()));
        ensemble.crash(List.of(machine));
        Directories.delete(machine.directory());
        machine.configure(dice.someOf(ensemble.members(), 2), true);
        return machine;
    }

    /** Runs only a bare majority, with as many previously stopped members as possible. Removed members restart too. */
    boolean otherMajority() {
        List<Machine> members = dice.shuffled(ensemble.members());
        List<Machine> runningFirst = with(members.stream().filter(Machine::runs).toList(), members);
        List<Machine> majority = Majorities.of(ensemble.voters()).thinned(members, runningFirst);
        ensemble.runOnly(majority);
        ensemble.start(dice.someOf(removed(), 2));
        return true;
    }

    /** A snapshot chunk is redelivered long after its leader has lost its term. */
    boolean lateSnapshot() {
        Map<String, InstallSnapshotRequestProto> parts = ensemble.site().links().firstParts();
        for (Machine machine : dice.shuffled(ensemble.members())) {
            InstallSnapshotRequestProto part = parts.get(machine.id());
            long term = machine.log().map(log -> log.status().term()).orElse(-1L);
            if (part != null && part.getLeaderTerm() < term) {
                parts.remove(machine.id());
                ensemble.note(machine + " receives a part of a snapshot of term " + part.getLeaderTerm());
                deliver(part, machine);
                return true;
            }
        }
        return false;
    }

    private void deliver(InstallSnapshotRequestProto part, Machine to) {
        RatisNode sender = ensemble.leader().orElse(to).log().orElseThrow();
        int port = ensemble.site().hosts().raftPort();
        try (PeerLine line = new PeerLine(new InetSocketAddress(to.address(), port))) {
            line.handshake(sender.recognition(), to.memberId());
            ensemble.note("answer: " + line.install(part).getResult());
        } catch (IOException e) {
            ensemble.note("refused: " + e);
        }
    }
}
