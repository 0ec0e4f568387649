package io.grove.server.sim;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grove.access.AccessEdit;
import io.grove.access.PathMode;
import io.grove.access.Secret;
import io.grove.command.Command;
import io.grove.command.ErrorCode;
import io.grove.command.Expected;
import io.grove.command.FeatureLevel;
import io.grove.command.Result;
import io.grove.machine.Applied;
import io.grove.server.pipeline.stream.SessionStream;
import io.grove.server.request.Consistency;
import io.grove.server.request.OpenSessionParams;
import io.grove.server.request.Query;
import io.grove.server.request.ReadOptions;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.request.ServerResponse;
import io.grove.server.security.ShownSecret;
import io.grove.server.session.OutboundFrame;
import io.grove.server.session.ResponseEncoder;
import io.grove.server.watch.Watch;
import io.grove.server.watch.WatchEvent;
import io.grove.server.watch.WatchEventType;
import io.grove.server.watch.WatchMode;
import io.grove.testing.States;
import io.grove.tree.Acl;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import io.grove.tree.Permission;
import io.grove.tree.SystemPaths;
import io.grove.tree.ZnodePath;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Checks on three members under faults that a revocation takes effect at its zxid (REVOKED_AT_ITS_ZXID). An
 * administrator repeatedly revokes and restores a user's secret, binding and grant, while the user's clients pipeline
 * writes and reads, and resume watches.
 */
@Timeout(600)
class RevocationSimulationTest {
    private static final int SEEDS = 30;
    private static final String PASSWORD = Secret.PREFIX + "x".repeat(43);
    private static final byte[] CREDENTIAL = ("ann:" + PASSWORD).getBytes(UTF_8);
    private static final Secret SECRET = new Secret(ShownSecret.in(CREDENTIAL).hash(), 1);
    private static final Identity ANN = new Identity(Identity.USER, "ann");
    private static final ZnodePath CLOSED = new ZnodePath("/closed");
    private static final List<AccessEdit> GIVING = List.of(
            new AccessEdit.AddSecret("ann", SECRET),
            new AccessEdit.Bind("team", ANN),
            new AccessEdit.SetGrant("team", CLOSED, Permission.ALL));
    private static final List<AccessEdit> TAKING = List.of(
            new AccessEdit.RemoveSecret("ann", SECRET.id()),
            new AccessEdit.Unbind("team", ANN),
            new AccessEdit.SetGrant("team", CLOSED, 0));

    private final Map<String, Integer> counts = new TreeMap<>();
    private SimEnsemble ensemble;
    private boolean isQuiet;

    @Test
    void rightsEndAtTheZxidOfTheChange() {
        for (int seed = 1; seed <= SEEDS; seed++) {
            try {
                run(seed);
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + " fails", e);
            }
        }
        assertThat(counts)
                .as("every case happens")
                .containsOnlyKeys(
                        "write true",
                        "write false",
                        "read true",
                        "read false",
                        "event",
                        "replay true",
                        "replay false",
                        "write overtaken")
                .allSatisfy((what, count) -> assertThat(count).as(what).isGreaterThan(SEEDS));
    }

    private void run(int seed) {
        ensemble = new SimEnsemble(seed, SimBounds.WIDE);
        isQuiet = false;
        prepare();
        Nemesis nemesis = new Nemesis(ensemble);
        nemesis.begin(700);
        administer();
        for (int i = 0; i < 3; i++) {
            keepReconnecting();
        }
        ensemble.time.advance(4_000);
        isQuiet = true;
        nemesis.quiet();
        ensemble.time.advance(4_000);

        checkWrites();
        checkThatStreamsEnd(seed % TAKING.size());
    }

    private void prepare() {
        ensemble.time.advance(1_000);
        settle(ensemble.anyNode()
                .core()
                .pipeline()
                .unary()
                .raiseFeatureLevel(FeatureLevel.ACCESS, Caller.ENSEMBLE, 1_000));
        settle(write(States.create(CLOSED.value(), null)));
        settle(write(new Command.SetAcl(SystemPaths.ZOOKEEPER, Acl.WORLD_READ, OptionalLong.empty())));
        settle(change(List.of(
                new AccessEdit.AddUser("ann"),
                new AccessEdit.AddRole("team"),
                new AccessEdit.SetMode(CLOSED, PathMode.CLOSED))));
    }

    private void settle(CompletableFuture<ServerResponse> call) {
        ensemble.time.advance(500);
        assertThat(call.getNow(null)).matches(response -> !response.isRejected());
    }

    private CompletableFuture<ServerResponse> write(Command command) {
        return ensemble.anyNode()
                .core()
                .pipeline()
                .unary()
                .submitUnary(new Request.Write(command, null), Caller.ENSEMBLE, 500);
    }

    private CompletableFuture<ServerResponse> change(List<AccessEdit> edits) {
        return change(ensemble.anyNode(), edits);
    }

    private static CompletableFuture<ServerResponse> change(SimNode node, List<AccessEdit> edits) {
        return node.core()
                .pipeline()
                .unary()
                .changeAccess(new Command.ChangeAccess(edits, OptionalLong.empty()), Caller.ENSEMBLE, 500);
    }

    private List<AccessEdit> missing(long zxid) {
        List<AccessEdit> present = ensemble.oracle.stateAt(zxid).access().edits();
        return GIVING.stream().filter(edit -> !present.contains(edit)).toList();
    }

    private boolean isAllowed(long zxid) {
        return missing(zxid).isEmpty();
    }

    private void administer() {
        if (isQuiet) {
            return;
        }
        List<AccessEdit> missing = missing(ensemble.oracle.zxid());
        List<AccessEdit> edits =
                missing.isEmpty() ? List.of(TAKING.get(ensemble.random.nextInt(TAKING.size()))) : missing;
        SimNode node = ensemble.anyNode();
        node.clock().execute(() -> {
            var _ = change(node, edits);
        });
        ensemble.time.schedule(this::administer, 20 + ensemble.random.nextInt(200));
    }

    private void keepReconnecting() {
        if (!isQuiet) {
            Client client = new Client(ensemble.anyNode(), ensemble.random.nextBoolean() ? CLOSED : ZnodePath.ROOT);
            ensemble.time.schedule(
                    () -> {
                        client.node.execute(() -> client.stream.disconnected());
                        client.isEnded = true;
                        keepReconnecting();
                    },
                    50 + ensemble.random.nextInt(300));
        }
    }

    private void count(String what) {
        counts.merge(what, 1, Integer::sum);
    }

    private void checkWrites() {
        for (long zxid = 1; zxid <= ensemble.oracle.zxid(); zxid++) {
            Applied applied = ensemble.oracle.at(zxid);
            boolean isDone = applied.result() instanceof Result.DataSet;
            boolean isRejected =
                    applied.result() instanceof Result.Failure failure && failure.code() == ErrorCode.NO_AUTH;
            // A write that was rejected before the log was checked at an earlier zxid.
            boolean isChecked = !(applied.envelope().command() instanceof Command.Rejected);
            if (applied.writeZxid() == zxid && isChecked && (isDone || isRejected)) {
                assertThat(isDone).as("the write at %s", zxid).isEqualTo(isAllowed(zxid));
                count("write " + isDone);
                if (missing(zxid).contains(GIVING.get(0))) {
                    count("write overtaken");
                }
            }
        }
    }

    private void checkThatStreamsEnd(int way) {
        if (!isAllowed(ensemble.oracle.zxid())) {
            settle(change(missing(ensemble.oracle.zxid())));
        }
        List<Client> clients =
                ensemble.nodes().stream().map(node -> new Client(node, CLOSED)).toList();
        ensemble.time.advance(500);
        assertThat(clients).noneMatch(client -> client.isEnded);

        settle(change(List.of(TAKING.get(way))));

        assertThat(clients)
                .extracting(client -> client.end)
                .containsOnly(way == 0 ? RejectionReason.AUTH_FAILED : RejectionReason.NO_LEADER);
    }

    /** One stream, which checks each frame against the log. */
    private final class Client {
        private static final long WATCH_XID = 2;

        private final SimClock node;
        private final SessionStream stream;
        private final ZnodePath watched;
        private long xid = WATCH_XID;
        private long writeNumber;
        private long openedZxid;
        private boolean hasReplay;
        private boolean isEnded;
        private RejectionReason end;

        Client(SimNode member, ZnodePath watched) {
            this.watched = watched;
            node = member.clock();
            stream = member.core()
                    .pipeline()
                    .streams()
                    .connect(Caller.ANONYMOUS, node, this::drain, ResponseEncoder.NONE);
            node.execute(() -> stream.open(new OpenSessionParams(SimEnsemble.SESSION_TIMEOUT_MS, "ann", Map.of())));
        }

        private void drain() {
            for (OutboundFrame frame = stream.outbox().poll();
                    frame != null;
                    frame = stream.outbox().poll()) {
                OutboundFrame received = frame;
                ensemble.time.execute(() -> check(received));
            }
        }

        private void check(OutboundFrame frame) {
            if (frame instanceof OutboundFrame.Opened opened) {
                openedZxid = opened.zxid();
                node.execute(this::begin);
            } else if (frame instanceof OutboundFrame.Ended ended) {
                isEnded = true;
                end = ended.rejection().reason();
                assertThat(end != RejectionReason.AUTH_FAILED
                                || LongStream.rangeClosed(openedZxid, ensemble.oracle.zxid())
                                        .anyMatch(zxid -> missing(zxid).contains(GIVING.get(0))))
                        .as("a valid secret is not refused")
                        .isTrue();
            } else if (frame instanceof OutboundFrame.Events events) {
                events.events().stream()
                        .filter(event -> event.path().equals(CLOSED) && event.type() != WatchEventType.RESYNC)
                        .forEach(event -> check(event, events.replayed()));
            } else if (frame instanceof OutboundFrame.ResponseFrame responded) {
                check(responded.xid(), responded.response());
            }
        }

        private void check(WatchEvent event, boolean isReplayed) {
            hasReplay |= isReplayed;
            if (!isReplayed) {
                assertThat(isAllowed(event.zxid())).as("%s", event).isTrue();
                count("event");
            }
        }

        private void check(long responded, ServerResponse response) {
            boolean isRejected = response.reply() instanceof Reply.Rejection rejection
                    && rejection.reason() == RejectionReason.NO_AUTH;
            if (responded == WATCH_XID && (isRejected || !response.isRejected())) {
                assertThat(!hasReplay || isAllowed(response.zxid()))
                        .as("events were replayed at %s", response.zxid())
                        .isTrue();
                assertThat(isRejected)
                        .as("%s", response)
                        .isEqualTo(watched.equals(CLOSED) && !isAllowed(response.zxid()));
                count("replay " + hasReplay);
            } else if (response.writeZxid() == 0 && (isRejected || response.reply() instanceof Reply.Node)) {
                assertThat(!isRejected).as("%s", response).isEqualTo(isAllowed(response.zxid()));
                count("read " + !isRejected);
            }
        }

        private void begin() {
            stream.submit(1, 0, new Request.Authenticate(Identity.DIGEST, CREDENTIAL));
            Watch watch = new Watch(1, watched, WatchMode.PERSISTENT_RECURSIVE);
            stream.submit(WATCH_XID, 0, new Request.AddWatch(watch, OptionalLong.of(Math.max(1, openedZxid - 60))));
            send();
        }

        private void send() {
            if (isEnded || isQuiet) {
                return;
            }
            for (int i = ensemble.random.nextInt(4); i > 0; i--) {
                stream.submit(
                        ++xid, ++writeNumber, new Request.Write(new Command.SetData(CLOSED, null, Expected.ANY), null));
            }
            stream.submit(++xid, 0, new Request.Read(new Query.Get(CLOSED), new ReadOptions(Consistency.SESSION, 0)));
            node.schedule(this::send, 1 + ensemble.random.nextInt(20));
        }
    }
}
