package io.grove.migration.stop;

import io.grove.migration.config.Voters;
import io.grove.migration.remote.Instruction;
import io.grove.server.time.Ticker;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Follows the instructions of a move in the operator's place. It decides only when to stop a server. Whether Grove may
 * serve is decided by the same proof as in a move by hand, which never relies on a stop command's exit code.
 *
 * <p>The observers and the spare voters stop first. That is a trial of the stop command while clients still have
 * service: it must succeed, and the servers must stay stopped. After that, each stop begins as soon as the one before
 * has been seen, even if its command is still running.
 */
public final class AutomaticSwitch implements AutoCloseable {
    /** How long stopped servers are watched for a restart. */
    static final Duration RESTART_WATCH = Duration.ofSeconds(5);

    /** How long an obstacle may last while ZooKeeper serves. A server that starts or stops is silent for a moment. */
    static final Duration OBSTACLE_MAX = Duration.ofSeconds(10);

    /** How long a server may take to stop after its command has failed, as when the stop broke an SSH connection. */
    static final Duration AFTER_FAILED_COMMAND = Duration.ofSeconds(1);

    private static final long POLL_MS = 100;

    private final Servers zookeeper;
    private final Stopper stopper;
    private final Duration timeout;
    private final Ticker ticker;
    private final Consumer<String> progress;
    private final List<Stop> stops = new CopyOnWriteArrayList<>();
    private final Map<Voters.Server, Boolean> isInQuorum = new HashMap<>();
    private final CountDownLatch cancelled = new CountDownLatch(1);

    /** Whether a server that ZooKeeper needs for its quorum is being stopped, or has stopped. */
    private boolean isOutage;

    private long outageNanos;
    private long lastStopNanos;
    private long lastWithoutObstacleNanos;

    /** What is known about ZooKeeper's servers. */
    interface Servers {
        Instruction instruction();

        List<Voters.Server> voters();

        List<Voters.Server> observers();

        /** Whether the server is known to have stopped. */
        boolean hasStopped(Voters.Server server);

        /** Whether the server responds. */
        boolean runs(Voters.Server server);

        /** Asks the server whether it is part of the quorum; empty if it does not answer. */
        Optional<Boolean> isInQuorum(Voters.Server server);

        void close();
    }

    /** Starts the command that stops a server. */
    interface Stopper {
        /** {@code isSpare} tells whether ZooKeeper keeps serving without the server. */
        Run start(Voters.Server server, boolean isSpare) throws IOException;
    }

    /** One run of the stop command. */
    interface Run {
        /** Empty while the command is running. */
        OptionalInt exitCode();

        /** Kills the command if it is still running. */
        void close();
    }

    /** The stop of one server. */
    private static final class Stop {
        final Voters.Server server;
        final Run run;
        long deadlineNanos;
        boolean isVerified;

        Stop(Voters.Server server, Run run, long deadlineNanos) {
            this.server = server;
            this.run = run;
            this.deadlineNanos = deadlineNanos;
        }

        boolean hasSucceeded() {
            return run.exitCode().equals(OptionalInt.of(0));
        }

        boolean hasFailed() {
            return run.exitCode().orElse(0) != 0;
        }
    }

    /** {@code timeout} limits the stop of each server. */
    AutomaticSwitch(Servers zookeeper, Stopper stopper, Duration timeout, Ticker ticker, Consumer<String> progress) {
        this.zookeeper = zookeeper;
        this.stopper = stopper;
        this.timeout = timeout;
        this.ticker = ticker;
        this.progress = progress;
        lastWithoutObstacleNanos = ticker.nanos();
    }

    /**
     * Takes the next step if it is due. Call it several times a second until Grove serves.
     *
     * @param isGroveReady whether Grove has just confirmed, without delay, that it has all changes so far
     * @throws IOException if a stop has failed, or if the move cannot finish
     */
    public void advance(boolean isGroveReady) throws IOException {
        if (cancelled.getCount() == 0) {
            throw new IOException("the command was interrupted");
        }
        for (Stop stop : stops) {
            verify(stop);
        }
        if (stops.stream().anyMatch(stop -> !stop.isVerified) || !(isGroveReady || isOutage)) {
            lastWithoutObstacleNanos = ticker.nanos();
            return;
        }
        Instruction instruction = zookeeper.instruction();
        Optional<String> obstacle = obstacle(instruction);
        if (obstacle.isPresent()) {
            boolean isUrgent = isOutage || (!stops.isEmpty() && instruction.isObstacleInOutage());
            if (isUrgent || hasPassed(lastWithoutObstacleNanos, OBSTACLE_MAX)) {
                throw new IOException(obstacle.get());
            }
            return;
        }
        lastWithoutObstacleNanos = ticker.nanos();
        if (isOutage) {
            stop(instruction.servers());
        } else if (!instruction.servers().isEmpty()) {
            advanceWhileServing(instruction);
        }
    }

    /** Why the switch cannot continue; empty if it can, or if it only has to wait. */
    private Optional<String> obstacle(Instruction instruction) {
        if (instruction.isObstacle()) {
            return Optional.of(instruction.text());
        }
        if (isOutage) {
            return Optional.empty();
        }
        if (!instruction.isStop()
                && !stops.isEmpty()
                && zookeeper.voters().stream().anyMatch(zookeeper::runs)) {
            return Optional.of("the command has found no leader to follow since it stopped the spare servers");
        }
        // The spare servers are counted among those that run, so the quorum needs all the others.
        return instruction.servers().stream()
                .filter(server ->
                        !instruction.spare().isEmpty() && !instruction.spare().contains(server))
                .filter(this::isOutsideQuorum)
                .findFirst()
                .map(server -> server + " runs, but is not part of ZooKeeper's quorum. Repair it, or stop it and"
                        + " repeat the command with --stopped " + server.number());
    }

    /** The last answer counts, because a server that cannot join the quorum closes its connections at each attempt. */
    private boolean isOutsideQuorum(Voters.Server server) {
        zookeeper.isInQuorum(server).ifPresent(answer -> isInQuorum.put(server, answer));
        return !isInQuorum.getOrDefault(server, true);
    }

    private void advanceWhileServing(Instruction instruction) throws IOException {
        List<Voters.Server> spare = Stream.concat(
                        zookeeper.observers().stream().filter(zookeeper::runs), instruction.spare().stream())
                .toList();
        if (!spare.isEmpty()) {
            stop(spare);
        } else if (stops.isEmpty() || hasPassed(lastStopNanos, RESTART_WATCH)) {
            if (stops.isEmpty()) {
                progress.accept("no server is spare, so there is no trial of the stop command");
            }
            isOutage = true;
            outageNanos = ticker.nanos();
            progress.accept("the switch begins: clients have no service from the next stop until Grove serves");
            stop(instruction.servers());
        }
    }

    private void stop(List<Voters.Server> servers) throws IOException {
        for (Voters.Server server : servers) {
            if (stops.stream().anyMatch(stop -> stop.server.equals(server))) {
                throw restarted(server);
            }
            progress.accept("stopping " + server);
            stops.add(new Stop(server, stopper.start(server, !isOutage), ticker.nanos() + timeout.toNanos()));
        }
    }

    private void verify(Stop stop) throws IOException {
        if (stop.isVerified) {
            if (zookeeper.runs(stop.server)) {
                throw restarted(stop.server);
            }
            return;
        }
        boolean hasStopped = zookeeper.hasStopped(stop.server);
        if (hasStopped && (isOutage || stop.hasSucceeded())) {
            stop.isVerified = true;
            lastStopNanos = ticker.nanos();
        } else if (ticker.nanos() - stop.deadlineNanos > 0) {
            throw new IOException(describe(stop) + (hasStopped ? "" : ", and the server was not seen to stop"));
        } else if (stop.hasFailed()) {
            stop.deadlineNanos = Math.min(stop.deadlineNanos, ticker.nanos() + AFTER_FAILED_COMMAND.toNanos());
        }
    }

    private static String describe(Stop stop) {
        OptionalInt exitCode = stop.run.exitCode();
        return "the stop command for " + stop.server
                + (exitCode.isEmpty()
                        ? " did not finish within --stop-timeout"
                        : " exited with code " + exitCode.getAsInt());
    }

    private static IOException restarted(Voters.Server server) {
        return new IOException(server + " is running again after its stop. Keep its supervisor, such as systemd or a"
                + " StatefulSet, from restarting it");
    }

    private boolean hasPassed(long sinceNanos, Duration time) {
        return ticker.nanos() - sinceNanos >= time.toNanos();
    }

    /** Advice for the operator after a failure; empty if no stop command has run. */
    public Optional<String> recovery() {
        if (stops.isEmpty()) {
            return Optional.empty();
        }
        List<Voters.Server> tried = stops.stream().map(stop -> stop.server).toList();
        List<Voters.Server> absent = Stream.concat(tried.stream(), zookeeper.voters().stream())
                .distinct()
                .filter(server -> !zookeeper.runs(server))
                .toList();
        return Optional.of("The stop command has run for the servers " + numbers(tried)
                + (absent.isEmpty()
                        ? ". All servers responded a moment ago"
                        : ". The servers " + numbers(absent)
                                + " do not respond now, and others may still be stopping"));
    }

    private static List<Long> numbers(List<Voters.Server> servers) {
        return servers.stream().map(Voters.Server::number).sorted().toList();
    }

    /** Reports the length of the outage. Call it as soon as Grove serves. */
    public void reportOutage() {
        if (isOutage) {
            progress.accept(
                    "the switch took %,d ms".formatted(TimeUnit.NANOSECONDS.toMillis(ticker.nanos() - outageNanos)));
        }
    }

    /**
     * After the fencing, waits for the last commands, and watches for a server that has started before its fence.
     *
     * @return the servers that are running again
     */
    public List<Voters.Server> finish() throws InterruptedException {
        long beganNanos = ticker.nanos();
        while (!hasPassed(beganNanos, RESTART_WATCH) || isAnyCommandDue()) {
            if (cancelled.await(POLL_MS, TimeUnit.MILLISECONDS)) {
                break;
            }
            List<Voters.Server> running = running();
            if (!running.isEmpty()) {
                return running;
            }
        }
        for (Stop stop : stops) {
            if (!stop.hasSucceeded()) {
                progress.accept("warning: " + describe(stop));
            }
        }
        for (Voters.Server observer : zookeeper.observers()) {
            if (!zookeeper.hasStopped(observer)) {
                progress.accept("warning: the observer " + observer + " was not seen to stop. If ZooKeeper runs there,"
                        + " stop it");
            }
        }
        return List.of();
    }

    private boolean isAnyCommandDue() {
        return stops.stream()
                .anyMatch(stop -> stop.run.exitCode().isEmpty() && ticker.nanos() - stop.deadlineNanos <= 0);
    }

    private List<Voters.Server> running() {
        return stops.stream().map(stop -> stop.server).filter(zookeeper::runs).toList();
    }

    /**
     * Starts no more commands, and kills those that are still running, so that none stops a server that the operator
     * restarts. Any thread may call this.
     */
    public void cancel() {
        cancelled.countDown();
        stops.forEach(stop -> stop.run.close());
    }

    @Override
    public void close() {
        cancel();
        zookeeper.close();
    }
}
