package io.grove.deploy.chaos;

import io.grove.Grove;
import io.grove.client.BlockingScan;
import io.grove.client.ClientConfig;
import io.grove.client.GroveAdmin;
import io.grove.client.GroveException;
import io.grove.client.GroveReader;
import io.grove.client.MemberAddress;
import io.grove.client.Page;
import io.grove.client.ReadOptions;
import io.grove.client.ScanOptions;
import io.grove.client.ScannedZnode;
import io.grove.client.SessionDescription;
import io.grove.client.SessionsOptions;
import io.grove.client.WatchMode;
import io.grove.client.WatchOptions;
import io.grove.deploy.chaos.environment.MemberLogs;
import io.grove.deploy.chaos.environment.Members;
import io.grove.deploy.chaos.environment.Recorder;
import io.grove.deploy.chaos.environment.Theme;
import io.grove.deploy.history.Entry;
import io.grove.deploy.history.Entry.Life.What;
import io.grove.deploy.history.Invariant;
import io.grove.ensemble.Deadline;
import io.grove.ensemble.EnsembleException;
import io.grove.ensemble.LocalEnsemble;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * One round of a campaign: some seconds of operations below the round's own path, under faults of one kind or of all
 * kinds. Produces one history.
 */
final class Round {
    private static final int WORKERS = 5;
    private static final int UNARY_WORKERS = 2;
    private static final int OBSERVERS = 2;
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final Duration[] SESSION_TIMEOUTS = {Duration.ofSeconds(4), Duration.ofSeconds(9)};
    private static final Duration OBSERVER_TIMEOUT = Duration.ofMinutes(1);
    private static final int HARM_MAX_MS = 3_000;
    private static final int LONG_HARM_MAX_MS = 12_000;
    private static final int CALM_MAX_MS = 2_000;
    /** A partial failure lasts this much longer than the allowed write outage, so that a violation can be observed. */
    private static final Duration BEYOND_BOUND = Duration.ofSeconds(6);

    private final Members members;
    private final Nemesis nemesis;
    private final List<Theme> themes;
    private final Duration roundTripMax;
    private final Random random;
    private final Consumer<String> progressLog;
    private final Recorder recorder = new Recorder();
    private final Prober prober = new Prober(recorder);
    private final Acknowledgements acknowledgements;
    private final WriteProber writeProber;
    private final List<Outage> outages = new ArrayList<>();
    private final Workspace space;
    private final HistoryReplayCheck replayCheck;
    private final List<RecordingClient> observers = new ArrayList<>();
    private final List<Worker> workers = new ArrayList<>();
    private final List<UnaryWorker> unaryWorkers = new ArrayList<>();

    Round(
            String root,
            Members members,
            Nemesis nemesis,
            List<Theme> themes,
            Duration roundTripMax,
            Acknowledgements acknowledgements,
            Random random,
            Consumer<String> progressLog) {
        this.acknowledgements = acknowledgements;
        this.writeProber = new WriteProber(members, root + "-probe", acknowledgements, nemesis::syncTime);
        this.space = new Workspace(root);
        this.members = members;
        this.replayCheck = new HistoryReplayCheck(members.ensemble());
        this.nemesis = nemesis;
        this.themes = List.copyOf(themes);
        this.roundTripMax = roundTripMax;
        this.random = random;
        this.progressLog = progressLog;
    }

    /**
     * Runs the round, and returns its history. With {@code isTenant}, the round's subtree becomes a tenant while the
     * workers start.
     */
    List<Entry> play(Duration length, boolean isTenant) throws InterruptedException, EnsembleException, IOException {
        members.recordTo(recorder);
        try {
            begin();
            if (isTenant) {
                progressLog.accept(Tenancy.adopt(members.clientConfig(), space.root()));
            }
            harm(Deadline.after(length));
            end();
        } catch (TimeoutException | GroveException e) {
            recorder.trouble(Invariant.EVERY_CALL_IS_ANSWERED, String.valueOf(e.getMessage()));
        } finally {
            recorder.end();
            workers.forEach(Worker::abort);
            unaryWorkers.forEach(UnaryWorker::abort);
            close();
        }
        List<Entry> history = recorder.history();
        history.addAll(MemberLogs.installed(members.ensemble().layout().directory(), recorder.step()));
        return history;
    }

    /** The outage during each fault that left an intact majority. */
    List<Outage> outages() {
        return List.copyOf(outages);
    }

    private void begin() throws InterruptedException, TimeoutException {
        ClientConfig config = members.clientConfig();
        long zxid = 0;
        for (int i = 0; i < OBSERVERS; i++) {
            RecordingClient observer =
                    RecordingClient.connect(recorder, "observer" + i, observerConfig(config, i), TIMEOUT);
            observers.add(observer);
            zxid = i == 0 ? space.create(observer) : zxid;
            WatchOptions everything =
                    WatchOptions.all().withDetail(WatchOptions.Detail.DATA).resumingFrom(zxid);
            observer.blocking().addWatch(space.root(), WatchMode.PERSISTENT_RECURSIVE, everything, event -> {});
        }
        AtomicLong zxidOfOthers = new AtomicLong();
        for (int i = 0; i < WORKERS; i++) {
            ClientConfig own = config.withSessionTimeout(SESSION_TIMEOUTS[i % SESSION_TIMEOUTS.length]);
            Worker worker = new Worker("w" + i, recorder, space, own, zxidOfOthers, new Random(random.nextLong()));
            workers.add(worker);
            worker.start();
        }
        for (int i = 0; i < UNARY_WORKERS; i++) {
            UnaryWorker worker = new UnaryWorker("u" + i, recorder, space, config, zxid, new Random(random.nextLong()));
            unaryWorkers.add(worker);
            worker.start();
        }
        prober.start(members);
        writeProber.start();
    }

    /**
     * Configures a client that observes watch events. Under MTU faults and leader stalls, such clients would leave a
     * half-broken member so late that they miss events, so they stay at different members and one of them sees the
     * whole round.
     */
    private ClientConfig observerConfig(ClientConfig config, int number) {
        ClientConfig observer = config.withSessionTimeout(OBSERVER_TIMEOUT);
        if (!Set.of(Theme.MTU, Theme.LEADER_STALL).containsAll(themes)) {
            return observer;
        }
        MemberAddress member = config.members().get(number % config.members().size());
        return observer.withMembers(List.of(member)).withLearnMembers(false);
    }

    private void harm(Deadline deadline) throws InterruptedException, EnsembleException, TimeoutException {
        List<Nemesis.Harm> harms = new ArrayList<>();
        long cured = recorder.now();
        deadline.pause(Duration.ofMillis(500));
        while (!deadline.isOver()) {
            Set<Theme> chosen = some(themes.size() > 1 ? 1 + random.nextInt(2) : 1);
            boolean isPartial = chosen.stream().anyMatch(Theme::isPartial);
            if (isPartial || chosen.contains(Theme.SLOW_DISK)) {
                awaitRecovery(cured);
            }
            LivenessCheck liveness = new LivenessCheck(acknowledgements, members.ids(), cured);
            long began = recorder.now();
            try {
                for (Theme theme : chosen) {
                    harms.add(nemesis.inject(theme, recorder, workers));
                    progressLog.accept(harms.getLast().what());
                }
                observe(harms, liveness, isPartial);
            } finally {
                // Reverts in injection order, because a restarted member may need its disk.
                for (Nemesis.Harm harm : harms) {
                    harm.cure().run();
                    recorder.add(new Entry.Fault(
                            recorder.step(), began, recorder.now(), harm.theme().word(), harm.what()));
                }
                harms.clear();
            }
            cured = recorder.now();
            pause(CALM_MAX_MS);
            if (themes.size() > 1) {
                replayCheck.sample();
            }
        }
    }

    private void awaitRecovery(long curedNanos) throws InterruptedException, TimeoutException {
        Deadline.after(TIMEOUT)
                .await(
                        "an acknowledged write at every member",
                        () -> new LivenessCheck(acknowledgements, members.ids(), curedNanos).haveAllRecovered());
    }

    /** Keeps the injected faults active, and checks the write outage meanwhile. */
    private void observe(List<Nemesis.Harm> harms, LivenessCheck liveness, boolean isPartial)
            throws InterruptedException {
        long from = recorder.now();
        Duration bound = liveness.bound(harms, members.startNanos(), roundTripMax, from);
        if (isPartial) {
            Deadline.after(TIMEOUT).pause(bound.plus(BEYOND_BOUND));
        } else {
            pause(random.nextInt(4) == 0 ? LONG_HARM_MAX_MS : HARM_MAX_MS);
        }
        if (!nemesis.syncTime().isZero()) {
            awaitSlowWrite(harms, liveness, bound);
        }
        liveness.outage(harms, bound, from, recorder.now()).ifPresent(outage -> {
            outages.add(outage);
            progressLog.accept("  " + outage.describe());
            if (outage.exceedsBound()) {
                List<String> faults = harms.stream().map(Nemesis.Harm::what).toList();
                recorder.trouble(Invariant.WRITES_RESUME, outage.describe() + ": " + String.join("; ", faults));
            }
        });
    }

    /**
     * Prolongs faults on slow disks until an intact majority has written under them, or has exceeded the bound. Waiting
     * for the whole bound would take up to minutes.
     */
    private void awaitSlowWrite(List<Nemesis.Harm> harms, LivenessCheck liveness, Duration bound)
            throws InterruptedException {
        // Writes from before the faults can still be acknowledged, and prove nothing.
        Deadline.after(TIMEOUT).pause(nemesis.syncTime().multipliedBy(2));
        long since = recorder.now();
        Deadline limit = Deadline.after(bound.plus(BEYOND_BOUND));
        while (liveness.lacksWrite(harms, since) && !limit.isOver()) {
            limit.pause(Duration.ofMillis(100));
        }
    }

    private Set<Theme> some(int count) {
        Set<Theme> chosen = EnumSet.noneOf(Theme.class);
        while (chosen.size() < count) {
            chosen.add(themes.get(random.nextInt(themes.size())));
        }
        // Slow disks matter most during elections, and the draw above would seldom pair them with a leader's failure.
        if (themes.contains(Theme.SLOW_DISK) && random.nextBoolean()) {
            chosen.add(Theme.SLOW_DISK);
        }
        return chosen.stream()
                .filter(Theme::isExclusive)
                .findFirst()
                .<Set<Theme>>map(EnumSet::of)
                .orElse(chosen);
    }

    private void pause(int maxMs) throws InterruptedException {
        Deadline.after(TIMEOUT).pause(Duration.ofMillis(100 + random.nextInt(maxMs)));
    }

    /** Waits until all is quiet, and reads the final state. */
    private void end() throws InterruptedException, TimeoutException, EnsembleException {
        prober.close();
        writeProber.close();
        awaitReady();
        Deadline deadline = Deadline.after(TIMEOUT);
        for (Worker worker : workers) {
            worker.stop(deadline);
        }
        for (UnaryWorker worker : unaryWorkers) {
            worker.stop(deadline);
        }
        deadline.await("answers to all operations", recorder::isQuiet);
        awaitEndOfSessions(Deadline.after(TIMEOUT));
        compareMembers();
        if (themes.size() > 1) {
            progressLog.accept(replayCheck.compare(random, recorder));
        }
        for (RecordingClient observer : observers) {
            observer.blocking().sync();
        }
        for (Worker worker : workers) {
            RecordingClient client = worker.client();
            if (client != null && !client.isOver()) {
                client.blocking().sync();
            }
        }
    }

    private void awaitReady() throws InterruptedException {
        try {
            members.awaitReady(Deadline.after(TIMEOUT));
        } catch (TimeoutException e) {
            recorder.trouble(Invariant.MEMBERS_CATCH_UP, String.valueOf(e.getMessage()));
        }
    }

    private void compareMembers() throws InterruptedException {
        try {
            LocalEnsemble.Agreement agreement = members.ensemble().awaitAgreement(Deadline.after(TIMEOUT));
            for (String id : members.ids()) {
                recordTree(id, agreement);
            }
        } catch (EnsembleException e) {
            recorder.trouble(Invariant.APPLY_IS_DETERMINISTIC, String.valueOf(e.getMessage()));
        } catch (TimeoutException e) {
            recorder.trouble(Invariant.MEMBERS_CATCH_UP, String.valueOf(e.getMessage()));
        }
    }

    /** The sessions that have ended, or will expire because their client has left without a successor. */
    static Set<Long> endingSessions(List<Entry> history) {
        Map<Long, List<What>> events = new HashMap<>();
        for (Entry entry : history) {
            if (entry instanceof Entry.Life lifecycle) {
                events.computeIfAbsent(lifecycle.session(), id -> new ArrayList<>())
                        .add(lifecycle.what());
            }
        }
        events.values()
                .removeIf(all -> Collections.disjoint(all, List.of(What.EXPIRED, What.CLOSED, What.KILLED))
                        && Collections.frequency(all, What.OPENED) > Collections.frequency(all, What.LEFT));
        return events.keySet();
    }

    /** Waits for ending sessions to be gone, because a session that ended later would change the final tree. */
    private void awaitEndOfSessions(Deadline deadline) throws InterruptedException, TimeoutException {
        Set<Long> over = endingSessions(recorder.history());
        try (GroveAdmin admin = Grove.admin(members.clientConfig())) {
            deadline.await("the end of all sessions that are over", () -> {
                Page<SessionDescription> page =
                        admin.sessions(SessionsOptions.first()).join();
                return page.items().stream().map(SessionDescription::id).noneMatch(over::contains);
            });
        }
    }

    private void recordTree(String id, LocalEnsemble.Agreement agreement) throws InterruptedException {
        ClientConfig config =
                ClientConfig.of(List.of(members.ensemble().layout().clientAddress(id)));
        List<Entry.Node> nodes = new ArrayList<>();
        try (GroveReader reader = Grove.reader(config);
                BlockingScan scan =
                        reader.blocking().scan(space.root(), ScanOptions.all().includingData(), ReadOptions.stale())) {
            while (scan.hasNext()) {
                ScannedZnode found = scan.next();
                nodes.add(new Entry.Node(found.path(), Recorded.view(found.stat()), Recorded.text(found.data())));
            }
        }
        recorder.add(new Entry.Tree(recorder.step(), id, agreement.zxid(), agreement.digest(), space.root(), nodes));
    }

    private void close() {
        prober.close();
        writeProber.close();
        observers.forEach(RecordingClient::close);
        for (Worker worker : workers) {
            RecordingClient client = worker.client();
            if (client != null) {
                client.close();
            }
        }
    }
}
