package io.grove.ensemble;

import static io.grove.ensemble.Deadline.seconds;

import io.grove.api.internal.health.InitialMembers;
import io.grove.api.internal.net.FreePorts;
import io.grove.client.MemberStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * An ensemble of member processes on this machine, each started by the launcher as {@code grove server}. {@link #join}
 * and {@link #forget} only start and stop the processes of members; the caller has to change the membership in the
 * ensemble itself. Thread-safe, but only one thread at a time should start and stop members.
 */
public final class LocalEnsemble implements AutoCloseable {
    private static final Duration LIVENESS_CHECK = Duration.ofMillis(500);
    private static final Duration START_STILL_MAX = Duration.ofSeconds(60);
    private static final Duration START_REPORT = Duration.ofSeconds(10);

    private volatile EnsembleLayout layout;
    private final Launcher launcher;
    private final List<String> extraFlags;
    private final MemberEnvironment environment;
    private final DirectoryLock lock;
    private final Map<String, ChildProcess> processes = new ConcurrentHashMap<>();
    private final Set<String> joined = ConcurrentHashMap.newKeySet();
    private final MemberSurvey survey;
    private boolean stopped;

    private LocalEnsemble(
            EnsembleLayout layout,
            Launcher launcher,
            List<String> extraFlags,
            MemberEnvironment environment,
            DirectoryLock lock) {
        this.layout = layout;
        this.launcher = launcher;
        this.extraFlags = List.copyOf(extraFlags);
        this.environment = environment;
        this.lock = lock;
        this.survey = new MemberSurvey(this::layout);
    }

    /**
     * The common state of all members at the same zxid.
     *
     * @param zxid the zxid
     * @param digest the digest of the state at that zxid
     */
    public record Agreement(long zxid, String digest) {}

    /**
     * Locks the directory; starts nothing yet.
     *
     * @param extraFlags flags for all members, in addition to those of the layout
     */
    public static LocalEnsemble at(EnsembleLayout layout, Launcher launcher, List<String> extraFlags)
            throws EnsembleException {
        return at(layout, launcher, extraFlags, MemberEnvironment.NONE);
    }

    /** Locks the directory; starts nothing yet. Each member will run in the given environment. */
    public static LocalEnsemble at(
            EnsembleLayout layout, Launcher launcher, List<String> extraFlags, MemberEnvironment environment)
            throws EnsembleException {
        return new LocalEnsemble(layout, launcher, extraFlags, environment, DirectoryLock.of(layout.directory()));
    }

    /** The current layout. */
    public EnsembleLayout layout() {
        return layout;
    }

    /** The launcher for the members, and for other commands. */
    public Launcher launcher() {
        return launcher;
    }

    /** Throws an exception when a port that a member needs is in use. */
    public void requireFreePorts() throws EnsembleException {
        for (MemberPorts member : layout.members()) {
            for (int port : member.all()) {
                if (!FreePorts.isFree(port)) {
                    throw new EnsembleException("port " + port + ", which " + member.id()
                            + " needs, is in use: is another ensemble running? (--base-port)");
                }
            }
        }
    }

    /** Starts all members. */
    public void startAll() throws EnsembleException {
        for (String id : layout.ids()) {
            start(id);
        }
    }

    /** Starts a member that is not running. */
    public synchronized ChildProcess start(String id) throws EnsembleException {
        if (stopped) {
            throw new EnsembleException("the ensemble is being stopped");
        }
        List<String> arguments = new ArrayList<>(List.of("server"));
        arguments.addAll(layout.flags(id));
        if (joined.contains(id) && layout.members().size() > 1) {
            arguments.add("--join=true");
        } else if (InitialMembers.isValidCount(layout.members().size())) {
            arguments.add("--bootstrap=true");
        }
        arguments.addAll(extraFlags);
        ChildProcess process =
                ChildProcess.start(id, environment.around(id, launcher.command(arguments)), layout.directory(id));
        processes.put(id, process);
        survey.forget(id);
        return process;
    }

    /**
     * Starts a new member with an empty directory, and waits until it can be added to the ensemble. From now on the
     * {@code await} methods include it.
     */
    public void join(MemberPorts member, Deadline deadline)
            throws EnsembleException, InterruptedException, TimeoutException {
        String id = member.id();
        layout = layout.with(member);
        joined.add(id);
        ChildProcess process = start(id);
        deadline.await(
                "member " + id + " waiting to be added",
                () -> !process.isAlive() || !survey.statuses(List.of(id)).isEmpty());
        if (!process.isAlive()) {
            throw new EnsembleException(id + " has exited: " + process.lastErrorLine());
        }
    }

    /** Forgets a member that was removed from the ensemble, or never added; kills its process if it still runs. */
    public synchronized void forget(String id) throws InterruptedException {
        kill(id);
        layout = layout.without(id);
        joined.remove(id);
        survey.forget(id);
    }

    /** The process of a member, or its last one if it has exited. */
    public ChildProcess process(String id) {
        ChildProcess process = processes.get(id);
        if (process == null) {
            throw new IllegalStateException("member " + id + " has not been started");
        }
        return process;
    }

    /** The members' statuses; members that do not respond are left out. */
    public Map<String, MemberStatus> statuses() {
        return survey.statuses(running());
    }

    /** The leader, if a majority follows it. */
    public Optional<String> leader() {
        return survey.leader(running());
    }

    private List<String> running() {
        return layout.ids().stream()
                .filter(id -> processes.containsKey(id) && process(id).isAlive())
                .toList();
    }

    /** Waits for a leader that a majority follows. */
    public String awaitLeader(Deadline deadline) throws InterruptedException, TimeoutException, EnsembleException {
        return awaitAlive("a leader", deadline, this::leader);
    }

    /** Whether all members respond and know the same leader. */
    public boolean isReady() {
        return survey.isReady();
    }

    /** Waits until all members run, know the same leader, and are ready for clients. */
    public void awaitReady(Deadline deadline) throws InterruptedException, TimeoutException, EnsembleException {
        awaitAlive("all members ready", deadline, () -> survey.isReady() ? Optional.of(true) : Optional.empty());
    }

    /**
     * Waits until all members run, know the same leader, and are ready for clients, as long as there is progress.
     *
     * @param reporter receives a line every ten seconds that says what is still missing
     */
    public void awaitStart(Consumer<String> reporter) throws InterruptedException, TimeoutException, EnsembleException {
        try (MemberSurvey startupSurvey = MemberSurvey.ofStart(this::layout)) {
            new StartupMonitor(START_STILL_MAX, START_REPORT, reporter).await(() -> {
                failIfDead();
                return startupSurvey.missing().entrySet().stream()
                        .map(entry -> entry.getKey() + " " + entry.getValue() + effort(entry))
                        .toList();
            });
        }
    }

    /** Describes the CPU time used by a member that does not respond yet, so that a rising value counts as progress. */
    private String effort(Map.Entry<String, String> missing) {
        ChildProcess process = processes.get(missing.getKey());
        return process == null || !missing.getValue().equals(MemberSurvey.NO_RESPONSE)
                ? ""
                : " (has used " + process.processorTime().toSeconds() + " s of CPU time)";
    }

    /**
     * Waits until all members have the same zxid. Their digests must then be equal.
     *
     * @throws EnsembleException when two members have different digests at the same zxid
     */
    public Agreement awaitAgreement(Deadline deadline)
            throws InterruptedException, TimeoutException, EnsembleException {
        Map<Long, Map<String, String>> seen = new TreeMap<>();
        while (true) {
            boolean last = deadline.isOver();
            statuses()
                    .forEach((id, status) -> seen.computeIfAbsent(status.state().zxid(), zxid -> new TreeMap<>())
                            .put(id, status.state().digest()));
            for (Map.Entry<Long, Map<String, String>> entry : seen.entrySet()) {
                Collection<String> digests = entry.getValue().values();
                if (digests.stream().distinct().count() > 1) {
                    throw new EnsembleException("digests differ at zxid " + entry.getKey() + ": " + entry.getValue());
                }
                if (digests.size() == layout.members().size()) {
                    return new Agreement(entry.getKey(), digests.iterator().next());
                }
            }
            if (last) {
                throw new TimeoutException("all members at one zxid: timed out after " + seconds(deadline.elapsed())
                        + "; seen " + zxids());
            }
            deadline.pause(Duration.ofMillis(50));
        }
    }

    private String zxids() {
        return statuses().entrySet().stream()
                .map(entry -> entry.getKey() + " at " + entry.getValue().state().zxid())
                .collect(Collectors.joining(", "));
    }

    /** Waits for a value, as long as all members that should run are running. */
    private <T> T awaitAlive(String what, Deadline deadline, Supplier<Optional<T>> source)
            throws InterruptedException, TimeoutException, EnsembleException {
        while (true) {
            try {
                return deadline.within(LIVENESS_CHECK).awaitValue(what, source);
            } catch (TimeoutException e) {
                failIfDead();
                if (deadline.isOver()) {
                    throw new TimeoutException(what + ": timed out after " + seconds(deadline.elapsed()));
                }
            }
        }
    }

    private void failIfDead() throws EnsembleException {
        for (ChildProcess process : processes.values()) {
            if (!process.isAlive()) {
                throw new EnsembleException(process.name() + " has exited: " + process.lastErrorLine());
            }
        }
    }

    /** Kills a member with SIGKILL; the {@code await} methods then ignore it. */
    public synchronized void kill(String id) throws InterruptedException {
        process(id).kill();
        processes.remove(id);
    }

    /**
     * Stops all members permanently: SIGTERM to all together, then SIGKILL to any that do not exit. Returns the killed
     * members.
     */
    public synchronized List<String> stopAll() {
        stopped = true;
        List<String> killed = new ArrayList<>();
        processes.values().forEach(ChildProcess::terminate);
        for (ChildProcess process : processes.values()) {
            try {
                if (!process.stop()) {
                    killed.add(process.name());
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        return killed;
    }

    /** Calls {@link #stopAll()} and unlocks the directory. */
    @Override
    public void close() {
        survey.close();
        stopAll();
        lock.close();
    }
}
