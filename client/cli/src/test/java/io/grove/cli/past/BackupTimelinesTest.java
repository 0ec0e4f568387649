package io.grove.cli.past;

import static io.grove.cli.past.ModelTimeline.ENSEMBLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grove.access.AccessEdit;
import io.grove.access.AccessTable;
import io.grove.access.MoveState;
import io.grove.access.PathMode;
import io.grove.access.Tenant;
import io.grove.client.ClientConfig;
import io.grove.command.Command;
import io.grove.history.HistoryException;
import io.grove.history.HistoryWriter;
import io.grove.history.v1.HistoryServiceGrpc;
import io.grove.history.v1.Origin;
import io.grove.history.v1.ReadHistoryRequest;
import io.grove.history.v1.ReadHistoryResponse;
import io.grove.machine.MachineState;
import io.grove.tree.Acl;
import io.grove.tree.NodeKind;
import io.grove.tree.SessionId;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when a continuous backup begins a new timeline, against a fake member that serves a model log. */
class BackupTimelinesTest {
    @TempDir
    private Path root;

    private final Random random = new Random(1);
    private final ModelTimeline first = ModelTimeline.EMPTY.restartedAt(0, 20, random);
    private volatile ModelTimeline log = first;
    private volatile int appliedWhenStale = Integer.MAX_VALUE;
    private volatile boolean hasHistory = true;
    private Server server;

    private final class Member extends HistoryServiceGrpc.HistoryServiceImplBase {
        @Override
        public void readHistory(ReadHistoryRequest request, StreamObserver<ReadHistoryResponse> response) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try {
                write(request, new HistoryWriter(bytes));
            } catch (IOException e) {
                throw new AssertionError(e);
            }
            Origin.Builder origin =
                    Origin.newBuilder().setEnsemble(ENSEMBLE.toString()).setInContact(true);
            response.onNext(ReadHistoryResponse.newBuilder().setOrigin(origin).build());
            response.onNext(ReadHistoryResponse.newBuilder()
                    .setData(ByteString.copyFrom(bytes.toByteArray()))
                    .build());
            response.onCompleted();
        }

        private void write(ReadHistoryRequest request, HistoryWriter writer) throws IOException {
            int applied = request.getStale() ? Math.min(appliedWhenStale, log.last()) : log.last();
            if (!request.hasAfterIndex()) {
                writer.begin(log.mark(applied), new ByteArrayInputStream(log.full(applied)));
                writer.mark(log.mark(applied));
            } else if (request.getAfterIndex() < applied && !hasHistory) {
                writer.gap(new HistoryException("the log was purged", null));
            } else if (request.getAfterIndex() <= applied) {
                for (int index = (int) request.getAfterIndex() + 1; index <= applied; index++) {
                    writer.entry(index, log.entry(index));
                }
                writer.mark(log.mark(applied));
            }
            writer.end();
        }
    }

    @BeforeEach
    void start() throws IOException {
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new Member())
                .build()
                .start();
        poll();
    }

    @AfterEach
    void stop() throws InterruptedException {
        server.shutdownNow().awaitTermination();
    }

    /** Runs a backup whose stop signal is already set, so that it polls twice. It keeps one full backup. */
    private void poll() throws IOException {
        ReplayedBackups.Plan plan = new ReplayedBackups.Plan(root, Duration.ZERO, Duration.ofDays(1), 1, null, null);
        new ContinuousBackup(ClientConfig.of("127.0.0.1:" + server.getPort()), plan, line -> {})
                .run(CompletableFuture.completedFuture(null));
    }

    private List<Path> timelines() throws IOException {
        return BackupChain.entries(root).stream().filter(Files::isDirectory).toList();
    }

    private static long newest(Path directory) {
        ReplayedBackups.Wanted wanted = new ReplayedBackups.Wanted(PastPoint.LATEST, 0, remark -> {});
        return Long.parseUnsignedLong(ReplayedBackups.ofFiles(directory, wanted).digest(), 16);
    }

    @ParameterizedTest
    @CsvSource({"12,true", "20,true", "30,true", "30,false"})
    void aRollbackBeginsATimelineWhetherOrNotItHasOvertakenTheFiles(int last, boolean isHistoryKept) throws Exception {
        log = first.restartedAt(10, last, random);
        hasHistory = isHistoryKept;
        poll();
        hasHistory = true;
        log = log.restartedAt(last, last + 5, random);
        poll();

        assertThat(timelines())
                .map(BackupTimelinesTest::newest)
                .containsExactly(first.mark(20).digest(), log.mark(last + 5).digest());
        assertThat(BackupSurvey.verify(root))
                .allMatch(timeline -> timeline.problems().isEmpty());
        assertThatThrownBy(() -> newest(root))
                .hasMessageContainingAll("timelines", timelines().get(1).toString());
    }

    @Test
    void neitherALaggingMemberNorAGapBeginsATimeline() throws Exception {
        log = first.restartedAt(20, 25, random);
        appliedWhenStale = 15;
        poll();
        assertThat(newest(root)).isEqualTo(log.mark(25).digest());

        log = log.restartedAt(25, 30, random);
        hasHistory = false;
        poll();
        assertThat(newest(root)).isEqualTo(log.mark(30).digest());
    }

    @Test
    void readingAnAbandonedTimelinePointsToTheNewestTimeline() throws Exception {
        log = first.restartedAt(10, 12, random);
        poll();
        List<String> remarks = new ArrayList<>();
        for (Path timeline : timelines()) {
            ReplayedBackups.ofFiles(timeline, new ReplayedBackups.Wanted(PastPoint.LATEST, 0, remarks::add));
        }

        assertThat(remarks)
                .filteredOn(remark -> remark.contains("rollback"))
                .singleElement()
                .asString()
                .endsWith(timelines().get(1).getFileName().toString());
    }

    @Test
    void aZxidIsRejectedBeforeAGapThatMayHideARollback() throws Exception {
        // A second restart and later writes have removed every trace of the rollback.
        log = first.restartedAt(10, 25, random).restartedAt(25, 30, random);
        for (long session : new long[] {1, 11}) {
            log = log.with(new Command.CloseSession(new SessionId(session), Command.CloseReason.CLIENT, 0));
        }
        Path directory = timelines().get(0);
        Files.write(directory.resolve(BackupChain.name(first.mark(5))), first.full(5));
        Files.write(directory.resolve(BackupChain.name(5, 20)), first.commands(5, 20));
        Files.write(directory.resolve(BackupChain.name(log.mark(32))), log.full(32));

        assertThatThrownBy(() -> zxidAt(new PastPoint(15, Long.MAX_VALUE)))
                .hasMessageContainingAll("may refer to two states", "up to log entry 20");
        assertThat(zxidAt(new PastPoint(Long.MAX_VALUE, first.mark(15).timeMs())))
                .isEqualTo(15);
        assertThat(zxidAt(new PastPoint(32, Long.MAX_VALUE))).isEqualTo(32);
    }

    private long zxidAt(PastPoint point) {
        return ReplayedBackups.ofFiles(root, new ReplayedBackups.Wanted(point, 0, remark -> {}))
                .zxid();
    }

    @Test
    void aTenantThatArrivesInAGapIsNoRollback() throws Exception {
        MachineState end = first.states().get(20);
        ZnodePath top = new ZnodePath("/shop");
        Znode foreign = Znode.created(NodeKind.PERSISTENT, SessionId.NONE, 0, Acl.OPEN, null, 7, end.timeMs() + 1);
        Tenant tenant = new Tenant("shop", top, Tenant.Limits.NONE, false, MoveState.settled(1));
        List<AccessEdit> edits = List.of(
                new AccessEdit.AddRole(tenant.ownerRole()),
                new AccessEdit.SetMode(top, PathMode.CLOSED),
                new AccessEdit.SetTenant(tenant));
        AccessTable policy = AccessTable.EMPTY.with(edits, 21);
        Function<AccessTable, MachineState> later = access -> MachineState.restored(
                end.tree().put(top, foreign), end.sessions(), end.quotas(), access, 22, end.timeMs() + 2, 2);

        TimelineEnd before = TimelineEnd.of(first.mark(20), end);
        assertThat(before.precedes(later.apply(policy))).isTrue();
        assertThat(before.precedes(later.apply(AccessTable.EMPTY))).isFalse();
    }

    @Test
    void aRenamedLastFileFailsTheRestore() throws Exception {
        Files.write(
                timelines().get(0).resolve("last.commands"),
                first.restartedAt(20, 25, random).commands(20, 25));

        assertThatThrownBy(() -> newest(root)).hasMessageContaining("last.commands");
    }
}
