package io.grove.comparison;

import static io.grove.comparison.SizedEnsemble.MB;
import static io.grove.comparison.SizedEnsemble.TIMEOUT;

import io.grove.client.CreateOptions;
import io.grove.client.GroveClient;
import io.grove.client.Operation;
import io.grove.comparison.SizedEnsemble.Step;
import io.grove.ensemble.Deadline;
import io.grove.ensemble.LocalEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;

/** Measures the operations whose duration grows with the znode count, for one tree size. */
final class ManyZnodes {
    /**
     * Lifts the state size limit. With its default, a fifth of the heap, three members would need more memory than one
     * small machine has.
     */
    static final List<String> FLAGS = List.of("--state.bytes.max=1024GiB");

    private static final int UNDER_WAY = 32;
    private static final int PER_COMMIT = 100;
    private static final int PER_DIRECTORY = 1_000;
    private static final int PADDING_BYTES = 500_000;

    /** The random bytes in each value. In Base64 they are 100 characters, which compress by a quarter. */
    private static final int RANDOM_BYTES = 75;

    private final SizedEnsemble ensemble;
    private final LocalEnsemble members;
    private final int count;
    private final SplittableRandom random = new SplittableRandom(1);

    /** The steps in their order, and sizes in bytes. */
    record Figures(int znodes, List<Step> steps, long snapshot, long liveHeap, long resident) {}

    ManyZnodes(SizedEnsemble ensemble, int count) {
        this.ensemble = ensemble;
        this.members = ensemble.members;
        this.count = count;
    }

    Figures measure() throws Exception {
        List<Step> steps = new ArrayList<>();
        long zxid;
        try (GroveClient client = ensemble.client()) {
            steps.add(ensemble.step("load, 100 znodes per commit", () -> load(client)));
            steps.add(ensemble.step("write the leader's snapshot", () -> causeSnapshots(client))
                    .taking(gauge(ensemble.leader(), "grove_raft_snapshot_write_seconds")));
            zxid = client.set(path(0), randomValue(random)).join().stat().mzxid();
            client.set(path(0), randomValue(random)).join();
        }
        long snapshot = (long) gauge(ensemble.leader(), "grove_raft_snapshot_bytes");
        // Runs one untimed command, because the first command of a Grove installation does setup work for later
        // commands.
        ensemble.command("count", "/");
        Path backup = members.layout().directory().resolve("backup");
        steps.add(ensemble.step("`grove backup`", () -> ensemble.command("backup", backup.toString())));
        Files.delete(backup);
        long resident = ensemble.resident();
        String follower = ensemble.follower();
        members.kill(follower);
        steps.add(ensemble.step("restart a killed follower, until it is ready", () -> {
            members.start(follower);
            ensemble.awaitReady(follower);
        }));
        long liveHeap = ensemble.liveHeap(follower);
        // The history command needs as much memory as a member, so this member is stopped first.
        members.forget(follower);
        steps.add(ensemble.step(
                "`grove history show` of a znode", () -> ensemble.command("history", "show", path(0), "--at=" + zxid)));
        steps.add(ensemble.step("add a member, until it votes and is ready", () -> replace(follower)));
        return new Figures(count, steps, snapshot, liveHeap, resident);
    }

    private static String directory(int number) {
        return "/f" + number / PER_DIRECTORY;
    }

    private static String path(int number) {
        return directory(number) + "/z" + number % PER_DIRECTORY;
    }

    /** Returns 100 random characters, which compress only a little. */
    static byte[] randomValue(SplittableRandom random) {
        byte[] bytes = new byte[RANDOM_BYTES];
        random.nextBytes(bytes);
        return Base64.getEncoder().encode(bytes);
    }

    private void load(GroveClient client) throws Exception {
        Window window = new Window(UNDER_WAY);
        for (int first = 0; first < count; first += PER_COMMIT) {
            List<Operation> creates = new ArrayList<>();
            if (first % PER_DIRECTORY == 0) {
                creates.add(Operation.create(directory(first), null, CreateOptions.persistent()));
            }
            for (int number = first; number < Math.min(count, first + PER_COMMIT); number++) {
                creates.add(Operation.create(path(number), randomValue(random), CreateOptions.persistent()));
            }
            window.awaitSlot();
            window.add(client.commit(creates));
        }
        window.awaitAll();
    }

    /** No command triggers a snapshot, so this fills the log until each member has a snapshot of the whole tree. */
    private void causeSnapshots(GroveClient client) throws Exception {
        long loaded = members.statuses().values().stream()
                .mapToLong(status -> status.raft().committedIndex())
                .max()
                .orElseThrow();
        client.create("/padding", null).join();
        Deadline deadline = Deadline.after(TIMEOUT);
        for (List<String> left = behind(loaded); !left.isEmpty(); left = behind(loaded)) {
            for (int i = 0; i < UNDER_WAY && !left.stream().allMatch(this::isWriting); i++) {
                client.set("/padding", new byte[PADDING_BYTES]).join();
            }
            do {
                SizedEnsemble.pause(deadline, left + " have no snapshot");
            } while (left.stream().allMatch(this::isWriting));
        }
    }

    /** The members whose snapshot ends before this index. */
    private List<String> behind(long index) throws IOException {
        List<String> behind = new ArrayList<>();
        for (String member : members.layout().ids()) {
            if (gauge(member, "grove_raft_snapshot_index") < index) {
                behind.add(member);
            }
        }
        return behind;
    }

    private boolean isWriting(String member) {
        return SnapshotFiles.isWritten(members.layout().dataDirectory(member));
    }

    private double gauge(String member, String name) throws IOException {
        return ReadinessPage.text(members.layout().member(member), "/metrics", TIMEOUT)
                .lines()
                .filter(line -> line.startsWith(name + " ") || line.startsWith(name + "{"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .max()
                .orElseThrow();
    }

    private void replace(String lost) throws Exception {
        members.join(ensemble.spare(), Deadline.after(TIMEOUT));
        ensemble.command("members", "replace", lost, ensemble.spare().peerAddress());
        ensemble.awaitReady(ensemble.spare().id());
    }

    static String markdown(Figures small, Figures large, String heap) {
        StringBuilder text = new StringBuilder(String.format(Locale.ROOT, """
                Three members with %s heaps and no state size limit; znodes of 100 random characters.
                The last three columns refer to the larger tree.

                | seconds | %,d znodes | %,d | ratio | longest write, s | failed writes | elections |
                |---|---:|---:|---:|---:|---:|---:|
                """, heap, small.znodes(), large.znodes()));
        for (int i = 0; i < small.steps().size(); i++) {
            Step step = large.steps().get(i);
            text.append(row(step.name(), small.steps().get(i).seconds(), step.seconds(), step.writes()));
        }
        return text
                + row("snapshot, MB", small.snapshot() / MB, large.snapshot() / MB, "| |")
                + row("live heap per member, MB", small.liveHeap() / MB, large.liveHeap() / MB, "| |")
                + row("memory per member, MB", small.resident() / MB, large.resident() / MB, "| |");
    }

    private static String row(String name, double small, double large, String writes) {
        return String.format(
                Locale.ROOT, "| %s | %,.1f | %,.1f | %.1f | %s |\n", name, small, large, large / small, writes);
    }
}
