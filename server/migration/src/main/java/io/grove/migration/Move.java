package io.grove.migration;

import io.grove.command.MoveEdit;
import io.grove.migration.config.Voters;
import io.grove.migration.file.LogFile;
import io.grove.migration.file.Transactions;
import io.grove.migration.remote.Instruction;
import io.grove.migration.source.Source;
import io.grove.migration.stop.AutomaticSwitch;
import io.grove.migration.tree.ForeignTree;
import io.grove.migration.tree.ForeignZnode;
import io.grove.migration.tree.Remarks;
import io.grove.server.time.Ticker;
import io.grove.tree.SystemPaths;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Copies a {@link Source}'s data to Grove, compares both, and lets Grove serve once the source has ended. */
final class Move {
    private static final long REPORT_EVERY_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** Grove is considered caught up when the accumulated changes were sent within this time. */
    private static final long CAUGHT_UP_MS = 500;

    private final MoveSteps steps;
    private final Precondition precondition;
    /** Null if the operator stops ZooKeeper by hand. */
    private final @Nullable AutomaticSwitch automatic;

    private final boolean isDigestChecked;
    private final Ticker ticker;
    private final Consumer<String> progress;
    private @Nullable Copy copy;
    /** The voters in the config znode of the first tree received from ZooKeeper. */
    private @Nullable Voters firstVoters;

    private long firstZxid;
    private String instruction = "";
    /** Whether Grove has caught up since the tree was copied. */
    private boolean isReady;

    private long reportedNanos;
    private long copiedZnodes;

    /** A tree that is being copied. */
    private record Copy(ForeignTree tree, Transactions transactions, Mirror mirror) {}

    /** The summary of a finished move. */
    record Done(long znodes, int sessions, long zxid, String proof) {}

    /** A check of the first tree received from ZooKeeper, before anything is copied or ZooKeeper is stopped. */
    interface Precondition {
        void check(ForeignTree tree) throws IOException;
    }

    Move(
            MoveSteps steps,
            Precondition precondition,
            @Nullable AutomaticSwitch automatic,
            boolean isDigestChecked,
            Ticker ticker,
            Consumer<String> progress) {
        this.steps = steps;
        this.precondition = precondition;
        this.automatic = automatic;
        this.isDigestChecked = isDigestChecked;
        this.ticker = ticker;
        this.progress = progress;
        reportedNanos = ticker.nanos();
    }

    /** Runs the move; returns when Grove serves clients. */
    Done run(Source source) throws IOException, InterruptedException {
        while (true) {
            List<Source.Item> items = source.next();
            long beganNanos = ticker.nanos();
            for (Source.Item item : items) {
                switch (item) {
                    case Source.Tree whole -> begin(whole.tree());
                    case Source.Transaction transaction ->
                        LogFile.take(
                                transaction.entry(),
                                Objects.requireNonNull(copy).transactions());
                    case Source.End end -> {
                        return finish(Objects.requireNonNull(copy), end);
                    }
                }
            }
            // Before servers are stopped automatically, even an empty step is useful: it shows that Grove can commit.
            if (copy != null && (automatic != null || !items.isEmpty())) {
                update(copy);
                steps.compare(copy.mirror().groveDigest());
            }
            long lagMs = TimeUnit.NANOSECONDS.toMillis(ticker.nanos() - beganNanos);
            report(source.instruction(), items.size(), lagMs);
            if (automatic != null) {
                automatic.advance(copy != null && lagMs < CAUGHT_UP_MS);
            }
        }
    }

    private void begin(ForeignTree tree) throws IOException {
        verify(tree);
        Remarks.aboutMove(tree).forEach(progress);
        if (copy == null) {
            precondition.check(tree);
            firstVoters = Voters.in(tree);
            firstZxid = tree.zxid();
        }
        progress.accept("copying %,d znodes and %,d sessions"
                .formatted(tree.count(), tree.sessions().size()));

        instruction = "";
        isReady = false;
        copiedZnodes = 0;
        copy = new Copy(tree, new Transactions(tree, tree.zxid()), new Mirror(tree, steps.isQuotaEnforced(), ticker));
        steps.at(tree.zxid());
        steps.begin();
        copy.mirror().copy(edit -> {
            steps.add(edit);
            copiedZnodes += edit instanceof MoveEdit.PutZnode ? 1 : 0;
            if (isReportDue()) {
                progress.accept("copied %,d of %,d znodes".formatted(copiedZnodes, tree.count()));
            }
        });
    }

    private void update(Copy current) throws IOException {
        // Without a reconfig, the config znode may be outdated on some servers, so only a change after the first copy
        // counts.
        ForeignZnode config = current.tree().find(SystemPaths.CONFIG.value());
        if (config != null
                && config.stat.getMzxid() > firstZxid
                && !Voters.in(current.tree()).votesLike(Objects.requireNonNull(firstVoters))) {
            throw new IOException(
                    "a reconfig has changed ZooKeeper's voters: repeat the command with the current configuration");
        }
        verify(current.tree());
        steps.at(current.tree().zxid());
        current.mirror().update(steps);
    }

    private void verify(ForeignTree tree) throws IOException {
        if (isDigestChecked) {
            tree.digest().requireNoDoubt();
        }
    }

    private Done finish(Copy current, Source.End end) throws IOException {
        ForeignTree tree = current.tree();
        tree.seen(end.seenZxid(tree.zxid()));
        update(current);
        current.mirror().finish(steps);
        steps.finish(current.mirror().groveDigest());
        return new Done(tree.count(), tree.sessions().size(), tree.zxid(), end.proof());
    }

    private void report(Instruction next, int transactions, long lagMs) {
        String now = next.text();
        instruction = now.isEmpty() ? "" : instruction;
        boolean isDue = isReportDue();
        boolean isStop = next.isStop();
        // Decides whether to print the operator's next instruction. Warnings wait for the periodic report, because a
        // server that starts or stops is silent for a moment; only a warning during an outage is printed immediately.
        boolean isTime = isStop
                ? copy != null && (isReady || lagMs < CAUGHT_UP_MS)
                : isDue || (isReady && next.isObstacleInOutage());
        boolean isNew = automatic == null && isTime && !now.isEmpty() && !now.equals(instruction);
        if (isNew || isDue) {
            progress.accept(copy == null || now.isEmpty() ? "waiting for ZooKeeper" : state(copy, transactions, lagMs));
        }
        if (isNew) {
            isReady |= isStop;
            instruction = now;
            progress.accept("next: " + now);
        }
    }

    private String state(Copy current, int transactions, long lagMs) {
        boolean isCompared = isDigestChecked && current.transactions().hasDigest();
        return "zxid 0x%x, %,d znodes, %,d sessions; lag: %,d transactions, %,d ms; Grove's tree equals %s"
                .formatted(
                        current.tree().zxid(),
                        current.tree().count(),
                        current.tree().sessions().size(),
                        transactions,
                        lagMs,
                        isCompared ? "ZooKeeper's by its digest" : "what ZooKeeper sent");
    }

    private boolean isReportDue() {
        boolean isDue = ticker.nanos() - reportedNanos > REPORT_EVERY_NANOS;
        reportedNanos = isDue ? ticker.nanos() : reportedNanos;
        return isDue;
    }
}
