package io.grove.deploy.chaos;

import io.grove.Grove;
import io.grove.client.GroveAdmin;
import io.grove.deploy.chaos.environment.Equipment;
import io.grove.deploy.chaos.environment.Members;
import io.grove.deploy.chaos.environment.Network;
import io.grove.deploy.chaos.environment.Network.Drop;
import io.grove.deploy.chaos.environment.Recorder;
import io.grove.deploy.chaos.environment.Theme;
import io.grove.deploy.history.Entry.Life.What;
import io.grove.ensemble.Deadline;
import io.grove.ensemble.EnsembleException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Injects faults, and reverts them. For use by one thread. */
final class Nemesis {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int JUMP_SECONDS_MAX = 7200;
    /** A generous limit on the consecutive syncs of a member's exit, or of its start and the next election. */
    private static final int RESTART_SYNCS_MAX = 50;

    private final Members members;
    private final Equipment equipment;
    private final Random random;
    private final Reshuffle reshuffle;
    private final Flapping flapping;
    private final Crashes crashes;
    private final PartialFaults partial;
    private final SlowCatchUp catchUp;
    private final SlowDisks slowDisks;
    private final Transfers transfers;

    Nemesis(Members members, Equipment equipment, Random random) {
        this.reshuffle = new Reshuffle(members, equipment, random);
        this.flapping = new Flapping(members, equipment, random);
        this.crashes = new Crashes(members, equipment, random);
        this.partial = new PartialFaults(members, equipment, random);
        this.catchUp = new SlowCatchUp(members, equipment, random);
        this.slowDisks = new SlowDisks(members, equipment, random);
        this.transfers = new Transfers(members, random);
        this.members = members;
        this.equipment = equipment;
        this.random = random;
    }

    /** Reverts a fault. */
    @FunctionalInterface
    interface Cure {
        void run() throws EnsembleException, InterruptedException;
    }

    /**
     * A fault.
     *
     * @param theme its kind
     * @param what description of the fault
     * @param impaired a set of members such that all the others can still exchange and sync log entries; all members if
     *     there is no such set
     * @param transfer the time for the data that the majority needs to cross a slow link
     * @param syncTime how long the fault delays each sync of the slowest disk
     * @param cure reverts it
     */
    record Harm(Theme theme, String what, List<String> impaired, Duration transfer, Duration syncTime, Cure cure) {
        /** Copies the list. */
        Harm {
            impaired = List.copyOf(impaired);
        }

        /** A fault that slows no disk. */
        Harm(Theme theme, String what, List<String> impaired, Duration transfer, Cure cure) {
            this(theme, what, impaired, transfer, Duration.ZERO, cure);
        }

        /** A fault that slows no disk, and causes no slow transfer. */
        Harm(Theme theme, String what, List<String> impaired, Cure cure) {
            this(theme, what, impaired, Duration.ZERO, cure);
        }
    }

    /** Injects a fault of this kind. */
    Harm inject(Theme theme, Recorder recorder, List<Worker> workers)
            throws EnsembleException, InterruptedException, TimeoutException {
        return switch (theme) {
            case SLOW_DISK -> slowDisks.begin();
            case KILL -> kill();
            case POWER -> power();
            case CRASH -> crashes.crashWhileStarting();
            case PAUSE -> pause();
            case TRANSFER -> transfers.begin();
            case PARTITION -> partition();
            case LOSS -> loss();
            case CONNECTIONS -> partial.dropConnections();
            case MTU -> partial.dropLargePackets();
            case BANDWIDTH -> partial.limitBandwidth();
            case LINK -> partial.cutFollowers();
            case CLOCK -> clock();
            case DISK -> disk();
            case STALL -> stall();
            case LEADER_STALL -> partial.stallLeader();
            case CATCH_UP -> catchUp.begin();
            case FLAP -> flapping.flap();
            case RESTART -> restart();
            case SESSION -> session(recorder, workers);
            case MEMBERS -> reshuffle.begin(recorder);
            case MIXED -> throw new IllegalArgumentException("not a fault by itself");
        };
    }

    /** How long the slowest disk's syncs are delayed now. Any thread may ask. */
    Duration syncTime() {
        return slowDisks.syncTime();
    }

    private List<String> shuffled() {
        List<String> ids = new ArrayList<>(members.ids());
        Collections.shuffle(ids, random);
        return ids;
    }

    private String any() {
        return shuffled().getFirst();
    }

    private int majority() {
        return members.ids().size() / 2 + 1;
    }

    private Harm kill() throws InterruptedException {
        List<String> victims = switch (random.nextInt(5)) {
            case 0 -> members.ids();
            case 1 -> shuffled().subList(0, majority());
            case 2 -> List.of(any());
            default -> List.of(members.leader());
        };
        members.kill(victims);
        return new Harm(Theme.KILL, "killed " + victims, victims, () -> members.start(victims));
    }

    private Harm power() throws EnsembleException, InterruptedException {
        List<String> victims = switch (random.nextInt(4)) {
            case 0 -> List.of(members.leader());
            case 1 -> shuffled().subList(0, majority());
            default -> members.ids();
        };
        crashes.cutPower(victims);
        return new Harm(Theme.POWER, "power cut at " + victims, victims, () -> members.start(victims));
    }

    private Harm pause() throws EnsembleException, InterruptedException {
        List<String> victims = switch (random.nextInt(5)) {
            case 0 -> shuffled().subList(0, majority());
            case 1, 2 -> List.of(any());
            default -> List.of(members.leader());
        };
        for (String id : victims) {
            members.pause(id);
        }
        return new Harm(Theme.PAUSE, "paused " + victims, victims, () -> {
            for (String id : victims) {
                members.resume(id);
            }
        });
    }

    private Harm partition() throws EnsembleException {
        List<String> ids = shuffled();
        String leader = members.leader();
        List<String> rest = ids.stream().filter(id -> !id.equals(leader)).toList();
        return switch (random.nextInt(7)) {
            case 0 ->
                drop(
                        "the leader " + leader + " from the others",
                        List.of(leader),
                        Network.between(List.of(leader), rest));
            case 1 -> {
                List<String> all = new ArrayList<>(rest);
                all.add(Network.CLIENTS);
                yield drop(
                        "the leader " + leader + " from everybody",
                        List.of(leader),
                        Network.between(List.of(leader), all));
            }
            case 2 -> {
                List<String> some = ids.subList(0, majority());
                List<String> others = ids.subList(majority(), ids.size());
                yield drop(some + " from " + others, others, Network.between(some, others));
            }
            case 3 -> drop("one way, " + leader + " to " + rest, List.of(leader), oneWay(List.of(leader), rest));
            case 4 -> drop("one way, " + rest + " to " + leader, List.of(leader), oneWay(rest, List.of(leader)));
            case 5 ->
                ids.size() > 3
                        ? drop("a ring of " + ids, ids, Network.ring(ids))
                        : drop(
                                rest.toString(),
                                rest.subList(0, 1),
                                Network.between(rest.subList(0, 1), rest.subList(1, 2)));
            default ->
                drop(
                        "clients from " + ids.getFirst(),
                        ids.subList(0, 1),
                        Network.between(List.of(Network.CLIENTS), List.of(ids.getFirst())));
        };
    }

    private static List<Drop> oneWay(List<String> some, List<String> others) {
        return some.stream()
                .flatMap(from -> others.stream().map(to -> new Drop(from, to, 100)))
                .toList();
    }

    private Harm drop(String what, List<String> impaired, List<Drop> drops) throws EnsembleException {
        Network network = equipment.network();
        network.add(drops);
        return new Harm(Theme.PARTITION, "cut " + what, impaired, () -> network.remove(drops));
    }

    private Harm loss() throws EnsembleException {
        int percent = 5 + random.nextInt(35);
        List<Drop> drops = new ArrayList<>();
        List<String> ids = members.ids();
        List<String> ends = new ArrayList<>(ids);
        if (random.nextBoolean()) {
            ends.add(Network.CLIENTS);
        }
        for (Drop pair : Network.between(ids, ends)) {
            if (!pair.from().equals(pair.to())) {
                drops.add(new Drop(pair.from(), pair.to(), percent));
            }
        }
        equipment.network().add(drops);
        return new Harm(
                Theme.LOSS,
                percent + " % of all packets lost among " + ends,
                ids,
                () -> equipment.network().remove(drops));
    }

    /** The clock keeps its new time until the next jump. */
    private Harm clock() throws EnsembleException {
        List<String> ids =
                shuffled().subList(0, 1 + random.nextInt(members.ids().size()));
        List<String> jumps = new ArrayList<>();
        for (String id : ids) {
            int ahead = random.nextInt(2 * JUMP_SECONDS_MAX) - JUMP_SECONDS_MAX;
            equipment.clocks().set(id, ahead);
            jumps.add(id + " to %+d s".formatted(ahead));
        }
        return new Harm(Theme.CLOCK, "clocks: " + jumps, List.of(), () -> {});
    }

    private Harm stall() throws EnsembleException {
        List<String> victims = switch (random.nextInt(5)) {
            case 0 -> shuffled().subList(0, majority());
            case 1 -> List.of(any());
            default -> List.of(members.leader());
        };
        for (String id : victims) {
            equipment.disks().freeze(id);
        }
        return new Harm(
                Theme.STALL, "stalled disk at " + victims, victims, () -> victims.forEach(equipment.disks()::thaw));
    }

    private Harm disk() throws EnsembleException {
        List<String> victims =
                random.nextInt(4) == 0 ? members.ids() : List.of(random.nextBoolean() ? any() : members.leader());
        for (String id : victims) {
            equipment.disks().fill(id);
        }
        return new Harm(Theme.DISK, "full disk at " + victims, victims, () -> {
            for (String id : victims) {
                equipment.disks().free(id);
            }
        });
    }

    private Harm restart() throws EnsembleException, InterruptedException, TimeoutException {
        List<String> ids = shuffled();
        Duration syncs = syncTime().multipliedBy(RESTART_SYNCS_MAX);
        for (String id : ids) {
            members.restart(id, syncs);
            members.awaitReady(Deadline.after(TIMEOUT.plus(syncs)));
        }
        return new Harm(Theme.RESTART, "restarted " + ids, ids, () -> {});
    }

    private Harm session(Recorder recorder, List<Worker> workers) throws InterruptedException, TimeoutException {
        List<Worker> order = new ArrayList<>(workers);
        Collections.shuffle(order, random);
        RecordingClient victim = Deadline.after(TIMEOUT)
                .awaitValue(
                        "a session to kill",
                        () -> order.stream()
                                .map(Worker::client)
                                .filter(client -> client != null && !client.isOver())
                                .findFirst());
        kill(victim, recorder);
        String what = "killed session " + victim.sessionId() + " of " + victim.name();
        return new Harm(Theme.SESSION, what, List.of(), () -> {});
    }

    private void kill(RecordingClient victim, Recorder recorder) throws InterruptedException {
        recorder.lifecycle("administrator", victim.sessionId(), What.KILLING, 0);
        try (GroveAdmin admin = Grove.admin(members.clientConfig())) {
            long zxid = admin.killSessionNow(victim.sessionId()).get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            recorder.lifecycle("administrator", victim.sessionId(), What.KILLED, zxid);
        } catch (ExecutionException | TimeoutException e) {
            // The kill is not confirmed: the session was already closed, or the request may still take effect later.
        }
    }

    static @Nullable Theme theme(String word) {
        for (Theme theme : Theme.values()) {
            if (theme.word().equals(word)) {
                return theme;
            }
        }
        return null;
    }
}
