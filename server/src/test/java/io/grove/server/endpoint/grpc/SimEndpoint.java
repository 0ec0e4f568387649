package io.grove.server.endpoint.grpc;

import io.grove.command.FeatureLevel;
import io.grove.history.KeptHistory;
import io.grove.replication.Member;
import io.grove.replication.MemberId;
import io.grove.replication.ReplicatedLog;
import io.grove.server.audit.AuditLog;
import io.grove.server.check.CheckMonitor;
import io.grove.server.check.CheckReport;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.MemberAddress;
import io.grove.server.config.Settings;
import io.grove.server.config.TestConfig;
import io.grove.server.digest.DigestExchange;
import io.grove.server.digest.DigestMarks;
import io.grove.server.endpoint.AuditedRequests;
import io.grove.server.endpoint.EndpointServices;
import io.grove.server.endpoint.grpc.mapping.Headers;
import io.grove.server.history.replay.HistorySensitivity;
import io.grove.server.members.MemberAdministration;
import io.grove.server.metrics.ServerMeters;
import io.grove.server.pipeline.MemberCore;
import io.grove.server.security.Authenticator;
import io.grove.server.sim.SimMember;
import io.grove.server.testing.AloneInTheLog;
import io.grove.server.testing.NoPeerCalls;
import io.grove.server.time.ClockSkew;
import io.grove.server.time.Scheduler;
import io.grove.server.time.SystemTicker;
import io.grove.server.time.Ticker;
import io.grpc.BindableService;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * One member's services, without a network, threads or a real clock. There is no {@link CrashGuard}, so a service's
 * exceptions propagate to the caller.
 */
final class SimEndpoint {
    static final long REQUEST_TIMEOUT_MS = 1_000;

    private static final GroveConfig CONFIG = new TestConfig()
            .with(Settings.CLUSTER, "test")
            .with(Settings.MEMBER, "m1")
            .with(Settings.MEMBERS, List.of(MemberAddress.parse("m1=127.0.0.1:1:2:3")))
            .with(Settings.DATA, Path.of("unused"))
            .with(Settings.SESSION_TIMEOUT_MIN, 1_000L)
            .with(Settings.SESSION_LINGER_MAX, 10_000L)
            .with(Settings.TICK, 500L)
            .with(Settings.REQUEST_TIMEOUT, REQUEST_TIMEOUT_MS)
            .with(Settings.STALENESS_MAX, 1_000L)
            .with(Settings.REAP_INTERVAL, 5_000L)
            .with(Settings.CONTAINER_EMPTY_MAX, 5_000L)
            .with(Settings.DATA_BYTES_MAX, 200)
            .with(Settings.REQUEST_BYTES_MAX, 5_000)
            .with(Settings.REQUESTS_IN_FLIGHT_MAX, 200)
            .with(Settings.BYTES_IN_FLIGHT_MAX, 1_000_000)
            .with(Settings.WRITES_IN_FLIGHT_MAX, 30)
            .with(Settings.SESSIONS_MAX, 20)
            .with(Settings.SESSION_EPHEMERALS_MAX, 10)
            .with(Settings.WATCHES_MAX, 20)
            .with(Settings.WATCHES_BYTES_MAX, 1_000_000L)
            .with(Settings.CHEAP_READ_MAX, 10)
            .with(Settings.READ_COST_MAX, 1_000_000)
            .with(Settings.HISTORY_CHANGES_MAX, 100)
            .with(Settings.HISTORY_BYTES_MAX, 100_000)
            .with(Settings.OUTBOX_BYTES_MAX, 1_000_000)
            .with(Settings.FRAME_BYTES_MEAN, 10_000)
            .with(Settings.OUTBOXES_BYTES_MAX, 10_000_000)
            .with(Settings.BATCH_COMMANDS_MAX, 20)
            .with(Settings.HISTORY_STATES_MAX, 10)
            .with(Settings.HISTORY_STATES_BYTES_MAX, 1_000_000)
            .with(Settings.PINS_MAX, 4)
            .with(Settings.PIN_TIME, 1_000L)
            .build();
    private static final ServerMeters METERS = new ServerMeters(new SimpleMeterRegistry());

    private final SimMember member = new SimMember(CONFIG, Runnable::run);
    private final List<ServerMethodDefinition<?, ?>> methods;

    SimEndpoint() {
        EndpointServices services = new EndpointServices(
                CONFIG,
                member.core(),
                new Authenticator("SHA-1", "", List.of()),
                member.log(),
                () -> "",
                List::of,
                () -> "",
                () -> CompletableFuture.completedFuture(null),
                noChecks(member.time()),
                noPeers(),
                alone(member.log(), member.time(), member.time()),
                () -> CompletableFuture.completedFuture(false),
                Optional::empty,
                () -> KeptHistory.NONE,
                METERS,
                audit(CONFIG, member.core(), member.time()),
                null,
                member.time(),
                member.time());
        Headers headers = new Headers(CONFIG.ensemble(), Optional::empty, member.log(), member.core()::staleMs);
        UnaryResponses calls = new UnaryResponses(METERS, member.time(), member.time(), REQUEST_TIMEOUT_MS);
        ScanCalls scans = new ScanCalls(
                ScanCalls.Pages.of(new CallRequests(services), REQUEST_TIMEOUT_MS),
                headers::of,
                METERS,
                member.time(),
                member.time(),
                member.time());
        HistorySensitivity sensitivity = new HistorySensitivity(services.history(), member.time());
        Stream<BindableService> all = Stream.of(
                new TreeGrpcService(new CallRequests(services), calls, headers, scans),
                new SessionGrpcService(services, calls, headers, member.time(), member::time),
                new WatchGrpcService(
                        services, calls, new WaitingCalls(services, member.time()), headers, member.time()),
                new ClusterGrpcService(
                        services,
                        headers,
                        "0",
                        new BackupCalls(services, headers, sensitivity, member.time(), member.time()),
                        new ReadableRecords("m1", services.core()::state, sensitivity),
                        new ProtectedPast(sensitivity),
                        calls));
        methods = all.flatMap(service -> service.bindService().getMethods().stream())
                .sorted((one, other) -> name(one).compareTo(name(other)))
                .<ServerMethodDefinition<?, ?>>map(method -> method)
                .toList();
    }

    /** Creates the request auditor, without a directory for its records. */
    static AuditedRequests audit(GroveConfig config, MemberCore core, Ticker ticker) {
        AuditLog log = new AuditLog(config, ticker, Runnable::run, Runnable::run);
        return new AuditedRequests(log, "m1", core::state, ticker);
    }

    static CheckMonitor noChecks(Scheduler scheduler) {
        CheckReport empty = new CheckReport(List.of(), List.of(), Optional.empty(), List.of(), false);
        return new CheckMonitor(
                () -> CompletableFuture.completedFuture(empty),
                () -> CompletableFuture.completedFuture(List.of()),
                scheduler);
    }

    static DigestExchange noPeers() {
        MemberId self = CONFIG.ensemble().self();
        DigestExchange.Ensemble alone =
                new DigestExchange.Ensemble(Set.of(self), Set.of(self), Optional.empty(), false);
        return new DigestExchange(
                self,
                new DigestMarks(),
                (member, zxids, hasNewLoad) ->
                        CompletableFuture.failedFuture(new IllegalStateException("no other member")),
                new ClockSkew(new SystemTicker()),
                () -> alone,
                FeatureLevel.KNOWN,
                wrong -> {});
    }

    /** Creates the member administration of a single-member ensemble that no member ever joins. */
    static MemberAdministration alone(ReplicatedLog log, Ticker ticker, Scheduler scheduler) {
        Member self = CONFIG.ensemble().selfAddress().member();
        return new MemberAdministration(
                self, log, new AloneInTheLog(self), new NoPeerCalls(), ticker, scheduler, Runnable::run, 1_000);
    }

    private static String name(ServerMethodDefinition<?, ?> method) {
        return method.getMethodDescriptor().getFullMethodName();
    }

    /** All methods, sorted by name. */
    List<ServerMethodDefinition<?, ?>> methods() {
        return methods;
    }

    ServerMethodDefinition<?, ?> method(String fullName) {
        return methods.stream()
                .filter(method -> name(method).equals(fullName))
                .findFirst()
                .orElseThrow();
    }

    SimMember member() {
        return member;
    }

    /** Starts a call without sending a message. */
    <T, R> SimCall<T, R> begin(ServerMethodDefinition<T, R> method) {
        SimCall<T, R> call = new SimCall<>(method.getMethodDescriptor());
        ServerCall.Listener<T> listener = method.getServerCallHandler().startCall(call, new Metadata());
        call.begin(listener);
        return call;
    }
}
