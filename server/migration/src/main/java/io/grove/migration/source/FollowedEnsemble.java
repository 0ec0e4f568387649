package io.grove.migration.source;

import io.grove.migration.config.Voters;
import io.grove.migration.remote.AccessDenied;
import io.grove.migration.remote.Instruction;
import io.grove.migration.remote.LeaderLink;
import io.grove.migration.remote.QuorumAccess;
import io.grove.migration.remote.RunningEnsemble;
import io.grove.migration.remote.ServerMonitor;
import io.grove.migration.remote.Standing;
import io.grove.migration.tree.ForeignTree;
import io.grove.server.time.Ticker;
import java.io.IOException;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Follows a ZooKeeper ensemble from leader to leader until it has stopped. One thread reads from the leader, so that
 * the leader never waits for Grove; a {@link ServerMonitor} polls each server.
 */
public final class FollowedEnsemble implements Source, ServerMonitor.Listener, LeaderLink.Reader {
    private static final long POLL_MS = 10;
    /**
     * The delay before reconnecting to the leader after the same failure has recurred. Each attempt may cost the leader
     * a whole snapshot.
     */
    private static final long AFTER_REPEATED_FAILURE_MS = 2_000;
    /** Gives up after this time without any sign of ZooKeeper. */
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Voters voters;
    private final QuorumAccess access;
    private final DirectoryProof directories;
    private final Standing standing;
    private final Ticker ticker;
    private final Consumer<String> progress;
    private final List<ServerMonitor> monitors = new ArrayList<>();
    private final Backlog backlog = new Backlog(Runtime.getRuntime().maxMemory() / 8);
    private final CountDownLatch closed = new CountDownLatch(1);
    /** The last connection to a leader that caught up, even if it has since closed. */
    private volatile @Nullable LeaderLink link;

    /** Whether a server runs ZooKeeper 3.4. */
    private volatile boolean hasOldVersion;

    // The last zxid received from ZooKeeper. Used only by the thread that reads from the leader.
    private long zxid;
    private long epoch = -1;
    /** Whether the server of the current link has begun to send. */
    private boolean hasBegun;

    private final Set<String> problems = new HashSet<>();

    /** {@code declared} names the servers that the operator has declared stopped. */
    public FollowedEnsemble(
            Voters voters,
            QuorumAccess access,
            DirectoryProof directories,
            Set<Long> declared,
            Ticker ticker,
            Consumer<String> progress) {
        this.voters = voters;
        this.access = access;
        this.directories = directories;
        this.ticker = ticker;
        this.progress = progress;
        standing = new Standing(voters, directories.directories().keySet(), declared);
    }

    /** Begins to follow. */
    public FollowedEnsemble start() {
        voters.servers().values().forEach(server -> monitors.add(new ServerMonitor(server, access, this)));
        monitors.forEach(ServerMonitor::start);
        Thread reader = new Thread(this::run, "grove-follow");
        reader.setDaemon(true);
        reader.setUncaughtExceptionHandler((thread, bug) -> backlog.fail(new IOException(
                bug instanceof OutOfMemoryError
                        ? "the tree does not fit into the heap: GROVE_JAVA_OPTS=-Xmx4g gives a command more memory"
                        : "ZooKeeper sent something that can't be read: " + bug,
                bug)));
        reader.start();
        return this;
    }

    private void run() {
        try {
            long aliveNanos = ticker.nanos();
            while (!closed.await(POLL_MS, TimeUnit.MILLISECONDS)) {
                for (ServerMonitor monitor : monitors) {
                    if (standing.runs(monitor.server().number()) && !backlog.isFull()) {
                        follow(monitor);
                        aliveNanos = ticker.nanos();
                    }
                }
                boolean isSettled =
                        standing.unknown().isEmpty() || epoch >= 0 || ticker.nanos() - aliveNanos > TIMEOUT_NANOS;
                if (standing.isDown() && isSettled) {
                    end();
                    return;
                }
                if (!standing.isAnyRunning() && ticker.nanos() - aliveNanos > TIMEOUT_NANOS) {
                    throw new IOException("the servers " + standing.unknown()
                            + " do not answer on their election ports, and were not seen to stop. Check their"
                            + " addresses, or name them with --stopped if you know that they are stopped");
                }
            }
        } catch (IOException e) {
            backlog.fail(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Follows a server for as long as it leads, if it does. */
    private void follow(ServerMonitor monitor) throws AccessDenied, InterruptedException {
        hasBegun = false;
        Voters.Server server = monitor.server();
        // With weights or an oracle, proposals cannot prove that all writes have arrived, so this connects as an
        // observer. A follower would also keep the leader from asking the oracle.
        boolean observes = hasOldVersion || !voters.isMajority();
        try (LeaderLink opened = LeaderLink.open(monitor.quorumAddress(), access, ServerMonitor.RESPONSE_MS)) {
            ForeignTree tree = opened.catchUp(
                    observes ? LeaderLink.Role.OBSERVER : LeaderLink.Role.FOLLOWER_WITHOUT_VOTE, zxid, this);
            if (tree != null) {
                zxid = tree.zxid();
                backlog.add(new Tree(tree));
            }
            // Checks the voters again: a reconfig that was committed before this connection began arrives in no
            // transaction.
            ServerMonitor.votersOf(server, access).ifPresent(named -> onVoters(server, named));
            if (link == null && directories.isEnoughFor(voters)) {
                checkDirectories();
            }
            if (backlog.hasFailed()) {
                return;
            }
            epoch = opened.epoch();
            link = opened;
            problems.clear();
            standing.linked(server.number(), !observes);
            progress.accept("following the leader " + server);
            markIfDue();
            while (!backlog.isFull()) {
                opened.readOne(this);
            }
            progress.accept("Grove is too far behind; following ZooKeeper resumes when Grove has caught up");
        } catch (ConnectException follower) {
            // Only the leader listens on the quorum port.
        } catch (AccessDenied e) {
            if (epoch < 0 && monitor.leads()) {
                throw e;
            }
        } catch (IOException e) {
            zxid = e instanceof LeaderLink.OtherHistory ? 0 : zxid;
            String problem = "not following " + server + ": " + RunningEnsemble.reason(e);
            if (problems.add(problem) && closed.getCount() > 0) {
                progress.accept(problem);
            } else if (hasBegun) {
                closed.await(AFTER_REPEATED_FAILURE_MS, TimeUnit.MILLISECONDS);
            }
        } finally {
            standing.unlinked();
        }
    }

    /**
     * Checks now that the servers' data directories have the committed writes, which a majority must have logged. Old
     * or damaged logs would otherwise be noticed only after ZooKeeper has been stopped.
     */
    private void checkDirectories() {
        try {
            if (!directories.canProve(voters, zxid, progress)) {
                standing.discountDirectories();
            }
        } catch (IOException e) {
            backlog.fail(e);
        }
    }

    /**
     * Finishes after ZooKeeper has stopped. Uncommitted proposals are kept, as a restart of its leader would keep them.
     */
    private void end() throws IOException {
        LeaderLink last = link;
        if (last != null && standing.isProven()) {
            last.commitUpTo(Long.MAX_VALUE, (proposed, entry) -> backlog.add(new Transaction(entry)));
            backlog.add(new End("the leader sent all its proposals after losing its quorum", epoch));
        } else if (directories.isEnoughFor(voters)) {
            List<Item> rest = directories.rest(voters, zxid == 0 ? -1 : epoch, zxid, progress);
            if (last == null && rest.getFirst() instanceof Tree whole) {
                Set<Long> proven = standing.stopped();
                proven.retainAll(directories.directories().keySet());
                Voters.requireProofFor(whole.tree(), proven);
            }
            rest.forEach(backlog::add);
        } else {
            throw new IOException(
                    "ZooKeeper has stopped, but its last acknowledged writes may not have arrived, so Grove does not"
                            + " serve. Start ZooKeeper and this command again, and stop the servers in the order that"
                            + " it prints; or pass the data directories of a majority of the servers, and --stopped");
        }
    }

    @Override
    public void committed(long committed, byte[] entry) {
        standing.committed(committed);
        if (committed > zxid) {
            zxid = committed;
            backlog.add(new Transaction(entry));
        }
    }

    @Override
    public void leadsIn(long its) throws IOException {
        hasBegun = true;
        if (!standing.leadsIn(its)) {
            throw new IOException("another server became the leader after it");
        }
    }

    @Override
    public void marked(long number) {
        standing.marked(number, Math.max(zxid, Objects.requireNonNull(link).proposedZxid()));
        backlog.wake();
    }

    private void markIfDue() {
        long mark = standing.dueMark();
        LeaderLink current = link;
        try {
            if (mark != 0 && current != null) {
                current.mark(mark);
            }
        } catch (IOException ended) {
            // The thread that reads from the leader sees the broken connection too, and handles it.
        }
    }

    @Override
    public void onState(Voters.Server server, ServerMonitor.State state) {
        boolean isNew = standing.setState(server.number(), state);
        markIfDue();
        if (isNew && state == ServerMonitor.State.STOPPED) {
            progress.accept(server + " is not running");
        }
        backlog.wake();
    }

    @Override
    public void onVoters(Voters.Server server, Voters named) {
        if (named.servers().isEmpty()) {
            hasOldVersion = true;
        }
        try {
            voters.requireNamedBy(server.number(), named);
        } catch (IOException e) {
            backlog.fail(e);
        }
    }

    /**
     * Closes the connection to the leader if another server leads too. That happens briefly when the old leader is
     * partitioned or paused, and it can then no longer prove that all writes have arrived.
     */
    @Override
    public boolean poll(ServerMonitor monitor) {
        long leader = standing.leader();
        LeaderLink current = link;
        if (current != null && leader >= 0 && leader != monitor.server().number() && monitor.leads()) {
            standing.unlinked();
            standing.forgetProof();
            current.close();
            return true;
        }
        return false;
    }

    @Override
    public void rejected(IOException why) {
        // After one successful connection to a leader, an apparent TLS or SASL rejection only means that a server is
        // stopping.
        if (link == null) {
            backlog.fail(why);
        }
    }

    @Override
    public List<Item> next() throws IOException, InterruptedException {
        return backlog.take();
    }

    @Override
    public Instruction instruction() {
        return standing.instruction();
    }

    @Override
    public boolean hasStopped(Voters.Server server) {
        return standing.stopped().contains(server.number());
    }

    @Override
    public boolean runs(Voters.Server server) {
        return standing.runs(server.number());
    }

    @Override
    public void close() {
        closed.countDown();
        monitors.forEach(ServerMonitor::close);
        LeaderLink current = link;
        if (current != null) {
            current.close();
        }
    }
}
